/** The user did not wait for a retry, and the speaker who runs the experiment again does. */
import { expect, test } from 'vitest';
import type { SettingChange } from '#core/lab-api/experiment/experiment-contract.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { GUARANTEES } from '../../../../../renderer/features/sandbox/producer/producer-form.ts';
import { formatPlayed, startRerun } from '../../../../support/lab/experiment-user.ts';
import { A, B, findFirst, startShop } from '../../../../support/lab/shop-lab.ts';
import type { StepLab } from '../../../../support/lab/step-lab.ts';

const IDEMPOTENT = {
  transactionalId: null,
  config: { ...DEFAULT_SETTINGS.config, ...GUARANTEES.idempotent },
};
const HARMLESS = { ...A, key: 'compression.type', value: 'gzip' };

async function startRetry(kind: 'loseRequest' | 'loseResponse'): Promise<StepLab> {
  const lab = await startShop(IDEMPOTENT);
  await lab.press('faults.add', { match: { api: 'Produce' }, action: { kind } });
  await lab.press('producers.send', A);
  return lab;
}

async function playSlowly(lab: StepLab, change: SettingChange, lastPauseMs = 7_000) {
  const { play, player } = await startRerun(lab.sim, { settings: [change] });
  return play((number) => (number === player.plan.steps.length ? lastPauseMs : 0));
}

test('does not blame a change for a retry that a kill prevented in the original', async () => {
  const lab = await startRetry('loseRequest');
  await lab.press('producers.kill', A);
  const view = await playSlowly(lab, HARMLESS);
  expect(view.end?.verdict, formatPlayed(view)).toBe('timing');
  expect((await playSlowly(lab, HARMLESS, 0)).end?.verdict).toBe('same');
});

test('attributes a duplicate to idempotence, which rules it out at any pace', async () => {
  const lab = await startRetry('loseResponse');
  await lab.press('producers.kill', A);
  const view = await playSlowly(lab, { ...A, key: 'enable.idempotence', value: 'false' });
  expect(view.end?.verdict, formatPlayed(view)).toBe('differs');
});

test('attributes an error to its setting while another client is interrupted', async () => {
  const lab = await startRetry('loseRequest');
  await lab.press('producers.start', { ...DEFAULT_SETTINGS, ...IDEMPOTENT, topic: 'shop.refunds' });
  await lab.press('producers.send', B);
  const view = await playSlowly(lab, { ...B, key: 'max.request.size', value: '10' }, 0);
  expect(view.end?.verdict, formatPlayed(view)).toBe('differs');
  expect(findFirst(view)?.outcome.errors).toEqual([{ ...B, name: 'RecordTooLargeException' }]);
});

test('attributes an error to its setting once the interrupted work has ended', async () => {
  const lab = await startRetry('loseRequest');
  await lab.press('producers.pause', A);
  await lab.press('producers.resume', A);
  await lab.think(9_000);
  const template = { key: 'ORD-{n}', value: 'x'.repeat(900), headers: [] };
  await lab.press('producers.setRecords', { ...A, records: { template } });
  await lab.press('producers.send', A);
  const view = await playSlowly(lab, { ...A, key: 'max.request.size', value: '700' }, 0);
  expect(view.end?.verdict, formatPlayed(view)).toBe('differs');
});
