import { describe, expect, it } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { createBaseline } from '#core/history/baseline.ts';
import { listMoments } from '#core/lab/views/moments/list-moments.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import { listFolded, omitUnrelatedLinks } from '../../../../renderer/drawings/system/system-focus.ts';
import { toHeadline } from '../../../support/headline.ts';
import { replayHistory } from '../../../support/history/events.ts';
import { startProgramLab } from '../../../support/lab/external-programs.ts';
import { sample } from '../../../support/sample.ts';

const RECORD = { topic: 'pay', partition: 0, value: 'v' };
const PLAIN = { 'enable.idempotence': 'false' };
const [A, B, C] = ['A@0@app', 'B@0@app', 'C@0@app'];

async function setUp(brokerCount: BrokerCount = 1) {
  const started = await startProgramLab(brokerCount);
  const { sim, lab, calls } = started;
  return {
    ...started,
    list: async () => (await calls['clients.external']({})).value,
    read: async () => requireNonNull(await calls['diagrams.system']({}), 'a system view'),
    readHeadline: async (at?: number) => (await calls['story.headline']({ at, isLive: true })).moment,
    wait: (ms: number) => sim.settle(sleep(lab.clock, ms)),
    listChanges: () =>
      lab.history
        .listEntries()
        .flatMap((entry) =>
          entry.kind.startsWith('client') && 'processId' in entry
            ? `${entry.kind} ${toProcessLabel(entry.processId)}`
            : [],
        ),
    async join(...consumers: KafkaConsumer[]) {
      for (const consumer of consumers) consumer.subscribe(['pay']);
      await sim.waitFor(async () => {
        await Promise.all(consumers.map((consumer) => consumer.poll(1_000)));
        expect(consumers.map((consumer) => consumer.assignment().length)).not.toContain(0);
      });
    },
  };
}

describe.each(
  sample(
    [
      [1, 1],
      [2, 1],
      [2, 3],
    ] as const,
    { long: 2 },
  ),
)('under TV%i with %i brokers', (transactionVersion, brokerCount) => {
  async function start() {
    const started = await setUp(brokerCount);
    await started.calls['lab.setTransactionVersion']({ transactionVersion });
    return started;
  }

  it('separates a zombie from its successor in one OS process, live, rewound and exported', async () => {
    const { driver, sim, lab, calls, launch, expectCards, listCards, listChanges, readHeadline } =
      await start();
    const program = launch();
    const zombie = await program.openTransaction();
    await program.openTransaction();
    await expectCards('producer A zombie', 'producer B inTransaction');
    const at = lab.history.last;
    await expect(sim.settle(zombie.send(RECORD))).rejects.toThrow();
    await expectCards('producer A fenced', 'producer B inTransaction');
    await sim.settle(zombie.close(0));
    await expectCards('producer A fencedAndLeft', 'producer B inTransaction');
    expect(await listCards({ at })).toEqual(['producer A zombie', 'producer B inTransaction']);
    expect(await readHeadline(at)).toMatchObject({ name: 'zombie', processId: A, values: { by: 'B' } });
    expect(await readHeadline()).toMatchObject({ name: 'fenced', processId: A, values: { by: 'B' } });
    expect(lab.history.rejections.listLatest()).toMatchObject([
      { processId: A, fencing: { fenced: A, by: B } },
    ]);
    expect(lab.history.transactions.list('till')).toMatchObject([{ processId: A }, { processId: B }]);
    expect(listChanges()).toEqual(['clientDisconnected A']);
    const { clients } = await calls['diagrams.sequence']({ clientIds: ['app'], process: A, topics: [] });
    expect(clients).toMatchObject([{ processId: A }, { processId: B }]);
    await driver.expectSameWhenReopened();
  });

  it('keeps one instance through lost responses, a broker crash and a reconnect', async () => {
    const { sim, calls, launch, expectCards, listChanges, wait } = await start();
    for (const api of ['InitProducerId', 'EndTxn'])
      await calls['faults.add']({ match: { api }, action: { kind: 'loseResponse' } });
    const program = launch();
    const producer = await program.openTransaction();
    const commitAndSend = async () => {
      await sim.settle(producer.commitTransaction());
      producer.beginTransaction();
      await sim.settle(producer.send(RECORD));
    };
    await commitAndSend();
    for (const call of ['broker.crash', 'broker.start'] as const)
      await sim.settle(Promise.resolve(calls[call](null)));
    await commitAndSend();
    expect(listChanges()).toEqual([]);
    program.dropConnections();
    await wait(100);
    await commitAndSend();
    await expectCards('producer A inTransaction');
    expect(listChanges()).toEqual(['clientDisconnected A', 'clientReconnected A']);
  });

  it('does not call a program a zombie that has not returned since a broker crash', async () => {
    const { sim, lab, calls, launch } = await start();
    const producer = await launch().openTransaction();
    await sim.settle(Promise.resolve(calls['broker.crash'](null)));
    await sim.settle(producer.close(0));
    await sim.settle(Promise.resolve(calls['broker.start'](null)));
    await launch().openTransaction();
    const takeovers = listMoments(lab.history).filter(({ entry }) => entry.kind === 'epochAssigned');
    expect(takeovers.at(-1)).toMatchObject({ name: 'replaced', values: { previous: 'A' } });
  });

  it('keeps one instance when a producer bumps its own epoch', async () => {
    const { sim, calls, launch, list } = await start();
    const producer = await launch().openTransaction();
    await calls['faults.add']({
      match: { api: 'Produce' },
      action: { kind: 'error', error: 'OUT_OF_ORDER_SEQUENCE_NUMBER' },
    });
    await expect(sim.settle(producer.send(RECORD))).rejects.toThrow();
    await sim.settle(producer.abortTransaction());
    expect(producer.producerIdAndEpoch?.epoch).toBeGreaterThan(0);
    expect(await list()).toMatchObject([{ id: A, producer: producer.producerIdAndEpoch, fencing: null }]);
  });
});

