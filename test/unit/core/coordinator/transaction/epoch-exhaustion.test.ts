/** Tests producer ID rotation on epoch exhaustion. The expected results were recorded from Apache Kafka 4.3.1. */
import { describe, expect, test } from 'vitest';
import { CoordinatorTimer } from '#core/coordinator/runtime/coordinator-timer.ts';
import { createTransactionMetadata } from '#core/coordinator/transaction/transaction-metadata.ts';
import type { ProducerIdResult } from '#core/coordinator/transaction/transaction-requests.ts';
import { TransactionShard } from '#core/coordinator/transaction/transaction-shard.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { TransactionHarness } from '../../../../support/coordinator/transaction-harness.ts';

const LAST = { producerId: 12, producerEpoch: 32766 };
const FENCED = { error: 'PRODUCER_FENCED', producerId: -1, producerEpoch: -1 };

/** Starts a coordinator with `tx` in state Empty at epoch 32766, the highest that a client can hold. */
async function startAtLastEpoch(version: 1 | 2, timeoutMs = 60000): Promise<TransactionHarness> {
  const harness = new TransactionHarness(version);
  const init = { transactionalId: 'tx', producerId: 12, timeoutMs, nowMs: harness.clock.nowMs() };
  harness.store({ ...createTransactionMetadata(init), producerEpoch: 32766, previousProducerId: 12 });
  await harness.start();
  return harness;
}

function init(
  harness: TransactionHarness,
  expected = { producerId: -1, producerEpoch: -1 },
): ProducerIdResult {
  return harness.coordinator.initProducerId({ transactionalId: 'tx', timeoutMs: 60000, ...expected });
}

function open(harness: TransactionHarness): void {
  const partitions = [{ topic: 'orders', partition: 0 }];
  const request = { transactionalId: 'tx', ...LAST, partitions, clientTransactionVersion: 0 };
  expect(harness.coordinator.addPartitions(request)).toBe('NONE');
}

function end(harness: TransactionHarness, commit: boolean, producer = LAST): ProducerIdResult {
  return harness.coordinator.endTransaction({
    transactionalId: 'tx',
    ...producer,
    commit,
    transactionVersion: 2,
  });
}

describe('InitProducerId at the last epoch', () => {
  test('rotates to a new producer ID', async () => {
    const harness = await startAtLastEpoch(2);
    expect(init(harness)).toEqual({ error: 'NONE', producerId: 1000, producerEpoch: 0 });
    expect(init(harness, LAST)).toEqual(FENCED);
  });

  test('changes nothing while no producer ID is available', async () => {
    const harness = await startAtLastEpoch(2);
    harness.producerIds.isAvailable = false;
    expect(init(harness).error).toBe('COORDINATOR_LOAD_IN_PROGRESS');
    expect(harness.history()).toEqual(['Empty 12/32766']);
  });

  test('accepts a retry with the old producer ID until the next epoch bump', async () => {
    const harness = await startAtLastEpoch(2);
    expect(init(harness, { ...LAST, producerEpoch: 5 }).error).toBe('UNKNOWN_SERVER_ERROR');
    expect(init(harness, LAST)).toEqual({ error: 'NONE', producerId: 1000, producerEpoch: 0 });
    expect(init(harness, LAST)).toEqual({ error: 'NONE', producerId: 1000, producerEpoch: 0 });
    expect(init(harness, { ...LAST, producerEpoch: 32767 })).toEqual(FENCED);
    expect(init(harness, { ...LAST, producerEpoch: 32765 })).toEqual(FENCED);
    expect(harness.history()).toEqual(['Empty 12/32766', 'Empty 1000/0 previous 12', 'Empty 1000/0']);
    expect(init(harness)).toMatchObject({ producerId: 1000, producerEpoch: 1 });
    expect(init(harness, LAST)).toEqual(FENCED);
  });
});

describe('TV2 EndTxn at the last epoch', () => {
  test('returns the new producer ID, also on a retry', async () => {
    const harness = await startAtLastEpoch(2);
    open(harness);
    const next = { error: 'NONE', producerId: 1000, producerEpoch: 0 };
    expect(end(harness, true)).toEqual(next);
    await harness.settle();
    expect(end(harness, true)).toEqual(next);
    expect(end(harness, false).error).toBe('INVALID_TXN_STATE');
    expect(end(harness, true, { ...LAST, producerEpoch: 32765 }).error).toBe('INVALID_PRODUCER_ID_MAPPING');
    expect(end(harness, false, { producerId: 1000, producerEpoch: 0 })).toEqual({
      ...next,
      producerEpoch: 1,
    });
    expect(end(harness, false).error).toBe('INVALID_PRODUCER_ID_MAPPING');
    expect(harness.history()).toEqual([
      'Empty 12/32766',
      'Ongoing 12/32766',
      'PrepareCommit 12/32767 next 1000',
      'CompleteCommit 1000/0 previous 12',
      'PrepareAbort 1000/1',
      'CompleteAbort 1000/1',
    ]);
    expect(harness.markers.written).toMatchObject([{ producerId: 12, producerEpoch: 32767, commit: true }]);
  });

  test('rotates the producer ID when aborting an empty transaction', async () => {
    const harness = await startAtLastEpoch(2);
    const next = { error: 'NONE', producerId: 1000, producerEpoch: 0 };
    expect(end(harness, false)).toEqual(next);
    expect(end(harness, false)).toEqual(next);
    expect(init(harness, LAST)).toEqual(next);
    expect(harness.history()).toEqual([
      'Empty 12/32766',
      'PrepareAbort 12/32767 next 1000',
      'CompleteAbort 1000/0 previous 12',
      'Empty 1000/0',
    ]);
  });

  test('returns COORDINATOR_LOAD_IN_PROGRESS while no producer ID is available', async () => {
    const harness = await startAtLastEpoch(2);
    open(harness);
    harness.producerIds.isAvailable = false;
    expect(end(harness, true)).toEqual({
      error: 'COORDINATOR_LOAD_IN_PROGRESS',
      producerId: -1,
      producerEpoch: -1,
    });
    expect(init(harness).error).toBe('COORDINATOR_LOAD_IN_PROGRESS');
    harness.producerIds.isAvailable = true;
    expect(end(harness, true).error).toBe('NONE');
  });

  test('recovers the new producer ID after a crash before the markers are written', async () => {
    const harness = await startAtLastEpoch(2);
    harness.markerDelayMs = 1000;
    open(harness);
    end(harness, true);
    await harness.restart();
    await harness.settle(1000);
    expect(harness.history(2)).toEqual([
      'PrepareCommit 12/32767 next 1000',
      'CompleteCommit 1000/0 previous 12',
    ]);
    expect(end(harness, true)).toEqual({ error: 'NONE', producerId: 1000, producerEpoch: 0 });
  });
});

