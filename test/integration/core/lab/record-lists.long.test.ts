/** The records of a producer: a pattern or a list that the lab keeps. */
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { expect, onTestFinished, test, vi } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import { createDiskError } from '#core/base/disk-error.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { startLab } from '#core/host/start-lab.ts';
import { decodeData } from '#core/lab/clients/producers/producer-plan.ts';
import type { Lab } from '#core/lab/lab.ts';
import { LabClient } from '#core/lab-api/client.ts';
import { readRecords } from '#core/lab-api/records/read-records.ts';
import { LIST_BYTES_MAX, LIST_RECORDS_MAX, type ListRecord } from '#core/lab-api/records/record-list.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { DEFAULT_SETTINGS } from '../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { deleteRecords } from '../../../support/lab/delete-records.ts';
import { EVERYTHING, ReplayLab } from '../../../support/lab/replay-lab.ts';
import { type Call, setList } from '../../../support/lab/set-list.ts';
import { startShop } from '../../../support/lab/shop-lab.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../support/lab/step-lab.ts';
import { createTransportPair } from '../../../support/lab/transport-pair.ts';
import { readEntries, setLines, writeEntries } from '../../../support/snapshot/edit-archive.ts';
import { runCli } from '../../../support/system/cli.ts';
import { copyRecursively, createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

const WAIT = { timeout: 60_000 };
const A = { process: 'A' };
const B = { process: 'B' };
const SHOP = { ...DEFAULT_SETTINGS, transactionalId: 'shop' };
const ORDERS: readonly ListRecord[] = Array.from({ length: 20 }, (_, index) => ({
  key: `ORD-${1001 + index}`,
  value: `{"orderId":"ORD-${1001 + index}","customer":"김서연","amount":${500 * index}}`,
  headers: [],
}));
/** Every second order is for another topic. */
const MIXED = ORDERS.slice(0, 6).map((order, index) =>
  index % 2 === 0 ? order : { ...order, topic: 'audit' },
);

function createFolder(): string {
  const folder = createTestDirectory();
  onTestFinished(() => removeRecursively(folder));
  return folder;
}

/** Starts a lab with real processes, behind the transport of a window. */
async function connect(data: string) {
  const running = await startLab({ port: 0, data });
  onTestFinished(running.stop);
  const [windowEnd, labEnd] = createTransportPair();
  running.serveWindow(labEnd);
  const client = new LabClient(windowEnd);
  const call: Call = (name, input) => client.call(name, input);
  const waitUntilReady = (id: string) =>
    vi.waitFor(async () => {
      const { value } = await call('producers.list', {});
      expect(value.find((each) => each.id === id)?.availableCommands).toContain('send');
    }, WAIT);
  const expectNext = (...labels: string[]) => expect.poll(() => listNext(call), WAIT).toEqual(labels);
  const continueFrom = async (path: string) => {
    const { archiveId: source } = await call('snapshots.open', { path, upload: null });
    await call('snapshots.startCopy', { source });
  };
  return { running, call, waitUntilReady, expectNext, continueFrom };
}

/** Starts producer A with a list, on simulated time. */
async function startWith(
  records: readonly ListRecord[],
  settings: ProducerSettings = SHOP,
  savesInBackground = false,
) {
  const driver = new ReplayLab(await SimLab.start(1, { savesInBackground }));
  const { sim, call } = driver;
  await new StepLab(sim).press('producers.start', settings);
  await setList(call, 'A', records);
  const press: StepLab['press'] = (name, input) => new StepLab(sim).press(name, input);
  const read = (topic = 'payments') => sim.settle(readCommitted(sim.lab, topic));
  const readKeys = async (topic?: string) => (await read(topic)).map(({ key }) => String(key)).sort();
  return { driver, sim, call, press, read, readKeys };
}

async function listNext(call: Call): Promise<string[]> {
  const { value } = await call('producers.list', {});
  return value.map(({ list }) => (list?.isAtEnd ? 'end' : String(list?.nextLabel)));
}

async function readCommitted({ platform, cluster }: Lab, topic: string) {
  const config = {
    'bootstrap.servers': cluster.bootstrap,
    'isolation.level': 'read_committed',
    'auto.offset.reset': 'earliest',
  };
  const consumer = new KafkaConsumer({ platform, config });
  const logs = cluster.metadata.partitions(topic);
  consumer.assign(logs.map(({ topicPartition }) => topicPartition));
  const records = [];
  for (const { topicPartition, lastStableOffset } of logs)
    while ((await consumer.position(topicPartition)) < lastStableOffset)
      records.push(...(await consumer.poll(100)));
  await consumer.close();
  return records;
}

function listFiles(directory: string): string[] {
  return readdirSync(directory).filter((name) => name.startsWith('fencepost-records'));
}

async function readExportedKeys(path: string): Promise<(string | null)[]> {
  const lists = [...(await readEntries(path))].filter(([name]) => name.startsWith('records/'));
  return lists.flatMap(([, bytes]) =>
    String(bytes)
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line)?.key ?? null),
  );
}

