import { sleep } from '#core/base/clock.ts';
import { describeDiskError, findStorageError } from '#core/base/disk-error.ts';
import { describeError } from '#core/base/message.ts';
import type { Broker } from '#core/broker/broker.ts';
import { BrokerCluster, type BrokerClusterOptions } from '#core/broker/broker-cluster.ts';
import type { BrokerNode } from '#core/broker/broker-node.ts';
import { requireOwnDirectory } from '#core/broker/directory-ownership.ts';
import {
  describeTopicConfigs,
  resolveTopicConfig,
  validateTopicOverrides,
} from '#core/broker/settings/topic-settings.ts';
import { type ProfileName, VERSION_PROFILES } from '#core/broker/version-profile.ts';
import { LOOPBACK_HOST } from '#core/config/broker/listeners.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { ForeignDirectoryError, LogDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { BrokerControl, Cluster, ClusterAdmin, ClusterCapabilities } from '../../cluster/cluster.ts';
import { BrokerRouter } from './broker-router.ts';
import { createEmbeddedFiles } from './embedded-files.ts';
import { createEmbeddedLogs } from './embedded-logs.ts';
import { createEmbeddedMetadata } from './embedded-metadata.ts';
import { cleanLog, rollSegment } from './log-control.ts';

const MARKER_POLL_MS = 5;
const MARKER_POLLS_MAX = 1_000;

/** A cluster of one or more brokers that run in the lab's process. It has every capability. */
export class EmbeddedCluster implements Cluster {
  readonly bootstrap: string;
  readonly port: number;
  readonly profile: ProfileName;
  readonly clientPlatform: Cluster['clientPlatform'];
  readonly metadata: Cluster['metadata'];
  readonly logs: Cluster['logs'];
  readonly files: ClusterCapabilities['files'];
  readonly faults: ClusterCapabilities['faults'];
  readonly brokerEvents: ClusterCapabilities['brokerEvents'];
  readonly #cluster: BrokerCluster;
  readonly #router: BrokerRouter;
  readonly #requireOwnDirectory: () => void;
  readonly #createdTopicIds = new Set<string>();
  #isClosed = false;

  /**
   * Starts the brokers.
   * @throws The error of `BrokerCluster.start` if a port is in use or the directory is unusable.
   */
  static async start(options: BrokerClusterOptions): Promise<EmbeddedCluster> {
    return new EmbeddedCluster(await BrokerCluster.start(options), options);
  }

  private constructor(
    cluster: BrokerCluster,
    { platform, directory, profile = '4.x' }: BrokerClusterOptions,
  ) {
    const router = new BrokerRouter(cluster);
    const metadata = createEmbeddedMetadata(router);
    this.#cluster = cluster;
    this.#router = router;
    this.#requireOwnDirectory = () => requireOwnDirectory(platform.disk, directory);
    this.bootstrap = cluster.nodes.map(({ port }) => `${LOOPBACK_HOST}:${port}`).join(',');
    this.port = router.anyNode.port;
    this.profile = profile;
    this.clientPlatform = platform;
    this.metadata = metadata;
    this.logs = createEmbeddedLogs(router, platform.disk, directory);
    this.files = createEmbeddedFiles(router, {
      platform,
      directory,
      metadata,
      createdTopicIds: this.#createdTopicIds,
      isClosed: () => this.#isClosed,
    });
    this.faults = cluster.interceptor;
    this.brokerEvents = cluster.interceptor;
  }

  /** The first running broker. A restart replaces it, so its components must not be kept. @throws {LabError} BROKER_DOWN */
  get broker(): Broker {
    return this.#router.requireRunning();
  }

