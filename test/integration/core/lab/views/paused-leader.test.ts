import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { getClientBootstrap } from '#core/lab/cluster/cluster.ts';
import { SequenceLab } from '../../../../support/lab/sequence-lab.ts';

const PARTITION = { topic: 'payments', partition: 0 };

/** Starts three brokers, pauses one, and waits until the controller has fenced it. */
async function startWithPausedBroker(nodeId: number): Promise<SequenceLab> {
  const driver = await SequenceLab.start(2, 1, 3);
  const { sim } = driver;
  const { control, metadata } = sim.lab.cluster;
  await sim.settle(requireNonNull(control, 'control').pause(nodeId));
  await sim.waitFor(() => expect(metadata.partition(PARTITION)?.isr).not.toContain(nodeId));
  return driver;
}

test('the lanes receive records as soon as the successor of a paused leader has them', async () => {
  const driver = await SequenceLab.start(2, 1, 3);
  const { sim, calls } = driver;
  const { cluster, platform } = sim.lab;
  const waitForCount = (count: number) =>
    sim.waitFor(async () => {
      const { value } = await calls['lanes.list']({ topics: [PARTITION.topic], recordsMax: 1 });
      expect(value[0]?.consumers.map(({ deliveredCount }) => deliveredCount)).toEqual([count, count]);
    });
  const producer = await driver.startProducer({
    transactionalId: null,
    config: { 'request.timeout.ms': '2000' },
  });
  const control = requireNonNull(cluster.control, 'control');
  await driver.send(producer, 'first');
  await waitForCount(1);
  for (let count = 2; count < 8; count++) {
    const diagram = await calls['diagrams.replicas']({
      clientIds: [],
      topics: [PARTITION.topic],
      partition: 0,
    });
    const { leader } = requireNonNull(diagram, 'diagram').leadership;
    await sim.settle(control.pause(leader));
    await driver.send(producer, 'next');
    const sentAtMs = platform.clock.monotonicMs();
    await waitForCount(count);
    expect(platform.clock.monotonicMs() - sentAtMs).toBeLessThan(2000);
    await sim.settle(control.resume(leader));
    await sim.waitFor(() => expect(control.findLogEndOffset(leader, PARTITION)).toBe(count));
  }
});

test.each([1, 2, 3])('creates topics without waiting for paused broker %i', async (nodeId) => {
  const { sim, calls } = await startWithPausedBroker(nodeId);
  const { platform } = sim.lab;
  const startedAtMs = platform.clock.monotonicMs();
  const replication = { replicationFactor: 1, minIsr: 1 };
  for (const topic of ['a', 'b', 'c', 'd'])
    await sim.settle(Promise.resolve(calls['topics.create']({ topic, partitions: 1, replication })));
  expect(platform.clock.monotonicMs() - startedAtMs).toBeLessThan(2000);
});

test.each([1, 2, 3])('starts producers without waiting for paused broker %i', async (nodeId) => {
  const driver = await startWithPausedBroker(nodeId);
  const { clock } = driver.sim.lab.platform;
  const startedAtMs = clock.monotonicMs();
  for (const value of ['a', 'b', 'c', 'd'])
    await driver.send(await driver.startProducer({ config: { 'request.timeout.ms': '30000' } }), value);
  expect(clock.monotonicMs() - startedAtMs).toBeLessThan(2000);
});

test('keeps a paused broker in the bootstrap list if no broker is running', async () => {
  const { sim } = await startWithPausedBroker(1);
  const { cluster } = sim.lab;
  for (const nodeId of [2, 3])
    await sim.settle(requireNonNull(cluster.control, 'control').stop('crash', nodeId));
  expect(getClientBootstrap(cluster)).toBe(cluster.bootstrap);
});
