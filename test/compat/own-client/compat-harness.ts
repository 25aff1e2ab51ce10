import type { Clock } from '#core/base/clock.ts';
import { sleep } from '#core/base/clock.ts';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import type { ClientObserver } from '#core/client/client-observer.ts';
import type { ConsumerRecord } from '#core/client/consumer/consumer.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import type { ResponseNotice } from '#core/protocol/client-connection.ts';

type Config = { readonly [key: string]: string };

/** Checks by name. A check may return a note to print with its result. */
export type Checks = { readonly [name: string]: (harness: CompatHarness) => Promise<string | undefined> };

/** A failed assertion. */
export class CheckFailed extends Error {}

/** Throws `CheckFailed` unless the condition holds. */
export function expect(condition: boolean, description: string): asserts condition {
  if (!condition) throw new CheckFailed(description);
}

/** Throws `CheckFailed` unless both values have the same JSON form. */
export function assertEqual(actual: unknown, expected: unknown, description: string): void {
  const [a, e] = [JSON.stringify(actual), JSON.stringify(expected)];
  if (a !== e) throw new CheckFailed(`${description}: expected ${e}, got ${a}`);
}

/** Returns the Java exception name that a promise rejects with, or `none` if it resolves. */
export async function catchExceptionName(work: Promise<unknown>): Promise<string> {
  try {
    await work;
    return 'none';
  } catch (error) {
    return (error as { exception?: string }).exception ?? (error as Error).name;
  }
}

/** Polls up to 20 times to surface an expected error. */
export async function pollUntilThrows(consumer: KafkaConsumer): Promise<void> {
  for (let i = 0; i < 20; i++) await consumer.poll(200);
}

/** A log of the responses that a client received. */
export interface Tracer extends ClientObserver {
  /** `Api: code NAME` of every error, in order. */
  readonly errors: string[];
  /** `Api vN` of every response, in order. */
  readonly calls: string[];
}

/** Creates a client observer that records responses. */
export function createTracer(): Tracer {
  const errors: string[] = [];
  const calls: string[] = [];
  return {
    errors,
    calls,
    onResponse({ api, version, errors: responseErrors }: ResponseNotice) {
      calls.push(`${api} v${version}`);
      for (const { code, error } of responseErrors) errors.push(`${api}: ${code} ${error}`);
    },
  };
}

/** Creates clients and topics on one cluster for a compatibility check, and closes the clients afterwards. */
export class CompatHarness {
  readonly #platform = createNodePlatform();
  readonly #bootstrap: string;
  readonly #run: string;
  #serial = 0;
  #open: { close(timeoutMs?: number): Promise<void> }[] = [];

  constructor(bootstrap: string) {
    this.#bootstrap = bootstrap;
    this.#run = this.#platform.clock.nowMs().toString(36);
  }

  get clock(): Clock {
    return this.#platform.clock;
  }

  uniqueName(prefix: string): string {
    return `${prefix}-${this.#run}-${++this.#serial}`;
  }

  #track<T extends { close(timeoutMs?: number): Promise<void> }>(client: T): T {
    this.#open.push(client);
    return client;
  }

  producer(config: Config = {}, observer: ClientObserver = {}): KafkaProducer {
    const settings = { 'bootstrap.servers': this.#bootstrap, 'max.block.ms': '30000', ...config };
    return this.#track(new KafkaProducer({ platform: this.#platform, config: settings, observer }));
  }

  /** The base configuration of all consumers. */
  get consumerConfig(): Config {
    return {
      'bootstrap.servers': this.#bootstrap,
      'auto.offset.reset': 'earliest',
      'enable.auto.commit': 'false',
    };
  }

  /** Creates a consumer that starts at the earliest offset, with auto-commit disabled. */
  consumer(config: Config = {}): KafkaConsumer {
    const settings = { ...this.consumerConfig, ...config };
    return this.#track(new KafkaConsumer({ platform: this.#platform, config: settings }));
  }

  admin(): KafkaAdmin {
    const config = { 'bootstrap.servers': this.#bootstrap };
    return this.#track(new KafkaAdmin({ platform: this.#platform, config }));
  }

  /** Creates and initialises a producer with a unique transactional ID. */
  async transactional(config: Config = {}): Promise<{ readonly p: KafkaProducer; readonly trace: Tracer }> {
    const trace = createTracer();
    const p = this.producer({ 'transactional.id': this.uniqueName('tx'), ...config }, trace);
    await p.initTransactions();
    return { p, trace };
  }

  async newTopic(partitions = 1): Promise<string> {
    const topic = this.uniqueName('t');
    await this.admin().createTopics([{ name: topic, partitions, replicationFactor: 1 }]);
    return topic;
  }

  async findTransactionalId(producerId: number): Promise<string> {
    const [listed] = await this.admin().listTransactions({ producerIds: [producerId] });
    return listed?.transactionalId ?? '';
  }

  /** Polls until `count` records have arrived or none has arrived for `quietMs`. */
  async read(from: KafkaConsumer, count: number, quietMs = 5000): Promise<ConsumerRecord[]> {
    const records: ConsumerRecord[] = [];
    let quietSinceMs = this.clock.monotonicMs();
    while (records.length < count && this.clock.monotonicMs() - quietSinceMs < quietMs) {
      const polled = await from.poll(200);
      if (polled.length > 0) quietSinceMs = this.clock.monotonicMs();
      records.push(...polled);
    }
    return records;
  }

  /** Returns all values of a partition that are visible at an isolation level. */
  async readValues(topic: string, isolation: string, partition = 0): Promise<(string | null)[]> {
    const consumer = this.consumer({ 'isolation.level': isolation });
    consumer.assign([{ topic, partition }]);
    const [end = 0] = await consumer.endOffsets([{ topic, partition }]);
    const values: (string | null)[] = [];
    const deadlineMs = this.clock.monotonicMs() + 10000;
    while ((await consumer.position({ topic, partition })) < end && this.clock.monotonicMs() < deadlineMs) {
      for (const { value } of await consumer.poll(500)) values.push(value?.toString() ?? null);
    }
    await consumer.close();
    return values;
  }

  async waitUntil(condition: () => Promise<boolean>, timeoutMs = 10000): Promise<void> {
    const deadlineMs = this.clock.monotonicMs() + timeoutMs;
    while (!(await condition())) {
      const description = condition.toString().slice(0, 120);
      expect(
        this.clock.monotonicMs() < deadlineMs,
        `condition not met after ${timeoutMs} ms: ${description}`,
      );
      await sleep(this.clock, 50);
    }
  }

  /** Closes every client of the check. */
  async closeAll(): Promise<void> {
    const open = this.#open;
    this.#open = [];
    await Promise.all(open.map((client) => client.close(2000).catch(() => undefined)));
  }
}
