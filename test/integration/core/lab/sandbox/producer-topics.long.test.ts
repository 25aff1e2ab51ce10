/** What the sandbox's producers and processors write, and what becomes of them when a topic is deleted. */
import { expect, test } from 'vitest';
import { requireCapability } from '#core/lab/cluster/cluster.ts';
import { DEFAULT_TEMPLATE } from '#core/lab-api/record-template.ts';
import { readRecords } from '#core/lab-api/records/read-records.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import { readRecords as readBatch } from '#core/protocol/records/batch-reader.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { setList } from '../../../../support/lab/set-list.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { dumpConsole } from '../../../../support/topic-dumps.ts';

const A = { process: 'A' };
const PLAIN = { ...DEFAULT_SETTINGS, transactionalId: null };

/** Starts producer A on `payments`, which has one partition. */
async function start() {
  const driver = new ReplayLab(await SimLab.start(1));
  const press: StepLab['press'] = (name, input) => new StepLab(driver.sim).press(name, input);
  await press('topics.create', { topic: 'payments', partitions: 1 });
  await press('producers.start', PLAIN);
  const read = (topic: string) => {
    const { cluster } = driver.sim.lab;
    return cluster.metadata
      .partitions(topic)
      .flatMap(({ topicPartition }) => requireCapability(cluster, 'files').readBatches(topicPartition, 0))
      .flatMap((batch) => [...readBatch(batch)]);
  };
  const sendAll = async (records: readonly ListRecord[]) => {
    await setList(driver.call, 'A', records);
    await press('producers.setRecords', { ...A, count: records.length });
    await press('producers.send', A);
  };
  return { driver, press, read, sendAll };
}

test('stores the bytes of a dump in the order of their offsets', async () => {
  const { read, sendAll } = await start();
  const values = ['{"id": 9007199254740993, "price": 12.50}', Buffer.of(0, 0xff), null];
  const stored = values.map((value, offset) => {
    return { partition: 3, offset, timestamp: 1, key: '00042', value, headers: [['id', '4bf9']] as const };
  });
  await sendAll(readRecords(dumpConsole(stored.toReversed(), { hasRawData: true })).records);
  expect(read('payments')).toMatchObject(
    values.map((value) => ({
      key: Buffer.from('00042'),
      value: value && Buffer.from(value),
      headers: [{ key: 'id', value: Buffer.from('4bf9') }],
    })),
  );
});

test.each(['pattern', 'list'])('keeps a producer whose %s has moved from a deleted topic', async (kind) => {
  const { driver, press, read } = await start();
  await press('producers.send', A);
  for (const [former, topic] of [
    ['payments', 'orders'],
    ['orders', 'audit'],
  ] as const) {
    const record = { key: 'k', value: `for ${topic}`, headers: [], topic };
    if (kind === 'list') await setList(driver.call, 'A', [record]);
    else await press('producers.setRecords', { ...A, records: { template: record } });
    await press('topics.delete', { topic: former });
    if (topic === 'audit') await driver.relaunch();
    await press('producers.restart', A);
    await press('producers.send', A);
    expect(read(topic).map(({ value }) => String(value))).toEqual([record.value]);
    expect(driver.sim.lab.topicNames()).toEqual([topic]);
  }
});

test('continues the numbers of a pattern that has moved from a deleted topic', async () => {
  const { press, read } = await start();
  await press('producers.setRecords', {
    ...A,
    records: { template: { ...DEFAULT_TEMPLATE, topic: 'orders' } },
  });
  await press('producers.send', A);
  await press('topics.delete', { topic: 'payments' });
  await press('producers.restart', A);
  await press('producers.send', A);
  expect(read('orders').map(({ key }) => String(key))).toEqual(['x-1', 'x-2']);
});

test('does not send a deleted topic’s records to the other topic of a list', async () => {
  const { driver, press, read } = await start();
  const record = { key: 'k', value: 'v', headers: [] };
  await setList(driver.call, 'A', [record, { ...record, topic: 'audit' }]);
  await press('topics.delete', { topic: 'payments' });
  await press('producers.restart', A);
  await press('producers.send', A);
  expect([read('payments'), read('audit')]).toMatchObject([{ length: 1 }, { length: 0 }]);
});

test('a processor keeps JSON valid, and binary data whole', async () => {
  const { press, read, sendAll } = await start();
  const order = '{"orderId":9007199254740993,"customer":"김서연"}';
  const values = [order, 'item-1', '{item}', { base64: '/wA=' }];
  await sendAll(values.map((value) => ({ key: 'k', value, headers: [] })));
  await press('topics.create', { topic: 'receipts', partitions: 1 });
  await press('consumers.start', {
    ...{ topic: 'payments', groupId: 'g', isolation: 'read_committed', commitMode: 'manual' },
    output: { topic: 'receipts', transactionalId: null },
  });
  expect(read('receipts').map(({ value }) => value)).toEqual([
    ...[`{"done":${order}}`, 'done item-1', 'done {item}'].map((text) => Buffer.from(text)),
    Buffer.from('done \xff\0', 'latin1'),
  ]);
});
