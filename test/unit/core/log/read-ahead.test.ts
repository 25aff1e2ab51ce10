import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { LogSegment } from '#core/log/segment/log-segment.ts';
import { advanceUntilSettled } from '../../../support/fakes/simulated-time.ts';
import { append, buildTestBatch, createOrders, LogHarness, START_MS } from '../../../support/log-harness.ts';

/** Two batches and part of a third. */
const MAX_BYTES = buildTestBatch().length * 2 + 20;
const segmentRead = vi.spyOn(LogSegment.prototype, 'read');

let harness: LogHarness;
let manager: LogManager;

beforeEach(async () => {
  harness = new LogHarness();
  manager = await harness.open();
});

afterEach(async () => {
  await manager.close();
  harness.remove();
});

function appendBatches(log: PartitionLog, timestamp = START_MS): PartitionLog {
  for (let i = 0; i < 10; i++) append(log, buildTestBatch({ timestamp }));
  return log;
}

function read(log: PartitionLog, offset: number, readsAhead = true): Buffer {
  const options = { maxBytes: MAX_BYTES, minOneBatch: true, allowsPartialBatch: true };
  return log.read({ ...options, offset, isolation: 'log-end', readsAhead }).records;
}

async function countFileReads(action: () => unknown): Promise<number> {
  segmentRead.mockClear();
  await action();
  return segmentRead.mock.calls.length;
}

test('serves the continuation of a read from memory, also after a read at another offset', async () => {
  const log = appendBatches(createOrders(manager));
  const [second, other] = [read(log, 2, false), read(log, 5, false)];
  read(log, 0);
  await harness.clock.advance(0);
  expect(read(log, 5)).toEqual(other);
  expect(await countFileReads(() => expect(read(log, 2)).toEqual(second))).toBe(0);
});

test('returns the new batches after a truncation replaces those that were read ahead', async () => {
  const log = appendBatches(createOrders(manager));
  const outdated = read(log, 2, false);
  read(log, 0);
  await harness.clock.advance(0);
  await advanceUntilSettled(harness.clock, manager.truncateTo(log, 2), 1);
  appendBatches(log, START_MS + 1);
  expect(read(log, 2)).not.toEqual(outdated);
});

test.each([-12, -1000])('returns the stored bytes if a later batch has the corrupt length %i', (length) => {
  const log = appendBatches(createOrders(manager));
  const path = join(log.directory, '00000000000000000000.log');
  const bytes = readFileSync(path);
  bytes.writeInt32BE(length, buildTestBatch().length + 8);
  writeFileSync(path, bytes);
  expect(read(log, 0)).toEqual(bytes.subarray(0, MAX_BYTES));
});

test('does not reopen a segment that was closed before the scheduled read', async () => {
  read(appendBatches(createOrders(manager)), 0);
  await manager.close();
  expect(await countFileReads(() => harness.clock.advance(0))).toBe(0);
});

test('holds at most eight ranges, and discards those that are not requested', async () => {
  const logs = Array.from({ length: 12 }, (_, i) => appendBatches(createOrders(manager, {}, i)));
  for (let round = 0; round < 2; round++) {
    for (const log of logs) read(log, 0);
    expect(await countFileReads(() => harness.clock.advance(1000))).toBe(8);
  }
});
