import type { Platform } from '#core/base/platform.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { SAVED_LOG_BYTES_MAX } from '#core/lab/sandbox/disk-limits.ts';

/** Writes more to a topic than a saved run can hold, as an external program. */
export async function fillBeyondLimit(platform: Platform, bootstrap: string, topic: string): Promise<void> {
  const producer = new KafkaProducer({ platform, config: { 'bootstrap.servers': bootstrap } });
  const value = Buffer.alloc(1_000_000);
  for (let bytes = 0; bytes <= SAVED_LOG_BYTES_MAX; bytes += value.length)
    await producer.send({ topic, partition: 0, key: null, value });
  await producer.close();
}
