import { expect, it } from 'vitest';
import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
import {
  type BatchProducer,
  findBatchTransactions,
} from '../../../../../renderer/features/transactions/batch-transactions.ts';

const V2 =
  'Empty 0, Ongoing 0, Ongoing 0, PrepareAbort 1, CompleteAbort 1, Ongoing 1, PrepareCommit 2, CompleteCommit 2';
const V1 =
  'Ongoing 0, PrepareAbort 0, CompleteAbort 0, Ongoing 0, PrepareCommit 0, CompleteCommit 0, Ongoing 0';

it.each([
  ['a record, with version 2', V2, 0, null, [[1, 2, 3, 4]]],
  ['a record in the epoch of the previous marker', V2, 1, null, [[5, 6, 7]]],
  ['a marker, with version 2', V2, 1, 'ABORT', [[1, 2, 3, 4]]],
  ['a record, with version 1', V1, 0, null, [[0, 1, 2], [3, 4, 5], [6]]],
  ['a marker, with version 1', V1, 0, 'COMMIT', [[3, 4, 5]]],
  ['a record whose states were compacted', 'CompleteCommit 2', 1, null, []],
])('finds the state records of %s', (_, states, producerEpoch, type, expected) => {
  const records = states.split(', ').map((entry, offset) => {
    const [state, epoch] = entry.split(' ');
    return { offset, value: { state, producerId: 7, producerEpoch: Number(epoch) } } as TransactionRecordView;
  });
  const batch = { producerId: 7, producerEpoch, marker: type && { type } } as BatchProducer;
  const found = findBatchTransactions(records, batch);
  expect(found.map((transaction) => transaction.map(({ offset }) => offset))).toEqual(expected);
  expect(findBatchTransactions(records, { ...batch, producerId: 8 })).toEqual([]);
});
