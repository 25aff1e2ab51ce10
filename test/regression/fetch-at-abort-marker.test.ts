/**
 * A read_committed consumer must handle a fetch that starts at an ABORT marker (INV-09).
 *
 * @see platformatic/kafka#391, platformatic/kafka#393
 */
import { expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { listBatchKinds, listDeliveredRecords, WireConsumer } from '../support/protocol/wire-consumer.ts';
import { WireProducer } from '../support/protocol/wire-producer.ts';

test('lists the aborted transaction when a fetch starts at its ABORT marker', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = await WireProducer.openAndInit(harness, 'x');
  await producer.add('t');
  expect(await producer.produce('t', ['gone'])).toBe(0);
  await producer.end(false);
  await harness.advance(10);
  await harness.runTransaction(await harness.startTransactionalProducer('y'), 't', ['kept']);

  const reader = await WireConsumer.open(harness, 't', { isCommitted: true });
  const fetched = await reader.fetch(1);
  expect(listBatchKinds(fetched)).toEqual(['ABORT', 'data', 'COMMIT']);
  expect(fetched.aborted).toEqual([{ producerId: producer.producerId, firstOffset: 0 }]);
  expect(listDeliveredRecords([fetched])).toEqual(['2 kept']);
  expect((await reader.fetch(2)).aborted).toEqual([]);
});

test('a consumer that seeks to an ABORT marker receives the records after it', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = await harness.startTransactionalProducer('x');
  await harness.runTransaction(producer, 't', ['gone'], 'abort');
  await harness.runTransaction(producer, 't', ['kept']);
  const consumer = harness.consumer({ 'isolation.level': 'read_committed' });
  consumer.assign([{ topic: 't', partition: 0 }]);
  consumer.seek({ topic: 't', partition: 0 }, 1);
  expect(await harness.pollUntilIdle(consumer)).toEqual(['2 kept']);
});
