/** A client's card outlives its topic and its records, so an export judges its settings by the topics that they were made for. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { BrokerCluster } from '#core/broker/broker-cluster.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { createTopic } from '#core/lab/clients/lab-clients.ts';
import { sendRawRequest } from '#core/lab/runs/scenarios/raw-request.ts';
import { DEFAULT_TEMPLATE } from '#core/lab-api/record-template.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { DeleteRecords } from '#core/protocol/messages/21-delete-records.ts';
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
  await lab.press('producers.setRecords', { process: id, records: { template }, perSecond: 2 });
  await lab.press('producers.startAuto', { process: id });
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

/** Returns the offsets at which the partitions of the topic end. */
function listEnds({ sim }: ReplayLab): readonly number[] {
  return sim.lab.cluster.metadata.partitions('pay').map(({ highWatermark }) => highWatermark);
}

/** Quits the lab, empties the topic through brokers that run without a lab, as `fencepost broker` does, and starts the lab again. */
async function deleteRecordsWhileClosed(driver: ReplayLab): Promise<void> {
  const { sim } = driver;
  const { platform, directory, brokerCount } = sim.lab;
  const partitions = listEnds(driver).map((offset, partitionIndex) => ({ partitionIndex, offset }));
  const body = { topics: [{ name: 'pay', partitions }], timeoutMs: 1_000 };
  await sim.settle(sim.lab.stop());
  const bus = new EventBus(platform.clock);
  const options = { platform, bus, directory, brokerCount, port: 9092, config: {} };
  const cluster = await sim.settle(BrokerCluster.start(options));
  for (const index of cluster.nodes.keys()) {
    const request = { api: DeleteRecords, version: 2, body, port: options.port + index, clientId: 'admin' };
    await sim.settle(sendRawRequest(platform, request));
  }
  await sim.settle(cluster.close());
  await driver.relaunch();
}

/** Returns the marks in the timeline of an export. It includes unsent records, because a later visit has no step that sends the pattern. */
async function findMarks(driver: ReplayLab, input: Parameters<ReplayLab['export']>[0] = {}) {
  const entries = await readEntries(
    await driver.export({ includesDeleted: false, unsentRecords: 'final', ...input }),
  );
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
  await expectOnRequest(await driver.open(await driver.export({ unsentRecords: 'final' })));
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
    // Sending the old pattern would put its value into the new log.
    await lab.press('producers.setRecords', { process, records: { template: DEFAULT_TEMPLATE } });
    await lab.press('producers.send', { process });
    await expectMarks(driver, ['MARK-old-card']);
  },
);

test('keeps a template that was set for a deleted topic, and so created the next one', async () => {
  const { driver, process } = await startWithCard();
  const lab = new StepLab(driver.sim);
  await lab.press('producers.restart', { process });
  await deleteTopic(driver);
  const template = { key: null, value: 'MARK-new-value', headers: [] };
  await lab.press('producers.setRecords', { process, records: { template }, perSecond: 2 });
  await lab.press('producers.startAuto', { process });
  await driver.sim.waitFor(() => expect(listEnds(driver).some((end) => end > 0)).toBe(true));
  await lab.press('producers.stopAuto', { process });
  await expectMarks(driver, ['MARK-new-value', 'MARK-old-card']);
});

test('omits the template of an old card whose transactional ID is in use again', async () => {
  const { driver } = await startWithCard({ transactionalId: 'till' });
  await deleteTopic(driver);
  await addCard(driver, 'new', { transactionalId: 'till' });
  await expectMarks(driver, [...NEW, 'MARK-old-card']);
});

test('omits the template of deleted records, but not one that was set afterwards', async () => {
  const { driver } = await startWithCard();
  await driver.sim.settle(deleteRecords(driver.sim.lab, 'pay', listEnds(driver)));
  await addCard(driver, 'new');
  await expectMarks(driver, [...NEW, 'MARK-old-card']);
});

test.each([1, 3] as const)(
  'omits the template and the notes of records that were deleted on %i brokers while the lab was closed',
  async (brokerCount) => {
    const driver = new ReplayLab(await SimLab.start(brokerCount));
    await addCard(driver, 'old');
    const partition = listEnds(driver).findIndex((end) => end > 0);
    const notes = [{ topic: 'pay', partition, offset: 0, text: 'MARK-note' }];
    const hasNote = async (fromMs: number | null = null) => {
      const path = await driver.export({ fromMs, story: { title: '', description: '', notes } });
      return Buffer.concat([...(await readEntries(path)).values()]).includes('MARK-note');
    };
    expect(await hasNote()).toBe(true);
    await deleteRecordsWhileClosed(driver);
    expect([await hasNote(), await hasNote(driver.sim.lab.clock.nowMs() + 1_000)]).toEqual([false, false]);
    await addCard(driver, 'new');
    await expectMarks(driver, [...NEW, 'MARK-old-card']);
    await deleteRecordsWhileClosed(driver);
    expect(await findMarks(driver)).toEqual(['MARK-new-card', 'MARK-old-card']);
  },
);

test('keeps the template of records that retention removed', async () => {
  const driver = new ReplayLab(await SimLab.start(1));
  const { sim } = driver;
  await sim.settle(createTopic(sim.lab, 'pay', 1, { 'retention.ms': '1000' }));
  await addCard(driver, 'old');
  await driver.relaunch(1, 600_000);
  await sim.waitFor(() =>
    expect(sim.lab.cluster.metadata.partitions('pay')[0]?.logStartOffset).toBeGreaterThan(0),
  );
  await expectMarks(driver, OLD);
});

test('omits the template of deleted records after a Configure dialog that was opened before', async () => {
  const { driver, process } = await startWithCard();
  const { settings } = driver.sim.lab.processes.get(process);
  await driver.sim.settle(deleteRecords(driver.sim.lab, 'pay', listEnds(driver)));
  await new StepLab(driver.sim).press('producers.configure', { process, settings });
  await expectMarks(driver, ['MARK-old-card']);
});

test('omits the template of records that were deleted from a topic of version 0.9.0', async () => {
  const driver = new ReplayLab(await SimLab.start(1));
  const { sim } = driver;
  await sim.settle(sim.lab.createTopic('pay', 1).then(() => sim.lab.stop()));
  const path = join(sim.lab.directory, 'fencepost.json');
  writeFileSync(path, readFileSync(path, 'utf8').replaceAll(/"createdAtMs":\d+,/g, ''));
  await driver.relaunch();
  await addCard(driver, 'old');
  await sim.settle(deleteRecords(sim.lab, 'pay', listEnds(driver)));
  await addCard(driver, 'new');
  await expectMarks(driver, [...NEW, 'MARK-old-card']);
});

test('omits a card that version 0.9.0 stored for a deleted topic', async () => {
  const { driver } = await startWithCard();
  await deleteTopic(driver);
  await driver.sim.settle(driver.sim.lab.stop());
  const path = join(driver.sim.lab.directory, 'fencepost-clients.json');
  const omitOrigins = (key: string, value: unknown) =>
    /^(launchTopics|recordTopics)$/.test(key) ? undefined : value;
  writeFileSync(path, JSON.stringify(JSON.parse(readFileSync(path, 'utf8'), omitOrigins)));
  await driver.relaunch();
  await expectMarks(driver, []);
});
