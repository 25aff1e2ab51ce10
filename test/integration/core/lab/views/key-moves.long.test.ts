import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { partitionForKey } from '#core/client/producer/partitioning/partitioner.ts';
import { attachPrograms } from '../../../../support/lab/external-programs.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { TranscriptUser } from '../../../../transcripts/transcript-user.ts';

const CUSTOMERS = ['alice', 'bob', 'carol', 'dave', 'erin', 'frank'];
const ROUND_ROBIN = 'partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner';
/** Keys that differ only after the end of their previews. */
const LONG_KEYS = CUSTOMERS.map(
  (name) => `urn:acme:billing:eu-central-1:tenants:northwind-traders:customers:${name}`,
);

async function start(actions: string) {
  const driver = new ReplayLab(await SimLab.start());
  driver.live = { subject: 'sandbox' };
  const programs = attachPrograms(driver.sim);
  const user = new TranscriptUser(programs);
  const perform = async (list: string) => {
    for (const action of list.split(/,\s+/)) await user.perform(action);
  };
  const send = async (keys: readonly string[], partition: number | null = null) => {
    const records = keys.map((key) => ({ partition, key, value: '{"amount":4200}' }));
    const process = driver.sim.lab.processes.get('A');
    await driver.sim.settle(process.command({ kind: 'send', count: keys.length, records }));
    await perform('wait 1');
  };
  const readHeadline = async () => {
    const { moment } = await driver.calls['story.headline']({ isLive: true });
    return { name: moment?.name, ...moment?.values };
  };
  const listMoves = async (source?: string) =>
    (await driver.calls['story.moments']({ sinceSeq: 0, source })).value.flatMap(({ name, values }) =>
      name === 'keyMoved' ? [values] : [],
    );
  await perform(actions);
  return { driver, programs, perform, send, readHeadline, listMoves };
}

it('reports the keys of one Send that moved after a partition was added, and only once', async () => {
  const { perform, send, readHeadline, listMoves } = await start('topic 3, producer');
  await send(CUSTOMERS);
  await send(CUSTOMERS);
  expect(await listMoves()).toEqual([]);
  await perform('grow 4, wait 11');
  await send(CUSTOMERS);
  expect(await readHeadline()).toMatchObject({ name: 'keyMoved', cause: 'count', fromCount: 3, toCount: 4 });
  await send(CUSTOMERS);
  expect(await readHeadline()).toMatchObject({ name: 'stored' });
  const moved = CUSTOMERS.map((key) => Buffer.from(key)).filter(
    (key) => partitionForKey(key, 3) !== partitionForKey(key, 4),
  );
  expect(await listMoves()).toMatchObject([{ movedCount: moved.length }]);
});

it.each([
  [ROUND_ROBIN, null, 'roundRobin'],
  ['partitioner.ignore.keys=true batch.size=64', null, 'ignoresKeys'],
  ['', 1, 'explicit'],
])('gives the cause for a producer with "%s" and partition %s', async (config, partition, cause) => {
  const { send, listMoves } = await start(`topic 2, producer ${config}`.trim());
  await send(['dave']);
  for (let count = 0; count < 8; count++) await send(['dave'], partition);
  expect(await listMoves()).toMatchObject([{ cause, record: 'later' }]);
});

it('attributes the move to the earlier record if that one named its partition', async () => {
  const { send, readHeadline } = await start('topic 2, producer');
  await send(['dave'], 1);
  await send(['dave']);
  expect(await readHeadline()).toMatchObject({
    key: 'dave',
    fromPartition: 'payments-1',
    partition: 'payments-0',
    cause: 'explicit',
    record: 'earlier',
  });
});

it('reports one of the many moves of an external program, without a cause', async () => {
  const { driver, programs, perform, listMoves } = await start('topic 2');
  const producer = programs.launch().createProducer({ 'client.id': 'checkout' });
  for (const partition of [0, 1])
    for (let n = 0; n < 300; n++)
      await driver.sim.settle(
        producer.send({ topic: 'payments', partition, key: `order-${n}`, value: 'paid' }),
      );
  await perform('wait 1');
  expect(await listMoves()).toMatchObject([{ cause: 'unknown' }]);
});

it('does not compare truncated keys, also after redaction has hidden the truncation', async () => {
  const { driver, send, listMoves } = await start('topic 3, producer');
  await send(LONG_KEYS);
  expect(await listMoves()).toEqual([]);
  const { source } = await driver.open(await driver.export({ redact: true }));
  expect(await listMoves(source)).toEqual([]);
});

it('does not compare the keys of a topic that was created again', async () => {
  const { perform, send, readHeadline, listMoves } = await start('topic 3, producer');
  await send(CUSTOMERS);
  await perform('A kill, deleteTopic, topic 4, producer');
  for (const key of CUSTOMERS) await perform(`B send ${key}`);
  expect(await readHeadline()).toMatchObject({ name: 'stored', client: 'B' });
  expect(await listMoves()).toEqual([]);
});

it('reports the moves of auto-send once, and keeps that headline', async () => {
  const { driver, perform, readHeadline, listMoves } = await start(`topic 12, producer ${ROUND_ROBIN}`);
  const template = { key: 'northwind', value: 'order-{n}', headers: [] };
  await driver.call('producers.setRecords', { process: 'A', count: 1, records: { template }, perSecond: 20 });
  await driver.call('producers.startAuto', { process: 'A' });
  await perform('wait 12');
  expect(await listMoves()).toMatchObject([{ cause: 'roundRobin' }]);
  expect(await readHeadline()).toMatchObject({ name: 'keyMoved' });
});

it('keeps the headline if the same Send goes on to another topic', async () => {
  const { perform, readHeadline } = await start('topic 2, producer, A list payments+audit, A sendNext');
  await perform('grow 4, wait 11, A sendNext');
  expect(await readHeadline()).toMatchObject({ name: 'keyMoved', key: 'dave', cause: 'count' });
});

it('keeps the key out of the story, which an export stores without redaction', async () => {
  const { driver, send } = await start('topic 2, producer');
  await send(['dave@example.com'], 0);
  await send(['dave@example.com'], 1);
  const { steps } = await driver.expectSameWhenReopened();
  expect(steps.at(-1)?.en.headline).toContain('payments-1');
  expect(JSON.stringify(await driver.calls['story.read'](driver.live))).not.toContain('dave@');
  expect(readFileSync(await driver.export({ format: 'html', redact: true }), 'utf8')).not.toContain('dave@');
});
