/** Runs every scenario with real processes and sockets, in one lab as `scenario run --all` does. */

import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { RunningLab } from '#core/host/running-lab.ts';
import { startLab } from '#core/host/start-lab.ts';
import { expectSuccessfulRun, SCENARIO_RUNS } from '../../../../support/lab/scenario-runs.ts';

let running: RunningLab;
beforeAll(async () => {
  running = await startLab({ port: 0 });
});
afterAll(() => running.stop());

test.each(SCENARIO_RUNS)(
  '%s produces the expected result',
  { timeout: 300_000 },
  async (_, scenario, variant) => {
    const { ended } = running.lab.scenarios.start({ scenario: scenario.id, variant });
    expectSuccessfulRun(scenario, await ended);
    await running.lab.scenarios.close();
    expect(running.lab.workspaces.describe()).toEqual({ topics: [], transactionalIds: [] });
  },
);

test('runs a one-broker scenario in a lab with three brokers', { timeout: 300_000 }, async () => {
  const { lab, stop } = await startLab({ port: 0, brokerCount: 3 });
  onTestFinished(stop);
  const view = await lab.scenarios.start({ scenario: 'coordinator-of-an-id' }).ended;
  expect(view).toMatchObject({ usesTemporaryCluster: true, outcomes: [{ result: 'passed' }] });
});

test("records a separate broker's events without attributing them to the lab's broker", {
  timeout: 300_000,
}, async () => {
  const { lab } = running;
  const { runId, totals } = await lab.scenarios.start({ scenario: 'coordinator-survives' }).ended;
  expect(totals).toMatchObject([{ records: 4, openRecords: 0, truncatedRecords: 0 }]);
  const { events } = lab.recordedEvents(runId);
  const changes = events.flatMap(({ type, data }) => {
    if (type === 'broker.stopped') return ['killed'];
    return type === 'txn.stateChanged' && data.transactionalId === 'shop-a' ? [data.to] : [];
  });
  expect(changes.join(' ')).toContain('PrepareCommit killed PrepareCommit CompleteCommit');
  const frames = events.flatMap(({ type, data }) => (type === 'frame.received' ? [data.frame] : []));
  expect(new Set(frames).size).toBe(frames.length);
  expect(lab.journal.since(0).filter(({ type }) => type === 'broker.stopped')).toEqual([]);
});
