/** A lab that is replaced saves its run twice: while a failure can still be undone, and again once it has stopped. */
import { join } from 'pathe';
import { expect, onTestFinished, test, vi } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { startLab } from '#core/host/start-lab.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { Lab } from '#core/lab/lab.ts';
import { toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { startProgramLab } from '../../../../support/lab/external-programs.ts';
import { EVERYTHING, type ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { startUsedLab } from '../../../../support/lab/used-lab.ts';
import { createTestDirectory, removeRecursively } from '../../../../support/system/files.ts';

const getSavedRuns = ({ savedRuns }: Lab) => requireNonNull(savedRuns, 'the saved runs');
const saveLive = ({ sim }: ReplayLab) => sim.settle(getSavedRuns(sim.lab).saveBeforeRestart());
const setTitle = async (lab: Lab, title: string) =>
  createLabHandlers(lab)['snapshots.saveDraft']({
    key: toVisitDraftKey('lab', lab.startedAtMs),
    title,
    description: '',
    notes: [],
    editedAtMs: 1,
    isExported: false,
  });

async function relaunch(driver: ReplayLab) {
  await driver.relaunch();
  return requireNonNull((await driver.calls['snapshots.listSavedRuns'](null)).lastVisit, 'a saved run');
}

test.each([1, 3] as const)('writes the unchanged runs of %i brokers only once', async (brokerCount) => {
  const driver = await startUsedLab({ transactions: 5 }, brokerCount);
  const think = () => new StepLab(driver.sim).think(3_000);
  await driver.user.playDemo('pause');
  await think();
  const write = vi.spyOn(getSavedRuns(driver.sim.lab).files, 'write');
  await saveLive(driver);
  const paths = write.mock.calls.map(([path]) => path);
  expect(paths).toEqual([expect.stringContaining('-demo-'), expect.stringContaining('-run-')]);
  await think();
  expect((await relaunch(driver)).path).toBe(paths[1]);
  expect(write).toHaveBeenCalledTimes(2);
});

test('does not save again because an idle producer has refreshed its metadata', async () => {
  const driver = await startUsedLab({ transactions: 5 });
  const { sim } = driver;
  const countRefreshes = () =>
    sim.lab.journal.since(0).filter(({ type, data }) => type === 'frame.exchanged' && data.api === 'Metadata')
      .length;
  const idle = await driver.user.startProducer('idle-service', { 'metadata.max.age.ms': '10000' });
  await driver.user.commitRoutinely(idle, 1);
  await new StepLab(sim).think(3_000);
  await saveLive(driver);
  const write = vi.spyOn(getSavedRuns(sim.lab).files, 'write');
  const count = countRefreshes();
  await new StepLab(sim).think(11_000);
  expect(countRefreshes()).toBeGreaterThan(count);
  await relaunch(driver);
  expect(write).not.toHaveBeenCalled();
});

test('saves again after a request that wrote to no log', async () => {
  const { driver, sim, launch } = await startProgramLab();
  const [zombie, successor] = [await launch().openTransaction(), await launch().openTransaction()];
  await sim.settle(successor.commitTransaction());
  await new StepLab(sim).think(1_000);
  await saveLive(driver);
  const write = vi.spyOn(getSavedRuns(sim.lab).files, 'write');
  await expect(sim.settle(zombie.commitTransaction())).rejects.toThrow();
  await relaunch(driver);
  expect(write).toHaveBeenCalledOnce();
});

test('saves again after an edit of the title', async () => {
  const { driver, sim, launch } = await startProgramLab();
  await launch().openTransaction();
  await saveLive(driver);
  await setTitle(sim.lab, 'Typed meanwhile');
  expect((await relaunch(driver)).name.title).toBe('Typed meanwhile');
});

test('saves again after a write that reached the brokers when the recording had ended', async () => {
  const { driver, sim, launch } = await startProgramLab();
  const producer = await launch().openTransaction();
  await saveLive(driver);
  const { cluster } = sim.lab;
  const close = cluster.close.bind(cluster);
  vi.spyOn(cluster, 'close').mockImplementation(() =>
    producer.send({ topic: 'pay', partition: 2, value: 'late' }).then(() => close()),
  );
  const { path } = await relaunch(driver);
  const { partitions } = await driver.calls['snapshots.open']({ path, upload: null });
  const { logEndOffset } = driver.sim.lab.cluster.metadata.partition({ topic: 'pay', partition: 2 }) ?? {};
  expect(partitions).toContainEqual(expect.objectContaining({ topic: 'pay', partition: 2, logEndOffset }));
});

test('saves again after its file was deleted', async () => {
  const { driver, launch } = await startProgramLab();
  await launch().openTransaction();
  await saveLive(driver);
  const { runs } = await driver.calls['snapshots.listSavedRuns'](null);
  for (const { path } of runs) await driver.calls['snapshots.deleteSavedRun']({ path });
  expect((await relaunch(driver)).topics.names).toEqual(['pay']);
});

test('Run again writes the original once, and keeps each run’s own title', async () => {
  const folder = createTestDirectory();
  const running = await startLab({ port: 0, data: join(folder, 'data') });
  onTestFinished(() => running.stop().then(() => removeRecursively(folder)));
  const getCalls = () => createLabHandlers(running.lab);
  const runAgain = async () => {
    await getCalls()['experiments.start']({ unticked: [], settings: [], firstStop: 2 });
    await getCalls()['experiments.next']({ number: 2 });
  };
  await getCalls()['topics.create']({ topic: 'orders', partitions: 1 });
  await setTitle(running.lab, 'Talk');
  await vi.waitFor(
    () => expect(running.lab.journal.since(0).map(({ type }) => type)).toContain('connection.closed'),
    60_000,
  );
  const write = vi.spyOn(getSavedRuns(running.lab).files, 'write');
  await runAgain();
  expect(write).toHaveBeenCalledOnce();
  await setTitle(running.lab, 'Corrected');
  await runAgain();
  await setTitle(running.lab, 'Final');
  await getCalls()['snapshots.discardCopy']({});
  const { runs } = await getCalls()['snapshots.listSavedRuns'](null);
  expect(runs.map(({ name }) => name.title)).toEqual(['Final', 'Corrected', 'Talk']);
  expect(runs.map(({ origin }) => origin)).toEqual([
    { kind: 'rehearsal', title: 'Corrected', change: '' },
    { kind: 'rehearsal', title: 'Talk', change: '' },
    undefined,
  ]);
  // A change can name a client that an export leaves out.
  const open = async (path = '') => (await getCalls()['snapshots.open']({ path, upload: null })).archiveId;
  const path = join(folder, 'final.fence');
  await getCalls()['snapshots.export']({ ...EVERYTHING, source: await open(runs[0]?.path), path });
  const story = await getCalls()['story.read']({ source: await open(path) });
  expect([story?.title, story?.origin]).toEqual(['Final', undefined]);
});
