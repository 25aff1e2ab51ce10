import { onTestFinished } from 'vitest';
import type { Network, NetworkSocket } from '#core/base/network.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { Broker } from '#core/broker/broker.ts';
import type { TransactionVersion } from '#core/broker/settings/finalized-features.ts';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import type { ClientObserver } from '#core/client/client-observer.ts';
import type { ConsumerRecord } from '#core/client/consumer/consumer.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createTransactionMetadata } from '#core/coordinator/transaction/transaction-metadata.ts';
import { encodeTransactionRecord } from '#core/coordinator/transaction/transaction-record.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { readMarker } from '#core/protocol/records/control-record.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { SimDisk } from '#core/sim/sim-disk.ts';
import { SimNetwork } from '#core/sim/sim-network.ts';
import { advanceUntilSettled } from '../fakes/simulated-time.ts';
import type { BrokerUnderTest } from '../protocol/broker-under-test.ts';
import { createTopic, TestClient } from './broker-harness.ts';

type Config = { readonly [key: string]: string };

export interface ReplayOptions {
  readonly config?: Config;
  readonly transactionVersion?: TransactionVersion;
  /** Topics to create at startup, with one partition each by default. */
  readonly topics?: readonly string[];
  readonly partitions?: number;
  readonly topicConfig?: Config;
  /** If false, the event bus has no subscribers and the broker takes its fast path. */
  readonly isObserved?: boolean;
}

/** Few partitions, so that the internal topics are created quickly. */
export const SMALL_INTERNAL_TOPICS = {
  'transaction.state.log.num.partitions': '3',
  'offsets.topic.num.partitions': '3',
};
/** First producer ID used by `forceEpoch`, far above those the broker allocates in these tests. */
const FIRST_FORCED_PRODUCER_ID = 900_000;
const STEP_MAX_MS = 20;

/**
 * Runs a broker and its clients in one process with a simulated clock, network and disk. Used to
 * replay issues reported by Kafka users.
 */
export class ReplayHarness implements Network, BrokerUnderTest {
  readonly clock = new SimClock();
  readonly events: AnyEvent[] = [];
  readonly #options: ReplayOptions;
  readonly disk = new SimDisk(this.clock);
  readonly #network = new SimNetwork(this.clock);
  readonly #clients: { close(timeoutMs?: number): Promise<void> }[] = [];
  #broker: Broker | undefined;
  #startCount = 0;
  #port = 0;
  #nextSeed = 1;
  #forcedEpochCount = 0;

