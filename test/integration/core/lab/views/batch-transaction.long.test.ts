import fs from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { PartitionReport } from '#core/inspect/transactions/partition-report.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { requireCapability } from '#core/lab/cluster/cluster.ts';
import { startLabWithClient } from '../../../../support/lab/running-lab.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { fixturePath } from '../../../../support/system/files.ts';

const ORDERS = { topic: 'orders', partition: 0 };

test.each(['txn-basic', 'txn-tv1', 'rolled', 'compacted', 'delete-records'])(
  'finds the records that Kafka read for each marker of %s',
  async (set) => {
    const { running, client } = await startLabWithClient();
    onTestFinished(() => running.stop());
    const { id: source } = await client.call('opened.open', { path: fixturePath(`log-dirs/${set}/data`) });
    const states = (await client.call('transactions.list', { source })).value;
    const reports: PartitionReport[] = JSON.parse(
      fs.readFileSync(fixturePath(`log-dirs/${set}/verdicts.json`), 'utf8'),
    ).partitions;
    expect.hasAssertions();
    for (const { topic, partition, records, logStartOffset } of reports) {
      const retained = records.filter(({ offset }) => offset >= logStartOffset);
      const matched: string[] = [];
      for (const { offset, producerId, verdict } of retained.filter((each) =>
        each.verdict.startsWith('marker'),
      )) {
        const transactionalId =
          states?.find((state) => state.producerId === producerId)?.transactionalId ?? null;
        const found = await client.call('logs.transaction', {
          source,
          topic,
          partition,
          baseOffset: offset,
          transactionalId,
        });
        // The window has no transactional ID to pass while a directory is being scanned.
        const unscanned = { source, topic, partition, baseOffset: offset, transactionalId: null };
        expect(await client.call('logs.transaction', unscanned)).toEqual(found);
        const own = retained.filter(({ kind, markerOffset }) => kind === 'data' && markerOffset === offset);
        expect(found?.segments.reduce((sum, { recordCount }) => sum + recordCount, 0)).toBe(own.length);
        if (own.length > 0 && verdict === 'marker-abort')
          expect(found?.indexEntry).toMatchObject({ lastOffset: offset });
        const stateRecords = found?.coordinator.records ?? [];
        const outcome = verdict === 'marker-abort' ? 'Abort' : 'Commit';
        expect(stateRecords.map(({ value }) => value?.state).join(' ')).toMatch(
          new RegExp(`^(Ongoing )+Prepare${outcome} Complete${outcome}$`),
        );
        matched.push(...stateRecords.map((record) => `${record.partition}@${record.offset}`));
      }
      expect(new Set(matched).size).toBe(matched.length);
    }
  },
);

test('recognises a marker that Kafka’s log cleaner has scheduled for deletion', async () => {
  const { running, client } = await startLabWithClient();
  onTestFinished(() => running.stop());
  const { id: source } = await client.call('opened.open', { path: fixturePath('log-dirs/compacted/data') });
  const marker = { source, topic: 'compact', partition: 0, baseOffset: 10, transactionalId: null };
  expect(await client.call('logs.transaction', marker)).toMatchObject({
    segments: [],
    completeness: 'cleaned',
  });
});

describe('on the lab’s broker', () => {
  async function start() {
    const sim = await SimLab.start();
    const { lab } = sim;
    await lab.cluster.admin.createTopic({
      name: 'orders',
      partitions: 1,
      overrides: { 'cleanup.policy': 'compact' },
    });
    const producer = new KafkaProducer({
      platform: lab.platform,
      config: { 'bootstrap.servers': lab.cluster.bootstrap, 'transactional.id': 'tx' },
    });
    await sim.settle(producer.initTransactions());
    producer.beginTransaction();
    await sim.settle(producer.send({ ...ORDERS, key: 'k', value: 'v' }));
    const find = async (baseOffset: number, at?: number) => {
      await sim.settle(sleep(lab.clock, 500));
      return sim.settle(
        Promise.resolve(
          createLabHandlers(lab)['logs.transaction']({ ...ORDERS, at, baseOffset, transactionalId: 'tx' }),
        ),
      );
    };
    return { sim, lab, producer, find };
  }

  test('reports compaction, and the transaction as it was at earlier positions', async () => {
    const { sim, lab, producer, find } = await start();
    const control = requireCapability(lab.cluster, 'control');
    const open = await find(0);
    const whenOpen = lab.bus.seq;
    expect(open).toMatchObject({
      status: 'open',
      coordinator: { records: [{ value: { state: 'Ongoing' } }] },
    });
    await sim.settle(producer.abortTransaction());
    const aborted = await find(1);
    const whenAborted = lab.bus.seq;
    control.rollSegment(ORDERS);
    await sim.settle(control.cleanLog(ORDERS));
    expect(await find(1)).toMatchObject({ segments: [], completeness: 'compacted' });
    expect(await find(0, whenOpen)).toEqual(open);
    expect(await find(1, whenAborted)).toEqual({ ...aborted, indexEntry: 'unavailable' });
  });

  test('finds the state records of a transaction that over 1,000 newer ones followed', async () => {
    const { sim, producer, find } = await start();
    for (let i = 0; i < 350; i++) {
      await sim.settle(producer.commitTransaction());
      producer.beginTransaction();
      await sim.settle(producer.send({ ...ORDERS, key: 'k', value: 'v' }));
    }
    expect((await find(1))?.coordinator.records.map(({ offset }) => offset)).toEqual([1, 2, 3]);
  });
});
