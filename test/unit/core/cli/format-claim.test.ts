import { expect, test } from 'vitest';
import { formatClaim } from '#core/cli/format-claim.ts';
import { KAFKA_4_TV2 } from '#core/lab/runs/scenarios/scenario.ts';
import type { ObservedCheck } from '#core/lab-api/texts/claim-messages.ts';
import type { ClaimOutcome } from '#core/lab-api/views/scenario-views.ts';

function print(outcome: Partial<ClaimOutcome>, check: Partial<ObservedCheck>, scenario = 'keyless-in-turn') {
  const common = { result: 'passed', sources: [] } as const;
  const checks = [{ ...common, id: 'defaultPartitions', expected: 'P1 P1', observed: 'P1 P1', ...check }];
  return formatClaim(
    { ...common, claim: 'C04', ok: true, verdict: { kind: 'until', version: '2.4' }, ...outcome },
    { scenario, variant: KAFKA_4_TV2, checks, language: 'en' },
  ).map((line) => line.trim());
}

test.each([
  [{ supportsClaim: false }, 'On Kafka 4.3.1 this does not hold. It held before 2.4.'],
  [{ supportsClaim: true }, 'On Kafka 4.3.1 this holds. From 2.4 on it no longer holds.'],
  // As stored by 0.9.0.
  [{}, 'It holds only before 2.4.'],
])('follows the observation %j, not the release', (check, sentence) => {
  expect(print({}, check).slice(0, 2)).toEqual([
    'C04 "Records without a key are distributed round robin across the partitions."',
    sentence,
  ]);
});

test('does not judge a statement by a run that differs from Kafka', () => {
  const lines = print(
    { ok: false, result: 'failed', verdict: { kind: 'doesNotHold' } },
    { result: 'failed', observed: 'P1 P2', supportsClaim: true },
  );
  expect(lines[1]).toMatch(/^No result/);
  expect(lines.at(-1)).toContain('P1 P2 (unexpected; expected P1 P1)');
});

test('answers a misconception separately from its claim', () => {
  const lines = print(
    { claim: 'C10', verdict: { kind: 'holds' } },
    { id: 'single', observed: '170 1', supportsMisconception: false },
    'batch-size-bound',
  );
  expect(lines[1]).toBe('On Kafka 4.3.1 this holds.');
  expect(lines.slice(-3)).toEqual([
    expect.stringContaining('minimum number of records'),
    'On Kafka 4.3.1 this does not hold.',
    expect.stringContaining('170 bytes, 1 record'),
  ]);
});
