/** The applications that run in the simulated client processes. One that throws is restarted, as by a supervisor. */

import { sleep } from '#core/base/clock.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { ClientPlatform } from '#core/client/client-platform.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { ClientHistory, Send, Transaction } from './client-history.ts';
import type { SimRandom } from './sim-random.ts';
import { Violation } from './violation.ts';

/** The idempotent producer writes `events` and the transactional one `orders`, which the processors transform to `invoices`. */
export const TOPICS = ['events', 'orders', 'invoices'] as const;
/** Written without guarantees, so that the history has losses and duplicates to report. */
export const UNSAFE_TOPIC = 'metrics';
export const PARTITION_COUNT = 2;
export const PROCESSOR_GROUP = 'processors';

const POLL_MS = 1000;
const ABORT_PROBABILITY = 0.2;

type Config = { readonly [key: string]: string };

/** The environment of one client instance. */
export interface ClientContext {
  /** Shared by all instances of the application. It is also the transactional ID. */
  readonly application: string;
  /** Unique in the run. It is also the client ID. */
  readonly client: string;
  readonly platform: ClientPlatform & { readonly random: SimRandom };
  readonly bootstrap: string;
  readonly history: ClientHistory;
  /** Returns true once the producers should finish. */
  isStopping(): boolean;
}

export type Workload = (context: ClientContext) => Promise<void>;

/** Returns the partitions of the topics. */
export function listPartitions(...topics: readonly string[]): TopicPartition[] {
  return topics.flatMap((topic) =>
    Array.from({ length: PARTITION_COUNT }, (_, partition) => ({ topic, partition })),
  );
}

/**
 * Sends bursts of records with up to five requests in flight. It first waits for one ACK per partition, because Kafka accepts any
 * first sequence number from an unknown producer, so a second batch can overtake a rejected first one.
 */
export async function produceIdempotently(context: ClientContext): Promise<void> {
  const { clock, random } = context.platform;
  const producer = createProducer(context, {});
  const partitions = listPartitions('events');
  await Promise.all(partitions.map((partition) => send(context, producer, partition).acked));
  while (!context.isStopping()) {
    for (let count = random.between(1, 4); count > 0; count--) {
      send(context, producer, random.pick(partitions));
      await sleep(clock, random.between(0, 8));
    }
    await sleep(clock, random.between(0, 1200));
    if (random.chance(0.5)) await producer.flush();
  }
  await producer.close();
}

/** Sends records with retries but without idempotence, mostly with acks=1. */
export async function produceUnsafely(context: ClientContext): Promise<void> {
  const { clock, random } = context.platform;
  const producer = createProducer(context, {
    'enable.idempotence': 'false',
    acks: random.pick(['1', '1', 'all']),
  });
  while (!context.isStopping()) {
    send(context, producer, random.pick(listPartitions(UNSAFE_TOPIC)));
    await sleep(clock, random.between(0, random.pick([5, 400])));
  }
  await producer.close();
}

/** Commits and aborts transactions that span partitions. */
export async function produceTransactionally(context: ClientContext): Promise<void> {
  const { clock, random } = context.platform;
  const producer = createProducer(context, { 'transactional.id': context.application });
  await producer.initTransactions();
  while (!context.isStopping()) {
    const records = Array.from({ length: random.between(1, 4) }, () => random.pick(listPartitions('orders')));
    await runTransaction(context, producer, records);
    if (random.chance(0.7)) await sleep(clock, random.between(0, 1500));
  }
  await producer.close();
}

/** Writes one output for each input and commits the group's offsets in the same transaction (KIP-447). */
export async function processExactlyOnce(context: ClientContext): Promise<void> {
  const producer = createProducer(context, { 'transactional.id': context.application });
  await producer.initTransactions();
  const consumer = createConsumer(context, { 'group.id': PROCESSOR_GROUP });
  consumer.subscribe(['orders']);
  for (;;) {
    const inputs = await consumer.poll(POLL_MS);
    if (inputs.length === 0) continue;
    const outputs = inputs.map(({ partition, value }) => ({
      topic: 'invoices',
      partition,
      input: String(value),
    }));
    const isCommitted = await runTransaction(context, producer, outputs, () =>
      producer.sendOffsetsToTransaction(consumer.consumedOffsets(), consumer.groupMetadata()),
    );
    if (isCommitted) continue;
    for (const input of inputs.toReversed()) consumer.seek(input, input.offset);
  }
}

