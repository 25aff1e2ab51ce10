import { Task } from '#core/base/task.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { isPathSafeTopic, parsePartitionName, partitionName } from '#core/base/topic-partition.ts';
import { isDeletedDirectoryName } from '#core/format/file-names.ts';
import { readTopicId, writeTopicId } from '#core/format/partition-metadata.ts';
import { CLUSTER_METADATA } from '#core/protocol/internal-topics.ts';
import { uuidFromBytes } from '#core/protocol/uuid.ts';
import type { Checkpoints } from '../directory/log-directory.ts';
import { toLogDirectoryError } from '../directory/log-directory.ts';
import { holdsPartition, removePartitionFiles } from '../directory/partition-directory.ts';
import type { LogConfig } from '../log-config.ts';
import type { LogEnvironment } from '../log-state.ts';
import { PartitionLog } from '../partition-log.ts';
import { loadLog } from './log-loader.ts';

/** Recovery that finishes sooner publishes no progress. */
const PROGRESS_DELAY_MS = 250;

export interface LoadLogsOptions {
  readonly environment: LogEnvironment;
  readonly directory: string;
  readonly checkpoints: Checkpoints;
  readonly hadCleanShutdown: boolean;
  readonly topicConfig: (topic: string) => LogConfig;
  readonly findTopicId: (topic: string) => string | undefined;
  /** Called with each loaded log. */
  readonly onLoaded: (log: PartitionLog) => void;
}

/**
 * Loads every partition in a data directory and removes the directories of deleted partitions. The KRaft metadata log
 * and unrelated files and folders are ignored.
 * @throws {LogDirectoryError} If a partition cannot be read.
 * @see Kafka's `LogManager.loadLogs`
 */
export async function loadLogs(options: LoadLogsOptions): Promise<void> {
  const { environment, directory } = options;
  const { disk } = environment;
  const { clock, bus } = environment;
  const reportFromMs = clock.monotonicMs() + PROGRESS_DELAY_MS;
  let current: { topic: string; partition: number; number: number; count: number } | undefined;
  const task = new Task({
    clock,
    onProgress: ({ doneBytes, totalBytes }) => {
      if (current === undefined || totalBytes <= 0 || clock.monotonicMs() < reportFromMs) return;
      bus.publish('log.recovering', { ...current, doneBytes, totalBytes });
    },
  });
  let currentPath = directory;
  try {
    const folders = disk.list(directory).filter(({ isDirectory }) => isDirectory);
    for (const [i, { name }] of folders.entries()) {
      currentPath = `${directory}/${name}`;
      if (isDeletedDirectoryName(name)) removePartitionFiles(disk, currentPath);
      const partition = parsePartitionName(name);
      if (partition === undefined || partition.topic === CLUSTER_METADATA) continue;
      if (!isPathSafeTopic(partition.topic) || !holdsPartition(disk, currentPath)) continue;
      current = { ...partition, number: i + 1, count: folders.length };
      task.beginPhase('read');
      options.onLoaded(
        await loadPartition(options, { topicPartition: partition, directory: currentPath, task }),
      );
      await task.yieldIfDue();
    }
  } catch (error) {
    throw toLogDirectoryError(currentPath, error);
  }
}

async function loadPartition(
  options: LoadLogsOptions,
  {
    topicPartition,
    directory,
    task,
  }: { readonly topicPartition: TopicPartition; readonly directory: string; readonly task: Task },
): Promise<PartitionLog> {
  const { environment, checkpoints } = options;
  const name = partitionName(topicPartition);
  const state = await loadLog({
    environment,
    topicPartition,
    directory,
    topicId: resolveTopicId(options, topicPartition.topic, directory),
    config: options.topicConfig(topicPartition.topic),
    hadCleanShutdown: options.hadCleanShutdown,
    logStartOffset: checkpoints.logStarts.get(name) ?? 0,
    recoveryPoint: checkpoints.recoveryPoints.get(name) ?? 0,
    highWatermark: checkpoints.highWatermarks.get(name) ?? 0,
    task,
  });
  return new PartitionLog(state);
}

/** Reads a partition's topic ID. If it is missing, writes the ID already known for the topic, or a new one. */
function resolveTopicId(
  { environment, findTopicId }: LoadLogsOptions,
  topic: string,
  directory: string,
): string {
  const stored = readTopicId(environment.disk, directory);
  if (stored !== undefined) return stored;
  const id = findTopicId(topic) ?? uuidFromBytes(environment.random.nextBytes(16));
  writeTopicId(environment.disk, directory, id);
  return id;
}
