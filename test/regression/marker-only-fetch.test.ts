/**
 * A consumer must advance past a fetch response that contains only a transaction marker.
 *
 * @see tulios/kafkajs#403, tulios/kafkajs#619, tulios/kafkajs#511
 */
import { expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { listBatchKinds, listDeliveredRecords, WireConsumer } from '../support/protocol/wire-consumer.ts';
import { WireProducer } from '../support/protocol/wire-producer.ts';

/** Writes 20 transactional records, their COMMIT marker at offset 20, and two non-transactional records. */
async function startWithMarkerInMiddle(): Promise<ReplayHarness> {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = await WireProducer.openAndInit(harness, 'x');
  await producer.add('t');
  for (let i = 0; i < 20; i++) expect(await producer.produce('t', [`m${i}`])).toBe(i);
  expect(await producer.end(true)).toBe('NONE');
  await harness.advance(10);
  const plain = await WireProducer.openAndInit(harness, null);
  expect(await plain.produce('t', ['m21', 'm22'])).toBe(21);
  return harness;
}

test('returns the COMMIT marker for a fetch at its offset, so the client fetches it only once', async () => {
  const harness = await startWithMarkerInMiddle();
  const reader = await WireConsumer.open(harness, 't', { isCommitted: true, maxBytes: 100 });
  const fetches = await reader.fetchAll();
  expect(fetches.filter(({ offset }) => offset === 20)).toHaveLength(1);
  expect(
    fetches.filter((fetched) => listBatchKinds(fetched)[0] === 'COMMIT').map(({ offset }) => offset),
  ).toEqual([20]);
  expect(listDeliveredRecords(fetches)).toHaveLength(22);
});

test('the consumer advances past a marker when polling one record at a time', async () => {
  const harness = await startWithMarkerInMiddle();
  const consumer = harness.consumer({ 'isolation.level': 'read_committed', 'max.poll.records': '1' });
  consumer.assign([{ topic: 't', partition: 0 }]);
  const got = await harness.pollUntilIdle(consumer);
  expect(got).toHaveLength(22);
  expect(got.slice(-3)).toEqual(['19 m19', '21 m21', '22 m22']);
  expect(await harness.settle(consumer.position({ topic: 't', partition: 0 }))).toBe(23);
});
