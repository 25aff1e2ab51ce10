/**
 * One fetch response contains an aborted transaction between two committed ones (INV-09).
 *
 * @see kafka4beam/brod#659
 */
import { describe, expect, test } from 'vitest';
import type { TransactionVersion } from '#core/broker/settings/finalized-features.ts';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { listBatchKinds, listDeliveredRecords, WireConsumer } from '../support/protocol/wire-consumer.ts';

describe.each<TransactionVersion>([1, 2])('transaction version %i', (transactionVersion) => {
  test('hides only the aborted transaction between two commits of the same producer', async () => {
    const harness = await ReplayHarness.start({ transactionVersion, topics: ['t'] });
    const producer = await harness.startTransactionalProducer('x');
    await harness.runTransaction(producer, 't', ['one']);
    await harness.runTransaction(producer, 't', ['two'], 'abort');
    await harness.runTransaction(producer, 't', ['three']);

    const { producerId } = producer.producerIdAndEpoch;
    const reader = await WireConsumer.open(harness, 't', { isCommitted: true });
    const fetched = await reader.fetch(0);
    expect(listBatchKinds(fetched)).toEqual(['data', 'COMMIT', 'data', 'ABORT', 'data', 'COMMIT']);
    expect(fetched.aborted).toEqual([{ producerId, firstOffset: 2 }]);
    expect(listDeliveredRecords([fetched])).toEqual(['0 one', '4 three']);
    expect(await harness.readAll('t', 'read_committed')).toEqual(['0 one', '4 three']);
  });
});
