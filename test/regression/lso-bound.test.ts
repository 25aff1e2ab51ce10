/**
 * Under read_committed, Fetch and ListOffsets must stop at the last stable offset (INV-09).
 *
 * @see nisshi-io/nisshi#689
 */
import { describe, expect, test } from 'vitest';
import type { TransactionVersion } from '#core/broker/settings/finalized-features.ts';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { WireConsumer } from '../support/protocol/wire-consumer.ts';

const T0 = [{ topic: 't', partition: 0 }];

describe.each<TransactionVersion>([1, 2])('transaction version %i', (transactionVersion) => {
  test('hides an open transaction from read_committed fetches and offset lookups until it commits', async () => {
    const harness = await ReplayHarness.start({ transactionVersion, topics: ['t'] });
    const committed = harness.consumer({ 'isolation.level': 'read_committed' });
    const uncommitted = harness.consumer();
    committed.assign(T0);
    const producer = await harness.startTransactionalProducer('x');
    producer.beginTransaction();
    for (const value of ['a', 'b', 'c']) await harness.send(producer, 't', value);

    expect(await harness.pollUntilIdle(committed)).toEqual([]);
    expect(await harness.settle(committed.endOffsets(T0))).toEqual([0]);
    expect(await harness.settle(uncommitted.endOffsets(T0))).toEqual([3]);
    const reader = await WireConsumer.open(harness, 't', { isCommitted: true });
    expect(await reader.fetch(0)).toMatchObject({ highWatermark: 3, lastStableOffset: 0, size: 0 });
    expect(await reader.listOffset(0)).toBe(-1);

    await harness.settle(producer.commitTransaction());
    expect(await harness.pollUntilIdle(committed)).toEqual(['0 a', '1 b', '2 c']);
    expect(await harness.settle(committed.endOffsets(T0))).toEqual([4]);
    expect(await reader.listOffset(0)).toBe(0);
  });

  test('an open transaction blocks later records from other producers', async () => {
    const harness = await ReplayHarness.start({ transactionVersion, topics: ['t'] });
    const open = await harness.startTransactionalProducer('open');
    open.beginTransaction();
    await harness.send(open, 't', 'held');
    await harness.runTransaction(await harness.startTransactionalProducer('quick'), 't', ['done']);
    const plain = harness.producer();
    await harness.send(plain, 't', 'plain');

    const consumer = harness.consumer({ 'isolation.level': 'read_committed' });
    consumer.assign(T0);
    expect(await harness.pollUntilIdle(consumer)).toEqual([]);
    await harness.settle(open.abortTransaction());
    expect(await harness.pollUntilIdle(consumer)).toEqual(['1 done', '3 plain']);
  });
});
