/**
 * A consumer must reach the end of a partition whose last offset is a transaction marker.
 *
 * @see kcat#264, risingwave#25121
 */
import { describe, expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { listDeliveredRecords, WireConsumer } from '../support/protocol/wire-consumer.ts';

const T0 = { topic: 't', partition: 0 };

describe.each(['commit', 'abort'] as const)('a partition that ends with a marker (%s)', (end) => {
  test('lets both raw fetches and the consumer reach the end offset', async () => {
    const harness = await ReplayHarness.start({ topics: ['t'] });
    const producer = await harness.startTransactionalProducer('x');
    await harness.runTransaction(producer, 't', ['a', 'b'], end);

    for (const isCommitted of [true, false]) {
      const reader = await WireConsumer.open(harness, 't', { isCommitted });
      const fetches = await reader.fetchAll();
      const last = fetches.at(-1)?.batches.at(-1);
      expect(last?.isControl).toBe(true);
      expect(last?.nextOffset).toBe(await reader.listOffset(-1));
      expect(listDeliveredRecords(fetches)).toHaveLength(isCommitted && end === 'abort' ? 0 : 2);
    }
    const consumer = harness.consumer({ 'isolation.level': 'read_committed' });
    consumer.assign([T0]);
    await harness.pollUntilIdle(consumer);
    const [endOffset] = await harness.settle(consumer.endOffsets([T0]));
    expect(await harness.settle(consumer.position(T0))).toBe(endOffset);
  });
});

test('a consumer reaches the end of a log that contains only 60 aborted transactions', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = await harness.startTransactionalProducer('x');
  for (let i = 0; i < 60; i++) await harness.runTransaction(producer, 't', [`m${i}`], 'abort');
  const consumer = harness.consumer({ 'isolation.level': 'read_committed', 'fetch.max.bytes': '1' });
  consumer.assign([T0]);
  expect(await harness.pollUntilIdle(consumer)).toEqual([]);
  expect(await harness.settle(consumer.position(T0))).toBe(120);
});
