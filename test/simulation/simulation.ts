/**
 * Runs one seed: starts a cluster and its clients, injects faults, waits for recovery and checks the result. Three in four seeds have
 * three brokers. Even seeds use transaction version 2, and odd seeds version 1.
 *
 * The faults avoid the cases in which Kafka promises nothing: unclean elections, a power loss on a single broker or on two at a time
 * (KIP-966), and the loss of whole batches from a rolled segment, which recovery cannot detect.
 *
 * These are not simulated: controller failure, a restart of the whole cluster, clock skew, corruption of synced data, reordered
 * directory operations, socket backpressure, TLS, SASL, admin operations, retention, compacted application topics, acks=0, the consumer
 * group protocol of KIP-848, and other clients. The workloads avoid compression in the thread pool (zstd, and batches from 64 KiB),
 * because it would end outside the simulated clock.
 */

import { sleep } from '#core/base/clock.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { loadXxh3 } from '#core/base/xxh3.ts';
import { readStoredRecords, type StoredRecord } from '#core/checks/stored-records.ts';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { History as Model } from '#core/history/history.ts';
import { checkFinalState } from './check-clients.ts';
import { ClientHistory } from './client-history.ts';
import { Environment } from './environment.ts';
import { injectFaults } from './faults.ts';
import { checkHistory } from './history-checker.ts';
import { SimClient } from './sim-client.ts';
import { type ClusterShape, getBrokerName, SimCluster } from './sim-cluster.ts';
import { Violation } from './violation.ts';
import {
  type ClientContext,
  consumeCommitted,
  createClientConfig,
  createConsumer,
  listPartitions,
  PARTITION_COUNT,
  PROCESSOR_GROUP,
  processExactlyOnce,
  produceIdempotently,
  produceTransactionally,
  produceUnsafely,
  TOPICS,
  UNSAFE_TOPIC,
  type Workload,
} from './workloads.ts';

// Compiling WebAssembly takes real time, so it must finish before a broker starts.
await loadXxh3();

/** Simulated time that the faults, and each step of the recovery, may take. */
const PHASE_TIMEOUT_MS = 30_000;
const POLL_MS = 250;
/** Broker events that show which code a run has reached. */
const COUNTED_EVENTS = new Set([
  'log.appended',
  'log.duplicate',
  'log.rolled',
  'log.cleaned',
  'log.truncated',
  'partition.changed',
  'frame.exchanged',
]);

/** The result of one seed. */
export interface SimulationResult {
  readonly violations: readonly Violation[];
  /** The numbers of faults, broker events and transactions, by name. */
  readonly counts: ReadonlyMap<string, number>;
}

/** Returns a seed's cluster. Any eight consecutive seeds have six runs with three brokers and two with one, half of them under TV2. */
function getClusterShape(seed: number): ClusterShape {
  return { brokerCount: seed % 8 < 2 ? 1 : 3, transactionVersion: seed % 2 === 0 ? 2 : 1 };
}

/** Runs a seed. Calls must not overlap. @param onTrace Receives a line for every fault and broker event. */
export async function simulate(seed: number, onTrace?: (line: string) => void): Promise<SimulationResult> {
  const environment = new Environment(seed, onTrace);
  const simulation = new Simulation(environment, getClusterShape(seed));
  return { violations: await environment.run(() => simulation.run()), counts: simulation.counts };
}

/** Formats a seed's violations with the command that replays it. */
export function formatFailure(seed: number, violations: readonly Violation[]): string {
  const { brokerCount, transactionVersion } = getClusterShape(seed);
  return [
    `Seed ${seed} failed (brokers: ${brokerCount}, TV${transactionVersion}):`,
    ...violations.map(({ message }) => `  ${message}`),
    `Replay: npm run simulate -- --seeds ${seed} --trace simulation.log`,
  ].join('\n');
}

class Simulation {
  readonly counts = new Map<string, number>();
  readonly #environment: Environment;
  readonly #cluster: SimCluster;
  readonly #history = new ClientHistory();
  readonly #model = new Model((clientId) => clientId);
  /** The context of the clients that create the topics and read the final offsets. No fault targets them. */
  readonly #observer: ClientContext;
  #isStopping = false;

