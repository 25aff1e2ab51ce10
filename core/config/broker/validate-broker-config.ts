import { ConfigException } from '../definition/config-exception.ts';
import type { BrokerConfig } from './broker-config.ts';

/** Consumer group settings that have `min` and `max` counterparts. */
const BOUNDED_SETTINGS = ['heartbeat.interval.ms', 'session.timeout.ms', 'assignment.interval.ms'] as const;

/**
 * Validates constraints between the broker's consumer group settings.
 * @throws {ConfigException} With Kafka's message, if settings conflict.
 * @see Kafka's `GroupCoordinatorConfig`
 */
export function validateBrokerConfig(values: BrokerConfig): void {
  const require = (condition: boolean, key: string, relation: string, other: string): void => {
    if (!condition) throw new ConfigException(`${key} must be ${relation} ${other}`, key);
  };
  for (const name of BOUNDED_SETTINGS) {
    const key = `group.consumer.${name}` as const;
    const min = `group.consumer.min.${name}` as const;
    const max = `group.consumer.max.${name}` as const;
    require(values[max] >= values[min], max, 'greater than or equal to', min);
    require(values[key] >= values[min], key, 'greater than or equal to', min);
    require(values[key] <= values[max], key, 'less than or equal to', max);
  }
  const heartbeat = 'group.consumer.heartbeat.interval.ms';
  const session = 'group.consumer.session.timeout.ms';
  require(values[heartbeat] < values[session], heartbeat, 'less than', session);
}
