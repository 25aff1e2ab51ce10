import type { BrokerServices } from '../handler.ts';

/**
 * Returns whether the consumer rebalance protocol is configured and `group.version` is finalized at 1 or higher.
 * @see Kafka's `KafkaApis.isConsumerGroupProtocolEnabled`
 */
export function isConsumerGroupProtocolEnabled({ settings, features }: BrokerServices): boolean {
  const protocols = settings.values['group.coordinator.rebalance.protocols'];
  return protocols.includes('consumer') && features.level('group.version') >= 1;
}
