import { expect, it, vi } from 'vitest';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { createProducerSettings } from '../../../support/lab/running-lab.ts';
import { SandboxLab } from '../../../support/lab/sandbox-lab.ts';
import { sendRecords } from '../../../support/lab/send-records.ts';

const A = { process: 'A' };
const template = { key: null, value: 'item-{n}', headers: [{ key: 'n', value: '{n}' }] };

async function startProducer(overrides: Partial<ProducerSettings>) {
  const { lab, calls } = await SandboxLab.start();
  const settings = createProducerSettings(overrides);
  const setup = { topics: [{ name: 'orders', partitions: 1 }], producers: [settings] };
  const waitUntilRunning = () => vi.waitUntil(() => lab.processes.get('A').state === 'running', 30_000);
  await calls['sandbox.load'](setup);
  await waitUntilRunning();
  return { lab, calls, settings, setup, waitUntilRunning };
}

it('sends without flushing, and keeps the client.id and record numbers when reconfigured', async () => {
  const { calls, settings, waitUntilRunning } = await startProducer({
    transactionalId: null,
    config: { 'linger.ms': '80000' },
  });
  await sendRecords(calls, { ...A, count: 1, template });
  const { clientId, pendingRecords } = await calls['producers.send'](A);
  expect(pendingRecords).toBe(2);
  await calls['producers.flush'](A);
  expect(
    await calls['producers.configure']({ ...A, settings: { ...settings, config: { acks: '1' } } }),
  ).toMatchObject({ clientId });
  await waitUntilRunning();
  await sendRecords(calls, { ...A, count: 1, template });
  await calls['producers.flush'](A);
  const { value } = await calls['lanes.list']({ topics: ['orders'], recordsMax: 10 });
  expect(value[0]?.batches).toMatchObject([
    { producerId: 0, records: [{ key: null, value: 'item-1' }, { value: 'item-2' }] },
    { producerId: -1, records: [{ value: 'item-3' }] },
  ]);
});

it('kills an auto-mode producer while its transaction is open', async () => {
  const { lab, calls } = await startProducer({});
  await calls['producers.setRecords']({ ...A, perSecond: 100, count: 3, records: { template } });
  await calls['producers.startAuto'](A);
  await vi.waitUntil(() => lab.cluster.metadata.partitions('orders')[0]?.lastStableOffset, 30_000);
  expect(await calls['producers.killInTransaction'](A)).toMatchObject({
    state: 'dead',
    openTransaction: { timeoutMs: 60_000 },
  });
  await calls['producers.stopAuto'](A);
  expect(lab.processes.get('A').settings.transactionsPerSecond).toBe(0);
});

it('keeps the producers of a topic that cannot be deleted because the broker is down', async () => {
  const { lab, calls } = await startProducer({});
  await calls['broker.stop'](null);
  await expect(calls['topics.delete']({ topic: 'orders' })).rejects.toMatchObject({
    failure: { code: 'BROKER_DOWN' },
  });
  expect(lab.processes.all()).toHaveLength(1);
});

it('does not report a producer as killed when it is removed with its topic', async () => {
  const { calls } = await startProducer({});
  await calls['topics.delete']({ topic: 'orders' });
  const moments = (await calls['story.moments']({ sinceSeq: 0, process: 'A' })).value;
  expect(moments.map(({ values }) => values['change'])).not.toContain('killed');
  expect((await calls['story.headline']({})).moment).toMatchObject({ name: 'topicDeleted' });
});

it.each(['with', 'before'])(
  'aborts the open transaction of a producer that is removed %s its topic',
  async (when) => {
    const { lab, calls } = await startProducer({ transactionalId: 'tx' });
    const producer = lab.processes.get('A');
    await producer.command({ kind: 'begin' });
    await producer.command({ kind: 'send', count: 1, records: [{ partition: 0, key: 'k', value: 'v' }] });
    if (when === 'before') await lab.processes.remove(producer);
    await calls['topics.delete']({ topic: 'orders' });
    expect(lab.cluster.metadata.transactions().filter(({ state }) => state === 'Ongoing')).toEqual([]);
  },
);

it('aborts the open transaction of an earlier session when its topic is deleted', async () => {
  const first = await SandboxLab.start();
  await (await first.openTransaction('sandbox', 'orders', 'tx')).kill();
  const { lab, calls } = await first.restart();
  await vi.waitUntil(() => lab.cluster.metadata.transaction('tx')?.state === 'Ongoing', 30_000);
  await calls['topics.delete']({ topic: 'orders' });
  expect(lab.cluster.metadata.transaction('tx')?.state).not.toBe('Ongoing');
});

it('loads a set-up under free names, grows a topic, and deletes a topic with its producers', async () => {
  const { lab, calls, setup } = await startProducer({ transactionalId: 'tx' });
  await calls['sandbox.load'](setup);
  await calls['topics.grow']({ topic: 'orders2', partitions: 3 });
  await calls['topics.delete']({ topic: 'orders' });
  expect(await calls['topics.list']({})).toEqual([{ name: 'orders2', partitionCount: 3 }]);
  expect(lab.processes.all().map(({ settings }) => settings)).toMatchObject([
    { topic: 'orders2', transactionalId: 'tx-2' },
  ]);
  await expect(calls['topics.delete']({ topic: '__transaction_state' })).rejects.toThrow('is internal');
});
