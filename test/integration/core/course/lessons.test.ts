import { describe, expect, test } from 'vitest';
import { TaskCancelledError } from '#core/base/task.ts';
import { duplicates } from '#core/course/lessons/delivery/duplicates.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { readProgress, updateProgress } from '#core/lab/runs/lessons/course-progress.ts';
import { LessonRunner } from '#core/lab/runs/lessons/lesson-runner.ts';
import { CHALLENGE_IDS, LESSON_IDS } from '#core/lab-api/course-outline.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';

describe("a lesson's run", () => {
  test("is kept beside the other options' until another lesson runs, and leaves the user's lab untouched", async () => {
    const sim = await SimLab.start();
    const calls = createLabHandlers(sim.lab);
    const readEnd = async ({ source }: { source: string }) =>
      (await calls['lanes.list']({ source, topics: ['orders'], recordsMax: 9 })).value[0]?.logEndOffset;
    const original = await sim.runLesson('duplicates');
    const edited = await sim.runLesson('duplicates', 'request');
    expect([await readEnd(original), await readEnd(edited)]).toEqual([2, 1]);
    expect(await sim.runLesson('duplicates')).toBe(original);
    expect((await calls['story.read'](edited))?.steps).toMatchObject([
      { narration: { en: { body: expect.stringMatching(/stored once.*stored twice/) } } },
    ]);
    await sim.runLesson('idempotence');
    await expect(readEnd(original)).rejects.toMatchObject({ failure: { code: 'NOT_OPENED' } });
    expect(sim.listClusterDirectories()).toHaveLength(1);
    expect([sim.lab.topicNames(), sim.lab.processes.all()]).toEqual([[], []]);
  });

  test.each(['reset', 'stop'] as const)('is deleted by a %s of the lab', async (action) => {
    const sim = await SimLab.start();
    await sim.runLesson('duplicates');
    await sim.settle(sim.lab[action]({ includeProgress: false }));
    expect(sim.listClusterDirectories()).toEqual([]);
  });

  test('rejects an option that the control does not have', async () => {
    await expect((await SimLab.start()).runLesson('duplicates', 'both')).rejects.toThrow(
      'has no option both',
    );
  });

  test('fails instead of narrating what did not happen', async () => {
    const sim = await SimLab.start();
    const runner = new LessonRunner(sim.lab, [
      { ...duplicates, run: (context) => duplicates.run(context, 'request') },
    ]);
    await expect(sim.settle(runner.run('duplicates', { choice: 'ack' }))).rejects.toThrow(
      'copies was 1 instead of 2',
    );
    expect(sim.listClusterDirectories()).toEqual([]);
  });

  test('can be cancelled while its script is blocked', async () => {
    const sim = await SimLab.start();
    const abort = new AbortController();
    const run = () => new Promise<never>(() => abort.abort());
    const runner = new LessonRunner(sim.lab, [{ ...duplicates, run }]);
    await expect(sim.settle(runner.run('duplicates', { choice: 'ack' }, abort.signal))).rejects.toThrow(
      TaskCancelledError,
    );
    expect(sim.listClusterDirectories()).toEqual([]);
  });
});

test('progress that versions 0.2.0 to 0.4.0 saved is kept, in its order, whatever the order of the options', async () => {
  const { state } = (await SimLab.start()).lab;
  const saved = {
    'exactly-once': { isMissed: true, isFinished: true },
    'unreplicated-ack': { isFinished: true },
    'record-keys': { isMissed: false },
    'batch-size': { isMissed: false },
    'linger-time': { isMissed: true },
  };
  state.write('course.progress', saved);
  updateProgress(state, 'consumer-groups', { isFinished: true });
  expect(Object.entries(readProgress(state))).toEqual([
    ...Object.entries(saved),
    ['consumer-groups', { isFinished: true }],
  ]);
  expect([...LESSON_IDS, ...CHALLENGE_IDS]).toEqual(expect.arrayContaining(Object.keys(saved)));
});

test('work on a challenge makes the course continue there, unless the challenge is solved', async () => {
  const { state } = (await SimLab.start()).lab;
  const program = { settings: {}, steps: [] };
  const work = { part: 'break', moves: ['deliver'], program, hintCounts: { break: 1, fix: 0 } } as const;
  updateProgress(state, 'lost-ack', { isFinished: true });
  updateProgress(state, 'reordered-retry', { work });
  updateProgress(state, 'duplicates', { isFinished: true });
  for (const id of ['reordered-retry', 'lost-ack'] as const) updateProgress(state, id, { work });
  expect(Object.entries(readProgress(state))).toEqual([
    ['lost-ack', { isFinished: true, work }],
    ['duplicates', { isFinished: true }],
    ['reordered-retry', { work }],
  ]);
});

test('progress is deleted only on request', async () => {
  const sim = await SimLab.start();
  const { state } = sim.lab;
  updateProgress(state, 'duplicates', { isFinished: true });
  updateProgress(state, 'duplicates', { isMissed: true });
  await sim.settle(sim.lab.reset({ includeProgress: false }));
  expect(readProgress(state)).toEqual({ duplicates: { isFinished: true, isMissed: true } });
  await sim.settle(sim.lab.reset({ includeProgress: true }));
  expect(readProgress(state)).toEqual({});
});
