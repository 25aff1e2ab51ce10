/**
 * Decides whether the lab or `fencepost broker` may write to a data directory. The mere presence of Fencepost's files proves nothing,
 * because `--adopt` adds them to a Kafka directory and log snapshots contain `fencepost.json`. Their contents do: a directory is
 * Fencepost's if Fencepost formatted it while it held no logs, and has created every topic in it.
 */
import { getBrokerDirectory, LAB_SETTINGS } from '#core/base/broker-directory.ts';
import type { Disk } from '#core/base/disk.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import { readTopicId } from '#core/format/partition-metadata.ts';
import { type ClusterState, readClusterState } from '#core/log/directory/cluster-file.ts';
import { toLogDirectoryError } from '#core/log/directory/log-directory.ts';
import { ForeignDirectoryError } from '#core/log/directory/log-directory-error.ts';
import {
  formatMetaProperties,
  META_PROPERTIES_FILE,
  readMetaProperties,
} from '#core/log/directory/meta-properties.ts';
import { hasRecords, holdsPartition } from '#core/log/directory/partition-directory.ts';
import { rejectLinks } from '#core/log/directory/reject-links.ts';
import { requireSingleBroker } from './controller/cluster-directory.ts';

/**
 * Checks, without writing, that a directory holds no links, and no logs other than Fencepost's. A missing directory passes.
 * @throws {ForeignDirectoryError}
 * @throws {LogDirectoryError} If it is unreadable, holds a link or belongs to one broker of a cluster.
 */
export function requireOwnDirectory(disk: Disk, directory: string): void {
  try {
    if (disk.stat(directory)?.isDirectory !== true) return;
    // This comes first, because reading a pipe would block.
    rejectLinks(disk, directory);
    const state = readClusterState(disk, directory);
    if (state?.members === undefined) requireSingleBroker(disk, directory, state);
    if (isFormattedByKafka(disk, directory) || (state !== undefined && isImported(disk, directory, state)))
      throw new ForeignDirectoryError(directory);
    const brokerDirectories = (state?.members?.brokers ?? []).map(({ nodeId }) =>
      getBrokerDirectory(directory, nodeId),
    );
    for (const folder of [directory, ...brokerDirectories.filter((path) => disk.exists(path))]) {
      const foreign = disk
        .list(folder)
        .find(({ name, isDirectory }) => isDirectory && isForeignPartition(disk, folder, name, state));
      if (foreign !== undefined) throw new ForeignDirectoryError(folder, state && foreign.name);
    }
  } catch (error) {
    throw toLogDirectoryError(directory, error);
  }
}

/**
 * Returns true if the topics come from Kafka or from a log snapshot. A lab that is older than the `hasUnknownDefaults` field has that
 * flag too, but unlike a snapshot it has a settings file or no topics.
 */
function isImported(disk: Disk, directory: string, state: ClusterState): boolean {
  if (state.importedMetadataOffset !== undefined) return true;
  return (
    state.hasUnknownDefaults && state.topics.length > 0 && !disk.exists(`${directory}/${LAB_SETTINGS}.json`)
  );
}

/** Java writes the date into a properties file, and Fencepost does not. The broker reports a malformed file. */
function isFormattedByKafka(disk: Disk, directory: string): boolean {
  const meta = readMetaProperties(disk, directory);
  if (meta === undefined) return false;
  return (
    disk.readFile(`${directory}/${META_PROPERTIES_FILE}`).toString('utf8') !== formatMetaProperties(meta)
  );
}

function isForeignPartition(
  disk: Disk,
  directory: string,
  name: string,
  state: ClusterState | undefined,
): boolean {
  const path = `${directory}/${name}`;
  const topicName = parsePartitionName(name)?.topic;
  if (topicName === undefined || !holdsPartition(disk, path)) return false;
  const topic = state?.topics.find((stored) => stored.name === topicName);
  // A power loss can leave `partition.metadata` empty.
  const id = readTopicId(disk, path) ?? topic?.id;
  if (id !== undefined && state?.deletedTopicIds.includes(id)) return false;
  if (topic === undefined || topic.id !== id) return true;
  // A broker found this topic on disk. Without records it is an ordinary folder, which earlier versions took for a partition.
  return topic.hasUnknownConfigs === true && hasRecords(disk, path);
}