  /** Calls the brokers directly, so that the lab's housekeeping does not appear among the recorded requests. */
  readonly admin: ClusterAdmin = {
    validateTopic: async (name) => this.#router.anyNode.broker.validateNewTopic(name),
    createTopic: async ({ replicas: assignments, replicationFactor, ...topic }) => {
      const created = this.broker.topicCreation.create({
        ...topic,
        ...(assignments && { assignments }),
        ...(replicationFactor && { replicationFactor }),
      });
      this.#createdTopicIds.add(created.id);
      return created;
    },
    deleteTopics: async (names) => {
      const { controller } = this.broker;
      for (const name of names) this.#createdTopicIds.delete(this.metadata.topic(name)?.id ?? '');
      controller.deleteTopics(names);
      // Queued so that a broker cannot stop meanwhile, which would cancel the timers that this operation waits for.
      await this.#forNodes(undefined, (node) =>
        node.enqueue(async () => {
          if (node.state === 'running')
            await Promise.all(names.map((name) => node.broker.partitions.whenRemoved(name)));
        }),
      );
    },
    getMinInSyncReplicas: async (topic) => this.control.getMinIsr(topic),
    releaseTransactionalId: async (id, options) => {
      // The coordinator writes markers asynchronously, and an ID cannot expire before they are written.
      for (let poll = 0; poll < MARKER_POLLS_MAX; poll++) {
        const { transactions } = this.#requireCoordinator(TRANSACTION_STATE, id);
        const abortError = transactions.abortNow(id, 'admin');
        const error = options?.keepsId ? abortError : transactions.expireNow(id);
        if (error !== 'CONCURRENT_TRANSACTIONS' && error !== 'COORDINATOR_LOAD_IN_PROGRESS') return;
        await sleep(this.clientPlatform.clock, MARKER_POLL_MS);
      }
    },
    listGroups: async () => this.metadata.groups().map(({ groupId }) => groupId),
    deleteGroups: async (ids) => {
      for (const id of ids) this.#requireCoordinator(CONSUMER_OFFSETS, id).groups.delete(id);
    },
  };

  readonly control: BrokerControl = {
    brokers: () =>
      this.#cluster.nodes.map(({ nodeId, port, state, directory }) => ({ nodeId, port, state, directory })),
    findLogEndOffset: (nodeId, partition) => this.#router.findReplica(partition, [nodeId])?.log.logEndOffset,
    getMinIsr: (topic) => {
      const overrides = this.metadata.topic(topic)?.overrides ?? {};
      return resolveTopicConfig(overrides, this.#router.anyNode.broker.settings)['min.insync.replicas'];
    },
    resolveTopicConfigs: (overrides) => {
      const { settings } = this.#router.anyNode.broker;
      validateTopicOverrides(overrides, settings);
      return Object.fromEntries(
        describeTopicConfigs(overrides, settings).map(({ name, value }) => [name, value ?? '']),
      );
    },
    configureTopic: (topic, overrides) =>
      this.broker.controller.reconfigureTopics(new Map([[topic, overrides]])),
    state: () => this.#router.anyNode.state,
    exposedAddresses: () => this.#router.anyNode.broker.exposedAddresses,
    storageFailure: () =>
      this.#cluster.nodes.map(({ broker }) => broker.storageFailure).find(Boolean) ?? null,
    stop: (mode, nodeId) => this.#forNodes(nodeId, (node) => (mode === 'clean' ? node.stop() : node.kill())),
    start: (nodeId) =>
      this.#forNodes(nodeId, (node) =>
        Promise.all([node.resume(), this.#restart(node).catch(throwStartFailure)]),
      ),
    pause: (nodeId) => this.#forNodes(nodeId, (node) => node.pause()),
    resume: (nodeId) => this.#forNodes(nodeId, (node) => node.resume()),
    setTransactionVersion: (version) => {
      const { profile } = this;
      if (version > VERSION_PROFILES[profile].transactionVersionMax)
        throw labError('BAD_INPUT', labMessage('lab.versionNotInProfile', { profile, version }));
      this.broker.transactionVersion = version;
    },
    rollSegment: (partition) => rollSegment(this.#router, partition),
    cleanLog: (partition) => cleanLog(this.#router, partition),
    findSession: (groupId, memberId) => {
      const node = this.#router.findCoordinator(CONSUMER_OFFSETS, groupId);
      return node?.state === 'running' ? node.broker.groups.findSession(groupId, memberId) : undefined;
    },
    skipToSessionTimeout: (groupId, memberId) =>
      this.#requireCoordinator(CONSUMER_OFFSETS, groupId).groups.expireSession(groupId, memberId),
    skipToTimeout: (transactionalId) => {
      const { transactions } = this.#requireCoordinator(TRANSACTION_STATE, transactionalId);
      const error = transactions.abortNow(transactionalId, 'timeout');
      if (error === 'NONE') return;
      throw labError(
        'NOT_ABORTED',
        labMessage('lab.abortFailed', { transactionalId, error }),
        this.control.storageFailure() === null ? 'hint.checkBrokers' : 'hint.checkDisk',
      );
    },
  };

  async close(mode?: 'clean' | 'crash'): Promise<void> {
    await this.#cluster.close(mode);
    this.#isClosed = true;
  }

  /** Starts a broker that is down, unless other logs were copied into the directory: it would adopt or delete them. */
  async #restart(node: BrokerNode): Promise<void> {
    if (node.state !== 'running' && node.state !== 'paused') this.#requireOwnDirectory();
    await node.start();
  }

  #requireCoordinator(topic: string, key: string): Broker {
    return this.#router.requireRunning(this.#router.findCoordinator(topic, key));
  }

  /** Runs an operation on one broker, or on all of them if `nodeId` is undefined. */
  async #forNodes(nodeId: number | undefined, run: (node: BrokerNode) => Promise<unknown>): Promise<void> {
    const nodes = this.#cluster.nodes.filter((node) => node.nodeId === (nodeId ?? node.nodeId));
    if (nodes.length === 0)
      throw labError('BAD_INPUT', labMessage('lab.noBroker', { nodeId: String(nodeId) }));
    await Promise.all(nodes.map(run));
  }
}

function throwStartFailure(error: unknown): never {
  const cause = findStorageError(error);
  if (cause !== undefined)
    throw labError('BROKER_DOWN', labMessage('lab.brokerStartFailed', { reason: describeDiskError(cause) }));
  const message = labMessage('lab.brokerStartFailed', { reason: describeError(error) });
  // This message already has a remedy.
  if (error instanceof LogDirectoryError && error.problem === 'unsafe')
    throw labError('BROKER_DOWN', message);
  throw labError(
    'BROKER_DOWN',
    message,
    error instanceof ForeignDirectoryError ? 'hint.moveForeignLogs' : 'hint.freeBrokerPort',
  );
}
