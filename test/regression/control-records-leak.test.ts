/**
 * The broker returns control batches, and clients must hide them from the application.
 *
 * @see platformatic/kafka#137, dpkp/kafka-python#1853, kafka_ex#557
 */
import { expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { listDeliveredRecords, WireConsumer } from '../support/protocol/wire-consumer.ts';

const CONTROL_BIT = 1 << 5;

test.each([4, 5, 7, 11, 12])(
  'Fetch v%i returns control batches with attribute bit 5 set',
  async (version) => {
    const harness = await ReplayHarness.start({ topics: ['t'] });
    const producer = await harness.startTransactionalProducer('x');
    await harness.runTransaction(producer, 't', ['kept']);
    await harness.runTransaction(producer, 't', ['gone'], 'abort');

    const reader = await WireConsumer.open(harness, 't', { version });
    const [fetched] = await reader.fetchAll();
    expect(fetched?.batches.map(({ attributes }) => attributes & CONTROL_BIT)).toEqual([0, 32, 0, 32]);
    expect(fetched?.batches.map(({ isTransactional }) => isTransactional)).toEqual([true, true, true, true]);
    expect(fetched?.aborted).toBeNull();
    expect(listDeliveredRecords(fetched === undefined ? [] : [fetched])).toEqual(['0 kept', '2 gone']);
  },
);

test('the consumer hides control records and advances its position past them', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = await harness.startTransactionalProducer('x');
  await harness.runTransaction(producer, 't', ['kept']);
  await harness.runTransaction(producer, 't', ['gone'], 'abort');
  const consumer = harness.consumer();
  consumer.assign([{ topic: 't', partition: 0 }]);
  expect(await harness.pollUntilIdle(consumer)).toEqual(['0 kept', '2 gone']);
  expect(await harness.settle(consumer.position({ topic: 't', partition: 0 }))).toBe(4);
});
