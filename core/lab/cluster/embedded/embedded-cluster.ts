import { type Clock, sleep } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { Broker, HOST } from '#core/broker/broker.ts';
import type { BrokerOptions } from '#core/broker/broker-options.ts';
import { INITIAL_LEADER_EPOCH } from '#core/broker/topics/catalog-recovery.ts';
import { namesCollide } from '#core/broker/topics/topic-names.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import { captureLiveLogs } from '#core/snapshot/source/captured-logs.ts';
import { findPreparedTransactions } from '#core/snapshot/source/prepared-transactions.ts';
import { snapshotLiveLogs } from '#core/snapshot/source/snapshot-live-logs.ts';
import type {
  BrokerControl,
  Cluster,
  ClusterAdmin,
  ClusterCapabilities,
  ClusterFiles,
  ClusterMetadata,
} from '../cluster.ts';
import { describeGroups } from './embedded-groups.ts';
import { createEmbeddedLogs } from './embedded-logs.ts';

const MARKER_POLL_MS = 5;
const MARKER_POLLS_MAX = 1_000;

/** A cluster of one broker that runs in the lab's process. It has every capability. */
export class EmbeddedCluster implements Cluster {
  /** Members look the broker up on every call and never keep its components. */
  readonly broker: Broker;
  readonly bootstrap: string;
  readonly port: number;
  readonly logs: Cluster['logs'];
  readonly faults: ClusterCapabilities['faults'];
  readonly brokerEvents: ClusterCapabilities['brokerEvents'];
  readonly #clock: Clock;
  readonly #disk: Disk;

  /**
   * Starts the broker.
   * @throws The error of `Broker.start` if the port is in use or the directory is unusable.
   */
  static async start(options: BrokerOptions): Promise<EmbeddedCluster> {
    return new EmbeddedCluster(await Broker.start(options), options);
  }

  private constructor(broker: Broker, options: BrokerOptions) {
    this.broker = broker;
    this.bootstrap = `${HOST}:${broker.port}`;
    this.port = broker.port;
    this.logs = createEmbeddedLogs(() => this.broker, options.platform.disk, options.directory);
    this.faults = broker.interceptor;
    this.brokerEvents = broker.interceptor;
    this.#disk = options.platform.disk;
    this.#clock = options.platform.clock;
  }

  readonly metadata: ClusterMetadata = {
    clusterId: () => this.broker.clusterId,
    transactionVersion: () => this.broker.transactionVersion,
    topics: () => [...this.broker.topics.all()],
    topic: (name) => this.broker.topics.get(name),
    partitions: (topic) =>
      Array.from(
        { length: this.metadata.topic(topic)?.partitionCount ?? 0 },
        (_, partition) => this.metadata.partition({ topic, partition }) ?? [],
      ).flat(),
    partition: (partition) => {
      const log = this.broker.topics.log(partition);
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
        logStartOffset,
        lastStableOffset,
        highWatermark,
        logEndOffset,
        sizeBytes,
      };
    },
    isTopicNameTaken: (name) =>
      this.broker.topics.whenRemoved(name) !== undefined ||
      this.metadata.topics().some((topic) => namesCollide(topic.name.toLowerCase(), name.toLowerCase())),
    transactions: () => this.broker.transactions.transactions(),
    transaction: (id) => this.broker.transactions.describe(id).transaction,
    findTransactionalId: (producerId) => this.broker.transactions.findTransactionalId(producerId),
    coordinatorPartition: (id) => this.broker.transactions.partitionFor(id),
    groups: () => describeGroups(this.broker),
  };

  /** Calls the broker directly, so that the lab's housekeeping does not appear among the recorded requests. */
  readonly admin: ClusterAdmin = {
    validateTopic: async (name) => this.broker.validateNewTopic(name),
    createTopic: async (topic) => this.broker.topics.create(topic),
    deleteTopics: async (names) => {
      const { topics } = this.broker;
      topics.deleteAll(names.flatMap((name) => topics.get(name) ?? []));
      await Promise.all(names.map((name) => topics.whenRemoved(name)));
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
    capture: () => captureLiveLogs(this.broker.logs),
    snapshot: (selects) => {
      const { logs, transactions } = this.broker;
      const decided = () =>
        findPreparedTransactions(
          transactions
            .transactions()
            .map((entry) => ({ ...entry, partitions: entry.partitions.map(partitionName) })),
        );
      return snapshotLiveLogs({ disk: this.#disk, clock: this.#clock, logs, selects, decided });
    },
    warnings: () => this.broker.warnings,
    hasRecordsFromLaterRun: (topicId) => hasRecordsFromLaterRun(this.broker, topicId),
    readBatches: (partition, fromOffset) => {
      const log = this.broker.topics.log(partition);
      return log === undefined ? [] : [...log.batchesFrom(Math.max(fromOffset, log.logStartOffset))];
    },
  };

  readonly control: BrokerControl = {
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
    return this.broker.stop();
  }
}

/** Every broker start bumps the leader epochs, so only the records of the run that created a topic have the initial epoch. */
function hasRecordsFromLaterRun(broker: Broker, topicId: string): boolean {
  const logs = [...broker.logs.partitions()].filter((log) => log.topicId === topicId);
  const topicEpoch = Math.max(...logs.map(({ leaderEpoch }) => leaderEpoch));
  return logs.some((log) => {
    // A partition with a lower epoch than the others was added after a later start.
    const firstRunEndOffset =
      log.leaderEpoch < topicEpoch ? 0 : log.endOffsetForEpoch(INITIAL_LEADER_EPOCH).endOffset;
    const fromOffset = Math.max(firstRunEndOffset, log.logStartOffset);
    if (fromOffset >= log.logEndOffset) return false;
    for (const batch of log.batchesFrom(fromOffset)) if (!batch.isControl) return true;
    return false;
  });
}
