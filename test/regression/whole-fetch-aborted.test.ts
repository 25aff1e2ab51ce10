/**
 * A consumer must advance through fetch responses that contain only aborted records.
 *
 * @see librdkafka#2993, librdkafka's test 0129
 */
import { expect, test } from 'vitest';
import { ApiVersions } from '#core/protocol/messages/18-api-versions.ts';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { listDeliveredRecords, WireConsumer } from '../support/protocol/wire-consumer.ts';

const COUNT = 1000;

test('a consumer reaches the end of 1 MB of aborted data without records or errors', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'], topicConfig: { 'max.message.bytes': '10000' } });
  const producer = await harness.startTransactionalProducer('x', { 'batch.size': '8000' });
  const value = 'v'.repeat(1000);
  await harness.runTransaction(
    producer,
    't',
    Array.from({ length: COUNT }, () => value),
    'abort',
  );

  expect(await harness.readAll('t', 'read_committed')).toEqual([]);
  const consumer = harness.consumer({ 'isolation.level': 'read_committed' });
  consumer.assign([{ topic: 't', partition: 0 }]);
  await harness.pollUntilIdle(consumer);
  expect(await harness.settle(consumer.position({ topic: 't', partition: 0 }))).toBe(COUNT + 1);

  const reader = await WireConsumer.open(harness, 't', { isCommitted: true, maxBytes: 100_000 });
  const fetches = await reader.fetchAll();
  expect(fetches.length).toBeGreaterThan(5);
  for (const { aborted } of fetches) expect(aborted).toHaveLength(1);
  expect(listDeliveredRecords(fetches)).toEqual([]);
});

test('advertises EndTxn from v0, which older clients need', async () => {
  const harness = await ReplayHarness.start();
  const client = await harness.connect();
  const { apiKeys } = await harness.settle(client.request(ApiVersions, 2, {}));
  expect(apiKeys.find(({ apiKey }) => apiKey === 26)).toMatchObject({ minVersion: 0, maxVersion: 5 });
});
