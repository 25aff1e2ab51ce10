import { beforeEach, describe, expect, test } from 'vitest';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import { ScenarioFailure, ScenarioRun } from '#core/lab/runs/scenarios/scenario-run.ts';
import type { ScenarioCheckView } from '#core/lab-api/views/scenario-views.ts';
import { SimClock } from '#core/sim/sim-clock.ts';

const SCENARIO = {
  id: 'told',
  chapter: 'delivery',
  claims: ['C17', 'C18'],
  variants: [{ profile: '4.x', transactionVersion: 2 }],
  steps: ['first', 'second'],
} as const;

const NEVER = new Promise<void>(() => undefined);

function createCheck(extra: Partial<ScenarioCheckView> = {}): ScenarioCheckView {
  return {
    claim: 'C17',
    id: 'count',
    expected: '1',
    observed: '1',
    result: 'passed',
    sources: ['measured'],
    refs: [],
    ...extra,
  };
}

let clock: SimClock;
let abort: AbortController;
let task: Task;
let changes: number;

beforeEach(() => {
  clock = new SimClock(1000);
  abort = new AbortController();
  task = new Task({ clock, signal: abort.signal });
  changes = 0;
});

function createRun(): ScenarioRun {
  const [variant] = SCENARIO.variants;
  return new ScenarioRun({
    clock,
    task,
    scenario: SCENARIO,
    runId: 1,
    variant,
    onChange: () => changes++,
  });
}

describe('scenario steps', () => {
  test('go from waiting to running to ended', async () => {
    const run = createRun();
    const step = run.step('first', async () => {
      await clock.advance(20);
      return 'value';
    });
    expect(run.view().steps.map(({ state }) => state)).toEqual(['running', 'waiting']);
    expect(await step).toBe('value');
    expect(run.view().steps[0]?.state).toBe('ended');
    expect(changes).toBe(2);
  });

  test('end when they throw, and rethrow the error', async () => {
    const run = createRun();
    const failure = new ScenarioFailure('it did not come');
    await expect(run.step('first', () => Promise.reject(failure))).rejects.toBe(failure);
    expect(run.view().steps[0]?.state).toBe('ended');
  });

  test('must be declared in the outline, and must be running to record a check', async () => {
    const run = createRun();
    await expect(run.step('third', () => undefined)).rejects.toThrow('Scenario told has no step third.');
    expect(() => run.check(createCheck())).toThrow('Check count belongs to no step.');
  });
});

describe('claim outcomes', () => {
  test.each([
    [['passed'], { ok: true, result: 'passed', verdict: { kind: 'measured' } }],
    [['passed', 'observed'], { ok: true, result: 'observed', verdict: { kind: 'measured' } }],
    [['passed', 'inconclusive'], { ok: true, result: 'inconclusive', verdict: { kind: 'inconclusive' } }],
    [['failed', 'inconclusive'], { ok: false, result: 'failed', verdict: { kind: 'doesNotHold' } }],
    [[], { ok: false, result: 'inconclusive', verdict: { kind: 'inconclusive' } }],
  ] as const)('combine the checks %j into %j, independently of other claims', async (results, outcome) => {
    const run = createRun();
    await run.step('first', () => {
      for (const result of results) run.check(createCheck({ result }));
      run.check(createCheck({ claim: 'C18' }));
    });
    run.setConclusion('C17', { kind: 'measured', value: '3 %' });
    expect(run.view().outcomes).toEqual([]);
    run.end({ state: 'done' });
    expect(run.view().outcomes).toMatchObject([outcome, { result: 'passed', verdict: { kind: 'holds' } }]);
  });

  test.each([new ScenarioFailure('timed out'), new TypeError('crashed'), new TaskCancelledError()])(
    'are inconclusive after %s',
    async (error) => {
      const run = createRun();
      await run.step('first', () => run.check(createCheck()));
      run.end(error instanceof TaskCancelledError ? { state: 'cancelled' } : { state: 'failed', error });
      expect(run.view().outcomes[0]).toMatchObject({
        ok: false,
        result: 'inconclusive',
        verdict: { kind: 'inconclusive' },
      });
    },
  );

  test('are accompanied by the unexpected error that ended the run', () => {
    const run = createRun();
    run.end({ state: 'failed', error: new TypeError('x is not a function') });
    expect(run.view().failure).toBe('TypeError: x is not a function');
    expect(run.view().error?.localizable.message.key).toBe('lab.internalError');
  });
});

describe('cancelling a scenario run', () => {
  test('does not wait for the current step and starts no further step', async () => {
    const run = createRun();
    const cancelled = task.race(run.step('first', () => NEVER));
    abort.abort();
    await expect(cancelled).rejects.toBeInstanceOf(TaskCancelledError);
    await expect(run.step('second', () => undefined)).rejects.toBeInstanceOf(TaskCancelledError);
    run.end({ state: 'cancelled' });
    const view = run.view();
    expect(view).toMatchObject({ state: 'cancelled', failure: null });
    expect(view.steps.map(({ state }) => state)).toEqual(['ended', 'waiting']);
  });

  test('ignores later updates from the interrupted step', async () => {
    const run = createRun();
    let resume: () => void = () => undefined;
    const step = run.step('first', async () => {
      await new Promise<void>((resolve) => {
        resume = resolve;
      });
      run.check(createCheck());
    });
    abort.abort();
    run.end({ state: 'cancelled' });
    const before = JSON.stringify(run.view());
    await clock.advance(50);
    resume();
    await expect(step).rejects.toBeInstanceOf(TaskCancelledError);
    expect(JSON.stringify(run.view())).toBe(before);
  });

  test('has no effect on a finished run', () => {
    const run = createRun();
    run.end({ state: 'done' });
    abort.abort();
    expect(run.view().state).toBe('done');
  });
});
