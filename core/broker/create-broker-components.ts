/** Composition root of the broker: creates its components in dependency order. */

import { repeat } from '#core/base/clock.ts';
import { Task } from '#core/base/task.ts';
import { loadXxh3, type Xxh3 } from '#core/base/xxh3.ts';
import { LOOPBACK_HOST } from '#core/config/broker/listeners.ts';
import type { TopicConfig } from '#core/config/broker/topic-config.ts';
import { TransactionCoordinator } from '#core/coordinator/transaction/transaction-coordinator.ts';
import { ClusterFile, readClusterState } from '#core/log/directory/cluster-file.ts';
import { toLogDirectoryError } from '#core/log/directory/log-directory.ts';
import { type ImportedState, importClusterState } from '#core/log/kraft/import-state.ts';
import { LogManager } from '#core/log/log-manager.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { BrokerOptions } from './broker-options.ts';
import { requireSingleBroker } from './controller/cluster-directory.ts';
import { Controller } from './controller/controller.ts';
import { createGroupCoordinator } from './groups/create-group-coordinator.ts';
import type { BrokerServices, ServedApi } from './handler.ts';
import { getAdvertisedRanges, getServedApis } from './handlers/index.ts';
import { MemoryPool } from './memory/memory-pool.ts';
import { ControllerChannel } from './metadata/controller-channel.ts';
import { MetadataCache } from './metadata/metadata-cache.ts';
import { type ChannelContext, InterBrokerChannel } from './network/inter-broker-channel.ts';
import { FetchSessionCache } from './replica/fetch-session.ts';
import { HostedPartitions, type LeadershipListener } from './replica/hosted-partitions.ts';
import { LogPartitionWriter } from './replica/log-partition-writer.ts';
import { Purgatory } from './replica/purgatory.ts';
import { ReplicaFetcher } from './replica/replica-fetcher.ts';
import { ReplicaManager } from './replica/replica-manager.ts';
import { BrokerSettings } from './settings/broker-settings.ts';
import { FinalizedFeatures } from './settings/finalized-features.ts';
import { GroupSettings } from './settings/group-settings.ts';
import { resolveTopicConfig } from './settings/topic-settings.ts';
import {
  describeUnknownSettings,
  getIdExpirationOverride,
  withSafeDefaults,
} from './settings/unknown-settings.ts';
import { TopicCreation } from './topics/topic-creation.ts';
import { recoverTopics } from './topics/topic-recovery.ts';
import { AddPartitionsToTxnManager } from './transactions/add-partitions-to-txn-manager.ts';
import { MarkerWriter } from './transactions/marker-writer.ts';
import { TransactionMarkerChannel } from './transactions/transaction-marker-channel.ts';
import { TransactionVerification } from './transactions/transaction-verification.ts';
import { VERSION_PROFILES, type VersionProfile } from './version-profile.ts';

export interface BrokerComponents {
  readonly services: BrokerServices;
  /** The APIs that this broker supports. */
  readonly apis: readonly ServedApi[];
  readonly warnings: readonly string[];
}

/** The options of one run of a broker. */
export interface BrokerRunOptions extends BrokerOptions {
  /** The port that the listener has bound. */
  readonly port: number;
  /** Aborted when the broker stops. */
  readonly signal: AbortSignal;
}

/** The components on which all others depend. */
type Storage = Pick<BrokerServices, 'channel' | 'settings' | 'logs' | 'features'>;
type Replication = Pick<BrokerServices, 'metadata' | 'partitions' | 'purgatory' | 'replicas'> & {
  /** The dependencies of an `InterBrokerChannel`. */
  readonly channelContext: ChannelContext;
};

