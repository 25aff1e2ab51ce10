/**
 * `fencepost.json`, the controller's counterpart of Kafka's metadata log: topics, finalized features, dynamic configuration and the
 * next producer ID block. Every change replaces the file atomically before it is acknowledged.
 */

import type { Disk } from '#core/base/disk.ts';
import { readSmallFile } from '#core/base/read-small-file.ts';
import { type StoredContents, StoredFormat } from '#core/base/stored-format.ts';
import { isPathSafeTopic } from '#core/base/topic-partition.ts';
import { directoryMessage } from './directory-messages.ts';
import { LogDirectoryError } from './log-directory-error.ts';

/** Name of the file in the data directory. Kafka ignores it. */
export const CLUSTER_FILE = 'fencepost.json';
/** Name of the state's copy in the folder of each of several brokers. Only exports read it. */
export const CLUSTER_COPY_FILE = 'fencepost-cluster.json';
const FILE_VERSION = 1;
const CLUSTER_FORMAT = new StoredFormat(upgradeToRevision2);
/** Limits the memory that a few bytes of an untrusted file can demand. */
const UPGRADED_PARTITIONS_MAX = 100_000;

/** The stored leader epoch of a partition that this broker has never led. */
export const NO_LEADER_EPOCH = -1;

/** The leader of a partition that has none. */
export const NO_LEADER = -1;

/**
 * The replicas and leadership of a partition. Brokers are given by node ID.
 * @see Kafka's `PartitionRegistration`
 */
export interface StoredPartition {
  /** The first replica is the preferred leader. */
  readonly replicas: readonly number[];
  readonly leader: number;
  readonly isr: readonly number[];
  /** The eligible leader replicas: those outside the ISR that have every record below the high watermark (KIP-966). */
  readonly elr: readonly number[];
  /** The previous leader while the partition has none, otherwise `NO_LEADER`. */
  readonly lastKnownLeader: number;
  /** Incremented on every change. */
  readonly partitionEpoch: number;
}

/** A member of a cluster with several brokers, and its raw dynamic per-broker configs. */
export interface StoredBroker {
  readonly nodeId: number;
  readonly configs: { readonly [key: string]: string };
}

export interface StoredTopic {
  readonly name: string;
  readonly id: string;
  /** Epoch ms. Absent if another broker, or a version before 0.10.0, created the topic. */
  readonly createdAtMs?: number | undefined;
  /** How many DeleteRecords requests were applied to it. Its log start offsets cannot tell them from retention. */
  readonly deletionCount?: number | undefined;
  /** The leader epoch of each partition, incremented whenever its leader changes or restarts. */
  readonly leaderEpochs: readonly number[];
  /** Parallel to `leaderEpochs`. Absent with one broker, which leads every partition. */
  readonly partitions?: readonly StoredPartition[];
  /** Raw topic-level config overrides. */
  readonly configs: { readonly [key: string]: string };
  /** Set if the topic was found on disk without its configuration. Cleared when it is reconfigured. */
  readonly hasUnknownConfigs?: true;
}

/** The raw config overrides of one group. */
export interface StoredGroup {
  readonly groupId: string;
  readonly configs: { readonly [key: string]: string };
}

export interface ClusterState {
  /** Undefined with one broker, whose `meta.properties` has the cluster ID and node ID. */
  readonly members: { readonly clusterId: string; readonly brokers: readonly StoredBroker[] } | undefined;
  /** The Kafka release that the brokers emulate, such as `2.x`. Releases up to 0.9.0 did not record it. */
  readonly profile: string | undefined;
  /** Finalized level of `transaction.version`, or undefined if it has not been set yet. */
  readonly transactionVersion: number | undefined;
  /** Finalized levels of the other features, if they were updated. */
  readonly featureLevels: { readonly [name: string]: number };
  /** Incremented on every feature update so that clients can detect it. */
  readonly featuresEpoch: number;
  /** The first producer ID of the next unallocated block. */
  readonly nextProducerId: number;
  readonly topics: readonly StoredTopic[];
  /** IDs of topics whose deletion has not completed. */
  readonly deletedTopicIds: readonly string[];
  /** Raw dynamic per-broker configs. With several brokers, they are stored in `members`. */
  readonly brokerConfigs: { readonly [key: string]: string };
  /** Raw dynamic cluster-wide default configs. */
  readonly brokerDefaultConfigs: { readonly [key: string]: string };
  /** The groups that have config overrides. */
  readonly groupConfigs: readonly StoredGroup[];
  /** True if the logs come from another broker, whose static configuration (`server.properties`) is not recorded. */
  readonly hasUnknownDefaults: boolean;
  /** End offset of Kafka's metadata log when it was last imported. */
  readonly importedMetadataOffset: number | undefined;
}

