import { describe, expect, test } from 'vitest';
import { CompletedFetch } from '#core/client/consumer/fetch/completed-fetch.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { buildMarkerBatch } from '#core/protocol/records/control-record.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';

const TRANSACTIONAL = { producerId: 9, producerEpoch: 0, baseSequence: 0, isTransactional: true };

function createBatch(
  baseOffset: number,
  count: number,
  options: { readonly isTransactional?: boolean; readonly codec?: number } = {},
): Buffer {
  const records = Array.from({ length: count }, (_, i) => ({
    timestamp: 100 + i,
    key: null,
    value: Buffer.from(`${baseOffset + i}`),
  }));
  return buildBatch({
    records,
    baseOffset,
    partitionLeaderEpoch: 3,
    codec: options.codec,
    ...(options.isTransactional === true && { producerState: TRANSACTIONAL }),
  });
}

function abortMarker(offset: number): Buffer {
  const bytes = buildMarkerBatch({
    producerId: 9,
    producerEpoch: 0,
    type: 'ABORT',
    coordinatorEpoch: 0,
    timestamp: 1,
  });
  new RecordBatch(bytes).baseOffset = offset;
  return bytes;
}

function createCompletedFetch(
  fetchOffset: number,
  batches: readonly Buffer[],
  aborted: { producerId: number; firstOffset: number }[] | null = null,
  checkCrcs = true,
): CompletedFetch {
  const request = {
    topic: 't',
    partition: 0,
    key: 't-0',
    topicId: '',
    fetchOffset,
    currentLeaderEpoch: 3,
    maxBytes: 1000,
  };
  const response = {
    partitionIndex: 0,
    errorCode: 0,
    highWatermark: 100,
    lastStableOffset: 100,
    logStartOffset: 0,
    divergingEpoch: { epoch: -1, endOffset: -1 },
    currentLeader: { leaderId: -1, leaderEpoch: -1 },
    snapshotId: { endOffset: -1, epoch: -1 },
    abortedTransactions: aborted,
    preferredReadReplica: -1,
    records: Buffer.concat(batches),
  };
  return new CompletedFetch(request, response, { isReadCommitted: aborted !== null, checkCrcs });
}

const offsets = (records: readonly { offset: number }[]): number[] => records.map(({ offset }) => offset);

describe('CompletedFetch', () => {
  test('returns up to the requested number of records across batches', async () => {
    const fetch = createCompletedFetch(0, [createBatch(0, 3), createBatch(3, 2)]);
    expect(offsets(await fetch.fetchRecords(2))).toEqual([0, 1]);
    expect(fetch.nextOffset).toBe(2);
    expect(offsets(await fetch.fetchRecords(10))).toEqual([2, 3, 4]);
    expect([fetch.nextOffset, fetch.isConsumed, fetch.leaderEpoch]).toEqual([5, true, 3]);
  });

  test('skips records below the fetch offset', async () => {
    expect(offsets(await createCompletedFetch(2, [createBatch(0, 4)]).fetchRecords(10))).toEqual([2, 3]);
  });

  test('advances past markers and aborted batches without returning them', async () => {
    const fetch = createCompletedFetch(
      0,
      [createBatch(0, 2, { isTransactional: true }), abortMarker(2), createBatch(3, 1)],
      [{ producerId: 9, firstOffset: 0 }],
    );
    expect(offsets(await fetch.fetchRecords(10))).toEqual([3]);
    const onlyAborted = createCompletedFetch(
      0,
      [createBatch(0, 2, { isTransactional: true }), abortMarker(2)],
      [{ producerId: 9, firstOffset: 0 }],
    );
    expect(await onlyAborted.fetchRecords(10)).toEqual([]);
    expect(onlyAborted.nextOffset).toBe(3);
  });

  test('delivers aborted records, but no markers, to read_uncommitted', async () => {
    const fetch = createCompletedFetch(0, [createBatch(0, 2, { isTransactional: true }), abortMarker(2)]);
    expect(offsets(await fetch.fetchRecords(10))).toEqual([0, 1]);
    expect(fetch.nextOffset).toBe(3);
  });

  test('ignores a truncated trailing batch', async () => {
    const fetch = createCompletedFetch(0, [createBatch(0, 2), createBatch(2, 2).subarray(0, 40)]);
    expect(offsets(await fetch.fetchRecords(10))).toEqual([0, 1]);
    expect(fetch.nextOffset).toBe(2);
  });

  test('throws if the response has only a partial batch', async () => {
    await expect(
      createCompletedFetch(0, [createBatch(0, 2).subarray(0, 40)]).fetchRecords(10),
    ).rejects.toThrow(/^Failed to make progress reading messages at t-0=0\./);
  });

  test('returns the records before a corrupt batch, then throws on every call', async () => {
    const corrupt = createBatch(2, 2);
    corrupt.writeUInt8(corrupt.readUInt8(70) ^ 1, 70);
    const fetch = createCompletedFetch(0, [createBatch(0, 2), corrupt]);
    expect(offsets(await fetch.fetchRecords(10))).toEqual([0, 1]);
    for (let i = 0; i < 2; i++) {
      await expect(fetch.fetchRecords(10)).rejects.toMatchObject({
        exception: 'KafkaException',
        message: expect.stringMatching(
          /^Record batch for partition t-0 at offset 2 is invalid, cause: Record is corrupt/,
        ),
      });
    }
    expect(fetch.nextOffset).toBe(2);
  });

  test('reads uncompressed, gzip, snappy and lz4 batches', async () => {
    for (const codec of [0, 1, 2, 3])
      expect(
        offsets(await createCompletedFetch(0, [createBatch(0, 5, { codec })]).fetchRecords(10)),
      ).toHaveLength(5);
  });
});