async function findMarks(path: string): Promise<string[]> {
  const text = String(Buffer.concat([...(await readEntries(path)).values()]));
  return [...new Set(text.match(/MARK-[a-z]+/g))].sort();
}

test('does not send a record that was deleted while its auto-send was paused', async () => {
  const { running, call, waitUntilReady } = await connect(createFolder());
  const orders = Array.from({ length: 2000 }, (_, n) => ({ key: `ORD-${n}`, value: 'paid', headers: [] }));
  await call('producers.start', { ...SHOP, transactionalId: null });
  await waitUntilReady('A');
  await setList(call, 'A', orders);
  await call('producers.setRecords', { ...A, perSecond: 5 });
  await call('producers.startAuto', A);
  const producer = running.lab.processes.get('A');
  await vi.waitUntil(() => producer.listPosition > 0 && !producer.isBusy, WAIT);
  await call('producers.pause', A);
  const position = producer.listPosition;
  const edited = orders.toSpliced(position, 1).slice(0, position + 2);
  await setList(call, 'A', edited, { position });
  // The next send must be overdue.
  await sleep(running.lab.clock, 250);
  await call('producers.resume', A);
  await vi.waitUntil(() => producer.settings.transactionsPerSecond === 0 && !producer.isBusy, WAIT);
  const sent = await readCommitted(running.lab, 'payments');
  expect(sent.map(({ key }) => String(key)).sort()).toEqual(edited.map(({ key }) => key).sort());
});

test('has the right next order after a second instance, a restart and in another lab', async () => {
  const folder = createFolder();
  const first = await connect(join(folder, 'mine'));
  await first.call('producers.start', SHOP);
  await setList(first.call, 'A', ORDERS);
  await first.waitUntilReady('A');
  await first.expectNext('ORD-1001');
  await first.call('producers.send', A);
  await first.call('producers.send', A);
  await first.call('producers.commit', A);
  await first.call('producers.send', A);
  await first.expectNext('ORD-1004');
  // The third order is not committed, so the second instance sends it again.
  await first.call('producers.startSecondInstance', A);
  await first.waitUntilReady('B');
  await first.call('producers.kill', A);
  await first.expectNext('ORD-1003', 'ORD-1003');
  await first.call('producers.send', B);
  await first.call('producers.commit', B);
  await first.expectNext('ORD-1004', 'ORD-1004');
  await first.running.stop();

  const second = await connect(join(folder, 'mine'));
  await second.expectNext('ORD-1004', 'ORD-1004');
  await second.call('producers.restart', A);
  await second.waitUntilReady('A');
  await second.call('producers.send', A);
  await second.call('producers.commit', A);
  await second.expectNext('ORD-1005', 'ORD-1005');
  expect(await second.call('snapshots.plan', EVERYTHING)).toMatchObject({
    sentRecordCount: 1,
    unsentRecordCount: 19,
  });
  const path = join(folder, 'orders.fence');
  await second.call('snapshots.export', { ...EVERYTHING, unsentRecords: 'final', path });
  const { lastVisit, runs } = await second.call('snapshots.listSavedRuns', null);
  await second.continueFrom(requireNonNull(lastVisit ?? runs[0], 'a saved run').path);
  await second.expectNext('ORD-1004', 'ORD-1004');

  const other = await connect(join(folder, 'theirs'));
  await other.continueFrom(path);
  await other.expectNext('ORD-1005', 'ORD-1005');
  await other.call('producers.restart', B);
  await other.waitUntilReady('B');
  await other.call('producers.send', B);
  await other.call('producers.commit', B);
  await expect
    .poll(
      async () =>
        (await readCommitted(other.running.lab, 'payments')).map(({ value }) => String(value)).sort(),
      WAIT,
    )
    .toEqual(ORDERS.slice(0, 5).map(({ value }) => value));
}, 120_000);

