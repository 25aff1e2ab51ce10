import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { ClientPlatform } from '#core/client/client-platform.ts';
import type { LogCleanup } from '#core/events/cleanup-fields.ts';
import type { SilentMember } from '#core/events/cluster-fields.ts';
import type { ClusterTransaction } from '#core/lab-api/cluster-transaction.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { GroupView } from '#core/lab-api/views/group-views.ts';
import type {
  BrokerState,
  BrokerView,
  LabFailure,
  LabView,
  TransactionVersion,
} from '#core/lab-api/views/lab-views.ts';
import type { Interceptor } from '#core/protocol/interceptor.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { TopicNameResolver } from '#core/protocol/request-resources.ts';
import type { LogFetcher } from '#core/snapshot/fetch/log-fetcher.ts';
import type { CapturedLogs } from '#core/snapshot/source/captured-logs.ts';
import type { LogSnapshot, PartitionFilter } from '#core/snapshot/source/log-snapshot.ts';
import type { ClusterLogs } from './logs/log-source.ts';

/**
 * The Kafka cluster that the lab runs against. Its members stay valid across broker restarts, so callers may keep references to
 * them.
 */
export interface Cluster extends Partial<ClusterCapabilities> {
  /** The value of `bootstrap.servers`. */
  readonly bootstrap: string;
  /** The advertised `host:port` of every broker, if there can be several. */
  readonly brokerAddresses?: readonly string[];
  /** The Kafka release that embedded brokers emulate. */
  readonly profile?: LabView['profile'];
  /** The port of the bootstrap broker. */
  readonly port: number;
  /** The platform for every client of this cluster. It carries the credentials and enforces a read-only connection. */
  readonly clientPlatform: ClientPlatform;
  readonly metadata: ClusterMetadata;
  /** The reason why some of `metadata` is out of date, if it is. */
  readonly failure?: LabFailure | null;
  readonly admin: ClusterAdmin;
  readonly logs: ClusterLogs;
  /** Updates `metadata` now, as far as the brokers respond. Absent if it is always current. */
  refresh?(): Promise<void>;
  /** Downloads logs with Fetch requests. Present if the `files` capability is missing. */
  readonly fetcher?: LogFetcher;
  /** Releases the cluster. Embedded brokers stop without a failover, by default cleanly. Idempotent. */
  close(mode?: 'clean' | 'crash'): Promise<void>;
}

/** Features that the Kafka protocol does not offer. Use `requireCapability` where one is essential. */
export interface ClusterCapabilities {
  readonly files: ClusterFiles;
  /** Hooks that hold, delay, replace or drop requests and responses. */
  readonly faults: Pick<Interceptor, 'onRequest' | 'onResponse' | 'isolateMarkers'>;
  /** Observers of every client's requests. With this capability, the broker also publishes its events on the lab's bus. */
  readonly brokerEvents: Pick<Interceptor, 'observe' | 'observeArrival' | 'setClientAlias'>;
  readonly control: BrokerControl;
}

/**
 * The last known state of the cluster, like a Kafka client's metadata cache. Reads are synchronous so that a view matches the
 * event sequence number it is sent with. They reflect every completed `ClusterAdmin` call.
 */
export interface ClusterMetadata {
  clusterId(): string;
  /** Returns the finalized level of `transaction.version`. */
  transactionVersion(): TransactionVersion;
  /** Returns all topics, including internal ones. */
  topics(): readonly ClusterTopic[];
  topic(name: string): ClusterTopic | undefined;
  /** Returns the partitions of a topic in order, without those that are still being created. */
  partitions(topic: string): readonly ClusterPartition[];
  partition(partition: TopicPartition): ClusterPartition | undefined;
  /** Returns true if a name collides, ignoring case, with a topic that exists or is still being deleted. */
  isTopicNameTaken(name: string): boolean;
  transactions(): readonly ClusterTransaction[];
  transaction(transactionalId: string): ClusterTransaction | undefined;
  /** Returns the transactional ID that uses or used a producer ID. */
  findTransactionalId(producerId: number): string | undefined;
  /** Returns the `__transaction_state` partition that owns a transactional ID. */
  coordinatorPartition(transactionalId: string): number;
  /** Returns the consumer groups with their members and offsets, sorted by group ID. */
  groups(): readonly GroupView[];
  /** Returns true if some broker has never listed its transactions or groups, because it is unreachable or lacks the API. */
  isIncomplete?(part: 'transactions' | 'groups'): boolean;
  /** Returns false if a broker lacks the API that lists transactions. */
  canListTransactions?(): boolean;
}

