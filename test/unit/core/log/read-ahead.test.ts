import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { CorruptBatchError } from '#core/log/segment/batch-walker.ts';
import { LogSegment } from '#core/log/segment/log-segment.ts';
import { advanceUntilSettled } from '../../../support/fakes/simulated-time.ts';
import { append, buildTestBatch, createOrders, LogHarness, START_MS } from '../../../support/log-harness.ts';

/** Two batches and part of a third. */
const MAX_BYTES = buildTestBatch().length * 2 + 20;
const segmentRead = vi.spyOn(LogSegment.prototype, 'read');
const headerRead = vi.spyOn(LogSegment.prototype, 'readInto');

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

/** Overwrites the length field of a batch and returns the segment's new contents. */
function corruptLength(log: PartitionLog, batchIndex: number, length: number): Buffer {
  const path = join(log.directory, '00000000000000000000.log');
  const bytes = readFileSync(path);
  bytes.writeInt32BE(length, buildTestBatch().length * batchIndex + 8);
  writeFileSync(path, bytes);
  return bytes;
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

test('locates the batch that was last appended or read ahead without reading its header', async () => {
  const log = appendBatches(createOrders(manager));
  const countHeaderReads = (offset: number): number => {
    headerRead.mockClear();
    expect(read(log, offset).readBigInt64BE()).toBe(BigInt(offset));
    return headerRead.mock.calls.length;
  };
  expect([9, 0].map(countHeaderReads)).toEqual([0, 1]);
  await harness.clock.advance(0);
  expect(countHeaderReads(2)).toBe(0);
});

test('does not locate a batch that was truncated', async () => {
  const log = appendBatches(createOrders(manager));
  await advanceUntilSettled(harness.clock, manager.truncateTo(log, 2), 1);
  expect(log.locate(9)).toBeUndefined();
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
  const bytes = corruptLength(log, 1, length);
  expect(read(log, 0)).toEqual(bytes.subarray(0, MAX_BYTES));
});

test('reports a corrupt batch to the consumer and not while reading ahead', async () => {
  const log = appendBatches(createOrders(manager));
  read(log, 0);
  corruptLength(log, 2, -12);
  await harness.clock.advance(0);
  expect(() => read(log, 2)).toThrow(CorruptBatchError);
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
