import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { TaskCancelledError } from '#core/base/task.ts';
import { text } from '#core/course/scenarios/delivery/at-least-once/text.ts';
import type { RunningLab } from '#core/host/running-lab.ts';
import { startLab } from '#core/host/start-lab.ts';
import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { ProcessManager } from '#core/lab/clients/producers/process-manager.ts';
import { toRunSourceId } from '#core/lab/runs/scenarios/run-source.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { ScenarioRunner } from '#core/lab/runs/scenarios/scenario-runner.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import type { ScenarioVariant } from '#core/lab-api/views/scenario-views.ts';

const NEVER = new Promise<never>(() => undefined);

let running: RunningLab;
beforeAll(async () => {
  running = await startLab({ port: 0 });
});
afterAll(() => running.stop());

/** Creates a runner whose temporary lab is deleted when the test ends. */
function createRunner(catalogue: readonly Scenario[]): ScenarioRunner {
  const runner = new ScenarioRunner(running.lab, catalogue);
  onTestFinished(() => runner.close());
  return runner;
}

/** Creates a scenario with a single step. */
function createScenario(run: Scenario['run'], extra: Partial<Scenario> = {}): Scenario {
  return {
    id: 'made-up',
    chapter: 'delivery',
    text,
    claims: ['C17'],
    variants: [KAFKA_4_TV2],
    steps: ['only'],
    run,
    ...extra,
  };
}

function runSingleStep(context: ScenarioContext, observed: string): Promise<void> {
  return context.step('only', () => void context.check('x', { expected: 'expected', observed }));
}

function catchErrorCode(action: () => unknown): string {
  try {
    action();
  } catch (error) {
    if (error instanceof LabError) return error.failure.code;
    throw error;
  }
  return 'none';
}

/** Polls in real time until `condition` returns true. */
async function waitUntil(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise((resolve) => setTimeout(resolve, 5));
}

