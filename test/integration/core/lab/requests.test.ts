import { expect, it, onTestFinished, vi } from 'vitest';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import type { FieldNode } from '#core/lab-api/views/request-views.ts';
import { SandboxLab } from '../../../support/lab/sandbox-lab.ts';

const ALL = {
  clientIds: [],
  apis: [],
  topics: [],
  text: '',
  onlyErrors: false,
  includeIdle: false,
  untilFrame: null,
};

async function start(config = {}) {
  const { lab, calls } = await SandboxLab.start();
  await lab.cluster.admin.createTopic({ name: 'orders', partitions: 1, overrides: {} });
  const producer = new KafkaProducer({
    platform: lab.platform,
    config: { 'bootstrap.servers': lab.cluster.bootstrap, 'client.id': 'shop', ...config },
  });
  onTestFinished(() => producer.close());
  const list = async (filter: Partial<InputOf<'requests.list'>>) =>
    (await calls['requests.list']({ ...ALL, ...filter })).requests;
  const waitForProduce = () => vi.waitUntil(async () => (await list({ apis: ['Produce'] })).at(-1), 30_000);
  return {
    calls,
    list,
    waitForProduce,
    send: () => producer.send({ topic: 'orders', key: 'k', value: '주문' }),
  };
}

function flatten(nodes: readonly FieldNode[] | null): string[] {
  return (nodes ?? []).flatMap(({ name, value, children }) =>
    children ? flatten(children) : `${name}: ${value}`,
  );
}

it('filters requests and decodes a response that was lost', async () => {
  const { calls, list, send, waitForProduce } = await start();
  await calls['faults.add']({ match: { api: 'Produce' }, action: { kind: 'disconnect', phase: 'response' } });
  await send();
  const lost = await waitForProduce();
  expect(await list({ onlyErrors: true })).toMatchObject([
    { frame: lost.frame, outcome: 'noResponse', faults: [{ phase: 'response' }] },
  ]);
  expect(await list({ text: '주문', clientIds: ['shop'], topics: ['orders'] })).toMatchObject([
    { outcome: 'responded' },
    lost,
  ]);
  expect(await list({ text: 'ORDERS-0', untilFrame: lost.frame })).toEqual([lost]);
  expect(await list({ clientIds: ['other'] })).toEqual([]);
  expect(await list({ topics: ['other'] })).toEqual([]);

  const { request, response } = await calls['requests.read'](lost);
  expect(flatten(request)).toEqual(
    expect.arrayContaining(['acks: -1', 'baseSequence: 0', 'record[0]: key=k value=주문']),
  );
  expect(flatten(response)).toEqual(expect.arrayContaining(['errorCode: 0 NONE', 'baseOffset: 0']));
});

it.each([
  ['release', 'responded'],
  ['crash', 'noResponse'],
])('shows a held request as pending until a %s', async (ending, outcome) => {
  const { calls, send, waitForProduce } = await start();
  await calls['faults.add']({ match: { api: 'Produce' }, action: { kind: 'hold' } });
  const sent = send();
  const held = await waitForProduce();
  expect(held).toMatchObject({ outcome: 'pending', topics: ['orders'] });
  if (ending === 'release') await calls['faults.release']({ frame: held.frame, outcome: 'released' });
  else for (const call of ['broker.crash', 'broker.start'] as const) await calls[call](null);
  await sent;
  expect(await waitForProduce()).toMatchObject({ frame: held.frame, outcome, faults: [{ action: 'hold' }] });
});

it('does not report the absent response of acks=0 as an error', async () => {
  const { list, send, waitForProduce } = await start({ acks: '0' });
  await send();
  expect(await waitForProduce()).toMatchObject({ outcome: 'acksZero' });
  expect(await list({ onlyErrors: true })).toEqual([]);
});

it('lists successful Metadata requests only with the heartbeats', async () => {
  const { list, send } = await start();
  await send();
  for (const includeIdle of [false, true])
    expect((await list({ includeIdle })).some(({ api }) => api === 'Metadata')).toBe(includeIdle);
});
