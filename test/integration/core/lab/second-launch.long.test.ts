/** The sandbox's first screen after a relaunch, and each way on from it. */
import { expect, test } from 'vitest';
import { DEFAULT_SETTINGS } from '../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { StepLab } from '../../../support/lab/step-lab.ts';
import { sample } from '../../../support/sample.ts';

const TIMEOUT_MS = 30_000;
/** Exceeds the interval at which a coordinator looks for expired transactions. */
const CLEANUP_MS = 11_000;
const CASES = ([1, 3] as const).flatMap((brokers) =>
  ([1, 2] as const).flatMap((version) =>
    (['quit', 'kill'] as const).flatMap((exit) =>
      (['open', 'expired', 'decided'] as const).flatMap((state) =>
        (['restart', 'secondInstance', 'afresh'] as const).map((way) => ({
          brokers,
          version,
          exit,
          state,
          way,
        })),
      ),
    ),
  ),
);

async function relaunch({ brokers, version, exit, state }: (typeof CASES)[number]): Promise<StepLab> {
  const first = await StepLab.start({
    brokers,
    version,
    ...(state === 'expired' && { transactionTimeoutMs: TIMEOUT_MS }),
  });
  const { sim } = first;
  await first.send();
  await first.deliverAll();
  if (state === 'decided') {
    await first.press('producers.commit', { process: 'A' });
    await first.deliverAll('WriteTxnMarkers request');
  }
  expect(await first.calls['story.headline']({})).not.toHaveProperty('isRestored');
  if (exit === 'kill') await sim.settle(sim.lab.cluster.close('crash'));
  await sim.settle(sim.lab.stop());
  if (exit === 'quit') await sim.settleExport(Promise.resolve(sim.lab.savedRuns?.save()));
  if (state === 'expired') await first.think(TIMEOUT_MS);
  await sim.relaunch();
  await first.think(CLEANUP_MS);
  return new StepLab(sim);
}

test.each(sample(CASES, { long: 7 }))(
  'goes on by $way after a $exit whose transaction is $state (TV$version, $brokers brokers)',
  async (options) => {
    const { exit, state, way } = options;
    const lab = await relaunch(options);
    const { sim, calls } = lab;
    const { isRestored, condition } = await calls['story.headline']({ isLive: true });
    expect(isRestored).toBe(true);
    expect(condition?.values['transactionalId']).toBe(state === 'open' ? 'shop' : undefined);
    if (state !== 'open') expect((await lab.read()).headline).toContain('shop');
    const system = await calls['diagrams.system']({});
    expect(system?.clients).toMatchObject([{ status: 'stopped' }]);
    expect(system?.transactions[0]?.rises.map(({ cause }) => cause)).toEqual(
      state === 'expired' ? ['timeout'] : [],
    );
    const listRuns = async () => (await calls['snapshots.listSavedRuns'](null)).runs;
    const { lastVisit } = await calls['snapshots.listSavedRuns'](null);
    expect(await listRuns()).toEqual(exit === 'quit' ? [lastVisit] : []);

    if (way === 'afresh') {
      expect(await sim.startAfresh()).toEqual([]);
      // A marker that was written after the launch is not in the last visit's run.
      expect(await listRuns()).toHaveLength(exit === 'quit' && state !== 'open' ? 2 : 1);
      await lab.press('producers.start', { ...DEFAULT_SETTINGS, transactionalId: 'shop' });
    } else
      await lab.press(way === 'restart' ? 'producers.restart' : 'producers.startSecondInstance', {
        process: 'A',
      });
    const processId = sim.lab.processes.all().at(-1)?.id ?? '';
    await lab.send(1, processId);
    await lab.press('producers.commit', { process: processId });
    expect((await lab.readLogs()).reads).toEqual(
      state === 'decided' && way !== 'afresh' ? ['p-1', 'p-2'] : ['p-2'],
    );
    expect(await calls['story.headline']({})).not.toHaveProperty('isRestored');
    for (const { seq } of (await calls['story.moments']({ sinceSeq: 0 })).value) await lab.read(seq);
  },
);

test('introduces the last visit until the user acts, although the sessions of its consumers expire', async () => {
  const first = await StepLab.start();
  const { sim } = first;
  await first.send();
  await first.deliverAll();
  const member = { topic: DEFAULT_SETTINGS.topic, isolation: 'read_committed', commitMode: 'auto' } as const;
  await first.press('consumers.start', { ...member, groupId: 'billing', output: null });
  await sim.waitFor(() => expect(sim.lab.cluster.metadata.groups()).toMatchObject([{ state: 'Stable' }]));
  await sim.relaunch();
  const lab = new StepLab(sim);
  await sim.waitFor(() => expect(sim.lab.cluster.metadata.groups()).toMatchObject([{ members: [] }]));
  expect(await lab.calls['story.headline']({})).toMatchObject({ isRestored: true });
  await lab.press('transactions.skipToTimeout', { transactionalId: 'shop' });
  expect(await lab.calls['story.headline']({})).not.toHaveProperty('isRestored');
});
