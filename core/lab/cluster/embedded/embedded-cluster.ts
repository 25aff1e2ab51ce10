import { requireNonNull } from '#core/base/assert.ts';
import { type Clock, sleep } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import { describeDiskError, findStorageError } from '#core/base/disk-error.ts';
import { describeError } from '#core/base/message.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { Broker } from '#core/broker/broker.ts';
import { BrokerCluster } from '#core/broker/broker-cluster.ts';
import type { BrokerNode } from '#core/broker/broker-node.ts';
import type { BrokerOptions } from '#core/broker/broker-options.ts';
import { INITIAL_LEADER_EPOCH } from '#core/broker/controller/partition-state.ts';
import { namesCollide } from '#core/broker/topics/topic-names.ts';
import { LOOPBACK_HOST } from '#core/config/broker/listeners.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import { captureLiveLogs } from '#core/snapshot/source/captured-logs.ts';
import { findPreparedTransactions } from '#core/snapshot/source/prepared-transactions.ts';
import { snapshotLiveLogs } from '#core/snapshot/source/snapshot-live-logs.ts';
import {
  type BrokerControl,
  type Cluster,
  type ClusterAdmin,
  type ClusterCapabilities,
  type ClusterFiles,
  type ClusterMetadata,
  requireRunningBroker,
} from '../cluster.ts';
import type { ClusterTransaction } from '../cluster-transaction.ts';

import { describeGroups } from './embedded-groups.ts';
import { createEmbeddedLogs } from './embedded-logs.ts';

const MARKER_POLL_MS = 5;
const MARKER_POLLS_MAX = 1_000;

interface CoordinatorState {
  readonly transactions: readonly ClusterTransaction[];
  readonly groups: ReturnType<ClusterMetadata['groups']>;
}

/** A cluster of one broker that runs in the lab's process. It has every capability. */
export class EmbeddedCluster implements Cluster {
  readonly bootstrap: string;
  readonly port: number;
  readonly clientPlatform: Cluster['clientPlatform'];
  readonly logs: Cluster['logs'];
  readonly faults: ClusterCapabilities['faults'];
  readonly brokerEvents: ClusterCapabilities['brokerEvents'];
  readonly #clock: Clock;
  readonly #disk: Disk;
  readonly #cluster: BrokerCluster;
  readonly #node: BrokerNode;
  /** The restart count at which `admin` created each topic, by topic ID. */
  readonly #createdAtRestart = new Map<string, number>();
  #stateAtStop: CoordinatorState | undefined;

  /**
   * Starts the broker.
   * @throws The error of `Broker.start` if the port is in use or the directory is unusable.
   */
  static async start(options: BrokerOptions & { readonly brokerCount?: number }): Promise<EmbeddedCluster> {
    return new EmbeddedCluster(await BrokerCluster.start(options), options);
  }

  private constructor(cluster: BrokerCluster, options: BrokerOptions) {
    this.#cluster = cluster;
    this.#node = requireNonNull(cluster.nodes[0], 'the broker');
    this.#node.onStopping = () => {
      this.#stateAtStop = { transactions: this.metadata.transactions(), groups: this.metadata.groups() };
    };
    const { broker } = this.#node;
    this.bootstrap = `${LOOPBACK_HOST}:${broker.port}`;
    this.port = broker.port;
    this.clientPlatform = options.platform;
    this.logs = createEmbeddedLogs(this.#node, options.platform.disk, options.directory);
    this.faults = broker.interceptor;
    this.brokerEvents = broker.interceptor;
    this.#disk = options.platform.disk;
    this.#clock = options.platform.clock;
  }

  /** The running broker. A restart replaces it, so its components must not be kept. @throws {LabError} BROKER_DOWN */
  get broker(): Broker {
    requireRunningBroker(this);
    return this.#latest;
  }

