import { describe, expect, test } from 'vitest';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { analyzeConfig } from '#core/config/analysis/analyze-config.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';

const CONFIG = {
  'bootstrap.servers': '127.0.0.1:9092',
  'sasl.mechanism': 'PLAIN',
  'sasl.jaas.config':
    'org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="b";',
};

describe.each(['SSL', 'ssl', 'SASL_PLAINTEXT', 'SASL_SSL'])('security.protocol=%s', (protocol) => {
  const config = { ...CONFIG, 'security.protocol': protocol };

  test.each([KafkaProducer, KafkaConsumer, KafkaAdmin])('is rejected by %o', (Client) => {
    expect(() => new Client({ platform: createNodePlatform(), config })).toThrow('supports only PLAINTEXT');
  });

  test('passes config analysis, because Java accepts it', () => {
    const lines = Object.entries(config).map(([key, value]) => `${key}=${value}`);
    expect(analyzeConfig(lines.join('\n'), '4.x').startupError).toBeNull();
  });
});
