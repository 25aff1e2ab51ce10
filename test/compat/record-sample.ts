/**
 * Records the sample log directory on Apache Kafka. It needs a JDK and Maven, and replaces core/host/sample.
 *
 *   node test/compat/record-sample.ts
 *
 * - `orders-0`: interleaved transactions, of which an aborted one spans two segments.
 * - `orders-1`: a transaction timeout and a fenced producer.
 * - `orders-2`: another abort across segments, then an open transaction that blocks the LSO.
 */
import { cpSync, rmSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { startKafka } from './support/clusters.ts';

const SAMPLE = fileURLToPath(new URL('../../core/host/sample', import.meta.url));
const PORT = 22_700;
/** Five batches per segment. Only this internal config allows less than 1 MiB. */
const TOPIC_CONFIGS = { 'internal.segment.bytes': '460' };
/** Markers are written after the EndTxn response, so each step pauses to keep the order of the offsets. */
const MARKER_WAIT_MS = 1000;

const platform = createNodePlatform();
const kafka = await startKafka(PORT, [
  'offsets.topic.num.partitions=1',
  'transaction.state.log.num.partitions=1',
  'transaction.abort.timed.out.transaction.cleanup.interval.ms=200',
]);
const config = { 'bootstrap.servers': kafka.bootstrap };
let orderCount = 0;

async function begin(id: string, timeoutMs = 900_000): Promise<KafkaProducer> {
  const settings = { ...config, 'transactional.id': id, 'transaction.timeout.ms': String(timeoutMs) };
  const producer = new KafkaProducer({ platform, config: settings });
  await producer.initTransactions();
  producer.beginTransaction();
  return producer;
}

async function send(producer: KafkaProducer, partition: number, ...values: readonly string[]): Promise<void> {
  for (const value of values)
    await producer.send({ topic: 'orders', partition, key: `order-${++orderCount}`, value });
}

async function end(producer: KafkaProducer, outcome: 'commit' | 'abort'): Promise<void> {
  await producer[`${outcome}Transaction`]();
  await setTimeout(MARKER_WAIT_MS);
  producer.beginTransaction();
}

async function writeOrders(): Promise<void> {
  const plain = new KafkaProducer({ platform, config });
  const shop = await begin('tx-shop');
  const kiosk = await begin('tx-kiosk');
  for (const partition of [0, 1, 2]) await send(shop, partition, 'coffee', 'bagel');
  await end(shop, 'commit');
  await send(plain, 0, 'water');
  await send(kiosk, 0, 'juice', 'salad');
  await send(shop, 0, 'tea');
  await end(kiosk, 'commit');
  await send(shop, 0, 'scone', 'jam', 'butter');
  await send(shop, 2, 'latte', 'muffin', 'cookie');
  await end(shop, 'abort');

  await send(await begin('tx-timeout', MARKER_WAIT_MS), 1, 'soup');
  await setTimeout(3 * MARKER_WAIT_MS);
  await send(await begin('tx-zombie'), 1, 'pasta');
  const successor = await begin('tx-zombie');
  await send(successor, 1, 'pizza');
  await end(successor, 'commit');

  const open = await begin('tx-open');
  await send(open, 2, 'cocoa', 'waffle');
  await send(kiosk, 2, 'toast');
  await end(kiosk, 'commit');
  await send(open, 2, 'syrup');

  const billing = await begin('tx-billing');
  await billing.send({ topic: 'payments', key: 'order-1', value: 'paid' });
  await billing.sendOffsetsToTransaction([{ topic: 'orders', partition: 0, offset: 1 }], {
    groupId: 'billing',
    generationId: -1,
    memberId: '',
    groupInstanceId: null,
  });
  await end(billing, 'commit');
}

try {
  await new KafkaAdmin({ platform, config }).createTopics([
    { name: 'orders', partitions: 3, replicationFactor: 1, configs: TOPIC_CONFIGS },
    { name: 'payments', partitions: 1, replicationFactor: 1 },
  ]);
  await writeOrders();
  await kafka.shutDown();
  rmSync(SAMPLE, { recursive: true, force: true });
  const filter = (path: string) => !/__cluster_metadata|bootstrap\.checkpoint|\.lock$/.test(path);
  cpSync(kafka.logDirectory, SAMPLE, { recursive: true, filter });
} finally {
  await kafka.stop();
}
// The producers stay open, because closing one would abort its transaction.
process.exit();
