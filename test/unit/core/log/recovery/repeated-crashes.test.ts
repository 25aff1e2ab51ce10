import { readdirSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { AppendResult } from '#core/log/log-types.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import type { ConfigOverrides } from '../../../../support/log-harness.ts';
import {
  append,
  appendMarker,
  appendVerified,
  buildTestBatch,
  createOrders,
  LogHarness,
  topicConfig,
} from '../../../../support/log-harness.ts';
import { copyRecursively, removeRecursively } from '../../../../support/system/files.ts';

const ORDERS = { topic: 'orders', partition: 0 };
const PRODUCER_ID = 7;

let harnesses: LogHarness[];
beforeEach(() => {
  harnesses = [];
});
afterEach(() => {
  for (const harness of harnesses) harness.remove();
});

function createHarness(overrides: ConfigOverrides = {}): LogHarness {
  const harness = new LogHarness();
  harness.topicConfig = () => topicConfig(overrides);
  harnesses.push(harness);
  return harness;
}

/** Returns a harness on a copy of the open log directory, as a killed process would leave it. */
function simulateCrash(harness: LogHarness, overrides: ConfigOverrides = {}): LogHarness {
  const after = createHarness(overrides);
  copyRecursively(harness.directory, after.directory);
  removeRecursively(join(after.directory, '.lock'));
  return after;
}

async function reopen(harness: LogHarness): Promise<PartitionLog> {
  const log = (await harness.open()).get(ORDERS);
  if (log === undefined) throw new Error('orders-0 is not there');
  log.becomeLeader(log.leaderEpoch + 1);
  return log;
}

function send(log: PartitionLog, sequence: number): AppendResult {
  return append(log, buildTestBatch({ producerId: PRODUCER_ID, sequence }));
}

function resend(log: PartitionLog, sequences: readonly number[]): unknown[] {
  return sequences.map((sequence) => {
    const { error, baseOffset, isDuplicate } = send(log, sequence);
    return { error, baseOffset, isDuplicate };
  });
}

const FIVE_DUPLICATES = [0, 1, 2, 3, 4].map((baseOffset) => ({
  error: 'NONE',
  baseOffset,
  isDuplicate: true,
}));

test('deduplicates retries of the last five batches after a crash', async () => {
  const harness = createHarness();
  const log = createOrders(await harness.open());
  for (let sequence = 0; sequence < 5; sequence++) send(log, sequence);
  const recovered = await reopen(simulateCrash(harness));
  expect(resend(recovered, [0, 1, 2, 3, 4])).toEqual(FIVE_DUPLICATES);
});

test('deduplicates retries of the last five batches after two consecutive crashes', async () => {
  const harness = createHarness();
  const log = createOrders(await harness.open());
  for (let sequence = 0; sequence < 3; sequence++) send(log, sequence);
  const between = simulateCrash(harness);
  const recovered = await reopen(between);
  for (let sequence = 3; sequence < 5; sequence++) send(recovered, sequence);
  const again = await reopen(simulateCrash(between));
  expect(resend(again, [0, 1, 2, 3, 4])).toEqual(FIVE_DUPLICATES);
  expect(again.logEndOffset).toBe(5);
});

test('deduplicates retries across a segment roll when both segments are recovered', async () => {
  const overrides = { 'segment.bytes': '200' };
  const harness = createHarness(overrides);
  const log = createOrders(await harness.open(), overrides);
  for (let sequence = 0; sequence < 5; sequence++) send(log, sequence);
  const between = simulateCrash(harness, overrides);
  await reopen(between);
  const again = await reopen(simulateCrash(between, overrides));
  expect(again.segments().length).toBeGreaterThan(1);
  expect(resend(again, [0, 1, 2, 3, 4])).toEqual(FIVE_DUPLICATES);
});

test('leaves one producer snapshot at the log end after recovery, as Kafka does', async () => {
  const harness = createHarness();
  const log = createOrders(await harness.open());
  for (let sequence = 0; sequence < 5; sequence++) send(log, sequence);
  const after = simulateCrash(harness);
  await reopen(after);
  const files = readdirSync(join(after.directory, 'orders-0')).filter((name) => name.endsWith('.snapshot'));
  expect(files).toEqual(['00000000000000000005.snapshot']);
});

test('preserves open and aborted transactions across two crashes', async () => {
  const harness = createHarness();
  const log = createOrders(await harness.open());
  appendVerified(log, { producerId: 1 });
  appendMarker(log, 'ABORT', { producerId: 1 });
  appendVerified(log, { producerId: 2 });
  append(log, buildTestBatch());
  const between = simulateCrash(harness);
  await reopen(between);
  const again = await reopen(simulateCrash(between));
  expect([again.lastStableOffset, again.highWatermark]).toEqual([2, 4]);
  expect(
    again.read({ offset: 0, maxBytes: 1e6, isolation: 'committed', minOneBatch: true }).abortedTransactions,
  ).toEqual([{ producerId: 1, firstOffset: 0 }]);
  expect(appendMarker(again, 'COMMIT', { producerId: 2 }).error).toBe('NONE');
  expect(again.lastStableOffset).toBe(5);
});
