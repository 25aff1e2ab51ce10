/**
 * A consumer must advance past an aborted batch that exceeds the fetch size.
 *
 * @see tulios/kafkajs#1256, tulios/kafkajs#1257
 */
import { expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { listBatchKinds, listDeliveredRecords, WireConsumer } from '../support/protocol/wire-consumer.ts';
import { WireProducer } from '../support/protocol/wire-producer.ts';

test('returns an oversized aborted batch in full, and its ABORT marker in the next fetch', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = await WireProducer.openAndInit(harness, 'x');
  await producer.add('t');
  await producer.produce('t', ['a'.repeat(170), 'b'.repeat(170)]);
  expect(await producer.end(false)).toBe('NONE');
  await harness.advance(10);

  const reader = await WireConsumer.open(harness, 't', { isCommitted: true, maxBytes: 170 });
  const fetches = await reader.fetchAll();
  expect(fetches.map(listBatchKinds)).toEqual([['data'], ['ABORT']]);
  expect(fetches[0]?.size).toBeGreaterThan(340);
  expect(fetches.map(({ batches }) => batches.at(-1)?.lastOffset)).toEqual([1, 2]);
  expect(fetches.map(({ aborted }) => aborted)).toEqual([
    [{ producerId: producer.producerId, firstOffset: 0 }],
    [{ producerId: producer.producerId, firstOffset: 0 }],
  ]);
  expect(listDeliveredRecords(fetches)).toEqual([]);
});
