import { describe, expect, test } from 'vitest';
import { AssertionError } from '#core/base/assert.ts';
import { CODEC, CODECS } from '#core/protocol/compression/compression.ts';
import {
  BatchBuilder,
  batchSizeUpperBound,
  buildBatch,
  buildBatchAsync,
} from '#core/protocol/records/batch-builder.ts';
import { readRecordsAsync, recordTimestamp } from '#core/protocol/records/batch-reader.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { PLAIN_BATCH, TRANSACTIONAL_BATCH } from '../../../../support/protocol/record-vectors.ts';

const T = 1700000000000;

function aRecord(size: number, timestamp = T) {
  return { timestamp, key: null, value: Buffer.alloc(size, 'x') };
}

describe('building a batch', () => {
  test('produces the same bytes as other clients', () => {
    const batch = buildBatch({
      partitionLeaderEpoch: 0,
      records: [
        {
          timestamp: T,
          key: Buffer.from('k1'),
          value: Buffer.from('v1'),
          headers: [{ key: 'h', value: Buffer.from('x') }],
        },
        { timestamp: T + 5, key: null, value: Buffer.from('v2') },
      ],
    });
    expect(batch.toString('hex')).toBe(PLAIN_BATCH);
  });

  test('produces the same bytes whether producer state is set on close or afterwards', () => {
    const state = { producerId: 1000, producerEpoch: 5, baseSequence: 0, isTransactional: true };
    const records = [{ timestamp: T, key: Buffer.from('a'), value: Buffer.from('b') }];
    expect(buildBatch({ records, producerState: state }).toString('hex')).toBe(TRANSACTIONAL_BATCH);
    const late = new RecordBatch(buildBatch({ records, deferCrc: true }));
    expect(late.crc).toBe(0);
    late.setProducerState(state);
    late.updateCrc();
    expect(late.batchBytes.toString('hex')).toBe(TRANSACTIONAL_BATCH);
  });

  test('takes the base timestamp from the first record and the max timestamp from all records', () => {
    const batch = new RecordBatch(
      buildBatch({ records: [aRecord(1, T), aRecord(1, T - 100), aRecord(1, T + 7)] }),
    );
    expect({ base: batch.baseTimestamp, max: batch.maxTimestamp, last: batch.lastOffsetDelta }).toEqual({
      base: T,
      max: T + 7,
      last: 2,
    });
  });

  test('uses -1 for missing timestamps', async () => {
    const batch = new RecordBatch(buildBatch({ records: [aRecord(1, -1), aRecord(1, -1)] }));
    expect([batch.baseTimestamp, batch.maxTimestamp]).toEqual([-1, -1]);
    const records = await readRecordsAsync(batch);
    expect(records.map((record) => recordTimestamp(batch, record))).toEqual([-1, -1]);
  });

  test('gives all records the same timestamp with LogAppendTime', async () => {
    const batch = new RecordBatch(
      buildBatch({ records: [aRecord(1), aRecord(1, T + 9)], logAppendTime: T + 500 }),
    );
    expect(batch.isLogAppendTime).toBe(true);
    const records = await readRecordsAsync(batch);
    expect(records.map((record) => recordTimestamp(batch, record))).toEqual([T + 500, T + 500]);
  });

  test('preserves the offset deltas, last offset and delete horizon of a compacted batch', async () => {
    const batch = new RecordBatch(
      buildBatch({
        records: [
          { ...aRecord(1), offsetDelta: 3 },
          { ...aRecord(2, T + 1), offsetDelta: 8 },
        ],
        baseOffset: 100,
        lastOffsetDelta: 9,
        deleteHorizonMs: T + 86_400_000,
      }),
    );
    expect(batch.hasDeleteHorizon).toBe(true);
    expect([batch.baseTimestamp, batch.lastOffset, batch.isCrcValid]).toEqual([T + 86_400_000, 109, true]);
    const records = await readRecordsAsync(batch);
    expect(records.map((record) => [record.offsetDelta, recordTimestamp(batch, record)])).toEqual([
      [3, T],
      [8, T + 1],
    ]);
  });

  test.each([...CODECS])('round-trips small and large batches with codec %s', async (name) => {
    for (const count of [1, 20, 3000]) {
      const records = Array.from({ length: count }, (_, i) => ({
        timestamp: T + i,
        key: Buffer.from(`key ${i % 7}`),
        value:
          i % 5 === 0
            ? null
            : Buffer.from(`value ${i} of some length, so that there is something to compress`),
        headers: i % 3 === 0 ? [{ key: 'n', value: Buffer.from(String(i)) }] : [],
      }));
      const batch = new RecordBatch(await buildBatchAsync({ records, codec: CODEC[name] }));
      expect([batch.codec, batch.isCrcValid, batch.recordCount]).toEqual([CODEC[name], true, count]);
      const read = await readRecordsAsync(batch);
      expect(read.length).toBe(count);
      for (const [i, { key, value, headers }] of records.entries()) {
        const got = read[i];
        const same =
          got?.key?.equals(key) &&
          (value === null ? got.value === null : got.value?.equals(value)) &&
          got.headers.map((header) => `${header.key}=${header.value}`).join() ===
            headers.map((header) => `${header.key}=${header.value}`).join();
        if (!same) expect(got).toMatchObject({ key, value, headers });
      }
    }
  });
});

