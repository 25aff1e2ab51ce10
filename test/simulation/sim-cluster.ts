import { requireNonNull } from '#core/base/assert.ts';
import { BrokerCluster } from '#core/broker/broker-cluster.ts';
import type { TransactionVersion } from '#core/broker/settings/finalized-features.ts';
import { type AnyEvent, EventBus } from '#core/events/event-bus.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { Interceptor, PASS } from '#core/protocol/interceptor.ts';
import { SimDisk } from '#core/sim/sim-disk.ts';
import { FailingDisk } from '../support/fakes/failing-disk.ts';
import type { Environment } from './environment.ts';
import { ReplicaChecker } from './replica-checker.ts';
import { Violation } from './violation.ts';

const FIRST_PORT = 9092;
const FSYNC_MS_MAX = 30;
const TV1_HAZARD_APIS = new Set(['EndTxn', 'WriteTxnMarkers', 'TxnOffsetCommit']);

/** Short timeouts and intervals, so that a run of seconds has elections, rolls, checkpoints and compaction. */
const BROKER_CONFIG = {
  'offsets.topic.num.partitions': '1',
  'transaction.state.log.num.partitions': '2',
  'log.roll.ms': '3000',
  'log.index.interval.bytes': '200',
  'log.cleaner.backoff.ms': '4000',
  'log.segment.delete.delay.ms': '1000',
  'log.flush.offset.checkpoint.interval.ms': '3000',
  'replica.high.watermark.checkpoint.interval.ms': '2000',
  'min.insync.replicas': '2',
  'request.timeout.ms': '1500',
  'group.initial.rebalance.delay.ms': '0',
  'group.min.session.timeout.ms': '1000',
  'transaction.abort.timed.out.transaction.cleanup.interval.ms': '1000',
  'replica.lag.time.max.ms': '1500',
  'broker.session.timeout.ms': '2000',
  'broker.heartbeat.interval.ms': '500',
};

/** The cluster that a seed tests. */
export interface ClusterShape {
  readonly brokerCount: 1 | 3;
  readonly transactionVersion: TransactionVersion;
}

/** The machine of one broker. */
export interface Machine {
  readonly nodeId: number;
  /** Its name on the network. */
  readonly name: string;
  readonly disk: FailingDisk;
}

/** Returns the network name of the broker that listens on a port. */
export function getBrokerName(port: number): string {
  return `broker-${port - FIRST_PORT + 1}`;
}

/** A `BrokerCluster` on simulated machines. It fails the run if a broker reports an internal error. */
export class SimCluster {
  readonly bus: EventBus;
  /** Holds the files of all machines and of the controller. */
  readonly disk: SimDisk;
  readonly machines: readonly Machine[];
  readonly bootstrap: string;
  /** See `FinalState.reloadTimesMs`. */
  readonly reloadTimesMs: number[] = [];
  readonly #environment: Environment;
  readonly #shape: ClusterShape;
  readonly #replicaChecker = new ReplicaChecker();
  #brokers: BrokerCluster | undefined;

  constructor(environment: Environment, shape: ClusterShape) {
    const { clock, random } = environment;
    this.#environment = environment;
    this.#shape = shape;
    this.bus = new EventBus(clock);
    this.disk = new SimDisk(clock, () => random.between(1, FSYNC_MS_MAX));
    const ports = Array.from({ length: shape.brokerCount }, (_, index) => FIRST_PORT + index);
    this.machines = ports.map((port, index) => ({
      nodeId: index + 1,
      name: getBrokerName(port),
      disk: new FailingDisk(this.disk),
    }));
    this.bootstrap = ports.map((port) => `127.0.0.1:${port}`).join(',');
    this.bus.subscribe((event) => this.#handleEvent(event));
  }

  get brokers(): BrokerCluster {
    return requireNonNull(this.#brokers, 'the cluster');
  }

  async start(): Promise<void> {
    const environment = this.#environment;
    const { random, network } = environment;
    const platforms = this.machines.map(({ name, disk }) => {
      const process = environment.createProcess(name);
      return { clock: process, disk, random, network: network.attach(process, getBrokerName) };
    });
    const getPlatform = (nodeId: number) => requireNonNull(platforms[nodeId - 1], 'platform');
    const interceptor = new Interceptor();
    if (this.#shape.transactionVersion < 2) this.#dropLateRequests(interceptor);
    this.#brokers = await BrokerCluster.start({
      ...this.#shape,
      // Only the controller of three brokers uses this platform, and it never fails.
      platform: { ...getPlatform(1), clock: environment.clock, disk: this.disk },
      getPlatform,
      fencesOnKill: random.chance(0.5),
      bus: this.bus,
      interceptor,
      config: BROKER_CONFIG,
      directory: '/data',
      port: FIRST_PORT,
    });
  }

  /** Returns the logs of the brokers that are up. */
  listReplicas(): { readonly nodeId: number; readonly log: PartitionLog }[] {
    return this.brokers.nodes
      .filter(({ state }) => state === 'running' || state === 'paused')
      .flatMap(({ nodeId, broker }) => [...broker.logs.partitions()].map((log) => ({ nodeId, log })));
  }

  /** @throws {Violation} */
  checkReplicas(): void {
    for (const { nodeId, log } of this.listReplicas()) {
      if (!log.isTruncating) this.#replicaChecker.check(nodeId, log);
    }
  }

  /** Returns true if the broker is in the ISR of every partition. */
  isInSync(nodeId: number): boolean {
    if (this.machines.length === 1) return true;
    const { topics } = this.brokers.controller.image.state;
    return topics.every(({ partitions = [] }) => partitions.every(({ isr }) => isr.includes(nodeId)));
  }

  /**
   * Under TV1, consecutive transactions share an epoch, so a request that arrives after its retry can end or join the next one
   * (KIP-890). Kafka promises nothing then, so such requests are dropped once their sender has closed the connection.
   */
  #dropLateRequests(interceptor: Interceptor): void {
    const addresses = new Map<number, string>();
    this.bus.subscribe(({ type, data }) => {
      if (type === 'connection.opened') addresses.set(data.connection, data.remoteAddress);
    });
    interceptor.onRequest(undefined, ({ api, connection }) =>
      TV1_HAZARD_APIS.has(api.name) && this.#environment.network.isAbandoned(addresses.get(connection) ?? '')
        ? { kind: 'close' }
        : PASS,
    );
  }

  #handleEvent({ type, data, atMs, nodeId }: AnyEvent): void {
    const environment = this.#environment;
    if (environment.onTrace)
      environment.trace(`${nodeId === undefined ? '' : `broker-${nodeId} `}${type} ${JSON.stringify(data)}`);
    if (type === 'broker.started' || type === 'log.truncated') this.reloadTimesMs.push(atMs);
    if (type === 'coordinator.loadFailed')
      environment.fail(new Violation('errors', `a coordinator did not load: ${data.message}`));
    if (type === 'broker.handlerFailed')
      environment.fail(new Violation('errors', `${data.api} failed: ${data.stack}`));
  }
}
