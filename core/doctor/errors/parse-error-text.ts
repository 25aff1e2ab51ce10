/** Recognises a Kafka error in a stack trace, a log excerpt, a name or a code. */
import { type ClientErrorId, ERROR_TEXT_MAX } from '#core/lab-api/views/diagnosis-views.ts';
import { ERRORS, type ErrorName, findErrorName } from '#core/protocol/errors.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { type ErrorId, isErrorName } from './causes.ts';
import type { ClientLibrary } from './client-settings.ts';

/** The clients and topics that an error concerns. An empty list means that the text does not show them. */
export interface ErrorSubject {
  readonly transactionalIds: readonly string[];
  readonly groupIds: readonly string[];
  readonly producer: { readonly producerId: number; readonly producerEpoch: number } | undefined;
  readonly topics: readonly string[];
}

/** The error in a text. */
export interface ParsedError extends ErrorSubject {
  readonly id: ErrorId;
  /** The last exception class or error constant on the error's line that is Kafka's, as written. */
  readonly name: string | undefined;
  /** The library that wrote the text, if the text shows it. */
  readonly client: ClientLibrary | undefined;
}

/** An error, and the line that shows it. */
interface Mention {
  readonly id: ErrorId;
  readonly line: string;
}

/** The messages of errors that the Java client, Spring and librdkafka raise themselves. They are more precise than a class name. */
const CLIENT_MESSAGES: readonly (readonly [RegExp, ClientErrorId])[] = [
  [/Expiring \d+ record\(s\)|Local: Message timed out|_MSG_TIMED_OUT\b/, 'delivery-timeout'],
  [/[Tt]opic \S+ (?:with partition count \d+ is )?not present in metadata/, 'metadata-timeout'],
  [
    /BufferExhaustedException|Failed to allocate .{1,40} within the configured max blocking time/,
    'buffer-exhausted',
  ],
  [
    /(?:^|\s|consumer\.|kafka\.errors\.)CommitFailedE(?:xception|rror)|[Cc]ommit cannot be completed since the (?:group|consumer is not part)|_MAX_POLL_EXCEEDED|Application maximum poll interval|consumer poll timeout has expired/,
    'commit-failed',
  ],
  [
    /Connection to node \S+ .{0,300}could not be established|waiting for a node assignment|_ALL_BROKERS_DOWN|code=_TRANSPORT\b|Broker transport failure/,
    'no-connection',
  ],
  [
    /Timeout expired (?:after \d+ ?(?:ms|milliseconds) while awaiting|while initializing transactional)|(?:\b|ERR_)_TIMED_OUT\b|Local: Timed out/,
    'call-timeout',
  ],
  [
    /Must set \S+ to .{1,20} the idempotent producer|when `enable\.idempotence` is true|transactional\.id without also enabling idempotence/,
    'idempotence-config',
  ],
  [/from state IN_TRANSACTION to state IN_TRANSACTION/, 'transaction-in-progress'],
  [/No transaction is in process/, 'no-transaction'],
];

/** The calls that can time out, as messages and stack frames name them. */
const CALLS: readonly (readonly [RegExp, ClientErrorId])[] = [
  [
    /awaiting InitProducerId|initializ(?:e|ing) (?:Producer ID|transaction)|init_?transactions/i,
    'init-timeout',
  ],
  [
    /awaiting (?:AddOffsetsToTxn|TxnOffsetCommit)|send_?offsets_?to_?transaction|committing offsets|last committed offset/i,
    'offsets-timeout',
  ],
  [/awaiting EndTxn|(?:commit|abort)_?transaction/i, 'end-timeout'],
];

