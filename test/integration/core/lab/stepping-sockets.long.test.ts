/** A real socket, unlike a simulated one, reports its end only after its data has been read. */
import { expect, it, onTestFinished } from 'vitest';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { startLabWithClient } from '../../../support/lab/running-lab.ts';

/** Starts a stepped external producer whose requests queue behind the one that waits, and returns after its retry. */
async function start(valueBytes: number) {
  const { running, client } = await startLabWithClient();
  onTestFinished(() => running.stop());
  const { platform, cluster, faults } = running.lab;
  await client.call('topics.create', { topic: 'pay', partitions: 1 });
  await client.call('faults.startStepping', {});
  const config = {
    'bootstrap.servers': cluster.bootstrap,
    'enable.idempotence': 'false',
    'batch.size': '1',
    'request.timeout.ms': '2000',
  };
  const producer = new KafkaProducer({ platform, config });
  onTestFinished(() => producer.close(0));
  for (const letter of 'abcde')
    producer.send({ topic: 'pay', value: letter.repeat(valueBytes) }).catch(() => undefined);
  await expect.poll(() => faults.held.length).toBeGreaterThan(1);
  return { client, producer, list: async () => (await client.call('clients.external', {})).value };
}

it('sees a stepped producer end although its requests are queued', async () => {
  const { producer, list } = await start(30_000);
  await producer.close(0);
  await expect.poll(list).toMatchObject([{ isConnected: false }]);
});

it('reports that an external producer stopped waiting', async () => {
  const { client } = await start(10);
  const story = await client.call('story.read', { subject: 'sandbox' });
  expect(story?.steps.map(({ narration }) => narration)).toContainEqual(
    expect.objectContaining({
      name: 'gaveUp',
      values: expect.objectContaining({ api: 'Produce', phase: 'request' }),
    }),
  );
});

it('gives no further card to a stepped producer whose flood hides the end of its connections', async () => {
  const { list } = await start(900_000);
  expect(await list()).toMatchObject([{ isShared: true }]);
});

it.each([
  ["Java's default", 'producer-till'],
  ['the longest', 'c'.repeat(32_767)],
])('starts stepping a running producer with %s client.id', async (_, clientId) => {
  const { running, client } = await startLabWithClient();
  onTestFinished(() => running.stop());
  const { platform, cluster, faults } = running.lab;
  const config = {
    'bootstrap.servers': cluster.bootstrap,
    'client.id': clientId,
    'transactional.id': 'till',
  };
  const producer = new KafkaProducer({ platform, config });
  onTestFinished(() => producer.close(0));
  await producer.initTransactions();
  producer.beginTransaction();
  await producer.send({ topic: 'pay', value: 'a1' });

  const [card] = (await client.call('diagrams.system', {}))?.clients ?? [];
  expect(card?.id).toContain(clientId.slice(0, 13));
  await client.call('faults.startStepping', { process: card?.id });
  producer.commitTransaction().catch(() => undefined);
  await expect.poll(() => faults.held).toMatchObject([{ exchange: { request: { committed: true } } }]);
});