/** Reads all topics from the beginning. No fault justifies an exception, which would for example report a truncated log. */
export async function consumeCommitted(context: ClientContext): Promise<void> {
  const { client, history } = context;
  const consumer = createConsumer(context, {});
  consumer.assign(listPartitions(...TOPICS));
  for (;;) {
    const records = await consumer.poll(POLL_MS).catch((error: Error) => {
      throw new Violation('isolation', `poll() failed in ${client}: ${error.message}`);
    });
    for (const { topic, partition, offset, value } of records)
      history.reads.push({ client, topic, partition, offset, value: String(value) });
    await sleep(context.platform.clock, context.platform.random.between(0, 400));
  }
}

/** Returns the settings of every client. Timeouts are short, so that a few seconds of faults exceed them. */
export function createClientConfig({ bootstrap, client }: ClientContext): Config {
  return {
    'bootstrap.servers': bootstrap,
    'client.id': client,
    'request.timeout.ms': '1500',
    'socket.connection.setup.timeout.ms': '1000',
    'socket.connection.setup.timeout.max.ms': '2000',
  };
}

/** Creates a `read_committed` consumer without auto-commit. */
export function createConsumer(context: ClientContext, config: Config): KafkaConsumer {
  return new KafkaConsumer({
    platform: context.platform,
    config: {
      ...createClientConfig(context),
      'isolation.level': 'read_committed',
      'auto.offset.reset': 'earliest',
      'enable.auto.commit': 'false',
      'fetch.max.wait.ms': '1000',
      'session.timeout.ms': '2500',
      'heartbeat.interval.ms': '800',
      'max.poll.interval.ms': '4000',
      'max.partition.fetch.bytes': context.platform.random.pick(['300', '1048576']),
      ...config,
    },
  });
}

function createProducer(context: ClientContext, config: Config): KafkaProducer {
  const { random } = context.platform;
  return new KafkaProducer({
    platform: context.platform,
    config: {
      ...createClientConfig(context),
      'linger.ms': random.pick(['0', '5']),
      'compression.type': random.pick(['none', 'none', 'snappy', 'lz4']),
      'delivery.timeout.ms': random.pick(['2500', '120000']),
      'transaction.timeout.ms': random.pick(['2000', '6000']),
      ...config,
    },
  });
}

/** Records and sends a record with a unique value. */
function send(
  { client, history, platform: { clock } }: ClientContext,
  producer: KafkaProducer,
  record: Pick<Send, 'topic' | 'partition' | 'input'>,
): { readonly sent: Send; readonly acked: Promise<void> } {
  const sent: Send = {
    ...record,
    client,
    value: `${client}#${history.sends.length}`,
    sentAtMs: clock.nowMs(),
  };
  history.sends.push(sent);
  const acked = producer.send(sent).then(({ offset }) => {
    sent.ack = { offset, atMs: clock.nowMs() };
  });
  acked.catch(() => undefined);
  return { sent, acked };
}

/**
 * Runs a transaction, which aborts by choice or after an abortable error. Returns true if it committed.
 * @throws After any other error.
 */
async function runTransaction(
  context: ClientContext,
  producer: KafkaProducer,
  records: readonly Pick<Send, 'topic' | 'partition' | 'input'>[],
  sendOffsets?: () => Promise<void>,
): Promise<boolean> {
  const { clock, random } = context.platform;
  producer.beginTransaction();
  const sends: Send[] = [];
  const transaction: Transaction = { sends, outcome: 'aborted' };
  context.history.transactions.push(transaction);
  try {
    for (const record of records) {
      sends.push(send(context, producer, record).sent);
      if (random.chance(0.3)) await sleep(clock, random.between(0, 100));
    }
    await sendOffsets?.();
    if (!random.chance(ABORT_PROBABILITY)) {
      transaction.outcome = 'unknown';
      await producer.commitTransaction();
      transaction.outcome = 'committed';
      return true;
    }
    if (random.chance(0.7)) await producer.flush();
  } catch (error) {
    if (producer.transactionState !== 'ABORTABLE_ERROR') throw error;
  }
  await producer.abortTransaction();
  transaction.outcome = 'aborted';
  return false;
}