  /** Starts a harness that is closed when the current test ends. */
  static async start(options: ReplayOptions = {}): Promise<ReplayHarness> {
    const harness = new ReplayHarness(options);
    onTestFinished(() => harness.#close());
    await harness.#boot();
    const client = await harness.connect();
    for (const topic of options.topics ?? []) {
      const configs = options.topicConfig ?? {};
      await harness.settle(createTopic(client, topic, { partitions: options.partitions ?? 1, configs }));
    }
    return harness;
  }

  private constructor(options: ReplayOptions) {
    this.#options = options;
  }

  get broker(): Broker {
    if (this.#broker === undefined) throw new Error('the broker is down');
    return this.#broker;
  }

  get bootstrap(): string {
    return `127.0.0.1:${this.#port}`;
  }

  async #boot(): Promise<void> {
    const { clock } = this;
    const bus = new EventBus(clock);
    if (this.#options.isObserved !== false) bus.subscribe((event) => this.events.push(event));
    const { transactionVersion, config } = this.#options;
    const broker = await this.settle(
      Broker.start({
        platform: {
          clock,
          disk: this.disk,
          network: this.#network,
          random: new SeededRandom(++this.#startCount),
        },
        bus,
        config: { ...SMALL_INTERNAL_TOPICS, ...config },
        directory: '/data',
        port: this.#port,
        ...(transactionVersion === undefined || this.#startCount > 1 ? {} : { transactionVersion }),
      }),
    );
    this.#port = broker.port;
    this.#broker = broker;
  }

  /** Shuts the broker down cleanly. */
  async stop(): Promise<void> {
    const { broker } = this;
    this.#broker = undefined;
    await this.settle(broker.stop());
  }

  /** Shuts the broker down cleanly, if it is running, and restarts it on the same directory. */
  async restart(): Promise<void> {
    if (this.#broker !== undefined) await this.stop();
    await this.#boot();
  }

  /** Simulates `kill -9` between two event-loop ticks and restarts the broker. */
  async crash(): Promise<void> {
    await this.settle(this.broker.crash());
    await this.#boot();
  }

  /** Writes a producer epoch to `__transaction_state` and restarts the broker to load it. */
  async forceEpoch(transactionalId: string, epoch: number): Promise<void> {
    const { transactions, logs } = this.broker;
    const nowMs = this.clock.nowMs();
    const fresh = createTransactionMetadata({
      transactionalId,
      producerId: FIRST_FORCED_PRODUCER_ID + 100_000 * this.#forcedEpochCount++,
      timeoutMs: 60_000,
      nowMs,
    });
    const metadata = { ...fresh, producerEpoch: epoch };
    const { key, value } = encodeTransactionRecord({ transactionalId, metadata, version: 1 });
    const log = logs.get({ topic: TRANSACTION_STATE, partition: transactions.partitionFor(transactionalId) });
    if (log === undefined) throw new Error('there is no topic of transactions yet');
    const batch = buildBatch({ records: [{ timestamp: nowMs, key, value }] });
    await log.append(batch, { origin: 'coordinator', leaderEpoch: log.leaderEpoch });
    await this.restart();
  }

  name(base: string): string {
    return base;
  }

  listen(): never {
    throw new Error('only the broker listens');
  }

  /** Opens a `TestClient` or, when called with an address, a plain socket. */
  connect(): Promise<TestClient>;
  connect(host: string, port: number): Promise<NetworkSocket>;
  connect(host?: string): Promise<TestClient | NetworkSocket> {
    const socket = this.#network.connect('127.0.0.1', this.#port);
    return host === undefined ? socket.then((open) => new TestClient(open)) : socket;
  }

  get platform() {
    return { clock: this.clock, network: this, random: new SeededRandom(100 + this.#nextSeed++) };
  }

  #track<T extends { close(timeoutMs?: number): Promise<void> }>(client: T): T {
    this.#clients.push(client);
    return client;
  }

  producer(config: Config = {}, observer: ClientObserver = {}): KafkaProducer {
    const settings = { 'bootstrap.servers': this.bootstrap, ...config };
    return this.#track(new KafkaProducer({ platform: this.platform, config: settings, observer }));
  }

  /** Creates a consumer that starts at the earliest offset and has auto-commit disabled. */
  consumer(config: Config = {}, observer: ClientObserver = {}): KafkaConsumer {
    const settings = {
      'bootstrap.servers': this.bootstrap,
      'auto.offset.reset': 'earliest',
      'enable.auto.commit': 'false',
      ...config,
    };
    return this.#track(new KafkaConsumer({ platform: this.platform, config: settings, observer }));
  }

  admin(): KafkaAdmin {
    const config = { 'bootstrap.servers': this.bootstrap };
    return this.#track(new KafkaAdmin({ platform: this.platform, config }));
  }

  /** Advances simulated time. */
  advance(ms: number): Promise<void> {
    return this.clock.advance(ms);
  }

  /** Advances simulated time until the promise settles. */
  settle<T>(promise: Promise<T>): Promise<T> {
    return advanceUntilSettled(this.clock, promise, STEP_MAX_MS);
  }

  /** Sends a record and waits for its offset. */
  async send(producer: KafkaProducer, topic: string, value: string): Promise<number> {
    return (await this.settle(producer.send({ topic, partition: 0, value }))).offset;
  }

  /** Runs a complete transaction on partition 0 of a topic. */
  async runTransaction(
    producer: KafkaProducer,
    topic: string,
    values: readonly string[],
    end: 'commit' | 'abort' = 'commit',
  ): Promise<void> {
    producer.beginTransaction();
    await this.settle(Promise.all(values.map((value) => producer.send({ topic, partition: 0, value }))));
    await this.settle(end === 'commit' ? producer.commitTransaction() : producer.abortTransaction());
    await this.advance(1);
  }

  /** Creates a transactional producer and calls `initTransactions`. */
  async startTransactionalProducer(transactionalId: string, config: Config = {}): Promise<KafkaProducer> {
    const producer = this.producer({ 'transactional.id': transactionalId, ...config });
    await this.settle(producer.initTransactions());
    return producer;
  }

  /**
   * Polls until no record arrives for `quietMs`, and returns each record as `offset value`. An empty poll does not end
   * the loop, because a poll can return early when only the position advanced.
   */
  async pollUntilIdle(consumer: KafkaConsumer, quietMs = 2000): Promise<string[]> {
    const received: ConsumerRecord[] = [];
    for (let startMs = this.clock.monotonicMs(); ;) {
      const records = await this.settle(consumer.poll(quietMs));
      if (records.length > 0) startMs = this.clock.monotonicMs();
      received.push(...records);
      if (this.clock.monotonicMs() - startMs >= quietMs) break;
    }
    return received.map(({ offset, value }) => `${offset} ${value}`);
  }

  /** Returns the records that a new consumer receives from partition 0. */
  async readAll(topic: string, isolation: 'read_committed' | 'read_uncommitted'): Promise<string[]> {
    const consumer = this.consumer({ 'isolation.level': isolation });
    consumer.assign([{ topic, partition: 0 }]);
    return this.pollUntilIdle(consumer);
  }

  /** Formats each batch of a partition as one line: `0-1 e0 s0`, `2 COMMIT e0`, `3 plain`. */
  formatLog(topic: string, partition = 0): string[] {
    const log = this.broker.logs.get({ topic, partition });
    if (log === undefined) throw new Error(`${topic}-${partition} does not exist`);
    return [...log.batchesFrom(log.logStartOffset)].map((batch) => {
      const { baseOffset, lastOffset, producerEpoch, baseSequence } = batch;
      const offsets = baseOffset === lastOffset ? `${baseOffset}` : `${baseOffset}-${lastOffset}`;
      const marker = readMarker(batch);
      if (marker !== undefined) return `${offsets} ${marker.type} e${producerEpoch}`;
      return batch.hasProducerId ? `${offsets} e${producerEpoch} s${baseSequence}` : `${offsets} plain`;
    });
  }

  /** Closes the clients and the broker. Throws if a request handler failed unexpectedly. */
  async #close(): Promise<void> {
    const closing = this.#clients.map((client) => client.close(0).catch(() => undefined));
    await this.settle(Promise.all(closing));
    if (this.#broker !== undefined) await this.stop();
    const failed = this.events.find(({ type }) => type === 'broker.handlerFailed');
    if (failed !== undefined) throw new Error(`a handler failed: ${JSON.stringify(failed.data)}`);
  }
}
