import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { partitionName } from '#core/base/topic-partition.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { AppendResult } from '#core/log/log-types.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { UNLIMITED_BUDGET } from '#core/log/record-budget.ts';
import { CODEC } from '#core/protocol/compression/compression.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { openRecordsAsync, readRecordsAsync } from '#core/protocol/records/batch-reader.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import {
  append,
  appendMarker,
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

/** Applies `change` to a batch and recomputes its CRC. */
function mutateBatch(batch: Buffer, change: (batch: RecordBatch) => void): Buffer {
  const view = new RecordBatch(batch);
  change(view);
  view.updateCrc();
  return batch;
}

function createLog(overrides: { readonly [key: string]: string }): PartitionLog {
  return createOrders(manager, overrides, 1);
}

function readFirstBatch(targetLog: PartitionLog): RecordBatch {
  const [batch] = targetLog.batchesFrom(0);
  if (batch === undefined) throw new Error('nothing was stored');
  return batch;
}

function appendAsClient(targetLog: PartitionLog, batch: Buffer): AppendResult | Promise<AppendResult> {
  return targetLog.append(batch, { origin: 'client', leaderEpoch: 0 });
}

describe('batch structure validation', () => {
  test('rejects a CRC mismatch', () => {
    const batch = buildTestBatch();
    batch.writeUInt8(batch.readUInt8(70) ^ 1, 70);
    expect(append(log, batch)).toMatchObject({ error: 'CORRUPT_MESSAGE', logStartOffset: -1 });
  });

  test('rejects a batch that is shorter than its header, even with a matching CRC', () => {
    const batch = buildTestBatch().subarray(0, 60);
    batch.writeInt32BE(48, 8);
    new RecordBatch(batch).updateCrc();
    expect(append(log, batch).error).toBe('CORRUPT_MESSAGE');
  });

  test('requires exactly one v2 batch', () => {
    expect(append(log, Buffer.alloc(0)).error).toBe('INVALID_RECORD');
    expect(append(log, buildTestBatch().subarray(0, 50)).error).toBe('INVALID_RECORD');
    expect(append(log, Buffer.concat([buildTestBatch(), buildTestBatch()])).error).toBe('INVALID_RECORD');
    expect(
      append(
        log,
        mutateBatch(buildTestBatch(), ({ bytes }) => bytes.writeInt8(1, 16)),
      ).error,
    ).toBe('INVALID_RECORD');
  });

  test('returns CORRUPT_MESSAGE for an invalid magic or length', () => {
    expect(
      append(
        log,
        mutateBatch(buildTestBatch(), ({ bytes }) => bytes.writeInt8(7, 16)),
      ).error,
    ).toBe('CORRUPT_MESSAGE');
    const short = buildTestBatch();
    short.writeInt32BE(3, 8);
    expect(append(log, short).error).toBe('CORRUPT_MESSAGE');
  });

  test('drops a trailing partial batch', () => {
    expect(append(log, Buffer.concat([buildTestBatch(), buildTestBatch().subarray(0, 20)])).error).toBe(
      'NONE',
    );
    expect(log.sizeBytes).toBe(buildTestBatch().length);
  });

  test('requires base offset 0', () => {
    const batch = buildTestBatch();
    new RecordBatch(batch).baseOffset = 5;
    expect(append(log, batch)).toMatchObject({ error: 'INVALID_RECORD', logStartOffset: 0 });
  });

  test('rejects a batch above max.message.bytes', () => {
    expect(append(createLog({ 'max.message.bytes': '100' }), buildTestBatch({ valueSize: 100 })).error).toBe(
      'MESSAGE_TOO_LARGE',
    );
  });
});

describe('batch header validation', () => {
  test.each([
    ['no records', (batch: RecordBatch) => batch.bytes.writeInt32BE(0, 57)],
    ['more records than offsets', (batch: RecordBatch) => batch.bytes.writeInt32BE(2, 57)],
    ['a negative offset range', (batch: RecordBatch) => batch.bytes.writeInt32BE(-2, 23)],
    ['the control bit', (batch: RecordBatch) => batch.bytes.writeInt16BE(0x20, 21)],
  ])('rejects a batch with %s', (_, change) => {
    expect(append(log, mutateBatch(buildTestBatch(), change)).error).toBe('INVALID_RECORD');
  });

  test('requires a sequence number if there is a producer ID', () => {
    expect(append(log, buildTestBatch({ producerId: 5, sequence: -1 })).error).toBe('INVALID_RECORD');
  });
});

