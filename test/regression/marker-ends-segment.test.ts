/**
 * A consumer must advance past a segment that ends with a transaction marker.
 *
 * @see SOHU-Co/kafka-node#1336
 */
import { describe, expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { listDeliveredRecords, WireConsumer } from '../support/protocol/wire-consumer.ts';

const HOUR_MS = 3600 * 1000;

/** Writes two transactions so that the first COMMIT marker ends segment 0. */
async function startWithMarkerAtSegmentEnd(roll: 'size' | 'time'): Promise<ReplayHarness> {
  // Kafka's minimum for segment.bytes is 1 MiB.
  const topicConfig = { 'segment.bytes': '1048576', 'segment.ms': `${HOUR_MS}`, 'retention.ms': '-1' };
  const harness = await ReplayHarness.start({ topics: ['t'], topicConfig });
  const producer = await harness.startTransactionalProducer('x', { 'max.request.size': '2000000' });
  const filler = roll === 'size' ? 'f'.repeat(1_048_000) : 'f';
  await harness.runTransaction(producer, 't', [filler]);
  if (roll === 'time') await harness.advance(HOUR_MS + 1);
  await harness.runTransaction(producer, 't', ['x'.repeat(1000)]);
  return harness;
}

describe.each(['size', 'time'] as const)('a segment rolled by %s', (roll) => {
  test('can be read past its final COMMIT marker with any fetch size, also after a crash', async () => {
    const harness = await startWithMarkerAtSegmentEnd(roll);
    const segments = harness.broker.logs.get({ topic: 't', partition: 0 })?.segments() ?? [];
    expect(segments.map(({ baseOffset }) => baseOffset)).toEqual([0, 2]);

    const check = async (): Promise<void> => {
      for (const isCommitted of [true, false]) {
        for (const maxBytes of [1, 5_000_000]) {
          const reader = await WireConsumer.open(harness, 't', { isCommitted, maxBytes });
          const seen = listDeliveredRecords(await reader.fetchAll());
          expect(seen.map((line) => line.slice(0, 3))).toEqual([expect.stringMatching('0 f'), '2 x']);
          expect(listDeliveredRecords(await reader.fetchAll(1))).toHaveLength(1);
        }
      }
      const seen = await harness.readAll('t', 'read_committed');
      expect(seen.map((line) => line.slice(0, 3))).toEqual(['0 f', '2 x']);
    };
    await check();
    await harness.crash();
    await check();
  });
});