it('names both instances when one fences another between transactions', async () => {
  const { sim, launch, list } = await setUp();
  const old = await launch().openTransaction();
  await sim.settle(old.commitTransaction());
  await launch().openTransaction();
  const shared = {
    topics: ['pay'],
    transactionalId: 'till',
  };
  expect(await list()).toMatchObject([
    {
      ...shared,
      heldEpoch: { standing: 'replaced' },
      fencing: { cause: 'newInstance', fenced: A, by: B },
      producer: old.producerIdAndEpoch,
    },
    { ...shared, heldEpoch: { standing: 'current' }, software: expect.stringContaining('fencepost') },
  ]);
});

it('does not take a zombie from before the recording for its successor', async () => {
  const { sim, lab, launch, list } = await setUp();
  const program = launch();
  const zombie = program.createProducer({ 'transactional.id': 'till' });
  await sim.settle(zombie.initTransactions());
  lab.history.clear();
  await program.openTransaction();
  zombie.beginTransaction();
  await expect(sim.settle(zombie.send(RECORD))).rejects.toThrow();
  expect(await list()).toMatchObject([{ producer: { epoch: 1 } }, { producer: { epoch: 0 } }]);
});

it('does not take the retry of a lost InitProducerId for a takeover', async () => {
  const { lab, calls, launch, list } = await setUp();
  await launch().openTransaction('other');
  await calls['faults.add']({ match: { api: 'InitProducerId' }, action: { kind: 'loseResponse' } });
  await launch().openTransaction();
  expect(await list()).toMatchObject([{ id: A }, { id: B, producer: { epoch: 1 }, fencing: null }]);
  expect(listMoments(lab.history).map(({ name }) => name)).not.toContain('replaced');
});

it('does not attribute a timeout to the instance that starts after it', async () => {
  const { calls, launch, list } = await setUp();
  await launch().openTransaction();
  await calls['transactions.skipToTimeout']({ transactionalId: 'till' });
  await launch().openTransaction();
  expect(await list()).toMatchObject([{ fencing: { cause: 'timeout', by: null } }, { fencing: null }]);
});

it('starts a new group without the initial rebalance delay', async () => {
  const { sim, launch } = await setUp();
  const program = launch();
  await sim.settle(program.createProducer().send(RECORD));
  const consumer = program.createConsumer({ 'auto.offset.reset': 'earliest' });
  consumer.subscribe(['pay']);
  expect(await sim.settle(consumer.poll(2_500))).toHaveLength(1);
});

it.each(['read_committed', 'read_uncommitted'])(
  'shows the isolation level %s once a consumer has fetched records, live, rewound and exported',
  async (isolation) => {
    const { driver, sim, lab, calls, launch, join, wait } = await setUp();
    const listLevels = async (ref = {}) =>
      (await calls['diagrams.system'](ref))?.clients.map((client) => client.isolation);
    const consumer = launch().createConsumer({
      'isolation.level': isolation,
      'auto.offset.reset': 'earliest',
    });
    await join(consumer);
    const at = lab.history.last;
    await sim.settle(launch().createProducer({ 'client.id': 'shop' }).send(RECORD));
    expect(await sim.settle(consumer.poll(5_000))).toHaveLength(1);
    expect(await listLevels()).toEqual([isolation, null]);
    expect(await listLevels({ at })).toEqual([null]);
    await wait(1_000);
    const fromMs = lab.clock.nowMs();
    await sim.settle(consumer.commitSync());
    for (const range of [{}, { fromMs }, { topics: ['pay'] }])
      expect(await listLevels(await driver.open(await driver.export(range)))).toEqual([isolation, null]);
    await driver.expectSameWhenReopened();
  },
);

