/** Operations that the lab performs on its cluster as an ordinary Kafka client. */

import { KafkaAdmin, type NewTopic } from '#core/client/admin/kafka-admin.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { type Cluster, getClientBootstrap, requireRunningBroker } from '../cluster/cluster.ts';
import { createDiskFailedError } from '../cluster/describe-failure.ts';
import type { ProcessConnection } from './producers/producer-messages.ts';

/** The client ID of `writeSeedRecords`. */
export const SEED_CLIENT_ID = 'fencepost-seed';
/** The client ID of the topic operations. */
export const ADMIN_CLIENT_ID = 'fencepost-admin';

/** A record with an explicit partition. */
export interface PartitionedRecord {
  readonly partition: number;
  readonly key: string;
  readonly value: string;
}

/** The cluster that a temporary client connects to. */
export interface LabClientOptions {
  readonly cluster: Cluster;
}

/**
 * Creates a topic through the admin client, so that the request is validated and recorded.
 * @param replicationFactor −1 selects the cluster's default.
 * @param replicas The brokers of each partition. By default the controller chooses them.
 */
export function createTopic(
  options: LabClientOptions,
  name: string,
  partitions: number,
  configs?: NewTopic['configs'],
  replicationFactor = -1,
  replicas?: NewTopic['replicas'],
): Promise<void> {
  return withAdmin(options, (admin) =>
    admin.createTopics([
      {
        name,
        configs,
        ...(replicas?.length === partitions ? { replicas } : { partitions, replicationFactor }),
      },
    ]),
  );
}

/** Raises a topic's partition count through the admin client. */
export function growTopic(options: LabClientOptions, name: string, partitions: number): Promise<void> {
  return withAdmin(options, (admin) => admin.createPartitions(name, partitions));
}

/** Runs requests on a temporary admin client. @throws {LabError} BROKER_DOWN, DISK_FAILED */
export async function withAdmin<T>(
  { cluster }: LabClientOptions,
  run: (admin: KafkaAdmin) => Promise<T>,
): Promise<T> {
  requireRunningBroker(cluster);
  const findStorageFailure = () => cluster.control?.storageFailure() ?? null;
  const admin = new KafkaAdmin({
    shouldStopRetrying: () => findStorageFailure() !== null,
    platform: cluster.clientPlatform,
    config: { 'bootstrap.servers': getClientBootstrap(cluster), 'client.id': ADMIN_CLIENT_ID },
  });
  try {
    const result = await run(admin);
    await cluster.refresh?.();
    return result;
  } catch (error) {
    const failure = error instanceof KafkaError && error.retriable ? findStorageFailure() : null;
    if (failure === null) throw error;
    throw createDiskFailedError(failure.reason);
  } finally {
    await admin.close();
  }
}

/** Writes records with a non-idempotent, non-transactional producer and waits for their acknowledgement. */
export async function writeSeedRecords(
  { cluster }: LabClientOptions,
  topic: string,
  records: readonly PartitionedRecord[],
): Promise<void> {
  requireRunningBroker(cluster);
  const producer = new KafkaProducer({
    platform: cluster.clientPlatform,
    config: {
      'bootstrap.servers': getClientBootstrap(cluster),
      'client.id': SEED_CLIENT_ID,
      'enable.idempotence': 'false',
      acks: 'all',
    },
  });
  try {
    await Promise.all(records.map((record) => producer.send({ topic, ...record })));
    await cluster.refresh?.();
  } finally {
    await producer.close();
  }
}

/** Returns the connection settings of the lab's processes. `bootstrap` is computed at each launch, to omit paused brokers. */
export function createProcessConnection(cluster: Cluster): ProcessConnection {
  return {
    get bootstrap() {
      return getClientBootstrap(cluster);
    },
    security: cluster.clientPlatform.security,
    reportsResponses: !cluster.brokerEvents,
  };
}