describe('the scenario runner', () => {
  test('runs one scenario at a time and keeps the latest run of each variant', async () => {
    const runner = createRunner([createScenario((context) => runSingleStep(context, 'expected'))]);
    const { ended } = runner.start({ scenario: 'made-up' });
    expect(catchErrorCode(() => runner.start({ scenario: 'made-up' }))).toBe('SCENARIO_BUSY');
    expect(catchErrorCode(() => runner.assertIdle())).toBe('SCENARIO_BUSY');
    const view = await ended;
    expect(catchErrorCode(() => runner.assertIdle())).toBe('none');
    expect(view).toMatchObject({ state: 'done', outcomes: [{ claim: 'C17', ok: true }] });
    expect(runner.list()).toMatchObject({ current: null, lastRuns: [view] });
    const second = await runner.start({ scenario: 'made-up' }).ended;
    expect(runner.list().lastRuns).toEqual([second]);
  });

  test('rejects an unknown scenario and an unknown variant', () => {
    const runner = createRunner([createScenario(() => NEVER)]);
    expect(catchErrorCode(() => runner.start({ scenario: 'nothing' }))).toBe('NO_SUCH_SCENARIO');
    const variant = KAFKA_4_TV1;
    expect(catchErrorCode(() => runner.start({ scenario: 'made-up', variant }))).toBe('NO_SUCH_VARIANT');
  });

  test('runs each variant with its transaction version', async () => {
    const versions: number[] = [];
    const definition = createScenario(
      async (context) => {
        versions.push(context.lab.cluster.metadata.transactionVersion());
        await runSingleStep(context, 'expected');
      },
      { variants: [KAFKA_4_TV2, KAFKA_4_TV1] },
    );
    const runner = createRunner([definition]);
    for (const variant of definition.variants) await runner.start({ scenario: 'made-up', variant }).ended;
    expect(versions).toEqual([2, 1]);
    expect(running.lab.cluster.metadata.transactionVersion()).toBe(2);
  });

  test('removes the cluster and processes on cancellation', async () => {
    let process: LabProcess | undefined;
    let isHeld = false;
    let directory = '';
    const definition = createScenario(async (context) => {
      directory = context.lab.cluster.logs.path;
      const topic = await context.createTopic('t');
      process = await context.startReadyProducer({ name: 'held', topic });
      const id = context.addFault({
        match: { api: 'Produce', clientId: process.clientId },
        action: { kind: 'hold' },
        when: { kind: 'always' },
      });
      void context.waitForHeld(id).then(() => {
        isHeld = true;
      });
      await context.step('only', () => process?.command({ kind: 'send', count: 1, records: null }));
    });
    const runner = createRunner([definition]);
    runner.start({ scenario: 'made-up' });
    await waitUntil(() => isHeld);
    const current = runner.list().current;
    await runner.cancel();
    expect(current).toMatchObject({ state: 'running' });
    expect(runner.list()).toMatchObject({ current: null });
    expect(running.lab.platform.disk.exists(directory)).toBe(false);
    await waitUntil(() => process?.state === 'dead');
    expect(runner.list().lastRuns).toEqual([]);
  });

  test('fails a run whose cluster cannot start', async () => {
    vi.spyOn(running.lab, 'startTemporaryLab').mockRejectedValueOnce(new Error('no space'));
    const runner = createRunner([createScenario((context) => runSingleStep(context, 'expected'))]);
    const run = () => runner.start({ scenario: 'made-up' }).ended;
    expect(await run()).toMatchObject({ state: 'failed', failure: 'Error: no space' });
    expect(await run()).toMatchObject({ state: 'done' });
  });

  test('fails a run whose scenario throws synchronously', async () => {
    const thrown = createScenario(() => {
      throw new Error('at once');
    });
    const runner = createRunner([
      thrown,
      createScenario((context) => runSingleStep(context, 'x'), { id: 'next' }),
    ]);
    const view = await runner.start({ scenario: 'made-up' }).ended;
    expect(view).toMatchObject({ state: 'failed', failure: 'Error: at once' });
    expect(runner.list().current).toBeNull();
    expect(await runner.start({ scenario: 'next' }).ended).toMatchObject({ state: 'done' });
  });

  test('cancels a run in the tick in which it was started', async () => {
    const runner = createRunner([createScenario(() => NEVER)]);
    const { ended } = runner.start({ scenario: 'made-up' });
    await runner.cancel();
    expect(await ended).toMatchObject({ state: 'cancelled' });
  });

  test('prevents a cancelled run from creating topics, processes or hooks', async () => {
    const contexts: ScenarioContext[] = [];
    const runner = createRunner([
      createScenario((context) => {
        contexts.push(context);
        return NEVER;
      }),
    ]);
    runner.start({ scenario: 'made-up' });
    await waitUntil(() => contexts.length === 1);
    await runner.cancel();
    const context = contexts[0] as ScenarioContext;
    await expect(context.createTopic('t')).rejects.toThrow(TaskCancelledError);
    expect(() => context.addFault({ match: { clientId: 'late' }, action: { kind: 'hold' } })).toThrow(
      TaskCancelledError,
    );
    await expect(context.startReadyProducer({ name: 'late', topic: 't' })).rejects.toThrow(
      TaskCancelledError,
    );
  });

  test('removes a process that was still starting when the run was cancelled', async () => {
    let launching: Promise<unknown> | undefined;
    let processes: ProcessManager | undefined;
    const definition = createScenario(async (context) => {
      processes = context.lab.processes;
      launching = context.startProducer({ name: 'late', topic: await context.createTopic('t') });
      void runner.cancel();
      await launching;
    });
    const runner = createRunner([definition]);
    const { ended } = runner.start({ scenario: 'made-up' });
    expect(await ended).toMatchObject({ state: 'cancelled' });
    await expect(launching).rejects.toThrow(TaskCancelledError);
    expect(processes?.all()).toEqual([]);
  });

  test("deletes the previous run's data but keeps its result", async () => {
    const definition = createScenario(
      (context) =>
        context.step('only', async () => {
          const refs = [
            { kind: 'batch', topic: await context.createTopic('t'), partition: 0, baseOffset: 0 },
          ] as const;
          context.check('x', { expected: '1', observed: '1', refs });
        }),
      { variants: [KAFKA_4_TV2, KAFKA_4_TV1] },
    );
    const runner = createRunner([definition]);
    const run = (variant: ScenarioVariant) => runner.start({ scenario: 'made-up', variant }).ended;
    const old = await run(KAFKA_4_TV2);
    const latest = await run(KAFKA_4_TV1);
    expect(runner.findTemporaryLab(toRunSourceId(old.runId))).toBeUndefined();
    expect(latest.topics).toEqual(['c17-t']);
    expect(runner.list().lastRuns).toMatchObject([old, latest]);
    expect(catchErrorCode(() => runner.getExport(old.runId))).toBe('NO_SUCH_RUN');
  });

  test("applies faults only to the run's client", async () => {
    const definition = createScenario(async (context) => {
      const topic = await context.createTopic('t');
      context.addFault({ match: { clientId: 'scenario-client' }, action: { kind: 'hold' } });
      await context.lab.writeSeedRecords(topic, [{ partition: 0, key: 'k', value: 'v' }]);
      expect(await context.createAdmin().describeTopics([topic])).toMatchObject([
        { partitions: [{ leader: 1 }] },
      ]);
    });
    const { ended } = createRunner([definition]).start({
      scenario: 'made-up',
    });
    expect((await ended).failure).toBeNull();
  });

  test('cancels the current run when the lab stops', async () => {
    const other = await startLab({ port: 0 });
    const { ended } = other.lab.scenarios.start({ scenario: 'at-least-once' });
    await waitUntil(() => other.lab.scenarios.list().current?.topics[0] !== undefined);
    await other.stop();
    expect(await ended).toMatchObject({ state: 'cancelled' });
  });
});

describe('exporting a scenario run', () => {
  test('includes its whole cluster, time range and results', async () => {
    const runner = createRunner([
      createScenario(async (context) => {
        await context.createTopic('kept');
        await runSingleStep(context, 'expected');
      }),
    ]);
    const view = await runner.start({ scenario: 'made-up' }).ended;
    const { selection, scenario: stored } = runner.getExport(view.runId);
    expect(selection).toEqual({
      topics: [],
      transactionalIds: [],
      fromMs: view.startedAtMs,
      toMs: view.endedAtMs,
      source: toRunSourceId(view.runId),
    });
    expect(stored.verdicts).toEqual([
      {
        claim: 'C17',
        ok: true,
        verdict: { kind: 'holds' },
        result: 'passed',
        sources: ['measured'],
        checks: [
          {
            step: 'only',
            claim: 'C17',
            id: 'x',
            expected: 'expected',
            observed: 'expected',
            ok: true,
            refs: [],
            result: 'passed',
            sources: ['measured'],
          },
        ],
      },
    ]);
  });

  test('rejects a run that a newer run has replaced', async () => {
    const runner = createRunner([createScenario((context) => runSingleStep(context, 'expected'))]);
    const first = await runner.start({ scenario: 'made-up' }).ended;
    await runner.start({ scenario: 'made-up' }).ended;
    expect(catchErrorCode(() => runner.getExport(first.runId))).toBe('NO_SUCH_RUN');
  });
});
