import fs from 'node:fs';
import { expect, test, vi } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { requireCapability } from '#core/lab/cluster/cluster.ts';
import { cleanSandboxLog } from '#core/lab/commands/log-cleanup.ts';
import { createSandboxTopic } from '#core/lab/commands/sandbox-topics.ts';
import { createPresentState } from '#core/lab/recording/lab-state.ts';
import { isRestored } from '#core/lab/sandbox/is-restored.ts';
import { listLaneMembers } from '#core/lab/views/consumer-views.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import { SMALL_INTERNAL_TOPICS } from '../../../../support/broker/replay-harness.ts';
import { getClusterPartition, getPartitionLog } from '../../../../support/lab/embedded-broker.ts';
import { EXTERNAL_APP, USED_TOPIC } from '../../../../support/lab/lab-user.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { sendRecords } from '../../../../support/lab/send-records.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';

const DAY_MS = 86_400_000;
const FREQUENT_CHECKS = {
  'offsets.retention.check.interval.ms': '30000',
  'producer.id.expiration.check.interval.ms': '30000',
  'transaction.remove.expired.transaction.cleanup.interval.ms': '30000',
};
const RECORD = { partition: 0, key: 'k', value: 'v' };

const start = async (brokerCount: BrokerCount = 1, config = {}) =>
  new ReplayLab(
    await SimLab.start(brokerCount, {
      brokerConfig: { ...SMALL_INTERNAL_TOPICS, ...FREQUENT_CHECKS, ...config },
    }),
  );
const awaitChecks = (sim: SimLab) => sim.settle(sleep(sim.lab.clock, 35_000));
const list = ({ lab }: SimLab) =>
  lab.removals
    .list()
    .map(({ kind, name }) => `${kind} ${name}`)
    .sort();

test.each([
  [1, 'size', { 'retention.bytes': '0' }],
  [3, 'size', { 'retention.bytes': '0' }],
  [1, 'time', { 'retention.ms': '3600000' }],
] as const)('reports retention before any action: %i brokers, by %s', async (brokerCount, kind, configs) => {
  const { sim } = await start(brokerCount);
  await sim.settle(createSandboxTopic(sim.lab, 'orders', 1, { configs }));
  await sim.settle(sim.lab.writeSeedRecords('orders', [RECORD]));
  await sim.relaunch(sim.lab.brokerCount, 8 * DAY_MS);
  await awaitChecks(sim);
  expect(getClusterPartition(sim.lab, 'orders', 0).logStartOffset).toBe(1);
  expect(isRestored(sim.lab)).toBe(true);
  expect(list(sim)).toEqual([`${kind} orders-0`]);
  await sim.settle(sim.lab.reset({ includeProgress: false }));
  expect(list(sim)).toEqual([]);
});

test.each([
  [1, 8],
  [3, 40],
] as const)(
  'reports an expired ID and expired offsets: %i brokers, %i days later',
  async (brokerCount, days) => {
    const { sim, user } = await start(brokerCount);
    await user.runExternalApp();
    await sim.relaunch(sim.lab.brokerCount, days * DAY_MS);
    expect(list(sim)).toEqual([]);
    await awaitChecks(sim);
    const { metadata } = sim.lab.cluster;
    expect([...metadata.groups(), ...metadata.transactions()]).toEqual([]);
    expect(isRestored(sim.lab)).toBe(true);
    expect(list(sim)).toEqual([
      `offsets ${EXTERNAL_APP.groupId}`,
      `transactionalId ${EXTERNAL_APP.transactionalId}`,
    ]);
  },
);

test("reports another partition's removal during a requested clean-up", async () => {
  const { sim } = await start();
  const { lab } = sim;
  await sim.settle(createSandboxTopic(lab, 'orders', 2, { configs: { 'retention.bytes': '0' } }));
  await sim.settle(lab.writeSeedRecords('orders', [RECORD, { ...RECORD, partition: 1 }]));
  const control = requireCapability(lab.cluster, 'control');
  const { cleanLog } = control;
  vi.spyOn(control, 'cleanLog').mockImplementation(async (requested) => {
    await cleanLog({ topic: 'orders', partition: 1 });
    return cleanLog(requested);
  });
  await sim.settle(cleanSandboxLog(lab, { topic: 'orders', partition: 0, isConfirmed: true }));
  expect(getClusterPartition(lab, 'orders', 0).logStartOffset).toBe(1);
  expect(list(sim)).toEqual(['size orders-1']);
});

