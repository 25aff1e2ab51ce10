/** At the start: what the cluster file says and what the disk holds become one list of topics. */

import { present } from '#core/base/assert.ts';
import { type ClusterState, NO_LEADER_EPOCH, type StoredTopic } from '#core/log/cluster-file.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import { isInternalTopic } from './topic-names.ts';
import { getUnlistedTopicConfigs } from './unknown-settings.ts';

/** The leader epoch of a new partition. */
export const FIRST_EPOCH = 0;

/** The topics of the file and those that only the disk knows, each partition at an epoch that neither has seen. */
export function topicsAtNextEpoch(
  state: ClusterState,
  logs: LogManager,
  internalCounts: ReadonlyMap<string, number>,
): StoredTopic[] {
  return storedAndFound(state, logs, internalCounts).map((topic) => ({
    ...topic,
    configs: isInternalTopic(topic.name) ? { 'cleanup.policy': 'compact', ...topic.configs } : topic.configs,
    leaderEpochs: topic.leaderEpochs.map((epoch, partition) => {
      const log = logs.get({ topic: topic.name, partition });
      return Math.max(epoch, log?.leaderEpoch ?? epoch) + 1;
    }),
  }));
}

function storedAndFound(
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
    return { ...topic, leaderEpochs: [...topic.leaderEpochs, ...noEpochs(missing)] };
  });
  const names = new Set(state.topics.map(({ name }) => name));
  const found = [...counts]
    .filter(([name]) => !names.has(name))
    .map(
      ([name, count]): StoredTopic => ({
        name,
        id: present(logs.topicIdOf(name), `topic id of ${name}`),
        // Copies often have only those partitions of the coordinators' topics that hold something; ids are found by the count of all.
        leaderEpochs: noEpochs(Math.max(count, internalCounts.get(name) ?? 0)),
        configs: getUnlistedTopicConfigs(state, name),
        hasUnknownConfigs: true,
      }),
    );
  return [...completed, ...found];
}

/** Partitions that were never led by this node: the log may know more. */
function noEpochs(count: number): number[] {
  return new Array<number>(count).fill(NO_LEADER_EPOCH);
}