test('continues a snapshot that left out a topic, and refuses a damaged list', async () => {
  const { driver, call, press } = await startWith(MIXED);
  await press('producers.setRecords', { ...A, count: 3 });
  for (const name of ['producers.send', 'producers.commit'] as const) await press(name, A);
  const selection = { ...EVERYTHING, topics: ['payments'] };
  expect(await call('snapshots.plan', selection)).toMatchObject({
    experiment: 'unexported',
    unsentRecordCount: 3,
  });
  const path = await driver.export({ topics: ['payments'], unsentRecords: 'final' });
  expect(await readExportedKeys(path)).toEqual(['ORD-1001', null, 'ORD-1003', null, 'ORD-1005', null]);
  const opened = await driver.open(path);
  expect(await readExportedKeys(await driver.export({ ...opened, unsentRecords: 'final' }))).toEqual(
    await readExportedKeys(path),
  );
  const cut = await driver.export(opened);
  expect(await readExportedKeys(cut)).toEqual([]);
  expect((await call('snapshots.open', { path: cut, upload: null })).checks).toContainEqual(
    expect.objectContaining({ check: 'unsentRecordsOmitted', params: { count: 3 } }),
  );

  const other = await connect(join(driver.folder, 'theirs'));
  onTestFinished(other.running.stop);
  const entries = await readEntries(path);
  setLines(entries, [...entries.keys()].find((name) => name.startsWith('records/')) ?? '', ['{"value":1}']);
  writeEntries(join(driver.folder, 'damaged.fence'), entries);
  await expect(other.continueFrom(join(driver.folder, 'damaged.fence'))).rejects.toThrow(
    'missing or damaged',
  );
  await other.continueFrom(path);
  await other.expectNext('ORD-1005');
  await other.continueFrom(await driver.export({ redact: true }));
  expect((await other.call('producers.list', {})).value.map(({ settings }) => settings.list)).toEqual([
    undefined,
  ]);
}, 120_000);

test('sends 10,000 records of 8 MiB, and refuses one more record or byte', async () => {
  const { running, call, waitUntilReady } = await connect(createFolder());
  const size = Math.floor(LIST_BYTES_MAX / LIST_RECORDS_MAX);
  const records: ListRecord[] = Array.from({ length: LIST_RECORDS_MAX }, (_, index) => ({
    key: null,
    value: String(index).padEnd(index === 0 ? LIST_BYTES_MAX - (LIST_RECORDS_MAX - 1) * size : size, '.'),
    headers: [],
  }));
  await call('producers.start', { ...DEFAULT_SETTINGS, recordsPerTransaction: LIST_RECORDS_MAX, config: {} });
  await expect(setList(call, 'A', [...records, { key: null, value: null, headers: [] }])).rejects.toThrow(
    /more than 10,?000 records/,
  );
  await expect(
    setList(call, 'A', records.with(1, { key: 'k', value: '.'.repeat(size), headers: [] })),
  ).rejects.toThrow('larger than 8 MiB');
  await setList(call, 'A', records);
  expect(
    (
      await call('producers.readList', {
        id: running.lab.processes.get('A').settings.list?.id ?? '',
        from: 0,
        count: LIST_RECORDS_MAX,
      })
    ).length,
  ).toBeLessThan(1000);
  await waitUntilReady('A');
  await call('producers.send', A);
  await call('producers.flush', A);
  const stored = (await readCommitted(running.lab, 'payments')).map(({ value }) => String(value));
  expect(
    stored.sort().join() ===
      records
        .map(({ value }) => value)
        .sort()
        .join(),
  ).toBe(true);
}, 120_000);