describe('record validation', () => {
  test('rejects a malformed record', () => {
    const batch = mutateBatch(buildTestBatch(), ({ bytes }) => bytes.writeUInt8(0x7f, 61));
    expect(append(log, batch)).toMatchObject({ error: 'INVALID_RECORD', baseOffset: -1, logStartOffset: 0 });
  });

  test('reports each keyless record for a compacted topic', () => {
    const compacted = createLog({ 'cleanup.policy': 'compact' });
    const record = (key: string | null) => ({
      timestamp: START_MS,
      key: key === null ? null : Buffer.from(key),
      value: Buffer.from('v'),
      headers: [],
    });
    const result = append(compacted, buildBatch({ records: [record(null), record('k'), record(null)] }));
    expect(result.error).toBe('INVALID_RECORD');
    const partitionLabel = partitionName(compacted.topicPartition);
    expect(result.recordErrors).toEqual([
      {
        batchIndex: 0,
        message: `Compacted topic cannot accept message without key in topic partition ${partitionLabel}`,
      },
      {
        batchIndex: 2,
        message: `Compacted topic cannot accept message without key in topic partition ${partitionLabel}`,
      },
    ]);
    expect(result.message).toContain(
      'One or more records have been rejected due to 2 record errors in total',
    );
  });

  test.each([
    [{ 'cleanup.policy': 'compact' }, 'INVALID_RECORD'],
    [{ 'message.timestamp.before.max.ms': '0' }, 'INVALID_TIMESTAMP'],
    [{ 'message.timestamp.type': 'LogAppendTime' }, 'INVALID_TIMESTAMP'],
  ])("lists only as many errors as the request's budget allows, but at least one: %o", (config, error) => {
    const strict = createLog(config);
    const records = Array.from({ length: 3 }, () => ({ timestamp: 1, key: null, value: null }));
    const budget = { ...UNLIMITED_BUDGET, recordErrorsLeft: 2 };
    for (const recordErrors of [[{ batchIndex: 0 }, { batchIndex: 1 }], [{ batchIndex: 0 }]])
      expect(append(strict, buildBatch({ records, logAppendTime: 1 }), { budget })).toMatchObject({
        error,
        recordErrors,
      });
  });

  test('quotes the first three record errors in its message', () => {
    const records = Array.from({ length: 4 }, () => ({ timestamp: START_MS, key: null, value: null }));
    const { message } = append(createLog({ 'cleanup.policy': 'compact' }), buildBatch({ records }));
    expect(message?.match(/(?<=batchIndex=)\d/g)).toEqual(['0', '1', '2']);
  });

  test('rejects timestamps outside the configured range', () => {
    expect(append(log, buildTestBatch({ timestamp: START_MS + 3_600_000 })).error).toBe('NONE');
    const late = append(log, buildTestBatch({ timestamp: START_MS + 3_600_001 }));
    expect(late.error).toBe('INVALID_TIMESTAMP');
    expect(late.message).toBe('One or more records have been rejected due to invalid timestamp');
    expect(late.recordErrors).toEqual([
      {
        batchIndex: 0,
        message:
          'Timestamp 1700003600001 of message with offset 0 is out of range. ' +
          'The timestamp should be within [-9223370336854775807, 1700003600000]',
      },
    ]);
    const strict = createLog({ 'message.timestamp.before.max.ms': '1000' });
    expect(append(strict, buildTestBatch({ timestamp: START_MS - 1000 })).error).toBe('NONE');
    expect(append(strict, buildTestBatch({ timestamp: START_MS - 1001 })).error).toBe('INVALID_TIMESTAMP');
    expect(append(strict, buildTestBatch({ timestamp: -1 })).error).toBe('NONE');
  });

  test('requires consecutive offset deltas in a compressed batch', () => {
    const record = (offsetDelta: number) => ({
      timestamp: START_MS,
      key: null,
      value: null,
      headers: [],
      offsetDelta,
    });
    const sparseBatch = buildBatch({ records: [record(0), record(2), record(3)], codec: CODEC.gzip });
    const batch = mutateBatch(sparseBatch, (view) => view.bytes.writeInt32BE(2, 23));
    expect(append(log, batch).error).toBe('UNKNOWN_SERVER_ERROR');
  });

  test('returns UNKNOWN_SERVER_ERROR if decompression fails', () => {
    const batch = mutateBatch(buildTestBatch({ codec: CODEC.gzip }), ({ bytes }) => bytes.writeUInt8(0, 62));
    expect(append(log, batch).error).toBe('UNKNOWN_SERVER_ERROR');
    expect(
      append(
        log,
        mutateBatch(buildTestBatch(), ({ bytes }) => bytes.writeInt16BE(6, 21)),
      ).error,
    ).toBe('UNKNOWN_SERVER_ERROR');
  });
});

