/**
 * The broker must reject oversized batches, and keyless records for compacted topics.
 *
 * @see nisshi-io/nisshi compatibility findings (`FINDINGS.md` files under `compat`)
 */
import { describe, expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { CLIENT_VERSIONS, WireProducer } from '../support/protocol/wire-producer.ts';

describe.each(['kafkajs', 'tv2'] as const)('Produce with %s request versions', (name) => {
  test('rejects a batch above max.message.bytes without consuming its sequence number', async () => {
    const harness = await ReplayHarness.start({
      topics: ['t'],
      topicConfig: { 'max.message.bytes': '51200' },
    });
    const producer = await WireProducer.openAndInit(harness, null, CLIENT_VERSIONS[name]);
    expect(await producer.produce('t', ['x'.repeat(10 * 1024 * 1024)])).toBe('MESSAGE_TOO_LARGE');
    expect(await producer.produce('t', ['fits'])).toBe(0);
    expect(harness.formatLog('t')).toEqual(['0 e0 s0']);
  });

  test('rejects a keyless record for a compacted topic with INVALID_RECORD', async () => {
    const harness = await ReplayHarness.start({
      topics: ['t'],
      topicConfig: { 'cleanup.policy': 'compact' },
    });
    const producer = await WireProducer.openAndInit(harness, null, CLIENT_VERSIONS[name]);
    expect(await producer.produce('t', ['keyless'])).toBe('INVALID_RECORD');
    expect(harness.formatLog('t')).toEqual([]);
  });
});

test('the producer reports INVALID_RECORD for a keyless record and remains usable', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'], topicConfig: { 'cleanup.policy': 'compact' } });
  const producer = harness.producer();
  await expect(harness.send(producer, 't', 'keyless')).rejects.toMatchObject({ error: 'INVALID_RECORD' });
  const { offset } = await harness.settle(producer.send({ topic: 't', partition: 0, key: 'k', value: 'v' }));
  expect(offset).toBe(0);
});

test('a transaction with a record that was too large can only be aborted', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'], topicConfig: { 'max.message.bytes': '51200' } });
  const producer = await harness.startTransactionalProducer('x');
  producer.beginTransaction();
  await harness.send(producer, 't', 'fits');
  await expect(harness.send(producer, 't', 'x'.repeat(60_000))).rejects.toMatchObject({
    error: 'MESSAGE_TOO_LARGE',
  });
  await expect(harness.settle(producer.commitTransaction())).rejects.toThrow();
  await harness.settle(producer.abortTransaction());
  await harness.runTransaction(producer, 't', ['after']);
  expect(await harness.readAll('t', 'read_committed')).toEqual(['2 after']);
});
