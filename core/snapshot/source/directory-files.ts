/** Generates a snapshot's checkpoint and cluster state files, restricted to the exported partitions. */

import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { selectPublicConfigs } from '#core/config/broker/public-configs.ts';
import { findLogDirectories } from '#core/inspect/read/nested-log-directory.ts';
import type { SnapshotPartitionView } from '#core/lab-api/views/snapshot-views.ts';
import {
  CLEANER_CHECKPOINT,
  formatOffsetCheckpoint,
  HIGH_WATERMARK_CHECKPOINT,
  LOG_START_CHECKPOINT,
  RECOVERY_POINT_CHECKPOINT,
  readOffsetCheckpoint,
} from '#core/log/directory/checkpoint-file.ts';
import {
  CLUSTER_COPY_FILE,
  CLUSTER_FILE,
  type ClusterState,
  formatClusterState,
  readClusterState,
} from '#core/log/directory/cluster-file.ts';
import { LogDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { createMemoryFile, type PartitionFilter, type SnapshotFile } from './log-snapshot.ts';

/** A partition with the offsets to checkpoint. */
interface CheckpointedPartition extends SnapshotPartitionView {
  readonly firstSegmentOffset: number;
}

/** Creates an offset checkpoint, omitting the partitions for which `getOffset` returns undefined. */
export function createCheckpoint<P extends TopicPartition>(
  name: string,
  partitions: readonly P[],
  nowMs: number,
  getOffset: (partition: P) => number | undefined,
): SnapshotFile {
  const entries = partitions.flatMap((partition) => {
    const offset = getOffset(partition);
    return offset === undefined ? [] : [{ partition, offset }];
  });
  return createMemoryFile(name, formatOffsetCheckpoint(entries), nowMs);
}

/** Creates the checkpoints that a clean shutdown of `directory` would leave. */
export function createCheckpointFiles(
  disk: Disk,
  directory: string,
  partitions: readonly CheckpointedPartition[],
  nowMs: number,
): readonly SnapshotFile[] {
  const cleaned = tryReadCleanerCheckpoint(disk, directory);
  return [
    createCheckpoint(RECOVERY_POINT_CHECKPOINT, partitions, nowMs, (entry) => entry.logEndOffset),
    createCheckpoint(HIGH_WATERMARK_CHECKPOINT, partitions, nowMs, (entry) => entry.highWatermark),
    createLogStartCheckpoint(partitions, nowMs),
    ...(cleaned === undefined
      ? []
      : [
          createCheckpoint(CLEANER_CHECKPOINT, partitions, nowMs, (entry) =>
            cleaned.get(partitionName(entry)),
          ),
        ]),
  ];
}

/**
 * Creates the log start offset checkpoint. It lists the partitions whose log start offset is above the base
 * offset of their first segment.
 */
export function createLogStartCheckpoint(
  partitions: readonly CheckpointedPartition[],
  nowMs: number,
): SnapshotFile {
  const trimmed = partitions.filter((entry) => entry.logStartOffset > entry.firstSegmentOffset);
  return createCheckpoint(LOG_START_CHECKPOINT, trimmed, nowMs, (entry) => entry.logStartOffset);
}

/** Returns undefined if the checkpoint is missing or unusable; the cleaner then starts over. */
function tryReadCleanerCheckpoint(disk: Disk, directory: string): ReadonlyMap<string, number> | undefined {
  const path = `${directory}/${CLEANER_CHECKPOINT}`;
  try {
    return disk.exists(path) ? readOffsetCheckpoint(disk, path) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Returns the stored cluster state, or its copy in a broker's folder. Returns undefined if it is missing or malformed: the logs are still
 * worth exporting.
 */
export function tryReadClusterState(disk: Disk, directory: string): ClusterState | undefined {
  try {
    return readClusterState(disk, directory) ?? readClusterState(disk, directory, CLUSTER_COPY_FILE);
  } catch (error) {
    if (error instanceof LogDirectoryError) return undefined;
    throw error;
  }
}

/** Like `tryReadClusterState`, but also accepts a folder that has the brokers' folders without their cluster's file. */
export async function findClusterState(
  disk: Disk,
  path: string,
  task: YieldingTask,
): Promise<ClusterState | undefined> {
  const [first = path] = await findLogDirectories(disk, path, task);
  return tryReadClusterState(disk, path) ?? tryReadClusterState(disk, first);
}

/**
 * Returns `fencepost.json` for the selected topics, so that a Fencepost broker started on the export uses the
 * source's settings and producer IDs. It omits the brokers and replicas of a cluster, because an export holds
 * one copy of each partition, and every config that could be a password.
 */
export function createClusterFile(
  state: ClusterState | undefined,
  options: { readonly partitionFilter: PartitionFilter; readonly nowMs: number },
): readonly SnapshotFile[] {
  // The transaction version is undefined only if the source directory has no readable cluster metadata.
  if (state?.transactionVersion === undefined) return [];
  const topics = state.topics
    .filter(({ name, leaderEpochs }) =>
      leaderEpochs.some((_, partition) => options.partitionFilter({ topic: name, partition })),
    )
    .map(({ partitions: _, ...topic }) => ({ ...topic, configs: selectPublicConfigs(topic.configs) }));
  const configs = {
    brokerConfigs: selectPublicConfigs(state.brokerConfigs),
    brokerDefaultConfigs: selectPublicConfigs(state.brokerDefaultConfigs),
    groupConfigs: state.groupConfigs.map(({ groupId, configs }) => ({
      groupId,
      configs: selectPublicConfigs(configs),
    })),
  };
  return [
    createMemoryFile(
      CLUSTER_FILE,
      formatClusterState({ ...state, ...configs, members: undefined, topics, hasUnknownDefaults: true }),
      options.nowMs,
    ),
  ];
}