  get #latest(): Broker {
    return this.#node.broker;
  }

  /** The coordinators' state, saved before the broker stopped and unloaded them. Undefined while the broker is running. */
  get #lastKnown(): CoordinatorState | undefined {
    return this.#node.state === 'running' ? undefined : this.#stateAtStop;
  }

  readonly metadata: ClusterMetadata = {
    clusterId: () => this.#latest.clusterId,
    transactionVersion: () => this.#latest.transactionVersion,
    topics: () => this.#latest.metadata.topics(),
    topic: (name) => this.#latest.metadata.topic(name),
    partitions: (topic) =>
      Array.from(
        { length: this.metadata.topic(topic)?.partitionCount ?? 0 },
        (_, partition) => this.metadata.partition({ topic, partition }) ?? [],
      ).flat(),
    partition: (partition) => {
      const log = this.#latest.partitions.log(partition);
      if (log === undefined) return undefined;
      const {
        topicPartition,
        topicId,
        logStartOffset,
        lastStableOffset,
        highWatermark,
        logEndOffset,
        sizeBytes,
      } = log;
      return {
        topicPartition,
        topicId,
        leader: 1,
        leaderEpoch: log.leaderEpoch,
        replicas: [1],
        isr: [1],
        logStartOffset,
        lastStableOffset,
        highWatermark,
        logEndOffset,
        sizeBytes,
      };
    },
    isTopicNameTaken: (name) =>
      this.#latest.partitions.whenRemoved(name) !== undefined ||
      this.metadata.topics().some((topic) => namesCollide(topic.name.toLowerCase(), name.toLowerCase())),
    transactions: () => this.#lastKnown?.transactions ?? this.#latest.transactions.transactions(),
    transaction: (id) =>
      this.#lastKnown?.transactions.find(({ transactionalId }) => transactionalId === id) ??
      this.#latest.transactions.describe(id).transaction,
    findTransactionalId: (producerId) =>
      this.#lastKnown?.transactions.find((entry) => entry.producerId === producerId)?.transactionalId ??
      this.#latest.transactions.findTransactionalId(producerId),
    coordinatorPartition: (id) => this.#latest.transactions.partitionFor(id),
    groups: () => this.#lastKnown?.groups ?? describeGroups(this.#latest),
  };

  /** Calls the broker directly, so that the lab's housekeeping does not appear among the recorded requests. */
  readonly admin: ClusterAdmin = {
    validateTopic: async (name) => this.#latest.validateNewTopic(name),
    createTopic: async (topic) => {
      const created = this.broker.topicCreation.create(topic);
      this.#createdAtRestart.set(created.id, this.#node.restartCount);
      return created;
    },
    deleteTopics: async (names) => {
      const { metadata, controller } = this.broker;
      const deleted = names.flatMap((name) => metadata.topic(name) ?? []);
      controller.deleteTopics(names);
      for (const { id } of deleted) this.#createdAtRestart.delete(id);
      // Queued so that the broker cannot stop meanwhile, which would cancel the timers that this operation waits for.
      await this.#node.enqueue(() =>
        Promise.all(names.map((name) => this.broker.partitions.whenRemoved(name))),
      );
    },
    releaseTransactionalId: async (id) => {
      // The coordinator writes markers asynchronously, and an ID cannot expire before they are written.
      for (let poll = 0; poll < MARKER_POLLS_MAX; poll++) {
        this.broker.transactions.abortNow(id, 'admin');
        if (this.broker.transactions.expireNow(id) !== 'CONCURRENT_TRANSACTIONS') return;
        await sleep(this.#clock, MARKER_POLL_MS);
      }
    },
    listGroups: async () => this.broker.groups.list().groups.map(({ groupId }) => groupId),
    deleteGroups: async (ids) => {
      for (const id of ids) this.broker.groups.delete(id);
    },
  };

  readonly files: ClusterFiles = {
    capture: () => this.#node.whenReadable().then(() => captureLiveLogs(this.#latest.logs)),
    snapshot: async (partitionFilter) => {
      const { logs, transactions } = this.broker;
      const listPreparedTransactions = () =>
        findPreparedTransactions(
          transactions
            .transactions()
            .map((entry) => ({ ...entry, partitions: entry.partitions.map(partitionName) })),
        );
      const snapshot = await snapshotLiveLogs({
        disk: this.#disk,
        clock: this.#clock,
        logs,
        partitionFilter,
        listPreparedTransactions,
      });
      // Fail the export after a broker restart, because recovery may rebuild or delete the captured files.
      const assertUnchanged = (): void => {
        if (this.broker.logs !== logs)
          throw labError('SOURCE_CHANGED', labMessage('lab.brokerRestarted'), 'hint.exportAgain');
      };
      return { ...snapshot, assertUnchanged };
    },
    warnings: () => this.#latest.warnings,
    hasRecordsFromLaterRun: (topicId) => {
      const { restartCount } = this.#node;
      const ownRestarts = restartCount - (this.#createdAtRestart.get(topicId) ?? restartCount);
      return hasRecordsFromLaterRun(this.#latest, topicId, INITIAL_LEADER_EPOCH + ownRestarts);
    },
    readBatches: (partition, fromOffset) => {
      const log = this.#latest.partitions.log(partition);
      return log === undefined ? [] : [...log.batchesFrom(Math.max(fromOffset, log.logStartOffset))];
    },
  };

  readonly control: BrokerControl = {
    exposedAddresses: () => this.#latest.exposedAddresses,
    storageFailure: () => this.#latest.storageFailure,
    brokers: () => [{ nodeId: 1, port: this.port, state: this.#node.state }],
    pause: () => this.#node.pause(),
    resume: () => this.#node.resume(),
    state: () => this.#node.state,
    stop: (mode) => (mode === 'clean' ? this.#node.stop() : this.#node.kill()),
    start: () => this.#node.start().catch(throwStartFailure),
    setTransactionVersion: (version) => {
      this.broker.transactionVersion = version;
    },
    skipToTimeout: (transactionalId) => {
      const error = this.broker.transactions.abortNow(transactionalId, 'timeout');
      if (error === 'NONE') return;
      throw labError(
        'NOT_ABORTED',
        labMessage('lab.abortFailed', { transactionalId, error }),
        'hint.checkDisk',
      );
    },
  };

  close(): Promise<void> {
    return this.#cluster.close();
  }
}

function throwStartFailure(error: unknown): never {
  const cause = findStorageError(error);
  if (cause !== undefined)
    throw labError('BROKER_DOWN', labMessage('lab.brokerStartFailed', { reason: describeDiskError(cause) }));
  throw labError(
    'BROKER_DOWN',
    labMessage('lab.brokerStartFailed', { reason: describeError(error) }),
    'hint.freeBrokerPort',
  );
}

/**
 * Returns true if a topic has data batches with a leader epoch above `lastOwnEpoch`. Every broker start bumps the leader
 * epochs, so these were written after the lab that created the topic had exited.
 */
function hasRecordsFromLaterRun(broker: Broker, topicId: string, lastOwnEpoch: number): boolean {
  const logs = [...broker.logs.partitions()].filter((log) => log.topicId === topicId);
  const topicEpoch = Math.max(...logs.map(({ leaderEpoch }) => leaderEpoch));
  return logs.some((log) => {
    // A partition with a lower leader epoch than the others was added after a broker restart, so all its records count.
    const firstRunEndOffset =
      log.leaderEpoch < topicEpoch ? 0 : log.endOffsetForEpoch(lastOwnEpoch).endOffset;
    const fromOffset = Math.max(firstRunEndOffset, log.logStartOffset);
    if (fromOffset >= log.logEndOffset) return false;
    for (const batch of log.batchesFrom(fromOffset)) if (!batch.isControl) return true;
    return false;
  });
}
