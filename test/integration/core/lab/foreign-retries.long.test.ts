/** The ways in which other client libraries retry, played by a client that sends exactly the batches that a test names. */
import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
import { CODEC } from '#core/protocol/compression/compression.ts';
import { describeCauses } from '../../../../renderer/drawings/system/cause-labels.ts';
import { formatMoment } from '../../../../renderer/features/story/moments/format-moment.ts';
import { createTranslator } from '../../../../renderer/i18n/messages.svelte.ts';
import { startProgramLab } from '../../../support/lab/external-programs.ts';
import { ScriptedProducer, type SendOptions } from '../../../support/lab/scripted-producer.ts';
import { readEntries } from '../../../support/snapshot/edit-archive.ts';

const { t } = createTranslator(() => 'en');
const LONG = 'x'.repeat(400);
/** Enough incompressible text for a batch that the broker does not decompress for its events. */
const NOISE = Array.from({ length: 30 }, (_, i) => createHash('sha256').update(`${i}`).digest('hex')).join(
  '',
);

async function start(brokerCount: 1 | 3 = 1) {
  const { driver, launch, listCards } = await startProgramLab(brokerCount);
  const { calls, sim } = driver;
  const readLog = async (source?: string) =>
    (await calls['diagrams.sequence']({ source, clientIds: [], topics: ['pay'] })).logs[0];
  const readLane = async (source?: string) =>
    (await sim.settle(Promise.resolve(calls['lanes.list']({ source, topics: ['pay'], recordsMax: 200 }))))
      .value[0];
  return {
    driver,
    launch,
    listCards,
    program: new ScriptedProducer(driver, 'pay'),
    readLog,
    /** Returns the values in pay-0. */
    listValues: async () =>
      (await readLane())?.batches.flatMap(({ records }) => records.map(({ value }) => value)) ?? [],
    /** Returns the offsets that the lane marks, after checking that Sequence marks the same ones. */
    async listMarked(source?: string) {
      const expand = (first: number, count: number) => Array.from({ length: count }, (_, i) => first + i);
      const marked = Object.entries((await readLane(source))?.duplicates ?? {}).flatMap(
        ([first, { count }]) => expand(Number(first), count),
      );
      const { cells = [] } = (await readLog(source)) ?? {};
      expect(
        cells.flatMap(({ offset, lastOffset, duplicate }) =>
          duplicate ? expand(offset, lastOffset - offset + 1) : [],
        ),
      ).toEqual(marked.filter((offset) => offset >= (cells[0]?.offset ?? 0)));
      return marked;
    },
    async readHeadline() {
      const { moment } = await calls['story.headline']({ isLive: true });
      const { headline, detail } = formatMoment(moment ?? { name: 'routine', values: {} }, t);
      return `${headline} ${detail.map(({ text }) => text).join('')}`;
    },
  };
}

const number = (count: number, prefix = 'm') => Array.from({ length: count }, (_, i) => prefix + i);

type Setup = Awaited<ReturnType<typeof start>>;

/** A way in which a client has been seen to behave, and what the lab must make of it. */
interface Behaviour {
  readonly name: string;
  readonly brokerCount?: 3;
  play(setup: Setup): Promise<unknown>;
  /** The offsets of pay-0 that are marked. By default, these are all whose value the log already has. */
  readonly marked?: readonly number[];
  readonly cardCount?: number;
  /** Whether a headline says, as a fact, that the producer retried. */
  readonly hasRetried?: boolean;
}

/** Sends scripted batches one after another. */
const script =
  (...batches: [values: string[], options?: SendOptions][]) =>
  async ({ program }: Setup) => {
    for (const batch of batches) await program.send(...batch);
  };

/** Runs a producer that has several requests in flight, and whose request timeout is shorter than a fault keeps them waiting. */
const timeOut =
  (fault: InputOf<'faults.add'>, inFlightMax: number, count = 6) =>
  async ({ driver: { sim, calls }, launch }: Setup) => {
    const producer = launch().createProducer({
      'enable.idempotence': 'false',
      'request.timeout.ms': '300',
      'linger.ms': '0',
      'max.in.flight.requests.per.connection': `${inFlightMax}`,
    });
    const wait = (ms: number) => sim.settle(sleep(sim.lab.clock, ms));
    const send = (value: string) => producer.send({ topic: 'pay', partition: 0, value });
    await sim.settle(send('first'));
    await calls['faults.add'](fault);
    const sends = [];
    for (const value of number(count)) {
      sends.push(send(value));
      await wait(70);
    }
    await wait(2_000);
    sim.lab.faults.clear();
    await sim.settle(Promise.all(sends));
    await wait(1_000);
  };

