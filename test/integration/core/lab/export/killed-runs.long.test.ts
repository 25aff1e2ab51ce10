/** A kill leaves the files as they are, so these tests copy the data directory of a running lab and start another lab on the copy. */
import fs from 'node:fs';
import { expect, test, vi } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import { type StoryText, toRunDraftKey, toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { listNotes } from '../../../../../renderer/features/story/step-notes.ts';
import { failSavingRuns } from '../../../../support/lab/fail-saving-runs.ts';
import { USED_TOPIC } from '../../../../support/lab/lab-user.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { sample } from '../../../../support/sample.ts';
import { readReplayPage } from '../../../../support/snapshot/replay-page.ts';
import { copyRecursively, createTestDirectory } from '../../../../support/system/files.ts';

const list = async ({ calls }: ReplayLab) => calls['snapshots.listSavedRuns'](null);
const listRunFiles = ({ sim }: ReplayLab) =>
  fs.readdirSync(sim.lab.directory).filter((name) => /^fencepost-(run|demo)\b/.test(name));
const getVisitKey = ({ sim }: ReplayLab) => toVisitDraftKey('lab', sim.lab.startedAtMs);
const write = async (driver: ReplayLab, text: Partial<StoryText>, key = getVisitKey(driver)) =>
  driver.calls['snapshots.saveDraft']({
    ...{ key, title: '', description: '', notes: [], editedAtMs: 1, isExported: false },
    ...text,
  });
const readLatest = async (driver: ReplayLab) =>
  driver.read(await driver.open(requireNonNull((await list(driver)).runs[0], 'a saved run').path));

async function start(brokerCount: BrokerCount = 1): Promise<ReplayLab> {
  const driver = new ReplayLab(await SimLab.start(brokerCount, { savesInBackground: true }));
  await driver.sim.settle(driver.sim.lab.createTopic(USED_TOPIC, 3));
  return driver;
}

/** Returns the directory that a kill would leave now. */
function kill({ sim }: ReplayLab): string {
  const directory = createTestDirectory({ prefersMemory: true });
  copyRecursively(sim.lab.directory, directory, (name) => !name.includes('.lock'));
  return directory;
}

const launch = async (directory: string, brokerCount: BrokerCount = 1) =>
  new ReplayLab(await SimLab.start(brokerCount, { directory }));

/** Unlike `SimLab.waitFor`, it lets no simulated time pass during a save. */
async function waitUntil({ sim }: ReplayLab, isMet: () => boolean): Promise<void> {
  const deadlineMs = sim.lab.clock.nowMs() + 80_000;
  while (!isMet() && sim.lab.clock.nowMs() < deadlineMs) await sim.settle(sleep(sim.lab.clock, 500));
  expect(isMet()).toBe(true);
}

const waitForSave = (driver: ReplayLab) =>
  waitUntil(driver, () => /^(?!.*unsaved).*unfinished\.fence/.test(listRunFiles(driver).join()));

test.each([1, 3] as const)('replays a killed run of %i brokers as it was shown', async (brokerCount) => {
  const driver = await start(brokerCount);
  await driver.user.fence(await driver.user.startProducer());
  await waitForSave(driver);
  expect((await list(driver)).runs).toEqual([]);
  const { steps } = await driver.read();
  const notes = [{ seq: steps[2]?.seq ?? 0, text: 'A has begun' }];
  await write(driver, { title: '좀비 프로듀서', description: 'Typed after the save', notes });

  const next = await launch(kill(driver), brokerCount);
  const { runs, lastVisit, notices } = await list(next);
  expect([runs, lastVisit?.omittedLogs.names, notices]).toEqual([[lastVisit], [], []]);
  const replay = await readLatest(next);
  expect(replay).toMatchObject({ title: '좀비 프로듀서', description: 'Typed after the save', notes });
  expect(replay.steps.map(({ en, scene }) => [en, scene]).slice(0, -1)).toEqual(
    steps.map(({ en, scene }) => [en, scene]).slice(0, -1),
  );
  expect(replay.steps.at(-1)?.en).toEqual(steps.at(-1)?.en);
  expect(listRunFiles(next)).toEqual(['fencepost-run-1.fence']);

  await driver.relaunch();
  expect(listRunFiles(driver)).toEqual(['fencepost-run-1.fence']);
});

test.each(sample([1, 2, 3, 4, 5, 6], { long: 1 }))(
  'loses only the last steps in a kill at any moment of session %i',
  async (seed) => {
    const random = new SeededRandom(seed);
    const driver = await start();
    const { disk } = driver.sim.lab.platform;
    const kills: { directory: string; title: string; savedCommits: number }[] = [];
    let [title, commits, savedCommits] = ['', 0, 0];
    const addKill = () => kills.push({ directory: kill(driver), title, savedCommits });
    const rename = disk.rename.bind(disk);
    vi.spyOn(disk, 'rename').mockImplementation((from, to) => {
      if (to.endsWith('.unfinished.fence')) addKill();
      rename(from, to);
    });
    const producer = await driver.user.startProducer();
    for (let round = 1; round <= 3; round++) {
      const count = 1 + random.nextInt(3);
      await driver.user.commitRoutinely(producer, count, seed);
      commits += count;
      await write(driver, { title: `Round ${round}` });
      title = `Round ${round}`;
      if (random.nextInt(2) === 0) addKill();
      await waitForSave(driver);
      savedCommits = commits;
    }
    for (const { directory, ...expected } of kills) {
      const next = await launch(directory);
      const replay = await readLatest(next);
      expect([replay.title, listRunFiles(next)]).toEqual([expected.title, ['fencepost-run-1.fence']]);
      expect((await list(next)).notices).toEqual([{ kind: 'notSaved' }]);
      const drawn = JSON.stringify(replay.steps.at(-1)?.scene ?? {});
      expect(drawn).not.toContain('"removedBy"');
      expect(drawn.match(/"type":"COMMIT"/g) ?? []).toHaveLength(expected.savedCommits);
    }
  },
);

test('dates a killed run by its newest record, which can follow the last save', async () => {
  const driver = await start();
  const producer = await driver.user.startProducer();
  await waitForSave(driver);
  await driver.sim.settle(sleep(driver.sim.lab.clock, 2_000));
  const beforeMs = driver.sim.lab.clock.nowMs();
  await driver.user.commitRoutinely(producer, 1, 1);
  const next = await launch(kill(driver));
  const { source } = await next.open(requireNonNull((await list(next)).runs[0], 'a saved run').path);
  expect(await next.calls['opened.time']({ id: source })).toBeGreaterThanOrEqual(beforeMs);
});

test('keeps the text of a demo and of a recipe whose steps were never saved', async () => {
  const driver = await start();
  const { sim } = driver;
  const { currentRun } = await sim.settle(sim.lab.demo.act({ kind: 'start', producer: 'A' }));
  const recipe = { id: 'zombie', topics: [USED_TOPIC], sinceSeq: sim.lab.bus.seq, startedAtMs: 0 };
  sim.lab.recipes = [recipe];
  await write(
    driver,
    { title: 'Handout', description: 'For week 2' },
    toRunDraftKey(getVisitKey(driver), recipe),
  );
  await write(
    driver,
    { title: 'Talk' },
    toRunDraftKey(getVisitKey(driver), requireNonNull(currentRun, 'a run')),
  );
  const next = await launch(kill(driver));
  const texts = [];
  for (const { path } of (await list(next)).runs) texts.push(await next.read(await next.open(path)));
  expect(texts.map(({ title, description }) => [title, description]).sort()).toEqual([
    ['Handout', 'For week 2'],
    ['Talk', ''],
  ]);
});

test('replays a killed demo with its records, although the next launch deletes its topic', async () => {
  const driver = await start();
  await driver.user.playDemo('pause');
  await waitForSave(driver);
  const live = await driver.read(await driver.open(await driver.export({ run: 'demo' })));
  const next = await launch(kill(driver));
  expect(await list(next)).toMatchObject({ runs: [{ name: { ending: 'rejected' } }], notices: [] });
  expect((await readLatest(next)).steps).toEqual(live.steps);
});

test('adds no log of a topic that was created again after the last save', async () => {
  const driver = await start();
  const { sim, user, calls } = driver;
  await user.commitRoutinely(await user.startProducer(), 1);
  await waitForSave(driver);
  await sim.settle(sim.lab.processes.clear('sandbox'));
  await sim.settle(Promise.resolve(calls['topics.delete']({ topic: USED_TOPIC })));
  await sim.settle(sim.lab.createTopic(USED_TOPIC, 1));
  const next = await launch(kill(driver));
  const { path } = requireNonNull((await list(next)).runs[0], 'a saved run');
  const { partitions } = await next.calls['snapshots.open']({ path, upload: null });
  expect(partitions.filter(({ isInternal }) => !isInternal)).toEqual([]);
  expect((await readLatest(next)).steps.at(-1)?.en.headline).toMatch(/commit/i);
});

test('saves again once a full disk has room, and leaves nothing of a run after a reset', async () => {
  const driver = await start();
  const { sim, user } = driver;
  const fullDisk = failSavingRuns(sim.lab.platform.disk);
  await user.startProducer();
  await waitUntil(driver, () => fullDisk.mock.results.some(({ type }) => type === 'throw'));
  fullDisk.mockRestore();
  await waitForSave(driver);
  await sim.settle(sim.lab.reset({ includeProgress: false }));
  await sim.settle(sleep(sim.lab.clock, 80_000));
  expect(listRunFiles(driver)).toEqual([]);
});

test('saves the step of a new note at once, and nothing more while the user types in it', async () => {
  const driver = await start();
  const { sim, user } = driver;
  const producer = await user.startProducer();
  await waitForSave(driver);
  const saves = vi.spyOn(requireNonNull(sim.lab.savedRuns, 'the saved runs').files, 'write');
  const notes = [];
  for (const text of ['재시작하면 트랜잭션이 중단된다', 'The second kill is the same']) {
    await user.killAndRestart(producer);
    const seq = (await driver.read()).steps.at(-1)?.seq ?? 0;
    for (let length = 1; length <= text.length; length++) {
      await write(driver, { notes: [...notes, { seq, text: text.slice(0, length) }] });
      await sim.settle(sleep(sim.lab.clock, 100));
    }
    notes.push({ seq, text });
    expect(saves).toHaveBeenCalledTimes(notes.length);
    const replay = await readLatest(await launch(kill(driver)));
    expect([replay.notes, replay.steps.at(-1)?.en]).toEqual([notes, (await driver.read()).steps.at(-1)?.en]);
  }
});

test.each([
  ['a title', { title: 'Zombie fencing' }],
  ['a description', { description: 'For week 2' }],
  ['a kept question', { questions: [{ topic: USED_TOPIC, settings: [], transactionVersion: 1 as const }] }],
])('saves the steps before %s at once, also during a comparison', async (_, text) => {
  const driver = await start();
  const { sim, user } = driver;
  const producer = await user.startProducer();
  await waitForSave(driver);
  for (const isComparing of [false, true]) {
    await user.killAndRestart(producer);
    if (isComparing) sim.lab.savedRuns?.holdBackgroundSaves();
    await write(driver, { ...text, ...(isComparing && { title: 'Zombie fencing, again' }) });
    await sim.settle(sleep(sim.lab.clock, 500));
    const next = await launch(kill(driver));
    const run = await next.open(requireNonNull((await list(next)).runs[0], 'a saved run').path);
    const { steps } = sim.lab.recorder.read();
    expect(await next.calls['experiments.read'](run)).toMatchObject({
      experiment: { steps: steps.map(({ call }) => ({ call })) },
    });
    expect((await list(next)).notices).toEqual([]);
  }
});

test.each(['some', 'none'])('moves the notes of lost steps to the end, if %s were saved', async (saved) => {
  const driver = await start();
  const { sim, user } = driver;
  const producer = await user.startProducer();
  if (saved === 'some') await waitForSave(driver);
  const fullDisk = failSavingRuns(sim.lab.platform.disk);
  await user.killAndRestart(producer);
  const notes = (await driver.read()).steps.slice(-2).map(({ seq, en }) => ({ seq, text: en.headline }));
  await write(driver, { notes });
  const directory = kill(driver);
  fullDisk.mockRestore();

  const next = await launch(directory);
  const run = await next.open(requireNonNull((await list(next)).runs[0], 'a saved run').path);
  const moved = notes.map((note) => ({ ...note, isStepLost: true }));
  for (const source of [run, await next.open(await next.export(run))]) {
    const replay = await next.read(source);
    expect(listNotes(replay, replay.steps.length - 1, undefined)).toEqual(moved);
  }
  expect(readReplayPage(await next.export({ ...run, format: 'html' })).notes).toEqual(moved);
  expect(await next.calls['snapshots.listLeftovers'](null)).toEqual([]);
});
