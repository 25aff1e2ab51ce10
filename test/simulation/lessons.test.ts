import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { atLeastOnce } from '#core/course/delivery/at-least-once/scenario.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import { ScenarioRunner } from '#core/lab/runs/scenarios/scenario-runner.ts';
import { toRunSourceId } from '#core/lab-api/run-source.ts';
import type { LessonSettings } from '#core/lab-api/views/lesson-views.ts';
import { isWriteLost } from '../../renderer/features/diagrams/sequence/lost-writes.ts';
import { SimLab } from '../support/lab/sim-lab.ts';

const RECORDS = [{ partition: 0, key: 'k', value: 'v' }];

/** Runs a script with edited settings, as a lesson with lanes. */
async function runTrial(
  run: Scenario['run'],
  { scripted, settings }: Record<'scripted' | 'settings', LessonSettings> = {
    scripted: { acks: 'all' },
    settings: { acks: '1' },
  },
) {
  const sim = await SimLab.start();
  const lesson = { diagram: 'lanes', settings: scripted } as const;
  const runner = new ScenarioRunner(sim.lab, [{ ...atLeastOnce, steps: ['first', 'second'], lesson, run }]);
  vi.spyOn(sim.lab.scenarios, 'findTemporaryLab').mockImplementation((id) => runner.findTemporaryLab(id));
  const view = await sim.settle(runner.start({ scenario: atLeastOnce.id, settings }).ended);
  onTestFinished(() => sim.settle(runner.close()));
  async function readLanes(step: string) {
    const at = view.positions.find((position) => position.step === step)?.untilSeq;
    const query = { source: toRunSourceId(view.runId), at, topics: view.topics, recordsMax: 10 };
    return (await sim.settle(Promise.resolve(createLabHandlers(sim.lab)['lanes.list'](query)))).value;
  }
  return { view, readLanes };
}

describe("a run's recording", () => {
  test('is the source of its diagrams until the next run, and ends before its cluster stops', async () => {
    const sim = await SimLab.start();
    const calls = createLabHandlers(sim.lab);
    const run = await sim.run(atLeastOnce.id, KAFKA_4_TV2);
    const events = sim.getRunLab(run).listEvents();
    expect(events.filter(({ type }) => type === 'fault.applied')).toHaveLength(2);
    expect(
      events.find(({ type, data }) => type === 'broker.stateChanged' && data.state === 'stopping')?.seq,
    ).toBeGreaterThan(run.endSeq);
    const scope = {
      source: toRunSourceId(run.runId),
      clientIds: [],
      topics: [],
      at: run.endSeq ?? undefined,
    };
    expect((await calls['diagrams.sequence'](scope)).logs).toHaveLength(2);
    await sim.run(atLeastOnce.id, KAFKA_4_TV2);
    await expect(calls['diagrams.sequence'](scope)).rejects.toThrow('is not open');
  });

  test('has the lanes as of each step', async () => {
    const { readLanes } = await runTrial(async (context) => {
      const topic = await context.createTopic('t');
      for (const step of ['first', 'second'])
        await context.step(step, () => context.lab.writeSeedRecords(topic, RECORDS));
    });
    const getDelivered = async (step: string) => (await readLanes(step))[0]?.consumers[0]?.delivered;
    expect([await getDelivered('first'), await getDelivered('second')]).toEqual([[0], [0, 1]]);
  });
});

