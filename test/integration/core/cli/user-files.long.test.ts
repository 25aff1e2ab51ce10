import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { join } from 'pathe';
import { afterAll, expect, test } from 'vitest';
import { CLI_PATH } from '../../../support/system/cli.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

const NOT_UTF8 = 'it is not UTF-8 text; in Notepad';
const directory = createTestDirectory();
afterAll(() => removeRecursively(directory));

const toUtf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
const toCp949 = (text: string) => Buffer.from(text.replaceAll('주문', '\xc1\xd6\xb9\xae'), 'latin1');

/** Runs a command whose last argument is the file, or `-`, and returns its output. */
function run(command: string, input: Buffer): string {
  const args = command.split(' ').map((word) => (/^a\./.test(word) ? join(directory, word) : word));
  if (args.at(-1) !== '-') fs.writeFileSync(args.at(-1) ?? '', input);
  if (args[0] === 'verify') args.push('--', 'unused');
  return spawnSync(process.execPath, [CLI_PATH, ...args], { input }).output.join('');
}

test.each([
  ['doctor --config a.yml', '# 주문\nspring.kafka.producer.acks: all', 'starts with these settings'],
  ['doctor --error -', '주문: ProducerFencedException', 'PRODUCER_FENCED'],
  ['broker --port 0 --data a.data --faults a.json', '["주문"]', 'rule 1: must be an object'],
  ['verify --input a --output b --records a.jsonl', '{"topic":"c","value":"주문"}', '"c" is not an --input'],
  [
    'transactions list --command-config a.properties',
    'bootstrap.servers=주문',
    'bootstrap.servers is missing or invalid',
  ],
])('%s reads UTF-16 and rejects CP949', (command, text, expected) => {
  expect(run(command, toUtf16(text))).toContain(expected);
  expect(run(command, toCp949(text))).toContain(NOT_UTF8);
});

test('doctor --config reads properties as Java does', () => {
  const text = '# 주문\nacks=all';
  expect(run('doctor --config a.properties', toCp949(text))).toContain('starts with these settings');
  expect(run('doctor --config a.conf', toUtf16(text))).toContain('Java would find no setting');
  expect(run('doctor --config a.conf', Buffer.from('\ufeffacks=1'))).toContain('"acks" is ignored');
});
