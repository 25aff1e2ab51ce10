import { getBrokerDirectory } from '#core/base/broker-directory.ts';
import type { Disk } from '#core/base/disk.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import {
  CLUSTER_COPY_FILE,
  type ClusterState,
  formatClusterState,
  NO_LEADER_EPOCH,
} from '#core/log/directory/cluster-file.ts';
import { META_PROPERTIES_FILE } from '#core/log/directory/meta-properties.ts';

/**
 * Returns a function that keeps a copy of the cluster state in the folder of every broker, also of one that is down. An export of such a
 * folder cannot rely on its parent, and must still know which topics were deleted. A copy has no leadership, so failovers do not write it.
 */
export function createStateCopier(disk: Disk, directory: string): (state: ClusterState) => void {
  const written = new Map<string, string>();
  return ({ members, ...state }) => {
    const topics = state.topics.map(({ partitions: _, ...topic }) => ({
      ...topic,
      leaderEpochs: topic.leaderEpochs.map(() => NO_LEADER_EPOCH),
    }));
    const text = formatClusterState({ ...state, members: undefined, topics });
    for (const { nodeId } of members?.brokers ?? []) {
      const folder = getBrokerDirectory(directory, nodeId);
      const path = `${folder}/${CLUSTER_COPY_FILE}`;
      // A broker would not initialise an emptied folder that has this file.
      if (written.get(path) === text || !disk.exists(`${folder}/${META_PROPERTIES_FILE}`)) continue;
      written.delete(path);
      ignoreDiskError(() => {
        disk.replace(path, text);
        written.set(path, text);
      });
      // An outdated copy would be believed, whereas an export reports that it lacks one.
      if (!written.has(path)) ignoreDiskError(() => disk.remove(path));
    }
  };
}
