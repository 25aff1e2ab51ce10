import { expect, it } from 'vitest';
import { verbatim } from '#core/base/message.ts';
import type { ExperimentStep, Outcome, RecordChange } from '#core/lab-api/experiment/experiment.ts';
import type { PlayedStep } from '#core/lab-api/experiment/experiment-contract.ts';
import { sumOutcomes } from '#core/lab-api/experiment/outcome.ts';
import { STEP_INPUTS } from '#core/lab-api/experiment/step-inputs.ts';
import { describeOutcome } from '#core/lab-api/texts/experiment/describe-outcomes.ts';
import { describePlayed, describeStep } from '#core/lab-api/texts/experiment/describe-steps.ts';

const LANGUAGES = ['en', 'ko'] as const;
const NOTHING: Outcome = { records: [], errors: [], fenced: [], received: [] };

function toRows(...rows: Partial<RecordChange>[]): Outcome {
  const base = {
    process: 'A',
    topic: 'orders',
    status: 'stored',
    copies: 1,
    count: 1,
    labels: ['o-1'],
  } as const;
  return { ...NOTHING, records: rows.map((row) => ({ ...base, ...row })) };
}

function toStep(call: string, input: unknown = { process: 'A' }, outcome = NOTHING): ExperimentStep {
  return { call, input, outcome, started: ['B'], topics: [], seq: 0, atMs: 0, waiting: [] } as ExperimentStep;
}

function differ(number: number, call: string, before: Outcome, outcome: Outcome): PlayedStep {
  return { number, step: toStep(call, undefined, before), outcome, status: 'differs' };
}

const ABORTED = toRows(
  { status: 'open', count: -2, labels: [] },
  { status: 'aborted', count: 2, labels: ['o-3', 'o-4'] },
);

it('names every kind of step in both languages', () => {
  const fields = {
    ...{
      process: 'A',
      topic: 'orders',
      partition: 0,
      partitions: 3,
      nodeId: 2,
      transactionVersion: 1,
      commitMode: 'auto',
    },
    ...{ topics: [{ name: 'orders' }], settings: {}, outcome: 'dropped' },
    message: { process: 'A', api: 'EndTxn', phase: 'request', index: 0 },
    rule: { match: { api: 'Produce' }, action: { kind: 'loseResponse' } },
  };
  for (const language of LANGUAGES) {
    const texts = Object.keys(STEP_INPUTS).map((call) => describeStep(toStep(call, fields), language));
    expect(texts.join('\n')).not.toMatch(/[{}]|undefined| {2}/);
    // Removing one client and removing a recipe's clients read alike.
    expect(new Set(texts).size).toBe(texts.length - 1);
    expect(texts).toContain(language === 'en' ? 'Lose the next ACK of A' : 'A의 다음 ACK 유실');
  }
  expect(describeStep(toStep('broker.crash', null), 'en')).toBe('Kill every broker');
  expect(
    describeStep(toStep('producers.send', undefined, toRows({ count: 2, labels: ['o-1', 'o-2'] })), 'en'),
  ).toBe('A sends o-1 and o-2');
});

it.each([
  [NOTHING, '', ''],
  [
    { ...ABORTED, fenced: ['A'] },
    'A was fenced; o-3 and o-4 were aborted',
    'A가 펜싱되었고, o-3, o-4가 중단되었습니다',
  ],
  [
    toRows({ count: -1 }, { copies: 2 }),
    'o-1 was stored twice (a duplicate)',
    'o-1이 2번 중복 저장되었습니다',
  ],
  [
    toRows({ count: 20, labels: ['a', 'b', 'c'] }),
    'a, b and 18 more were stored',
    'a, b 외 18개가 저장되었습니다',
  ],
  [
    toRows({ count: 37, isUncounted: true }),
    'auto-sent records were stored',
    '자동 전송한 레코드가 저장되었습니다',
  ],
  [
    toRows({ labels: ['{"type":"order.created","id":"ORD-1…'] }),
    '1 record was stored',
    '레코드 1개가 저장되었습니다',
  ],
  [
    toRows({ count: -2, status: 'committed' }),
    '2 records were no longer committed',
    '레코드 2개가 커밋 상태를 벗어났습니다',
  ],
])('describes outcome %#', (outcome, ...texts) => {
  expect(LANGUAGES.map((language) => describeOutcome(outcome, language))).toEqual(texts);
});

it('names the records that one step aborts, and those that it stores', () => {
  const [aborted, stored] = [
    ['x-1', 'x-3', 'x-2'],
    ['x-1', 'x-3', 'x-4', 'x-2'],
  ];
  const outcome = sumOutcomes([
    toRows({ status: 'open', count: -3, labels: aborted }, { status: 'aborted', count: 3, labels: aborted }),
    toRows({ status: 'open', count: 4, labels: stored }),
  ]);
  expect(describeOutcome(outcome, 'en')).toBe(
    'x-1, x-2 and x-3 were aborted; x-1, x-2, x-3 and x-4 were stored',
  );
});

it('contrasts only what is compared and differs, and gives the reason for a skipped step', () => {
  const played = differ(
    3,
    'producers.send',
    toRows({ copies: 2 }, { process: 'B' }, { process: 'C', isUncounted: true }),
    toRows({}, { process: 'B', labels: ['p-1'] }),
  );
  expect(describePlayed(played, 'en')).toBe(
    "Originally, A's o-1 was stored twice (a duplicate). This time, A's o-1 was stored once.",
  );
  expect(describePlayed({ ...played, status: 'same' }, 'en')).toBe('');
  expect(describePlayed({ ...played, status: 'skipped', reason: verbatim('A is gone.') }, 'en')).toBe(
    'This step could not be repeated. A is gone.',
  );
});
