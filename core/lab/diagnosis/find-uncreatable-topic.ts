import type { UncreatableTopic } from '#core/doctor/evidence.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { Cluster } from '../cluster/cluster.ts';

const REPLICATION_SETTINGS = {
  [TRANSACTION_STATE]: 'transaction.state.log.replication.factor',
  [CONSUMER_OFFSETS]: 'offsets.topic.replication.factor',
} as const;

/**
 * Checks whether a coordinator's topic, which Kafka creates on first use, is missing and needs more replicas than there are brokers.
 * @throws {LabError} If the broker's settings cannot be read.
 * @see Kafka's `DefaultAutoTopicCreationManager`
 */
export async function findUncreatableTopic(
  { admin, metadata, brokerAddresses = [] }: Pick<Cluster, 'admin' | 'metadata' | 'brokerAddresses'>,
  topic: keyof typeof REPLICATION_SETTINGS,
): Promise<UncreatableTopic | undefined> {
  if (metadata.topic(topic) !== undefined) return undefined;
  const setting = REPLICATION_SETTINGS[topic];
  const replicationFactor = Number(await admin.getBrokerConfig?.(setting));
  const brokerCount = brokerAddresses.length;
  return replicationFactor > brokerCount ? { topic, setting, replicationFactor, brokerCount } : undefined;
}
