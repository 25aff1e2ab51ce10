import { expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { createSandboxTopic } from '#core/lab/sandbox/sandbox-topics.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';

const MIB = 1024 * 1024;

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