test('stores exactly the records of a list, in two topics and one transaction', async () => {
  const records: ListRecord[] = [
    { key: '{x}-{n}', value: '{"id":9007199254740993}', headers: [], partition: 1 },
    {
      key: { base64: 'AP8=' },
      value: { base64: 'gICA' },
      headers: [
        { key: 'a', value: null },
        { key: 'a', value: { base64: '/w==' } },
      ],
      partition: 1,
    },
    { key: '주문', value: null, headers: [{ key: '', value: '' }], partition: 1 },
    { key: null, value: '', headers: [], topic: 'audit', partition: 1 },
  ];
  const { press, read } = await startWith(records, { ...SHOP, recordsPerTransaction: 10 });
  await press('producers.send', A);
  expect([await read(), await read('audit')]).toEqual([[], []]);
  await press('producers.commit', A);
  expect([...(await read()), ...(await read('audit'))]).toMatchObject(
    records.map(({ key, value, headers, topic = 'payments', partition }) => ({
      topic,
      partition,
      key: decodeData(key),
      value: decodeData(value),
      headers: headers.map((header) => ({ ...header, value: decodeData(header.value) })),
    })),
  );
});

test.each([
  ['orders.json', '[{"id": 9007199254740993}, 1e400]', ['{"id": 9007199254740993}', '1e400']],
  ['orders.csv', 'id;city\r\n9007199254740993;서울\r\n', ['{"id":"9007199254740993","city":"서울"}']],
  ['orders.txt', '=1+1\n\n<b>{n}</b>\n', ['<b>{n}</b>', '=1+1']],
])('sends the values of %s unchanged', async (name, text, values) => {
  const { press, read } = await startWith(readRecords(text, { fileName: name }).records, {
    ...DEFAULT_SETTINGS,
    recordsPerTransaction: 5,
  });
  await press('producers.send', A);
  expect((await read()).map(({ value }) => String(value)).sort()).toEqual(values.toSorted());
});

test.each([SHOP, DEFAULT_SETTINGS])(
  'stops at the end of a list until it is started again ($transactionalId)',
  async (settings) => {
    const { sim, call, press, readKeys } = await startWith(ORDERS.slice(0, 3), settings);
    const keys = ['ORD-1001', 'ORD-1002', 'ORD-1003'];
    await press('producers.setRecords', { ...A, count: 2, perSecond: 50 });
    for (const expected of [keys, [...keys, ...keys].sort()]) {
      await press('producers.startAuto', A);
      await new StepLab(sim).think(2_000);
      expect(await readKeys()).toEqual(expected);
      expect(sim.lab.processes.get('A').settings).toMatchObject({ transactionsPerSecond: 0, autoRate: 50 });
      for (const name of ['producers.kill', 'producers.restart'] as const) await press(name, A);
      expect(await listNext(call)).toEqual(['end']);
      for (const name of ['producers.send', 'producers.startAuto'] as const)
        await expect(call(name, A)).rejects.toThrow('at the end of its list');
      await press('producers.rewindList', A);
    }
  },
);

test('keeps the rate of a producer that was stored by 0.9.0 while it sent by itself', async () => {
  const { sim, press } = await startWith(ORDERS, { ...DEFAULT_SETTINGS, transactionsPerSecond: 5 });
  for (const name of ['producers.stopAuto', 'producers.startAuto'] as const) await press(name, A);
  expect(sim.lab.processes.get('A').settings.transactionsPerSecond).toBe(5);
});

test('keeps its place when the list is edited or the producer is configured', async () => {
  const { call, press, read } = await startWith(ORDERS);
  for (const name of ['producers.send', 'producers.commit', 'producers.send'] as const) await press(name, A);
  await setList(call, 'A', ORDERS.with(2, { key: 'fixed', value: 'v', headers: [] }), { position: 2 });
  expect(await listNext(call)).toEqual(['fixed']);
  await press('producers.configure', { ...A, settings: { ...SHOP, transactionalId: null } });
  expect(await listNext(call)).toEqual(['ORD-1002']);
  await press('producers.configure', { ...A, settings: { ...SHOP, transactionalId: null, topic: 'news' } });
  for (const name of ['producers.send', 'producers.sendTombstone'] as const) await press(name, A);
  expect((await read('news')).map(({ key, value }) => `${key} ${value === null}`)).toEqual([
    'ORD-1002 false',
    'ORD-1002 true',
  ]);
});

