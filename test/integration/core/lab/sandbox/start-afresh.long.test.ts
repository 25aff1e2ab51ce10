/** Starting afresh deletes nothing that was neither saved nor confirmed. */

import { expect, test, vi } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { SAVED_LOG_BYTES_MAX } from '#core/lab/sandbox/disk-limits.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import { failSavingRuns } from '../../../../support/lab/fail-saving-runs.ts';
import { EXTERNAL_APP, USED_TOPIC } from '../../../../support/lab/lab-user.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';

const listSaved = async ({ calls }: ReplayLab) => calls['snapshots.listSavedRuns'](null);
const commit = async ({ user }: ReplayLab) => user.commitRoutinely(await user.startProducer(), 1);
const connect = ({ sim: { lab } }: ReplayLab, config = {}) =>
  new KafkaProducer({
    platform: lab.platform,
    config: { 'bootstrap.servers': lab.cluster.bootstrap, ...config },
  });

async function start(brokerCount: BrokerCount = 1): Promise<ReplayLab> {
  const driver = new ReplayLab(await SimLab.start(brokerCount));
  await commit(driver);
  return driver;
}

async function writeExternally(driver: ReplayLab): Promise<void> {
  const producer = connect(driver);
  await producer.send({ topic: USED_TOPIC, key: null, value: 'theirs' });
  await producer.close();
}

async function readRecords({ calls }: ReplayLab, ref: { source?: string } = {}) {
  const { value } = await calls['lanes.list']({ ...ref, topics: [USED_TOPIC], recordsMax: 100 });
  return value.map(({ batches }) => batches.flatMap(({ records }) => records.map((record) => record.value)));
}

async function openLatest(driver: ReplayLab) {
  return driver.open(requireNonNull((await listSaved(driver)).runs[0], 'a saved run').path);
}

/** Checks that exactly these losses are reported, that nothing is deleted until all are confirmed, and that the lab is then empty. */
async function expectConfirmation(driver: ReplayLab, expected: readonly string[]): Promise<void> {
  const { sim } = driver;
  const readState = async () => [
    sim.lab.topicNames(),
    sim.lab.processes.all().length,
    await listSaved(driver),
  ];
  const before = await readState();
  const losses = await sim.startAfresh();
  expect(losses.map(({ kind, name }) => `${kind} ${name}`.trim())).toEqual(expected);
  if (losses.length > 1) expect(await sim.startAfresh(losses.slice(1))).toEqual(losses);
  expect(await readState()).toEqual(before);
  expect(await sim.startAfresh(losses)).toEqual([]);
  expect(sim.lab.topicNames()).toEqual([]);
}

test.each(['starting afresh', 'a reset'])('begins as on the first launch after %s', async (way) => {
  const driver = await start();
  const { sim, calls } = driver;
  const first = await readRecords(driver);
  if (way === 'a reset') await sim.settle(sim.lab.reset({ includeProgress: false }));
  else expect(await sim.startAfresh()).toEqual([]);
  expect(await calls['story.headline']({})).toEqual({ moment: null, condition: null });
  expect(await calls['source.describe']({})).toMatchObject({ isTruncated: false });
  await commit(driver);
  expect(sim.lab.processes.all().map(({ label }) => label)).toEqual(['A']);
  expect(await readRecords(driver)).toEqual(first);
});

test.each([1, 3] as const)(
  'saves the logs of %i crashed brokers, and no run of an empty lab',
  async (count) => {
    const driver = await start(count);
    const { sim } = driver;
    await sim.settle(sleep(sim.lab.clock, 1_000));
    const records = await readRecords(driver);
    await sim.settle(Promise.resolve(driver.calls['broker.crash'](null)));
    expect([await sim.startAfresh(), await sim.startAfresh()]).toEqual([[], []]);
    await driver.relaunch();
    expect(await listSaved(driver)).toMatchObject({ runs: [{}], lastVisit: null, notices: [] });
    expect(await readRecords(driver, await openLatest(driver))).toEqual(records);
  },
);

test('saves the logs of a visit that was killed, and does not take an older run for it', async () => {
  const driver = await start();
  const { sim } = driver;
  await driver.relaunch();
  await commit(driver);
  await sim.settle(sim.lab.stop());
  await driver.relaunch();
  await driver.relaunch();
  expect(await listSaved(driver)).toMatchObject({ runs: [{}], lastVisit: null });
  const records = await readRecords(driver);
  expect(await sim.startAfresh()).toEqual([]);
  expect(await readRecords(driver, await openLatest(driver))).toEqual(records);
});

test('asks about what external programs wrote in an earlier launch', async () => {
  const driver = await start();
  await driver.user.runExternalApp();
  await driver.sim.settle(writeExternally(driver));
  await driver.relaunch();
  const { topic, transactionalId } = EXTERNAL_APP;
  await expectConfirmation(driver, [
    `external ${USED_TOPIC}`,
    `external ${topic}`,
    `transactionalId ${transactionalId}`,
  ]);
});

