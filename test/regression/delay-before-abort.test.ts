/**
 * A running read_committed consumer must not receive records that are aborted later (INV-09).
 *
 * @see streamnative/kop#1283
 */
import { describe, expect, test } from 'vitest';
import type { TransactionVersion } from '#core/broker/settings/finalized-features.ts';
import { ReplayHarness } from '../support/broker/replay-harness.ts';

describe.each<TransactionVersion>([1, 2])('transaction version %i', (transactionVersion) => {
  test('a polling read_committed consumer never receives records that are aborted 100 ms later', async () => {
    const harness = await ReplayHarness.start({ transactionVersion, topics: ['t'] });
    const producer = await harness.startTransactionalProducer('x');
    const consumer = harness.consumer({ 'isolation.level': 'read_committed' });
    consumer.assign([{ topic: 't', partition: 0 }]);
    const delivered: unknown[] = [];
    let isReading = true;
    const reading = (async () => {
      while (isReading) delivered.push(...(await consumer.poll(50)));
    })();

    for (let round = 0; round < 10; round++) {
      producer.beginTransaction();
      await harness.send(producer, 't', `r${round}`);
      await harness.advance(100);
      await harness.settle(producer.abortTransaction());
    }
    await harness.advance(1000);
    isReading = false;
    await harness.settle(reading);
    expect(delivered).toEqual([]);
    expect(await harness.settle(consumer.position({ topic: 't', partition: 0 }))).toBe(20);
    expect(harness.formatLog('t').filter((line) => line.includes('ABORT'))).toHaveLength(10);
  });
});