const delay = (phase: 'request' | 'response', delayMs = 800): InputOf<'faults.add'> => ({
  match: { api: 'Produce' },
  action: { kind: 'delay', delayMs, phase },
  when: { kind: 'always' },
});
const SAME_BYTES = { keepsTimestamp: true };

const BEHAVIOURS: readonly Behaviour[] = [
  { name: 'a lost ACK', play: script([['a'], { losesAck: true }], [['a'], SAME_BYTES]) },
  {
    name: 'a lost request',
    play: script([['a'], { losesRequest: true }], [['a'], SAME_BYTES]),
    hasRetried: true,
  },
  ...[1, 5].flatMap((inFlightMax): Behaviour[] => [
    { name: `a timeout of ${inFlightMax} delayed responses`, play: timeOut(delay('response'), inFlightMax) },
    { name: `a timeout of ${inFlightMax} delayed requests`, play: timeOut(delay('request'), inFlightMax) },
    {
      name: `a timeout of ${inFlightMax} requests that wait for replication`,
      brokerCount: 3,
      play: timeOut(HOLD_REPLICATION, inFlightMax),
    },
  ]),
  ...(['request', 'response'] as const).map(
    (phase): Behaviour => ({
      name: `a timeout of one delayed ${phase}, whose queue is read long after its retries`,
      play: timeOut({ ...delay(phase, 3_000), when: { kind: 'once' } }, 5, 50),
    }),
  ),
  {
    name: 'a timeout while the response is on its way',
    async play({ program }) {
      await program.send(['a']);
      await program.disconnect();
      await program.send(['a'], SAME_BYTES);
    },
  },
  ...[false, true].map(
    (hasOwnTimestamp): Behaviour => ({
      name: hasOwnTimestamp
        ? 'a later run that sends the same bytes, because it sets its own timestamps'
        : 'a timeout while the response is on its way, and a slow reconnection',
      async play({ driver: { sim }, program }) {
        const options = hasOwnTimestamp ? { timestamp: sim.lab.clock.nowMs() - 86_400_000 } : {};
        await program.send(['a', 'b'], options);
        await program.disconnect();
        await sim.settle(sleep(sim.lab.clock, 7_000));
        await program.send(['a', 'b'], { ...options, ...SAME_BYTES });
      },
      ...(hasOwnTimestamp && { marked: [], cardCount: 2 }),
    }),
  ),
  {
    name: 'a regrouped retry that loses its ACK too',
    play: script([number(1), { losesAck: true }], [number(2), { losesAck: true }], [number(3)]),
  },
  {
    name: 'a retry in another partition',
    play: script([['a'], { partition: 1, losesAck: true }], [['a']]),
    marked: [0],
  },
  {
    name: 'a restart that sends an acknowledged record again',
    async play({ program }) {
      await program.send(['a']);
      await program.disconnect();
      await program.send(['a']);
    },
    marked: [],
    cardCount: 2,
  },
  {
    name: 'a restart soon after a timeout that the program survived',
    async play({ driver: { sim, calls }, program }) {
      await calls['faults.add']({ ...delay('response'), when: { kind: 'once' } });
      const timedOut = program.start(['a']);
      await sim.settle(sleep(sim.lab.clock, 100));
      await program.disconnect();
      await timedOut;
      await program.send(['a'], SAME_BYTES);
      await program.disconnect();
      await program.send(['b']);
    },
    cardCount: 2,
  },
  {
    name: 'a reused sequence number',
    play: script(
      [['a'], { sequence: 0, losesAck: true }],
      [['b'], { sequence: 0 }],
      [['a'], { sequence: 1 }],
    ),
  },
  {
    name: 'no retries, and an equal value after a lost request',
    play: script([['a'], { losesRequest: true }], [['a']]),
    hasRetried: false,
  },
  ...[false, true].flatMap((isIdempotent) =>
    [0, 1].map(
      (delayedPartition): Behaviour => ({
        name: `an equal value that is queued behind partition ${delayedPartition} when ${isIdempotent ? 'an idempotent' : 'a plain'} producer ends`,
        async play({ driver: { sim, calls }, program, listValues }) {
          const send = (sequence: number, partition = 0) =>
            program.start(['a'], { ...SAME_BYTES, partition, ...(isIdempotent && { sequence }) });
          await program.send(['first'], isIdempotent ? { sequence: 0 } : {});
          await calls['faults.add'](delay('response'));
          const sends = delayedPartition === 0 ? [send(1), send(2)] : [send(0, 1), send(1)];
          await sim.settle(sleep(sim.lab.clock, 100));
          await program.disconnect();
          await Promise.all(sends);
          await sim.waitFor(async () => expect(await listValues()).toHaveLength(3 - delayedPartition));
        },
        marked: [],
      }),
    ),
  ),
  { name: 'equal values', play: script([['a']], [['a']], [['a']]), marked: [], hasRetried: false },
  ...[0, 1, -1].map(
    (acks): Behaviour => ({
      name: `two programs with one client.id that send equal bytes with acks=${acks}`,
      brokerCount: 3,
      async play({ driver, program, readLog }) {
        const other = new ScriptedProducer(driver, 'pay');
        const options = { acks, timestamp: driver.sim.lab.clock.nowMs() };
        for (const values of [['a'], ['a'], ['a', 'a']])
          await driver.sim.settle(Promise.all([program, other].map((each) => each.start(values, options))));
        await driver.sim.waitFor(async () => expect((await readLog())?.cells).toHaveLength(8));
      },
      marked: [],
      cardCount: 2,
    }),
  ),
];

