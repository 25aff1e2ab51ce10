/** The input of the benchmark: JSON orders, as an external program writes them. */
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import kafkajs from 'kafkajs';
import type { Bench } from './bench.ts';

const CITIES = ['서울', 'Porto', 'Zürich'];
/** Every tenth transaction is aborted. */
const ABORT_EVERY = 10;

interface Load {
  readonly topicCount: number;
  readonly partitionsPerTopic?: number;
  /** They go to the topics in turn. */
  readonly transactionCount: number;
}

/** The number of records in each transaction of `writeOrders`. */
export const TRANSACTION_RECORDS = 100;

function createOrder(seed: number, number: number): { readonly key: string; readonly value: string } {
  const noise = createHash('md5').update(`${seed} ${number}`).digest();
  const value = {
    type: 'OrderCreated',
    orderId: `ORD-${number}`,
    sku: noise.readUInt32BE(0).toString(36),
    city: CITIES[noise.readUInt8(3) % CITIES.length],
    cents: noise.readUInt16BE(4),
    trace: noise.toString('hex', 8),
  };
  return { key: `customer-${noise.readUInt16BE(6) % 5000}`, value: JSON.stringify(value) };
}

/** Writes orders as JSON Lines, and returns the file's path. */
export function writeOrderFile(bench: Bench, count: number): string {
  const path = bench.createPath('orders.jsonl');
  const lines = Array.from({ length: count }, (_, number) => createOrder(bench.options.seed, number).value);
  writeFileSync(path, lines.join('\n'));
  return path;
}

/** Creates the topics `orders.0`, `orders.1`, … and fills them. */
export async function writeOrders(
  bench: Bench,
  broker: string,
  { topicCount, partitionsPerTopic = 1, transactionCount }: Load,
): Promise<void> {
  const kafka = new kafkajs.Kafka({
    brokers: [broker],
    clientId: 'shop',
    logLevel: kafkajs.logLevel.NOTHING,
  });
  const topics = Array.from({ length: topicCount }, (_, index) => ({
    topic: `orders.${index}`,
    numPartitions: partitionsPerTopic,
  }));
  const admin = kafka.admin();
  await admin.createTopics({ topics }).finally(() => admin.disconnect());
  const producer = kafka.producer({ transactionalId: 'shop' });
  await producer.connect();
  try {
    for (let index = 0; index < transactionCount; index++) {
      const messages = Array.from({ length: TRANSACTION_RECORDS }, (_, position) => ({
        ...createOrder(bench.options.seed, index * TRANSACTION_RECORDS + position),
        partition: position % partitionsPerTopic,
      }));
      const transaction = await producer.transaction();
      await transaction.send({ topic: `orders.${index % topicCount}`, messages });
      await ((index + 1) % ABORT_EVERY === 0 ? transaction.abort() : transaction.commit());
    }
  } finally {
    await producer.disconnect();
  }
}
