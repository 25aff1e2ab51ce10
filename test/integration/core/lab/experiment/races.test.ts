/** The user did not wait for a retry, and the speaker who runs the experiment again does. */
import { expect, test } from 'vitest';
import { describeStep } from '#core/lab-api/experiment/describe-steps.ts';
import type { SettingChange } from '#core/lab-api/experiment/experiment-contract.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { GUARANTEES } from '../../../../../renderer/features/sandbox/producer/producer-form.ts';
import { formatPlayed, startRerun } from '../../../../support/lab/experiment-user.ts';
import { A, B, findFirst, readSteps, startShop } from '../../../../support/lab/shop-lab.ts';
import type { StepLab } from '../../../../support/lab/step-lab.ts';

const IDEMPOTENT = {
  transactionalId: null,
  config: { ...DEFAULT_SETTINGS.config, ...GUARANTEES.idempotent },
};
const AT_LEAST_ONCE = {
  transactionalId: null,
  config: { ...DEFAULT_SETTINGS.config, ...GUARANTEES.atLeastOnce },
};
const HARMLESS = { ...A, key: 'compression.type', value: 'gzip' };

async function startRetry(
  kind: 'loseRequest' | 'loseResponse',
  settings: Partial<ProducerSettings> = IDEMPOTENT,
): Promise<StepLab> {
  const lab = await startShop(settings);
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

test('does not blame a number of retries that allows the duplicate in both runs', async () => {
  const lab = await startRetry('loseResponse', AT_LEAST_ONCE);
  await lab.press('producers.kill', A);
  const view = await playSlowly(lab, { ...A, key: 'retries', value: '5' });
  expect(view.end?.verdict, formatPlayed(view)).toBe('timing');
});

test.each(['acks', 'retries'])(
  'attributes a loss to %s=0, although a consumer started during the retry',
  async (key) => {
    const lab = await startRetry('loseRequest', AT_LEAST_ONCE);
    const reader = {
      groupId: 'billing',
      isolation: 'read_committed',
      commitMode: 'auto',
      output: null,
    } as const;
    await lab.press('consumers.start', { ...reader, topic: 'shop.orders' });
    await lab.think(9_000);
    const view = await playSlowly(lab, { ...A, key, value: '0' }, 0);
    expect(view.end?.verdict, formatPlayed(view)).toBe('differs');
  },
);

test('attributes an error to its setting if that leaves no work to interrupt', async () => {
  const lab = await startRetry('loseResponse');
  await lab.press('producers.kill', A);
  const view = await playSlowly(lab, { ...A, key: 'max.request.size', value: '100' }, 0);
  expect(view.end?.verdict, formatPlayed(view)).toBe('differs');
});

test('attributes an error to its setting while another instance is paused in a retry', async () => {
  const lab = await startRetry('loseResponse', {});
  await lab.press('producers.pause', A);
  await lab.press('producers.startSecondInstance', A);
  await lab.think(3_000);
  await lab.press('producers.send', B);
  const view = await playSlowly(lab, { ...B, key: 'max.request.size', value: '100' }, 0);
  // A simulated pause does not stop the retry, so the step before is a race.
  expect(view.played.at(-1)?.status, formatPlayed(view)).toBe('differs');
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

test('does not name an earlier send’s records in the title of a step', async () => {
  const lab = await startRetry('loseRequest', AT_LEAST_ONCE);
  for (const durationMs of [9_000, 0]) {
    await lab.press('producers.send', A);
    await lab.think(durationMs);
  }
  const titles = readSteps(lab).map((step) => describeStep(step, 'en'));
  expect(titles.slice(-3)).toEqual(['A sends', 'A sends', 'A sends ORD-1003']);
});

test('does not name them when the outcomes of two steps are compared together', async () => {
  const lab = await startShop(AT_LEAST_ONCE);
  await lab.press('producers.start', { ...DEFAULT_SETTINGS, ...IDEMPOTENT, topic: 'shop.refunds' });
  await lab.press('faults.add', { match: { api: 'Produce' }, action: { kind: 'loseRequest' } });
  for (const client of [B, A, A]) await lab.press('producers.send', client);
  await lab.think(9_000);
  const view = await playSlowly(lab, { ...A, key: 'max.request.size', value: '100' }, 0);
  expect(describeStep(findFirst(view)?.step ?? expect.fail(formatPlayed(view)), 'en')).toBe('A sends');
});
