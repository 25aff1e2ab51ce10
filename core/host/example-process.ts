/**
 * Entry point of the example applications for `fencepost verify`. Both write one invoice for each order, in a transaction.
 * With the argument `faulty`, the consumed offsets are committed after the transaction instead of in it.
 */
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { DEFAULT_PORT } from '#core/config/broker/listeners.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';

const POLL_MS = 1_000;

async function billOrders(bootstrap: string, isFaulty: boolean): Promise<never> {
  const platform = createNodePlatform();
  const producer = new KafkaProducer({
    platform,
    config: { 'bootstrap.servers': bootstrap, 'transactional.id': 'billing', 'request.timeout.ms': '3000' },
  });
  const consumer = new KafkaConsumer({
    platform,
    config: {
      'bootstrap.servers': bootstrap,
      'group.id': 'billing',
      'enable.auto.commit': 'false',
      'isolation.level': 'read_committed',
      'auto.offset.reset': 'earliest',
      'request.timeout.ms': '3000',
    },
  });
  // This fences any earlier instance before the offsets are read, so the partitions need no group membership.
  await producer.initTransactions();
  const partitions = await consumer.partitionsFor('orders');
  consumer.assign(partitions.map(({ partition }) => ({ topic: 'orders', partition })));

  for (;;) {
    const orders = await consumer.poll(POLL_MS);
    if (orders.length === 0) continue;
    producer.beginTransaction();
    await Promise.all(orders.map(({ key, value }) => producer.send({ topic: 'invoices', key, value })));
    if (isFaulty) {
      await producer.commitTransaction();
      await consumer.commitSync();
    } else {
      await producer.sendOffsetsToTransaction(consumer.consumedOffsets(), consumer.groupMetadata());
      await producer.commitTransaction();
    }
    process.stdout.write(`billed ${orders.map(({ key }) => key).join(', ')}\n`);
  }
}

// Exiting is a safe response to any error: the next instance aborts the transaction and resumes from the committed offsets.
billOrders(
  process.env['KAFKA_BOOTSTRAP_SERVERS'] ?? `127.0.0.1:${DEFAULT_PORT}`,
  process.argv[2] === 'faulty',
).catch((error: unknown) => process.stderr.write(`${String(error)}\n`, () => process.exit(1)));