test('asks about the offsets that an external program committed for a topic of the sandbox', async () => {
  const driver = await start();
  const { sim } = driver;
  const producer = connect(driver, { 'transactional.id': 'theirs' });
  const group = { groupId: 'theirs', generationId: -1, memberId: '', groupInstanceId: null };
  await sim.settle(producer.initTransactions());
  producer.beginTransaction();
  await sim.settle(
    producer.sendOffsetsToTransaction([{ topic: USED_TOPIC, partition: 0, offset: 1 }], group),
  );
  await sim.settle(producer.commitTransaction().then(() => producer.close()));
  await expectConfirmation(driver, [`external ${USED_TOPIC}`, 'transactionalId theirs']);
});

test('keeps a record that a program writes between the save and the deletion', async () => {
  const driver = await start();
  const { lab } = driver.sim;
  const clearAll = lab.workspaces.clearAll.bind(lab.workspaces);
  vi.spyOn(lab.workspaces, 'clearAll').mockImplementationOnce((check) =>
    writeExternally(driver).then(() => clearAll(check)),
  );
  expect(await driver.sim.startAfresh()).toEqual([{ kind: 'external', name: USED_TOPIC }]);
  expect((await readRecords(driver)).flat()).toContain('theirs');
});

test('saves every record of a producer that is auto-sending', async () => {
  const driver = await start();
  const { sim } = driver;
  let written = (await readRecords(driver)).flat().length;
  sim.lab.bus.subscribe(({ type, data }) => {
    if (type === 'log.appended' && data.topic === USED_TOPIC && data.marker === '')
      written += data.recordCount;
  });
  sim.lab.processes.get('A').setAuto({ transactionsPerSecond: 100 });
  await sim.settle(sleep(sim.lab.clock, 100));
  expect(await sim.startAfresh()).toEqual([]);
  expect((await readRecords(driver, await openLatest(driver))).flat()).toHaveLength(written);
});

test('asks about logs that are too large to save', async () => {
  const driver = await start();
  const { sim } = driver;
  const producer = connect(driver, { 'client.id': sim.lab.workspaces.registerClient('load') });
  const value = Buffer.alloc(1_000_000);
  for (let bytes = 0; bytes <= SAVED_LOG_BYTES_MAX; bytes += value.length)
    await sim.settle(producer.send({ topic: USED_TOPIC, partition: 0, key: null, value }));
  await sim.settle(producer.close());
  await expectConfirmation(driver, [`topic ${USED_TOPIC}`]);
});

test('asks if the disk has no room for the run', async () => {
  const driver = await start();
  failSavingRuns(driver.sim.lab.platform.disk);
  await expectConfirmation(driver, [`topic ${USED_TOPIC}`, 'run']);
});

test.each(['external', 'demo', 'run'])(
  'leaves the broker down and auto-send on while it asks about: %s',
  async (kind) => {
    const driver = await start();
    const { sim } = driver;
    const { demo, platform, processes, cluster } = sim.lab;
    if (kind === 'external') await driver.user.runExternalApp();
    else if (kind === 'demo') await sim.settle(demo.act({ kind: 'start', producer: 'A' }));
    else failSavingRuns(platform.disk);
    processes.get('A').setAuto({ transactionsPerSecond: 1 });
    await sim.settle(Promise.resolve(driver.calls['broker.crash'](null)));
    expect((await sim.startAfresh()).map((loss) => loss.kind)).toContain(kind);
    expect([cluster.control?.state(), processes.get('A').settings.transactionsPerSecond]).toEqual([
      'crashed',
      1,
    ]);
    expect((await listSaved(driver)).runs).toEqual([]);
  },
);

test('keeps a lesson, saves a finished demo and asks about an unfinished one', async () => {
  const driver = await start();
  const { sim } = driver;
  const { source } = await sim.runLesson('duplicates');
  await driver.user.playDemo('kill');
  expect(await sim.startAfresh()).toEqual([]);
  expect(await listSaved(driver)).toMatchObject({ runs: [{}, {}] });
  expect(sim.lab.lessons.findRecording(source)).toBeDefined();
  await sim.settle(sim.lab.demo.act({ kind: 'start', producer: 'A' }));
  await expectConfirmation(driver, ['demo']);
});

test.each([1, 3] as const)('ends stepping while markers wait on %i brokers', async (brokers) => {
  const lab = await StepLab.start({ brokers });
  await lab.send();
  await lab.deliverAll();
  await lab.press('producers.commit', { process: 'A' });
  await lab.deliverAll('WriteTxnMarkers request');
  await lab.press('producers.pause', { process: 'A' });
  expect(await lab.sim.startAfresh()).toEqual([]);
  await lab.think(5_000);
  expect(await lab.calls['story.headline']({})).toEqual({ moment: null, condition: null });
  await commit(new ReplayLab(lab.sim));
  expect((await lab.readLogs()).reads[0]).toBe('p-1');
});