/** The state of a new data directory. */
export const EMPTY_CLUSTER_STATE: ClusterState = {
  members: undefined,
  profile: undefined,
  transactionVersion: undefined,
  featureLevels: {},
  featuresEpoch: 1,
  nextProducerId: 0,
  topics: [],
  deletedTopicIds: [],
  brokerConfigs: {},
  brokerDefaultConfigs: {},
  groupConfigs: [],
  hasUnknownDefaults: false,
  importedMetadataOffset: undefined,
};

/**
 * Returns the state stored in a data directory, or undefined if it has no cluster file.
 * @throws {LogDirectoryError} If the file is malformed.
 */
export function readClusterState(
  disk: Disk,
  directory: string,
  name = CLUSTER_FILE,
): ClusterState | undefined {
  const path = `${directory}/${name}`;
  return disk.exists(path) ? parseClusterState(path, readSmallFile(disk, path)) : undefined;
}

/** Read and write access to the cluster state. */
export type ClusterStore = Pick<ClusterFile, 'state' | 'update'>;

/** The current cluster state and its file. Nothing is written before the first update. */
export class ClusterFile {
  readonly #disk: Disk;
  readonly #path: string;
  #state: ClusterState;

  constructor(disk: Disk, directory: string, state = EMPTY_CLUSTER_STATE) {
    this.#disk = disk;
    this.#path = `${directory}/${CLUSTER_FILE}`;
    this.#state = state;
  }

  get state(): ClusterState {
    return this.#state;
  }