/** Operations that every Kafka cluster offers through its admin API. */
export interface ClusterAdmin {
  /** Returns the error message that CreateTopics would return for a name, or undefined if the topic can be created. */
  validateTopic(name: string): Promise<string | undefined>;
  /** Creates a topic. The caller must pass a valid, unused name and valid configs. */
  createTopic(topic: TopicSpec): Promise<ClusterTopic>;
  /** Deletes those of the topics that exist, and resolves when their names can be reused. */
  deleteTopics(names: readonly string[]): Promise<void>;
  /** Returns a topic's effective `min.insync.replicas`. */
  getMinInSyncReplicas(topic: string): Promise<number>;
  /** Returns a setting of one broker. Absent on embedded brokers, which fit their internal topics to the size of the cluster. */
  getBrokerConfig?(key: string): Promise<string | null>;
  /** Aborts an ID's transaction if `metadata` shows it as open. Also expires the ID, if the cluster allows that and `keepsId` is not set. */
  releaseTransactionalId(transactionalId: string, options?: { readonly keepsId: boolean }): Promise<void>;
  listGroups(): Promise<readonly string[]>;
  /** Deletes those of the groups that have no members. */
  deleteGroups(groupIds: readonly string[]): Promise<void>;
}

/** Access to the broker's data directory. */
export interface ClusterFiles {
  /** Records the current end of every log, and keeps the segments until the result is released. */
  capture(): Promise<CapturedLogs>;
  /** Like `capture`, but returns every file that a broker needs to start on the selected partitions. */
  snapshot(partitionFilter: PartitionFilter): Promise<LogSnapshot>;
  /** Frees the space of deleted topics and segments now, instead of after `file.delete.delay.ms`. */
  removeDeleted(): Promise<void>;
  /**
   * Returns true if a topic has records that were written after the lab session that created it had ended.
   * @param leaderEpochs The last leader epoch in which that session could write, by partition.
   */
  hasRecordsFromLaterRun(topicId: string, leaderEpochs: readonly number[]): boolean;
  /** Returns a partition's stored batches from an offset on. Does not yield, so it suits only short ranges. */
  readBatches(partition: TopicPartition, fromOffset: number): readonly RecordBatch[];
}

/** Direct control over the brokers and their timers. */
export interface BrokerControl {
  /** Returns the brokers in order of node ID. */
  brokers(): readonly BrokerView[];
  /** Returns the log end offset of one broker's replica, also while it is down, or undefined if it has none. */
  findLogEndOffset(nodeId: number, partition: TopicPartition): number | undefined;
  /** Returns a topic's effective `min.insync.replicas`. */
  getMinIsr(topic: string): number;
  /**
   * Returns the effective configs of a topic with these overrides, as text.
   * @throws {ConfigException} If the broker would reject the overrides.
   */
  resolveTopicConfigs(overrides: TopicSpec['overrides']): TopicSpec['overrides'];
  /** Replaces a topic's overrides. The caller must validate them. @throws {LabError} BROKER_DOWN */
  configureTopic(topic: string, overrides: TopicSpec['overrides']): void;
  /** Returns `running` if any broker is running, and otherwise the state of the first. */
  state(): BrokerState;
  /** Returns the broker's addresses that other machines can reach without authentication. */
  exposedAddresses(): readonly string[];
  storageFailure(): LabView['storageFailure'];
  /**
   * Shuts one broker or all of them down, cleanly or by a crash. `metadata` and `logs` keep the last state of whatever has no leader,
   * and operations that need a running broker throw BROKER_DOWN.
   */
  stop(mode: 'clean' | 'crash', nodeId?: number): Promise<void>;
  /**
   * Starts one broker or all of them on their previous ports. A paused broker is resumed.
   * @throws {LabError} BROKER_DOWN if the port or the directory is no longer available.
   */
  start(nodeId?: number): Promise<void>;
  /** Suspends a running broker as SIGSTOP would: its connections stay open, but it handles no requests and runs no timers. */
  pause(nodeId: number): Promise<void>;
  resume(nodeId: number): Promise<void>;
  /** @throws {LabError} BAD_INPUT if the emulated release lacks that version. */
  setTransactionVersion(version: TransactionVersion): void;
  /**
   * Times out the open transaction of one transactional ID now; does nothing if it has already ended. Markers follow asynchronously.
   * @throws {LabError} NOT_ABORTED if the coordinator cannot write its decision.
   */
  skipToTimeout(transactionalId: string): void;
  /** Returns the timeout that removes a group member if it sends nothing more. Undefined unless its coordinator is running. */
  findSession(
    groupId: string,
    memberId: string,
  ): (Omit<SilentMember, 'memberId'> & { readonly session?: Omit<SilentMember, 'memberId'> }) | undefined;
  /** Lets a group member's session timeout elapse now. The member is removed asynchronously. */
  skipToSessionTimeout(groupId: string, memberId: string): void;
  /**
   * Rolls a new active segment on every running replica. Returns false, and rolls none, if the leader's is empty.
   * @throws {LabError} NO_SUCH_PARTITION, or BROKER_DOWN if the leader is not running.
   */
  rollSegment(partition: TopicPartition): boolean;
  /**
   * Applies the topic's `cleanup.policy` on every running replica now, and returns the leader's result. Only the timers are
   * skipped: every other rule of compaction and retention holds.
   * @throws {LabError} NO_SUCH_PARTITION, or BROKER_DOWN if the leader is not running.
   */
  cleanLog(partition: TopicPartition): Promise<LogCleanup>;
}

