import fs from 'node:fs';
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { SAVED_LOG_BYTES_MAX } from '#core/lab/sandbox/disk-limits.ts';
import { toRunDraftKey, toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { DEFAULT_SETTINGS } from '../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { listLanes } from '../../../../renderer/features/story/step-notes.ts';
import { failSavingRuns } from '../../../support/lab/fail-saving-runs.ts';
import { fillBeyondLimit } from '../../../support/lab/fill-beyond-limit.ts';
import { USED_TOPIC } from '../../../support/lab/lab-user.ts';
import { ReplayLab } from '../../../support/lab/replay-lab.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../support/lab/step-lab.ts';
import { startUsedLab } from '../../../support/lab/used-lab.ts';
import { sample } from '../../../support/sample.ts';
import { readEntries } from '../../../support/snapshot/edit-archive.ts';
import { readReplayPage } from '../../../support/snapshot/replay-page.ts';
import { copyRecursively, createTestDirectory } from '../../../support/system/files.ts';

const SHORT = { transactions: 5 };
const describeSaved = async ({ calls }: ReplayLab) => calls['snapshots.listSavedRuns'](null);
const getSavedPath = async (driver: ReplayLab) =>
  requireNonNull(
    (await describeSaved(driver)).runs.find(({ name }) => name.ending === null),
    'a saved run',
  ).path;
const listClients = async ({ calls }: ReplayLab) =>
  (await calls['producers.list']({})).value.map(({ id, state, settings }) => ({ id, state, settings }));
const listHeadlines = ({ steps }: Awaited<ReturnType<ReplayLab['read']>>) =>
  steps.map(({ en }) => en.headline);

/** Relaunches, and checks that the saved run has the sandbox's steps and the rejected write. */
async function expectRunToSurvive(driver: ReplayLab) {
  const before = listHeadlines(await driver.read());
  await driver.relaunch();
  expect((await describeSaved(driver)).notices).toEqual([]);
  const saved = await driver.open(await getSavedPath(driver));
  const replay = await driver.read(saved);
  expect(listHeadlines(replay)).toEqual(before);
  expectRejectedWrite(replay);
  return { saved, replay };
}

function expectRejectedWrite({ steps }: Awaited<ReturnType<ReplayLab['read']>>): void {
  expect(listLanes(steps.find(({ en }) => en.headline.includes('rejected'))?.scene)[1]).toMatchObject({
    batches: [{ verdict: 'aborted', records: [{ key: 'dave' }] }, { marker: { type: 'ABORT' } }],
    rejectedWrites: [{ processId: 'A', errorCode: 47 }],
  });
}

const overfill = ({ sim }: ReplayLab, topic: string) =>
  sim.settle(fillBeyondLimit(sim.lab.platform, sim.lab.cluster.bootstrap, topic));

test.each(sample([1, 3] as const, { long: 1 }))(
  'restores the clients stopped, and the run with its notes, on %i brokers',
  async (brokerCount) => {
    const driver = await startUsedLab(SHORT, brokerCount);
    const { sim } = driver;
    await sim.settle(sim.lab.processes.remove(sim.lab.processes.get('A')));
    const notes = [{ seq: sim.lab.bus.seq, text: 'B has taken over' }];
    const key = toVisitDraftKey('lab', sim.lab.startedAtMs);
    await driver.calls['snapshots.saveDraft']({
      key,
      title: '',
      description: '',
      notes,
      editedAtMs: 0,
      isExported: false,
    });
    const [client] = await listClients(driver);
    const { saved, replay } = await expectRunToSurvive(driver);
    expect(replay.notes).toEqual(notes);
    expect(readReplayPage(await driver.export({ ...saved, format: 'html' })).steps).toHaveLength(
      replay.steps.length,
    );
    expect(await listClients(driver)).toEqual([{ ...client, id: 'B', state: 'dead' }]);

    // A launch in which the sandbox is not used has no run of its own.
    await driver.relaunch();
    expect(await driver.read(await driver.open(await getSavedPath(driver)))).toEqual(replay);
    await sim.settle((await sim.lab.processes.restart(sim.lab.processes.get('B'))).ready);
    await driver.user.commitRoutinely('B', 1);
    expect(await driver.user.startProducer('other')).toBe('C');
  },
);

test.each(sample([3, 1] as const, { long: 1 }))(
  'saves the run while all %i brokers are down',
  async (brokerCount) => {
    const driver = await startUsedLab(SHORT, brokerCount);
    await driver.sim.settle(Promise.resolve(driver.calls['broker.crash'](null)));
    await expectRunToSurvive(driver);
  },
);

test.each([
  ['large', [USED_TOPIC]],
  [USED_TOPIC, []],
])('keeps the run within its size limit if the topic %s exceeds it', async (topic, expected) => {
  const driver = await startUsedLab(SHORT);
  await overfill(driver, topic);
  // The lab records only some requests of such a load, so it cannot count their records.
  await driver.sim.waitFor(() => expect(driver.sim.lab.history.gaps.list()).not.toEqual([]));
  expect(listHeadlines(await driver.read())).toContain(`The writes to ${topic} continued.`);
  await driver.relaunch();
  const path = await getSavedPath(driver);
  const entries = await readEntries(path);
  const names = [...entries.keys()];
  const logs = [...entries].flatMap(([name, bytes]) => (name.startsWith('logs/') ? [bytes] : []));
  expect(Buffer.concat(logs).length).toBeLessThan(SAVED_LOG_BYTES_MAX);
  expect([...new Set(names.flatMap((name) => /^logs\/([a-z]+)-\d/.exec(name)?.[1] ?? []))]).toEqual(expected);
  const replay = await driver.read(await driver.open(path));
  expectRejectedWrite(replay);
  expect(listHeadlines(replay)).toContain(`The writes to ${topic} continued.`);
  const topics = { names: [topic], more: 0 };
  expect(await describeSaved(driver)).toMatchObject({
    lastVisit: { omittedLogs: topics },
    notices: [],
  });
});

test.each(['a full disk', 'its deadline'])(
  'keeps the earlier run, and reports once that %s ended a save',
  async (cause) => {
    const driver = await startUsedLab(SHORT);
    await driver.relaunch();
    await driver.user.killAndRestart(await driver.user.startProducer());
    const { lab } = driver.sim;
    const earlier = fs.readFileSync(await getSavedPath(driver));
    await driver.sim.settle(lab.stop());
    if (cause === 'a full disk') failSavingRuns(lab.platform.disk);
    await lab.savedRuns?.save(cause === 'its deadline' ? AbortSignal.abort() : undefined);
    await driver.relaunch();
    expect((await describeSaved(driver)).notices).toEqual([{ kind: 'notSaved' }]);
    expect(fs.readFileSync(await getSavedPath(driver))).toEqual(earlier);
    expect(await listClients(driver)).toHaveLength(3);
    await driver.relaunch();
    expect((await describeSaved(driver)).notices).toEqual([]);
  },
);

test('starts with its logs, and reports a corrupt run and corrupt clients', async () => {
  const driver = await startUsedLab(SHORT);
  await driver.relaunch();
  const path = await getSavedPath(driver);
  await driver.sim.settle(driver.sim.lab.stop());
  fs.truncateSync(path, fs.statSync(path).size >> 1);
  fs.writeFileSync(`${driver.sim.lab.directory}/fencepost-clients.json`, '{"clients":[');
  await driver.relaunch();
  expect(await describeSaved(driver)).toMatchObject({
    runs: [{ path, isCorrupt: true }, { isCorrupt: false }, { isCorrupt: false }],
    lastVisit: null,
    notices: [{ kind: 'clients' }, { kind: 'corrupt', run: { path } }],
  });
  expect(driver.sim.lab.cluster.metadata.partition({ topic: USED_TOPIC, partition: 0 })?.logEndOffset).toBe(
    3,
  );
});

test('keeps the saved run and the clients out of an export of the data directory, and removes them in a reset', async () => {
  const driver = await startUsedLab(SHORT);
  await driver.relaunch();
  const { lab } = driver.sim;
  await driver.open(await getSavedPath(driver));
  const path = `${driver.folder}/copy`;
  copyRecursively(lab.directory, path, (name) => !name.endsWith('lock'));
  const { id: source } = await driver.calls['opened.open']({ path });
  expect([...(await readEntries(await driver.export({ source }))).keys()].join()).not.toContain('fencepost-');
  await driver.sim.settle(lab.reset({ includeProgress: false }));
  expect(lab.opened.list().map(({ id }) => id)).toEqual([source]);
  await driver.relaunch();
  expect(await describeSaved(driver)).toEqual({ runs: [], lastVisit: null, notices: [] });
  expect(await listClients(driver)).toEqual([]);
});

test.each([
  ['its other path', 1],
  ['a relaunch', 3],
] as const)('exports a finished demo with its text after %s, on %i brokers', async (way, brokerCount) => {
  const driver = await startUsedLab(SHORT, brokerCount);
  const { sim, user } = driver;
  await user.playDemo('pause');
  const { currentRun, steps } = await sim.settle(sim.lab.demo.act({ kind: 'compare', producer: 'A' }));
  const text = { title: 'My talk', description: '', notes: [{ seq: steps[2]?.seq ?? 0, text: 'paused' }] };
  const key = toVisitDraftKey('lab', sim.lab.startedAtMs);
  const draft = { key, ...text, editedAtMs: 0, isExported: false };
  await driver.calls['snapshots.saveDraft']({ ...draft, title: '' });
  await driver.calls['snapshots.saveDraft']({
    ...draft,
    key: toRunDraftKey(key, requireNonNull(currentRun, 'a run')),
    notes: [],
  });
  const exportedAtOnce = await driver.read(await driver.open(await driver.export({ run: 'demo' })));
  await (way === 'a relaunch' ? driver.relaunch() : user.playDemo('kill'));

  const { runs, notices } = await describeSaved(driver);
  const demos = runs.filter(({ name }) => name.ending !== null);
  expect([demos.map(({ name }) => name.ending), notices]).toEqual([['compared', 'recovered'], []]);
  const saved = await driver.open(demos[0]?.path ?? '');
  const path = await driver.export(saved);
  expect(await driver.read(await driver.open(path))).toEqual({ ...exportedAtOnce, ...text });
  expect([...(await readEntries(path)).values()].join()).not.toMatch(/PRIVATE|payment/);
  expect(readReplayPage(await driver.export({ ...saved, format: 'html' })).steps).toHaveLength(steps.length);
});

test('saves every demo that was started, and no sandbox run for them', async () => {
  const driver = await ReplayLab.start();
  await driver.user.playDemo('pause');
  for (const _ of [1, 2]) await driver.sim.settle(driver.sim.lab.demo.reset());
  await driver.sim.settle(driver.sim.lab.demo.act({ kind: 'start', producer: 'A' }));
  await driver.relaunch();
  expect((await describeSaved(driver)).runs.map(({ name }) => name.ending)).toEqual([
    'unfinished',
    'rejected',
  ]);
});

test('replaces a demo that cannot be saved only at the second attempt', async () => {
  const { sim, user } = await startUsedLab(SHORT);
  const { demo, platform } = sim.lab;
  await user.playDemo('kill');
  failSavingRuns(platform.disk);
  await expect(sim.settle(demo.reset())).rejects.toMatchObject({
    failure: { localizable: { hint: { key: 'hint.demoNotSaved' } } },
  });
  expect(await demo.describe()).toMatchObject({ situation: 'recovered' });
  expect(await sim.settle(demo.reset())).toMatchObject({ situation: 'ready' });
});

test('reports a finished demo that a kill has lost', async () => {
  const { sim, user } = await ReplayLab.start();
  await user.playDemo('kill');
  await sim.settle(sim.lab.stop());
  await sim.relaunch();
  expect(await sim.lab.savedRuns?.list()).toMatchObject({ runs: [], notices: [{ kind: 'notSaved' }] });
});

test('offers the saved runs after a switch of the broker count', async () => {
  const sim = await SimLab.start(1, { directory: `${createTestDirectory()}/data` });
  const lab = new StepLab(sim);
  await lab.press('producers.start', DEFAULT_SETTINGS);
  await lab.send();
  await sim.relaunch(3);
  expect(await sim.lab.savedRuns?.list()).toMatchObject({ runs: [{}], lastVisit: null });
});