it('takes its labels from the sandbox, and keeps them after a baseline and in a filtered export', async () => {
  const { driver, lab, launch, expectCards, listCards, wait } = await setUp();
  await launch().openTransaction('PRIVATE-id', 'PRIVATE-topic');
  await driver.user.startProducer();
  const killed = launch();
  await killed.openTransaction();
  await wait(1_000);
  const [firstSeq, fromMs] = [lab.history.last, lab.clock.nowMs()];
  killed.kill();
  await launch().openTransaction();
  await expectCards(
    'producer B running',
    'producer A inTransaction',
    'producer C left',
    'producer D inTransaction',
  );
  const events = [...createBaseline(lab.history, firstSeq), ...lab.journal.since(firstSeq)];
  const excerpt = replayHistory(events, (clientId) => lab.findProcessId(clientId));
  expect(excerpt.externalClients.list()).toEqual(lab.history.externalClients.list());
  for (const range of [{}, { fromMs }]) {
    const opened = await driver.open(await driver.export({ topics: ['pay'], ...range }));
    expect(await listCards(opened)).toEqual(['producer C left', 'producer D inTransaction']);
    expect(JSON.stringify(await driver.calls['clients.external'](opened))).not.toContain('PRIVATE');
  }
});

it.each([1, 3] as const)(
  'separates producers without a PID by their connections to %i brokers',
  async (brokerCount) => {
    const { sim, launch, expectCards } = await setUp(brokerCount);
    for (const producer of [launch().createProducer(PLAIN), launch().createProducer(PLAIN)])
      for (const partition of [0, 1, 2]) await sim.settle(producer.send({ ...RECORD, partition }));
    await expectCards('producer A connected', 'producer B connected');
  },
);

it('shares a card only between producers that nothing separates', async () => {
  const { sim, calls, launch, listCards } = await setUp();
  const program = launch();
  const producers = [program.createProducer(PLAIN), program.createProducer(PLAIN)];
  for (const producer of producers) await sim.settle(producer.send(RECORD));
  for (const call of ['broker.stop', 'broker.start'] as const)
    await sim.settle(Promise.resolve(calls[call](null)));
  for (const producer of producers) await sim.settle(producer.send(RECORD));
  expect((await listCards()).filter((card) => card.endsWith('shared'))).toEqual([
    'producer app connected shared',
  ]);
});

it('sees a consumer replaced through its group', async () => {
  const { lab, sim, launch, join, expectCards } = await setUp();
  const killed = launch();
  await join(killed.createConsumer({ 'session.timeout.ms': '6000' }));
  killed.kill();
  await join(launch().createConsumer());
  await expectCards('consumer A left', 'consumer B connected');
  const moves = Array(3).fill({ from: A, to: B });
  await sim.waitFor(() =>
    expect(lab.history.rebalances.latest.get('billing')).toMatchObject({ joined: [B], left: [A], moves }),
  );
});

it("draws an application's only producer and consumer as one card", async () => {
  const { lab, launch, join, expectCards, read } = await setUp();
  const program = launch();
  await join(program.createConsumer());
  await program.openTransaction('till', 'out');
  await expectCards('processor B inTransaction');
  expect(lab.history.externalClients.findCard(A)).toBe(B);
  expect((await read()).groups).toMatchObject([{ members: [{ processId: B }] }]);
});

it('does not take a producer and the consumer of its topic for a processor', async () => {
  const { launch, join, expectCards } = await setUp();
  const program = launch();
  await join(program.createConsumer());
  await program.openTransaction();
  await expectCards('consumer A connected', 'producer B inTransaction');
});

it('returns its own card to a consumer that outlives its producer', async () => {
  const { driver, sim, launch, join, expectCards, readHeadline } = await setUp();
  const program = launch();
  const producer = await program.openTransaction('till', 'out');
  await join(program.createConsumer());
  expect(await readHeadline()).toMatchObject({
    name: 'rebalance',
    processId: A,
    values: { role: 'processor' },
  });
  await sim.settle(producer.close(0));
  await expectCards('producer A left', 'consumer B connected');
  await driver.expectSameWhenReopened();
});

