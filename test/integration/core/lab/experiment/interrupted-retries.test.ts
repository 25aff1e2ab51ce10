/** Changes to experiments whose user did not wait for a retry. */
import { expect, test } from 'vitest';
import type { SettingChange } from '#core/lab-api/experiment/experiment.ts';
import { describeStep } from '#core/lab-api/texts/experiment/describe-steps.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { GUARANTEES } from '../../../../../renderer/features/sandbox/producer/producer-form.ts';
import { ask, formatPlayed, startRerun } from '../../../../support/lab/experiment-user.ts';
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

const change = (lab: StepLab, setting: SettingChange) => ask(lab.sim, { settings: [setting] });

test.each([
  ['loseRequest', IDEMPOTENT, HARMLESS],
  ['loseResponse', IDEMPOTENT, { ...A, key: 'enable.idempotence', value: 'false' }],
  ['loseResponse', AT_LEAST_ONCE, { ...A, key: 'retries', value: '5' }],
] as const)(
  'does not blame a change for a retry that a kill prevented (%#)',
  async (kind, settings, setting) => {
    const lab = await startRetry(kind, settings);
    await lab.press('producers.kill', A);
    for (const [lastPauseMs, verdict] of [
      [0, 'same'],
      [7_000, 'deviated'],
    ] as const) {
      const { play, player } = await startRerun(lab.sim, { settings: [setting] });
      const view = await play((number) => (number === player.plan.experiment.steps.length ? lastPauseMs : 0));
      expect(view.verdict, formatPlayed(view)).toBe(verdict);
      expect(view.end?.headline.en.includes('the result is the same')).toBe(verdict === 'same');
    }
  },
);

test.each([
  ['acks', 'ORD-1001 is lost'],
  ['retries', 'ORD-1001 is not stored'],
])('attributes a loss to %s=0, although a consumer started during the retry', async (key, clause) => {
  const lab = await startRetry('loseRequest', AT_LEAST_ONCE);
  const reader = {
    groupId: 'billing',
    isolation: 'read_committed',
    commitMode: 'auto',
    output: null,
  } as const;
  await lab.press('consumers.start', { ...reader, topic: 'shop.orders' });
  await lab.think(9_000);
  const { verdict, text } = await change(lab, { ...A, key, value: '0' });
  expect([verdict, text]).toEqual(['differs', expect.stringContaining(clause)]);
});

test('attributes an error to its setting if that leaves no work to interrupt', async () => {
  const lab = await startRetry('loseResponse');
  await lab.press('producers.kill', A);
  const { verdict, text } = await change(lab, { ...A, key: 'max.request.size', value: '100' });
  expect([verdict, text]).toEqual(['differs', expect.stringContaining('A gets RecordTooLargeException')]);
});

test('attributes an error to its setting while another instance is paused in a retry', async () => {
  const lab = await startRetry('loseResponse', {});
  await lab.press('producers.pause', A);
  await lab.press('producers.startSecondInstance', A);
  await lab.think(3_000);
  await lab.press('producers.send', B);
  const answer = await change(lab, { ...B, key: 'max.request.size', value: '100' });
  expect([answer.verdict, findFirst(answer)?.number], formatPlayed(answer)).toEqual(['differs', 7]);
});

test('attributes an error to its setting while another client is interrupted', async () => {
  const lab = await startRetry('loseRequest');
  await lab.press('producers.start', { ...DEFAULT_SETTINGS, ...IDEMPOTENT, topic: 'shop.refunds' });
  await lab.press('producers.send', B);
  const answer = await change(lab, { ...B, key: 'max.request.size', value: '10' });
  expect(answer.verdict, formatPlayed(answer)).toBe('differs');
  expect(findFirst(answer)?.outcome.errors).toEqual([{ ...B, name: 'RecordTooLargeException' }]);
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
