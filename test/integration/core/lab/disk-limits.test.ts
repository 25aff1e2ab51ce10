import fs from 'node:fs';
import { expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { measureDiskUsage } from '#core/lab/commands/disk-usage.ts';
import { readLogConfigs } from '#core/lab/commands/log-cleanup.ts';
import { createSandboxTopic } from '#core/lab/commands/sandbox-topics.ts';
import { SMALL_INTERNAL_TOPICS } from '../../../support/broker/replay-harness.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';

const MIB = 1024 * 1024;
const DAY_MS = 86_400_000;

test('shrinks a sandbox partition to its retention limit plus one segment within a minute', async () => {
  const sim = await SimLab.start();
  const { lab } = sim;
  const readSize = () => lab.cluster.metadata.partitions('orders')[0]?.sizeBytes;
  await sim.settle(createSandboxTopic(lab, 'orders', 1));
  const record = { partition: 0, key: 'k', value: 'v'.repeat(MIB / 2) };
  await sim.settle(lab.writeSeedRecords('orders', Array(56).fill(record)));
  expect(readSize()).toBeGreaterThan(28 * MIB);
  await sim.settle(sleep(lab.clock, 60_000));
  expect(readSize()).toBeLessThanOrEqual(20 * MIB);
});

test.each([
  { brokers: 1, broker: {}, topic: {}, logStartOffset: 0 },
  { brokers: 3, broker: {}, topic: {}, logStartOffset: 0 },
  { brokers: 1, broker: {}, topic: { 'retention.ms': '3600000' }, logStartOffset: 1 },
  { brokers: 1, broker: { 'log.retention.ms': '3600000' }, topic: {}, logStartOffset: 1 },
  { brokers: 1, broker: { 'log.retention.minutes': '60' }, topic: {}, logStartOffset: 1 },
  { brokers: 1, broker: { 'log.retention.hours': '1' }, topic: {}, logStartOffset: 1 },
] as const)('deletes an old record only if the user set a retention time: %j', async (each) => {
  const sim = await SimLab.start(each.brokers, {
    brokerConfig: { ...SMALL_INTERNAL_TOPICS, ...each.broker },
  });
  await sim.settle(sim.lab.createTopic('orders', 1));
  sim.lab.cluster.control?.configureTopic('orders', each.topic);
  await sim.settle(sim.lab.writeSeedRecords('orders', [{ partition: 0, key: 'k', value: 'v' }]));
  await sim.relaunch(sim.lab.brokerCount, 40 * DAY_MS);
  await sim.settle(sleep(sim.lab.clock, 35_000));
  expect(sim.lab.cluster.metadata.partitions('orders')[0]?.logStartOffset).toBe(each.logStartOffset);
});

test("offers a new topic no retention time, and keeps Kafka's default in a lesson", async () => {
  const sim = await SimLab.start();
  expect(readLogConfigs(sim.lab, null)['retention.ms']).toBe('-1');
  const { source } = await sim.runLesson('log-cleanup');
  const { lab } = await sim.lab.getSource({ source });
  expect(lab?.cluster.control?.resolveTopicConfigs({})['retention.ms']).toBe(String(7 * DAY_MS));
});

test('measures every replica, the saved runs and the data of the other broker count', async () => {
  const sim = await SimLab.start();
  for (const brokerCount of [1, 3] as const) {
    await sim.relaunch(brokerCount);
    await sim.settle(createSandboxTopic(sim.lab, 'orders', 1));
    await sim.settle(
      sim.lab.writeSeedRecords('orders', [{ partition: 0, key: 'k', value: 'v'.repeat(MIB / 2) }]),
    );
  }
  fs.writeFileSync(`${sim.lab.cluster.logs.path}/fencepost-run-1.fence`, Buffer.alloc(MIB));
  expect(await sim.settle(measureDiskUsage(sim.lab))).toEqual({
    totalBytes: expect.closeTo(2.5 * MIB, -5),
    savedRunBytes: MIB,
    otherClusterBytes: expect.closeTo(MIB / 2, -5),
  });
});