/** The parameters of a topic to create. */
export interface TopicSpec {
  readonly name: string;
  readonly partitions: number;
  /** Defaults to the cluster's `default.replication.factor`. */
  readonly replicationFactor?: number | undefined;
  /** The replicas of each partition, with the preferred leader first. Only embedded brokers accept an assignment. */
  readonly replicas?: readonly (readonly number[])[] | undefined;
  /** Topic-level configs. */
  readonly overrides: { readonly [key: string]: string };
}

/** An existing topic. */
export interface ClusterTopic {
  readonly name: string;
  readonly id: string;
  /** Epoch ms, if it is known. */
  readonly createdAtMs?: number | undefined;
  /** How many DeleteRecords requests were applied to it. Absent if there were none, or on a remote cluster. */
  readonly deletionCount?: number | undefined;
  readonly partitionCount: number;
  /** Absent on a remote cluster, whose topic configs are not polled. */
  readonly overrides?: TopicSpec['overrides'];
  readonly isInternal: boolean;
}

/** The replicas, offsets and size of a partition at one point in time. */
export interface ClusterPartition {
  readonly topicPartition: TopicPartition;
  readonly topicId: string;
  /** The node ID of the leader. If it is −1, the partition is offline and the offsets are the last known ones. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly logStartOffset: number;
  readonly lastStableOffset: number;
  readonly highWatermark: number;
  readonly logEndOffset: number;
  /** −1 if unknown. */
  readonly sizeBytes: number;
}

/**
 * Returns an optional capability of a cluster.
 * @throws {LabError} MISSING_CAPABILITY
 */
export function requireCapability<Name extends keyof ClusterCapabilities>(
  cluster: Cluster,
  name: Name,
): NonNullable<Cluster[Name]> {
  const capability = cluster[name];
  if (capability !== undefined) return capability;
  throw labError(
    'MISSING_CAPABILITY',
    labMessage('lab.missingCapability', { bootstrap: cluster.bootstrap, capability: name }),
    'hint.useEmbeddedBroker',
  );
}

/**
 * Returns `bootstrap.servers` for a new client, which must be able to start after the bootstrap broker has failed. Paused brokers
 * are omitted while another one is running, because they accept connections but do not respond.
 */
export function getClientBootstrap(cluster: Cluster): string {
  const { bootstrap, brokerAddresses = [] } = cluster;
  const addresses = [...new Set([...bootstrap.split(/\s*,\s*/), ...brokerAddresses])];
  const omitted = isBrokerRunning(cluster) ? listPausedBrokers(cluster) : [];
  return addresses.filter((address) => !omitted.some(({ port }) => address.endsWith(`:${port}`))).join(',');
}

/** Returns the embedded brokers that are paused. */
export function listPausedBrokers({ control }: Cluster): readonly BrokerView[] {
  return control?.brokers().filter(({ state }) => state === 'paused') ?? [];
}

/** Returns false while every embedded broker is paused or down. */
export function isBrokerRunning({ control }: Pick<Cluster, 'control'>): boolean {
  return control === undefined || control.state() === 'running';
}

/** Throws at once while no broker is running, so that no client has to time out. @throws {LabError} BROKER_DOWN */
export function requireRunningBroker(cluster: Cluster): void {
  if (!isBrokerRunning(cluster))
    throw labError('BROKER_DOWN', labMessage('lab.brokerDown'), 'hint.startBroker');
}

/** Returns a resolver for the IDs of a cluster's current topics. */
export function createTopicResolver(cluster: Cluster): TopicNameResolver {
  return { findName: (topicId) => cluster.metadata.topics().find(({ id }) => id === topicId)?.name };
}
