/**
 * A client that reuses a sequence number has twenty sends acknowledged, but only one record is stored.
 *
 * @see platformatic/kafka#326
 */
import { expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { WireProducer } from '../support/protocol/wire-producer.ts';

test('acknowledges a repeated sequence number with the original offset and stores one record', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = await WireProducer.openAndInit(harness, null);
  const offsets = [];
  for (let i = 0; i < 20; i++) offsets.push(await producer.produce('t', [`m${i}`], 0));
  expect(offsets).toEqual(Array.from({ length: 20 }, () => 0));
  expect(await harness.readAll('t', 'read_uncommitted')).toEqual(['0 m0']);
});

test('stores all twenty records when the client increments its sequence number', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = await WireProducer.openAndInit(harness, null);
  for (let i = 0; i < 20; i++) expect(await producer.produce('t', [`m${i}`])).toBe(i);
});

test('stores all twenty concurrent sends from the built-in idempotent producer', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = harness.producer({ 'batch.size': '0', 'linger.ms': '0' });
  const sends = Array.from({ length: 20 }, (_, i) =>
    producer.send({ topic: 't', partition: 0, value: `m${i}` }),
  );
  const offsets = (await harness.settle(Promise.all(sends))).map(({ offset }) => offset);
  expect(offsets).toEqual(Array.from({ length: 20 }, (_, i) => i));
  expect((await harness.readAll('t', 'read_uncommitted')).length).toBe(20);
});

test('stores twenty identical records when idempotence is disabled', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = harness.producer({ 'enable.idempotence': 'false' });
  const sends = Array.from({ length: 20 }, () => producer.send({ topic: 't', partition: 0, value: 'same' }));
  const offsets = (await harness.settle(Promise.all(sends))).map(({ offset }) => offset);
  expect(new Set(offsets).size).toBe(20);
});

test('rejects a duplicate that is older than the last five batches', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = await WireProducer.openAndInit(harness, null);
  for (let i = 0; i < 6; i++) await producer.produce('t', [`m${i}`]);
  expect(await producer.produce('t', ['m1'], 1)).toBe(1);
  expect(await producer.produce('t', ['m0'], 0)).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
});
