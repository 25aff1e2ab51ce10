/**
 * initTransactions() must not hang when an application restarts after a commit.
 *
 * @see streamnative/kop#1412
 */
import { describe, expect, test } from 'vitest';
import type { TransactionVersion } from '#core/broker/settings/finalized-features.ts';
import { ReplayHarness } from '../support/broker/replay-harness.ts';

const IDS = ['x1', 'x2'];

/** Runs the reported program, which commits one transaction per ID. Returns the elapsed time in ms. */
async function run(harness: ReplayHarness): Promise<number> {
  const startMs = harness.clock.monotonicMs();
  for (const id of IDS) {
    const producer = await harness.startTransactionalProducer(id);
    await harness.runTransaction(producer, 't', [id]);
    await harness.settle(producer.close());
  }
  return harness.clock.monotonicMs() - startMs;
}

describe.each<TransactionVersion>([1, 2])('transaction version %i', (transactionVersion) => {
  test.each(['nothing', 'restart', 'crash'] as const)(
    'keeps CompleteCommit and finishes a second run within 1 s (broker event between runs: %s)',
    async (between) => {
      const harness = await ReplayHarness.start({ transactionVersion, topics: ['t'] });
      await run(harness);
      if (between !== 'nothing') await harness[between]();
      for (const id of IDS) {
        expect(harness.broker.transactions.describe(id).transaction?.state).toBe('CompleteCommit');
      }
      expect(await run(harness)).toBeLessThan(1000);
      expect(await harness.readAll('t', 'read_committed')).toEqual(['0 x1', '2 x2', '4 x1', '6 x2']);
    },
  );
});