describe('timestamps', () => {
  test("CreateTime recomputes the batch's max timestamp from its records", () => {
    const batch = mutateBatch(buildTestBatch({ count: 3 }), ({ bytes }) => bytes.writeBigInt64BE(5n, 35));
    expect(append(log, batch).logAppendTimeMs).toBe(-1);
    expect(readFirstBatch(log)).toMatchObject({
      maxTimestamp: START_MS + 2,
      isLogAppendTime: false,
      isCrcValid: true,
    });
  });

  test('CreateTime clears a LogAppendTime bit set by the producer', () => {
    const batch = mutateBatch(buildTestBatch(), ({ bytes }) => bytes.writeInt16BE(0x08, 21));
    expect(append(log, batch).error).toBe('NONE');
    expect(readFirstBatch(log)).toMatchObject({ isLogAppendTime: false, isCrcValid: true });
  });

  test('LogAppendTime stamps the broker’s time on batches and markers', async () => {
    const stamped = createLog({ 'message.timestamp.type': 'LogAppendTime' });
    await harness.clock.advance(500);
    expect(append(stamped, buildTestBatch({ timestamp: 7 })).logAppendTimeMs).toBe(START_MS + 500);
    expect(readFirstBatch(stamped)).toMatchObject({
      maxTimestamp: START_MS + 500,
      isLogAppendTime: true,
      isCrcValid: true,
    });
    appendMarker(stamped, 'COMMIT', { producerId: 1 });
    const [, marker] = stamped.batchesFrom(0);
    expect(marker?.attributes).toBe(0x38);
  });

  test('LogAppendTime rejects a batch whose producer set the LogAppendTime bit', () => {
    const stamped = createLog({ 'message.timestamp.type': 'LogAppendTime' });
    const result = append(
      stamped,
      mutateBatch(buildTestBatch(), ({ bytes }) => bytes.writeInt16BE(0x08, 21)),
    );
    expect(result.error).toBe('INVALID_TIMESTAMP');
    expect(result.recordErrors?.[0]?.message).toContain(
      'Producer should not set timestamp type to LogAppendTime.',
    );
  });
});

