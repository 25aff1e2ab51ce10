import { expect, it } from 'vitest';
import type { BatchTransactionView } from '#core/inspect/views/transaction-views.ts';
import { isInTransaction, toExtent } from '../../../../renderer/app/selection/transaction-extent.ts';
import { transactionalBatch } from '../drawings/view-builders.ts';

const ABORTED: BatchTransactionView = {
  producerId: 7,
  producerEpoch: 1,
  status: 'aborted',
  marker: { offset: 9, epoch: 2, timestampMs: 0 },
  segments: [{ segment: 0, firstOffset: 4, lastOffset: 6, recordCount: 2 }],
  completeness: 'complete',
  indexEntry: 'none',
  coordinator: { match: 'epoch', records: [] },
};
const createBatch = (offset: number, producerId = 7, producerEpoch = 1) =>
  transactionalBatch(offset, { producerId, producerEpoch, verdict: 'aborted' });

it('extends from the first record to the marker, as far as they exist', () => {
  expect(toExtent(ABORTED)).toEqual({ firstOffset: 4, lastOffset: 9, kind: 'aborted' });
  expect(toExtent({ ...ABORTED, segments: [] })?.firstOffset).toBe(9);
  expect(toExtent({ ...ABORTED, status: 'open', marker: null })?.lastOffset).toBe(6);
  expect(toExtent({ ...ABORTED, completeness: 'limited' })).toBeNull();
});

it('links only the producer’s batches within the extent', () => {
  const batches = [createBatch(2), createBatch(4), createBatch(5, 8), createBatch(10)];
  expect(batches.filter((batch) => isInTransaction(ABORTED, batch, true))).toEqual([batches[1]]);
});

it('links another partition’s batches only if the transaction has its own epoch', () => {
  expect(isInTransaction(ABORTED, createBatch(0), false)).toBe(true);
  expect(isInTransaction(ABORTED, createBatch(0, 7, 2), false)).toBe(false);
  expect(
    isInTransaction({ ...ABORTED, coordinator: { match: 'time', records: [] } }, createBatch(0), false),
  ).toBe(false);
});
