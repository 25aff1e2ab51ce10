/**
 * A consumer must filter interleaved transactions that abort in reverse order (INV-09).
 *
 * @see `read_committed_test.go` in twmb/franz-go; a note in confluentinc/kafka#145
 */
import { describe, expect, test } from 'vitest';
import type { TransactionVersion } from '#core/broker/settings/finalized-features.ts';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { listDeliveredRecords, WireConsumer } from '../support/protocol/wire-consumer.ts';

describe.each<TransactionVersion>([1, 2])('transaction version %i', (transactionVersion) => {
  test('lists interleaved aborted transactions in completion order and hides both', async () => {
    const harness = await ReplayHarness.start({ transactionVersion, topics: ['t'] });
    const [first, second] = [
      await harness.startTransactionalProducer('p1'),
      await harness.startTransactionalProducer('p2'),
    ];
    for (const [producer, value] of [[first, 'a0'] as const, [second, 'b1'] as const]) {
      producer.beginTransaction();
      await harness.send(producer, 't', value);
    }
    await harness.send(first, 't', 'a2');
    for (const producer of [second, first]) {
      await harness.settle(producer.abortTransaction());
      await harness.advance(1);
    }
    await harness.runTransaction(await harness.startTransactionalProducer('p3'), 't', ['kept']);

    const reader = await WireConsumer.open(harness, 't', { isCommitted: true });
    const fetched = await reader.fetch(0);
    expect(fetched.aborted).toEqual([
      { producerId: second.producerIdAndEpoch.producerId, firstOffset: 1 },
      { producerId: first.producerIdAndEpoch.producerId, firstOffset: 0 },
    ]);
    expect(listDeliveredRecords([fetched])).toEqual(['5 kept']);
    expect(await harness.readAll('t', 'read_committed')).toEqual(['5 kept']);
  });
});
