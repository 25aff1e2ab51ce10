/** A fast sample of the scenarios on simulated time. `catalogue.long.test.ts` runs all of them with real processes. */

import { expect, test } from 'vitest';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2 } from '#core/lab/scenarios/runner/scenario.ts';
import { getBroker, getPartitionLog } from '../support/lab/embedded-broker.ts';
import { expectSuccessfulRun, SCENARIO_RUNS } from '../support/lab/scenario-runs.ts';
import { SimLab } from '../support/lab/sim-lab.ts';

const SAMPLE = [
  'keyless-in-turn',
  'at-most-once',
  'order-kept',
  'killed-mid-transaction',
  'what-produce-carries',
  'acks-and-leader-failure',
];

test.each(SCENARIO_RUNS.filter(([, { id }]) => SAMPLE.includes(id)))(
  '%s produces the expected result',
  async (_, scenario, variant) => {
    const sim = await SimLab.start();
    expectSuccessfulRun(scenario, await sim.run(scenario.id, variant));
  },
);

test('a simulated run is reproducible', async () => {
  const [first, second] = [await SimLab.start(), await SimLab.start()];
  expect(await first.run('order-lost', KAFKA_4_TV2)).toEqual(await second.run('order-lost', KAFKA_4_TV2));
});

test('a scenario producer reports each stage of its batches', async () => {
  const sim = await SimLab.start();
  await sim.run('buffer-memory', KAFKA_4_TV2);
  expect(sim.lab.journal.since(0).map(({ type }) => type)).toEqual(
    expect.arrayContaining([
      'producer.batchCreated',
      'producer.batchClosed',
      'producer.batchSent',
      'producer.batchCompleted',
      'producer.memoryWaited',
    ]),
  );
});

test("scenarios clean up their resources and do not affect the user's transaction, topic or clock", async () => {
  const sim = await SimLab.start();
  const { lab } = sim;
  const topic = 'c34-orders';
  const config = { 'bootstrap.servers': lab.cluster.bootstrap, 'transactional.id': 'my-transactional-id' };
  const producer = new KafkaProducer({ platform: lab.platform, config });
  await sim.settle(producer.initTransactions());
  producer.beginTransaction();
  await sim.settle(producer.send({ topic, partition: 0, value: 'mine' }));

  for (const id of ['coordinator-of-an-id', 'transaction-times-out', 'consume-process-produce']) {
    expect((await sim.run(id, KAFKA_4_TV1)).outcomes).toMatchObject([{ result: 'passed' }]);
  }
  await sim.settle(lab.scenarios.close());

  expect(lab.cluster.metadata.transaction('my-transactional-id')?.state).toBe('Ongoing');
  expect(getPartitionLog(lab, topic, 0).logEndOffset).toBe(1);
  expect(lab.cluster.metadata.transactionVersion()).toBe(2);
  expect(lab.topicNames()).toEqual([topic]);
  expect(lab.processes.all()).toEqual([]);
  expect(lab.cluster.metadata.transaction('polygenelubricants')).toBeUndefined();
  expect(getBroker(lab).groups.list().groups).toEqual([]);
  await producer.close(0);
});