describe('BatchBuilder capacity', () => {
  test('always accepts the first record, whatever its size', () => {
    const builder = new BatchBuilder({ writeLimit: 200 });
    expect(builder.tryAppend(aRecord(1000))).toBe(0);
    expect(builder.isFull).toBe(true);
    expect(builder.tryAppend(aRecord(1))).toBeUndefined();
  });

  test('accepts records up to exactly the write limit', () => {
    // A 61-byte header and two records of 1 + 6 + 10 bytes.
    for (const [writeLimit, fits] of [
      [61 + 17 + 17, true],
      [61 + 17 + 16, false],
    ] as const) {
      const builder = new BatchBuilder({ writeLimit });
      builder.append(aRecord(10));
      expect([builder.estimatedSize, builder.hasRoomFor(aRecord(10))]).toEqual([61 + 17, fits]);
    }
  });

  test('accepts a single record with a write limit of 0', () => {
    const builder = new BatchBuilder({ writeLimit: 0 });
    expect(builder.tryAppend(aRecord(1))).toBe(0);
    expect(builder.tryAppend(aRecord(1))).toBeUndefined();
  });

  test('estimates compressed size with a 5 percent margin and counts the next record uncompressed', () => {
    const builder = new BatchBuilder({ codec: CODEC.gzip, writeLimit: 1000, compressionRatio: 0.5 });
    builder.append(aRecord(1000));
    expect(builder.recordsSize).toBe(1009);
    expect(builder.estimatedSize).toBe(61 + Math.trunc(1009 * 0.5 * 1.05));
    expect(builder.hasRoomFor(aRecord(401))).toBe(true);
    expect(builder.hasRoomFor(aRecord(402))).toBe(false);
  });

  test('rejects appends after close and reports the actual compression ratio', () => {
    const builder = new BatchBuilder({ codec: CODEC.lz4 });
    for (let i = 0; i < 100; i++) builder.append(aRecord(100));
    const size = builder.close().length;
    expect(builder.isFull).toBe(true);
    expect(builder.compressionRatio).toBe(Math.fround((size - 61) / builder.recordsSize));
    expect(() => builder.append(aRecord(1))).toThrow(AssertionError);
    expect(() => builder.close()).toThrow(AssertionError);
  });

  test('keeps a single-record batch within its estimated upper bound', () => {
    const record = { ...aRecord(300), headers: [{ key: 'schlüssel', value: null }] };
    // 21 for the fixed part, 2 + 300 value, 1 key, 1 + 1 + 10 + 1 headers.
    expect(batchSizeUpperBound(record)).toBe(61 + 21 + 1 + 302 + 13);
    expect(buildBatch({ records: [record] }).length).toBeLessThanOrEqual(batchSizeUpperBound(record));
  });

  test('compresses large batches without blocking the event loop', async () => {
    const builder = new BatchBuilder({ codec: CODEC.gzip });
    builder.append(aRecord(200_000));
    expect(builder.canCloseSync).toBe(false);
    const closing = builder.closeAsync();
    expect(builder.isClosed).toBe(true);
    expect(new RecordBatch(await closing).isCrcValid).toBe(true);
  });

  test('rejects an empty batch and non-increasing offsets', () => {
    const builder = new BatchBuilder();
    expect(() => builder.close()).toThrow(AssertionError);
    builder.append({ ...aRecord(1), offsetDelta: 5 });
    expect(() => builder.append({ ...aRecord(1), offsetDelta: 5 })).toThrow(AssertionError);
    expect(builder.append(aRecord(1))).toBe(6);
  });
});
