/** A fast sample of the scenarios on simulated time. `catalogue.long.test.ts` runs all of them with real processes. */

import { expect, test } from 'vitest';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { atLeastOnce } from '#core/course/scenarios/delivery/at-least-once/scenario.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { createVariant, KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import { ScenarioRunner } from '#core/lab/runs/scenarios/scenario-runner.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import { getBroker, getPartitionLog } from '../../../support/lab/embedded-broker.ts';
import { expectSuccessfulRun, SCENARIO_RUNS } from '../../../support/lab/scenario-runs.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';

const SAMPLE = [
  'keyless-in-turn',
  'batch-size-bound',
  'idempotence-default',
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

test('the round-robin bug is not reported for a release without RoundRobinPartitioner', async () => {
  const sim = await SimLab.start();
  const { release, steps } = await sim.run('keyless-in-turn', createVariant('2.x', 2));
  expect(release).toBe('2.3.1');
  expect(steps.flatMap(({ checks }) => checks).map(({ id }) => id)).not.toContain('skips');
});

test("a scenario's producers follow the release of its variant, unless they name a profile", async () => {
  const sim = await SimLab.start();
  const config = { 'partitioner.class': 'RoundRobinPartitioner' };
  const run: Scenario['run'] = async (context) => {
    const settings = { name: 'a', topic: await context.createTopic('orders'), config };
    expect(() => context.createProducer(config)).toThrow('could not be found');
    await expect(context.startReadyProducer(settings)).rejects.toThrow('could not be found');
    await context.startReadyProducer({ ...settings, name: 'b', profile: '3.x' });
  };
  const variants = [{ ...createVariant('2.x', 2), release: '2.3.1' }];
  const runner = new ScenarioRunner(sim.lab, [{ ...atLeastOnce, variants, run }]);
  const { ended } = runner.start({ scenario: atLeastOnce.id });
  expect(await sim.settle(ended)).toMatchObject({ state: 'done', failure: null });
  await sim.settle(runner.close());
});

test('a simulated run is reproducible', async () => {
  const [first, second] = [await SimLab.start(), await SimLab.start()];
  expect(await first.run('order-lost', KAFKA_4_TV2)).toEqual(await second.run('order-lost', KAFKA_4_TV2));
});

test('a scenario producer reports each stage of its batches', async () => {
  const sim = await SimLab.start();
  const run = await sim.run('buffer-memory', KAFKA_4_TV2);
  expect(
    sim
      .getRunLab(run)
      .journal.since(0)
      .map(({ type }) => type),
  ).toEqual(
    expect.arrayContaining([
      'producer.batchCreated',
      'producer.batchClosed',
      'producer.batchSent',
      'producer.batchCompleted',
      'producer.memoryWaited',
    ]),
  );
});

test("the demo keeps the user's protocol while a scenario runs with another", async () => {
  const sim = await SimLab.start();
  const { lab } = sim;
  const calls = createLabHandlers(lab);
  await calls['lab.setTransactionVersion']({ transactionVersion: 1 });
  let scenarioVersion: number | undefined;
  const run: Scenario['run'] = (context) => {
    scenarioVersion = context.lab.cluster.metadata.transactionVersion();
    return new Promise(() => undefined);
  };
  const runner = new ScenarioRunner(lab, [{ ...atLeastOnce, run }]);
  runner.start({ scenario: atLeastOnce.id, variant: KAFKA_4_TV2 });
  await sim.waitFor(() => expect(scenarioVersion).toBe(2));

  await sim.settle(lab.demo.act({ kind: 'start', producer: 'A' }));

  const listEndTxnVersions = () =>
    lab.frames.list().flatMap(({ api, version }) => (api === EndTxn ? [version] : []));
  await sim.waitFor(() => expect(listEndTxnVersions()).not.toEqual([]));
  // EndTxn v5 is the TV2 protocol.
  expect(new Set(listEndTxnVersions())).toEqual(new Set([4]));
  expect(await calls['lab.describe'](null)).toMatchObject({ transactionVersion: 1 });
  await sim.settle(runner.close());
});

test("a scenario runs while the user's broker is down", async () => {
  const sim = await SimLab.start();
  const calls = createLabHandlers(sim.lab);
  await calls['scenarios.run']({ scenario: 'at-least-once', variant: null });
  await sim.settle(Promise.resolve(calls['broker.crash'](null)));
  await sim.waitFor(() => expect(sim.lab.scenarios.list().current).toBeNull());
  const runs = sim.lab.scenarios.list().lastRuns;
  expect(runs).toMatchObject([{ outcomes: [{ result: 'passed' }] }]);
});

test("scenarios do not affect the user's transaction, topic or clock", async () => {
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

  expect(lab.cluster.metadata.transaction('my-transactional-id')?.state).toBe('Ongoing');
  expect(getPartitionLog(lab, topic, 0).logEndOffset).toBe(1);
  expect(lab.cluster.metadata.transactionVersion()).toBe(2);
  expect(lab.topicNames()).toEqual([topic]);
  expect(lab.processes.all()).toEqual([]);
  expect(lab.cluster.metadata.transaction('polygenelubricants')).toBeUndefined();
  expect(getBroker(lab).groups.list().groups).toEqual([]);
  await producer.close(0);
});

test("a cancelled scenario removes its cluster and its benchmark's", async () => {
  const sim = await SimLab.start();
  const { ended } = sim.lab.scenarios.start({ scenario: 'slow-broker' });
  await sim.waitFor(() => expect(sim.listClusterDirectories()).toHaveLength(2));
  await sim.settle(sim.lab.scenarios.cancel());
  expect(await ended).toMatchObject({ state: 'cancelled' });
  expect(sim.listClusterDirectories()).toEqual([]);
});
