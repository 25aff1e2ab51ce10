import { join } from 'pathe';
import { expect, onTestFinished, test } from 'vitest';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { startLabWithClient } from '../../../../support/lab/running-lab.ts';
import { createTestDirectory, removeRecursively } from '../../../../support/system/files.ts';

const ORDERS = { topic: 'orders', partition: 0 };

test('opens a log snapshot with records above the high watermark, and keeps its origin in a copy', async () => {
  const folder = createTestDirectory();
  const { running, client } = await startLabWithClient(2, 3);
  onTestFinished(() => running.stop().finally(() => removeRecursively(folder)));
  const { cluster, platform } = running.lab;
  const overrides = { 'min.insync.replicas': '3' };
  await cluster.admin.createTopic({ name: 'orders', partitions: 1, replicas: [[1, 2, 3]], overrides });
  const config = { 'bootstrap.servers': cluster.bootstrap, acks: '1', 'enable.idempotence': 'false' };
  const producer = new KafkaProducer({ platform, config });
  await producer.send({ ...ORDERS, value: 'replicated' });
  await expect.poll(() => cluster.metadata.partition(ORDERS)?.highWatermark, { timeout: 10_000 }).toBe(1);
  await client.call('broker.crash', { nodeId: 3 });
  await producer.send({ ...ORDERS, value: 'unreplicated' });
  await producer.close();

  const path = join(folder, 'orders.fence');
  const selection = { topics: ['orders'], transactionalIds: [], fromMs: null, toMs: null, scenario: null };
  await client.call('snapshots.export', { ...selection, path });
  const original = await client.call('snapshots.open', { path, upload: null });
  const { partitions, archiveId, point, createdAtMs, checks } = original;
  expect(partitions).toMatchObject([{ ...ORDERS, lastStableOffset: 1, highWatermark: 1, logEndOffset: 2 }]);

  const copy = join(folder, 'copy.fence');
  await client.call('snapshots.export', { ...selection, source: archiveId, path: copy });
  const reopened = await client.call('snapshots.open', { path: copy, upload: null });
  expect(reopened).toMatchObject({ partitions, point, createdAtMs, checks });
});