it.each(BEHAVIOURS.map((each) => [each.name, each] as const))(
  'finds the duplicates and the producers of %s',
  async (_, { brokerCount, play, marked, cardCount = 1, hasRetried }) => {
    const setup = await start(brokerCount);
    await play(setup);
    const values = await setup.listValues();
    const repeated = values.flatMap((value, offset) => (values.indexOf(value) < offset ? offset : []));
    if (marked === undefined && hasRetried === undefined) expect(repeated).not.toEqual([]);
    expect(await setup.listMarked()).toEqual(marked ?? repeated);
    expect(await setup.listCards()).toHaveLength(cardCount);
    if (hasRetried === undefined) return;
    expect(/retried/.test(await setup.readHeadline())).toBe(hasRetried);
    expect((await setup.readLog())?.outcome?.kind === 'retried').toBe(hasRetried);
  },
);

describe('a retry without idempotence', () => {
  it.each([1, 4, 7, 40])(
    'marks only the %i repeated records when later ones join them, as in librdkafka',
    async (count) => {
      const { driver, program, listMarked, readHeadline } = await start();
      await program.send(number(count), { losesAck: true });
      await program.send(number(count + 2));
      const repeated = number(count).map((_, i) => count + i);
      expect(await listMarked()).toEqual(repeated);
      expect(await readHeadline()).toMatch(
        `probably stored a duplicate from A. The duplicate starts at offset ${count} of pay-0. Without idempotence`,
      );
      await driver.expectSameWhenReopened();
      expect(await listMarked((await driver.open(await driver.export({ redact: true }))).source)).toEqual(
        repeated,
      );
    },
  );

  it('is recognised after a hundred other batches, as in KafkaJS, but only once', async () => {
    const { program, listMarked } = await start();
    await program.send(['lost'], { losesAck: true });
    for (const value of [...number(100), 'lost', 'lost']) await program.send([value]);
    expect(await listMarked()).toEqual([101]);
  });

  it('is recognised in a large compressed batch that has only new timestamps', async () => {
    const { program, listMarked } = await start();
    await program.send([`${NOISE}1`], { codec: CODEC.gzip, losesAck: true });
    for (const value of [`${NOISE}2`, `${NOISE}1`]) await program.send([value], { codec: CODEC.gzip });
    expect(await listMarked()).toEqual([2]);
  });

  it('is forgotten after very many later batches without an ACK', async () => {
    const { driver, program, listMarked } = await start();
    const action = { kind: 'error', error: 'NOT_LEADER_OR_FOLLOWER' } as const;
    await program.send(['lost'], { losesAck: true });
    await driver.calls['faults.add']({ match: { api: 'Produce' }, action, when: { kind: 'always' } });
    for (const value of number(600)) await program.send([value]);
    driver.sim.lab.faults.clear();
    await program.send(['lost']);
    expect(await listMarked()).toEqual([]);
  });
});