test('leaves each instance at its own place when the list is edited', async () => {
  const { call, press, readKeys } = await startWith(ORDERS);
  for (const name of ['producers.send', 'producers.commit', 'producers.send'] as const) await press(name, A);
  await press('producers.startSecondInstance', A);
  const edited = ORDERS.with(9, { key: 'fixed', value: 'v', headers: [] });
  await setList(call, 'A', edited, { position: 2 });
  expect(await listNext(call)).toEqual(['ORD-1003', 'ORD-1002']);
  for (const name of ['producers.send', 'producers.send', 'producers.commit'] as const) await press(name, B);
  await setList(call, 'A', ORDERS, { position: 2 });
  for (const name of ['producers.kill', 'producers.restart', 'producers.send', 'producers.commit'] as const)
    await press(name, B);
  expect(await readKeys()).toEqual(['ORD-1001', 'ORD-1002', 'ORD-1003', 'ORD-1004']);
  await setList(call, 'B', ORDERS.slice(0, 1), { position: 1 });
  await setList(call, 'B', ORDERS, { position: 1 });
  expect(await listNext(call)).toEqual(['ORD-1002', 'ORD-1002']);
});

test('repeats no record when the list is edited during auto-send', async () => {
  const { sim, call, press, readKeys } = await startWith(ORDERS, DEFAULT_SETTINGS);
  await press('producers.setRecords', { ...A, perSecond: 10 });
  await press('producers.startAuto', A);
  await sim.waitFor(() => expect(sim.lab.processes.get('A').listPosition).toBeGreaterThan(2));
  // The window's position is from before the upload.
  await setList(call, 'A', ORDERS, { position: 1 });
  await new StepLab(sim).think(3_000);
  expect(await readKeys()).toEqual(ORDERS.map(({ key }) => key));
});

test('gives a pattern with a topic and a partition to every instance, and keeps it for the next launch', async () => {
  const { driver, call, press, read } = await startWith(ORDERS);
  await press('producers.startSecondInstance', A);
  const template = { key: 'k-{n}', value: 'v', headers: [], topic: 'audit', partition: 1 };
  await press('producers.setRecords', { ...A, records: { template }, count: 2 });
  await driver.relaunch();
  for (const name of ['producers.restart', 'producers.send', 'producers.commit'] as const)
    await press(name, B);
  expect((await read('audit')).map(({ key, partition }) => `${key} ${partition}`)).toEqual([
    'k-1 1',
    'k-2 1',
  ]);
  expect((await call('producers.list', {})).value.map(({ settings }) => settings.template)).toEqual([
    template,
    template,
  ]);
});

test.each(['before', 'after'])(
  'keeps a list if a read error at the launch ends %s the quit',
  async (ending) => {
    const { driver, sim, call, press } = await startWith(ORDERS);
    const { readFile } = NodeDisk.prototype;
    const failing = vi.spyOn(NodeDisk.prototype, 'readFile').mockImplementation(function (
      this: NodeDisk,
      path,
    ) {
      if (path.endsWith('fencepost-clients.json')) throw createDiskError('EIO', path);
      return readFile.call(this, path);
    });
    onTestFinished(() => failing.mockRestore());
    await driver.relaunch();
    expect(await listNext(call)).toEqual([]);
    expect((await call('snapshots.listSavedRuns', null)).notices).toContainEqual({ kind: 'clients' });
    if (ending === 'before') failing.mockRestore();
    await press('producers.start', DEFAULT_SETTINGS);
    await setList(call, 'A', MIXED.slice(4));
    await sim.settle(sim.lab.stop());
    failing.mockRestore();
    await driver.relaunch();
    expect(await listNext(call)).toEqual(['ORD-1001']);
  },
);

test('refuses records that cannot be sent, and changes nothing', async () => {
  const { sim, call, press } = await startWith(ORDERS);
  const order = { key: null, value: 'v', headers: [] };
  for (const [records, message] of [
    [
      [
        { ...order, topic: 'fresh' },
        { ...order, partition: 2 },
      ],
      'partition 2 of payments, whose last partition is 1',
    ],
    [[{ ...order, topic: '__consumer_offsets' }], '__consumer_offsets'],
    [Array.from({ length: 11 }, (_, index) => ({ ...order, topic: `t${index}` })), 'at most 10'],
    ['{"key":null,"value":{"base64":"!"},"headers":[]}', 'damaged'],
    ['', 'no records'],
  ] as const)
    await expect(setList(call, 'A', records)).rejects.toThrow(message);
  expect([sim.lab.topicNames(), await listNext(call), listFiles(sim.lab.directory).length]).toEqual([
    ['payments'],
    ['ORD-1001'],
    1,
  ]);

  await setList(call, 'A', [{ ...order, partition: 1 }]);
  await press('topics.create', { topic: 'single', partitions: 1 });
  await expect(call('producers.configure', { ...A, settings: { ...SHOP, topic: 'single' } })).rejects.toThrow(
    'partition 1 of single',
  );
  expect(sim.lab.processes.get('A').state).toBe('running');
});

