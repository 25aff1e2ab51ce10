import { expect, test } from 'vitest';
import { verbatim } from '#core/base/message.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import type { Explanation, SearchFault } from '#core/lab-api/views/verify-views.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { FaultSearch } from '#core/verify/fault-search.ts';
import { isInShard, planFaults } from '#core/verify/plan.ts';
import { WORKLOAD } from '../../../support/verify/run-schedule.ts';

const LOSS: Explanation = {
  anomaly: 'lost',
  headline: verbatim(''),
  input: null,
  outputs: [],
  story: [],
  cause: null,
  fix: null,
  lesson: '',
  applicationOutput: [],
};
const POINTS = ['Fetch', 'Produce', 'EndTxn'].map((api) => ({ api, step: 2, nth: 1 }));
const SETTINGS = { ...WORKLOAD, points: POINTS, hasGroup: true, hasSignals: true };

const toSchedule = (...kinds: SearchFault[]) => kinds.map((kind) => ({ kind, step: 2, nth: 1 }));

test('shrinks and replays the first failure, groups the next, and leaves a cancelled trial untried', async () => {
  const search = new FaultSearch({
    clock: new SimClock(),
    onChange: () => undefined,
    waitForCapacity: async () => undefined,
    async runTrial({ schedule }) {
      if (schedule[0]?.kind === 'open-input') throw new TaskCancelledError();
      const explanation = schedule.some(({ kind }) => kind === 'zombie') ? LOSS : undefined;
      return { status: explanation ? 'failed' : 'passed', explanation, note: null, snapshot: null };
    },
  });
  const schedules = [
    toSchedule('zombie', 'restart'),
    toSchedule('restart', 'zombie'),
    toSchedule('open-input'),
  ];
  await search.runAll(
    schedules.map((schedule) => search.plan('pair', schedule)),
    1,
  );
  expect(search.violations).toMatchObject([
    { schedule: toSchedule('zombie'), reproduced: { times: 3, of: 3 }, trialIds: [5, 1, 2] },
  ]);
  expect(search.trials[2]?.status).toBe('notTried');
});

test('gives each fault to exactly one shard', () => {
  const faults = planFaults(SETTINGS).faults;
  const shards = [1, 2, 3].map((index) => faults.filter((fault) => isInShard([fault], { index, count: 3 })));
  expect(shards.flat()).toHaveLength(faults.length);
  expect(new Set(shards.flat())).toEqual(new Set(faults));
  expect(shards).not.toContainEqual([]);
});

test.each([
  ['zombie', { hasSignals: false }],
  ['aborted-input', { guarantee: 'at-least-once' }],
] as const)('omits %s with %o', (kind, settings) => {
  expect(planFaults(SETTINGS).faults).toContainEqual(expect.objectContaining({ kind }));
  expect(planFaults({ ...SETTINGS, ...settings }).faults).not.toContainEqual(
    expect.objectContaining({ kind }),
  );
});
