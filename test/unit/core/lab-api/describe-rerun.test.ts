import { describe, expect, it } from 'vitest';
import { verbatim } from '#core/base/message.ts';
import { describeOutcome } from '#core/lab-api/experiment/describe-outcomes.ts';
import { describeRerun } from '#core/lab-api/experiment/describe-rerun.ts';
import { describePlayed, describeStep } from '#core/lab-api/experiment/describe-steps.ts';
import type { ExperimentStep, Outcome, RecordChange } from '#core/lab-api/experiment/experiment.ts';
import type { PlayedStep, RerunChanges, RerunVerdict } from '#core/lab-api/experiment/experiment-contract.ts';
import { STEP_INPUTS } from '#core/lab-api/experiment/step-inputs.ts';

const LANGUAGES = ['en', 'ko'] as const;
const NOTHING: Outcome = { records: [], errors: [], fenced: [] };
const UNCHANGED: RerunChanges = { settings: [], transactionVersion: null, unticked: [], addedCount: 0 };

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
const ZOMBIE = [
  differ(7, 'producers.startSecondInstance', { ...ABORTED, fenced: ['A'] }, NOTHING),
  differ(9, 'producers.flush', NOTHING, toRows({ status: 'open' })),
  differ(
    11,
    'producers.send',
    { ...NOTHING, errors: [{ process: 'A', name: 'INVALID_PRODUCER_EPOCH' }] },
    toRows({ status: 'open', labels: ['o-5'] }),
  ),
];
const OTHER_ID = { process: 'B', key: 'transactional.id', was: 'order-svc', value: 'order-svc-b' };

function tell(
  verdict: RerunVerdict,
  changes: Partial<RerunChanges>,
  played: readonly PlayedStep[],
  timeout?: ExperimentStep,
) {
  const newTimeout = timeout ? { number: 5, step: timeout } : null;
  const result = { changes: { ...UNCHANGED, ...changes }, played, newTimeout, end: { verdict, seq: 0 } };
  return LANGUAGES.flatMap((language) => Object.values(describeRerun(result, language)));
}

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

describe('the last slide', () => {
  it('names the change, the first difference and the most telling later one', () => {
    expect(tell('differs', { settings: [OTHER_ID] }, ZOMBIE)).toMatchInlineSnapshot(`
      [
        "With another transactional.id for B, the result differs.",
        "It was order-svc, and is now order-svc-b. The runs first differ at step 7. Originally, A was fenced, but not this time. Then step 11 differs. Originally, A's request failed with INVALID_PRODUCER_EPOCH. This time, A's o-5 was stored.",
        "B의 transactional.id를 바꾸니 결과가 달라졌습니다.",
        "order-svc에서 order-svc-b로 바꿨습니다. 첫 차이는 7단계입니다. 원래는 A가 펜싱되었지만, 이번에는 그렇지 않았습니다. 11단계도 다릅니다. 원래는 A의 요청이 INVALID_PRODUCER_EPOCH 오류로 실패했지만, 이번에는 A의 o-5가 저장되었습니다.",
      ]
    `);
  });

  it('says that the runs do not differ', () => {
    expect(tell('same', { transactionVersion: { was: 2, value: 1 } }, [])).toMatchInlineSnapshot(`
      [
        "With TV1 instead of TV2, the result is the same.",
        "The runs do not differ: every step led to the same records, statuses and errors.",
        "TV2 대신 TV1로 실행하더라도 결과는 같습니다.",
        "두 실행에 차이가 없습니다. 모든 단계에서 레코드, 상태, 오류가 같았습니다.",
      ]
    `);
  });

  it.each([{ unticked: [4] }, { addedCount: 1 }])(
    'does not call runs with other steps alike: %j',
    (changes) => {
      const [headline, body, koreanHeadline, koreanBody] = tell('same', changes, []);
      expect(headline).toMatch(/, the repeated steps end as before\.$/);
      expect(body).toMatch(/^Only the steps that both runs have are compared/);
      expect(koreanHeadline).toContain('반복한 단계');
      expect(koreanBody).not.toContain('차이가 없습니다');
    },
  );

  it('does not claim that a changed consumer read the same records', () => {
    const setting = {
      process: 'B',
      key: 'isolation.level',
      was: 'read_committed',
      value: 'read_uncommitted',
    };
    const [headline, body] = tell('same', { settings: [setting] }, []);
    expect(headline).toBe('With another isolation.level for B, the writes are the same.');
    expect(body).toMatch(/What consumers read is not compared\.$/);
  });

  it('does not name the original’s records in a step that may have sent others', () => {
    const played = [differ(7, 'producers.send', toRows({ copies: 2 }), toRows({ labels: ['o-0'] }))];
    expect(tell('differs', { unticked: [4] }, played)[1]).toContain('step 7 (A sends 1 record)');
  });

  it('gives no cause if nothing was changed', () => {
    expect(tell('differs', {}, ZOMBIE)[0]).toBe('Nothing was changed, but the result differs.');
  });

  it('names the timeout instead of blaming a change', () => {
    const played = ZOMBIE.map((each) => ({ ...each, status: 'timing' as const }));
    expect(
      tell('timing', { unticked: [2] }, played, toStep('transactions.skipToTimeout')),
    ).toMatchInlineSnapshot(`
      [
        "The result differs, but timing can explain that.",
        "Changed: step 2 left out. transaction.timeout.ms ran out for A before step 5, in this run only. The runs first differ at step 7 (Start B as a second instance of A). Originally, A was fenced, but not this time.",
        "결과가 다르지만 타이밍 때문일 수 있습니다.",
        "변경: 2단계 제외. 이번 실행에서만 5단계 전에 A의 transaction.timeout.ms가 지났습니다. 첫 차이는 7단계(A와 같은 ID의 새 프로듀서 B 시작)입니다. 원래는 A가 펜싱되었고, A의 o-3, o-4가 중단되었지만, 이번에는 그렇지 않았습니다.",
      ]
    `);
  });

  it('names the step that could not be performed', () => {
    const skipped = { ...differ(4, 'producers.kill', NOTHING, NOTHING), status: 'skipped' as const };
    expect(tell('incomplete', {}, [skipped])).toMatchInlineSnapshot(`
      [
        "The run could not be completed.",
        "It failed at step 4 (Kill A), which could not be repeated.",
        "실행을 끝까지 마치지 못했습니다.",
        "4단계(A 강제 종료)에서 실패했습니다. 이 단계를 그대로 반복하지 못했습니다.",
      ]
    `);
  });

  it('fits many changes and long values, which stay distinguishable', () => {
    const setting = { ...OTHER_ID, was: `${'shop.'.repeat(50)}blue`, value: `${'shop.'.repeat(50)}green` };
    const [headline = '', body = '', , koreanBody = ''] = tell(
      'differs',
      { settings: Array(100).fill(setting), addedCount: 2 },
      ZOMBIE,
    );
    expect(headline).toBe('With 101 changes, the result differs.');
    expect(body).toMatch(/blue to ….*green \(\+100\).*step 7.*A was fenced/);
    expect(body.length).toBeLessThanOrEqual(300);
    expect(koreanBody.length).toBeLessThanOrEqual(230);
  });
});
