import { describe, expect, test } from 'vitest';
import { ReadCommittedFilter } from '#core/client/consumer/fetch/completed-fetch.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { buildMarkerBatch } from '#core/protocol/records/control-record.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';

function createDataBatch(baseOffset: number, producerId: number, isTransactional = true): RecordBatch {
  const producerState = { producerId, producerEpoch: 0, baseSequence: 0, isTransactional };
  const records = [{ timestamp: 1, key: null, value: Buffer.from('v') }];
  return new RecordBatch(buildBatch({ records, producerState, baseOffset }));
}

function createMarker(baseOffset: number, producerId: number, type: 'COMMIT' | 'ABORT'): RecordBatch {
  const batch = new RecordBatch(
    buildMarkerBatch({ producerId, producerEpoch: 0, type, coordinatorEpoch: 0, timestamp: 1 }),
  );
  batch.baseOffset = baseOffset;
  return batch;
}

describe('the read_committed filter', () => {
  test('drops only the batches of an aborted transaction', () => {
    // T1 data 0, plain 1, T2 data 2, commit(T1) 3, plain 4, abort(T2) 5, T2 data 6, commit(T2) 7
    const log = [
      createDataBatch(0, 1),
      createDataBatch(1, -1, false),
      createDataBatch(2, 2),
      createMarker(3, 1, 'COMMIT'),
      createDataBatch(4, -1, false),
      createMarker(5, 2, 'ABORT'),
      createDataBatch(6, 2),
      createMarker(7, 2, 'COMMIT'),
    ];
    const filter = new ReadCommittedFilter([{ producerId: 2, firstOffset: 2 }]);
    expect(log.filter((batch) => filter.isAborted(batch)).map(({ baseOffset }) => baseOffset)).toEqual([2]);
  });

  test('distinguishes two aborted transactions of one producer that are listed out of order', () => {
    const log = [
      createDataBatch(0, 1),
      createMarker(1, 1, 'ABORT'),
      createDataBatch(2, 1),
      createMarker(3, 1, 'COMMIT'),
      createDataBatch(4, 1),
      createMarker(5, 1, 'ABORT'),
    ];
    const filter = new ReadCommittedFilter([
      { producerId: 1, firstOffset: 4 },
      { producerId: 1, firstOffset: 0 },
    ]);
    expect(log.filter((batch) => filter.isAborted(batch)).map(({ baseOffset }) => baseOffset)).toEqual([
      0, 4,
    ]);
  });

  test('drops the rest of an aborted transaction that began before the fetch offset', () => {
    const filter = new ReadCommittedFilter([{ producerId: 1, firstOffset: 2 }]);
    expect(
      [createDataBatch(8, 1), createMarker(9, 1, 'ABORT'), createDataBatch(10, 1)].map((batch) =>
        filter.isAborted(batch),
      ),
    ).toEqual([true, false, false]);
  });

  test('keeps non-transactional batches from a producer with an aborted transaction', () => {
    const filter = new ReadCommittedFilter([{ producerId: 1, firstOffset: 0 }]);
    expect(filter.isAborted(createDataBatch(0, 1))).toBe(true);
    expect(filter.isAborted(createDataBatch(1, 1, false))).toBe(false);
  });
});