  /**
   * Applies and persists a change.
   * @throws On an I/O error. The state is unchanged in that case.
   */
  update(change: Partial<ClusterState>): void {
    const next = { ...this.#state, ...change };
    this.#disk.replace(this.#path, formatClusterState(next));
    this.#state = next;
  }
}

/** Returns the contents of the cluster file: JSON with one topic per line. */
export function formatClusterState({ topics, ...rest }: ClusterState): string {
  const head = JSON.stringify(
    { version: FILE_VERSION, revision: CLUSTER_FORMAT.revision, ...rest },
    null,
    1,
  ).slice(0, -2);
  const lines = topics.map((topic) => `  ${JSON.stringify(topic)}`);
  return `${head},\n "topics": [\n${lines.join(',\n')}\n ]\n}\n`;
}

/**
 * Parses the contents of a cluster file.
 * @throws {LogDirectoryError} If they are malformed, or a topic's name could lead outside the data directory.
 * @throws {NewerRevisionError}
 */
export function parseClusterState(path: string, bytes: Buffer): ClusterState {
  let parsed: unknown;
  try {
    parsed = JSON.parse(bytes.toString('utf8'));
  } catch (cause) {
    throw new LogDirectoryError('unreadable', directoryMessage('directory.invalidJson', { path }), { cause });
  }
  const value: Partial<ClusterState> & { readonly version?: number } =
    CLUSTER_FORMAT.upgrade(path, parsed) ?? {};
  const isValid =
    value.version === FILE_VERSION &&
    typeof (value.profile ?? '') === 'string' &&
    isNonNegativeInteger(value.featuresEpoch) &&
    isNonNegativeInteger(value.nextProducerId) &&
    Array.isArray(value.topics) &&
    value.topics.every(isStoredTopic) &&
    Array.isArray(value.deletedTopicIds ?? []) &&
    hasValidMembers(value) &&
    (value.groupConfigs === undefined ||
      (Array.isArray(value.groupConfigs) && value.groupConfigs.every(isStoredGroup)));
  if (!isValid)
    throw new LogDirectoryError('unreadable', directoryMessage('directory.unknownFormat', { path }));
  const topic = value.topics?.find(({ name }) => !isPathSafeTopic(name))?.name;
  if (topic !== undefined)
    throw new LogDirectoryError(
      'unreadable',
      directoryMessage('directory.unsafeTopic', { path, topic: JSON.stringify(topic) }),
    );
  // Older files lack `hasUnknownDefaults`. Default it to true, because their logs may come from an export or from
  // Kafka.
  return { ...EMPTY_CLUSTER_STATE, hasUnknownDefaults: true, ...pickKnownFields(value) };
}

/** The earliest files have each topic's partition count instead of its leader epochs. */
function upgradeToRevision2({ topics, ...contents }: StoredContents): StoredContents {
  let partitionsLeft = UPGRADED_PARTITIONS_MAX;
  const upgrade = (stored: StoredContents | null) => {
    const { partitions: count, ...topic } = stored ?? {};
    if (!isNonNegativeInteger(count) || count > partitionsLeft) return stored;
    partitionsLeft -= count;
    return { leaderEpochs: new Array(count).fill(NO_LEADER_EPOCH), ...topic };
  };
  return { ...contents, topics: Array.isArray(topics) ? topics.map(upgrade) : topics };
}

/** Returns only the known, defined fields. */
function pickKnownFields(value: Partial<ClusterState>): Partial<ClusterState> {
  const known = Object.keys(EMPTY_CLUSTER_STATE) as (keyof ClusterState)[];
  return Object.fromEntries(
    known.filter((key) => value[key] !== undefined).map((key) => [key, value[key]]),
  ) as Partial<ClusterState>;
}

function isNonNegativeInteger(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
}

function hasValidMembers({ members, topics = [] }: Partial<ClusterState>): boolean {
  if (members === undefined) return true;
  return (
    typeof members?.clusterId === 'string' &&
    Array.isArray(members.brokers) &&
    members.brokers.every((broker, i) => broker?.nodeId === i + 1 && typeof broker.configs === 'object') &&
    topics.every(
      ({ partitions, leaderEpochs }) =>
        Array.isArray(partitions) &&
        partitions.length === leaderEpochs.length &&
        partitions.every(isStoredPartition),
    )
  );
}

function isStoredPartition(partition: unknown): boolean {
  const { replicas, isr, elr, leader, lastKnownLeader, partitionEpoch } = (partition ??
    {}) as Partial<StoredPartition>;
  return (
    [replicas, isr, elr].every((nodeIds) => Array.isArray(nodeIds) && nodeIds.every(Number.isInteger)) &&
    [leader, lastKnownLeader, partitionEpoch].every(Number.isInteger)
  );
}

function isStoredGroup(group: unknown): boolean {
  const { groupId, configs } = (group ?? {}) as Partial<StoredGroup>;
  return typeof groupId === 'string' && typeof configs === 'object' && configs !== null;
}

function isStoredTopic(topic: unknown): boolean {
  const {
    name,
    id,
    createdAtMs = 0,
    deletionCount = 0,
    leaderEpochs,
    configs,
  } = (topic ?? {}) as Partial<StoredTopic>;
  return (
    typeof name === 'string' &&
    typeof id === 'string' &&
    Number.isSafeInteger(createdAtMs) &&
    isNonNegativeInteger(deletionCount) &&
    Array.isArray(leaderEpochs) &&
    leaderEpochs.every((epoch) => epoch === NO_LEADER_EPOCH || isNonNegativeInteger(epoch)) &&
    typeof configs === 'object' &&
    configs !== null
  );
}
