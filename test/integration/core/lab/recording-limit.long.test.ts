import { describe, expect, it } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { LabEvent } from '#core/events/event-bus.ts';
import type { EventType } from '#core/events/events.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { createPresentState } from '#core/lab/recording/lab-state.ts';
import { buildSystemView } from '#core/lab/views/system/system-view.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import { SequenceLab } from '../../../support/lab/sequence-lab.ts';

const PARTITION = { topic: 'payments', partition: 0 };
/** Each record fills one request, and 30 of them exceed the burst of 8 MiB. */
const VALUE = Buffer.alloc(400_000);
const RECORDS = 30;

async function start(brokerCount: BrokerCount = 1, config = {}) {
  const driver = await SequenceLab.start(2, 1, brokerCount);
  const { sim } = driver;
  const { lab } = sim;
  const options = (clientId: string, extra: object) => ({
    platform: lab.platform,
    config: { 'bootstrap.servers': lab.cluster.bootstrap, 'client.id': clientId, ...extra },
  });
  const producer = new KafkaProducer(options('load', { 'linger.ms': '0', ...config }));
  const send = (count: number, topic = PARTITION.topic) =>
    sim.settle(Promise.all(Array.from({ length: count }, () => producer.send({ topic, value: VALUE }))));
  const wait = (ms: number) => sim.settle(sleep(lab.clock, ms));
  const list = <T extends EventType>(type: T) =>
    lab.journal.since(0).filter((event) => event.type === type) as unknown as LabEvent<T>[];
  /** Returns how many of a client's requests were recorded, and how many were only counted. */
  const count = (clientId: string, api: 'Produce' | 'Fetch' = 'Produce') => ({
    recorded: lab.frames.list().filter((frame) => frame.clientId === clientId && frame.api.name === api)
      .length,
    counted: list('recording.skipped')
      .filter(({ data }) => data.clientId === clientId)
      .reduce((sum, { data }) => sum + (api === 'Produce' ? data.produceRequests : data.fetchRequests), 0),
  });
  return { driver, sim, lab, options, producer, send, wait, list, count };
}