/** Messages for the protocol's errors that can appear without their names. */
const BROKER_MESSAGES: readonly (readonly [RegExp, ErrorName])[] = [
  [
    /fenced by (?:a newer instance|another producer with the same transactional)|newer producer with the same|(?:\b|ERR_)_FENCED\b/i,
    'PRODUCER_FENCED',
  ],
  [/Producer attempted .{1,30} with an old epoch/i, 'INVALID_PRODUCER_EPOCH'],
  [/not currently assigned to its transactional/i, 'INVALID_PRODUCER_ID_MAPPING'],
  [/transactional operation in an invalid state/i, 'INVALID_TXN_STATE'],
  [/transaction timeout is larger than/i, 'INVALID_TRANSACTION_TIMEOUT'],
  [/another concurrent operation on the same transaction/i, 'CONCURRENT_TRANSACTIONS'],
  [/server encountered an error with the transaction/i, 'TRANSACTION_ABORTABLE'],
  [
    /Broker: Message size too large|larger than the max message size|MSG_SIZE_TOO_LARGE/i,
    'MESSAGE_TOO_LARGE',
  ],
  [/unstable offsets (?:which are not|that need to be) cleared/, 'UNSTABLE_OFFSET_COMMIT'],
  [/is out of range for partition/, 'OFFSET_OUT_OF_RANGE'],
  [/message has failed its CRC checksum/, 'CORRUPT_MESSAGE'],
  [/but to fewer in-sync replicas/i, 'NOT_ENOUGH_REPLICAS_AFTER_APPEND'],
  [/(?:not enough|fewer) in-sync replicas/i, 'NOT_ENOUGH_REPLICAS'],
];

const TRANSACTIONAL_ID =
  /transactional[. _]?id(?:[ =:]{1,3}['"]([^'"\n]{1,500})['"]| ?= ?(?!null\b)([^\s,\])]+))/gi;