describe('a retry in another partition, which KafkaJS chooses anew for a record without a key', () => {
  it('is marked, but the same record is not when it is sent again later', async () => {
    const { program, listMarked, readHeadline, readLog } = await start();
    await program.send(['a'], { partition: 1, losesAck: true });
    await program.send(['a']);
    expect(await readHeadline()).toMatch(
      'probably stored a duplicate from A. The duplicate starts at offset 0 of pay-0.',
    );
    expect((await readLog())?.outcome).toMatchObject({
      kind: 'likelyDuplicated',
      originalPartition: 'pay-1',
    });
    for (const partition of [1, 0]) await program.send(['a'], { partition });
    expect(await listMarked()).toEqual([0]);
    expect(await readHeadline()).not.toMatch('of pay-1');
  });

  it('is not assumed if the program has sent equal records before', async () => {
    const { program, listMarked } = await start();
    await program.send(['a'], { partition: 2 });
    await program.send(['a'], { partition: 1, losesAck: true });
    await program.send(['a']);
    expect(await listMarked()).toEqual([]);
  });

  it('is not assumed if the program has sent equal records on another connection', async () => {
    const { program, listMarked } = await start();
    await program.send(['a'], { partition: 2 });
    await program.reconnect();
    await program.send(['a'], { partition: 1, losesAck: true });
    await program.send(['a']);
    expect(await listMarked()).toEqual([]);
  });

  it('keeps its headline if the rest of its request is not recognised', async () => {
    const { driver, program } = await start();
    await program.send(['a'], { partition: 1, losesAck: true });
    await program.send(['a'], { alsoToPartition2: ['b'] });
    expect((await driver.read()).steps.at(-1)?.en.headline).toMatch('probably stored a duplicate');
  });

  it('is not lost if its records are stored in other batches', async () => {
    const { program, readHeadline } = await start();
    await program.send(['a', 'b'], { sequence: 0, alsoToPartition2: ['c', 'd'], losesAck: true });
    await program.send(['d', 'a'], { sequence: 0 });
    expect(await readHeadline()).toMatch('for a retry, and wrote nothing.');
  });

  it('is not lost if it meets a used sequence number, because its first attempt is stored', async () => {
    const { program, readHeadline } = await start();
    await program.send(['a'], { sequence: 0 });
    await program.send(['b'], { sequence: 0, partition: 1, losesAck: true });
    await program.send(['b'], { sequence: 0 });
    expect(await readHeadline()).toMatch('for a retry, and wrote nothing.');
  });
});

describe('a batch that is no retry', () => {
  it.each<[string, readonly string[], readonly string[], SendOptions?]>([
    ['a long value that ends differently', [`${LONG}1`], [`${LONG}2`]],
    ['a different sixth record', [...number(5), 'a'], [...number(5), 'b']],
    ['a different sixth record, and more records', [...number(5), 'a'], [...number(5), 'b', 'c']],
    ['a different header', ['a'], ['a'], { header: '2' }],
  ])('is not marked after a lost ACK if it has %s', async (_, first, second, options) => {
    const { program, listMarked } = await start();
    await program.send(first, { losesAck: true });
    await program.send(second, options);
    expect(await listMarked()).toEqual([]);
  });
});

