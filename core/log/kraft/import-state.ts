/** Derives the cluster state of a log directory that Kafka wrote, so that this broker's defaults do not override its settings. */

import type { Disk } from '#core/base/disk.ts';
import { getOwn } from '#core/base/get-own.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import { BROKER_CONFIG } from '#core/config/broker/broker-config.ts';
import { GROUP_CONFIG } from '#core/config/broker/group-config.ts';
import { TOPIC_CONFIG } from '#core/config/broker/topic-config.ts';
import { type ConfigTable, parseConfig } from '#core/config/definition/config-def.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import { readTopicId } from '#core/format/partition-metadata.ts';
import {
  type ClusterState,
  EMPTY_CLUSTER_STATE,
  NO_LEADER_EPOCH,
  type StoredTopic,
} from '../directory/cluster-file.ts';
import { readMetaProperties } from '../directory/meta-properties.ts';
import { holdsPartition } from '../directory/partition-directory.ts';
import { type MetadataImage, readKraftMetadata } from './metadata-log.ts';

/** Kafka writes no record for a feature at level 0. */
const DISABLED_FEATURES = {
  'transaction.version': 0,
  'group.version': 0,
  'eligible.leader.replicas.version': 0,
};

/** A directory's cluster state, with one warning for each part of its metadata that could not be used. */
export interface ImportedState {
  readonly state: ClusterState;
  readonly warnings: readonly string[];
}

/**
 * Combines the state stored in `fencepost.json`, if any, with the directory's KRaft metadata, without writing to disk.
 * The stored state takes precedence unless Kafka has appended metadata since the last import.
 * @throws On an I/O error while reading the directory.
 */
export async function importClusterState(
  disk: Disk,
  directory: string,
  { stored, task }: { readonly stored: ClusterState | undefined; readonly task: YieldingTask },
): Promise<ImportedState> {
  const partitions = listPartitionDirectories(disk, directory);
  const base = stored ?? { ...EMPTY_CLUSTER_STATE, hasUnknownDefaults: partitions.size > 0 };
  const { image, endOffset, failure } = await readKraftMetadata(disk, directory, task);
  const warnings = failure === undefined ? [] : [`cannot read Kafka's cluster metadata (${failure})`];
  const isComplete = failure === undefined && endOffset > 0;
  if (stored !== undefined && !(isComplete && endOffset !== stored.importedMetadataOffset))
    return { state: stored, warnings };

  const topics = new Map(
    base.topics.filter(({ name }) => partitions.has(name)).map((topic) => [topic.name, topic]),
  );
  for (const [id, { name, partitionCount }] of image.topics) {
    const leaderEpochs = Array.from(
      { length: partitionCount },
      (_, i) => topics.get(name)?.leaderEpochs[i] ?? NO_LEADER_EPOCH,
    );
    // Skip the topic if a partition directory has another topic ID. That directory belongs to an earlier topic with the
    // same name, whose configs are no longer in the metadata.
    const isLocal = partitions.get(name)?.every(({ path }) => (readTopicId(disk, path) ?? id) === id);
    if (isLocal) topics.set(name, { name, id, leaderEpochs, configs: {}, hasUnknownConfigs: true });
    await task.yieldIfDue();
  }
  const state: ClusterState = {
    ...base,
    ...importFeatures(image, base),
    nextProducerId: Math.max(base.nextProducerId, image.nextProducerId),
    topics: [...topics.values()],
  };
  // Import configs only from complete metadata, because an unread record may have extended a retention limit.
  if (!isComplete) return { state, warnings };
  return importConfigs(
    image,
    { ...state, hasUnknownDefaults: true, importedMetadataOffset: endOffset },
    readMetaProperties(disk, directory)?.nodeId,
  );
}

function listPartitionDirectories(disk: Disk, directory: string) {
  const entries = disk.stat(directory)?.isDirectory === true ? disk.list(directory) : [];
  const partitions = entries.flatMap(({ name, isDirectory }) => {
    const partition = isDirectory ? parsePartitionName(name) : undefined;
    const path = `${directory}/${name}`;
    return partition !== undefined && holdsPartition(disk, path) ? [{ topic: partition.topic, path }] : [];
  });
  return Map.groupBy(partitions, ({ topic }) => topic);
}

function importFeatures(image: MetadataImage, base: ClusterState): Partial<ClusterState> {
  if (image.featureLevels.size === 0) return {};
  const { 'transaction.version': transactionVersion, ...featureLevels } = {
    ...DISABLED_FEATURES,
    ...Object.fromEntries(image.featureLevels),
  };
  return { transactionVersion, featureLevels, featuresEpoch: base.featuresEpoch + 1 };
}

function importConfigs(image: MetadataImage, state: ClusterState, nodeId: number | undefined): ImportedState {
  const tables = { topic: TOPIC_CONFIG, broker: BROKER_CONFIG, group: GROUP_CONFIG };
  const warnings: string[] = [];
  const select = (type: keyof typeof tables, name: string): StoredTopic['configs'] =>
    selectSupported(image.getConfigs(type).get(name) ?? [], tables[type], (error) =>
      warnings.push(`ignoring a setting of ${type} ${name || 'defaults'}: ${error.message}`),
    );
  return {
    state: {
      ...state,
      topics: state.topics.map((topic) => {
        const { name, id, leaderEpochs } = topic;
        return image.topics.has(id) ? { name, id, leaderEpochs, configs: select('topic', name) } : topic;
      }),
      brokerConfigs: nodeId === undefined ? {} : select('broker', String(nodeId)),
      brokerDefaultConfigs: select('broker', ''),
      groupConfigs: [...image.getConfigs('group').keys()]
        .map((groupId) => ({ groupId, configs: select('group', groupId) }))
        .filter(({ configs }) => Object.keys(configs).length > 0),
    },
    warnings,
  };
}

/**
 * Drops unsupported config keys, including passwords that must not be exported, and values that only older Kafka
 * versions allow.
 */
function selectSupported(
  configs: Iterable<readonly [string, string]>,
  table: ConfigTable,
  onInvalid: (error: ConfigException) => void,
): StoredTopic['configs'] {
  const supported: { [key: string]: string } = {};
  for (const [key, value] of configs) {
    const definition = getOwn(table, key);
    if (definition === undefined) continue;
    try {
      parseConfig({ [key]: definition }, { [key]: value });
      supported[key] = value;
    } catch (error) {
      if (!(error instanceof ConfigException)) throw error;
      onInvalid(error);
    }
  }
  return supported;
}
