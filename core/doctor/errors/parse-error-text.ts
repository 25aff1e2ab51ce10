/** Recognises a Kafka error in a stack trace, a log excerpt, a name or a code. */
import { type ClientErrorId, ERROR_TEXT_MAX } from '#core/lab-api/views/diagnosis-views.ts';
import { ERRORS, type ErrorName, findErrorName } from '#core/protocol/errors.ts';

/** The error in a text, and the producer or topic that the text names. */
export interface ParsedError {
  readonly error: ErrorName;
  readonly clientError: ClientErrorId | undefined;
  readonly transactionalId: string | undefined;
  readonly producer: { readonly producerId: number; readonly producerEpoch: number } | undefined;
  readonly topic: string | undefined;
}

/** Errors that only clients define, each with the broker error that has the same causes. */
const CLIENT_ERRORS: readonly (readonly [RegExp, ErrorName, ClientErrorId])[] = [
  [/Expiring \d+ record|Message timed out|_MSG_TIMED_OUT\b/g, 'REQUEST_TIMED_OUT', 'delivery-timeout'],
  [/not present in metadata/g, 'REQUEST_TIMED_OUT', 'metadata-timeout'],
  [/BufferExhausted/g, 'REQUEST_TIMED_OUT', 'buffer-exhausted'],
  [/Timeout (?:of \d+ms )?expired|(?:\b|_)_TIMED_OUT\b/g, 'REQUEST_TIMED_OUT', 'call-timeout'],
  [/CommitFailedException/g, 'UNKNOWN_MEMBER_ID', 'commit-failed'],
];

/** Messages of the Java client and librdkafka that can appear without a known name. */
const PHRASES: readonly (readonly [RegExp, ErrorName])[] = [
  [
    /fenced by (?:a newer|another producer)|newer producer with the same|(?:\b|_)_FENCED\b/gi,
    'PRODUCER_FENCED',
  ],
  [/with an old epoch/gi, 'INVALID_PRODUCER_EPOCH'],
  [/not currently assigned to its transactional/gi, 'INVALID_PRODUCER_ID_MAPPING'],
  [/transactional operation in an invalid state/gi, 'INVALID_TXN_STATE'],
  [/transaction timeout is larger than/gi, 'INVALID_TRANSACTION_TIMEOUT'],
  [/another concurrent operation on the same transaction/gi, 'CONCURRENT_TRANSACTIONS'],
  [/encountered an error with the transaction/gi, 'TRANSACTION_ABORTABLE'],
  [/message size too large|larger than the max message size|MSG_SIZE_TOO_LARGE/gi, 'MESSAGE_TOO_LARGE'],
  [/(?:not enough|fewer) in-sync replicas/gi, 'NOT_ENOUGH_REPLICAS'],
  ...CLIENT_ERRORS.map(([pattern, error]) => [pattern, error] as const),
];

/** Reduces the spellings of Java, librdkafka, Python and Go clients to one form. */
function normalize(name: string): string {
  return name
    .replace(/^(?:RD_KAFKA_RESP_ERR_|ERR_|Err(?=[A-Z]))/, '')
    .toLowerCase()
    .replace(/[_ ]/g, '')
    .replace(/(?:exception|error)$/, '');
}

const NAMES = (Object.keys(ERRORS) as ErrorName[]).filter((name) => name !== 'NONE');
const BY_SPELLING = new Map(
  NAMES.flatMap((name) => [name, ERRORS[name].exception].map((each) => [normalize(each), name] as const)),
);
/** Names of three or more words are distinctive enough to match as prose, such as "Unknown topic or partition". */
const PROSE = NAMES.filter((name) => name.split('_').length >= 3).map(
  (name) => [new RegExp(`\\b${name.replaceAll('_', ' ')}\\b`, 'gi'), name] as const,
);

function listMentions(text: string): readonly { readonly index: number; readonly error: ErrorName }[] {
  const names = [...text.matchAll(/[\w.]+/g)].flatMap(({ 0: token, index }) => {
    const name = token.split('.').findLast(Boolean) ?? '';
    // Ordinary words such as "timeout", and the JDK's own TimeoutException, are not Kafka errors.
    const isIdentifier = /_|[a-z][A-Z]/.test(name) && !token.startsWith('java.');
    const error = isIdentifier ? BY_SPELLING.get(normalize(name)) : undefined;
    return error ? { index, error } : [];
  });
  const phrases = [...PHRASES, ...PROSE].flatMap(([pattern, error]) =>
    [...text.matchAll(pattern)].map(({ index }) => ({ index, error })),
  );
  // A name is more precise than a message, so it comes last.
  return [...phrases.sort((a, b) => a.index - b.index), ...names];
}

function findError(text: string): ErrorName | undefined {
  const mentioned = listMentions(text).map(({ error }) => error);
  const code = /^-?\d+$/.exec(text)?.[0] ?? /error[ _]?code\W{1,3}?(-?[1-9]\d*)/i.exec(text)?.[1];
  return (
    BY_SPELLING.get(normalize(text)) ??
    // The last exception of a stack trace is its root cause. Retriable errors in a log rarely ended the client.
    mentioned.findLast((error) => !ERRORS[error].retriable) ??
    mentioned.at(-1) ??
    (Number(code) ? findErrorName(Number(code)) : undefined)
  );
}

/** Returns the most significant error in the last `ERROR_TEXT_MAX` characters of a text, or undefined if there is none. */
export function parseErrorText(fullText: string): ParsedError | undefined {
  const text = fullText.slice(-ERROR_TEXT_MAX).trim();
  const error = findError(text);
  if (error === undefined) return undefined;
  const findLast = (pattern: RegExp) => [...text.matchAll(pattern)].at(-1)?.slice(1).filter(Boolean) ?? [];
  const [transactionalId] = findLast(
    /transactional[. _]?id(?:[ =:]{1,3}['"]([^'"\n]{1,500})['"]| ?= ?(?!null\b)([^\s,\])]+))/gi,
  );
  const [producerId, epoch] = findLast(/\(producerId=(\d+), epoch=(\d+)\)/g);
  const [topic] = findLast(/Topic ([\w.-]{1,249}) not present|record\(s\) for ([\w.-]{1,249})-\d+:/g);
  const producer = epoch ? { producerId: Number(producerId), producerEpoch: Number(epoch) } : undefined;
  const clientError = CLIENT_ERRORS.find(([pattern, name]) => name === error && text.match(pattern))?.[2];
  return { error, clientError, transactionalId, producer, topic };
}
