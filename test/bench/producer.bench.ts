import { afterAll, bench, describe } from 'vitest';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { buildProduceResponse, ScriptedBroker } from '../support/client/scripted-broker.ts';

const RECORDS = 20_000;
const VALUE = Buffer.alloc(100, 'x');

/** Creates a producer whose stub broker responds immediately and stores nothing, so only the producer is measured. */
function createProducer(config: { readonly [key: string]: string }): KafkaProducer {
  const broker = new ScriptedBroker({ topics: { t: 1 } });
  broker.on('Produce', (request) => {
    broker.requests.length = 0;
    return buildProduceResponse(request, () => ({ errorCode: 0, baseOffset: 0 }));
  });
  const producer = new KafkaProducer({
    platform: { ...createNodePlatform(), network: broker },
    config: { 'bootstrap.servers': '127.0.0.1:9092', ...config },
  });
  afterAll(() => producer.close());
  return producer;
}

async function sendAll(producer: KafkaProducer): Promise<void> {
  for (let i = 0; i < RECORDS; i++) void producer.send({ topic: 't', value: VALUE });
  await producer.flush();
}

const idempotent = createProducer({});
const plain = createProducer({ 'enable.idempotence': 'false' });
const compressed = createProducer({ 'compression.type': 'lz4' });

describe(`${RECORDS} records of 100 bytes, batches of 16 KiB`, () => {
  bench('idempotent', () => sendAll(idempotent));
  bench('without idempotence', () => sendAll(plain));
  bench('compressed with lz4', () => sendAll(compressed));
});
