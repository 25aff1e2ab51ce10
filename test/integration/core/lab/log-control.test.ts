import { describe, expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { requireCapability } from '#core/lab/cluster/cluster.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';

const ORDERS = { topic: 'orders', partition: 0 };
const COMPACT = { 'cleanup.policy': 'compact' };

async function start(overrides: Record<string, string>, brokerCount: BrokerCount = 1) {
  const sim = await SimLab.start(brokerCount);
  const { lab } = sim;
  const control = requireCapability(lab.cluster, 'control');
  const files = requireCapability(lab.cluster, 'files');
  const replicas = [[1, 2, 3].slice(0, brokerCount)];
  await lab.cluster.admin.createTopic({ name: 'orders', partitions: 1, replicas, overrides });
  const createProducer = (config = {}) =>
    new KafkaProducer({
      platform: lab.platform,
      config: { 'bootstrap.servers': lab.cluster.bootstrap, ...config },
    });
  const producer = createProducer();
  return {
    sim,
    lab,
    control,
    files,
    createProducer,
    /** Sends one batch for each key. */
    async send(keys: string, value: string | null = 'v') {
      for (const key of keys) await sim.settle(producer.send({ ...ORDERS, key, value }));
    },
    roll: () => control.rollSegment(ORDERS),
    clean: () => sim.settle(control.cleanLog(ORDERS)),
    elapse: (ms: number) => sim.settle(sleep(lab.clock, ms)),
    listOffsets: () =>
      files
        .readBatches(ORDERS, 0)
        .flatMap(({ baseOffset, recordCount }) => (recordCount > 0 ? baseOffset : [])),
  };
}

describe('rolling and cleaning on request', () => {
  test('rolls only a segment with records, and records the new one', async () => {
    const { sim, lab, send, roll } = await start({});
    expect(roll()).toBe(false);
    await send('ab');
    expect([roll(), roll()]).toEqual([true, false]);
    await sim.waitFor(() =>
      expect(lab.history.cluster.findPartition(ORDERS)?.segments).toMatchObject([
        { baseOffset: 0, nextOffset: 2 },
        { baseOffset: 2, sizeBytes: 0 },
      ]),
    );
  });

  test('compacts only closed segments that are old and dirty enough', async () => {
    const { send, roll, clean, elapse, listOffsets } = await start({
      ...COMPACT,
      'min.compaction.lag.ms': '1000',
    });
    expect(await clean()).toMatchObject({ compaction: { hasRun: false, limit: 'logEnd' }, retention: null });
    await send('aba');
    expect((await clean()).compaction).toMatchObject({ hasRun: false, limit: 'activeSegment' });
    roll();
    expect((await clean()).compaction).toMatchObject({ hasRun: false, limit: 'minCompactionLag' });
    await elapse(1000);
    expect((await clean()).compaction).toMatchObject({ hasRun: true, firstUncleanableOffset: 3 });
    await send('b');
    roll();
    await elapse(1000);
    expect((await clean()).compaction).toMatchObject({
      hasRun: false,
      limit: 'dirtyRatio',
      dirtyRatio: 1 / 3,
    });
    expect(listOffsets()).toEqual([1, 2, 3]);
  });

  test('does not compact a segment with an open transaction', async () => {
    const { sim, createProducer, send, roll, clean, listOffsets } = await start(COMPACT);
    const producer = createProducer({ 'transactional.id': 'tx' });
    await send('aa');
    await sim.settle(producer.initTransactions());
    producer.beginTransaction();
    await sim.settle(producer.send({ ...ORDERS, key: 'a', value: 'v' }));
    roll();
    expect((await clean()).compaction).toMatchObject({ hasRun: false, limit: 'openTransaction' });
    expect(listOffsets()).toEqual([0, 1, 2]);
  });

  test('deletes segments only after retention.ms', async () => {
    const { send, clean, elapse } = await start({ 'retention.ms': '1000' });
    await send('a');
    expect(await clean()).toEqual({
      compaction: null,
      retention: { deletedSegments: 0, limit: 'withinRetention' },
    });
    await elapse(1001);
    expect((await clean()).retention).toEqual({ deletedSegments: 1, limit: 'logEnd' });
  });

  test('removes nothing during an export, and runs concurrent requests in turn', async () => {
    const { sim, control, files, send, roll, clean } = await start({ 'cleanup.policy': 'compact,delete' });
    await send('aa');
    roll();
    const captured = await sim.settle(files.capture());
    expect(await clean()).toMatchObject({
      compaction: { limit: 'suspended' },
      retention: { limit: 'suspended' },
    });
    captured.release();
    const results = await sim.settle(Promise.all([control.cleanLog(ORDERS), control.cleanLog(ORDERS)]));
    expect(results.map(({ compaction }) => compaction?.hasRun)).toEqual([true, false]);
  });

  test('moves the batches of a lane when compaction merges segments and removes nothing', async () => {
    const { sim, lab, send, roll, clean, elapse } = await start(COMPACT);
    const calls = createLabHandlers(lab);
    const listSegments = async () => {
      await elapse(1000);
      const lanes = Promise.resolve(calls['lanes.list']({ topics: ['orders'], recordsMax: 8 }));
      return (await sim.settle(lanes)).value[0]?.batches.map(({ segment }) => segment);
    };
    for (const key of 'ab') {
      await send(key);
      roll();
    }
    expect(await listSegments()).toEqual([0, 1]);
    await clean();
    expect(await listSegments()).toEqual([0, 0]);
  });

  test('skips a paused follower, and rejects a paused leader', async () => {
    const { sim, control, send, roll, clean, elapse, listOffsets } = await start(COMPACT, 3);
    await send('aa');
    await elapse(1000);
    await control.pause(3);
    roll();
    await clean();
    await control.resume(3);
    await sim.settle(control.stop('crash', 1));
    expect(listOffsets()).toEqual([1]);
    await sim.settle(control.stop('crash', 2));
    expect(listOffsets()).toEqual([0, 1]);
    await control.pause(3);
    await expect(clean()).rejects.toMatchObject({ failure: { code: 'BROKER_DOWN' } });
  });
});

describe("the sandbox's log controls", () => {
  test("delete an external client's records only after confirmation, also in a later session", async () => {
    const { sim, lab, send, roll, listOffsets } = await start(COMPACT);
    const calls = createLabHandlers(lab);
    const configure = (configs: Record<string, string>) =>
      calls['topics.configure']({ topic: 'orders', configs, isConfirmed: false });
    await send('aa');
    expect(await calls['topics.rollSegment']({ ...ORDERS, isConfirmed: false })).toBe('external');
    expect(roll()).toBe(true);
    expect(await calls['topics.cleanLog']({ ...ORDERS, isConfirmed: false })).toBe('external');
    expect(await configure({ 'cleanup.policy': 'compact,delete' })).toBe('external');
    expect(await configure({ 'retention.bytes': '1' })).toBe('external');
    expect(await configure({ 'retention.ms': '-1' })).toBeNull();
    expect(lab.cluster.metadata.topic('orders')?.overrides).toEqual({ ...COMPACT, 'retention.ms': '-1' });
    expect(listOffsets()).toEqual([0, 1]);
    await sim.settle(Promise.resolve(calls['topics.cleanLog']({ ...ORDERS, isConfirmed: true })));
    expect(listOffsets()).toEqual([1]);
    await sim.relaunch();
    expect(await createLabHandlers(sim.lab)['topics.cleanLog']({ ...ORDERS, isConfirmed: false })).toBe(
      'unknown',
    );
  });

  test.each([
    ['segment.bytes', '100', 'at least 1048576'],
    ['retention.ms', 'soon', 'Not a number'],
    ['min.cleanable.dirty.ratio', '2', 'no more than 1'],
  ])('reject %s=%s', async (name, value, reason) => {
    const { lab } = await start({});
    const calls = createLabHandlers(lab);
    const configs = { [name]: value };
    await expect(calls['topics.configure']({ topic: 'orders', configs, isConfirmed: true })).rejects.toThrow(
      reason,
    );
    await expect(calls['topics.create']({ topic: 'other', partitions: 1, configs })).rejects.toThrow(reason);
    expect(lab.cluster.metadata.topic('orders')?.overrides).toEqual({});
  });

  test('reject an empty segment and an internal topic', async () => {
    const roll = createLabHandlers((await start({})).lab)['topics.rollSegment'];
    await expect(roll({ ...ORDERS, isConfirmed: true })).rejects.toThrow('is empty');
    await expect(roll({ topic: '__consumer_offsets', partition: 0, isConfirmed: true })).rejects.toThrow(
      'internal',
    );
  });
});