/** Opens the data directory, registers with the controller and starts all components except the network listener. */
export async function createBrokerComponents(options: BrokerRunOptions): Promise<BrokerComponents> {
  const { platform, bus } = options;
  const { clock, disk, random } = platform;
  const xxh3 = await loadXxh3();
  const profile = VERSION_PROFILES[options.profile ?? '4.x'];
  const apis = getServedApis(profile);
  const { channel, warnings } =
    options.channel === undefined
      ? await openOwnController(options, profile)
      : { channel: options.channel, warnings: [] };
  const settings = new BrokerSettings(channel, withSafeDefaults(channel.state, options.config), profile);
  const logs = await openLogs(options, channel, settings);
  try {
    const { nodeId } = logs;
    const features = new FinalizedFeatures(channel, {
      bus,
      profile,
      nodeId,
      initial: options.transactionVersion,
    });
    const storage = { channel, settings, logs, features };
    const loading = new Set<Promise<void>>();
    const listener = createLeadershipListener(() => services, loading);
    const replication = createReplication(options, storage, { apis, listener });
    const services: BrokerServices = {
      clock,
      bus,
      random,
      disk,
      clusterId: logs.clusterId,
      nodeId,
      ...storage,
      ...replication,
      ...createCoordinators(options, { ...storage, ...replication }, xxh3),
      topicCreation: new TopicCreation({ ...storage, ...replication }),
      memory: new MemoryPool(clock, settings.values['queued.max.request.bytes'], platform.collectGarbage),
      fetchSessions: new FetchSessionCache(
        clock,
        random,
        settings.values['max.incremental.fetch.session.cache.slots'],
      ),
      apiKeys: getAdvertisedRanges(apis),
    };
    joinCluster(services, options.port);
    await Promise.all(loading);
    return {
      apis,
      services,
      warnings: [...warnings, ...describeUnknownSettings(channel.state, options.config)],
    };
  } catch (error) {
    logs.abandon();
    throw error;
  }
}

/** Creates the controller of a single broker, whose cluster file is in the log directory. */
async function openOwnController(
  { platform, bus, directory, config }: BrokerOptions,
  profile: VersionProfile,
) {
  const { clock, disk, random } = platform;
  let imported: ImportedState;
  try {
    const stored = readClusterState(disk, directory);
    requireSingleBroker(disk, directory, stored);
    imported = await importClusterState(disk, directory, { stored, task: new Task({ clock }) });
  } catch (error) {
    throw toLogDirectoryError(directory, error);
  }
  const file = new ClusterFile(disk, directory, imported.state);
  const controller = new Controller({ clock, bus, random, file, config, profile });
  return { channel: new ControllerChannel(controller), warnings: imported.warnings };
}

function openLogs(
  { platform, bus, directory }: BrokerOptions,
  { state }: ControllerChannel,
  settings: BrokerSettings,
): Promise<LogManager> {
  const topics = new Map(state.topics.map((topic) => [topic.name, topic]));
  const configs = new Map<string, TopicConfig>();
  return LogManager.open({
    ...platform,
    bus,
    directory,
    config: settings.values,
    clusterId: state.members?.clusterId,
    findTopicId: (topic) => topics.get(topic)?.id,
    topicConfig: (topic) =>
      configs.getOrInsertComputed(topic, () =>
        resolveTopicConfig(topics.get(topic)?.configs ?? {}, settings),
      ),
  });
}

function createReplication(
  { platform: { clock, network }, bus, signal }: BrokerRunOptions,
  { channel, settings, logs }: Storage,
  { apis, listener }: { readonly apis: readonly ServedApi[]; readonly listener: LeadershipListener },
): Replication {
  const { nodeId } = logs;
  const metadata = new MetadataCache(nodeId);
  const purgatory = new Purgatory(clock);
  const timeoutMs = settings.values['request.timeout.ms'];
  const channelContext = { nodeId, clock, network, metadata, apis, timeoutMs, signal };
  const shared = { nodeId, clock, bus, lagMsMax: settings.values['replica.lag.time.max.ms'] };
  const partitions = new HostedPartitions({
    ...shared,
    logs,
    metadata,
    purgatory,
    settings,
    controller: channel,
    listener,
    createFetcher: (leader) =>
      new ReplicaFetcher({
        ...shared,
        leader,
        brokerEpoch: metadata.broker(nodeId)?.epoch ?? -1,
        channel: new InterBrokerChannel(channelContext, 'fetcher'),
        checkpointLogStartOffsets: () => logs.checkpointLogStartOffsets(),
      }),
  });
  signal.addEventListener('abort', () => partitions.close());
  const replicas = new ReplicaManager({ nodeId, bus, metadata, partitions, controller: channel });
  return { metadata, purgatory, partitions, replicas, channelContext };
}

