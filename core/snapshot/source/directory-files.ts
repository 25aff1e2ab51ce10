/** Generates a snapshot's checkpoint and cluster state files, restricted to the exported partitions. */

import type { Disk } from '#core/base/disk.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { comparePartitions, partitionName } from '#core/base/topic-partition.ts';
import {
  CLEANER_CHECKPOINT,
  formatOffsetCheckpoint,
  HIGH_WATERMARK_CHECKPOINT,
  LOG_START_CHECKPOINT,
  RECOVERY_POINT_CHECKPOINT,
  readOffsetCheckpoint,
} from '#core/log/directory/checkpoint-file.ts';
import {
  CLUSTER_FILE,
  type ClusterState,
  formatClusterState,
  readClusterState,
} from '#core/log/directory/cluster-file.ts';
import { LogDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { createMemoryFile, type PartitionFilter, type SnapshotFile } from './log-snapshot.ts';

/** The offsets to checkpoint for one partition. */
export interface CheckpointedPartition {
  readonly partition: TopicPartition;
  readonly firstSegmentOffset: number;
  readonly logStartOffset: number;
  readonly highWatermark: number;
  readonly logEndOffset: number;
}

/** Creates the recovery point, high watermark and log start offset checkpoints of a clean shutdown. */
export function createCheckpointFiles(
  partitions: readonly CheckpointedPartition[],
  nowMs: number,
): readonly SnapshotFile[] {
  const sorted = [...partitions].sort((a, b) => comparePartitions(a.partition, b.partition));
  const file = (
    name: string,
    getOffset: (entry: CheckpointedPartition) => number | undefined,
  ): SnapshotFile =>
    createMemoryFile(
      name,
      formatOffsetCheckpoint(
        sorted.flatMap((entry) => {
          const offset = getOffset(entry);
          return offset === undefined ? [] : [{ partition: entry.partition, offset }];
        }),
      ),
      nowMs,
    );
  return [
    file(RECOVERY_POINT_CHECKPOINT, (entry) => entry.logEndOffset),
    file(HIGH_WATERMARK_CHECKPOINT, (entry) => entry.highWatermark),
    createLogStartCheckpoint(sorted, nowMs),
  ];
}

/**
 * Creates the log start offset checkpoint. It lists only partitions that start above their first segment's base offset.
 */
export function createLogStartCheckpoint(
  partitions: readonly CheckpointedPartition[],
  nowMs: number,
): SnapshotFile {
  const offsets = partitions
    .filter(({ logStartOffset, firstSegmentOffset }) => logStartOffset > firstSegmentOffset)
    .map(({ partition, logStartOffset: offset }) => ({ partition, offset }));
  return createMemoryFile(LOG_START_CHECKPOINT, formatOffsetCheckpoint(offsets), nowMs);
}

/**
 * Creates the cleaner checkpoint for the selected partitions. Returns no file if the original is missing or unusable;
 * the cleaner then starts over.
 */
export function createCleanerCheckpoint(
  disk: Disk,
  directory: string,
  options: { readonly partitions: readonly TopicPartition[]; readonly nowMs: number },
): readonly SnapshotFile[] {
  const path = `${directory}/${CLEANER_CHECKPOINT}`;
  if (!disk.exists(path)) return [];
  let offsets: ReadonlyMap<string, number>;
  try {
    offsets = readOffsetCheckpoint(disk, path);
  } catch {
    return [];
  }
  const lines = options.partitions.flatMap((partition) => {
    const offset = offsets.get(partitionName(partition));
    return offset === undefined ? [] : [{ partition, offset }];
  });
  return [createMemoryFile(CLEANER_CHECKPOINT, formatOffsetCheckpoint(lines), options.nowMs)];
}

/** Returns the stored cluster state, or undefined if it is missing or malformed: the logs are still worth exporting. */
export function tryReadClusterState(disk: Disk, directory: string): ClusterState | undefined {
  try {
    return readClusterState(disk, directory);
  } catch (error) {
    if (error instanceof LogDirectoryError) return undefined;
    throw error;
  }
}

/** Returns `fencepost.json` for the selected topics, so that a broker serves the export with the known settings and producer IDs. */
export function createClusterFile(
  state: ClusterState | undefined,
  options: { readonly selects: PartitionFilter; readonly nowMs: number },
): readonly SnapshotFile[] {
  // Every directory with readable metadata has a transaction version.
  if (state?.transactionVersion === undefined) return [];
  const topics = state.topics.filter(({ name, leaderEpochs }) =>
    leaderEpochs.some((_, partition) => options.selects({ topic: name, partition })),
  );
  return [
    createMemoryFile(
      CLUSTER_FILE,
      formatClusterState({ ...state, topics, hasUnknownDefaults: true }),
      options.nowMs,
    ),
  ];
}
