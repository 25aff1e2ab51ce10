/** The files of a log directory that stand beside the partitions, cut down to what goes into a pack. */

import type { Disk } from '#core/base/disk.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { comparePartitions, partitionName } from '#core/base/topic-partition.ts';
import {
  CLEANER_CHECKPOINT,
  HIGH_WATERMARK_CHECKPOINT,
  LOG_START_CHECKPOINT,
  offsetCheckpointText,
  RECOVERY_POINT_CHECKPOINT,
  readOffsetCheckpoint,
} from '#core/log/checkpoint-file.ts';
import {
  CLUSTER_FILE,
  type ClusterState,
  formatClusterState,
  readClusterState,
} from '#core/log/cluster-file.ts';
import { LogDirectoryError } from '#core/log/log-directory-error.ts';
import { madeFile, type SelectPartition, type SnapshotFile } from './log-snapshot.ts';

/** What the checkpoints say of one partition. */
export interface CheckpointedPartition {
  readonly partition: TopicPartition;
  readonly firstSegmentOffset: number;
  readonly logStartOffset: number;
  readonly highWatermark: number;
  readonly logEndOffset: number;
}

/** The three checkpoints of a directory that was closed in order. */
export function checkpointFiles(
  partitions: readonly CheckpointedPartition[],
  nowMs: number,
): readonly SnapshotFile[] {
  const sorted = [...partitions].sort((a, b) => comparePartitions(a.partition, b.partition));
  const file = (name: string, offsetOf: (one: CheckpointedPartition) => number | undefined): SnapshotFile =>
    madeFile(
      name,
      offsetCheckpointText(
        sorted.flatMap((one) => {
          const offset = offsetOf(one);
          return offset === undefined ? [] : [{ partition: one.partition, offset }];
        }),
      ),
      nowMs,
    );
  return [
    file(RECOVERY_POINT_CHECKPOINT, (one) => one.logEndOffset),
    file(HIGH_WATERMARK_CHECKPOINT, (one) => one.highWatermark),
    logStartFile(sorted, nowMs),
  ];
}

/** Only partitions whose log start lies above their first segment are in it. */
export function logStartFile(partitions: readonly CheckpointedPartition[], nowMs: number): SnapshotFile {
  const offsets = partitions
    .filter(({ logStartOffset, firstSegmentOffset }) => logStartOffset > firstSegmentOffset)
    .map(({ partition, logStartOffset: offset }) => ({ partition, offset }));
  return madeFile(LOG_START_CHECKPOINT, offsetCheckpointText(offsets), nowMs);
}

/** How far each selected partition had been cleaned; nothing when the file cannot be used: the cleaner then begins anew. */
export function cleanerFile(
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
  return [madeFile(CLEANER_CHECKPOINT, offsetCheckpointText(lines), options.nowMs)];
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
export function clusterFile(
  state: ClusterState | undefined,
  options: { readonly selects: SelectPartition; readonly nowMs: number },
): readonly SnapshotFile[] {
  // Every directory with readable metadata has a transaction version.
  if (state?.transactionVersion === undefined) return [];
  const topics = state.topics.filter(({ name, leaderEpochs }) =>
    leaderEpochs.some((_, partition) => options.selects({ topic: name, partition })),
  );
  return [
    madeFile(CLUSTER_FILE, formatClusterState({ ...state, topics, hasUnknownDefaults: true }), options.nowMs),
  ];
}
