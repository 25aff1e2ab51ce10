/**
 * The data directory of a cluster. One broker uses it directly; with several, broker N uses its subdirectory
 * `broker-N`.
 */
import { findClusterDirectory, getBrokerDirectory } from '#core/base/broker-directory.ts';
import type { Disk } from '#core/base/disk.ts';
import type { Random } from '#core/base/random.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import {
  ClusterFile,
  type ClusterState,
  EMPTY_CLUSTER_STATE,
  NO_LEADER,
  readClusterState,
} from '#core/log/directory/cluster-file.ts';
import { directoryMessage } from '#core/log/directory/directory-messages.ts';
import {
  lockDirectory,
  needsInitialization,
  toLogDirectoryError,
} from '#core/log/directory/log-directory.ts';
import { LogDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { randomUuid } from '#core/protocol/uuid.ts';
import {
  listPartitionStates,
  withLeader,
  withoutLostReplicas,
  withPartitionStates,
} from './partition-state.ts';

/**
 * Checks that a single broker may open a directory whose cluster file, if any, contains `state`.
 * @throws {LogDirectoryError} If the directory belongs to a cluster with several brokers.
 */
export function requireSingleBroker(disk: Disk, directory: string, state: ClusterState | undefined): void {
  if (state?.members !== undefined) throw createCountError(directory, state.members.brokers.length, 1);
  const parent = findClusterDirectory(directory);
  // A single broker would start its own leader epochs in the logs, and the replicas would diverge undetected.
  if (parent !== undefined && readClusterState(disk, parent)?.members !== undefined)
    throw new LogDirectoryError(
      'brokerCount',
      directoryMessage('directory.clusterMember', { directory, parent }),
    );
}

/**
 * Locks the directory of a cluster with several brokers, initializing a missing or empty one. No broker is
 * running yet, so no partition in the returned state has a leader.
 * @throws {LogDirectoryError} If it is locked, unreadable or has another broker count. It is unchanged in
 * that case.
 */
export function openClusterDirectory(
  { disk, random }: { readonly disk: Disk; readonly random: Random },
  directory: string,
  brokerCount: number,
): { readonly file: ClusterFile; readonly lock: { release(): void } } {
  let lock: { release(): void } | undefined;
  try {
    const stored = readClusterState(disk, directory);
    const isNew = stored === undefined && needsInitialization(disk, directory);
    const storedCount = stored?.members?.brokers.length ?? 1;
    if (!isNew && storedCount !== brokerCount) throw createCountError(directory, storedCount, brokerCount);
    if (isNew) disk.makeDirectory(directory, { isPrivate: true });
    lock = lockDirectory(disk, directory);
    const state = stored ?? EMPTY_CLUSTER_STATE;
    const topics = state.topics.map((topic) =>
      withPartitionStates(
        topic,
        listPartitionStates(topic).map((before, partition) => {
          const name = partitionName({ topic: topic.name, partition });
          return withoutLostReplicas(withLeader(before, NO_LEADER), (nodeId) =>
            disk.exists(`${getBrokerDirectory(directory, nodeId)}/${name}`),
          );
        }),
      ),
    );
    const file = new ClusterFile(disk, directory, { ...state, topics });
    if (isNew) {
      const brokers = Array.from({ length: brokerCount }, (_, i) => ({ nodeId: i + 1, configs: {} }));
      file.update({ members: { clusterId: randomUuid(random), brokers } });
    }
    return { file, lock };
  } catch (error) {
    lock?.release();
    throw toLogDirectoryError(directory, error);
  }
}

function createCountError(directory: string, stored: number, requested: number): LogDirectoryError {
  return new LogDirectoryError(
    'brokerCount',
    directoryMessage('directory.brokerCount', { directory, stored, requested }),
  );
}
