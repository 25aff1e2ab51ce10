/**
 * Kills, pauses and restarts the producers at every demo step. `playDemo` checks each narration against the broker's
 * state.
 */

import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { RunningLab } from '#core/host/running-lab.ts';
import { startLab } from '#core/host/start-lab.ts';
import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { Lab } from '#core/lab/lab.ts';
import { chooseAction, type DemoPath, type DemoRole } from '#core/lab-api/views/demo-views.ts';
import { NodeClock } from '#core/platform/node/node-clock.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { AdvanceableClock } from '../../../../../support/advanceable-clock.ts';
import { playDemo, settleDemo } from '../../../../../support/lab/demo-driver.ts';

const clock = new AdvanceableClock(new NodeClock());

const STEPS: readonly (readonly [DemoPath, number, DemoRole])[] = [
  ...[1, 2, 3, 4, 5, 6].map((step) => ['pause', step, 'A'] as const),
  ...[3, 4, 5, 6].map((step) => ['pause', step, 'B'] as const),
  ...[3, 4].map((step) => ['kill', step, 'A'] as const),
];

/** Points inside a step: completed steps, the acting producer, and the request that triggers the control. */
const REQUESTS: readonly (readonly [number, DemoRole, string])[] = [
  [0, 'A', 'ApiVersions'],
  [0, 'A', 'InitProducerId'],
  [0, 'A', 'Produce'],
  [0, 'A', 'EndTxn'],
  [2, 'B', 'ApiVersions'],
  [2, 'B', 'InitProducerId'],
  [3, 'B', 'Produce'],
  [3, 'B', 'EndTxn'],
  [5, 'A', 'Produce'],
];

describe.each([1, 2] as const)('the demo under transaction.version %i', { timeout: 120_000 }, (version) => {
  let running: RunningLab;
  let lab: Lab;

  beforeAll(async () => {
    running = await startLab({ port: 0, platform: { ...createNodePlatform(), clock } });
    lab = running.lab;
  });
  beforeEach(async () => {
    lab.cluster.control?.setTransactionVersion(version);
    await lab.demo.reset();
  });
  afterAll(() => running.stop());

  function findProcess(role: DemoRole): LabProcess {
    return lab.processes.get(lab.processes.all().find(({ label }) => label === role)?.id ?? role);
  }

  async function expectToFinish(path: DemoPath): Promise<void> {
    expect(['rejected', 'recovered']).toContain((await playDemo(lab, path)).situation);
  }

  describe.each(STEPS)('on the %s path after step %i, producer %s', (path, step, role) => {
    it.each(['killed', 'killed and restarted', 'paused or resumed'])('is %s', async (control) => {
      await playDemo(lab, path, step);
      const target = findProcess(role);
      if (control !== 'paused or resumed') await target.kill();
      else await (target.state === 'paused' ? target.resume() : target.pause());
      if (control === 'killed and restarted') await lab.processes.restart(target);
      await expectToFinish(path);
    });
  });

  describe.each(REQUESTS)('during the step after %i, when %s has sent %s', (step, role, api) => {
    it.each(['kill', 'pause', 'pause and timeout'])('survives %s', async (control) => {
      const view = await playDemo(lab, 'pause', step);
      const applied = new Promise((resolve) => {
        const unsubscribe = lab.bus.subscribe(({ type, data }) => {
          if (
            type !== 'frame.exchanged' ||
            data.api !== api ||
            lab.processes.findProcessId(data.clientId) === null
          )
            return;
          unsubscribe();
          resolve(control === 'kill' ? findProcess(role).kill() : findProcess(role).pause());
        });
      });
      await Promise.all([lab.demo.act(chooseAction(view, 'pause') ?? expect.unreachable()), applied]);
      await settleDemo(lab);
      if (control === 'pause and timeout') lab.cluster.control?.skipToTimeout(view.values.transactionalId);
      await expectToFinish('pause');
    });
  });

  it.each([
    ['pause', 1, 'timedOut'],
    ['pause', 2, 'timedOut'],
    ['kill', 2, 'timedOut'],
  ] as const)('reports a timeout on the %s path after step %i', async (path, step, situation) => {
    await playDemo(lab, path, step);
    await clock.advance(920_000);
    expect(await settleDemo(lab)).toMatchObject({
      situation,
      sentences: expect.arrayContaining(['abortedByTimeout']),
    });
    await expectToFinish(path);
  });

  it('completes with six minutes between steps', async () => {
    for (let step = 0; step < 6; step++) {
      await playDemo(lab, 'pause', 1);
      await clock.advance(360_000);
    }
    expect((await settleDemo(lab)).values).toMatchObject({ rejectedCode: 47, endTxnCode: 90 });
  });

  it.each([0, 1, 2, 3, 4, 5])('follows a protocol switch after step %i', async (step) => {
    await playDemo(lab, 'pause', step);
    lab.cluster.control?.setTransactionVersion(version === 1 ? 2 : 1);
    await expectToFinish('pause');
  });

  it('reports a kill by the operating system', async () => {
    const { values } = await playDemo(lab, 'kill', 1);
    process.kill(values.osPid ?? expect.unreachable(), 'SIGKILL');
    await expect.poll(async () => (await lab.demo.describe()).situation, { timeout: 60_000 }).toBe('exited');
    await expectToFinish('kill');
  });
});
