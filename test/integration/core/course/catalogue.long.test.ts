/** Runs every scenario with real processes and sockets, in one lab as `scenario run --all` does. */

import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { LESSONS } from '#core/course/lessons/all-lessons.ts';
import type { RunningLab } from '#core/host/running-lab.ts';
import { startLab } from '#core/host/start-lab.ts';
import type { LabContext } from '#core/lab/runs/lab-context.ts';
import { toRunSourceId } from '#core/lab/runs/scenarios/run-source.ts';
import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
import { expectSuccessfulRun, SCENARIO_RUNS } from '../../../support/lab/scenario-runs.ts';
import { sample } from '../../../support/sample.ts';

let running: RunningLab;
beforeAll(async () => {
  running = await startLab({ port: 0 });
});
afterAll(() => running.stop());

function getRunLab({ runId }: ScenarioRunView): LabContext {
  return requireNonNull(running.lab.scenarios.findTemporaryLab(toRunSourceId(runId)), 'a lab');
}

test.each(sample(SCENARIO_RUNS, { long: 5 }))(
  '%s produces the expected result',
  { timeout: 300_000 },
  async (_, scenario, variant) => {
    const { ended } = running.lab.scenarios.start({ scenario: scenario.id, variant });
    const view = await ended;
    expectSuccessfulRun(scenario, view);
    // A log snapshot of the run needs all of its events and requests.
    const { journal, frames } = getRunLab(view);
    expect(journal.hasAllSince(0)).toBe(true);
    const evicted = journal
      .since(0)
      .filter(({ type, data }) => type === 'frame.exchanged' && !frames.get(data.frame));
    expect(evicted).toEqual([]);
  },
);

test('runs a one-broker scenario in a lab with three brokers', { timeout: 300_000 }, async () => {
  const { lab, stop } = await startLab({ port: 0, brokerCount: 3 });
  onTestFinished(stop);
  const view = await lab.scenarios.start({ scenario: 'coordinator-of-an-id' }).ended;
  expect(view).toMatchObject({ outcomes: [{ result: 'passed' }] });
});

test("recovers a prepared commit after its own broker is killed, not the lab's", {
  timeout: 300_000,
}, async () => {
  const { lab } = running;
  const view = await lab.scenarios.start({ scenario: 'coordinator-survives' }).ended;
  const events = getRunLab(view).listEvents();
  const changes = events.flatMap(({ type, data }) => {
    if (type === 'broker.stopped') return [data.clean ? 'stopped' : 'killed'];
    return type === 'txn.stateChanged' && data.transactionalId === 'shop-a' ? [data.to] : [];
  });
  expect(changes.join(' ')).toContain('PrepareCommit killed PrepareCommit CompleteCommit');
  const frames = events.flatMap(({ type, data }) => (type === 'frame.received' ? [data.frame] : []));
  expect(new Set(frames).size).toBe(frames.length);
  expect(lab.journal.since(0).filter(({ type }) => type === 'broker.stopped')).toEqual([]);
});

test.each(sample(LESSONS, { long: 1 }))(
  'the lesson $id goes as its text describes',
  { timeout: 300_000 },
  async ({ id, control, expected }) => {
    expect((await running.lab.lessons.run(id, { choice: control.initial })).values).toMatchObject(expected);
  },
);
