import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { segmentFileName } from '#core/format/file-names.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { FetchIsolation } from '#core/log/log-types.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { CODEC } from '#core/protocol/compression/compression.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import {
  append,
  appendMarker,
  appendVerified,
  buildTestBatch,
  createOrders,
  LogHarness,
  START_MS,
} from '../../../support/log-harness.ts';

let harness: LogHarness;
let manager: LogManager;
let log: PartitionLog;

beforeEach(async () => {
  harness = new LogHarness();
  manager = await harness.open();
  log = createOrders(manager);
});
afterEach(async () => {
  await manager.close();
  harness.remove();
});

function read(offset: number, isolation: FetchIsolation, maxBytes = 1 << 20) {
  return log.read({ offset, maxBytes, isolation, minOneBatch: true });
}

/** Returns the base offset of each batch. */
function getBaseOffsets(records: Buffer): number[] {
  return [...iterateBatches(records)].map((batch) => batch.baseOffset);
}

describe('log offsets and isolation (INV-01, INV-09)', () => {
  /** Appends T1 data at offsets 0-2, plain data at 3, T2 data at 4, T1's COMMIT at 5 and plain data at 6. */
  function appendInterleavedTransactions(): void {
    appendVerified(log, { producerId: 1, count: 3 });
    append(log, buildTestBatch());
    appendVerified(log, { producerId: 2 });
    appendMarker(log, 'COMMIT', { producerId: 1 });
    append(log, buildTestBatch());
  }

  test('the first open transaction holds the last stable offset back', () => {
    appendInterleavedTransactions();
    expect([log.lastStableOffset, log.highWatermark, log.logEndOffset]).toEqual([4, 7, 7]);
    expect(getBaseOffsets(read(0, 'committed').records)).toEqual([0, 3]);
    expect(read(0, 'committed').abortedTransactions).toEqual([]);
    expect(getBaseOffsets(read(0, 'high-watermark').records)).toEqual([0, 3, 4, 5, 6]);
    expect(read(0, 'high-watermark').abortedTransactions).toBeNull();
  });

  test('an abort advances the last stable offset and is listed in fetches', () => {
    appendInterleavedTransactions();
    appendMarker(log, 'ABORT', { producerId: 2 });
    expect(log.lastStableOffset).toBe(8);
    const fetched = read(4, 'committed');
    expect(getBaseOffsets(fetched.records)).toEqual([4, 5, 6, 7]);
    expect(fetched.abortedTransactions).toEqual([{ producerId: 2, firstOffset: 4 }]);
  });

  test('a read_committed fetch between the last stable offset and the log end returns no records', () => {
    appendInterleavedTransactions();
    expect(read(5, 'committed')).toMatchObject({
      error: 'NONE',
      abortedTransactions: [],
      lastStableOffset: 4,
    });
    expect(read(5, 'committed').records).toHaveLength(0);
    expect(read(7, 'committed').error).toBe('NONE');
  });

  test('offsets outside the log are out of range', () => {
    appendInterleavedTransactions();
    expect(read(8, 'high-watermark').error).toBe('OFFSET_OUT_OF_RANGE');
    log.deleteRecordsBefore(3);
    expect(read(2, 'high-watermark').error).toBe('OFFSET_OUT_OF_RANGE');
    expect(read(3, 'high-watermark').error).toBe('NONE');
  });

  test('the last stable offset is never below the log start offset', () => {
    appendInterleavedTransactions();
    log.deleteRecordsBefore(6);
    expect([log.logStartOffset, log.lastStableOffset]).toEqual([6, 6]);
  });
});

