import fs from 'node:fs';
import { expect, test } from 'vitest';
import { parseProperties } from '#core/config/definition/parse-properties.ts';

interface RecordedCase {
  readonly text: string;
  /** Properties that Java parsed, or its error message. */
  readonly reading: { readonly [key: string]: string } | string;
}

const recorded = JSON.parse(
  fs.readFileSync('test/fixtures/producer-parity/properties.json', 'utf8'),
) as readonly RecordedCase[];

test('parses .properties text as java.util.Properties does', () => {
  for (const { text, reading } of recorded) {
    const { entries, malformedLine } = parseProperties(text);
    const ours =
      malformedLine === null
        ? Object.fromEntries(entries.map(({ key, value }) => [key, value]))
        : 'Malformed \\uxxxx encoding.';
    expect(ours, JSON.stringify(text)).toEqual(reading);
  }
});

test('records the starting line of each entry', () => {
  const { entries } = parseProperties('# first\n\nacks=\\\n  all\r\nretries=5\rlinger.ms=1');
  expect(entries.map(({ key, line }) => [key, line])).toEqual([
    ['acks', 3],
    ['retries', 5],
    ['linger.ms', 6],
  ]);
});
