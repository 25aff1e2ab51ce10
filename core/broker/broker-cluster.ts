import { requireNonNull } from '#core/base/assert.ts';
import { getBrokerDirectory } from '#core/base/broker-directory.ts';
import { LISTENER_KEYS } from '#core/config/broker/listeners.ts';
import { parseConfig } from '#core/config/definition/config-def.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import { Interceptor } from '#core/protocol/interceptor.ts';
import { BrokerNode } from './broker-node.ts';
import type { BrokerOptions, BrokerPlatform } from './broker-options.ts';
import { openClusterDirectory } from './controller/cluster-directory.ts';
import { Controller } from './controller/controller.ts';
import { createStateCopier } from './controller/state-copies.ts';
import { VERSION_PROFILES } from './version-profile.ts';

/**
 * Options for `BrokerCluster.start`. Broker N listens on `port` + N − 1, or on any free port if `port` is 0.
 */
export interface BrokerClusterOptions extends Omit<BrokerOptions, 'channel'> {
  /** Defaults to 1. */
  readonly brokerCount?: number | undefined;
  /**
   * Returns the platform for each run of a broker. Defaults to `platform`, which the controller always uses.
   */
  readonly getPlatform?: (nodeId: number) => BrokerPlatform;
  /** If false, a killed broker is fenced only when its session expires, as in Kafka. Defaults to true. */
  readonly fencesOnKill?: boolean;
}

/** The controller of a cluster with several brokers, and the lock on its directory. */
interface SharedController {
  readonly controller: Controller;
  readonly lock: { release(): void };
}

/**
 * One or more brokers and their controller in this process. The brokers communicate over the network. They
 * share the event bus, the interceptor and the counters that number frames and connections.
 */
export class BrokerCluster {
  /** In order of node ID. */
  readonly nodes: readonly BrokerNode[];
  readonly interceptor: Interceptor;
  readonly #shared: SharedController | undefined;
  #closed: Promise<void> | undefined;

  /**
   * Starts all brokers and resolves once they accept connections and the partitions have leaders.
   * @throws {LogDirectoryError} If the directory was created with another broker count. It is unchanged in
   * that case.
   * @throws The errors of `Broker.start`.
   */
  static async start(clusterOptions: BrokerClusterOptions): Promise<BrokerCluster> {
    const {
      brokerCount = 1,
      getPlatform = () => clusterOptions.platform,
      fencesOnKill = true,
    } = clusterOptions;
    const interceptor = clusterOptions.interceptor ?? new Interceptor();
    const options = { counters: { frame: 0, connection: 0 }, ...clusterOptions, interceptor };
    if (brokerCount === 1) {
      const node = await BrokerNode.start({
        getBrokerOptions: () => ({ ...options, platform: getPlatform(1) }),
      });
      return new BrokerCluster([node], interceptor, undefined);
    }
    const config = withReplicationDefaults(options.config, brokerCount);
    const shared = openController({ ...options, config }, brokerCount);
    const nodes: BrokerNode[] = [];
    const cluster = new BrokerCluster(nodes, interceptor, shared);
    try {
      for (let nodeId = 1; nodeId <= brokerCount; nodeId++) {
        const nodeOptions = {
          ...options,
          bus: options.bus.forNode(nodeId),
          config: { ...config, 'node.id': String(nodeId) },
          directory: getBrokerDirectory(options.directory, nodeId),
          port: options.port === 0 ? 0 : options.port + nodeId - 1,
        };
        const member = { controller: shared.controller, nodeId, fencesOnKill };
        nodes.push(
          await BrokerNode.start({
            member,
            getBrokerOptions: () => ({ ...nodeOptions, platform: getPlatform(nodeId) }),
          }),
        );
      }
      const copyState = createStateCopier(options.platform.disk, options.directory);
      shared.controller.subscribe(() => copyState(shared.controller.image.state));
      copyState(shared.controller.image.state);
      shared.controller.activate();
    } catch (error) {
      // The startup failure is the one to report.
      await cluster.close().catch(() => undefined);
      throw error;
    }
    return cluster;
  }

  private constructor(
    nodes: readonly BrokerNode[],
    interceptor: Interceptor,
    shared: SharedController | undefined,
  ) {
    this.nodes = nodes;
    this.interceptor = interceptor;
    this.#shared = shared;
  }

  /**
   * The controller. A single broker has its own, which a restart replaces.
   * @throws {ControllerUnreachableError} If that broker is not running.
   */
  get controller(): Controller {
    return this.#shared?.controller ?? requireNonNull(this.nodes[0], 'the broker').broker.controller;
  }

  /** Returns a broker, with the methods to kill, stop, start, pause and resume it. */
  node(nodeId: number): BrokerNode {
    return requireNonNull(
      this.nodes.find((node) => node.nodeId === nodeId),
      `broker ${nodeId}`,
    );
  }

  /**
   * Stops or kills all brokers at once, without failovers. Repeated calls return the same promise.
   * @throws On an I/O error during a clean shutdown. The next start then runs recovery.
   */
  close(mode: 'clean' | 'crash' = 'clean'): Promise<void> {
    this.#closed ??= this.#close(mode);
    return this.#closed;
  }

  async #close(mode: 'clean' | 'crash'): Promise<void> {
    this.#shared?.controller.close();
    const results = await Promise.allSettled(this.nodes.map((node) => node.close(mode)));
    this.#shared?.lock.release();
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }
}

/**
 * Returns the static configs of each broker: topics are replicated to all brokers unless `config` sets other
 * factors.
 */
function withReplicationDefaults(
  config: BrokerOptions['config'],
  brokerCount: number,
): BrokerOptions['config'] {
  const listenerKey = LISTENER_KEYS.find((key) => key in config);
  if (listenerKey !== undefined)
    throw ConfigException.invalidValue(
      listenerKey,
      config[listenerKey],
      'several brokers can listen only on 127.0.0.1',
    );
  const factor = String(brokerCount);
  return {
    'default.replication.factor': factor,
    'offsets.topic.replication.factor': factor,
    'transaction.state.log.replication.factor': factor,
    'transaction.state.log.min.isr': '2',
    ...config,
  };
}

function openController(
  { platform, bus, directory, config, profile: name = '4.x' }: BrokerOptions,
  brokerCount: number,
): SharedController {
  const profile = VERSION_PROFILES[name];
  // Reject an invalid config before the directory is created.
  parseConfig(profile.brokerConfig, config);
  const { file, lock } = openClusterDirectory(platform, directory, brokerCount);
  return { controller: new Controller({ ...platform, bus, file, config, profile }), lock };
}
