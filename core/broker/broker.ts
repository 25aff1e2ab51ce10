import { repeat } from '#core/base/clock.ts';
import type { NetworkSocket } from '#core/base/network.ts';
import { type Endpoint, parseListeners } from '#core/config/broker/listeners.ts';
import type { GroupCoordinator } from '#core/coordinator/group/group-coordinator.ts';
import type { TransactionCoordinator } from '#core/coordinator/transaction/transaction-coordinator.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import { Interceptor } from '#core/protocol/interceptor.ts';
import type { BrokerOptions, BrokerPlatform } from './broker-options.ts';
import type { Controller } from './controller/controller.ts';
import { type BrokerComponents, createBrokerComponents } from './create-broker-components.ts';
import { GuardedClock } from './guarded-clock.ts';
import type { ControllerChannel } from './metadata/controller-channel.ts';
import type { MetadataCache } from './metadata/metadata-cache.ts';
import { Connection } from './network/connection.ts';
import { Dispatcher } from './network/dispatcher.ts';
import { openSocketServer, type SocketServer } from './network/socket-server.ts';
import type { HostedPartitions } from './replica/hosted-partitions.ts';
import { createRevocableDisk, type RevocableDisk } from './revocable-disk.ts';
import type { BrokerSettings } from './settings/broker-settings.ts';
import type { TransactionVersion } from './settings/finalized-features.ts';
import { type StorageFailure, StorageMonitor } from './storage-monitor.ts';
import type { TopicCreation } from './topics/topic-creation.ts';

/** Interval between checks for idle connections. */
const IDLE_CHECK_INTERVAL_MS = 10_000;

/** The clock and disk that a broker's components use. Stopping the broker cancels the timers and revokes write access. */
interface InstanceResources {
  readonly clock: GuardedClock;
  readonly disk: RevocableDisk;
  /** Stops replication and closes the connections to other brokers. */
  readonly abort: AbortController;
}

/**
 * One run of a Kafka broker with its transaction and group coordinators. `BrokerCluster` restarts brokers and runs several.
 *
 * Startup binds the port, opens the logs, registers with the controller, takes its role in every partition (which loads the
 * coordinators) and then serves connections. The port is bound first so that a port conflict leaves the data directory
 * untouched.
 *
 * Shutdown hands over the partitions, then closes the listener, the connections, the coordinators and the logs.
 */
export class Broker {
  readonly #platform: BrokerPlatform;
  readonly #bus: EventBus;
  readonly #components: BrokerComponents;
  readonly #listener: SocketServer;
  readonly #dispatcher: Dispatcher;
  readonly #connections = new Set<Connection>();
  readonly interceptor: Interceptor;
  readonly #resources: InstanceResources;
  readonly #storage: StorageMonitor;
  readonly #counters: NonNullable<BrokerOptions['counters']>;
  #stopped: Promise<void> | undefined;

  /**
   * Starts a broker and resolves once it accepts connections. A port conflict leaves the data directory untouched;
   * after a later failure it may have been initialized or partly recovered.
   * @throws {Error} With code `EADDRINUSE` if the port is in use.
   * @throws {LogDirectoryError} If the directory is locked, corrupt or not a log directory.
   * @throws {ConfigException} If a config is invalid.
   */
  static async start(brokerOptions: BrokerOptions): Promise<Broker> {
    const clock = new GuardedClock(brokerOptions.platform.clock, brokerOptions.bus);
    // Undefined during startup, because a write failure then rejects `start` and need not be reported separately.
    let storage: StorageMonitor | undefined;
    const disk = createRevocableDisk(brokerOptions.platform.disk, (path, error) =>
      storage?.report(path, error),
    );
    const options = { ...brokerOptions, platform: { ...brokerOptions.platform, clock, disk } };
    const pendingSockets = new Map<NetworkSocket, Endpoint>();
    let accept = (socket: NetworkSocket, advertised: Endpoint): void => {
      pendingSockets.set(socket, advertised);
    };
    const listener = await openSocketServer(
      options.platform.network,
      parseListeners(options.config, options.port),
      (socket, advertised) => accept(socket, advertised),
    );
    let components: BrokerComponents;
    const abort = new AbortController();
    try {
      components = await createBrokerComponents({ ...options, port: listener.port, signal: abort.signal });
    } catch (error) {
      abort.abort();
      clock.close();
      for (const socket of pendingSockets.keys()) socket.destroy();
      await listener.close();
      throw error;
    }
    const broker = new Broker(brokerOptions, listener, components, { clock, disk, abort });
    storage = broker.#storage;
    accept = (socket, advertised) => broker.#accept(socket, advertised);
    for (const [socket, advertised] of pendingSockets) accept(socket, advertised);
    return broker;
  }

