import { assert } from '#core/base/assert.ts';
import type { Platform } from '#core/base/platform.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import type { Task } from '#core/base/task.ts';
import { loadXxh3 } from '#core/base/xxh3.ts';
import { BrokerCluster } from '#core/broker/broker-cluster.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { History } from '#core/history/history.ts';
import type { Program } from '#core/lab-api/views/challenge-views.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { SimDisk } from '#core/sim/sim-disk.ts';
import { SimNetwork } from '#core/sim/sim-network.ts';
import { type Challenge, selectSettings } from './challenge.ts';
import { INPUT } from './statements.ts';

/** The simulated time between two checks of a condition. */
export const TICK_MS = 20;
/** Longer than the request and transaction timeouts of a program together. */
const WAIT_MS_MAX = 30_000;
const CLIENT_ID_PREFIX = 'app-';

const BROKER_CONFIG = {
  'offsets.topic.num.partitions': '1',
  'transaction.state.log.num.partitions': '1',
  'transaction.abort.timed.out.transaction.cleanup.interval.ms': '1000',
};

/** Returns the `client.id` of one of the program's processes. */
export function toClientId(process: string): string {
  return CLIENT_ID_PREFIX + process;
}

/** Returns the label of the program's process that uses a `client.id`, or null for any other client. */
export function findProcess(clientId: string | null): string | null {
  return clientId?.startsWith(CLIENT_ID_PREFIX) ? clientId.slice(CLIENT_ID_PREFIX.length) : null;
}

/**
 * The brokers of one game and their history. Clock, disk and network are simulated, so nothing happens between two calls and
 * there is nothing to close.
 */
export class GameCluster {
  readonly clock = new SimClock();
  readonly platform: Platform = {
    clock: this.clock,
    disk: new SimDisk(this.clock),
    network: new SimNetwork(this.clock),
    random: new SeededRandom(1),
  };
  readonly bus = new EventBus(this.clock);
  readonly history = new History(findProcess);
  readonly #task: Task;
  #brokers: BrokerCluster | undefined;

  /** @param task Cancels every wait. */
  constructor(task: Task) {
    this.#task = task;
    this.bus.subscribe((event) => this.history.add(event));
  }

  get brokers(): BrokerCluster {
    assert(this.#brokers !== undefined, 'the brokers have started');
    return this.#brokers;
  }

  get bootstrap(): string {
    return this.brokers.nodes.map(({ port }) => `127.0.0.1:${port}`).join(',');
  }

  get hasOpenTransaction(): boolean {
    return this.brokers.nodes.some(
      ({ state, broker }) =>
        state === 'running' &&
        [...broker.logs.partitions()].some((log) => log.lastStableOffset < log.highWatermark),
    );
  }

  /** Returns a group's committed offset in a processor's input, or 0 if it has none. Pending offsets do not count. */
  readCommittedOffset(groupId: string): number {
    return this.brokers.node(1).broker.groups.describeOffsets(groupId)?.committed[0]?.entry.offset ?? 0;
  }

  /** Starts the brokers, creates the topics and writes a processor's input. */
  async start(challenge: Challenge, program: Program): Promise<void> {
    const { platform, bus } = this;
    const { brokerCount = 1, output, expected } = challenge;
    const { 'transaction.version': version, ...config } = selectSettings(challenge, program, 'cluster');
    // Compiling WebAssembly takes real time, during which the simulated clock must stand still.
    await loadXxh3();
    this.#brokers = await this.settle(
      BrokerCluster.start({
        platform,
        bus,
        brokerCount,
        transactionVersion: version === '1' ? 1 : 2,
        config: { ...BROKER_CONFIG, ...config },
        directory: '/data',
        port: 9092,
      }),
    );
    this.#createTopic(output, selectSettings(challenge, program, 'topic'));
    if (!challenge.isProcessor) return;
    this.#createTopic(INPUT.topic, {});
    const producer = new KafkaProducer({
      platform,
      config: { 'bootstrap.servers': this.bootstrap, 'enable.idempotence': 'false' },
    });
    await this.settle(Promise.all(expected.map((value) => producer.send({ ...INPUT, value }))));
    await this.settle(producer.close());
  }

  /**
   * Advances the clock by at least one tick, until a condition holds or 30 simulated seconds have passed. Yields after every timer.
   * @throws {TaskCancelledError}
   */
  async runUntil(condition: () => boolean): Promise<void> {
    const deadlineMs = this.clock.monotonicMs() + WAIT_MS_MAX;
    do {
      this.#task.throwIfCancelled();
      await this.clock.advance(TICK_MS);
    } while (!condition() && this.clock.monotonicMs() < deadlineMs);
  }

  /** Advances the clock until an operation has ended, and returns its result. */
  async settle<T>(operation: Promise<T>): Promise<T> {
    let isSettled = false;
    void Promise.allSettled([operation]).then(() => {
      isSettled = true;
    });
    await this.runUntil(() => isSettled);
    assert(isSettled, 'an operation without faults ends');
    return operation;
  }

  #createTopic(name: string, overrides: Program['settings']): void {
    const assignments = [this.brokers.nodes.map(({ nodeId }) => nodeId)];
    this.brokers.node(1).broker.topicCreation.create({ name, partitions: 1, assignments, overrides });
  }
}
