/** A client's card outlives its topic and its records, so an export judges its settings by the topics that they were made for. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { deleteRecords } from '../../../../support/lab/delete-records.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { readEntries } from '../../../../support/snapshot/edit-archive.ts';

const OLD = ['MARK-old-card', 'MARK-old-value'];
const NEW = ['MARK-new-card', 'MARK-new-value'];

/** Adds a card that has sent its own template in auto mode, and stops it. Returns its process ID. */
async function addCard(driver: ReplayLab, age: 'old' | 'new', changes: Partial<ProducerSettings> = {}) {
  const lab = new StepLab(driver.sim);
  const settings = {
    ...DEFAULT_SETTINGS,
    name: `MARK-${age}-card`,
    transactionalId: null,
    topic: 'pay',
    ...changes,
  };
  const { id } = await driver.sim.settle(Promise.resolve(driver.calls['producers.start'](settings)));
  const template = { key: 'order-{n}', value: `MARK-${age}-value`, headers: [] };
  await lab.press('producers.startAuto', { process: id, count: 1, template, perSecond: 2 });
  await lab.think(2_000);
  await lab.press('producers.stopAuto', { process: id });
  await lab.press('producers.kill', { process: id });
  return id;
}

async function startWithCard(changes?: Partial<ProducerSettings>) {
  const driver = new ReplayLab(await SimLab.start(1));
  await driver.sim.settle(driver.sim.lab.createTopic('news', 1));
  return { driver, process: await addCard(driver, 'old', changes) };
}

/** Deletes the topic as an admin client does, which leaves its cards. */
async function deleteTopic({ sim }: ReplayLab): Promise<void> {
  await sim.settle(sim.lab.cluster.admin.deleteTopics(['pay']));
  await new StepLab(sim).think(10);
}

/** Returns the marks in the timeline of an export. */
async function findMarks(driver: ReplayLab, input: Parameters<ReplayLab['export']>[0] = {}) {
  const entries = await readEntries(await driver.export({ includesDeleted: false, ...input }));
  return [...new Set(String(entries.get('timeline.ndjson')).match(/MARK-\w+-(card|value)/g))].sort();
}

/** Expects the same marks now and after each of two restarts. */
async function expectMarks(driver: ReplayLab, marks: readonly string[]): Promise<void> {
  expect(await findMarks(driver)).toEqual(marks);
  for (const visit of [2, 3]) {
    await driver.relaunch();
    expect(await findMarks(driver), `visit ${visit}`).toEqual(marks);
  }
}

test.each([[[]], [NEW]])('has only the cards of the next topic of a name: %j', async (marks) => {
  const { driver } = await startWithCard();
  await deleteTopic(driver);
  if (marks.length > 0) await addCard(driver, 'new');
  await expectMarks(driver, marks);
  const expectOnRequest = async (source: ReplayLab['live']) => {
    expect(await findMarks(driver, source)).toEqual(marks);
    expect(await findMarks(driver, { ...source, includesDeleted: true })).toEqual([...marks, ...OLD]);
  };
  await expectOnRequest(await driver.open(await driver.export()));
  await new StepLab(driver.sim).press('producers.start', { ...DEFAULT_SETTINGS, topic: 'news' });
  await driver.relaunch();
  const { lastVisit } = await driver.calls['snapshots.listSavedRuns'](null);
  await expectOnRequest(await driver.open(requireNonNull(lastVisit, 'a saved run').path));
});

test.each(['pay', 'news'])(
  'keeps a card that moves on to the topic %s, but not its template',
  async (topic) => {
    const { driver, process } = await startWithCard();
    const lab = new StepLab(driver.sim);
    await deleteTopic(driver);
    const { settings } = driver.sim.lab.processes.get(process);
    await lab.press('producers.configure', { process, settings: { ...settings, topic } });
    await lab.press('producers.send', { process, count: 1 });
    await expectMarks(driver, ['MARK-old-card']);
  },
);

test('omits the template of an old card whose transactional ID is in use again', async () => {
  const { driver } = await startWithCard({ transactionalId: 'till' });
  await deleteTopic(driver);
  await addCard(driver, 'new', { transactionalId: 'till' });
  await expectMarks(driver, [...NEW, 'MARK-old-card']);
});

test('omits the template of deleted records, but not one that was set afterwards', async () => {
  const { driver } = await startWithCard();
  const ends = driver.sim.lab.cluster.metadata.partitions('pay').map(({ highWatermark }) => highWatermark);
  await driver.sim.settle(deleteRecords(driver.sim.lab, 'pay', ends));
  await addCard(driver, 'new');
  await expectMarks(driver, [...NEW, 'MARK-old-card']);
});

test('omits a card that version 0.9.0 stored for a deleted topic', async () => {
  const { driver } = await startWithCard();
  await deleteTopic(driver);
  await driver.sim.settle(driver.sim.lab.stop());
  const path = join(driver.sim.lab.directory, 'fencepost-clients.json');
  const omitOrigins = (key: string, value: unknown) =>
    /^(launchTopics|templateTopic)$/.test(key) ? undefined : value;
  writeFileSync(path, JSON.stringify(JSON.parse(readFileSync(path, 'utf8'), omitOrigins)));
  await driver.relaunch();
  await expectMarks(driver, []);
});
