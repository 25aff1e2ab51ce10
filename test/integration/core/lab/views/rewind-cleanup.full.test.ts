/** Checks that a log reads as it did at each position, whatever rolls, compaction and retention have done to it since. */
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import { listReadable } from '../../../../../renderer/drawings/system/readable-records.ts';
import { toHeadline } from '../../../../support/headline.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { createProducerSettings } from '../../../../support/lab/running-lab.ts';
import { readWindow } from '../../../../support/lab/window-queries.ts';

const ORDERS = { topic: 'orders', partition: 0 };
const UNCONFIRMED = { ...ORDERS, isConfirmed: false };
const COMPACT = {
  'cleanup.policy': 'compact',
  'min.cleanable.dirty.ratio': '0',
  'delete.retention.ms': '100',
};

/** Drives one transactional producer, and remembers what the window showed after each step. */
class Recorder {
  readonly driver: ReplayLab;
  readonly #shown: { at: number; log: unknown; bytes: Map<number, unknown> }[] = [];

  static async start(brokerCount: BrokerCount): Promise<Recorder> {
    const recorder = new Recorder(await ReplayLab.start(brokerCount));
    const { calls } = recorder.driver;
    await recorder.step(calls['topics.create']({ topic: 'orders', partitions: 1, configs: COMPACT }));
    await recorder.step(
      calls['producers.start'](createProducerSettings({ topic: 'orders', transactionalId: 'tx' })),
    );
    return recorder;
  }

  private constructor(driver: ReplayLab) {
    this.driver = driver;
  }

  async step(action: unknown): Promise<void> {
    const { sim } = this.driver;
    await sim.settle(Promise.resolve(action).then(() => sleep(sim.lab.clock, 600)));
    for (;;) {
      const at = sim.lab.bus.seq;
      const shown = await sim.settle(this.#read({}));
      if (at === sim.lab.bus.seq) return void this.#shown.push({ at, ...shown });
    }
  }

  /** Begins a transaction with one batch for each word. A capital letter is the tombstone of its key. */
  async write(batches: string): Promise<void> {
    await this.#command({ kind: 'begin' });
    for (const keys of batches.split(' ')) {
      const records = [...keys].map((key) => ({
        partition: 0,
        key: key.toLowerCase(),
        value: key < 'a' ? null : key,
      }));
      await this.#command({ kind: 'send', count: records.length, records });
    }
  }

  async endAndRoll(kind: 'commit' | 'abort'): Promise<void> {
    await this.#command({ kind });
    await this.step(this.driver.calls['topics.rollSegment'](UNCONFIRMED));
  }

  /** Cleans the log, and returns the keys that a read_committed consumer would then receive. */
  async clean(): Promise<string> {
    await this.step(this.driver.calls['topics.cleanLog'](UNCONFIRMED));
    const { records, count, isExact } = listReadable(await this.readLane({}), 'read_committed');
    expect({ count, isExact }).toEqual({ count: records.length, isExact: true });
    return records.map(({ key, value }) => value ?? key?.toUpperCase()).join('');
  }

  async readLane(ref: SourceRef, recordsMax = 64) {
    const lanes = await this.driver.calls['lanes.list']({ ...ref, topics: ['orders'], recordsMax });
    return requireNonNull(lanes.value[0], 'the lane');
  }

  /** Compares each step, and checks at every position between them that the batches fill the segments exactly. */
  async expectSamePast(): Promise<void> {
    const { driver } = this;
    for (const source of [{}, await driver.open(await driver.export())]) {
      for (const { at, log, bytes } of this.#shown) {
        const past = await driver.sim.settle(this.#read({ ...source, at }));
        expect(past.log, `at ${at}`).toEqual(log);
        for (const [offset, view] of past.bytes)
          expect(view, `offset ${offset} at ${at}`).toEqual(bytes.get(offset));
      }
      for (let at = this.#shown[0]?.at ?? 0; at <= (this.#shown.at(-1)?.at ?? 0); at++) {
        const { batches, segments, logStartOffset } = await this.readLane({ ...source, at });
        for (const { baseOffset, sizeBytes } of segments.filter(
          (each) => each.baseOffset >= logStartOffset,
        )) {
          const sizes = batches.map(({ segment, size }) => (segment === baseOffset ? size : 0));
          expect(
            sizes.reduce((sum, size) => sum + size, 0),
            `segment ${baseOffset} at ${at}`,
          ).toBe(sizeBytes);
        }
      }
    }
  }

  #command(command: Parameters<LabProcess['command']>[0]): Promise<void> {
    return this.step(this.driver.sim.lab.processes.all()[0]?.command(command));
  }

  async #read(ref: SourceRef) {
    const { calls } = this.driver;
    const { lanes, pages, headline } = await readWindow(calls, ref);
    const bytes = new Map<number, unknown>();
    for (const { baseOffset, removedBy, recordCount, records } of (await this.readLane(ref)).batches) {
      // Compaction also rewrites the batch of a tombstone that it keeps.
      const mayBeRewritten = ref.at !== undefined && records.some(({ value }) => value === null);
      if (!removedBy && !mayBeRewritten && recordCount > 0)
        bytes.set(baseOffset, await calls['logs.batchBytes']({ ...ref, ...ORDERS, baseOffset }));
    }
    return { log: { lanes, pages, headline }, bytes };
  }
}

