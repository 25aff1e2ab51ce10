import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { ProducerBatch } from '#core/client/producer/batching/producer-batch.ts';
import { TxnPartitionMap } from '#core/client/producer/transactions/txn-partition-map.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { ClientHarness } from '../../../../support/client/client-harness.ts';
import { buildProduceResponse } from '../../../../support/client/scripted-broker.ts';

const MAX = 2 ** 31 - 1;

/** Makes the next batch start at `MAX`, as if that many records had been acknowledged. */
function skipToLastSequence(): void {
  const spy = vi.spyOn(TxnPartitionMap.prototype, 'assign');
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementationOnce(function (this: TxnPartitionMap, batch, producer) {
    const earlier = {
      key: batch.key,
      recordCount: MAX,
      lastSequence: MAX - 1,
      hasSequence: true,
      setProducerState: () => undefined,
    } as unknown as ProducerBatch;
    this.assign(earlier, producer, false);
    this.acknowledge(earlier, 0);
    this.assign(batch, producer, false);
  });
}

/** Sends two records, fails the first requests with `errors`, and returns the accepted base sequences in order. */
async function sendAcrossWrap(batchSize: number, ...errors: ErrorName[]): Promise<readonly number[]> {
  skipToLastSequence();
  const harness = new ClientHarness({ topics: { t: 1 } });
  const sequences: number[] = [];
  harness.broker.on('Produce', (request) =>
    buildProduceResponse(request, (_topic, _partition, records) => {
      sequences.push(new RecordBatch(records).baseSequence);
      return { errorCode: 0, baseOffset: MAX + sequences.length };
    }),
  );
  harness.broker.rejectProduce(...errors);
  const producer = harness.producer({ 'batch.size': String(batchSize) });
  for (let i = 0; i < 2; i++) void producer.send({ topic: 't', value: Buffer.alloc(100) });
  await harness.advance(5000);
  return sequences;
}

describe('the sequence number wraps from 2^31 - 1 to 0', () => {
  test('between consecutive batches', async () => {
    expect(await sendAcrossWrap(0)).toEqual([MAX, 0]);
  });

  test('without reordering retried batches', async () => {
    expect(await sendAcrossWrap(0, 'NOT_ENOUGH_REPLICAS', 'NOT_ENOUGH_REPLICAS')).toEqual([MAX, 0]);
  });

  test('between the parts of a split batch', async () => {
    // The first split keeps batch.size, and the second halves it.
    expect(await sendAcrossWrap(350, 'MESSAGE_TOO_LARGE', 'MESSAGE_TOO_LARGE')).toEqual([MAX, 0]);
  });
});