describe('an external client above the recording rate', () => {
  it('has one rate in the system view, to the broker, because its partitions are not recorded', async () => {
    const { send, wait, lab } = await start();
    await send(RECORDS);
    await wait(1_000);
    const { links, messages } = buildSystemView(createPresentState(lab));
    expect(links.filter(({ rate }) => rate)).toMatchObject([
      { from: 'client:A@0@load', to: 'broker:', rate: { unit: 'requests' } },
    ]);
    expect(messages).toEqual([]);
  });

  it('has every request either recorded or counted, and is recorded again once it slows down', async () => {
    const { send, wait, list, count } = await start();
    await send(RECORDS);
    await wait(1_000);
    const { recorded, counted } = count('load');
    expect(counted).toBeGreaterThan(0);
    expect(recorded + counted).toBe(RECORDS);
    expect(list('log.appended')).toHaveLength(recorded);
    expect(list('frame.received').filter(({ data }) => data.api === 'Produce')).toHaveLength(recorded);
    expect(list('log.advanced').at(-1)?.data).toMatchObject({
      logEndOffset: RECORDS,
      highWatermark: RECORDS,
    });

    await wait(1_000);
    await send(1);
    expect(count('load')).toEqual({ recorded: recorded + 1, counted });
  });

  it('has one gap in the list of requests, the timeline and the sequence diagram, and its offsets in the history', async () => {
    const { driver, lab, send, wait, count } = await start();
    await send(RECORDS);
    await wait(600);
    const middle = lab.bus.seq;
    await send(2);
    await wait(1_000);
    const { recorded, counted } = count('load');
    const gap = { clientId: 'load', requestCount: counted };
    const filter = {
      clientIds: [],
      apis: [],
      topics: [],
      text: '',
      onlyErrors: false,
      includeIdle: false,
      untilFrame: null,
    };
    const listGaps = async (changes: object) =>
      (await driver.calls['requests.list']({ ...filter, ...changes })).gaps;
    expect(await listGaps({})).toMatchObject([gap]);
    expect(await listGaps({ at: middle })).toMatchObject([{ requestCount: counted - 2 }]);
    const lanes = driver.calls['lanes.list']({ topics: ['payments'], recordsMax: 2, at: middle });
    expect((await driver.sim.settle(Promise.resolve(lanes))).value).toMatchObject([
      { logEndOffset: RECORDS },
    ]);
    expect(await listGaps({ apis: ['Fetch'] })).toEqual([]);

    const { items, logs } = await driver.view({ clientId: 'load' });
    expect(items.filter(({ kind }) => kind === 'gap')).toMatchObject([{ gap }]);
    expect(logs).toMatchObject([{ unrecorded: { offset: recorded, lastOffset: RECORDS + 1 } }]);
    const moments = (await driver.calls['story.moments']({ sinceSeq: 0 })).value;
    expect(moments.at(-1)).toMatchObject({ name: 'routine', values: { isCounted: 'false' } });
    const partition = lab.history.partitions.find(PARTITION);
    expect([middle, PRESENT].map((at) => partition?.getOffsets(at).highWatermark)).toEqual([
      RECORDS,
      RECORDS + 2,
    ]);
  });

  it('stays visible in the lanes, with its topics and the true offsets', async () => {
    const { driver, sim, lab, send } = await start();
    await sim.settle(lab.createTopic('refunds', 1));
    const readLane = async () =>
      (await driver.calls['lanes.list']({ topics: ['payments'], recordsMax: 2 })).value[0];
    await sim.settle(readLane());
    await send(RECORDS);
    await send(1, 'refunds');
    await sim.waitFor(async () => {
      const lane = await readLane();
      expect(lane).toMatchObject({
        logEndOffset: RECORDS,
        consumers: [{ position: RECORDS }, { position: RECORDS }],
      });
      expect(await driver.calls['clients.external']({})).toMatchObject({
        value: [{ topics: ['payments', 'refunds'] }],
      });
    });
  });

  it("does not affect the lab's producers, whose appends follow the summary of their partition", async () => {
    const { driver, lab, send, count } = await start();
    const process = await driver.startProducer({});
    await send(RECORDS);
    const { seq } = lab.bus;
    await driver.send(process, 'A');
    const ends = lab.journal
      .since(seq)
      .flatMap(({ type, data }) =>
        type === 'log.advanced' || type === 'log.appended' ? `${type} ${data.logEndOffset}` : [],
      );
    expect(ends).toEqual([`log.advanced ${RECORDS}`, `log.appended ${RECORDS + 1}`]);

    for (let i = 0; i < RECORDS; i++) await driver.send(process, 'x'.repeat(VALUE.length));
    expect(count(process.clientId)).toEqual({ recorded: RECORDS + 1, counted: 0 });
  });

  it('still has its transaction, markers and rejected writes recorded', async () => {
    const { driver, sim, producer, send, list, count, wait } = await start(1, { 'transactional.id': 'pay' });
    await sim.settle(producer.initTransactions());
    producer.beginTransaction();
    await send(RECORDS);
    await driver.startProducer({ transactionalId: 'pay' });
    await expect(send(1)).rejects.toThrow();
    await wait(1_000);

    expect(count('load').counted).toBeGreaterThan(0);
    expect(
      list('txn.stateChanged')
        .map(({ data }) => data.to)
        .join(),
    ).toBe('Empty,Ongoing,PrepareAbort,CompleteAbort,Empty');
    expect(list('log.appended').find(({ data }) => data.marker === 'ABORT')?.data.baseOffset).toBe(RECORDS);
    const rejection = requireNonNull(list('produce.rejected')[0], 'a rejection').data;
    expect(rejection.checks.at(-1)).toMatchObject({ outcome: 'failed' });
    expect(list('frame.received').map(({ data }) => data.frame)).not.toContain(rejection.frame);
  });

  it('has a request and its retry recorded in full when a fault applies to it', async () => {
    const { driver, lab, send, list } = await start();
    await send(RECORDS);
    await driver.addFault('Produce', { kind: 'disconnect' });
    await send(1);
    const { frame } = requireNonNull(list('fault.applied')[0], 'a fault').data;
    expect(lab.frames.get(frame)).toMatchObject({ clientId: 'load', faults: [{ action: 'disconnect' }] });
    const arrivals = list('frame.received').filter(
      ({ data }) => data.api === 'Produce' && data.frame >= frame,
    );
    expect(arrivals.map(({ data }) => data.batches[0]?.baseSequence)).toEqual([RECORDS, RECORDS]);
  });

  it('has its fetches counted', async () => {
    const { sim, options, send, wait, count } = await start();
    await send(RECORDS);
    const consumer = new KafkaConsumer(options('reader', { 'max.partition.fetch.bytes': '1000' }));
    consumer.assign([PARTITION]);
    consumer.seek(PARTITION, 0);
    for (let read = 0; read < RECORDS;) read += (await sim.settle(consumer.poll(1_000))).length;
    await sim.settle(consumer.close());
    await wait(1_000);
    const { recorded, counted } = count('reader', 'Fetch');
    expect(recorded).toBeLessThan(RECORDS);
    expect(recorded + counted).toBeGreaterThanOrEqual(RECORDS);
  });

  it('has its replication summarized, unlike that of a recorded batch in the same partition', async () => {
    const { driver, lab, send, wait, list, count } = await start(3);
    const process = await driver.startProducer({});
    await send(RECORDS);
    await driver.send(process, 'A');
    await send(1);
    await wait(2_000);

    const replicated = list('replica.appended').filter(({ data }) => data.topic === PARTITION.topic);
    expect(count('load').counted).toBeGreaterThan(1);
    expect(replicated).toHaveLength(2 * (count('load').recorded + 1));
    expect(replicated.filter(({ data }) => data.baseOffset === RECORDS)).toHaveLength(2);
    const ends = list('log.advanced').filter(({ data }) => data.logEndOffset === RECORDS + 2);
    expect(ends.map(({ nodeId }) => nodeId).sort()).toEqual([1, 2, 3]);
    const partition = requireNonNull(lab.history.partitions.find(PARTITION), 'the partition');
    for (const nodeId of [1, 2, 3])
      expect(partition.getReplica(nodeId).getOffsets(PRESENT)).toMatchObject({
        logEndOffset: RECORDS + 2,
        highWatermark: RECORDS + 2,
      });
  });
});