describe('fencing at the last epoch', () => {
  test('rotates the producer ID with the abort under TV2', async () => {
    const harness = await startAtLastEpoch(2);
    open(harness);
    expect(init(harness).error).toBe('CONCURRENT_TRANSACTIONS');
    await harness.settle();
    expect(init(harness)).toEqual({ error: 'NONE', producerId: 1000, producerEpoch: 1 });
    expect(harness.history(3)).toEqual([
      'PrepareAbort 12/32767 next 1000',
      'CompleteAbort 1000/0 previous 12',
      'Empty 1000/1',
    ]);
  });

  test('lets the fenced producer reinitialise with the new ID under TV2', async () => {
    const harness = await startAtLastEpoch(2);
    open(harness);
    expect(init(harness, LAST).error).toBe('CONCURRENT_TRANSACTIONS');
    await harness.settle();
    expect(init(harness, LAST)).toEqual({ error: 'NONE', producerId: 1000, producerEpoch: 0 });
  });

  test('uses epoch 32767 under TV1 and rotates the producer ID on the next InitProducerId', async () => {
    const harness = await startAtLastEpoch(1);
    open(harness);
    expect(init(harness).error).toBe('CONCURRENT_TRANSACTIONS');
    await harness.settle();
    expect(init(harness)).toEqual({ error: 'NONE', producerId: 1000, producerEpoch: 0 });
    expect(harness.history(3)).toEqual([
      'PrepareAbort 12/32767',
      'CompleteAbort 12/32767',
      'Empty 1000/0 previous 12',
    ]);
  });

  test('returns UNKNOWN_SERVER_ERROR when the fenced producer reinitialises under TV1', async () => {
    const harness = await startAtLastEpoch(1);
    open(harness);
    init(harness, LAST);
    await harness.settle();
    expect(init(harness, LAST).error).toBe('UNKNOWN_SERVER_ERROR');
    expect(end(harness, false)).toEqual({ error: 'NONE', producerId: 12, producerEpoch: 32767 });
  });

  test('rotates the producer ID on a transaction timeout under TV2', async () => {
    const harness = await startAtLastEpoch(2, 1000);
    open(harness);
    await harness.settle(11_000);
    expect(end(harness, false)).toEqual({ error: 'NONE', producerId: 1000, producerEpoch: 0 });
    expect(init(harness, LAST)).toEqual({ error: 'NONE', producerId: 1000, producerEpoch: 0 });
  });
});

describe('finding the transactional ID of a producer ID', () => {
  test('includes the ID before a rotation, even if its records were compacted away', async () => {
    const harness = new TransactionHarness(2);
    const metadata = createTransactionMetadata({
      transactionalId: 'tx',
      producerId: 12,
      timeoutMs: 1,
      nowMs: 0,
    });
    harness.store(metadata);
    harness.store({ ...metadata, previousProducerId: 0 });
    const { coordinator } = await harness.start();
    expect([0, 12, 13, -1].map((id) => coordinator.findTransactionalId(id))).toEqual([
      'tx',
      'tx',
      undefined,
      undefined,
    ]);
  });

  test('covers the latest 20,000 producer IDs', () => {
    const clock = new SimClock();
    const shard = new TransactionShard({
      clock,
      partition: 0,
      coordinatorEpoch: 0,
      timer: new CoordinatorTimer(clock),
      onLoaded: () => undefined,
    });
    for (let producerId = 0; producerId <= 20_000; producerId++) {
      const metadata = createTransactionMetadata({
        transactionalId: 'tx',
        producerId,
        timeoutMs: 1,
        nowMs: 0,
      });
      shard.replay(
        { transactionalId: 'tx', metadata, version: 1 },
        { offset: producerId, timestampMs: 0, producerId: -1, producerEpoch: -1 },
      );
    }
    expect([0, 1].map((id) => shard.findTransactionalId(id))).toEqual([undefined, 'tx']);
  });
});
