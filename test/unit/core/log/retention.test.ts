import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import {
  append,
  appendVerified,
  buildTestBatch,
  createOrders,
  LogHarness,
  START_MS,
} from '../../../support/log-harness.ts';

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

function getBaseOffsets(log: PartitionLog): number[] {
  return log.segments().map((segment) => segment.baseOffset);
}

/** Appends `count` batches of one 800-byte record, so that each fills a 1,000-byte segment. */
function fill(log: PartitionLog, count: number, timestamp = START_MS): void {
  for (let i = 0; i < count; i++) append(log, buildTestBatch({ valueSize: 800, timestamp }));
}

describe('segment rolling', () => {
  test('rolls when a batch would exceed segment.bytes', () => {
    const log = createOrders(manager, { 'segment.bytes': '1800' });
    fill(log, 5);
    expect(getBaseOffsets(log)).toEqual([0, 2, 4]);
    expect(harness.listEvents('log.rolled').map((event) => event.baseOffset)).toEqual([2, 4]);
  });

  test('rolls when record timestamps span more than segment.ms', () => {
    const log = createOrders(manager, { 'segment.ms': '1000' });
    append(log, buildTestBatch({ timestamp: START_MS }));
    append(log, buildTestBatch({ timestamp: START_MS + 1000 }));
    append(log, buildTestBatch({ timestamp: START_MS + 1001 }));
    expect(getBaseOffsets(log)).toEqual([0, 2]);
  });

  test('uses the wall clock if records have no timestamps', async () => {
    const log = createOrders(manager, { 'segment.ms': '1000' });
    append(log, buildTestBatch({ timestamp: -1 }));
    await harness.clock.advance(1000);
    append(log, buildTestBatch({ timestamp: -1 }));
    expect(getBaseOffsets(log)).toEqual([0]);
    await harness.clock.advance(1);
    append(log, buildTestBatch({ timestamp: -1 }));
    expect(getBaseOffsets(log)).toEqual([0, 2]);
  });

  test('rolls when an index is full', () => {
    const log = createOrders(manager, { 'segment.index.bytes': '24', 'index.interval.bytes': '0' });
    for (let i = 0; i < 6; i++) append(log, buildTestBatch({ timestamp: START_MS + i }));
    // The time index holds two entries, one of which is reserved for the segment's final entry.
    expect(getBaseOffsets(log).length).toBeGreaterThan(1);
    expect(log.logEndOffset).toBe(6);
  });

  test('writes a producer snapshot at the new base offset', () => {
    const log = createOrders(manager, { 'segment.bytes': '1000' });
    append(log, buildTestBatch({ producerId: 1, valueSize: 800 }));
    append(log, buildTestBatch({ producerId: 1, sequence: 1, valueSize: 800 }));
    const [, active] = log.segments();
    expect(active?.files.map((file) => [file.kind, file.sizeBytes])).toContainEqual(['snapshot', 56]);
  });

  test('rejects a batch larger than segment.bytes', () => {
    const log = createOrders(manager, { 'segment.bytes': '1000' });
    expect(append(log, buildTestBatch({ valueSize: 2000 }))).toMatchObject({
      error: 'RECORD_LIST_TOO_LARGE',
      logStartOffset: -1,
    });
  });
});

describe('retention', () => {
  test('deletes by record timestamp and stops at the first unexpired segment', () => {
    const log = createOrders(manager, { 'segment.bytes': '1000', 'retention.ms': '1000' });
    fill(log, 2, START_MS - 5000);
    fill(log, 1, START_MS);
    fill(log, 1, START_MS - 5000);
    fill(log, 1, START_MS);
    log.applyRetention();
    expect(getBaseOffsets(log)).toEqual([2, 3, 4]);
    expect(log.logStartOffset).toBe(2);
    expect(harness.listEvents('log.startRaised')).toEqual([
      { topic: 'orders', partition: 0, logStartOffset: 2 },
    ]);
  });

  test('replaces an expired active segment with an empty one', () => {
    const log = createOrders(manager, { 'segment.bytes': '1000', 'retention.ms': '1000' });
    fill(log, 2, START_MS - 5000);
    log.applyRetention();
    expect(getBaseOffsets(log)).toEqual([2]);
    expect([log.logStartOffset, log.logEndOffset, log.sizeBytes]).toEqual([2, 2, 0]);
    log.applyRetention();
    expect(getBaseOffsets(log)).toEqual([2]);
    expect(append(log, buildTestBatch()).baseOffset).toBe(2);
  });

  test('keeps at least retention.bytes when deleting by size', () => {
    const log = createOrders(manager, { 'segment.bytes': '1000', 'retention.bytes': '2000' });
    fill(log, 5);
    const { sizeBytes } = log;
    log.applyRetention();
    expect(log.sizeBytes).toBeGreaterThanOrEqual(2000);
    expect(log.sizeBytes - sizeBytes / 5).toBeLessThan(2000);
  });

  test('deletes segments below the log start offset regardless of cleanup.policy', () => {
    const log = createOrders(manager, {
      'segment.bytes': '1000',
      'cleanup.policy': 'compact',
      'retention.ms': '1',
    });
    fill(log, 4, START_MS - 5000);
    log.deleteRecordsBefore(2);
    log.applyRetention();
    expect(getBaseOffsets(log)).toEqual([2, 3]);
  });

  test('deletes records of open transactions and raises the last stable offset (INV-01)', () => {
    const log = createOrders(manager, { 'segment.bytes': '1000', 'retention.ms': '1000' });
    appendVerified(log, { producerId: 1, valueSize: 800, timestamp: START_MS - 5000 });
    fill(log, 1, START_MS);
    log.applyRetention();
    expect([log.logStartOffset, log.lastStableOffset]).toEqual([1, 1]);
    expect(log.activeProducers()).toMatchObject([{ currentTxnStartOffset: 0 }]);
  });

  test('trims the leader epoch cache and keeps the producer snapshot at the new log start', () => {
    const log = createOrders(manager, { 'segment.bytes': '1000', 'retention.ms': '1000' });
    fill(log, 2, START_MS - 5000);
    log.becomeLeader(4);
    fill(log, 1, START_MS);
    log.applyRetention();
    expect(log.endOffsetForEpoch(0)).toEqual({ leaderEpoch: 0, endOffset: 2 });
    expect(log.segments().flatMap((segment) => segment.files.map((file) => file.name))).toContain(
      '00000000000000000002.snapshot',
    );
  });
});
