import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';

/** Writes one record as a client that does not belong to the lab, and waits for the acknowledgement. */
export async function sendExternally(port: number, topic: string, partition = 0): Promise<void> {
  const producer = new KafkaProducer({
    platform: createNodePlatform(),
    config: { 'bootstrap.servers': `127.0.0.1:${port}` },
  });
  await producer.send({ topic, partition, key: 'mine', value: 'kept' });
  await producer.close();
}
