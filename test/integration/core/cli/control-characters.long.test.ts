import fs from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';
import { runCli } from '../../../support/system/cli.ts';

const HOSTILE = 'a\u009b2J\u202eb';
const ESCAPED = 'a\\u009b2J\\u202eb';
const SEGMENT = 't-0/00000000000000000000.log';
let harness: ArchiveHarness;

beforeAll(() => {
  harness = new ArchiveHarness();
  fs.mkdirSync(harness.path('t-0'));
  const records = [{ timestamp: 1, key: null, value: Buffer.from(HOSTILE) }];
  fs.writeFileSync(harness.path(SEGMENT), buildBatch({ records }));
});
afterAll(() => harness.close());

test('inspect --json escapes control characters and keeps the value', async () => {
  const { out } = await runCli('inspect', harness.folder, '--json');
  expect(out).toContain(ESCAPED);
  expect(JSON.parse(out).partitions[0].records[0].value).toBe(HOSTILE);
});

test('export --json escapes control characters in a file name', async () => {
  const file = harness.path(`${HOSTILE}.fence`);
  const { out } = await runCli('export', harness.path('t-0'), '--out', file, '--json');
  expect(out).toContain(ESCAPED);
  expect(JSON.parse(out).file).toContain(HOSTILE);
});

test('a usage error escapes control characters in the argument', async () => {
  expect((await runCli('inspect', '.', `--${HOSTILE}`)).err).toContain(ESCAPED);
});

test('dump writes record data to a pipe unchanged, as kafka-dump-log does', async () => {
  expect((await runCli('dump', harness.path(SEGMENT))).out).toContain(`payload: ${HOSTILE}`);
});