test('exports no records of a topic after DeleteRecords, and none that moved to an unticked or deleted topic', async () => {
  const { driver, sim, press } = await startWith(MIXED.slice(0, 2), DEFAULT_SETTINGS);
  await press('producers.configure', { ...A, settings: { ...DEFAULT_SETTINGS, topic: 'news' } });
  const exportKeys = async (...topics: string[]) =>
    readExportedKeys(await driver.export({ topics, unsentRecords: 'final' }));
  expect(await exportKeys('news', 'audit')).toEqual([null, 'ORD-1002']);
  expect(await exportKeys('payments', 'audit')).toEqual([]);
  expect(await exportKeys()).toEqual(['ORD-1001', 'ORD-1002']);
  await press('producers.setRecords', { ...A, count: 2 });
  await press('producers.send', A);
  await sim.settle(deleteRecords(sim.lab, 'news', [-1, -1]));
  expect(await exportKeys()).toEqual([null, 'ORD-1002']);
  await press('topics.delete', { topic: 'audit' });
  await driver.relaunch();
  await press('producers.restart', A);
  expect(await exportKeys()).toEqual([]);
});

test('exports a pattern in none of its earlier settings once it has gone to another topic', async () => {
  const { driver, sim, press } = await startWith(ORDERS, DEFAULT_SETTINGS);
  const hasPattern = async (...topics: string[]) => {
    const entries = await readEntries(await driver.export({ topics, unsentRecords: 'final' }));
    return [...entries.values()].some((bytes) => bytes.includes('4111-1111'));
  };
  const template = { key: null, value: 'card 4111-1111', headers: [] };
  await press('producers.setRecords', { ...A, records: { template } });
  expect(await hasPattern('payments')).toBe(true);
  await press('producers.configure', { ...A, settings: { ...DEFAULT_SETTINGS, topic: 'news' } });
  await press('producers.send', A);
  expect([await hasPattern('payments'), await hasPattern()]).toEqual([false, true]);
  await sim.settle(deleteRecords(sim.lab, 'news', [-1, -1]));
  expect(await hasPattern()).toBe(false);
});

test('exports no pattern or file name that was replaced before anything was sent', async () => {
  const { driver, call, press } = await startWith(ORDERS, DEFAULT_SETTINGS);
  const type = (value: string) =>
    press('producers.setRecords', { ...A, records: { template: { key: null, value, headers: [] } } });
  await type('MARK-sent-{n}');
  await press('producers.send', A);
  await type('MARK-draft');
  await setList(call, 'A', ORDERS, { name: 'MARK-wrong.csv' });
  await setList(call, 'A', ORDERS, { name: 'MARK-used.csv' });
  await press('producers.send', A);
  await type('MARK-last');
  const path = await driver.export();
  const exportExercise = () => driver.export({ unsentRecords: 'final' });
  expect(await findMarks(path)).toEqual(['MARK-sent', 'MARK-used']);
  expect((await call('snapshots.open', { path, upload: null })).checks).toContainEqual(
    expect.objectContaining({ check: 'unsentPatternsOmitted', params: { count: 1 } }),
  );
  expect(await findMarks(await exportExercise())).toEqual(['MARK-last', 'MARK-sent', 'MARK-used']);
  expect(String((await readEntries(path)).get('timeline.ndjson'))).toContain('MARK-sent-{n}');
  await press('producers.kill', A);
  await press('producers.dismiss', A);
  expect(await findMarks(await exportExercise())).toEqual(['MARK-sent', 'MARK-used']);
});

