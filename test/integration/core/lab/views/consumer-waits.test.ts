/** The reasons why an external consumer receives nothing, live and in both kinds of export. */

import { expect, it } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { isCondition } from '#core/lab-api/views/system-views.ts';
import { startProgramLab } from '../../../../support/lab/external-programs.ts';

type Config = Readonly<Record<string, string>>;

const EARLIEST = { 'auto.offset.reset': 'earliest' };

async function start() {
  const { sim, lab, calls, driver, launch } = await startProgramLab();
  await sim.settle(lab.createTopic('news', 1));
  const wait = (seconds: number) => sim.settle(sleep(lab.clock, seconds * 1_000));
  const listClients = async () => (await calls['diagrams.system']({}))?.clients ?? [];
  return {
    sim,
    lab,
    driver,
    launch,
    wait,
    listClients,
    async send() {
      const producer = launch().createProducer({ 'client.id': 'writer' });
      await sim.settle(producer.send({ topic: 'news', value: 'headline' }));
      await sim.settle(producer.close());
      await wait(1);
    },
    /** Starts a program that keeps polling, and gives it time to join. */
    async consume(config: Config = {}, topic = 'news', ...others: string[]) {
      const program = launch();
      const consumer = program.createConsumer(config);
      let isRunning = true;
      consumer.subscribe([topic, ...others]);
      const polling = (async () => {
        while (isRunning) await consumer.poll(200);
      })().catch(() => undefined);
      await wait(7);
      return {
        kill() {
          isRunning = false;
          program.kill();
        },
        async close() {
          isRunning = false;
          await sim.settle(polling.then(() => consumer.close()));
        },
      };
    },
    listWaits: async () => (await listClients()).flatMap(({ wait }) => wait ?? []),
    /** Returns the unusual reasons on the cards, and the headline's condition. */
    async read() {
      const cards = (await listClients()).flatMap(({ id, wait, expiresAtMs }) =>
        isCondition(wait) || expiresAtMs ? `${toProcessLabel(id)} ${wait?.name ?? 'silent'}` : [],
      );
      return [...cards, (await calls['story.headline']({ isLive: true })).condition?.name ?? 'none'];
    },
    listMoments: async () => (await calls['story.moments']({ sinceSeq: 0 })).value,
  };
}

it('counts down to the removal of a killed member, twice, and keeps the wait in a replay', async () => {
  const { lab, consume, read, wait, listClients, driver } = await start();
  let running = await consume();
  for (const [dead, waiting] of ['AB', 'BC']) {
    running.kill();
    running = await consume();
    expect(await read()).toEqual([`${dead} silent`, `${waiting} silentMember`, 'silentMember']);
    const { status, expiresAtMs = 0 } = (await listClients()).find((each) => each.expiresAtMs) ?? {};
    expect(status).toBe('disconnected');
    await wait((expiresAtMs - lab.clock.nowMs() - 100) / 1_000);
    expect(await read()).toHaveLength(3);
    await wait(0.2);
    expect(await read()).toEqual(['none']);
    await wait(2);
  }
  const { steps } = await driver.expectSameWhenReopened();
  const waits = steps.filter(({ en }) => en.body.includes('stopped without leaving the group'));
  expect(waits.map(({ en }) => en.headline)).toEqual([
    'Consumer B requested to join the group billing.',
    'Consumer C requested to join the group billing.',
  ]);
});

it('blames neither a member that closed, nor one with rare heartbeats', async () => {
  const { lab, consume, read, wait } = await start();
  const types = new Set<string>();
  lab.bus.subscribe(({ type }) => types.add(type));
  await (await consume()).close();
  await consume({ 'heartbeat.interval.ms': '15000' });
  await consume({ 'group.id': 'hasty', 'session.timeout.ms': '6000', 'heartbeat.interval.ms': '3000' });
  await consume({ 'group.id': 'idle', 'session.timeout.ms': '10000', 'heartbeat.interval.ms': '5000' });
  await wait(60);
  expect(await read()).toEqual(['none']);
  expect(types).not.toContain('group.silenceChanged');
});

it('explains a start at the end until a record arrives, and not to a consumer that has read everything', async () => {
  const { consume, send, read, wait, driver } = await start();
  await send();
  await (await consume({ ...EARLIEST, 'group.id': 'archive' })).close();
  await consume({ 'group.id': 'archive' });
  await consume({ ...EARLIEST, 'group.id': 'audit', 'enable.auto.commit': 'false' });
  expect(await read()).toEqual(['none']);
  await consume();
  // By now it has committed the offset at which it started.
  await wait(10);
  expect(await read()).toEqual(['E startedAtEnd', 'startedAtEnd']);
  await send();
  expect(await read()).toEqual(['none']);
  await consume({ 'group.id': 'late' });
  expect(await read()).toEqual(['G startedAtEnd', 'startedAtEnd']);
  const { steps } = await driver.expectSameWhenReopened();
  expect(steps.filter(({ en }) => en.body.includes('auto.offset.reset=latest'))).toHaveLength(2);
});

