/**
 * An aborted record is visible under read_uncommitted and hidden under read_committed.
 *
 * @see redpanda#6630, twmb/franz-go#758
 */
import { expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { listDeliveredRecords, WireConsumer } from '../support/protocol/wire-consumer.ts';

test('delivers an aborted record only under read_uncommitted, whose response lists no aborted transactions', async () => {
  const harness = await ReplayHarness.start({ topics: ['foo'] });
  const producer = await harness.startTransactionalProducer('x');
  producer.beginTransaction();
  await harness.settle(producer.send({ topic: 'foo', partition: 0, key: '20', value: '111' }));
  await harness.settle(producer.abortTransaction());
  await harness.advance(1);

  const uncommitted = await (await WireConsumer.open(harness, 'foo')).fetch(0);
  const committed = await (await WireConsumer.open(harness, 'foo', { isCommitted: true })).fetch(0);
  expect(listDeliveredRecords([uncommitted])).toEqual(['0 111']);
  expect(uncommitted.aborted).toBeNull();
  expect(listDeliveredRecords([committed])).toEqual([]);
  expect(committed.aborted).toEqual([{ producerId: producer.producerIdAndEpoch.producerId, firstOffset: 0 }]);
  for (const { highWatermark, lastStableOffset, size } of [uncommitted, committed]) {
    expect({ highWatermark, lastStableOffset }).toEqual({ highWatermark: 2, lastStableOffset: 2 });
    expect(size).toBe(uncommitted.size);
  }
  expect(await harness.readAll('foo', 'read_uncommitted')).toEqual(['0 111']);
  expect(await harness.readAll('foo', 'read_committed')).toEqual([]);
});
