import { test } from '@playwright/test';
import kafkajs from 'kafkajs';
import { defineExternalClientTests } from './external-client-tests.ts';

test.describe('kafkajs', { tag: '@long' }, () => {
  // kafkajs sends ApiVersions v2, which has no software name.
  defineExternalClientTests(
    'not reported by the client',
    async ({ bootstrap, clientId, requestTimeoutMs }) => {
      const producer = new kafkajs.Kafka({
        clientId,
        brokers: [bootstrap],
        requestTimeout: requestTimeoutMs,
        logLevel: kafkajs.logLevel.NOTHING,
      }).producer({ transactionalId: 'pay-1', transactionTimeout: 600_000 });
      await producer.connect();
      const transaction = await producer.transaction();
      return {
        async send(key) {
          const [metadata] = await transaction.send({
            topic: 'pay',
            messages: [{ key, value: 'paid', partition: 0 }],
          });
          return Number(metadata?.baseOffset);
        },
        commit: () => transaction.commit(),
        close: () => producer.disconnect(),
      };
    },
  );
});
