/**
 * The commit of a fenced producer must fail with a fatal error.
 *
 * @see librdkafka's test 0103, `do_test_fenced_txn`
 */
import { describe, expect, test } from 'vitest';
import type { TransactionVersion } from '#core/broker/settings/finalized-features.ts';
import { ReplayHarness } from '../support/broker/replay-harness.ts';

async function startWithFencedProducer(transactionVersion: TransactionVersion) {
  const harness = await ReplayHarness.start({ transactionVersion, topics: ['t'] });
  const first = await harness.startTransactionalProducer('x');
  first.beginTransaction();
  await harness.send(first, 't', 'lost');
  await harness.startTransactionalProducer('x');
  return { world: harness, first };
}

async function expectAborted(harness: ReplayHarness): Promise<void> {
  expect(await harness.readAll('t', 'read_committed')).toEqual([]);
  expect(harness.formatLog('t').at(-1)).toMatch(/^1 ABORT/);
}

describe.each<TransactionVersion>([1, 2])('a fenced producer, transaction version %i', (version) => {
  test('fails fatally on commit, and its records stay invisible to read_committed', async () => {
    const { world: harness, first } = await startWithFencedProducer(version);
    await expect(harness.settle(first.commitTransaction())).rejects.toMatchObject({
      exception: 'ProducerFencedException',
    });
    expect(first.transactionState).toBe('FATAL_ERROR');
    await expectAborted(harness);
  });

  test('gets INVALID_PRODUCER_EPOCH on send, and can then neither commit nor abort', async () => {
    const { world: harness, first } = await startWithFencedProducer(version);
    await expect(harness.send(first, 't', 'late')).rejects.toMatchObject({ error: 'INVALID_PRODUCER_EPOCH' });
    await expect(harness.settle(first.commitTransaction())).rejects.toThrow();
    await expect(harness.settle(first.abortTransaction())).rejects.toMatchObject({
      exception: 'ProducerFencedException',
    });
    expect(first.transactionState).toBe('FATAL_ERROR');
    await expectAborted(harness);
  });
});
