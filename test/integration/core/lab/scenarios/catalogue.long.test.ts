/** Runs every scenario with real processes and sockets, in one lab as `scenario run --all` does. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type RunningLab, startLab } from '#core/host/start-lab.ts';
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
