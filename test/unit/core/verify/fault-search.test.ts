import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { verbatim } from '#core/base/message.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import { violationMessage } from '#core/lab-api/texts/violation-messages.ts';
import type { Explanation, SearchFault, TrialStatus } from '#core/lab-api/views/verify-views.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { FaultSearch } from '#core/verify/fault-search.ts';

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

test('replays a failure before the faults that are waiting for capacity', async () => {
  const purposes: string[] = [];
  const search = new FaultSearch({
    clock: new SimClock(),
    onChange: () => undefined,
    waitForCapacity: () => setImmediate(),
    async runTrial({ purpose, schedule }) {
      purposes.push(purpose);
      const explanation = schedule[0]?.kind === 'zombie' ? LOSS : undefined;
      return { status: explanation ? 'failed' : 'passed', explanation, note: null, snapshot: null };
    },
  });
  const faults = toSchedule('zombie', 'restart', 'restart', 'restart');
  await search.runAll(
    faults.map((fault) => search.plan('single', [fault])),
    faults.length,
  );
  expect(purposes.join(' ')).toBe('single single replay replay replay single single');
});

test('keeps every attempt, and repeats a fault that is not reached twice but a crash loop never', async () => {
  const note = verifyMessage('verify.error.keepsExiting', { count: 10, status: 1 });
  const search = new FaultSearch({
    clock: new SimClock(),
    onChange: () => undefined,
    waitForCapacity: async () => undefined,
    runTrial: async ({ id }) => ({ status: id === 1 ? 'inconclusive' : 'notReached', note, snapshot: null }),
  });
  let trials = toSchedule('kill', 'zombie').map((fault) => search.plan('single', [fault]));
  for (; trials.length > 0; trials = search.planRetries('single')) await search.runAll(trials, 1);
  expect(search.trials.map(({ retryOf }) => retryOf)).toEqual([null, null, 2, 3]);
});

test('replaces a violation with a later one whose fix covers it, and does not replay its symptoms', async () => {
  const causes = ['earlyCommit', 'commitBeforeAck', 'commitAfterFailedSend'] as const;
  const search = new FaultSearch({
    clock: new SimClock(),
    onChange: () => undefined,
    waitForCapacity: async () => undefined,
    async runTrial({ id }) {
      const cause = violationMessage(`verify.cause.${causes[id - 1] ?? causes[0]}`);
      return { status: 'failed', explanation: { ...LOSS, cause }, note: null, snapshot: null };
    },
  });
  const faults = toSchedule('kill', 'hold-then-kill', 'fatal-error');
  await search.runAll(
    faults.map((fault) => search.plan('single', [fault])),
    1,
  );
  expect(search.violations).toMatchObject([
    { schedule: [faults[1]], trialIds: [2, 1, 3], reproduced: { of: 3 }, snapshot: 'failure-1.fence' },
  ]);
  expect(search.trials.filter(({ schedule }) => schedule[0] === faults[2])).toHaveLength(1);
});

test.each([
  ['cannot be reproduced', toSchedule('terminate')],
  ['is in a backlog', [{ kind: 'kill-in-backlog', step: 2, nth: 1, moment: 0.5 }]],
] as const)('explains a violation with another failure if the first %s', async (_, first) => {
  const exact = toSchedule('kill');
  const search = new FaultSearch({
    clock: new SimClock(),
    onChange: () => undefined,
    waitForCapacity: async () => undefined,
    async runTrial({ purpose, schedule }) {
      const explanation = purpose === 'single' || schedule[0]?.kind !== 'terminate' ? LOSS : undefined;
      return { status: explanation ? 'failed' : 'passed', explanation, note: null, snapshot: null };
    },
  });
  await search.runAll(
    [first, exact, first].map((schedule) => search.plan('single', schedule)),
    1,
  );
  expect(search.violations).toMatchObject([
    { schedule: exact, trialIds: [2, 1, 3], reproduced: { times: 3, of: 3 } },
  ]);
  expect(search.trials).toHaveLength(9);
});

test.each<[TrialStatus[], Partial<Parameters<FaultSearch['repeat']>[1]>, number]>([
  [[], {}, 10],
  [[], { jobs: 4 }, 10],
  [[], { isOver: () => true }, 1],
  [['failed'], { jobs: 4 }, 1],
  [['passed', 'notApplicable', 'failed'], {}, 3],
  [['passed', 'inconclusive'], {}, 2],
  [['passed', 'notReached'], {}, 11],
  [['notReached', 'notReached', 'notReached'], {}, 3],
  [['restarted'], {}, 1],
  [['restarted'], { allowsRestart: true }, 10],
])(
  'a replay that begins with %j and has the options %o takes %i trials',
  async (statuses, options, count) => {
    const search = new FaultSearch({
      clock: new SimClock(),
      onChange: () => undefined,
      waitForCapacity: async () => undefined,
      async runTrial({ id }) {
        const status = statuses[id - 1] ?? 'passed';
        return { status, explanation: status === 'failed' ? LOSS : undefined, note: null, snapshot: null };
      },
    });
    await search.repeat(toSchedule('kill'), {
      jobs: 1,
      allowsRestart: false,
      isOver: () => false,
      ...options,
    });
    expect(search.trials).toHaveLength(count);
    expect(search.violations).toHaveLength(Number(statuses.includes('failed')));
  },
);