test('shows the log between compactions, a crash and retention', async () => {
  const recorder = await Recorder.start(1);
  const { driver } = recorder;
  const { calls } = driver;
  const readChange = async () => {
    const { name, values } = (await calls['story.headline']({})).moment ?? {};
    return { name, ...values };
  };
  await recorder.write('a abc a');
  await recorder.step(calls['topics.rollSegment'](UNCONFIRMED));
  expect(await recorder.clean()).toBe('');
  expect(await readChange()).toMatchObject({ name: 'nothingCleaned', compactionLimit: 'openTransaction' });
  await recorder.endAndRoll('commit');
  expect(await recorder.clean()).toBe('bca');
  await recorder.write('x y');
  expect(await readChange()).toMatchObject({ name: 'stored' });
  await recorder.endAndRoll('abort');
  await recorder.write('B d');
  await recorder.endAndRoll('commit');
  expect(await recorder.clean()).toBe('caBd');
  expect(await readChange()).toMatchObject({
    count: 3,
    superseded: 1,
    aborted: 2,
    deleteHorizonMs: expect.any(Number),
  });
  await recorder.step(calls['broker.crash'](null));
  await recorder.step(calls['broker.start'](null));
  await recorder.write('c');
  await recorder.endAndRoll('commit');
  expect(await recorder.clean()).toBe('adc');
  expect(await readChange()).toMatchObject({ count: 2, superseded: 1, tombstones: 1 });
  expect(await readChange()).not.toHaveProperty('tombstone');
  await recorder.write('e');
  await recorder.endAndRoll('commit');
  expect(await recorder.clean()).toBe('adce');
  expect(await readChange()).toMatchObject({ count: 1, markers: 1 });
  expect(listReadable(await recorder.readLane({}, 2), 'read_committed')).toMatchObject({
    count: 1,
    isExact: false,
  });
  await recorder.expectSamePast();

  const configs = { 'cleanup.policy': 'delete', 'retention.ms': '1' };
  await recorder.step(calls['topics.configure']({ topic: 'orders', configs, isConfirmed: false }));
  expect(await recorder.clean()).toBe('');
  expect(await readChange()).toMatchObject({ name: 'segmentsDeleted', cause: 'time' });
  await recorder.expectSamePast();
  driver.live = { subject: 'sandbox' };
  const { steps } = await driver.expectSameWhenReopened();
  expect(steps.map(({ en }) => en.headline)).toContain(
    toHeadline('compacted', { count: 2, partition: 'orders-0' }),
  );
});

test.each(['pause', 'crash'] as const)(
  "shows each leader's own segments after a follower's %s and a failover",
  async (fault) => {
    const recorder = await Recorder.start(3);
    const { calls, sim } = recorder.driver;
    const findPartition = () => requireNonNull(sim.lab.cluster.metadata.partition(ORDERS), 'the partition');
    const [leader = 0, follower = 0] = findPartition().replicas;
    await recorder.write('a ab');
    await recorder.endAndRoll('commit');
    await recorder.write('b c');
    await recorder.step(calls[`broker.${fault}`]({ nodeId: follower }));
    await recorder.step(calls['topics.rollSegment'](UNCONFIRMED));
    expect(await recorder.clean()).toBe('ab');
    const scope = { clientIds: [], topics: ['orders'], partition: 0 };
    const { brokers = [] } = (await calls['diagrams.replicas'](scope)) ?? {};
    expect(brokers.filter(({ cells }) => cells[0]?.offset === 0).map(({ nodeId }) => nodeId)).toEqual([
      follower,
    ]);
    expect((await calls['diagrams.sequence'](scope)).logs[0]?.cells[0]?.offset).toBe(1);
    await recorder.step(calls['broker.start']({ nodeId: follower }));
    await sim.waitFor(() => expect(findPartition().isr).toHaveLength(3));
    await recorder.step(calls['broker.crash']({ nodeId: leader }));
    expect(findPartition().leader).toBe(follower);
    await recorder.expectSamePast();
    await recorder.endAndRoll('commit');
    expect(await recorder.clean()).toBe('abc');
    await recorder.expectSamePast();
  },
);

test('reports no loss if the new leader fetched a log that was already compacted', async () => {
  const recorder = await Recorder.start(3);
  const { calls, sim } = recorder.driver;
  const findPartition = () => requireNonNull(sim.lab.cluster.metadata.partition(ORDERS), 'the partition');
  const [leader = 0, follower = 0] = findPartition().replicas;
  await recorder.step(calls['broker.crash']({ nodeId: follower }));
  await recorder.write('a a A');
  await recorder.endAndRoll('commit');
  expect(await recorder.clean()).toBe('A');
  await recorder.step(calls['broker.start']({ nodeId: follower }));
  await sim.waitFor(() => expect(findPartition().isr).toHaveLength(3));
  await recorder.step(calls['broker.crash']({ nodeId: leader }));
  expect(findPartition().leader).toBe(follower);
  const moments = (await calls['story.moments']({ sinceSeq: 0, process: 'A' })).value;
  expect(moments.at(-1)).toMatchObject({ name: 'committed' });
  const scope = { clientIds: [], topics: ['orders'], partition: 0 };
  const { brokers = [] } = (await calls['diagrams.replicas'](scope)) ?? {};
  expect(brokers.map(({ cells }) => cells[0]?.offset)).toEqual([2, 2, 2]);
  expect((await calls['diagrams.sequence'](scope)).logs[0]?.cells[0]?.offset).toBe(2);
  await recorder.expectSamePast();
});

test('shows the records before a gap that is longer than the lane', async () => {
  const recorder = await Recorder.start(1);
  await recorder.write(`a ${'b'.repeat(40)} ${'b'.repeat(40)}`);
  await recorder.endAndRoll('commit');
  expect(await recorder.clean()).toBe('ab');
});