describe('compression', () => {
  test.each(['gzip', 'snappy', 'lz4'] as const)('stores a %s payload unchanged', (name) => {
    const batch = buildTestBatch({ codec: CODEC[name], count: 5, producerId: 3 });
    const sent = Buffer.from(batch);
    expect(append(log, batch).error).toBe('NONE');
    expect(readFirstBatch(log).payload.equals(new RecordBatch(sent).payload)).toBe(true);
  });

  test.each([
    ['uncompressed', CODEC.gzip, CODEC.none],
    ['gzip', CODEC.none, CODEC.gzip],
    ['lz4', CODEC.snappy, CODEC.lz4],
    ['zstd', CODEC.none, CODEC.zstd],
  ])('compression.type=%s re-encodes the batch and keeps its producer fields', async (type, from, to) => {
    const target = createLog({ 'compression.type': type });
    const sent = buildTestBatch({
      codec: from,
      count: 5,
      producerId: 3,
      epoch: 2,
      sequence: 9,
      valueSize: 100,
    });
    const expected = await readRecordsAsync(new RecordBatch(Buffer.from(sent)));
    expect(await appendAsClient(target, sent)).toMatchObject({ error: 'NONE', logAppendTimeMs: -1 });
    const batch = readFirstBatch(target);
    expect(batch).toMatchObject({
      isLogAppendTime: false,
      maxTimestamp: START_MS + 4,
      codec: to,
      producerId: 3,
      producerEpoch: 2,
      baseSequence: 9,
      isCrcValid: true,
    });
    const records = await readRecordsAsync(batch);
    expect(records.map(({ key, value }) => [key, value])).toEqual(
      expected.map(({ key, value }) => [key, value]),
    );
  });

  test('sets LogAppendTime on a re-encoded batch', async () => {
    const gzipped = createLog({ 'compression.type': 'gzip', 'message.timestamp.type': 'LogAppendTime' });
    const { logAppendTimeMs } = await appendAsClient(gzipped, buildTestBatch({ timestamp: 1 }));
    const { codec, isLogAppendTime, maxTimestamp } = readFirstBatch(gzipped);
    expect([codec, isLogAppendTime, maxTimestamp, logAppendTimeMs]).toEqual([
      CODEC.gzip,
      true,
      START_MS,
      START_MS,
    ]);
  });

  test('does not re-encode more than 200,000 records and headers', async () => {
    const headers = new Array(200_000).fill({ key: '', value: null });
    const batch = buildBatch({ records: [{ timestamp: START_MS, key: null, value: null, headers }] });
    expect((await appendAsClient(createLog({ 'compression.type': 'gzip' }), batch)).error).toBe(
      'MESSAGE_TOO_LARGE',
    );
    expect((await appendAsClient(log, batch)).error).toBe('NONE');
  });

  test('checks max.message.bytes again after re-encoding', async () => {
    const target = createLog({ 'compression.type': 'uncompressed', 'max.message.bytes': '300' });
    const batch = buildTestBatch({ codec: CODEC.gzip, valueSize: 1000 });
    expect((await appendAsClient(target, batch)).error).toBe('MESSAGE_TOO_LARGE');
  });

  test('never compresses control batches', () => {
    const target = createLog({ 'compression.type': 'gzip' });
    appendMarker(target, 'COMMIT', { producerId: 1 });
    expect(readFirstBatch(target)).toMatchObject({ codec: CODEC.none, isControl: true });
  });

  test('decompresses a large batch asynchronously and assigns its offset afterwards', async () => {
    const noise = Buffer.from(Array.from({ length: 100_000 }, (_, i) => ((i * 7919) % 251) ^ (i >> 7)));
    const large = buildBatch({
      records: [{ timestamp: START_MS, key: null, value: noise, headers: [] }],
      codec: CODEC.snappy,
    });
    expect(large.length).toBeGreaterThan(65_536);
    const pending = appendAsClient(log, large);
    expect(pending).toBeInstanceOf(Promise);
    expect(append(log, buildTestBatch()).baseOffset).toBe(0);
    expect((await pending).baseOffset).toBe(1);
    const cursor = await openRecordsAsync([...log.batchesFrom(1)][0] as RecordBatch);
    cursor.next();
    expect(cursor.value?.equals(noise)).toBe(true);
  });

  test('rejects an append if the log closes during decompression', async () => {
    const noise = Buffer.from(Array.from({ length: 100_000 }, (_, i) => ((i * 7919) % 251) ^ (i >> 7)));
    const large = buildBatch({
      records: [{ timestamp: START_MS, key: null, value: noise, headers: [] }],
      codec: CODEC.snappy,
    });
    const pending = appendAsClient(log, large);
    await manager.close();
    expect(await pending).toMatchObject({ error: 'NOT_LEADER_OR_FOLLOWER' });
  });
});

describe('offset assignment (INV-02)', () => {
  test("writes consecutive offsets into the caller's buffer", () => {
    const first = buildTestBatch({ count: 3 });
    const second = buildTestBatch({ count: 2 });
    append(log, first);
    append(log, second);
    expect(new RecordBatch(second)).toMatchObject({ baseOffset: 3, lastOffset: 4, partitionLeaderEpoch: 0 });
    expect(new RecordBatch(second).isCrcValid).toBe(true);
  });

  test('keeps the offsets of replicated batches, including gaps', () => {
    const batch = buildTestBatch();
    new RecordBatch(batch).baseOffset = 10;
    new RecordBatch(batch).partitionLeaderEpoch = 6;
    log.appendAsFollower(batch);
    expect([log.logEndOffset, log.leaderEpoch]).toEqual([11, 6]);
    const low = buildTestBatch();
    new RecordBatch(low).baseOffset = 9;
    expect(() => log.appendAsFollower(low)).toThrow('must not overlap');
  });
});
