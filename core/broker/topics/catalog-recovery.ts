/** Reconciles the topics in the cluster file with the partition directories on disk at startup. */

import { requireNonNull } from '#core/base/assert.ts';
import { type ClusterState, NO_LEADER_EPOCH, type StoredTopic } from '#core/log/directory/cluster-file.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import { getUnlistedTopicConfigs } from '../settings/unknown-settings.ts';
import { isInternalTopic } from './topic-names.ts';

/** The leader epoch of a new partition. */
export const INITIAL_LEADER_EPOCH = 0;

/**
 * Returns all topics in the cluster file or on disk, with each leader epoch bumped above the highest one recorded in
 * either.
 */
export function recoverTopics(
  state: ClusterState,
  logs: LogManager,
  internalCounts: ReadonlyMap<string, number>,
): StoredTopic[] {
  return mergeTopicsOnDisk(state, logs, internalCounts).map((topic) => ({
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
  internalCounts: ReadonlyMap<string, number>,
): StoredTopic[] {
  const counts = new Map<string, number>();
  for (const { topicPartition } of logs.partitions()) {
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
        // A copied directory often omits empty partitions of internal topics, but coordinator lookup hashes over the
        // full count.
        leaderEpochs: createUnknownEpochs(Math.max(count, internalCounts.get(name) ?? 0)),
        configs: getUnlistedTopicConfigs(state, name),
        hasUnknownConfigs: true,
      }),
    );
  return [...completed, ...discovered];
}

/** Returns placeholder epochs for partitions that this broker has never led. */
function createUnknownEpochs(count: number): number[] {
  return new Array<number>(count).fill(NO_LEADER_EPOCH);
}