describe('reading a log', () => {
  test('returns whole batches up to maxBytes, starting with the one that contains the offset', () => {
    for (let i = 0; i < 4; i++) append(log, buildTestBatch({ count: 5 }));
    const size = read(0, 'high-watermark').records.length / 4;
    expect(getBaseOffsets(read(7, 'high-watermark', 2 * size).records)).toEqual([5, 10]);
    expect(getBaseOffsets(read(7, 'high-watermark', 2 * size + 70).records)).toEqual([5, 10]);
  });

  test('returns an oversized first batch only with minOneBatch', () => {
    append(log, buildTestBatch({ valueSize: 5000 }));
    append(log, buildTestBatch());
    expect(getBaseOffsets(read(0, 'high-watermark', 100).records)).toEqual([0]);
    const strict = log.read({ offset: 0, maxBytes: 100, isolation: 'high-watermark', minOneBatch: false });
    expect(strict.records).toHaveLength(0);
  });

  test('locates batches through the offset index', () => {
    for (let i = 0; i < 300; i++) append(log, buildTestBatch({ valueSize: 200 }));
    for (const offset of [0, 1, 57, 123, 299]) {
      expect(getBaseOffsets(read(offset, 'high-watermark', 1).records)).toEqual([offset]);
    }
  });

  test('iterates over batches from any offset across segments', () => {
    log.reconfigure({ ...log.config, 'segment.bytes': 1000 });
    for (let i = 0; i < 20; i++) append(log, buildTestBatch({ count: 2, valueSize: 100 }));
    expect(log.segments().length).toBeGreaterThan(3);
    const seen = [...log.batchesFrom(11)].map((batch) => batch.baseOffset);
    expect(seen).toEqual([10, 12, 14, 16, 18, 20, 22, 24, 26, 28, 30, 32, 34, 36, 38]);
  });

  test.each([-12, -1000])('returns the complete batches before one with the corrupt length %i', (length) => {
    const batchBytes = buildTestBatch().length;
    for (let i = 0; i < 4; i++) append(log, buildTestBatch());
    const path = join(log.directory, segmentFileName(0, 'log'));
    const bytes = readFileSync(path);
    bytes.writeInt32BE(length, batchBytes + 8);
    writeFileSync(path, bytes);
    expect(read(0, 'log-end', 3 * batchBytes).records).toEqual(bytes.subarray(0, batchBytes));
  });
});

describe('batch iteration', () => {
  test('continues after its file is evicted from the open file cache', () => {
    log.reconfigure({ ...log.config, 'segment.bytes': 2_000_000 });
    for (let i = 0; i < 30; i++) append(log, buildTestBatch({ valueSize: 100_000 }));
    const seen: number[] = [];
    for (const batch of log.batchesFrom(0)) {
      seen.push(batch.baseOffset);
      if (batch.baseOffset !== 2) continue;
      for (let partition = 1; partition < 300; partition++)
        append(createOrders(manager, {}, partition), buildTestBatch());
    }
    expect(seen).toEqual(Array.from({ length: 30 }, (_, i) => i));
  });

  test('does not overwrite batches that it has already returned', () => {
    for (let i = 0; i < 30; i++) append(log, buildTestBatch({ valueSize: 100_000 }));
    const batches = [...log.batchesFrom(0)];
    expect(batches.every((batch) => batch.isCrcValid)).toBe(true);
  });
});

describe('aborted transactions of a fetch (INV-09)', () => {
  test('include those whose marker is in a later segment', () => {
    log.reconfigure({ ...log.config, 'segment.bytes': 400 });
    for (const producerId of [1, 2, 3]) appendVerified(log, { producerId, valueSize: 100 });
    for (const producerId of [3, 2, 1]) appendMarker(log, 'ABORT', { producerId });
    append(log, buildTestBatch({ valueSize: 100 }));
    expect(getBaseOffsets(read(0, 'committed').records)).toEqual([0, 1]);
    // Listed in marker order. The third producer's data is after the fetched range.
    expect(read(0, 'committed').abortedTransactions).toEqual([
      { producerId: 2, firstOffset: 1 },
      { producerId: 1, firstOffset: 0 },
    ]);
    expect(read(2, 'committed').abortedTransactions?.[0]).toEqual({ producerId: 3, firstOffset: 2 });
  });

  test('exclude those that ended before the fetch offset', () => {
    appendVerified(log, { producerId: 1 });
    appendMarker(log, 'ABORT', { producerId: 1 });
    append(log, buildTestBatch());
    expect(read(2, 'committed').abortedTransactions).toEqual([]);
  });
});

