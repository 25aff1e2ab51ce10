import { expect, test } from 'vitest';
import { type Message, verbatim } from '#core/base/message.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import type { TrialPurpose, TrialStatus, ViolationView } from '#core/lab-api/views/verify-views.ts';
import type { Baseline } from '#core/verify/baseline.ts';
import { describePage, formatJUnit } from '#core/verify/format-report.ts';
import { createReport, type SearchState } from '#core/verify/report.ts';
import { VIOLATION } from '../../../support/verify/violation.ts';
import { toFault, WORKLOAD } from '../../../support/verify/workload.ts';

const BASELINE: Baseline = {
  inputs: [0, 1].map((partition) => ({
    id: `rec00${partition + 1}x`,
    step: 1,
    outcome: 'accepted',
    record: { topic: 'orders', partition, offset: 0, key: null, value: null },
  })),
  output: [],
  deadLetters: [],
  records: [],
  points: [],
  partitions: ['orders-0', 'orders-1'],
  outputCounts: [],
  patienceMs: 0,
  confirmsInput: true,
  recordMs: 1,
  backlog: { count: 120, recordMs: 1 },
  roundTrips: [],
  weakAckTopics: [],
  hasGroup: true,
  hasCrashed: false,
  expectation: undefined,
  regularPoints: new Set(),
  canRunConcurrently: true,
};

/** Returns the report after 30 s, of which the single faults took 20 s. A trial is a status, or a purpose and a status. */
function report(trials: string, state: Partial<SearchState> = {}) {
  const trialDetails = trials.split(' ').map((text, index) => {
    const [status, purpose = 'single'] = text.split(':').reverse() as [TrialStatus, TrialPurpose?];
    return {
      id: index + 1,
      purpose,
      status,
      schedule: [toFault('kill before Produce')],
      place: 'request' as const,
      retryOf: null,
      anomaly: null,
      note: verbatim('Reason.'),
      durationMs: status === 'notTried' ? null : 1_000,
      snapshot: status === 'restarted' ? `trial-${index + 1}.fence` : null,
    };
  });
  return createReport({
    trialDetails,
    violations: [],
    seed: 1,
    elapsedMs: 30_000,
    isRunning: false,
    obstacle: undefined,
    baseline: BASELINE,
    plan: { faults: [], omitted: [] },
    pace: { elapsedMs: 20_000, jobs: 2 },
    lastLines: new Map([[2, [{ instance: 1, text: 'out of memory' }]]]),
    workload: WORKLOAD,
    commands: {},
    shard: { index: 1, count: 1 },
    settleMs: 60_000,
    allowsRestart: false,
    ...state,
  });
}

test.each<[string, Partial<SearchState>, string, RegExp]>([
  ['passed passed', {}, 'passed', /^No violation in 2 trials\. Checked: exactly-once delivery\.$/],
  ['passed', { commands: { check: 'sh' } }, 'passed', /Checked: only your --check/],
  ['clean:passed notApplicable', {}, 'inconclusive', /^No fault was injected/],
  ['passed notApplicable', {}, 'passed', /in 1 trials/],
  ['passed pair:notTried pair:notReached', {}, 'passed', /^No violation/],
  ['passed pair:inconclusive', {}, 'inconclusive', /^1 of 2 faults had no result/],
  [
    'passed notTried notTried',
    {},
    'inconclusive',
    /before 2 of 3 single faults\. A full search needs about 70 s/,
  ],
  [
    'passed inconclusive',
    {},
    'inconclusive',
    /^1 of 2 faults had no result\. The first: Kill before.+Reason/,
  ],
  ['passed notReached', {}, 'inconclusive', /^1 of 2 faults had no result/],
  ['passed restarted', {}, 'inconclusive', /See trial-2\.fence.+--allow-restart.+forced restart: 1\.$/],
  ['passed pair:restarted', {}, 'inconclusive', /forced restart: 1\.$/],
  ['passed restarted', { allowsRestart: true }, 'passed', /^No violation.+forced restart: 1\.$/],
  ['restarted notReached', { allowsRestart: true }, 'inconclusive', /had no result/],
  ['passed', { obstacle: verbatim('Stopped.') }, 'inconclusive', /^Stopped\.$/],
  ['passed restarted', {}, 'inconclusive', /^No trial lost or duplicated a record\./],
  [
    'restarted',
    { workload: { ...WORKLOAD, guarantee: 'at-least-once' } },
    'inconclusive',
    /^No trial lost a record\./,
  ],
  ['restarted inconclusive', {}, 'inconclusive', /^1 of 2 faults had no result/],
  ['replay:passed replay:inconclusive', { plan: undefined }, 'inconclusive', /^1 of 2 replays had no result/],
  [
    'clean:passed replay:passed replay:notApplicable replay:passed',
    { plan: undefined },
    'passed',
    /^No violation\. Replays of the fault: 2\./,
  ],
  [
    'clean:passed replay:notApplicable',
    { plan: undefined },
    'inconclusive',
    /did not reach the replayed fault/,
  ],
])('the trials "%s" with %j are %s', (trials, state, result, summary) => {
  expect(report(trials, state)).toMatchObject({ result, summary: { text: expect.stringMatching(summary) } });
});

const EXIT = { count: 10, status: 1, option: 'check', seconds: 60 };

