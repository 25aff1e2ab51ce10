/**
 * Ending a transaction before any partition has been added to it.
 *
 * @see librdkafka#4849, rust-rdkafka#349
 */
import { describe, expect, test } from 'vitest';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { CLIENT_VERSIONS, WireProducer } from '../support/protocol/wire-producer.ts';

describe('ending a transaction early', () => {
  test.each([0, 1])(
    'EndTxn v%i rejects both abort and commit in state Empty with INVALID_TXN_STATE',
    async (end) => {
      const harness = await ReplayHarness.start({ topics: ['t'] });
      const producer = await WireProducer.openAndInit(harness, 'x', { ...CLIENT_VERSIONS.librdkafka, end });
      expect(await producer.end(false)).toBe('INVALID_TXN_STATE');
      expect(await producer.end(true)).toBe('INVALID_TXN_STATE');
      expect(harness.broker.transactions.describe('x')).toMatchObject({
        error: 'NONE',
        transaction: { state: 'Empty', producerEpoch: 0 },
      });
      expect(harness.formatLog('t')).toEqual([]);
    },
  );

  test('EndTxn v5 rejects a commit in state Empty, but accepts an abort and bumps the epoch', async () => {
    const harness = await ReplayHarness.start({ topics: ['t'] });
    const producer = await WireProducer.openAndInit(harness, 'x', CLIENT_VERSIONS.tv2);
    expect(await producer.end(true)).toBe('INVALID_TXN_STATE');
    expect(await producer.end(false)).toBe('NONE');
    expect(producer.producerEpoch).toBe(1);
  });

  test('accepts an abort immediately after five records are produced', async () => {
    const harness = await ReplayHarness.start({ topics: ['t'] });
    const producer = await WireProducer.openAndInit(harness, 'x', CLIENT_VERSIONS.librdkafka);
    await producer.add('t');
    for (let i = 0; i < 5; i++) await producer.produce('t', [`m${i}`]);
    expect(await producer.end(false)).toBe('NONE');
    await harness.advance(1);
    expect(await harness.readAll('t', 'read_committed')).toEqual([]);
  });
});

describe.each(['1', '2'])('transaction version %s', (version) => {
  test.each(['commit', 'abort'] as const)(
    'an empty %s succeeds in the producer and writes no marker',
    async (end) => {
      const transactionVersion = version === '1' ? 1 : 2;
      const harness = await ReplayHarness.start({ transactionVersion, topics: ['t'] });
      const producer = await harness.startTransactionalProducer('x');
      await harness.runTransaction(producer, 't', [], end);
      await harness.runTransaction(producer, 't', ['after']);
      expect(await harness.readAll('t', 'read_committed')).toEqual(['0 after']);
    },
  );
});
