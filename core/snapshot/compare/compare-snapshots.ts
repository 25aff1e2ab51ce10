import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { comparePartitions, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { sumSegmentBytes } from '#core/inspect/read/partition-files.ts';
import {
  readLatestTransactions,
  type StoredTransaction,
} from '#core/inspect/transactions/transaction-log.ts';
import type {
  ComparisonView,
  PartitionDifference,
  TransactionalIdDifference,
} from '#core/lab-api/views/snapshot-views.ts';
import type { CapturedLogs } from '../source/captured-logs.ts';
import { createTopicFilter } from '../source/resolve-selection.ts';
import { comparePartition } from './compare-partition.ts';

/**
 * Returns the differences from log source `a` to `b`, partition by partition. The caller must release both sources.
 * @throws {TaskCancelledError} If cancelled. I/O errors propagate.
 */
export async function compareSnapshots(
  disk: Disk,
  sources: { readonly a: CapturedLogs; readonly b: CapturedLogs },
  task: Task,
): Promise<ComparisonView> {
  const { a, b } = sources;
  const filters = [a, b].map(({ selectedTopics = null }) => createTopicFilter(selectedTopics));
  const isCompared = ({ topic }: TopicPartition): boolean => filters.every((isSelected) => isSelected(topic));
  const indexByName = (logs: CapturedLogs) =>
    new Map(logs.partitions.filter(isCompared).map((entry) => [partitionName(entry), entry]));
  const before = indexByName(a);
  const after = indexByName(b);
  const excluded = [...a.partitions, ...b.partitions].filter((entry) => !isCompared(entry));
  task.beginPhase('compare', sumSegmentBytes([...before.values(), ...after.values()]));
  const partitions: PartitionDifference[] = [];
  const totals = {
    partitionsChanged: 0,
    recordsAdded: 0,
    recordsRemoved: 0,
    recordsAltered: 0,
    verdictsChanged: 0,
    epochsRaised: 0,
    segmentsRemoved: 0,
  };
  for (const name of new Set([...before.keys(), ...after.keys()])) {
    const compared = await comparePartition(disk, { a: before.get(name), b: after.get(name) }, task);
    const { difference } = compared;
    if (isUnused(difference)) continue;
    partitions.push(difference);
    if (difference.change !== 'same') totals.partitionsChanged++;
    totals.recordsAdded += difference.recordsAdded;
    totals.recordsRemoved += difference.recordsRemoved;
    totals.recordsAltered += difference.recordsAltered;
    totals.verdictsChanged += compared.verdictsChanged;
    totals.epochsRaised += compared.epochsRaised;
    totals.segmentsRemoved += difference.segmentsRemoved.length;
  }
  return {
    a: { label: a.label },
    b: { label: b.label },
    cluster: compareClusterIds(a, b),
    partitions: partitions.sort(compareChangedFirst),
    excludedTopics: [...new Set(excluded.map(({ topic }) => topic))].sort(),
    transactionalIds: await compareTransactionalIds(disk, sources, task),
    totals,
  };
}

function compareClusterIds(
  { clusterId: a }: CapturedLogs,
  { clusterId: b }: CapturedLogs,
): ComparisonView['cluster'] {
  if (a === '' || b === '') return 'unknown';
  return a === b ? 'same' : 'different';
}

/**
 * Returns true for an internal topic partition that was never written to in either source. Snapshots omit these while a
 * running broker has them all, so they are not a real difference.
 */
function isUnused({ isInternal, a, b }: PartitionDifference): boolean {
  return isInternal && (a?.logEndOffset ?? 0) === 0 && (b?.logEndOffset ?? 0) === 0;
}

/** Sorts changed partitions first, and user topics before internal topics. */
function compareChangedFirst(a: PartitionDifference, b: PartitionDifference): number {
  const rank = (entry: PartitionDifference): number =>
    (entry.change === 'same' ? 2 : 0) + (entry.isInternal ? 1 : 0);
  return rank(a) - rank(b) || comparePartitions(a, b);
}

async function compareTransactionalIds(
  disk: Disk,
  { a, b }: { readonly a: CapturedLogs; readonly b: CapturedLogs },
  task: Task,
): Promise<readonly TransactionalIdDifference[]> {
  const before = await readLatestTransactions(disk, a.partitions, task);
  const after = await readLatestTransactions(disk, b.partitions, task);
  const toState = (stored: StoredTransaction | undefined) =>
    stored === undefined
      ? null
      : { state: stored.state, producerId: stored.producerId, epoch: stored.producerEpoch };
  return [...new Set([...before.keys(), ...after.keys()])]
    .sort()
    .map((transactionalId) => ({
      transactionalId,
      a: toState(before.get(transactionalId)),
      b: toState(after.get(transactionalId)),
    }))
    .filter((entry) => JSON.stringify(entry.a) !== JSON.stringify(entry.b));
}