test.each<[string, Message, string]>([
  ['notReached passed', verifyMessage('verify.note.notReached'), 'passed'],
  ['notReached notTried', verifyMessage('verify.note.notReached'), 'inconclusive'],
  ['notReached restarted', verifyMessage('verify.note.notReached'), 'inconclusive'],
  ['inconclusive inconclusive passed', verifyMessage('verify.error.secondNotReady', EXIT), 'passed'],
  ['pair:inconclusive pair:passed', verbatim('REQUEST_TIMED_OUT'), 'passed'],
  ['inconclusive passed', verifyMessage('verify.error.keepsExiting', EXIT), 'inconclusive'],
  ['inconclusive passed', verifyMessage('verify.error.unfinished'), 'inconclusive'],
  ['inconclusive passed', verifyMessage('verify.error.differs'), 'inconclusive'],
  [
    'inconclusive passed',
    verifyMessage('verify.error.check', { reason: verifyMessage('verify.command.timedOut', EXIT) }),
    'passed',
  ],
  [
    'inconclusive passed',
    verifyMessage('verify.error.check', { reason: verifyMessage('verify.command.failedSilently', EXIT) }),
    'inconclusive',
  ],
])('decides the attempts "%s" at one fault by their reason (%#)', (attempts, note, result) => {
  const trialDetails = report(attempts).trialDetails.map((trial, index) => ({
    ...trial,
    note,
    retryOf: index || null,
  }));
  expect(report(attempts, { trialDetails })).toMatchObject({ result, trialDetails });
});

test.each<[Partial<SearchState>, string[]]>([
  [{}, ['outside Kafka', 'one broker', 'second fault']],
  [{ commands: { read: 'cat' } }, ['database never failed', 'timing', 'does not print', '+ 2 more']],
  [
    { commands: { read: 'cat' }, database: { host: 'db', port: 5432 } },
    ['SQL error', 'does not print', 'one broker', '+ 1 more'],
  ],
  [
    { commands: { send: 'curl' }, workload: { ...WORKLOAD, guarantee: 'at-least-once' } },
    ['If the application has one', 'Duplicates', 'outside Kafka', '+ 2 more'],
  ],
  [
    { shard: { index: 1, count: 2 }, trialDetails: [] },
    ['shard', 'No fault was injected', 'outside Kafka', 'one broker', 'second fault'],
  ],
  [{ plan: undefined }, ['Only the replayed', 'outside Kafka']],
  [
    {
      commands: { read: 'cat' },
      shard: { index: 2, count: 3 },
      baseline: { ...BASELINE, partitions: ['orders-0'], expectation: { matching: 'id', check: () => [] } },
    },
    [
      'shard 2 of 3',
      'never reads orders-1',
      'database never failed',
      'timing',
      'even without faults: 1',
      '+ 3 more',
    ],
  ],
])('a pass names every limit of its scope, then its main risks (%#)', (state, expected) => {
  expect(report('passed', state).risks.map(({ text }) => text)).toEqual(
    expected.map((text) => expect.stringContaining(text)),
  );
});

test('lists the risks that it only counts under Not tried, each once', () => {
  const keys = report('passed', { commands: { read: 'cat' } }).notTried.map(({ key }) => key);
  expect(keys).toEqual(expect.arrayContaining(['verify.risk.oneBroker', 'verify.risk.pairs']));
  expect(new Set(keys).size).toBe(keys.length);
});

test('names skipped faults, a missing backlog and untried round trips', () => {
  const plan = { faults: [], omitted: [{ fault: toFault('aborted-input'), reason: 'skipped' }] } as const;
  const baseline = { ...BASELINE, backlog: { count: 0, recordMs: 1 }, roundTrips: [21] };
  expect(report('passed', { plan, baseline }).risks.map(({ text }) => text)).toEqual(
    ['faults: aborted-input', 'never kept busy', 'first 20 round trips', 'outside Kafka', '+ 2 more'].map(
      (text) => expect.stringContaining(text),
    ),
  );
});

test('does not describe the input of an unread partition as filtered out', () => {
  const expectation = { matching: 'id', check: () => [] } as const;
  const { notes } = report('passed', { baseline: { ...BASELINE, expectation, partitions: ['orders-0'] } });
  expect(notes.map(({ text }) => text)).toContainEqual(expect.stringContaining('even without faults: 1.'));
});

test('lists the faults that did not apply or were omitted, and the log snapshot of a forced restart', () => {
  const omitted = [{ fault: toFault('lose-leader after Produce'), reason: 'leaders' }] as const;
  const { notTried, notes } = report('notApplicable restarted', { plan: { faults: [], omitted } });
  expect(notTried.slice(0, 2).map(({ text }) => text)).toEqual([
    'Kill before Produce is handled: Reason.',
    'Leader changes need --brokers 3. Left out: 1 (lose-leader).',
  ]);
  expect(notes.at(-1)?.text).toContain('See trial-2.fence.');
});

test("shows the application's output from the trial that prevents a verdict", () => {
  expect(report('passed inconclusive').applicationOutput).toMatchObject([{ text: 'out of memory' }]);
});

test.each<[string, Partial<SearchState>, string, string, number]>([
  [
    'pair:failed shrink:failed replay:failed',
    {},
    'in 1 trial; reproduced in 1 of 1 replay',
    'Failed trials: 1.',
    2,
  ],
  [
    'replay:failed replay:failed replay:passed',
    { plan: undefined },
    'in 2 of 3 replays',
    'No fault. Replays that reproduced it: 2 of 3.',
    3,
  ],
])('does not count the replays in "%s" as failed trials', (trials, state, seen, onPage, failedCases) => {
  const violation: ViolationView = {
    ...VIOLATION,
    schedule: [],
    trialIds: [2, 1],
    reproduced: { times: 1, of: 1 },
  };
  const result = report(trials, { ...state, violations: [violation] });
  const page = describePage(result, { commands: {}, port: 0, settleMs: 0, allowsRestart: false });
  expect(page.en.sections[0]?.lines[0]).toContain(onPage);
  expect(formatJUnit(result)).toContain(`Seen ${seen}.`);
  expect(formatJUnit(result)).toContain(`failures="${failedCases}"`);
});
