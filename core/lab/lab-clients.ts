/** Operations that the lab performs on its own broker as an ordinary Kafka client. */

import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import type { ClientPlatform } from '#core/client/client-platform.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';

/** The client ID of `writePlain`. */
export const SEED_CLIENT_ID = 'fencepost-seed';

/** A record with an explicit partition. */
export interface PartitionedRecord {
  readonly partition: number;
  readonly key: string;
  readonly value: string;
}

export interface LabClientOptions {
  readonly platform: ClientPlatform;
  readonly bootstrap: string;
}

/** Creates a topic with replication factor 1 through the admin client. */
export async function createTopic(
  { platform, bootstrap }: LabClientOptions,
  topic: string,
  partitions: number,
): Promise<void> {
  const admin = new KafkaAdmin({
    platform,
    config: { 'bootstrap.servers': bootstrap, 'client.id': 'fencepost-admin' },
  });
  try {
    await admin.createTopics([{ name: topic, partitions, replicationFactor: 1 }]);
  } finally {
    await admin.close();
  }
}

/** Writes records with a non-idempotent, non-transactional producer and waits for their acknowledgement. */
export async function writePlain(
  { platform, bootstrap }: LabClientOptions,
  topic: string,
  records: readonly PartitionedRecord[],
): Promise<void> {
  const producer = new KafkaProducer({
    platform,
    config: {
      'bootstrap.servers': bootstrap,
      'client.id': SEED_CLIENT_ID,
      'enable.idempotence': 'false',
      acks: 'all',
    },
  });
  try {
    await Promise.all(records.map((record) => producer.send({ topic, ...record })));
  } finally {
    await producer.close();
  }
}