test.each([
  [undefined, 'audit'],
  ['audit', undefined],
])('exports no records without the topic that they went to before (%s, then %s)', async (first, second) => {
  const { driver, call, press } = await startWith(ORDERS, SHOP);
  await press('topics.create', { topic: 'audit', partitions: 1 });
  const record = { key: null, value: 'MARK-secret', headers: [] };
  const expectOnlyWithBoth = async () => {
    expect(await findMarks(await driver.export({ topics: [second ?? 'payments'] }))).toEqual([]);
    expect(await findMarks(await driver.export())).toEqual(['MARK-secret']);
  };
  await press('producers.setRecords', { ...A, records: { template: { ...record, topic: first } } });
  await press('producers.send', A);
  await press('producers.setRecords', { ...A, records: { template: { ...record, topic: second } } });
  await expectOnlyWithBoth();
  const toList = (topic?: string) => [record, ...ORDERS].map((each) => ({ ...each, topic }));
  await setList(call, 'A', toList(first));
  await press('producers.send', A);
  await setList(call, 'A', toList(second), { position: 1 });
  for (const name of ['producers.send', 'producers.commit'] as const) await press(name, A);
  await expectOnlyWithBoth();
  await driver.relaunch();
  await expectOnlyWithBoth();
});

test('exports the longest pattern whole', async () => {
  const { driver, call, press } = await startWith(ORDERS, DEFAULT_SETTINGS);
  const text = 'x'.repeat(65_536);
  const template = { key: text, value: text, headers: [{ key: text, value: text }] };
  await press('producers.setRecords', { ...A, records: { template } });
  const { value } = await call(
    'producers.list',
    await driver.open(await driver.export({ unsentRecords: 'final' })),
  );
  expect(value.map(({ settings }) => JSON.stringify(settings.template).length)).toEqual([
    JSON.stringify(template).length,
  ]);
});

test('saves a list in the background, and keeps it in the run that a kill left unfinished', async () => {
  const { sim, press } = await startWith(ORDERS, SHOP, true);
  for (const name of ['producers.send', 'producers.commit'] as const) await press(name, A);
  await new StepLab(sim).think(3_000);
  const { savedRuns, directory } = sim.lab;
  await sim.settle(
    requireNonNull(savedRuns, 'the saved runs').saveInBackground(new AbortController().signal),
  );
  const unfinished = requireNonNull(savedRuns?.files.listUnfinished()[0]?.steps, 'a background save');
  expect(await readExportedKeys(unfinished)).toEqual(ORDERS.map(({ key }) => key));
  const left = createTestDirectory();
  copyRecursively(directory, left, (name) => !name.includes('.lock'));
  const next = new ReplayLab(await SimLab.start(1, { directory: left }));
  expect(await listNext(next.call)).toEqual(['ORD-1002']);
  const { runs } = await next.calls['snapshots.listSavedRuns'](null);
  expect(await readExportedKeys(runs[0]?.path ?? '')).toEqual(ORDERS.map(({ key }) => key));
});

test('reports a corrupt list, and replaces it', async () => {
  const { driver, sim, call, press } = await startWith(ORDERS);
  const { directory } = sim.lab;
  await press('producers.startSecondInstance', A);
  await sim.settle(sim.lab.stop());
  writeFileSync(join(directory, listFiles(directory)[0] ?? ''), '{"key":');
  await driver.relaunch();
  await expect(call('producers.restart', A)).rejects.toThrow('missing or damaged');
  await setList(call, 'A', ORDERS);
  await press('producers.dismiss', A);
  await driver.relaunch();
  expect([listFiles(directory).length, await listNext(call)]).toEqual([1, ['ORD-1001']]);
});

test('offers the last version of the last few lists until the lab is reset', async () => {
  const { driver, sim, call } = await startWith(ORDERS);
  const listRecent = async () =>
    (await call('producers.recentLists', null)).map(({ name, count }) => `${name} ${count}`);
  await setList(call, 'A', ORDERS.slice(1));
  await setList(call, 'A', MIXED, { name: 'mixed.csv' });
  await sim.startAfresh();
  const { id: process } = await call('producers.start', SHOP);
  await setList(call, process, ORDERS.slice(1));
  await driver.relaunch();
  expect(await listRecent()).toEqual(['orders.jsonl 19', 'mixed.csv 6']);
  const id = (await call('producers.recentLists', null))[1]?.id ?? '';
  expect(await call('producers.readList', { id, from: 0, count: 10 })).toEqual(MIXED);
  for (const name of 'abcdef') await setList(call, sim.lab.processes.all()[0]?.id ?? '', ORDERS, { name });
  expect(await listRecent()).toEqual(['f 20', 'e 20', 'd 20', 'c 20', 'b 20']);
  expect(listFiles(sim.lab.directory)).toHaveLength(5);
  await call('lab.reset', { includeProgress: false });
  expect(listFiles(sim.lab.directory)).toEqual([]);
  await driver.relaunch();
  expect(await listRecent()).toEqual([]);
});