it.each(['zombie', 'member'] as const)('follows the loss of a %s just after a fencing', async (lost) => {
  const { sim, launch, join, readHeadline } = await setUp();
  const programs = { zombie: launch(), member: launch() };
  const survivor = launch().createConsumer();
  await join(programs.member.createConsumer({ 'session.timeout.ms': '6000' }), survivor);
  await programs.zombie.openTransaction();
  await launch().openTransaction();
  programs[lost].kill();
  const expected = {
    zombie: { name: 'connection', processId: C },
    member: { name: 'rebalance', processId: A },
  };
  await sim.waitFor(async () => {
    await survivor.poll(1_000);
    expect(await readHeadline()).toMatchObject(expected[lost]);
  });
});

it('names the listener whose offsets a producer commits, and no member if that is unknown', async () => {
  const { sim, launch, join, read } = await setUp();
  const program = launch();
  const listener = program.createConsumer();
  await join(listener, program.createConsumer());
  const offsets = [{ topic: 'pay', partition: 0, offset: 0 }];
  const member = listener.groupMetadata();
  for (const [index, group] of [member, { ...member, memberId: '', generationId: -1 }].entries())
    await sim.settle(
      (await program.openTransaction(`till-${index}`)).sendOffsetsToTransaction(offsets, group),
    );
  expect((await read()).clients.map((client) => client.member)).toEqual([A, B, A, null]);
});

it('lists a client that only commits as a consumer, and gives no label to one that only reads metadata', async () => {
  const { sim, launch, expectCards } = await setUp();
  await sim.settle(launch().createConsumer({ 'client.id': 'admin' }).partitionsFor('pay'));
  await sim.settle(
    launch()
      .createConsumer()
      .commitSync([{ topic: 'pay', partition: 0, offset: 0 }]),
  );
  await expectCards('null admin connected', 'consumer A connected');
});

it('keeps the latest 100 instances, and folds those that have left', async () => {
  const { sim, launch, read, wait } = await setUp();
  await launch().openTransaction('other', 'audit');
  for (let number = 0; number < 100; number++) await sim.settle((await launch().openTransaction()).close(0));
  await wait(100);
  const view = await read();
  const ids = view.clients.map(({ id }) => id);
  expect([ids.length, ...ids.slice(0, 2)]).toEqual([100, A, C]);
  expect(ids.map(toProcessLabel)).not.toContain('I');
  expect(listFolded(view, view.clients.at(-1)).map(({ id }) => id)).toEqual(ids.slice(1, -3));
  expect(omitUnrelatedLinks(view, view.clients.at(-1)).links.map(({ from }) => from)).toEqual(
    ids.slice(-3).map((id) => `client:${id}`),
  );
});

it('folds a finished producer that is only disconnected, but not one with an open transaction', async () => {
  const { sim, calls, launch, read } = await setUp();
  const program = launch();
  await sim.settle((await program.openTransaction('finished')).commitTransaction());
  await sim.settle(Promise.resolve(calls['broker.crash'](null)));
  program.kill();
  await sim.settle(Promise.resolve(calls['broker.start'](null)));
  await sim.settle((await launch().openTransaction('open')).close(0));
  await launch().openTransaction();
  const view = await read();
  expect(view.clients.map(({ status }) => status)).toEqual(['disconnected', 'left', 'inTransaction']);
  expect(listFolded(view, view.clients.at(-1)).map(({ id }) => id)).toEqual([A]);
});

it('still draws a held request after its retry', async () => {
  const { sim, calls, launch, read, listChanges } = await setUp();
  await calls['faults.add']({ match: { api: 'Produce' }, action: { kind: 'hold' } });
  await sim.settle(launch().createProducer({ 'request.timeout.ms': '1000' }).send(RECORD));
  expect((await read()).links).toMatchObject([{ from: `client:${A}`, message: { outcome: 'held' } }]);
  expect(listChanges()).toEqual([]);
});

it("omits the lab's own clients", async () => {
  const { sim, list } = await setUp();
  await sim.settle(sim.lab.demo.act({ kind: 'start', producer: 'A' }));
  expect(await list()).toEqual([]);
});

it('keeps a stop in the headline when another program starts', async () => {
  const { calls, launch, wait, readHeadline } = await setUp();
  await calls['faults.startStepping']({});
  launch()
    .createProducer(PLAIN)
    .send(RECORD)
    .catch(() => undefined);
  await wait(500);
  await launch().openTransaction();
  expect(await readHeadline()).toMatchObject({ name: 'sent', processId: A });
});