function createCoordinators(
  options: BrokerOptions,
  { channel, settings, features, metadata, replicas, channelContext }: Storage & Replication,
  xxh3: Xxh3,
): Pick<BrokerServices, 'groupSettings' | 'groups' | 'markers' | 'transactions' | 'verification'> {
  const { bus } = options;
  const { clock } = options.platform;
  const log = new LogPartitionWriter(replicas);
  const groupSettings = new GroupSettings(channel, settings);
  const groups = createGroupCoordinator(options, { settings, groupSettings, metadata, log, xxh3 });
  const markers = new MarkerWriter(clock, { metadata, log, groups, timeoutMs: channelContext.timeoutMs });
  const transactions = new TransactionCoordinator({
    clock,
    bus,
    config: { ...settings.values, ...getIdExpirationOverride(channel.state, options.config) },
    log,
    markers: new TransactionMarkerChannel(channelContext, markers, options.interceptor),
    producerIds: {
      allocateBlock: (size) => channel.tryCall((controller) => controller.allocateProducerIds(size)),
    },
    partitionCount: () =>
      metadata.topic(TRANSACTION_STATE)?.partitionCount ??
      settings.values['transaction.state.log.num.partitions'],
    transactionVersion: () => features.transactionVersion,
  });
  transactions.start();
  groups.start();
  const manager = new AddPartitionsToTxnManager(channelContext, transactions);
  const verification = new TransactionVerification(clock, { bus, settings, manager, replicas, transactions });
  return { groupSettings, groups, markers, transactions, verification };
}

/** Returns a listener that loads and unloads the coordinators' shards. `loading` holds the loads in progress. */
function createLeadershipListener(
  getServices: () => BrokerServices,
  loading: Set<Promise<void>>,
): LeadershipListener {
  const findCoordinator = (topic: string) => {
    if (topic === TRANSACTION_STATE) return getServices().transactions;
    return topic === CONSUMER_OFFSETS ? getServices().groups : undefined;
  };
  return {
    onElection({ topic, partition }, leaderEpoch) {
      const load: Promise<void> | undefined = findCoordinator(topic)
        ?.onElection(partition, leaderEpoch)
        .then(() => void loading.delete(load as Promise<void>));
      if (load !== undefined) loading.add(load);
    },
    onResignation: ({ topic, partition }) => findCoordinator(topic)?.onResignation(partition),
  };
}

/** Registers with the controller and applies its metadata from now on. */
function joinCluster(services: BrokerServices, port: number): void {
  const { channel, logs, settings, metadata, partitions, groups, replicas, clock, nodeId } = services;
  const isSingleBroker = channel.state.members === undefined;
  if (isSingleBroker) adoptLogs(services);
  channel.controller.registerBroker(nodeId, { host: LOOPBACK_HOST, port }, logs.wasCleanlyShutDown);
  let isRunning = false;
  channel.listen((image) => {
    const delta = metadata.update(image);
    partitions.apply(delta);
    for (const { name, id } of delta.deleted) groups.onTopicDeleted(name, id);
    for (const { topic, before } of isRunning ? delta.changed : []) {
      if (topic.partitionCount !== before?.partitionCount)
        groups.onPartitionsAdded(topic.name, { isNewTopic: before === undefined });
    }
  });
  isRunning = true;
  if (isSingleBroker) return;
  channel.startHeartbeats(clock, settings.values['broker.heartbeat.interval.ms']);
  repeat(clock, settings.values['replica.lag.time.max.ms'] / 2, () => replicas.shrinkIsrs());
}

/**
 * Makes a single broker the leader of every partition on disk or in the cluster file, at its next leader epoch. Also skips the
 * producer IDs in the logs, which Kafka may have written.
 */
function adoptLogs({ channel, logs, settings }: BrokerServices): void {
  const internalPartitionCounts = new Map([
    [TRANSACTION_STATE, settings.values['transaction.state.log.num.partitions']],
    [CONSUMER_OFFSETS, settings.values['offsets.topic.num.partitions']],
  ]);
  const topics = recoverTopics(channel.state, logs, internalPartitionCounts);
  let { nextProducerId } = channel.state;
  for (const log of logs.partitions()) {
    for (const { producerId } of log.activeProducers())
      nextProducerId = Math.max(nextProducerId, producerId + 1);
  }
  if (topics.length > 0) channel.update({ topics, nextProducerId });
}
