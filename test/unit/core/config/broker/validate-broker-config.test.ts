import { describe, expect, test } from 'vitest';
import type { BrokerConfig } from '#core/config/broker/broker-config.ts';
import { BROKER_CONFIG } from '#core/config/broker/broker-config.ts';
import { validateBrokerConfig } from '#core/config/broker/validate-broker-config.ts';
import { parseConfig } from '#core/config/definition/config-def.ts';

const check = (rawConfig: { readonly [key: string]: string }) => () =>
  validateBrokerConfig(parseConfig(BROKER_CONFIG, rawConfig) as BrokerConfig);

describe('broker config validation', () => {
  test('accepts the defaults', () => {
    expect(check({})).not.toThrow();
  });

  test.each([
    [
      { 'group.consumer.session.timeout.ms': '44000' },
      'group.consumer.session.timeout.ms must be greater than or equal to group.consumer.min.session.timeout.ms',
    ],
    [
      { 'group.consumer.heartbeat.interval.ms': '15001' },
      'group.consumer.heartbeat.interval.ms must be less than or equal to group.consumer.max.heartbeat.interval.ms',
    ],
    [
      { 'group.consumer.min.assignment.interval.ms': '20000' },
      'group.consumer.max.assignment.interval.ms must be greater than or equal to group.consumer.min.assignment.interval.ms',
    ],
    [
      {
        'group.consumer.min.session.timeout.ms': '1000',
        'group.consumer.session.timeout.ms': '5000',
      },
      'group.consumer.heartbeat.interval.ms must be less than group.consumer.session.timeout.ms',
    ],
  ])('rejects %j', (rawConfig, message) => {
    expect(check(rawConfig)).toThrow(message);
  });
});
