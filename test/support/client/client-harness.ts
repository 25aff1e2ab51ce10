import { SeededRandom } from '#core/base/seeded-random.ts';
import type { ClientObserver, ProducerStateNotice } from '#core/client/client-observer.ts';
import type { ClientPlatform } from '#core/client/client-platform.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import type { KafkaProducerOptions } from '#core/client/producer/create-producer-components.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { ProducerRecord, RecordMetadata } from '#core/client/producer/producer.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import type { ScriptedBrokerOptions } from './scripted-broker.ts';
import { ScriptedBroker } from './scripted-broker.ts';

type Config = { readonly [key: string]: string };

/** The current result of a promise. Both fields are undefined while it is pending. */
export interface TrackedPromise<T> {
  value: T | undefined;
  error: (Error & { exception?: string }) | undefined;
}

/** Returns an object that is updated when the promise settles. */
export function trackPromise<T>(promise: Promise<T>): TrackedPromise<T> {
  const outcome: TrackedPromise<T> = { value: undefined, error: undefined };
  promise.then(
    (value) => {
      outcome.value = value;
    },
    (error: Error) => {
      outcome.error = error;
    },
  );
  return outcome;
}

/** Producer options except the platform, which the harness provides. */
export type HarnessProducerOptions = Omit<KafkaProducerOptions, 'platform'>;

/** Creates clients that run on a simulated clock and connect to a `ScriptedBroker`. */
export class ClientHarness {
  readonly clock = new SimClock();
  readonly broker: ScriptedBroker;
  readonly platform: ClientPlatform;
  /** All producer state changes, in order. */
  readonly states: ProducerStateNotice[] = [];

  constructor(options: ScriptedBrokerOptions = { topics: { t: 3 } }, platform: Partial<ClientPlatform> = {}) {
    this.broker = new ScriptedBroker(options);
    this.platform = { clock: this.clock, network: this.broker, random: new SeededRandom(7), ...platform };
  }

  producer(config: Config = {}, options: Partial<HarnessProducerOptions> = {}): KafkaProducer {
    const observer: ClientObserver = {
      onStateChange: (notice) => void this.states.push(notice),
      ...options.observer,
    };
    return new KafkaProducer({
      ...options,
      platform: this.platform,
      config: { 'bootstrap.servers': '127.0.0.1:9092', 'linger.ms': '0', ...config },
      observer,
    });
  }

  consumer(config: Config = {}): KafkaConsumer {
    return new KafkaConsumer({
      platform: this.platform,
      config: { 'bootstrap.servers': '127.0.0.1:9092', ...config },
    });
  }

  /** Advances simulated time. */
  async advance(ms = 50): Promise<void> {
    await this.clock.advance(ms);
  }

  /** Advances simulated time until the promise settles, by at most one minute. */
  async settle<T>(promise: Promise<T>): Promise<T> {
    const outcome = trackPromise(promise);
    for (let i = 0; i < 1200 && outcome.value === undefined && outcome.error === undefined; i++) {
      await this.clock.advance(50);
      let isSettled = false;
      void promise.then(
        () => {
          isSettled = true;
        },
        () => {
          isSettled = true;
        },
      );
      await this.clock.advance(0);
      if (isSettled) break;
    }
    return promise;
  }

  /** Sends a record and waits for the result. */
  async send(producer: KafkaProducer, record: ProducerRecord): Promise<RecordMetadata> {
    return this.settle(producer.send(record));
  }

  /** Base sequences of the accepted batches of a partition, in log order. */
  sequences(partition: string): readonly number[] {
    return (this.broker.logs.get(partition) ?? []).map(({ baseSequence }) => baseSequence);
  }
}

/** Creates a harness with this transaction version and a producer that has completed `initTransactions`. */
export async function startTransactionalProducer(
  transactionVersion: number,
  config: Config = {},
  options: Partial<HarnessProducerOptions> = {},
): Promise<{ readonly world: ClientHarness; readonly producer: KafkaProducer }> {
  const harness = new ClientHarness({ topics: { t: 3 }, transactionVersion });
  const producer = harness.producer({ 'transactional.id': 'id', ...config }, options);
  await harness.settle(producer.initTransactions());
  return { world: harness, producer };
}
