import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { basename } from 'pathe';
import { expect, test, vi } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { exportSource } from '#core/cli/export-with-lab.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { SAVED_BYTES_MAX, SELECTION_WITH_DELETED } from '#core/lab-api/views/snapshot-views.ts';
import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
import { type Note, toArchiveDraftKey, toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { describeSavedRun } from '../../../../../renderer/features/snapshots/format-run.ts';
import { createTranslator } from '../../../../../renderer/i18n/messages.svelte.ts';
import { buildValueBatch, TestClient } from '../../../../support/broker/broker-harness.ts';
import { startProgramLab } from '../../../../support/lab/external-programs.ts';
import { EXTERNAL_APP, USED_TOPIC } from '../../../../support/lab/lab-user.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { createTestDirectory } from '../../../../support/system/files.ts';

const { t } = createTranslator(() => 'en');
const start = async () => new ReplayLab(await SimLab.start());
const list = async ({ calls }: ReplayLab) => calls['snapshots.listSavedRuns'](null);
const listTitles = async (driver: ReplayLab) =>
  (await list(driver)).runs.map((run) => describeSavedRun(run, t).title);
const setTitle = async (
  { calls, sim }: ReplayLab,
  title: string,
  key = toVisitDraftKey('lab', sim.lab.startedAtMs),
) =>
  calls['snapshots.saveDraft']({ key, title, description: '', notes: [], editedAtMs: 0, isExported: false });

/** Writes to a topic from an external program, relaunches, and returns the saved run. */
async function visit(driver: ReplayLab, topic = 'orders', megabytes = 0) {
  const { platform, cluster } = driver.sim.lab;
  const producer = new KafkaProducer({ platform, config: { 'bootstrap.servers': cluster.bootstrap } });
  for (const value of ['small', ...Array.from({ length: megabytes }, () => randomBytes(1_000_000))])
    await driver.sim.settle(producer.send({ topic, value }));
  await driver.sim.settle(producer.close());
  await driver.relaunch();
  return requireNonNull((await list(driver)).lastVisit, 'a saved run');
}

test('names a visit with only an external program after its rejected commit', async () => {
  const { driver, sim, launch } = await startProgramLab();
  const [zombie, successor] = [await launch().openTransaction(), await launch().openTransaction()];
  await expect(sim.settle(zombie.commitTransaction())).rejects.toThrow();
  await sim.settle(successor.commitTransaction());
  await driver.relaunch();
  expect(await listTitles(driver)).toEqual(['The broker rejected A’s commit, because B has replaced A']);
});

test('dates a saved run by its last event, which can follow its last write', async () => {
  const { driver, sim, launch } = await startProgramLab();
  const [zombie, successor] = [await launch().openTransaction(), await launch().openTransaction()];
  await sim.settle(successor.commitTransaction());
  await new StepLab(sim).think(5_000);
  const rejectedAtMs = sim.lab.clock.nowMs();
  await expect(sim.settle(zombie.commitTransaction())).rejects.toThrow();
  await driver.relaunch();
  const { path } = requireNonNull((await list(driver)).lastVisit, 'a saved run');
  const { source } = await driver.open(path);
  expect(await driver.calls['opened.time']({ id: source })).toBeGreaterThanOrEqual(rejectedAtMs);
});

test.each([1, 3] as const)(
  'saves no run of a launch of %i brokers in which nothing was done',
  async (count) => {
    const driver = new ReplayLab(await SimLab.start(count));
    await driver.user.playDemo('pause');
    await driver.relaunch();
    await new StepLab(driver.sim).think(20_000);
    await driver.relaunch();
    expect(await listTitles(driver)).toEqual(['Demo: zombie']);
  },
);

test('gives a title to one run only, also afterwards, and keeps any number of small runs', async () => {
  const driver = await start();
  await setTitle(driver, 'Week 3 homework');
  for (let count = 0; count < 6; count++) await visit(driver);
  const { savedAtMs, sizeBytes } = await visit(driver);
  await setTitle(driver, 'Week 9', toArchiveDraftKey(savedAtMs, sizeBytes));
  for (let count = 0; count < 30; count++) await setTitle(driver, 'another source', `folder-${count}`);
  expect(await listTitles(driver)).toEqual([
    'Week 9',
    ...Array(5).fill('The broker stored records from A'),
    'Week 3 homework',
  ]);
});

test('renames a run twice, keeps its notes, and restores its default name', async () => {
  const driver = await start();
  const note = { seq: driver.sim.lab.history.last, text: 'Before the first order' };
  const key = toVisitDraftKey('lab', driver.sim.lab.startedAtMs);
  const text = { title: 'Draft', description: 'For Monday', notes: [note] };
  await driver.calls['snapshots.saveDraft']({ key, ...text, editedAtMs: 0, isExported: false });
  const { path, savedAtMs, sizeBytes } = await visit(driver);
  for (const title of ['<b>{count}</b> 주문 "A" & $1', '']) {
    await driver.calls['snapshots.renameSavedRun']({ path, title });
    for (let count = 0; count < 30; count++) await setTitle(driver, 'another source', `folder-${count}`);
    await driver.relaunch(1, 1_000);
    expect(await listTitles(driver)).toEqual([title || 'The broker stored records from A']);
    expect(await driver.calls['snapshots.listDrafts'](null)).toContainEqual(
      expect.objectContaining({ ...text, title, key: toArchiveDraftKey(savedAtMs, sizeBytes) }),
    );
  }
});

test.each([1, 3] as const)(
  'exports a run with its later name and notes in another lab, as the command line does (%i brokers)',
  async (brokerCount) => {
    const driver = new ReplayLab(await SimLab.start(1, { directory: `${createTestDirectory()}/data` }));
    await driver.relaunch(brokerCount);
    await driver.user.runExternalApp();
    await driver.relaunch();
    const { path, savedAtMs, sizeBytes } = requireNonNull((await list(driver)).runs[0], 'a saved run');
    const notes = [{ topic: EXTERNAL_APP.topic, partition: 0, offset: 0, text: 'Added later' }];
    const draft = { title: '', description: '', notes, editedAtMs: 1, isExported: false };
    await driver.calls['snapshots.saveDraft']({ ...draft, key: toArchiveDraftKey(savedAtMs, sizeBytes) });
    await driver.calls['snapshots.renameSavedRun']({ path, title: 'Orders' });

    const other = await start();
    const out = `${createTestDirectory()}/out.fence`;
    const options = { path: out, format: 'fence', redact: false, control: {} } as const;
    await other.sim.settle(exportSource(other.sim.lab, { data: path }, SELECTION_WITH_DELETED, options));
    const opened = await other.open(out);
    expect(await other.calls['story.read'](opened)).toMatchObject({ title: 'Orders', notes });
    await other.calls['opened.close']({ id: opened.source });

    await driver.calls['snapshots.setTicked']({ topics: [EXTERNAL_APP.topic], isTicked: false });
    const run = (topics: readonly string[]) =>
      other.sim.settle(
        exportSource(other.sim.lab, { data: path }, { ...SELECTION_WITH_DELETED, topics }, options),
      );
    await expect(run([])).rejects.toThrow(`${EXTERNAL_APP.topic} is unticked`);
    const byId = { ...SELECTION_WITH_DELETED, transactionalIds: [EXTERNAL_APP.transactionalId] };
    await expect(
      other.sim.settle(exportSource(other.sim.lab, { data: path }, byId, options)),
    ).rejects.toThrow('is unticked');
    await expect(run([EXTERNAL_APP.topic])).resolves.toMatchObject({ path: out });
  },
);

test('keeps the new name of a run that goes on after a cancelled reset', async () => {
  const driver = await start();
  await driver.user.runExternalApp();
  await driver.sim.settle(requireNonNull(driver.sim.lab.savedRuns, 'the saved runs').saveBeforeReset());
  const { path } = requireNonNull((await list(driver)).runs[0], 'a saved run');
  await driver.calls['snapshots.renameSavedRun']({ path, title: 'Orders' });
  await visit(driver);
  expect(await listTitles(driver)).toEqual(['Orders']);
});

test('offers and deletes only the notes that no lab and no saved run has', async () => {
  const driver = new ReplayLab(await SimLab.start(1, { directory: `${createTestDirectory()}/data` }));
  const save = (key: string, ...notes: Note[]) =>
    driver.calls['snapshots.saveDraft']({
      key,
      title: '',
      description: '',
      notes,
      editedAtMs: 1,
      isExported: false,
    });
  const noteVisit = (text: string) =>
    save(toVisitDraftKey('lab', driver.sim.lab.startedAtMs), { seq: driver.sim.lab.history.last, text });
  const listLeftovers = async () =>
    (await driver.calls['snapshots.listLeftovers'](null)).flatMap(({ notes }) =>
      notes.map(({ text }) => text),
    );
  const record = { topic: 'orders', partition: 0, offset: 0 };
  await noteVisit('In the saved run');
  const { path, savedAtMs, sizeBytes } = await visit(driver);
  await save(toArchiveDraftKey(savedAtMs, sizeBytes), { seq: 1, text: 'Added to the saved run' });
  const topics = await driver.calls['snapshots.listNoteTopics'](null);
  await save(topics.find(({ topic }) => topic === 'orders')?.key ?? '', {
    ...record,
    text: 'On a live record',
  });
  await save('/var/lib/kafka', { ...record, text: 'In a closed directory' });
  await driver.relaunch(3, 1_000);
  await noteVisit('In the live lab');
  expect(await listLeftovers()).toEqual(['In a closed directory']);

  const drafts = await driver.calls['snapshots.listDrafts'](null);
  for (const { key } of drafts) await driver.calls['snapshots.deleteDraft']({ key });
  expect(await driver.calls['snapshots.listDrafts'](null)).toEqual(
    drafts.filter(({ key }) => key !== '/var/lib/kafka'),
  );
  await driver.calls['snapshots.deleteSavedRun']({ path });
  expect(await listLeftovers()).toEqual(['Added to the saved run', 'In the saved run']);
});

test('keeps a note whose events the lab no longer has', async () => {
  const driver = await start();
  const { lab } = driver.sim;
  await driver.sim.settle(lab.createTopic(USED_TOPIC, 3));
  const producer = await driver.user.startProducer();
  const notes = [{ seq: lab.history.last, text: 'A is ready' }];
  await driver.user.commitRoutinely(producer, 2);
  lab.history.trim(lab.history.last - 1);
  const key = toVisitDraftKey('lab', lab.startedAtMs);
  await driver.calls['snapshots.saveDraft']({
    key,
    title: '',
    description: '',
    notes,
    editedAtMs: 1,
    isExported: false,
  });
  const { path } = await visit(driver);
  expect((await driver.read(await driver.open(path))).notes).toEqual([{ ...notes[0], isStepLost: true }]);
});

test.each([
  ['the largest run', [0.3, 0.1, 0.2, 0.5], [3]],
  ['no small run for the sake of protected ones', [0.6, 0.001, 0.2, 0.6], [3]],
  ['as many runs as necessary', [0.4, 0.25, 0.3, 0.5], [3, 2]],
])('at the limit, deletes %s, but neither the titled nor the latest one', async (_, shares, removed) => {
  const driver = await start();
  const { disk } = driver.sim.lab.platform;
  const stat = disk.stat.bind(disk);
  vi.spyOn(disk, 'stat').mockImplementation((path, options) => {
    const [real, share] = [stat(path, options), shares[Number(/run-(\d)\.fence$/.exec(path)?.[1]) - 1]];
    return real && share && path.includes(basename(driver.sim.lab.directory))
      ? { ...real, size: Math.round(share * SAVED_BYTES_MAX) }
      : real;
  });
  await setTitle(driver, 'Homework');
  for (const _ of shares) await visit(driver);
  const { runs, notices } = await list(driver);
  const toName = (number: number) => `fencepost-run-${number}.fence`;
  expect(runs.map(({ path }) => basename(path))).toEqual(
    [4, 3, 2, 1].filter((each) => !removed.includes(each)).map(toName),
  );
  expect(notices).toMatchObject(
    removed.map((number) => ({ kind: 'removed', run: { path: expect.stringContaining(toName(number)) } })),
  );
});

test('keeps the title of a visit without steps with that visit', async () => {
  const driver = await start();
  const first = await visit(driver);
  await setTitle(driver, 'Exercise 1');
  await driver.relaunch(1, 1_000);
  expect((await list(driver)).lastVisit).toEqual(first);
  await visit(driver);
  expect((await list(driver)).runs.map(({ name }) => name.title)).toEqual(['', 'Exercise 1', '']);
});

test('exports the logs of a crashed broker whose indexes were not flushed', async () => {
  const { driver, sim, calls, launch } = await startProgramLab();
  const producer = await launch().openTransaction();
  for (let count = 0; count < 9; count++)
    await sim.settle(producer.send({ topic: 'pay', partition: 0, value: randomBytes(5_000) }));
  for (const call of ['broker.crash', 'broker.start'] as const) {
    await sim.settle(Promise.resolve(calls[call](null)));
    const { partitions, checks, archiveId } = await calls['snapshots.open']({
      path: await driver.export(),
      upload: null,
    });
    expect(partitions.find(({ topic }) => topic === 'pay')).toMatchObject({ verdicts: { open: 10 } });
    expect(checks.filter(({ outcome }) => outcome === 'bad')).toEqual([]);
    expect(await calls['snapshots.planCopy']({ source: archiveId })).toMatchObject({ topics: ['pay'] });
  }
});

test('saves a program’s records in the topic of a demo that was not started', async () => {
  const { driver, sim, launch } = await startProgramLab();
  await sim.settle(sim.lab.demo.reset());
  await launch().openTransaction('till', 'demo-orders');
  await sim.startAfresh(await sim.startAfresh());
  expect((await list(driver)).runs.flatMap(({ topics }) => topics.names)).toContain('demo-orders');
});

test('keeps a notice until a window has received it', async () => {
  const driver = await start();
  await driver.user.runExternalApp();
  await driver.sim.settle(driver.sim.lab.stop());
  await driver.relaunch();
  await driver.relaunch();
  expect((await list(driver)).notices).toEqual([{ kind: 'notSaved' }]);
  await driver.relaunch();
  expect((await list(driver)).notices).toEqual([]);
});

test('saves a large log with the visit that wrote it, and again only before it is deleted', async () => {
  const driver = await start();
  expect((await visit(driver, 'load', 5)).omittedLogs.names).toEqual([]);
  const later = await visit(driver);
  expect(later.omittedLogs.names).toEqual(['load']);
  const saved = await driver.open(later.path);
  const listOmitted = async (topics: string[]) => {
    const { checks } = await driver.calls['snapshots.open']({
      path: await driver.export({ ...saved, topics }),
      upload: null,
    });
    return checks.flatMap(({ check, params }) => (check === 'logOmitted' ? params['topic'] : []));
  };
  expect([await listOmitted([]), await listOmitted(['orders'])]).toEqual([['load'], []]);
  await driver.sim.startAfresh(await driver.sim.startAfresh());
  expect((await list(driver)).runs).toMatchObject([{ omittedLogs: { names: [] } }, later, {}]);
});

test('deletes only saved runs, and saves their logs again before starting afresh', async () => {
  const driver = await start();
  const { path } = await visit(driver);
  const exported = await driver.export(await driver.open(path));
  for (const each of [path, exported]) await driver.calls['snapshots.deleteSavedRun']({ path: each });
  expect([path, exported].map(fs.existsSync)).toEqual([false, true]);
  expect(driver.sim.lab.opened.list()).toEqual([]);
  await driver.sim.startAfresh(await driver.sim.startAfresh());
  expect((await list(driver)).runs).toMatchObject([{ topics: { names: ['orders'] } }]);
});

test('lists the same runs after their cache is corrupted', async () => {
  const driver = await start();
  await visit(driver);
  const before = await list(driver);
  fs.writeFileSync(`${driver.sim.lab.directory}/fencepost-runs.json`, '{"summaries":{"a":1}}');
  await driver.relaunch();
  expect(await list(driver)).toEqual(before);
});

test('saves the rejection of a program that sends no client.id', async () => {
  const driver = await start();
  const { lab } = driver.sim;
  await driver.sim.settle(lab.createTopic('orders', 1));
  const client = new TestClient(
    await driver.sim.settle(lab.platform.network.connect('127.0.0.1', lab.cluster.port)),
    '',
  );
  for (const epoch of [1, 0]) {
    const topicData = [
      {
        name: 'orders',
        partitionData: [
          {
            index: 0,
            records: buildValueBatch(['v'], { producerId: 7, producerEpoch: epoch, baseSequence: 0 }),
          },
        ],
      },
    ];
    await driver.sim.settle(
      client.request(Produce, 7, { transactionalId: null, acks: 1, timeoutMs: 1_000, topicData }),
    );
  }
  await driver.relaunch();
  expect((await list(driver)).runs).toHaveLength(1);
});

test('saves and exports a run of which no log fits', async () => {
  const driver = await start();
  const { path, omittedLogs } = await visit(driver, 'load', 34);
  expect(omittedLogs.names).toEqual(['load']);
  const saved = await driver.open(path);
  for (const source of [saved, await driver.open(await driver.export({ ...saved, parts: ['timeline'] }))]) {
    expect((await driver.read(await driver.open(await driver.export(source)))).steps).not.toEqual([]);
    expect(fs.readFileSync(await driver.export({ ...source, format: 'html' })).includes('"load-0"')).toBe(
      true,
    );
  }
});

test('limits the logs of a saved demo, and leaves a program’s records in the lab', async () => {
  const driver = await start();
  await driver.user.playDemo('kill');
  await driver.user.runExternalApp();
  await visit(driver, 'demo-orders', 34);
  const omissions = (await list(driver)).runs.map(({ name, omittedLogs }) => [
    name.ending,
    omittedLogs.names,
  ]);
  expect(Object.fromEntries(omissions)).toEqual({ recovered: ['demo-orders'], null: [] });
  expect(driver.sim.lab.topicNames()).toContain('demo-orders');
});

test('exports every step of one topic from a saved run that has too many steps', async () => {
  const { driver, launch } = await startProgramLab();
  const readSteps = async (source = {}) =>
    (await driver.read(await driver.open(await driver.export({ ...source, topics: ['pay'] })))).steps.map(
      ({ en }) => en.headline,
    );
  for (const _ of [1, 2]) await launch().openTransaction();
  const before = await readSteps();
  const busy = await driver.user.startProducer();
  for (let count = 0; count < 110; count++) await driver.user.killAndRestart(busy);
  await driver.relaunch();
  const saved = await driver.open((await list(driver)).lastVisit?.path ?? '');
  expect((await driver.read(saved)).steps).toHaveLength(STORY_LIMITS.steps);
  expect(await readSteps(saved)).toEqual(expect.arrayContaining(before));
});