it('does not give a consumer the start of an earlier run with its client.id', async () => {
  const { consume, send, read } = await start();
  await send();
  await (await consume({ 'group.id': 'first-try' })).close();
  await (await consume(EARLIEST)).close();
  await consume(EARLIEST);
  expect(await read()).toEqual(['none']);
});

it('does not give a consumer the start of a running one with its client.id', async () => {
  const { lab, launch, consume } = await start();
  const started: string[] = [];
  lab.bus.subscribe(({ type, data }) => {
    if (type === 'client.startedAtEnd') started.push(toProcessLabel(data.process));
  });
  await launch().openTransaction('till', 'news');
  await Promise.all([
    // The open transaction keeps its fetches empty, although it starts at the beginning.
    consume({ ...EARLIEST, 'isolation.level': 'read_committed' }),
    consume({ 'group.id': 'audit' }),
  ]);
  expect(started).toEqual(['C']);
});

it('does not let a member wait for a partition of a topic that it does not read', async () => {
  const { lab, driver, consume, read, wait } = await start();
  await driver.sim.settle(lab.createTopic('weather', 1));
  const reader = await consume();
  await consume({}, 'weather');
  reader.kill();
  await wait(2);
  expect(await read()).toEqual(['A silent', 'none']);
});

it('does not let a surplus member wait for a topic that it does not read', async () => {
  const { lab, driver, consume, read, wait } = await start();
  await driver.sim.settle(lab.createTopic('weather', 1));
  const reader = await consume();
  await consume({}, 'weather');
  await consume({}, 'weather');
  reader.kill();
  await wait(2);
  expect((await read()).slice(0, -1)).toEqual(['A silent', expect.stringContaining('surplusMember')]);
});

it('blames no other member for a topic that does not exist', async () => {
  const { consume, read, wait } = await start();
  const config = { 'allow.auto.create.topics': 'false' };
  const reader = await consume(config);
  await consume(config, 'nwes');
  await wait(10);
  expect(await read()).toEqual(['B missingTopic', 'missingTopic']);
  reader.kill();
  await wait(2);
  expect(await read()).toEqual(['A silent', 'B missingTopic', 'missingTopic']);
});

it('names a missing topic beside one that has been read', async () => {
  const { consume, listWaits } = await start();
  await consume({ 'allow.auto.create.topics': 'false' }, 'news', 'wether');
  expect(await listWaits()).toMatchObject([{ name: 'missingTopic', values: { topic: 'wether' } }]);
});

it('explains a start at the end until a record is delivered, which an aborted one is not', async () => {
  const { sim, launch, send, consume, wait, listWaits } = await start();
  await send();
  await consume({ 'isolation.level': 'read_committed' });
  for (const [action, name] of [
    ['abortTransaction', 'startedAtEnd'],
    ['abortTransaction', 'startedAtEnd'],
    ['commitTransaction', 'caughtUp'],
  ] as const) {
    await sim.settle((await launch().openTransaction('till', 'news'))[action]());
    await wait(2);
    expect(await listWaits()).toMatchObject([{ name }]);
  }
});

it('waits between its requests for the partitions of a missing topic', async () => {
  const { sim, lab, launch } = await start();
  const consumer = launch().createConsumer({ 'allow.auto.create.topics': 'false' });
  let count = 0;
  lab.bus.subscribe(({ type, data }) => {
    if (type === 'frame.exchanged' && data.unknownTopics && ++count === 200) void consumer.close();
  });
  await expect(sim.settle(consumer.partitionsFor('nwes'))).rejects.toThrow('in time');
  expect(count).toBeLessThan(200);
});

it('names the topic that a surplus member reads, not the largest of its group', async () => {
  const { consume, listClients } = await start();
  await consume({}, 'pay');
  await consume();
  await consume();
  expect((await listClients()).flatMap(({ wait }) => (isCondition(wait) ? wait : []))).toMatchObject([
    { name: 'surplusMember', values: { topic: 'news', count: 1 } },
  ]);
});

