/** Reconciles the topics in the cluster file with the partition directories on disk when a single broker starts. */

import { requireNonNull } from '#core/base/assert.ts';
import { coordinatorPartition } from '#core/base/java-hash.ts';
import { type ClusterState, NO_LEADER_EPOCH, type StoredTopic } from '#core/log/directory/cluster-file.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { CorruptBatchError } from '#core/log/segment/batch-walker.ts';
import { isLegacyFormat } from '#core/log/segment/stored-batch.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import { getUnlistedTopicConfigs } from '../settings/unknown-settings.ts';

/** The largest partition count that `inferPartitionCount` tries for an internal topic. */
const INFERRED_PARTITIONS_MAX = 1_000;

/**
 * Returns all topics in the cluster file or on disk, with each leader epoch bumped above the highest one recorded in
 * either.
 */
export function recoverTopics(
  state: ClusterState,
  logs: LogManager,
  internalPartitionCounts: ReadonlyMap<string, number>,
): StoredTopic[] {
  return mergeTopicsOnDisk(state, logs, internalPartitionCounts).map((topic) => ({
    ...topic,
    configs: isInternalTopic(topic.name) ? { 'cleanup.policy': 'compact', ...topic.configs } : topic.configs,
    leaderEpochs: topic.leaderEpochs.map((epoch, partition) => {
      const log = logs.get({ topic: topic.name, partition });
      return Math.max(epoch, log?.leaderEpoch ?? epoch) + 1;
    }),
  }));
}

function mergeTopicsOnDisk(
  state: ClusterState,
  logs: LogManager,
  internalPartitionCounts: ReadonlyMap<string, number>,
): StoredTopic[] {
  const counts = new Map<string, number>();
  for (const { topicPartition, topicId } of logs.partitions()) {
    if (state.deletedTopicIds.includes(topicId)) continue;
    const { topic, partition } = topicPartition;
    counts.set(topic, Math.max(counts.get(topic) ?? 0, partition + 1));
  }
  const completed = state.topics.map((topic) => {
    const missing = (counts.get(topic.name) ?? 0) - topic.leaderEpochs.length;
    if (missing <= 0) return topic;
    return { ...topic, leaderEpochs: [...topic.leaderEpochs, ...createUnknownEpochs(missing)] };
  });
  const names = new Set(state.topics.map(({ name }) => name));
  const discovered = [...counts]
    .filter(([name]) => !names.has(name))
    .map(
      ([name, count]): StoredTopic => ({
        name,
        id: requireNonNull(logs.findTopicId(name), `topic id of ${name}`),
        leaderEpochs: createUnknownEpochs(
          inferPartitionCount(logs, name, count, internalPartitionCounts.get(name)),
        ),
        configs: getUnlistedTopicConfigs(state, name),
        hasUnknownConfigs: true,
      }),
    );
  return [...completed, ...discovered];
}

/**
 * Infers the partition count of a topic that has no metadata. A copied directory often omits partitions of internal
 * topics, so their count is chosen such that every stored group or transactional ID hashes to the partition that holds
 * it.
 *
 * @param configuredCount The broker's setting for an internal topic, which is preferred if it fits.
 */
function inferPartitionCount(
  logs: LogManager,
  topic: string,
  countOnDisk: number,
  configuredCount: number | undefined,
): number {
  if (configuredCount === undefined) return countOnDisk;
  const stored = [...logs.partitions()]
    .filter(({ topicPartition }) => topicPartition.topic === topic)
    .flatMap((log) =>
      [...readCoordinatorIds(log)].map((id) => ({ id, partition: log.topicPartition.partition })),
    );
  const fits = (count: number): boolean =>
    stored.every(({ id, partition }) => coordinatorPartition(id, count) === partition);
  const preferred = Math.max(countOnDisk, configuredCount);
  if (fits(preferred)) return preferred;
  for (let count = countOnDisk; count <= INFERRED_PARTITIONS_MAX; count++) if (fits(count)) return count;
  return preferred;
}

/** Returns the group or transactional IDs in a log. Every key starts with an int16 record type and the ID with an int16 length. */
function readCoordinatorIds(log: PartitionLog): ReadonlySet<string> {
  const ids = new Set<string>();
  try {
    for (const batch of log.batchesFrom(log.logStartOffset)) {
      if (isLegacyFormat(batch) || batch.isControl) continue;
      for (const { key } of readRecords(batch))
        if (key !== null) ids.add(key.toString('utf8', 4, 4 + key.readInt16BE(2)));
    }
  } catch (error) {
    // Corrupt records are handled when the coordinator loads the partition.
    if (!(error instanceof RangeError || error instanceof CorruptBatchError)) throw error;
  }
  return ids;
}

/** Returns placeholder epochs for partitions that this broker has never led. */
function createUnknownEpochs(count: number): number[] {
  return new Array<number>(count).fill(NO_LEADER_EPOCH);
}
