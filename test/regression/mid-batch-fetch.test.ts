/**
 * A fetch from the middle of a batch must not lose or repeat records.
 *
 * @see nisshi-io/nisshi franz-go compatibility finding 1
 */
import { expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { listDeliveredRecords, WireConsumer } from '../support/protocol/wire-consumer.ts';
import { WireProducer } from '../support/protocol/wire-producer.ts';

async function startWithTwoBatches(): Promise<ReplayHarness> {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = await WireProducer.openAndInit(harness, null);
  await producer.produce('t', ['a0', 'a1']);
  await producer.produce('t', ['b2', 'b3']);
  return harness;
}

test('returns the whole batch that contains the fetch offset, and the client skips earlier records', async () => {
  const harness = await startWithTwoBatches();
  const reader = await WireConsumer.open(harness, 't');
  const expected = { 0: [0, 2], 1: [0, 2], 2: [2], 3: [2] };
  for (const [offset, baseOffsets] of Object.entries(expected)) {
    const fetched = await reader.fetch(Number(offset));
    expect(fetched.batches.map(({ baseOffset }) => baseOffset)).toEqual(baseOffsets);
  }
  expect(listDeliveredRecords([await reader.fetch(1)])).toEqual(['1 a1', '2 b2', '3 b3']);
  expect(listDeliveredRecords([await reader.fetch(3)])).toEqual(['3 b3']);
  expect((await reader.fetch(4)).size).toBe(0);
});

test.each([
  [1, ['1 a1', '2 b2', '3 b3']],
  [3, ['3 b3']],
])('a consumer that seeks to offset %i receives that record first', async (offset, expected) => {
  const harness = await startWithTwoBatches();
  const consumer = harness.consumer();
  consumer.assign([{ topic: 't', partition: 0 }]);
  consumer.seek({ topic: 't', partition: 0 }, offset);
  expect(await harness.pollUntilIdle(consumer)).toEqual(expected);
});
