/**
 * The admin APIs must report a transaction that its producer left open.
 *
 * @see redpanda#11948
 */
import { describe, expect, test } from 'vitest';
import type { TransactionVersion } from '#core/broker/settings/finalized-features.ts';
import { ReplayHarness } from '../support/broker/replay-harness.ts';

const T0 = { topic: 't', partition: 0 };

describe.each<TransactionVersion>([1, 2])('transaction version %i', (transactionVersion) => {
  test.each(['nothing', 'restart', 'crash'] as const)(
    'lists an open transaction, its producer and its first offset (preceding broker event: %s)',
    async (between) => {
      const harness = await ReplayHarness.start({ transactionVersion, topics: ['t'] });
      await harness.runTransaction(await harness.startTransactionalProducer('done'), 't', ['before']);
      const producer = await harness.startTransactionalProducer('open');
      producer.beginTransaction();
      await harness.send(producer, 't', 'held');
      const { producerId, epoch: producerEpoch } = producer.producerIdAndEpoch;
      await harness.settle(producer.close(0));
      if (between !== 'nothing') await harness[between]();

      const admin = harness.admin();
      const listed = await harness.settle(admin.listTransactions({ states: ['Ongoing'] }));
      expect(listed).toEqual([{ transactionalId: 'open', coordinatorId: 1, producerId, state: 'Ongoing' }]);
      const [described] = await harness.settle(admin.describeTransactions(['open']));
      expect(described).toMatchObject({ state: 'Ongoing', producerId, producerEpoch, partitions: [T0] });
      const [states = []] = await harness.settle(admin.describeProducers([T0]));
      expect(states.filter(({ currentTransactionStartOffset: at }) => at >= 0)).toMatchObject([
        { producerId, producerEpoch, lastSequence: 0, currentTransactionStartOffset: 2 },
      ]);
    },
  );
});