describe('an idempotent producer', () => {
  it.each([
    [{ producerId: 8 }, 'It has a different PID'],
    [{ producerEpoch: 1 }, 'It has a different epoch'],
  ])('has its true cause for a duplicate that was sent with %j', async (options, cause) => {
    const { program, listMarked, readHeadline } = await start();
    await program.send(['a'], { sequence: 0, losesAck: true });
    await program.send(['a'], { sequence: 0, ...options });
    expect(await listMarked()).toEqual([1]);
    expect(await readHeadline()).toMatch(`offset 1 of pay-0. ${cause}`);
  });

  it('loses the record that reuses a sequence number, as in KafkaJS, and the later duplicate does not hide that', async () => {
    const { driver, program, listMarked, readHeadline, readLog } = await start();
    await program.send(['m1'], { sequence: 0, losesAck: true });
    await program.send(['m2'], { sequence: 0 });
    expect(await readHeadline()).toMatch(
      'Producer A lost an acknowledged record by reusing a sequence number.',
    );
    expect((await driver.calls['diagrams.system']({}))?.messages.at(-1)?.outcome).toBe('discarded');
    await program.send(['m1'], { sequence: 1 });
    expect(await listMarked()).toEqual([1]);
    expect(await readHeadline()).toMatch(
      /duplicate from A\. The producer also lost an acknowledged record\..*different sequence number/,
    );
    const { source } = await driver.open(await driver.export());
    for (const ref of [undefined, source])
      expect((await readLog(ref))?.outcome).toMatchObject({
        kind: 'sequenceReused',
        record: { value: 'm2' },
        count: 1,
      });
    const system = await driver.calls['diagrams.system']({});
    expect(system && describeCauses(system, 'partition:pay-0', t).join()).toMatch(
      /A’s m2 was acknowledged but not stored/,
    );
    const { steps } = await driver.expectSameWhenReopened();
    expect(steps.map(({ en }) => en.headline).join()).not.toMatch('prevented');
  });

  it('has lost nothing while the response to a reused sequence number has not been sent', async () => {
    const { program, readHeadline, readLog } = await start();
    await program.send(['m1'], { sequence: 0 });
    await program.send(['m2'], { sequence: 0, losesAck: true });
    expect(await readHeadline()).not.toMatch(/lost an acknowledged|prevented|is stored/);
    expect((await readLog())?.outcome).toBeNull();
  });

  it('has lost nothing if the batch that reuses a sequence number was stored before', async () => {
    const { program, readHeadline, readLog, listMarked } = await start();
    await program.send(['m1'], { sequence: 0, losesAck: true });
    await program.send(['m2'], { sequence: 1 });
    await program.send(['m1'], { sequence: 1 });
    expect(await readHeadline()).toMatch('The broker took a batch from A for a retry, and wrote nothing.');
    expect([(await readLog())?.outcome, await listMarked()]).toEqual([
      { kind: 'deduplicated', offset: 0 },
      [],
    ]);
  });

  it.each([
    ['1', 'idempotence prevented a duplicate', 'deduplicated'],
    ['2', 'for a retry, and wrote nothing', undefined],
  ])('is not said to lose a large compressed batch that ends in %s', async (end, headline, outcome) => {
    const { program, readHeadline, readLog } = await start();
    await program.send([`${NOISE}1`], { codec: CODEC.gzip, sequence: 0, losesAck: true });
    await program.send([NOISE + end], { codec: CODEC.gzip, sequence: 0 });
    expect(await readHeadline()).toMatch(headline);
    expect((await readLog())?.outcome?.kind).toBe(outcome);
  });

  it('has one batch, which is stored, if it lowers the sequence number for a retry, as Java does after an earlier batch failed', async () => {
    const { driver, program } = await start();
    const action = { kind: 'error', error: 'REQUEST_TIMED_OUT', phase: 'response' } as const;
    await program.send(['a'], { sequence: 0 });
    await driver.calls['faults.add']({ match: { api: 'Produce' }, action, when: { kind: 'once' } });
    for (const sequence of [1, 0]) await program.send(['b'], { sequence });
    const attempts = driver.sim.lab.history
      .listEntries()
      .flatMap((entry) => (entry.kind === 'requestReceived' ? entry.request.attempts : []));
    expect(attempts.map(({ evidence }) => evidence)).toEqual([null, null, 'sameContent']);
  });

  it('does not mark an equal record that follows a batch with an error', async () => {
    const { driver, program, listMarked } = await start();
    const action = { kind: 'error', error: 'REQUEST_TIMED_OUT', phase: 'response' } as const;
    await driver.calls['faults.add']({ match: { api: 'Produce' }, action, when: { kind: 'once' } });
    for (const sequence of [0, 1, 0]) await program.send(['a'], { sequence });
    expect(await listMarked()).toEqual([]);
  });
});

it('tells the author of a producer without a client.id what to set', async () => {
  const { driver, readHeadline } = await start();
  await new ScriptedProducer(driver, 'pay', '').send(['a']);
  expect(await readHeadline()).toMatch(/stored a new record from an unknown client.*Set a client\.id/);
});

it('exports no checksum of a single record without the record', async () => {
  const { driver, program } = await start();
  await program.send(['a']);
  const read = async (parts: ('logs' | 'timeline')[]) =>
    [...(await readEntries(await driver.export({ parts }))).values()].join();
  expect(await read(['logs', 'timeline'])).toMatch('recordCrcs');
  expect(await read(['timeline'])).not.toMatch(/recordCrcs|contentCrc/);
});