test('shows the same sandbox after a producer ID has expired', async () => {
  const { sim, user, calls } = await start(1, { 'producer.id.expiration.ms': '90000' });
  const read = () => sim.settle(Promise.resolve(calls['diagrams.system']({})));
  const listProducers = () => getPartitionLog(sim.lab, USED_TOPIC, 0).activeProducers();
  const id = await user.startProducer();
  await user.commitRoutinely(id, 1);
  await awaitChecks(sim);
  const before = await read();
  expect(listProducers()).toHaveLength(1);
  await sim.waitFor(() => expect(listProducers()).toEqual([]));
  expect(await read()).toEqual(before);
  await user.commitRoutinely(id, 1);
});

test.each([
  [1, 'truncated'],
  [1, 'zero-filled'],
  [3, 'zero-filled'],
] as const)(
  'names a recovered partition, and shows no negative lag: %i brokers, %s',
  async (brokerCount, corruption) => {
    const { sim, user } = await start(brokerCount);
    await user.runExternalApp();
    await awaitChecks(sim);
    const name = `${EXTERNAL_APP.topic}-0`;
    const path = `${sim.lab.cluster.control?.brokers()[0]?.directory}/${name}/${'0'.repeat(20)}.log`;
    await sim.settle(Promise.resolve(sim.lab.cluster.control?.stop('crash')));
    const bytes = fs.readFileSync(path);
    fs.writeFileSync(path, corruption === 'truncated' ? bytes.subarray(0, 70) : bytes.fill(0));
    await sim.relaunch();
    await awaitChecks(sim);
    const { lab } = sim;
    const log = getClusterPartition(lab, EXTERNAL_APP.topic, 0);
    const { members } = listLaneMembers(log, 0, lab.cluster.metadata.groups(), createPresentState(lab));
    expect.soft(members).toMatchObject([{ committedOffset: 1, lag: log.highWatermark === 0 ? null : 1 }]);
    expect(isRestored(lab)).toBe(true);
    expect(lab.removals.list()).toMatchObject([
      { kind: 'recovery', name, nodeId: brokerCount === 1 ? null : 1 },
    ]);
  },
);

test.each([1, 3] as const)(
  'reports no crash, end of a demo or requested deletion on %i brokers',
  async (brokerCount) => {
    const { sim, user, calls } = await start(brokerCount);
    const { lab } = sim;
    await user.runExternalApp();
    await user.playDemo('kill');
    await user.playDemo('kill');
    await sim.settle(Promise.resolve(calls['broker.crash'](null)));
    await sim.settle(Promise.resolve(calls['broker.start'](null)));
    await awaitChecks(sim);
    lab.cluster.control?.configureTopic(EXTERNAL_APP.topic, { 'retention.bytes': '0' });
    await sim.settle(cleanSandboxLog(lab, { topic: EXTERNAL_APP.topic, partition: 0, isConfirmed: true }));
    expect(getClusterPartition(lab, EXTERNAL_APP.topic, 0).logStartOffset).toBe(2);
    // Deleting a topic releases the ID of its open transaction.
    const producer = { process: await user.startProducer() };
    const template = { key: 'k', value: 'v', headers: [] };
    await sim.settle(Promise.resolve(calls['producers.begin'](producer)));
    await sim.settle(sendRecords(calls, { ...producer, count: 1, template }));
    await sim.settle(Promise.resolve(calls['producers.flush'](producer)));
    for (const topic of [EXTERNAL_APP.topic, USED_TOPIC])
      await sim.settle(Promise.resolve(calls['topics.delete']({ topic })));
    await awaitChecks(sim);
    expect(list(sim)).toEqual([]);
  },
);