const TOPIC =
  /Topic ([\w.-]{1,249}) not present|(?:record\(s\) for |for partition |for partitions: \{)([\w.-]{1,249})-\d+\b|[{ ]([\w.-]{1,249})=(?:UNKNOWN_TOPIC_OR_PARTITION|LEADER_NOT_AVAILABLE)/;
const GROUP_ID = /groupId=(?:'([^'\n]{1,500})'|(?!null\b)([^\s,\])]+))/g;
/** Maximum number of IDs that are taken from a log. */
const NAMED_IDS_MAX = 20;

/** The signs that a Kafka client wrote a line. The word "kafka" is none, because an application's errors pass through its listeners. */
const CLIENT_LINE =
  /Kafka(?:JS\w{0,40})?Error\b|\[(?:Producer|Consumer|AdminClient) clientId=|\bBroker: |Response(?:Data)?\(throttleTimeMs|common\.errors\./;
/** The names that other software is unlikely to use, unlike NETWORK_EXCEPTION or INVALID_REQUEST. */
const DISTINCTIVE_NAME =
  /PRODUCER|TXN|TRANSACTIONAL_ID|REPLICAS|SEQUENCE_NUMBER|OR_PARTITION|OR_FOLLOWER|COORDINATOR_/;
const INFO_LINE = /\b(?:INFO|DEBUG|TRACE)\b/;
/** The errors with which a coordinator makes a healthy consumer join its group again. */
const REJOIN_ERRORS: readonly ErrorName[] = ['MEMBER_ID_REQUIRED', 'REBALANCE_IN_PROGRESS'];
const KAFKA_PACKAGE = /kafka|sarama|^o\.a\.k\.|^kerr\./i;
/** An exception or error at the start of a message. */
const EXCEPTION = /\w(?:Exception|Error): /;
/** Any exception in a client's own package, or any error of librdkafka, KafkaJS or Sarama. Spring's mostly wrap the application's errors. */
const KAFKA_ERROR =
  /\b(?:org\.apache\.kafka|o\.a\.k|kafka\.errors)\.[\w.$]{0,200}?([A-Z]\w{0,100}(?:Exception|Error))\b|KafkaError\{(?:FATAL,)?code=(\w{1,100})|\b(KafkaJS\w{0,40}Error|kafka server(?=: ))\b|(?:Kafka|kafka).{0,200}?\b(Local: [A-Z][\w ]{1,60})/g;
/** librdkafka comes first, because its wrappers have exceptions too, and it prints the broker's messages. */
const LIBRARIES: readonly (readonly [RegExp, ClientLibrary])[] = [
  [/KafkaError\{|rdkafka|RD_KAFKA|\b(?:Local|Broker): [A-Z]/, 'librdkafka'],
  [
    /\b(?:org\.(?:apache|springframework)\.kafka|o\.a\.k)\.|\[(?:Producer|Consumer|AdminClient) clientId=|^\w+Exception$/,
    'java',
  ],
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
const BY_SPELLING = new Map<string, ErrorId>([
  ...NAMES.flatMap((name) => [name, ERRORS[name].exception].map((each) => [normalize(each), name] as const)),
  // Clients throw TimeoutException far more often for their own time limits than for the broker's REQUEST_TIMED_OUT.
  ['timeout', 'call-timeout'],
]);
/** The names that librdkafka prints as prose, such as "Broker: Unknown topic or partition". */
const PROSE = new RegExp(
  `Broker: (${NAMES.map((name) => name.replaceAll('_', ' ')).join('|')})\\b(?! \\w)`,
  'i',
);

/** Returns true if a line gives an error another code than Kafka's. Plug-ins, such as serializers, reuse Kafka's exception classes. */
function hasOtherCode(line: string, id: ErrorId): boolean {
  const code = /\berror code: (\d+)/.exec(line)?.[1];
  return code !== undefined && !(isErrorName(id) && ERRORS[id].code === Number(code));
}

/** Returns the name of the last error of Kafka's in a line, whether or not Doctor knows it. */
function findKafkaError(line: string): string | undefined {
  return [...line.matchAll(KAFKA_ERROR)].at(-1)?.slice(1).find(Boolean);
}

/** Returns the last error that a line names, if the name, its package or the line shows that it is Kafka's. */
function findName(line: string): ErrorId | undefined {
  const isClientLine = CLIENT_LINE.test(line);
  // TimeoutException has this message only if it stands for the broker's error.
  if (isClientLine && line.includes('The request timed out')) return 'REQUEST_TIMED_OUT';
  const found = [...line.matchAll(/[\w.$]+/g)].flatMap(([token]) => {
    const name = token.split(/[.$]/).findLast(Boolean) ?? '';
    const id = /_|[a-z][A-Z]/.test(name) ? BY_SPELLING.get(normalize(name)) : undefined;
    if (id === undefined || hasOtherCode(line, id)) return [];
    const hasPackage = /^[a-z]\w*\.\w/.test(token);
    return (hasPackage ? KAFKA_PACKAGE.test(token) : isClientLine || DISTINCTIVE_NAME.test(id)) ? id : [];
  });
  return found.at(-1);
}

function findInLine(line: string): ErrorId | undefined {
  const findMessage = (messages: readonly (readonly [RegExp, ErrorId])[]) =>
    messages.find(([pattern]) => pattern.test(line))?.[1];
  // A code counts only in a response of the Java client, because other software numbers its errors too.
  const code = /ResponseData\(.{0,500}?errorCode=(-?[1-9]\d*)/.exec(line)?.[1];
  return (
    findMessage(CLIENT_MESSAGES) ??
    findName(line) ??
    findMessage(BROKER_MESSAGES) ??
    BY_SPELLING.get(normalize(PROSE.exec(line)?.[1] ?? '')) ??
    (code === undefined ? undefined : findErrorName(Number(code)))
  );
}

/**
 * Ranks an error that healthy clients log, or that has no known cause, lowest. A timeout, which such errors lead to, ranks below an
 * error that fails a client at once.
 */
function rank({ id, line }: Mention): number {
  if (INFO_LINE.test(line) || id === 'no-connection' || id === 'call-timeout') return 0;
  if (isErrorName(id)) return ERRORS[id].retriable || REJOIN_ERRORS.includes(id) ? 0 : 2;
  return id.endsWith('-timeout') ? 1 : 2;
}

/** Returns the timeout of the only call that a text names. */
function findCall(text: string): ClientErrorId | undefined {
  const calls = CALLS.filter(([pattern]) => pattern.test(text));
  return calls.length === 1 ? calls[0]?.[1] : undefined;
}

/** Returns the most significant error in a text. */
function findError(text: string): Mention | undefined {
  const alone = /^-?[1-9]\d*$/.test(text) ? findErrorName(Number(text)) : BY_SPELLING.get(normalize(text));
  if (alone && (isErrorName(alone) || text === 'TimeoutException')) return { id: alone, line: text };
  const callInText = findCall(text);
  const lines = text.split('\n').filter((line) => !/^\s+at /.test(line));
  const mentions = lines.flatMap((line) => {
    const id = findInLine(line);
    return id ? { id: id === 'call-timeout' ? (findCall(line) ?? callInText ?? id) : id, line } : [];
  });
  // The last exception of a stack trace is its root cause.
  const ranks = mentions.map(rank);
  const highest = ranks.reduce((a, b) => Math.max(a, b), 0);
  const found = mentions[ranks.lastIndexOf(highest)];
  if (highest > 0) return found;
  // An error of the lowest rank does not explain an unknown exception after it.
  const later = lines.slice(found ? lines.lastIndexOf(found.line) + 1 : 0);
  const line = later.findLast(findKafkaError);
  if (line !== undefined) return { id: 'unexplained', line };
  return later.some((each) => EXCEPTION.test(each)) ? undefined : found;
}

function findLibrary(text: string): ClientLibrary | undefined {
  return LIBRARIES.find(([pattern]) => pattern.test(text))?.[1];
}

/** Returns the IDs that the error's line labels or, failing that, all those in the text. */
function listLabelled(label: RegExp, line: string, text: string): readonly string[] {
  const list = (scope: string) => [
    ...new Set([...scope.matchAll(label)].flatMap(([, quoted, bare]) => quoted ?? bare ?? [])),
  ];
  const inLine = list(line);
  return (inLine.length > 0 ? inLine : list(text)).slice(-NAMED_IDS_MAX);
}

/** Returns the internal topics whose coordinator an error concerns. */
function listCoordinatorTopics(id: ErrorId, line: string): readonly string[] {
  if (id === 'init-timeout') return [TRANSACTION_STATE];
  if (id === 'offsets-timeout') return [CONSUMER_OFFSETS];
  if (id !== 'COORDINATOR_NOT_AVAILABLE') return [];
  if (/\bgroup|consumer/i.test(line)) return [CONSUMER_OFFSETS];
  return /transaction/i.test(line) ? [TRANSACTION_STATE] : [TRANSACTION_STATE, CONSUMER_OFFSETS];
}

/** Returns the most significant error in the last `ERROR_TEXT_MAX` characters of a text, or undefined if there is none. */
export function parseErrorText(fullText: string): ParsedError | undefined {
  const text = fullText.slice(-ERROR_TEXT_MAX).trim();
  const found = findError(text);
  if (found === undefined) return undefined;
  const { id, line } = found;
  const [, producerId, epoch] = /\(producerId=(\d+), epoch=(\d+)\)/.exec(line) ?? [];
  const topic = TOPIC.exec(line)?.slice(1).find(Boolean);
  return {
    id,
    name: findKafkaError(line),
    client: findLibrary(line) ?? findLibrary(text),
    transactionalIds: listLabelled(TRANSACTIONAL_ID, line, text),
    groupIds: listLabelled(GROUP_ID, line, text),
    producer: epoch ? { producerId: Number(producerId), producerEpoch: Number(epoch) } : undefined,
    topics: topic === undefined ? listCoordinatorTopics(id, line) : [topic],
  };
}
