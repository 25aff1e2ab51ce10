/**
 * Produces 100-byte records at full speed with one client and prints the timings as a line of JSON.
 *
 *   node --import tsx load-process.ts CLIENT BOOTSTRAP TOPIC RECORDS LIBRARIES
 *
 * All clients use acks=all, at most five in-flight requests and batches of about 16 KB. KafkaJS and Platformatic send
 * one batch per call, so each call passes a full batch. Fencepost's producer batches by `linger.ms`.
 */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';

const VALUE = Buffer.alloc(100, 'x');
/** Fills a batch to just under 16384 bytes. */
const RECORDS_PER_BATCH = 150;
const IN_FLIGHT = 5;

interface Load {
  readonly bootstrap: string;
  readonly topic: string;
  readonly records: number;
  /** The directory in which the third-party clients are installed. */
  readonly libraries: string;
}

interface Client {
  /** Writes `records` records and resolves when all are acknowledged. */
  write(records: number): Promise<void>;
  close(): Promise<void>;
}

/** Calls `send` once per batch, with up to `IN_FLIGHT` concurrent calls. */
async function sendInBatches(records: number, send: (count: number) => Promise<unknown>): Promise<void> {
  let remaining = records;
  const worker = async (): Promise<void> => {
    while (remaining > 0) {
      const count = Math.min(remaining, RECORDS_PER_BATCH);
      remaining -= count;
      await send(count);
    }
  };
  await Promise.all(Array.from({ length: IN_FLIGHT }, worker));
}

/** Imports a third-party client from the benchmark's install directory. */
function importLibrary(folder: string, name: string) {
  const path = createRequire(join(folder, 'package.json')).resolve(name);
  return import(pathToFileURL(path).href);
}

const CLIENTS: { readonly [name: string]: (load: Load) => Promise<Client> } = {
  async fencepost({ bootstrap, topic }) {
    const producer = new KafkaProducer({
      platform: createNodePlatform(),
      config: { 'bootstrap.servers': bootstrap, 'linger.ms': '5' },
    });
    let failures = 0;
    const onDone = (_metadata: unknown, error: Error | null): void => {
      if (error !== null) failures++;
    };
    return {
      async write(records) {
        for (let i = 0; i < records; i++) {
          const backpressure = producer.send({ topic, value: VALUE }, onDone);
          if (backpressure !== undefined) await backpressure;
        }
        await producer.flush();
        if (failures > 0) throw new Error(`${failures} records failed`);
      },
      close: () => producer.close(),
    };
  },

  async kafkajs({ bootstrap, topic, libraries }) {
    const { Kafka, logLevel, Partitioners } = await importLibrary(libraries, 'kafkajs');
    const kafka = new Kafka({ brokers: [bootstrap], logLevel: logLevel.ERROR });
    const producer = kafka.producer({
      createPartitioner: Partitioners.DefaultPartitioner,
      maxInFlightRequests: IN_FLIGHT,
    });
    await producer.connect();
    return {
      write: (records) =>
        sendInBatches(records, (count) =>
          producer.send({
            topic,
            acks: -1,
            messages: Array.from({ length: count }, () => ({ value: VALUE })),
          }),
        ),
      close: () => producer.disconnect(),
    };
  },

  async platformatic({ bootstrap, topic, libraries }) {
    const { Producer } = await importLibrary(libraries, '@platformatic/kafka');
    const producer = new Producer({
      clientId: 'bench',
      bootstrapBrokers: [bootstrap],
      maxInflights: IN_FLIGHT,
    });
    return {
      write: (records) =>
        sendInBatches(records, (count) =>
          producer.send({
            acks: -1,
            messages: Array.from({ length: count }, () => ({ topic, value: VALUE })),
          }),
        ),
      close: () => producer.close(),
    };
  },
};

const [, , name = '', bootstrap = '', topic = '', records = '0', libraries = ''] = process.argv;
const createClient = CLIENTS[name];
if (createClient === undefined) throw new Error(`no client ${name}`);
const load = { bootstrap, topic, records: Number(records), libraries };
const client = await createClient(load);
// Warm-up: opens the connection and triggers JIT compilation.
await client.write(load.records / 10);
const cpu = process.cpuUsage();
const startMs = performance.now();
await client.write(load.records);
const elapsedMs = performance.now() - startMs;
const { user, system } = process.cpuUsage(cpu);
await client.close();
const perSecond = Math.round((load.records / elapsedMs) * 1000);
process.stdout.write(
  `${JSON.stringify({ perSecond, cpuMs: Math.round((user + system) / 1000), elapsedMs: Math.round(elapsedMs) })}\n`,
);