  constructor(environment: Environment, shape: ClusterShape) {
    const process = environment.createProcess('observer');
    this.#environment = environment;
    this.#cluster = new SimCluster(environment, shape);
    this.#cluster.bus.subscribe(({ type }) => COUNTED_EVENTS.has(type) && this.#count(`event: ${type}`));
    this.#cluster.bus.subscribe((event) => this.#model.add(event));
    this.#observer = {
      application: 'observer',
      client: 'observer',
      platform: {
        clock: process,
        random: environment.random,
        network: environment.network.attach(process, getBrokerName),
      },
      bootstrap: this.#cluster.bootstrap,
      history: this.#history,
      isStopping: () => this.#isStopping,
    };
  }

  async run(): Promise<void> {
    const environment = this.#environment;
    const cluster = this.#cluster;
    const history = this.#history;
    await this.#withTimeout('the cluster did not start', this.#start());
    const producers = [
      this.#startClient('idempotent', produceIdempotently),
      this.#startClient('transactional', produceTransactionally),
      this.#startClient('unsafe', produceUnsafely),
    ];
    const processors = ['processor-a', 'processor-b']
      .slice(environment.random.nextInt(2))
      .map((name) => this.#startClient(name, processExactlyOnce));
    const consumer = this.#startClient('consumer', consumeCommitted);
    const clients = [...producers, ...processors, consumer];
    await this.#withTimeout(
      'a broker did not stop or start',
      injectFaults({ environment, cluster, clients }, (name) => this.#count(`fault: ${name}`)),
    );

    environment.trace('faults have stopped');
    await this.#stopProducers(producers);
    const { records, offsets } = await this.#awaitQuiescence(consumer);
    cluster.checkReplicas();
    const topics = { unsafe: UNSAFE_TOPIC, idempotent: 'events', input: 'orders' };
    const state = { history, records, offsets, topics, reloadTimesMs: cluster.reloadTimesMs };
    for (const { checker, message } of checkFinalState(state))
      environment.fail(new Violation(checker, message));
    const truth = {
      sends: history.sends,
      records: [...records, ...(await this.#readWhenStable([UNSAFE_TOPIC]))],
    };
    const [mistake] = checkHistory(this.#model, truth, (name) => this.#count(`verdict: ${name}`));
    if (mistake !== undefined) environment.fail(new Violation('history', mistake));
    for (const { outcome } of history.transactions) this.#count(`transaction: ${outcome}`);
  }

  async #start(): Promise<void> {
    await this.#cluster.start();
    const admin = new KafkaAdmin({
      platform: this.#observer.platform,
      config: createClientConfig(this.#observer),
    });
    const replicationFactor = this.#cluster.machines.length;
    await admin.createTopics(
      [...TOPICS, UNSAFE_TOPIC].map((name) => ({ name, partitions: PARTITION_COUNT, replicationFactor })),
    );
    await admin.close();
  }

  #startClient(application: string, workload: Workload): SimClient {
    return new SimClient(this.#environment, workload, { ...this.#observer, application });
  }

  /** Stops the producers once each has succeeded after the last fault. */
  async #stopProducers(producers: readonly SimClient[]): Promise<void> {
    const { sends, transactions } = this.#history;
    const [sendCount, transactionCount] = [sends.length, transactions.length];
    await this.#waitUntil('the idempotent producer got no ACK', () =>
      sends.slice(sendCount).some(({ topic, ack }) => topic === 'events' && ack),
    );
    await this.#waitUntil('the transactional producer did not commit', () =>
      transactions
        .slice(transactionCount)
        .some(({ sends, outcome }) => sends[0]?.topic === 'orders' && outcome === 'committed'),
    );
    this.#isStopping = true;
    await this.#waitUntil('a producer did not close', () => producers.every(({ isDone }) => isDone));
  }

  /** Waits until every record is replicated, processed and consumed. Returns the records and the group's offsets. */
  async #awaitQuiescence(
    consumer: SimClient,
  ): Promise<{ records: StoredRecord[]; offsets: Map<string, number> }> {
    const cluster = this.#cluster;
    await this.#waitUntil('a broker did not rejoin every ISR', () =>
      cluster.machines.every(({ nodeId }) => cluster.isInSync(nodeId)),
    );
    const inputs = await this.#readWhenStable(['orders']);
    const group = createConsumer(this.#observer, { 'group.id': PROCESSOR_GROUP });
    const partitions = listPartitions('orders');
    const offsets = new Map<string, number>();
    await this.#waitUntil('the processors did not commit all input', async () => {
      const committed = await group.committed(partitions);
      for (const [index, partition] of partitions.entries())
        offsets.set(partitionName(partition), committed[index]?.offset ?? 0);
      return inputs.every(
        (input) => !input.isCommitted || input.offset < (offsets.get(partitionName(input)) ?? 0),
      );
    });
    const records = await this.#readWhenStable(TOPICS);
    const committed = [
      ...Map.groupBy(
        records.filter(({ isCommitted }) => isCommitted),
        partitionName,
      ),
    ];
    await this.#waitUntil('the consumer did not reach the end', () =>
      committed.every(([name, stored]) =>
        this.#history.reads.some(
          (read) =>
            read.client === consumer.clientId &&
            partitionName(read) === name &&
            read.offset >= (stored.at(-1)?.offset ?? 0),
        ),
      ),
    );
    return { records, offsets };
  }

  /** Waits until the topics have no open transaction and their replicas have the same length, then reads one replica. */
  async #readWhenStable(topics: readonly string[]): Promise<StoredRecord[]> {
    const logs = this.#cluster
      .listReplicas()
      .map(({ log }) => log)
      .filter((log) => topics.includes(log.topicPartition.topic));
    const partitions = [...Map.groupBy(logs, (log) => partitionName(log.topicPartition)).values()];
    await this.#waitUntil(
      `a last stable offset of ${topics.join(', ')} did not reach the log end offset`,
      () =>
        partitions.every(
          (replicas) =>
            new Set(replicas.flatMap((log) => [log.lastStableOffset, log.logEndOffset])).size === 1,
        ),
    );
    return partitions.flatMap((replicas) =>
      replicas.slice(0, 1).flatMap((log) => readStoredRecords(log.topicPartition, log.batchesFrom(0))),
    );
  }

  #waitUntil(failure: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
    const poll = async (): Promise<void> => {
      while (!(await isMet())) await sleep(this.#environment.clock, POLL_MS);
    };
    return this.#withTimeout(failure, poll());
  }

  #withTimeout(failure: string, operation: Promise<void>): Promise<void> {
    const { clock, fail } = this.#environment;
    return operation.finally(
      clock.schedule(PHASE_TIMEOUT_MS, () =>
        fail(new Violation('progress', `${failure} within ${PHASE_TIMEOUT_MS} ms`)),
      ),
    );
  }

  #count(name: string): void {
    this.counts.set(name, (this.counts.get(name) ?? 0) + 1);
  }
}
