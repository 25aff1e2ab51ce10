import { comparePartitions, type TopicPartition } from '#core/base/topic-partition.ts';
import type { ClusterTransaction } from '#core/lab-api/cluster-transaction.ts';

const UNFINISHED_STATES = new Set(['Ongoing', 'PrepareCommit', 'PrepareAbort', 'PrepareEpochFence']);

/**
 * Returns true if no coordinator will write a marker for a transaction that is open in a partition. The caller must rule out
 * that the transaction began or ended between reading the partition and reading the coordinator.
 * @param owner The coordinator's state for the transaction's producer ID, if there is any.
 * @see Kafka's `TransactionsCommand.FindHangingTransactionsCommand`, KIP-664
 */
export function isHanging(
  partition: TopicPartition,
  owner: Pick<ClusterTransaction, 'state' | 'partitions'> | undefined,
): boolean {
  if (owner === undefined || !UNFINISHED_STATES.has(owner.state)) return true;
  return !owner.partitions.some((added) => comparePartitions(added, partition) === 0);
}
