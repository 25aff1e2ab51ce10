import { expect, test } from 'vitest';
import { PHASES, type ScheduledFault, SEARCH_FAULTS } from '#core/lab-api/views/verify-views.ts';
import { POINT_APIS } from '#core/verify/fault-points.ts';
import { FAULTS } from '#core/verify/faults/fault-table.ts';
import { adaptSchedule, isInShard, type PlanSettings, planFaults } from '#core/verify/plan.ts';
import { toFault, toTopics, WORKLOAD } from '../../../support/verify/workload.ts';

const toPoints = (apis: readonly string[], step = 2) => apis.map((api) => ({ api, step, nth: 1 }));
const SETTINGS: PlanSettings = {
  ...WORKLOAD,
  points: toPoints(POINT_APIS),
  hasGroup: true,
  hasSignals: true,
  weakAckTopics: [],
  roundTrips: [1, 1],
  skipped: [],
  seed: 1,
};

/** The faults whose two phases have different names. */
const COUNTERPARTS: Record<string, string> = {
  'lose-response': 'lose-request',
  'hold-response': 'delay-request',
  'error-after-write': 'retriable-error',
};

const format = ({ kind, phase, api }: ScheduledFault) => [kind, phase, api].join(' ').trim();
const listFaults = (settings: Partial<PlanSettings>) =>
  planFaults({ ...SETTINGS, ...settings }).faults.map(format);

test.each<Partial<PlanSettings>>([
  {},
  { brokerCount: 3 },
  { hasSignals: false, hasGroup: false, guarantee: 'at-least-once' },
  { inputs: [], points: toPoints(['Produce']) },
])('plans each fault in both phases of each request, or gives a reason, with %j', (overrides) => {
  const settings = { ...SETTINGS, ...overrides };
  const { faults, omitted } = planFaults(settings);
  const cells = [
    ...faults.filter(({ round }) => round === undefined),
    ...omitted.map(({ fault }) => fault),
  ].map((fault) =>
    format({ ...fault, kind: (COUNTERPARTS[fault.kind] ?? fault.kind) as ScheduledFault['kind'] }),
  );
  const expected = SEARCH_FAULTS.filter((kind) => !(kind in COUNTERPARTS)).flatMap((kind) =>
    FAULTS[kind].at !== 'request'
      ? Array<string>(FAULTS[kind].at === 'backlog' ? 4 : 1).fill(kind)
      : settings.points.flatMap(({ api }) => PHASES.map((phase) => `${kind} ${phase} ${api}`)),
  );
  const repeated = expected.filter((name) => name === 'kill after OffsetCommit');
  expect(cells.sort()).toEqual([...expected, ...repeated].sort());
});

test.each(['Produce', 'OffsetCommit', 'TxnOffsetCommit', 'EndTxn'])('omits no basic fault at %s', (api) => {
  const both = ['kill', 'terminate', 'zombie', 'rebalance', 'session-timeout', 'crash-broker'];
  expect(listFaults({})).toEqual(
    expect.arrayContaining([
      ...both.flatMap((kind) => PHASES.map((phase) => `${kind} ${phase} ${api}`)),
      ...['fatal-error', 'lasting-error', 'lose-request'].map((kind) => `${kind} before ${api}`),
      ...['lose-response', 'hold-response', 'error-after-write'].map((kind) => `${kind} after ${api}`),
    ]),
  );
});

test('expires the transaction before each of its requests', () => {
  const apis = ['AddPartitionsToTxn', 'Produce', 'AddOffsetsToTxn', 'TxnOffsetCommit', 'EndTxn'];
  expect(listFaults({})).toEqual(
    expect.arrayContaining(apis.map((api) => `transaction-timeout before ${api}`)),
  );
});

test.each([
  ['zombie', 'signals', { hasSignals: false }],
  ['aborted-input', 'inputTransactions', { guarantee: 'at-least-once' }],
  ['kill', 'skipped', { skipped: ['kill'] }],
  ['database-outage', 'noDatabase', { roundTrips: [] }],
  ['rebalance', 'noGroup', { hasGroup: false }],
  ['transaction-timeout', 'noTransaction', { points: toPoints(['Produce', 'OffsetCommit']) }],
] as const)('omits %s for the reason %s', (kind, reason, settings) => {
  const { faults, omitted } = planFaults({ ...SETTINGS, ...settings });
  expect(planFaults(SETTINGS).faults.map((fault) => fault.kind)).toContain(kind);
  expect(faults.map((fault) => fault.kind)).not.toContain(kind);
  expect(omitted).toContainEqual({ fault: expect.objectContaining({ kind }), reason });
});

test('plans the same faults for each input topic, and one restart', () => {
  const points = [...toPoints(['Produce'], 2), ...toPoints(['Produce'], 3)];
  const { faults } = planFaults({ ...SETTINGS, inputs: toTopics('orders', 'refunds'), points });
  const [first, second = []] = [2, 3].map((n) =>
    faults
      .filter(({ step }) => step === n)
      .map(format)
      .sort(),
  );
  expect(first).toEqual([...second, 'restart'].sort());
});

test('plans the loss of a leader on one broker only for a topic without acks=all', () => {
  const points = ['invoices', 'audit'].map((topic) => ({ api: 'Produce', topic, step: 2, nth: 1 }));
  const { faults } = planFaults({ ...SETTINGS, points, weakAckTopics: ['audit'] });
  expect(faults.filter(({ kind }) => kind === 'lose-leader')).toMatchObject([{ topic: 'audit' }]);
});

test.each([
  [3, 3],
  [500, 20],
])('kills after the first of %i round trips, in %i trials', (roundTrips, count) => {
  expect(
    listFaults({ roundTrips: [roundTrips] }).filter((name) => name === 'kill-between-statements'),
  ).toHaveLength(count);
});

test('draws two moments from each quarter of a backlog, by seed', () => {
  const draw = (seed: number) =>
    planFaults({ ...SETTINGS, seed }).faults.flatMap(({ kind, moment = -1 }) =>
      kind === 'kill-in-backlog' ? moment : [],
    );
  expect(draw(1).map((moment) => Math.ceil(4 * moment))).toEqual([1, 2, 3, 4, 1, 2, 3, 4]);
  expect(new Set(draw(1)).size).toBe(8);
  expect(draw(1)).toEqual(draw(1));
  expect(draw(1)).not.toEqual(draw(2));
});

test('gives each fault to exactly one shard', () => {
  const { faults } = planFaults(SETTINGS);
  const shards = [1, 2, 3].map((index) => faults.filter((fault) => isInShard([fault], { index, count: 3 })));
  expect(shards.flat()).toHaveLength(faults.length);
  expect(new Set(shards.flat())).toEqual(new Set(faults));
  expect(shards).not.toContainEqual([]);
});

test('moves a replayed fault to TxnOffsetCommit only if OffsetCommit is gone', () => {
  const schedule = [toFault('kill before OffsetCommit')];
  expect(adaptSchedule(schedule, toPoints(['TxnOffsetCommit']))).toMatchObject([{ api: 'TxnOffsetCommit' }]);
  expect(adaptSchedule(schedule, SETTINGS.points)).toEqual(schedule);
});

test('repeats the kill after a commit at the end of the search, unless it is skipped', () => {
  const isKill = (name: string) => name === 'kill after OffsetCommit';
  expect(listFaults({}).filter(isKill)).toHaveLength(10);
  expect(listFaults({}).slice(-12).filter(isKill)).toHaveLength(8);
  expect(listFaults({ skipped: ['kill'] }).filter(isKill)).toEqual([]);
});