it('explains a surplus member until it gets the partition', async () => {
  const { consume, read, wait } = await start();
  const members = { A: await consume(), B: await consume() };
  const [card = '', condition] = await read();
  expect([card.slice(2), condition]).toEqual(['surplusMember', 'surplusMember']);
  await members[card.startsWith('A') ? 'B' : 'A'].close();
  await wait(5);
  expect(await read()).toEqual(['none']);
});

it('names the transaction that blocks a consumer, wherever that started', async () => {
  const { sim, launch, send, consume, wait, listWaits, driver } = await start();
  const committed = { 'isolation.level': 'read_committed' };
  await send();
  await consume({ ...committed, 'group.id': 'latest' });
  for (const offset of [1, 3]) {
    const producer = await launch().openTransaction('till', 'news');
    await consume({ ...committed, ...EARLIEST, 'group.id': `earliest-${offset}` });
    for (const each of await listWaits())
      expect(each).toMatchObject({
        name: 'blocked',
        values: { partition: 'news-0', offset, next: 'commit' },
      });
    await sim.settle(producer.commitTransaction());
    await wait(1);
    expect(new Set((await listWaits()).map(({ name }) => name))).toEqual(new Set(['caughtUp']));
  }
  await driver.expectSameWhenReopened();
});

it('reports that a lag is only a marker', async () => {
  const { sim, launch, consume, listWaits } = await start();
  const producer = await launch().openTransaction('till', 'news');
  await sim.settle(producer.commitTransaction());
  const committer = launch().createConsumer();
  await sim.settle(committer.commitSync([{ topic: 'news', partition: 0, offset: 1 }]));
  await sim.settle(committer.close());
  await consume({ 'enable.auto.commit': 'false' });
  expect(await listWaits()).toMatchObject([{ name: 'caughtUp', values: { markers: 1 } }]);
});

it('reports offsets that a transaction has sent, and a stopped broker', async () => {
  const { sim, launch, driver, wait, listWaits } = await start();
  const producer = await launch().openTransaction();
  const group = { groupId: 'billing', generationId: -1, memberId: '', groupInstanceId: null };
  await sim.settle(producer.sendOffsetsToTransaction([{ topic: 'news', partition: 0, offset: 0 }], group));
  const settings = {
    topic: 'news',
    groupId: 'billing',
    isolation: 'read_committed',
    commitMode: 'auto',
  } as const;
  await driver.call('consumers.start', { ...settings, output: null });
  await wait(7);
  expect(await listWaits()).toMatchObject([{ name: 'pendingOffsets', values: { owner: 'A' } }]);
  await driver.call('broker.stop', null);
  expect(await listWaits()).toMatchObject([{ name: 'offline' }]);
});

it.each([
  ['session.timeout.ms', {}],
  ['max.poll.interval.ms', { 'max.poll.interval.ms': '20000' }],
])(
  'counts down once to the end of a rebalance that %s limits, after two restarts',
  async (setting, config) => {
    const { lab, consume, wait, listClients, listWaits } = await start();
    (await consume(config)).kill();
    (await consume(config)).kill();
    await consume(config);
    expect((await listClients()).map(({ status }) => status)).toEqual([
      'disconnected',
      'disconnected',
      'connected',
    ]);
    const [{ expiresAtMs = 0, values } = {}] = await listWaits();
    expect(values).toMatchObject({ member: 'B', setting });
    await wait((expiresAtMs - lab.clock.nowMs() - 100) / 1_000);
    expect(await listWaits()).toMatchObject([{ name: 'silentMember', expiresAtMs }]);
    await wait(5);
    expect(await listWaits()).toMatchObject([{ name: 'caughtUp' }]);
  },
);

it('lists a client that requests a missing topic without joining a group, as librdkafka does', async () => {
  const { sim, launch, read } = await start();
  await launch().openTransaction();
  const consumer = launch().createConsumer({ 'allow.auto.create.topics': 'false' });
  consumer.assign([{ topic: 'nwes', partition: 0 }]);
  await sim.settle(consumer.poll(1_000));
  expect(await read()).toEqual(['app missingTopic', 'missingTopic']);
});

it('does not call the return of a static member a rebalance', async () => {
  const { consume, listMoments, driver } = await start();
  let running = await consume({ 'group.instance.id': 'desk-1' });
  for (let count = 0; count < 2; count++) {
    await running.close();
    running = await consume({ 'group.instance.id': 'desk-1' });
  }
  expect(
    (await listMoments()).map(({ name, values }) => [name, values['client'], values['previous']]),
  ).toEqual([
    ['rebalance', 'A', undefined],
    ['returned', 'B', 'A'],
    ['returned', 'C', 'B'],
  ]);
  await driver.expectSameWhenReopened();
});
