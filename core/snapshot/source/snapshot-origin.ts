/** Carries over to a copy what a snapshot of a running cluster recorded and its files do not show. */
import { partitionName } from '#core/base/topic-partition.ts';
import type {
  SnapshotArchiveView,
  SnapshotCheck,
  SnapshotPartitionView,
} from '#core/lab-api/views/snapshot-views.ts';
import { sumSizeBytes } from './log-snapshot.ts';

/** The snapshot that is being copied. */
export type SnapshotOrigin = Pick<SnapshotArchiveView, 'point' | 'createdAtMs' | 'partitions' | 'checks'>;

/** Returns the checks on how the logs were captured, restricted to the copied partitions. */
export function copyOriginChecks(
  { checks }: SnapshotOrigin,
  partitions: readonly SnapshotPartitionView[],
): SnapshotCheck[] {
  const names = new Set(partitions.map(partitionName));
  return checks.flatMap((each) => {
    switch (each.check) {
      case 'oneTurn':
        return { ...each, params: { partitions: partitions.length, sizeBytes: sumSizeBytes(partitions) } };
      case 'fetchIncomplete':
        return names.has(String(each.params['partition'])) ? each : [];
      case 'fetched':
      case 'fetchedAtomically':
      case 'topicUnreadable':
      case 'topicTooLarge':
        return each;
      default:
        return [];
    }
  });
}

/**
 * Returns a function that applies a partition's recorded high watermark and LSO, which are below those of its files if records were
 * not yet replicated.
 */
export function createOriginOffsetCopier(origin: SnapshotOrigin | undefined) {
  const recorded = new Map(origin?.partitions.map((partition) => [partitionName(partition), partition]));
  return (partition: SnapshotPartitionView): SnapshotPartitionView => {
    const { highWatermark, lastStableOffset } = recorded.get(partitionName(partition)) ?? partition;
    return { ...partition, highWatermark, lastStableOffset };
  };
}
