import { expect, test } from 'vitest';
import { CleanedTransactionMetadata } from '#core/log/cleaner/cleaned-transaction-metadata.ts';
import type { AbortedTxn } from '#core/log/indexes/transaction-index.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { buildTestBatch, buildTestMarker } from '../../../../support/log-harness.ts';

const ABORTED: AbortedTxn = { producerId: 1, firstOffset: 0, lastOffset: 2, lastStableOffset: 3 };

function createBatchAt(offset: number, bytes: Buffer): RecordBatch {
  const batch = new RecordBatch(bytes);
  batch.baseOffset = offset;
  return batch;
}

const data = (offset: number, producerId: number): RecordBatch =>
  createBatchAt(offset, buildTestBatch({ producerId, isTransactional: true }));
const marker = (offset: number, producerId: number, type: 'COMMIT' | 'ABORT'): RecordBatch =>
  createBatchAt(offset, buildTestMarker(type, { producerId }));

test('discards aborted batches but keeps their marker in the same pass', () => {
  const retained: AbortedTxn[] = [];
  const transactions = new CleanedTransactionMetadata([ABORTED], (txn) => retained.push(txn));
  expect(transactions.onBatchRead(data(0, 1))).toBe(true);
  expect(transactions.onBatchRead(data(1, 2))).toBe(false);
  expect(transactions.onControlBatchRead(marker(2, 1, 'ABORT'))).toBe(false);
  expect(retained).toEqual([ABORTED]);
});

test('allows discarding a marker whose transaction has no batches left', () => {
  const retained: AbortedTxn[] = [];
  const transactions = new CleanedTransactionMetadata([ABORTED], (txn) => retained.push(txn));
  expect(transactions.onControlBatchRead(marker(2, 1, 'ABORT'))).toBe(true);
  expect(transactions.onControlBatchRead(marker(3, 2, 'COMMIT'))).toBe(true);
  expect(retained).toEqual([]);
});

test('keeps a COMMIT marker while its transaction has batches', () => {
  const transactions = new CleanedTransactionMetadata([]);
  transactions.onBatchRead(data(0, 2));
  expect(transactions.onControlBatchRead(marker(1, 2, 'COMMIT'))).toBe(false);
  expect(transactions.onControlBatchRead(marker(2, 2, 'COMMIT'))).toBe(true);
});

test('keeps a committed transaction that follows an abort by the same producer', () => {
  const transactions = new CleanedTransactionMetadata([ABORTED]);
  transactions.onBatchRead(data(0, 1));
  transactions.onControlBatchRead(marker(2, 1, 'ABORT'));
  expect(transactions.onBatchRead(data(3, 1))).toBe(false);
  expect(transactions.onControlBatchRead(marker(4, 1, 'COMMIT'))).toBe(false);
});

test('never treats non-transactional batches as aborted', () => {
  const transactions = new CleanedTransactionMetadata([ABORTED]);
  expect(transactions.onBatchRead(createBatchAt(0, buildTestBatch({ producerId: 1 })))).toBe(false);
});
