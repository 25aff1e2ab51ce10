/**
 * Concurrent idempotent sends must not cause OUT_OF_ORDER_SEQUENCE_NUMBER.
 *
 * @see tulios/kafkajs#598, tulios/kafkajs#1005, tulios/kafkajs#1050
 */
import { expect, test } from 'vitest';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import { ReplayHarness } from '../support/broker/replay-harness.ts';

test('concurrent idempotent sends use contiguous sequence numbers and all succeed', async () => {
  const errors: string[] = [];
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = harness.producer(
    { 'batch.size': '0', 'linger.ms': '0' },
    { onResponse: (notice) => errors.push(...notice.errors.map(({ error }) => error)) },
  );
  const send = (value: string) => producer.send({ topic: 't', partition: 0, value });
  const acknowledged: number[] = [];
  for (let round = 0; round < 2; round++) {
    const sends = Array.from({ length: 30 }, (_, i) => send(`${round}-${i}`));
    acknowledged.push(...(await harness.settle(Promise.all(sends))).map(({ offset }) => offset));
  }
  for (let i = 0; i < 10; i++) {
    const pair = await harness.settle(Promise.all([send(`a${i}`), send(`b${i}`)]));
    acknowledged.push(...pair.map(({ offset }) => offset));
  }
  expect(acknowledged).toEqual(Array.from({ length: 80 }, (_, i) => i));
  expect(errors).toEqual([]);

  const log = harness.broker.logs.get({ topic: 't', partition: 0 });
  expect(log?.logEndOffset).toBe(80);
  let sequence = 0;
  for (const batch of log?.batchesFrom(0) ?? []) {
    expect(batch.baseSequence).toBe(sequence);
    sequence += [...readRecords(batch)].length;
  }
});