  private constructor(
    options: BrokerOptions,
    listener: SocketServer,
    components: BrokerComponents,
    resources: InstanceResources,
  ) {
    const { platform, bus } = options;
    this.#platform = platform;
    this.#bus = bus;
    this.#components = components;
    this.#listener = listener;
    this.#resources = resources;
    this.#storage = new StorageMonitor(resources.clock, platform.disk, (failure) => {
      // Do not report a write failure during shutdown, because `stop` already rejects with it.
      if (this.#stopped !== undefined) return;
      options.onStorageChanged?.(failure);
      bus.publish('broker.storageChanged', { isWritable: failure === null });
    });
    this.#counters = options.counters ?? { frame: 0, connection: 0 };
    this.interceptor = options.interceptor ?? new Interceptor();
    this.#dispatcher = new Dispatcher({
      clock: resources.clock,
      counters: this.#counters,
      bus,
      interceptor: this.interceptor,
      services: components.services,
      apis: components.apis,
      signal: resources.abort.signal,
    });
    repeat(resources.clock, IDLE_CHECK_INTERVAL_MS, () => this.#closeIdleConnections());
    bus.publish('broker.started', {
      nodeId: components.services.nodeId,
      port: listener.port,
      transactionVersion: this.transactionVersion,
    });
  }

  get port(): number {
    return this.#listener.port;
  }

  /** The bound addresses that other machines can reach without authentication. */
  get exposedAddresses(): readonly string[] {
    return this.#listener.exposedAddresses;
  }

  get nodeId(): number {
    return this.#components.services.nodeId;
  }

  get clusterId(): string {
    return this.#components.services.clusterId;
  }

  /** Start-up warnings about settings that could not be determined from the data directory. */
  get warnings(): readonly string[] {
    return this.#components.warnings;
  }

  /** The cause of a failed write, or null once the directory is writable again. */
  get storageFailure(): StorageFailure | null {
    return this.#stopped === undefined ? this.#storage.failure : null;
  }

  get logs(): LogManager {
    return this.#components.services.logs;
  }

  /** The broker's link to the controller. */
  get channel(): ControllerChannel {
    return this.#components.services.channel;
  }

  /** @throws {ControllerUnreachableError} While the broker is paused, isolated or stopped. */
  get controller(): Controller {
    return this.channel.controller;
  }

  /** The metadata that this broker last received. */
  get metadata(): MetadataCache {
    return this.#components.services.metadata;
  }

  get partitions(): HostedPartitions {
    return this.#components.services.partitions;
  }

  get settings(): BrokerSettings {
    return this.#components.services.settings;
  }

  get topicCreation(): TopicCreation {
    return this.#components.services.topicCreation;
  }

  /** Returns the error message that CreateTopics would return for this name, or undefined if the topic can be created. */
  validateNewTopic(name: string): string | undefined {
    const topic = { name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
    const checked = this.#components.services.topicCreation.validate(topic);
    return 'error' in checked ? checked.message : undefined;
  }

  get transactions(): TransactionCoordinator {
    return this.#components.services.transactions;
  }

  get groups(): GroupCoordinator {
    return this.#components.services.groups;
  }

  /**
   * Finalized level of `transaction.version`. A change applies immediately; clients see it in their next ApiVersions
   * response.
   */
  get transactionVersion(): TransactionVersion {
    return this.#components.services.features.transactionVersion;
  }

  set transactionVersion(level: TransactionVersion) {
    this.#components.services.features.transactionVersion = level;
  }

  /** The number of open connections. */
  get connectionCount(): number {
    return this.#connections.size;
  }

  /** Shuts down cleanly. Repeated calls return the same promise. */
  stop(): Promise<void> {
    this.#stopped ??= this.#stop();
    return this.#stopped;
  }

  /**
   * Stops like a killed process: writes no indexes, producer snapshots, checkpoints or clean shutdown file, and sends no more
   * responses. Appended batches survive, as they would in the page cache.
   */
  crash(): Promise<void> {
    this.#stopped ??= this.#crash();
    return this.#stopped;
  }

  async #stop(): Promise<void> {
    // Controlled shutdown. If it fails, the controller fences this broker when its session expires.
    this.channel.tryCall((controller) => controller.fenceBroker(this.nodeId, 'controlledShutdown'));
    this.channel.close();
    await this.#listener.close();
    for (const connection of [...this.#connections]) connection.close();
    this.#stopServices();
    await this.logs.close().finally(() => this.#resources.disk.revoke());
    this.#bus.publish('broker.stopped', { clean: true });
  }

  async #crash(): Promise<void> {
    this.#resources.disk.revoke();
    for (const connection of [...this.#connections]) connection.destroy();
    this.#stopServices();
    this.logs.abandon();
    await this.#listener.close();
    await this.logs.close();
    this.#bus.publish('broker.stopped', { clean: false });
  }

  #stopServices(): void {
    this.channel.close();
    this.#resources.abort.abort();
    this.transactions.close();
    this.groups.close();
    this.#resources.clock.close();
  }

  #accept(socket: NetworkSocket, advertised: Endpoint): void {
    if (this.#stopped !== undefined) {
      socket.destroy();
      return;
    }
    const connection = new Connection(this.#platform.clock, this.#bus, {
      id: ++this.#counters.connection,
      socket,
      advertised,
      maxRequestBytes: this.#components.services.settings.values['socket.request.max.bytes'],
      memory: this.#components.services.memory,
      handle: (frame, from) => this.#dispatcher.handle(frame, from),
    });
    this.#connections.add(connection);
    connection.onClose(() => this.#connections.delete(connection));
  }

  #closeIdleConnections(): void {
    const limitMs = this.#components.services.settings.values['connections.max.idle.ms'];
    if (limitMs < 0) return;
    const nowMs = this.#platform.clock.monotonicMs();
    for (const connection of [...this.#connections]) {
      if (nowMs - connection.lastActiveMs > limitMs) connection.close();
    }
  }
}
