/** Scans the sources to check that every error message has a translation template. */
import { describe, expect, test } from 'vitest';
import { type MessageCategory, parseMessage } from '#core/lab-api/message.ts';
import { KAFKA_ERROR_SENTENCES } from '#core/lab-api/messages/kafka-error-sentences.ts';
import { KAFKA_ERROR_CODES } from '#core/lab-api/messages/kafka-errors.ts';
import { LATER_KAFKA_ERROR_SENTENCES } from '#core/lab-api/messages/later-kafka-error-sentences.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { ko } from '../../renderer/i18n/ko.ts';
import { readTrackedFiles } from './tracked-files.ts';

/** Matches a string or template literal. Interpolations are later replaced with `7`. */
const LITERAL = /'((?:[^'\\\n]|\\.)*)'|`((?:[^`\\]|\\.)*)`/gs;
/** Error codes that only developers see, which need no translation. */
const DEVELOPER_ONLY_CODES = /^(BAD_INPUT)$/;

interface ThrownMessage {
  readonly where: string;
  readonly about: MessageCategory;
  readonly sentence: string;
}

/** Returns the source text between the parenthesis at `open` and its match. */
function extractArguments(text: string, open: number): string {
  let depth = 0;
  for (let at = open; at < text.length; at++) {
    if (text[at] === '(') depth++;
    else if (text[at] === ')' && --depth === 0) return text.slice(open + 1, at);
  }
  return '';
}

function extractLiterals(call: string): readonly string[] {
  return [...call.matchAll(LITERAL)].map(([, plain, template]) =>
    (plain ?? template ?? '').replaceAll(/\$\{(?:[^{}]|\{[^{}]*\})*\}/gs, '7').replaceAll("\\'", "'"),
  );
}

function findCalls(
  within: RegExp,
  name: string,
): readonly { readonly where: string; readonly call: string }[] {
  return readTrackedFiles()
    .filter(({ path }) => within.test(path) && path.endsWith('.ts'))
    .flatMap(({ path, text }) =>
      [...text.matchAll(new RegExp(`(?<![\\w#])${name}\\(`, 'g'))].map((match) => ({
        where: path,
        call: extractArguments(text, match.index + match[0].length - 1),
      })),
    );
}

function findThrownMessages(within: RegExp, name: string, about: MessageCategory): readonly ThrownMessage[] {
  return findCalls(within, name).flatMap(({ where, call }) =>
    extractLiterals(call)
      .slice(0, 1)
      .map((sentence) => ({ where, about, sentence })),
  );
}

const CALL_ERRORS: readonly ThrownMessage[] = findCalls(/^core\/(lab|lab-api)\//, 'labError').flatMap(
  ({ where, call }) => {
    const [code = '', message, ...rest] = extractLiterals(call);
    // Snapshot errors of the form `<operation>: <reason>` are checked separately below.
    if (DEVELOPER_ONLY_CODES.test(code) || message === undefined || message.startsWith('7: ')) return [];
    return [
      { where, about: 'failure' as const, sentence: message },
      ...rest
        .filter((text) => text.endsWith('.'))
        .map((sentence) => ({ where, about: 'hint' as const, sentence })),
    ];
  },
);

/** The operations and reasons that make up snapshot errors. */
const SNAPSHOT_ERRORS: readonly ThrownMessage[] = [
  ...findCalls(/^core\/lab\//, '(?<!function )toSnapshotError').flatMap(({ where, call }) =>
    extractLiterals(call).map((operation) => ({
      where,
      about: 'failure' as const,
      sentence: `${operation}: it was cancelled.`,
    })),
  ),
  ...findCalls(/snapshot-errors\.ts$/, 'labError').flatMap(({ where, call }) => {
    const reason = extractLiterals(call)[1]?.replace(/^7: /, '').replace(/\.$/, '') ?? '';
    return /^7?$/.test(reason) ? [] : [{ where, about: 'pack' as const, sentence: reason }];
  }),
];

/** Errors for invalid archive entry names. */
const ENTRY_NAME_ERRORS: readonly ThrownMessage[] = readTrackedFiles()
  .filter(({ path }) => path === 'core/snapshot/zip/entry-name.ts')
  .flatMap(({ path: where, text }) =>
    [...text.matchAll(/return ('[^']+'|`[^`]+`)/g)].map(([, literal = '']) => ({
      where,
      about: 'pack' as const,
      sentence: `a ${extractLiterals(literal)[0]}`,
    })),
  );

describe('error message translations', () => {
  test.each([
    ['refusals of calls', CALL_ERRORS, 60],
    ['evidence that failed', SNAPSHOT_ERRORS, 8],
    [
      'refusals of packs',
      findThrownMessages(/^core\/snapshot\//, 'new InvalidSnapshotError', 'pack').filter(
        ({ sentence }) => sentence !== '7 7',
      ),
      30,
    ],
    ['names in packs', ENTRY_NAME_ERRORS, 12],
    [
      'snapshots that changed',
      findThrownMessages(/^core\/snapshot\//, 'new SnapshotChangedError', 'pack'),
      4,
    ],
    ['paths without logs', findThrownMessages(/^core\/inspect\//, 'new NotALogError', 'failure'), 5],
    ['unreadable bytes', findThrownMessages(/^core\/protocol\/records\//, 'new DecodeError', 'damage'), 15],
    [
      'readers at their end',
      findThrownMessages(/^core\/protocol\/(records|varint|reader)/, '(?:this|reader)\\.#?fail', 'damage'),
      4,
    ],
  ] as const)('has a template for every message: %s', (_, messages, minimumCount) => {
    expect(messages.length).toBeGreaterThanOrEqual(minimumCount);
    const unknown = messages.filter(
      ({ about, sentence }) => parseMessage(sentence, about).key === 'lab.words',
    );
    expect(unknown).toEqual([]);
  });
});

describe('Kafka error translations', () => {
  const names = Object.keys(ERRORS) as readonly (keyof typeof ERRORS)[];

  test("match the codes and English descriptions in the protocol's error table", () => {
    expect(KAFKA_ERROR_CODES).toEqual(Object.fromEntries(names.map((name) => [name, ERRORS[name].code])));
    expect({ ...KAFKA_ERROR_SENTENCES, ...LATER_KAFKA_ERROR_SENTENCES }).toEqual(
      Object.fromEntries(
        names.flatMap((name) => [
          [`lab.kafka.${name}`, ERRORS[name].description],
          [`lab.kafka.${name}.hint`, ERRORS[name].hint],
        ]),
      ),
    );
  });

  test('exist in Korean for every error', () => {
    const missing = names
      .flatMap((name) => [`lab.kafka.${name}`, `lab.kafka.${name}.hint`] as const)
      .filter((key) => !/[가-힣]/.test(ko[key]));
    expect(missing).toEqual([]);
  });
});