describe('leader epochs', () => {
  test('are stamped on batches, and end where the next begins', () => {
    append(log, buildTestBatch({ count: 2 }));
    log.becomeLeader(3);
    append(log, buildTestBatch());
    expect([...log.batchesFrom(0)].map((batch) => batch.partitionLeaderEpoch)).toEqual([0, 3]);
    expect(log.endOffsetForEpoch(0)).toEqual({ leaderEpoch: 0, endOffset: 2 });
    expect(log.endOffsetForEpoch(2)).toEqual({ leaderEpoch: 0, endOffset: 2 });
    expect(log.endOffsetForEpoch(3)).toEqual({ leaderEpoch: 3, endOffset: 3 });
    expect(log.endOffsetForEpoch(4)).toEqual({ leaderEpoch: -1, endOffset: -1 });
  });
});

describe('offset lookup by timestamp', () => {
  beforeEach(() => {
    append(log, buildTestBatch({ count: 3, timestamp: START_MS }));
    append(log, buildTestBatch({ count: 3, timestamp: START_MS + 100, codec: CODEC.gzip }));
    append(log, buildTestBatch({ count: 1, timestamp: START_MS + 50 }));
  });

  test('finds the first record at or after a timestamp, including inside a batch', async () => {
    const at = async (ms: number) => (await log.offsetForTimestamp(START_MS + ms, 'high-watermark'))?.offset;
    expect([await at(0), await at(1), await at(3), await at(101), await at(102), await at(103)]).toEqual([
      0,
      1,
      3,
      4,
      5,
      undefined,
    ]);
  });

  test('finds the record with the maximum timestamp', async () => {
    expect(await log.maxTimestampOffset('high-watermark')).toEqual({
      timestamp: START_MS + 102,
      offset: 5,
      leaderEpoch: 0,
    });
  });

  test('ignores records at or above the last stable offset under read_committed', async () => {
    appendVerified(log, { producerId: 9, timestamp: START_MS + 500 });
    expect(await log.offsetForTimestamp(START_MS + 400, 'committed')).toBeUndefined();
    expect(await log.offsetForTimestamp(START_MS + 400, 'high-watermark')).toMatchObject({ offset: 7 });
    expect(await log.maxTimestampOffset('committed')).toBeUndefined();
  });

  test('ignores records below the log start offset', async () => {
    log.deleteRecordsBefore(4);
    expect(await log.offsetForTimestamp(START_MS, 'high-watermark')).toMatchObject({ offset: 4 });
  });
});

describe('log events', () => {
  test('an append reports the batch position and the new log offsets', () => {
    appendVerified(log, { producerId: 1, count: 2 });
    appendMarker(log, 'ABORT', { producerId: 1, coordinatorEpoch: 4 });
    const [first, marker] = harness.listEvents('log.appended');
    expect(first).toMatchObject({
      topic: 'orders',
      partition: 0,
      segment: 0,
      position: 0,
      baseOffset: 0,
      lastOffset: 1,
      recordCount: 2,
      producerId: 1,
      isTransactional: true,
      marker: '',
      lastStableOffset: 0,
      logEndOffset: 2,
    });
    expect(marker).toMatchObject({
      position: first?.size,
      size: 78,
      marker: 'ABORT',
      coordinatorEpoch: 4,
      lastStableOffset: 3,
      highWatermark: 3,
    });
  });

  test('deleting records reports the raised log start offset', () => {
    append(log, buildTestBatch({ count: 5 }));
    expect(log.deleteRecordsBefore(6)).toBe('OFFSET_OUT_OF_RANGE');
    expect(log.deleteRecordsBefore(-2)).toBe('OFFSET_OUT_OF_RANGE');
    expect(log.deleteRecordsBefore(2)).toBe('NONE');
    expect(log.deleteRecordsBefore(1)).toBe('NONE');
    expect(log.logStartOffset).toBe(2);
    expect(harness.listEvents('log.startRaised')).toEqual([
      { topic: 'orders', partition: 0, logStartOffset: 2 },
    ]);
  });
});
