/** An export by transactional ID has every topic that the ID wrote to. `TRANSACTION_COUNT=40000` puts more transactions after the first. */
import { expect, test } from 'vitest';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createTransactionReader } from '#core/lab/sources/capture/transaction-reader.ts';
import { FULL_SELECTION } from '#core/lab-api/views/snapshot-views.ts';
import { resolveSelection } from '#core/snapshot/source/resolve-selection.ts';
import { ReplayHarness } from '../../../../support/broker/replay-harness.ts';
import { connectRemote } from '../../../../support/lab/remote-cluster.ts';
import { EVERYTHING, ReplayLab } from '../../../../support/lab/replay-lab.ts';

const TOPICS = ['refunds', ...Array<string>(Number(process.env['TRANSACTION_COUNT'] ?? 400)).fill('orders')];
const BY_ID = { transactionalIds: ['shop'] };

test('finds a topic that the ID wrote to long ago, in the lab and in its files', {
  timeout: 900_000,
}, async () => {
  const driver = await ReplayLab.start();
  const { sim } = driver;
  const { platform, cluster } = sim.lab;
  for (const topic of new Set([...TOPICS, 'other'])) await sim.settle(sim.lab.createTopic(topic, 1));
  const config = { 'bootstrap.servers': cluster.bootstrap, 'transactional.id': 'shop', 'linger.ms': '0' };
  const producer = new KafkaProducer({ platform, config });
  await sim.settle(producer.initTransactions());
  for (const topic of TOPICS) {
    producer.beginTransaction();
    await sim.settle(producer.send({ topic, value: 'paid' }).then(() => producer.commitTransaction()));
  }
  await sim.settle(producer.close());
  for (const source of [{}, await driver.open(await driver.export())]) {
    const opened = await driver.open(await driver.export({ ...EVERYTHING, ...BY_ID, ...source }));
    const topics = await driver.calls['snapshots.listTopics'](opened);
    expect(topics.map(({ name }) => name).sort()).toEqual(['orders', 'refunds']);
  }
});

test('finds it on a remote cluster, or fails at the limit of the download', {
  timeout: 900_000,
}, async () => {
  const harness = await ReplayHarness.start({ topics: ['orders', 'refunds'], partitions: 1 });
  const producer = await harness.startTransactionalProducer('shop');
  for (const topic of TOPICS) await harness.runTransaction(producer, topic, ['paid']);
  const { remote } = await connectRemote(harness);
  const resolve = (bytesMax?: number) => {
    const readTransactions = createTransactionReader(remote, harness.platform.clock, bytesMax);
    return harness.settle(
      resolveSelection({ ...FULL_SELECTION, ...BY_ID }, { topics: [], readTransactions }),
    );
  };
  expect((await resolve()).selection.topics).toEqual(['orders', 'refunds']);
  await expect(resolve(10_000)).rejects.toThrow(/shop.*__transaction_state/);
});
