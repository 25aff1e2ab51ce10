import type { TopicPartition } from '#core/base/topic-partition.ts';
import { type FindingView, REPLICA_CODES } from '#core/lab-api/views/diagnosis-views.ts';

/**
 * Returns true if a finding reports a fault of the partition itself: missing replicas, or a transaction that is hanging or overdue.
 * A finding about a client only cites the partition as evidence, and Logs reports corruption separately.
 */
export function isPartitionProblem(finding: FindingView, { topic, partition }: TopicPartition): boolean {
  if (finding.severity === 'info' || finding.isWithinTimeout || finding.topic !== topic) return false;
  if (REPLICA_CODES.some((code) => code === finding.code))
    return finding.partitions?.includes(partition) === true;
  return finding.openTransaction?.partition === partition;
}