describe('a run with edited settings', () => {
  test('reports what was stored, asserts nothing and is not saved as progress', async () => {
    const sim = await SimLab.start();
    const { scenarios } = sim.lab.scenarios.list();
    const view = await sim.run(atLeastOnce.id, KAFKA_4_TV2, { 'enable.idempotence': 'true', acks: 'all' });
    expect(view.edits).toEqual({ 'enable.idempotence': 'true' });
    expect(view).toMatchObject({ state: 'done', outcomes: [], question: null });
    expect(view.totals[0]).toMatchObject({ records: 1, deduplicated: 1 });
    const results = view.steps.flatMap(({ checks }) => checks.map(({ result }) => result));
    expect(new Set(results)).toEqual(new Set(['observed']));
    expect(sim.lab.scenarios.list()).toMatchObject({ editedRun: view, scenarios });
  });

  test('does not start with an invalid value', async () => {
    const sim = await SimLab.start();
    expect(() => sim.run(atLeastOnce.id, KAFKA_4_TV2, { acks: 'some' })).toThrow(/some.*acks/);
    expect(sim.lab.scenarios.list().current).toBeNull();
  });

  test('ends when its script stalls, and keeps the unfinished step', async () => {
    const { view, readLanes } = await runTrial((context) =>
      context.step('first', async () => {
        await context.lab.writeSeedRecords(await context.createTopic('t'), RECORDS);
        await new Promise(() => undefined);
      }),
    );
    expect(view).toMatchObject({ state: 'failed', error: null, positions: [{ step: 'first' }] });
    expect(await readLanes('first')).toMatchObject([{ highWatermark: 1 }]);
  });

  test("waits for the coordinator's check after a short transaction timeout", async () => {
    const sim = await SimLab.start();
    const view = await sim.run('transaction-times-out', KAFKA_4_TV2, { 'transaction.timeout.ms': '1234' });
    expect(view).toMatchObject({ state: 'done', totals: [{ abortMarkers: 1, openRecords: 0 }] });
  });

  test('does not count a record that a failover truncated as stored', async () => {
    const sim = await SimLab.start();
    const view = await sim.run('acks-and-leader-failure', KAFKA_4_TV2, { acks: '0' });
    expect(view.totals[0]).toMatchObject({ records: 4, batches: 4, truncatedRecords: 1 });
  });

  test('counts the records of a transaction that is still open', async () => {
    const sim = await SimLab.start();
    const view = await sim.run('transaction-times-out', KAFKA_4_TV2, { 'transaction.timeout.ms': '60000' });
    expect(view).toMatchObject({ state: 'failed', totals: [{ records: 2, openRecords: 2 }] });
    expect(view.unawaitedSetting).toBe('transaction.timeout.ms');
  });

  test('ends a step at the batch that it names, if a retry arrives first', async () => {
    const sim = await SimLab.start();
    const settings = { 'max.in.flight.requests.per.connection': '1' };
    const { runId, positions } = await sim.run('order-kept', KAFKA_4_TV2, settings);
    const untilSeq = positions.findLast(({ step }) => step === 'send')?.untilSeq ?? 0;
    const events = sim.getRunLab({ runId }).listEvents();
    expect(events.filter(({ type, seq }) => type === 'log.appended' && seq <= untilSeq)).toHaveLength(3);
  });

  test('does not blame a long delay if the broker rejects it', async () => {
    const sim = await SimLab.start();
    const view = await sim.run('transaction-times-out', KAFKA_4_TV2, { 'transaction.timeout.ms': '1000000' });
    expect(view).toMatchObject({ state: 'failed', unawaitedSetting: undefined });
  });

  test('blames neither a delay that it awaits nor a large setting that is not a delay', async () => {
    const settings = { 'linger.ms': '15000', 'batch.size': '60000' };
    const { view } = await runTrial((context) => context.step('first', () => new Promise(() => undefined)), {
      scripted: { 'linger.ms': '0', 'batch.size': '16384' },
      settings,
    });
    expect(view).toMatchObject({ state: 'failed', edits: settings, unawaitedSetting: undefined });
  });

  test.for([
    ['at-least-once', { acks: '0' }, { lostAckCopies: 1, lostRequestCopies: 0, hasAcks: 'false' }],
    ['at-least-once', { retries: '0' }, { lostAckCopies: 1, lostRequestCopies: 0, deduplicated: 0 }],
    ['at-most-once', { retries: '3' }, { keysWithAcks: 'm1 m2 m3', keysWithoutAcks: 'm1 m3' }],
    ['order-kept', { 'enable.idempotence': 'false' }, { order: 'B0 B2 B1' }],
    ['order-lost', { 'enable.idempotence': 'true' }, { fiveInFlightOrder: 'B0 B1 B2' }],
  ] as const)('reports the log contents of %s with %o', async ([scenario, settings, textParams]) => {
    const sim = await SimLab.start();
    expect(await sim.run(scenario, KAFKA_4_TV2, settings)).toMatchObject({ state: 'done', textParams });
  });

  test('is labelled as emulated even if it ends before its first check', async () => {
    const { view } = await runTrial(async (context) => {
      await context.startReadyProducer({
        name: 'old',
        topic: await context.createTopic('t'),
        release: '2.3.1',
      });
    });
    expect(view.sources).toEqual(['emulated-client']);
  });

  test('ends before a benchmark', async () => {
    const { view } = await runTrial(async (context) => {
      await context.step('first', () => undefined);
      await context.step('second', () => context.measure(() => Promise.reject(new Error('ran')), null));
    });
    expect(view).toMatchObject({ state: 'done', positions: [{ step: 'first' }] });
  });
});