test('sends no committed record again after a pattern has briefly replaced the list', async () => {
  const { call, press, readKeys } = await startWith(ORDERS);
  for (const name of ['producers.send', 'producers.commit'] as const) await press(name, A);
  await press('producers.setRecords', {
    ...A,
    records: { template: { key: null, value: 'v', headers: [] } },
  });
  await setList(call, 'A', ORDERS, { position: 1 });
  for (const name of ['kill', 'restart', 'send', 'commit'] as const) await press(`producers.${name}`, A);
  expect(await readKeys()).toEqual(['ORD-1001', 'ORD-1002']);
});

test.each([
  ['corrected', ORDERS.with(0, { key: 'fixed', value: 'v', headers: [] }), 3],
  ['removed', ORDERS.slice(1), 2],
])('sends again only what was not committed after a committed record was %s', async (_, edited, position) => {
  const { call, press, readKeys } = await startWith(ORDERS);
  for (const name of ['send', 'send', 'commit', 'send'] as const) await press(`producers.${name}`, A);
  await setList(call, 'A', edited, { position });
  expect(await listNext(call)).toEqual(['ORD-1004']);
  for (const name of ['kill', 'restart', 'send', 'commit'] as const) await press(`producers.${name}`, A);
  expect(await readKeys()).toEqual(['ORD-1001', 'ORD-1002', 'ORD-1003']);
});

test('lets no instance skip a record that an edit has changed', async () => {
  const { call, press } = await startWith(ORDERS);
  for (const name of ['send', 'commit', 'startSecondInstance'] as const) await press(`producers.${name}`, A);
  for (const name of ['send', 'send'] as const) await press(`producers.${name}`, B);
  await setList(call, 'A', ORDERS.with(1, { key: 'fixed', value: 'v', headers: [] }), { position: 1 });
  expect(await listNext(call)).toEqual(['fixed', 'fixed']);
});

test('stops the export of a changed run’s unsent records in its copy, and in that copy’s saved run', async () => {
  const lab = await startShop();
  await lab.press('producers.send', A);
  const path = await new ReplayLab(lab.sim).export({ unsentRecords: 'all' });
  const entries = await readEntries(path);
  const marked = { ...JSON.parse(String(entries.get('experiment.json'))), unsentTopics: ['shop.orders'] };
  writeEntries(path, entries.set('experiment.json', Buffer.from(JSON.stringify(marked))));
  const out = join(createFolder(), 'out.fence');
  const { running, call, continueFrom } = await connect(createFolder());
  const exportAll = (source?: string) =>
    call('snapshots.export', { ...EVERYTHING, source, path: out, format: 'fence', scenario: null });

  for (const hasStep of [false, true]) {
    await continueFrom(path);
    const key = toVisitDraftKey('lab', running.lab.startedAtMs);
    const text = { title: 'Copy', description: '', notes: [] };
    await call('snapshots.saveDraft', { ...text, key, editedAtMs: 1, isExported: false });
    if (hasStep) await call('topics.create', { topic: 'audit', partitions: 1 });
    await expect(exportAll()).rejects.toThrow('--include-unsent-records');
    await call('snapshots.discardCopy', {});
    const saved = requireNonNull((await call('snapshots.listSavedRuns', null)).runs[0], 'a saved run').path;
    const { archiveId } = await call('snapshots.open', { path: saved, upload: null });
    await expect(exportAll(archiveId)).rejects.toThrow('--include-unsent-records');
    const { err } = await runCli(
      'export',
      saved,
      '--partition',
      'shop.orders-0',
      '--format',
      'csv',
      '--out',
      `${out}.csv`,
    );
    expect(err).toContain('--include-unsent-records');
  }
  await continueFrom(path);
  await call('lab.reset', { includeProgress: false });
  await call('topics.create', { topic: 'shop.orders', partitions: 1 });
  await exportAll();
});
