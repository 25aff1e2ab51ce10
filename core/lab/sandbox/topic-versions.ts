import type { SandboxLab } from './sandbox-lab.ts';

/**
 * Returns the user topics that a reset would delete, also while the brokers are down. A topic's `version` changes when it is recreated,
 * written to or has an offset committed.
 */
export function listTopicVersions({ history: { cluster }, stateReporter }: SandboxLab) {
  stateReporter.catchUp();
  const commits = cluster.groups
    .values()
    .flatMap(({ groupId, partitions }) => partitions.map((partition) => ({ groupId, ...partition })))
    .filter(({ committedOffset }) => committedOffset !== null);
  return cluster
    .listTopics()
    .filter(({ isInternal, isForeign }) => !isInternal && !isForeign)
    .map(({ id, name, workspace }) => {
      const ends = cluster.listPartitions(name).map(({ logEndOffset }) => logEndOffset);
      const offsets = commits
        .filter(({ topic }) => topic === name)
        .map(({ groupId, partition, committedOffset }) => `${groupId}:${partition}:${committedOffset}`);
      return { id, name, isOfDemo: workspace === 'demo', version: `${id} ${ends} ${offsets.sort()}` };
    });
}
