import { expect, test } from 'vitest';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';

async function setUp() {
  const sim = await SimLab.start();
  const { platform, cluster } = sim.lab;
  const calls = createLabHandlers(sim.lab);
  await sim.settle(sim.lab.createTopic('pay', 1));
  const connect = async (clientId: string) => {
    const config = {
      'bootstrap.servers': cluster.bootstrap,
      'client.id': clientId,
      'transactional.id': 'pay',
    };
    const producer = new KafkaProducer({ platform, config });
    await sim.settle(producer.initTransactions());
    producer.beginTransaction();
    await sim.settle(producer.send({ topic: 'pay', value: clientId }));
    return producer;
  };
  return { sim, calls, connect, list: async () => (await calls['clients.external']({})).value };
}

test.each(['open', 'committed'])(
  'names both clients when one fences another whose transaction is %s',
  async (state) => {
    const { sim, connect, list } = await setUp();
    const old = await connect('pay-old');
    if (state === 'committed') await sim.settle(old.commitTransaction());
    await connect('pay-new');
    const fencing = { cause: 'newInstance', fenced: '@pay-old', by: '@pay-new' };
    const shared = { role: 'producer', topics: ['pay'], transactionalId: 'pay', isConnected: true, fencing };
    expect(await list()).toMatchObject([
      {
        ...shared,
        clientId: 'pay-old',
        heldEpoch: { standing: 'replaced' },
        producer: old.producerIdAndEpoch,
      },
      {
        ...shared,
        clientId: 'pay-new',
        heldEpoch: { standing: 'current' },
        software: expect.stringContaining('fencepost'),
      },
    ]);
  },
);

test('does not attribute a timeout to the instance that starts after it', async () => {
  const { calls, connect, list } = await setUp();
  await connect('pay-old');
  await calls['transactions.skipToTimeout']({ transactionalId: 'pay' });
  await connect('pay-new');
  expect(await list()).toMatchObject([{ fencing: { cause: 'timeout', by: null } }, { fencing: null }]);
});

test('keeps the latest 50 disconnected clients', async () => {
  const { sim, connect, list } = await setUp();
  for (let number = 0; number <= 50; number++) await sim.settle((await connect(`job-${number}`)).close(0));
  const expected = Array.from({ length: 50 }, (_, index) => ({
    clientId: `job-${index + 1}`,
    isConnected: false,
  }));
  await sim.waitFor(async () => expect(await list()).toMatchObject(expected));
});

test("omits the lab's own clients", async () => {
  const { sim, list } = await setUp();
  await sim.settle(sim.lab.demo.act({ kind: 'start', producer: 'A' }));
  expect(await list()).toEqual([]);
});