describe.each(['till', 'another-id', null])('a program that starts with the transactional ID %s', (id) => {
  it.each(['nothing', 'a lab producer', 'its ended run', 'its run, which then ends'] as const)(
    'is stepped if the switch was pressed for %s',
    async (selected) => {
      const { driver, sim, lab, calls, launch, wait } = await setUp();
      const earlier = launch();
      await sim.settle((await earlier.openTransaction()).commitTransaction());
      const bystander = launch().createProducer({ 'client.id': 'busy' });
      await sim.settle(bystander.send(RECORD));
      await driver.user.startProducer();
      if (selected === 'its ended run') earlier.kill();
      await wait(100);
      await calls['faults.startStepping']({
        isPinned: true,
        process: { nothing: '', 'a lab producer': 'C' }[selected as string] ?? A,
      });
      const hasTarget = lab.history.faults.stepping.latest?.target !== null;
      expect(hasTarget).toBe(selected !== 'nothing' && selected !== 'its ended run');
      if (hasTarget) await sim.settle(bystander.send(RECORD));
      earlier.kill();
      await wait(100);
      if (hasTarget) await sim.settle(bystander.send(RECORD));
      const producer = launch().createProducer(id ? { 'transactional.id': id } : {});
      (id ? producer.initTransactions() : producer.send(RECORD)).catch(() => undefined);
      await wait(500);
      expect(lab.history.faults.held.values()).toMatchObject([{ request: { processId: 'D@0@app' } }]);
    },
  );
});

it("keeps a program's only commit in the story while another one commits to the same topic", async () => {
  const { driver, sim, launch, wait } = await setUp();
  const [busy, once] = [await launch().openTransaction('busy'), await launch().openTransaction()];
  for (let round = 0; round < 10; round++) {
    await sim.settle(busy.commitTransaction());
    if (round === 5) await sim.settle(once.commitTransaction());
    await wait(500);
    busy.beginTransaction();
    await sim.settle(busy.send(RECORD));
  }
  const { steps } = await driver.expectSameWhenReopened();
  expect(steps.map(({ en }) => en.headline)).toContain(
    toHeadline('committed', { client: 'B', isAlive: 'true', unblocks: 'records' }),
  );
});

it('steps the successor of a selected zombie that has left', async () => {
  const { lab, calls, launch, wait } = await setUp();
  const zombie = launch();
  for (const program of [zombie, launch()]) await program.openTransaction();
  zombie.kill();
  await wait(100);
  await calls['faults.startStepping']({ process: A });
  expect(lab.history.faults.stepping.latest?.target?.process).toBe(B);
});

it('turns from an idle program whose card the user did not select to each program that starts', async () => {
  const { sim, lab, calls, launch, wait } = await setUp();
  const { faults, history } = lab;
  await sim.settle(launch().createProducer(PLAIN).send(RECORD));
  await calls['faults.startStepping']({ process: A });
  const producers = [];
  for (const clientId of ['second', 'third']) {
    const producer = launch().createProducer({ ...PLAIN, 'client.id': clientId });
    producers.push(producer);
    const sent = producer.send(RECORD);
    await wait(500);
    expect(history.faults.held.values()).toMatchObject([{ request: { clientId } }]);
    while (faults.held[0]) {
      faults.release(faults.held[0].exchange.frame, 'released');
      await wait(100);
    }
    await sent;
  }
  await sim.settle(Promise.resolve(producers[0]?.send(RECORD)));
  expect(history.faults.stepping.latest?.target?.clientId).toBe('third');
});

it('keeps stepping a selected program that is idle while another one starts', async () => {
  const { lab, calls, launch } = await setUp();
  await launch().openTransaction();
  await calls['faults.startStepping']({ process: A, isPinned: true });
  await launch().openTransaction('other');
  expect(lab.history.faults.stepping.latest?.target?.process).toBe(A);
});

it('saves a run in which the user only stepped an external producer', async () => {
  const { sim, lab, calls, launch } = await startProgramLab();
  const producer = await launch().openTransaction();
  await calls['faults.startStepping']({});
  const committed = producer.commitTransaction();
  await sim.waitFor(() => expect(lab.faults.held).toHaveLength(1));
  await calls['faults.stopStepping'](null);
  await sim.settle(committed);
  await sim.relaunch();
  expect((await sim.lab.savedRuns?.list())?.runs).toHaveLength(1);
});