describe('a run on a temporary cluster', () => {
  /** Starts a three-broker run of `run`. */
  async function startOnCluster(run: Scenario['run']) {
    const sim = await SimLab.start();
    const runner = new ScenarioRunner(sim.lab, [{ ...atLeastOnce, brokerCount: 3, run }]);
    const { ended } = runner.start({ scenario: atLeastOnce.id });
    onTestFinished(() => sim.settle(runner.close()));
    return { sim, runner, ended };
  }

  test("keeps its recording and results, and leaves the user's lab untouched", async () => {
    const { sim, runner, ended } = await startOnCluster(async (context) => {
      const topic = await context.createTopic('t', { partitions: 3 });
      await context.lab.writeSeedRecords(topic, [{ partition: 2, key: 'k', value: 'v' }]);
    });
    const { runId, state } = await sim.settle(ended);
    expect(state).toBe('done');
    expect(sim.listClusterDirectories()).toHaveLength(1);
    const appends = sim
      .getRunLab({ runId }, runner)
      .listEvents()
      .filter(({ type }) => type === 'log.appended');
    expect(appends).toMatchObject([{ nodeId: 3 }]);
    expect(runner.getExport(runId).selection).toMatchObject({ source: toRunSourceId(runId) });
    expect(sim.lab.journal.since(0).filter(({ nodeId }) => nodeId !== undefined)).toEqual([]);
  });

  test('serves its requests and logs as a source, as they were when it ended', async () => {
    const sim = await SimLab.start();
    const calls = createLabHandlers(sim.lab);
    const { runId, topics } = await sim.run('acks-and-leader-failure', KAFKA_4_TV2);
    const source = toRunSourceId(runId);
    const [topic = ''] = topics;
    const { value: partitions } = await sim.settle(Promise.resolve(calls['logs.partitions']({ source })));
    expect(partitions.find((view) => view.topic === topic)).toMatchObject({
      highWatermark: 4,
      replication: { leader: 2 },
    });
    const page = calls['logs.batches']({
      source,
      topic,
      partition: 0,
      fromOffset: 3,
      direction: 'up',
      recordsMax: 1,
    });
    expect(JSON.stringify(await sim.settle(Promise.resolve(page)))).toContain('"E"');
    // In both topics, the first copy of record D was lost in the failover.
    const scope = { source, clientIds: [], topics: [topic] };
    const { items, truncations } = await calls['diagrams.sequence'](scope);
    expect(truncations.filter((each) => topics.includes(each.topic))).toHaveLength(2);
    const lost = items
      .filter((item) => item.kind === 'appended')
      .find((item) => isWriteLost(item, truncations));
    const frame = lost?.frame ?? 0;
    const { summary } = await sim.settle(Promise.resolve(calls['requests.read']({ source, frame })));
    expect(summary).toMatchObject({ api: 'Produce', nodeId: 1, topics: [topic] });
  });

  test('serves its processes, and is diagnosed as it was when it ended', async () => {
    const sim = await SimLab.start();
    const calls = createLabHandlers(sim.lab);
    const { runId, processes, endedAtMs } = await sim.run('failover-retry', KAFKA_4_TV2);
    const source = toRunSourceId(runId);
    await sim.settle(sleep(sim.lab.clock, 60_000));
    const diagnosis = calls['doctor.diagnose']({ source, verifiesFiles: false }, {});
    const { findings, observedAtMs } = await sim.settle(Promise.resolve(diagnosis));
    expect(findings.map(({ code }) => code)).toContain('under-replicated');
    expect(observedAtMs).toBeLessThanOrEqual(endedAtMs ?? 0);
    expect((await calls['producers.list']({ source })).value.map(({ id }) => id)).toEqual(processes);
  });

  test.each<[string, (sim: SimLab) => Promise<unknown>]>([
    ['the next run', (sim) => sim.run(atLeastOnce.id, KAFKA_4_TV2)],
    ['a reset', ({ lab }) => lab.reset({ includeProgress: false })],
    ['a stop', ({ lab }) => lab.stop()],
    ['a stop without a broker', async ({ lab }) => lab.cluster.control?.stop('crash').then(() => lab.stop())],
  ])('is deleted by %s', async (_, act) => {
    const sim = await SimLab.start();
    const source = toRunSourceId((await sim.run('failover-retry', KAFKA_4_TV2)).runId);
    const { path } = (await sim.lab.getSource({ source })).logs;
    expect(sim.lab.platform.disk.exists(path)).toBe(true);
    await sim.settle(act(sim));
    expect(sim.lab.platform.disk.exists(path)).toBe(false);
    await expect(sim.lab.getSource({ source })).rejects.toThrow('is not open');
  });

  test("removes its cluster, and its experiment's, when it is cancelled", async () => {
    const { sim, runner, ended } = await startOnCluster((context) =>
      context.measure(
        (run) => run.withCluster({}, ({ task }) => task.race(new Promise<void>(() => undefined))),
        null,
      ),
    );
    await sim.waitFor(() => expect(sim.listClusterDirectories()).toHaveLength(2));
    await sim.settle(runner.cancel());
    expect([(await ended).state, sim.listClusterDirectories()]).toEqual(['cancelled', []]);
  });
});
