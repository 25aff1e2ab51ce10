/**
 * Creates a data directory from a log snapshot. The lab then runs on it instead of the user's directory, so names and producer
 * IDs cannot conflict and the user's topics are not touched.
 */
import { LAB_SETTINGS } from '#core/base/broker-directory.ts';
import type { Disk } from '#core/base/disk.ts';
import { describeError } from '#core/base/message.ts';
import type { Platform } from '#core/base/platform.ts';
import { type Task, TaskCancelledError } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { PARTITION_METADATA_FILE, parseSegmentFileName } from '#core/format/file-names.ts';
import { formatPartitionMetadata } from '#core/format/partition-metadata.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { LOG_START_CHECKPOINT } from '#core/log/directory/checkpoint-file.ts';
import { CLUSTER_FILE, formatClusterState } from '#core/log/directory/cluster-file.ts';
import { generateMetaProperties, writeMetaProperties } from '#core/log/directory/meta-properties.ts';
import { readPrefix, sumSizeBytes } from '#core/snapshot/source/log-snapshot.ts';
import type { TemporaryDirectory } from '../../storage/temporary-directory.ts';
import type { CopyPlan } from './plan-copy.ts';
import { recoverCopy } from './recover-copy.ts';

/**
 * Fills the empty `directory`, and checks that a broker starts on it. The directory is removed on failure.
 * @throws {LabError} CANNOT_CONTINUE
 * @throws {TaskCancelledError}
 */
export async function writeCopy(
  platform: Platform,
  plan: CopyPlan,
  directory: TemporaryDirectory,
  task: Task,
): Promise<void> {
  const { disk, random } = platform;
  const { path } = directory;
  try {
    writeMetaProperties(disk, path, generateMetaProperties(random, 1));
    disk.replace(`${path}/${CLUSTER_FILE}`, formatClusterState(plan.state));
    // This file marks the directory as the lab's own. See `requireOwnDirectory`.
    disk.replace(`${path}/${LAB_SETTINGS}.json`, '{}');
    await copyLogs(disk, plan, path, task);
    await recoverCopy(platform, path);
    task.throwIfCancelled();
  } catch (error) {
    directory.remove();
    if (error instanceof TaskCancelledError) throw error;
    throw labError('CANNOT_CONTINUE', labMessage('lab.copy.failed', { reason: describeError(error) }));
  }
}

/** Copies segments and producer snapshots. Log recovery rebuilds the indexes, so the stored ones need not be trusted. */
async function copyLogs(disk: Disk, { archive, state }: CopyPlan, to: string, task: Task): Promise<void> {
  const from = archive.directory;
  const copyFile = async (name: string): Promise<void> => {
    const stat = disk.stat(`${from}/${name}`);
    if (!stat?.isFile) return;
    const file = disk.open(`${to}/${name}`, 'write');
    try {
      let position = 0;
      for (const chunk of readPrefix(disk, `${from}/${name}`, stat.size)) {
        file.write(position, chunk);
        position += chunk.length;
        await task.yieldIfDue(chunk.length);
      }
    } finally {
      file.close();
    }
    await task.yieldIfDue();
  };
  task.beginPhase('logs', sumSizeBytes(archive.partitions));
  await copyFile(LOG_START_CHECKPOINT);
  for (const { name: topic, id, leaderEpochs } of state.topics) {
    for (const partition of leaderEpochs.keys()) {
      const folder = partitionName({ topic, partition });
      // A snapshot omits the empty partitions of the coordinators.
      if (!disk.exists(`${from}/${folder}`)) continue;
      disk.makeDirectory(`${to}/${folder}`);
      disk.replace(`${to}/${folder}/${PARTITION_METADATA_FILE}`, formatPartitionMetadata(id));
      for (const { name } of disk.list(`${from}/${folder}`)) {
        const file = parseSegmentFileName(name);
        if (file?.temporary === '' && (file.kind === 'log' || file.kind === 'snapshot'))
          await copyFile(`${folder}/${name}`);
      }
    }
  }
}
