/** The parts of a split batch are sent after the batches behind it, but their records are older. */
import { expect, test } from 'vitest';
import { isOvertaken } from '#core/history/batch.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { setList } from '../../../../support/lab/set-list.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';

const A = { process: 'A' };
const SCANS = Array.from({ length: 121 }, (_, index) => ({
  key: 'door',
  value: `scan-${index} ${'x'.repeat(20_000)}`,
  headers: [],
}));

test('calls no batch overtaken if a split has kept the records in order', async () => {
  const { sim, call } = await ReplayLab.start();
  const lab = new StepLab(sim);
  await lab.press('producers.start', {
    ...DEFAULT_SETTINGS,
    transactionalId: null,
    config: { 'batch.size': '2097152', 'linger.ms': '0' },
  });
  await setList(call, 'A', SCANS);
  for (const count of [1, 120]) {
    await lab.press('producers.setRecords', { ...A, count });
    await lab.press('producers.send', A);
    await lab.think(5_000);
  }
  const copies = sim.lab.history.partitions.list(sim.lab.history.last).flatMap((each) => each.copies);
  expect(copies.reduce((sum, { append }) => sum + append.recordCount, 0)).toBe(SCANS.length);
  expect(copies.some(({ attempt }) => attempt && attempt.batch.attempts.length > 1)).toBe(true);
  expect(copies.filter(isOvertaken)).toHaveLength(0);
});
