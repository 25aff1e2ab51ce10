/**
 * A trailing transaction marker leaves a caught-up consumer group with a lag of 1.
 *
 * @see librdkafka#3917, spring-kafka#1587
 */
import { expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';

const T0 = { topic: 't', partition: 0 };

test("committing the last record's offset + 1 leaves a lag of 1 because of the marker", async () => {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  await harness.runTransaction(await harness.startTransactionalProducer('x'), 't', ['only']);
  const consumer = harness.consumer({ 'isolation.level': 'read_committed', 'group.id': 'g' });
  consumer.assign([T0]);
  expect(await harness.pollUntilIdle(consumer)).toEqual(['0 only']);
  await harness.settle(consumer.commitSync([{ ...T0, offset: 1 }]));

  const [committed] = await harness.settle(consumer.committed([T0]));
  const [end] = await harness.settle(consumer.endOffsets([T0]));
  expect([committed?.offset, end]).toEqual([1, 2]);
});

test("committing the consumer's position leaves no lag", async () => {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  await harness.runTransaction(await harness.startTransactionalProducer('x'), 't', ['only']);
  const consumer = harness.consumer({ 'isolation.level': 'read_committed', 'group.id': 'g' });
  consumer.assign([T0]);
  await harness.pollUntilIdle(consumer);
  expect(await harness.settle(consumer.position(T0))).toBe(2);
  await harness.settle(consumer.commitSync());
  const [committed] = await harness.settle(consumer.committed([T0]));
  expect(committed?.offset).toBe(2);
  expect(await harness.settle(consumer.endOffsets([T0]))).toEqual([
    await harness.settle(consumer.position(T0)),
  ]);
});
