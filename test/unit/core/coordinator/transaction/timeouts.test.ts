import { describe, expect, test, vi } from 'vitest';
import { splitIntoTombstoneBatches } from '#core/coordinator/transaction/timeouts.ts';
import type { ProducerIdResult } from '#core/coordinator/transaction/transaction-requests.ts';
import type { TransactionVersion } from '../../../../support/coordinator/transaction-harness.ts';
import { TransactionHarness } from '../../../../support/coordinator/transaction-harness.ts';

const SCAN = { 'transaction.abort.timed.out.transaction.cleanup.interval.ms': '1' };

function init(harness: TransactionHarness, timeoutMs: number, transactionalId = 'tx'): ProducerIdResult {
  return harness.coordinator.initProducerId({
    transactionalId,
    timeoutMs,
    producerId: -1,
    producerEpoch: -1,
  });
}

function open(harness: TransactionHarness, partition = 0): void {
  const partitions = [{ topic: 'orders', partition }];
  const producer = { transactionalId: 'tx', producerId: 1000, producerEpoch: 0 };
  expect(harness.coordinator.addPartitions({ ...producer, partitions, clientTransactionVersion: 0 })).toBe(
    'NONE',
  );
}

function getState(harness: TransactionHarness): string | undefined {
  return harness.coordinator.describe('tx').transaction?.state;
}

describe('the transaction timeout', () => {
  test('aborts a transaction only once it is strictly exceeded', async () => {
    const harness = await new TransactionHarness(1, SCAN).start();
    init(harness, 2000);
    open(harness);
    await harness.clock.advance(2000);
    expect(getState(harness)).toBe('Ongoing');
    await harness.clock.advance(2);
    expect(getState(harness)).toBe('CompleteAbort');
  });

  test('starts with the first partition and is not extended by later ones', async () => {
    const harness = await new TransactionHarness(1, SCAN).start();
    init(harness, 2000);
    await harness.clock.advance(5000);
    open(harness);
    await harness.clock.advance(1900);
    open(harness, 1);
    await harness.clock.advance(200);
    expect(getState(harness)).toBe('CompleteAbort');
    expect(harness.markers.written.map(({ partition }) => partition)).toEqual(['orders-0', 'orders-1']);
  });

  test.each([
    [1000, 0],
    [1001, 1001],
  ])('after the clock is set back by %i ms, starts %i ms earlier', async (setBackMs, earlierMs) => {
    const harness = await new TransactionHarness(1).start();
    init(harness, 2000);
    open(harness);
    const startMs = harness.clock.nowMs();
    vi.spyOn(harness.clock, 'nowMs').mockReturnValue(startMs - setBackMs);
    expect(harness.coordinator.describe('tx').transaction?.startedAtMs).toBe(startMs - earlierMs);
  });

  test('is checked every 10 s by default', async () => {
    const harness = await new TransactionHarness(1).start();
    init(harness, 1);
    open(harness);
    await harness.clock.advance(9_999);
    expect(getState(harness)).toBe('Ongoing');
    await harness.clock.advance(2);
    expect(getState(harness)).toBe('CompleteAbort');
  });

  test.each<[TransactionVersion, string[], number]>([
    [0, ['PrepareAbort 1000/1', 'CompleteAbort 1000/1'], 0],
    [1, ['PrepareAbort 1000/1', 'CompleteAbort 1000/1'], 0],
    [2, ['PrepareAbort 1000/1', 'CompleteAbort 1000/1'], 2],
  ])("aborts using the cluster's transaction version %i", async (version, history, clientVersion) => {
    const harness = await new TransactionHarness(version, SCAN).start();
    init(harness, 1);
    open(harness);
    await harness.clock.advance(10);
    expect(harness.history(2)).toEqual(history);
    expect(harness.records().at(-1)?.clientTransactionVersion).toBe(clientVersion);
    expect(harness.listEvents('txn.stateChanged').map(({ cause }) => cause)).toEqual([
      'initProducerId',
      'addPartitions',
      'timeout',
      'markersWritten',
    ]);
  });

  test('lets a TV2 producer recover by aborting, but fences a TV1 producer', async () => {
    for (const [version, onAbort, onCommit] of [
      [2, 'NONE', 'INVALID_TXN_STATE'],
      [0, 'PRODUCER_FENCED', 'PRODUCER_FENCED'],
    ] as const) {
      const harness = await new TransactionHarness(2, SCAN).start();
      init(harness, 1);
      open(harness);
      await harness.clock.advance(10);
      const end = { transactionalId: 'tx', producerId: 1000, producerEpoch: 0, transactionVersion: version };
      expect(harness.coordinator.endTransaction({ ...end, commit: true }).error).toBe(onCommit);
      expect(harness.coordinator.endTransaction({ ...end, commit: false }).error).toBe(onAbort);
    }
  });

  test('does not apply to two-phase commit', async () => {
    const harness = await new TransactionHarness(2, {
      ...SCAN,
      'transaction.two.phase.commit.enable': 'true',
    }).start();
    const request = {
      transactionalId: 'tx',
      timeoutMs: 0,
      producerId: -1,
      producerEpoch: -1,
      enable2Pc: true,
    };
    harness.coordinator.initProducerId(request);
    open(harness);
    await harness.clock.advance(100);
    expect(getState(harness)).toBe('Ongoing');
  });

  test('retries an abort that could not be written', async () => {
    const harness = await new TransactionHarness(1, SCAN).start();
    init(harness, 1);
    open(harness);
    harness.log.injectedErrors.push('NOT_ENOUGH_REPLICAS', 'NOT_ENOUGH_REPLICAS');
    await harness.clock.advance(20);
    expect(harness.history(2)).toEqual(['PrepareAbort 1000/1', 'CompleteAbort 1000/1']);
  });

  test('does not abort a transaction in PrepareCommit (INV-07)', async () => {
    const harness = await new TransactionHarness(1, SCAN).start();
    init(harness, 1);
    open(harness);
    harness.markerDelayMs = 1000;
    const end = { transactionalId: 'tx', producerId: 1000, producerEpoch: 0, commit: true };
    harness.coordinator.endTransaction({ ...end, transactionVersion: 0 });
    await harness.clock.advance(1100);
    expect(getState(harness)).toBe('CompleteCommit');
  });

  test('keeps its start time after a reload', async () => {
    const harness = await new TransactionHarness(1, SCAN).start();
    init(harness, 2000);
    open(harness);
    await harness.clock.advance(1500);
    await harness.restart();
    await harness.clock.advance(400);
    expect(getState(harness)).toBe('Ongoing');
    await harness.clock.advance(200);
    expect(getState(harness)).toBe('CompleteAbort');
  });

  test('does not fire while the coordinator is stopped', async () => {
    const harness = await new TransactionHarness(1, SCAN).start();
    init(harness, 1);
    open(harness);
    harness.coordinator.close();
    await harness.clock.advance(1000);
    expect(harness.history(1)).toEqual(['Ongoing 1000/0']);
    expect(harness.clock.pendingCount).toBe(0);
    expect(harness.coordinator.describe('tx').error).toBe('COORDINATOR_NOT_AVAILABLE');
  });
});

describe('transactional ID expiration', () => {
  const EXPIRY = {
    'transactional.id.expiration.ms': '5000',
    'transaction.remove.expired.transaction.cleanup.interval.ms': '1000',
  };

  test('writes a tombstone and invalidates the producer ID', async () => {
    const harness = await new TransactionHarness(2, EXPIRY).start();
    init(harness, 60000);
    await harness.clock.advance(4999);
    expect(getState(harness)).toBe('Empty');
    await harness.clock.advance(1);
    expect(harness.coordinator.describe('tx').error).toBe('TRANSACTIONAL_ID_NOT_FOUND');
    expect(harness.history()).toEqual(['Empty 1000/0', 'tombstone']);
    expect(harness.listEvents('txn.stateChanged').at(-1)).toMatchObject({
      from: 'Empty',
      to: 'Dead',
      cause: 'expired',
      logPartition: 0,
      logOffset: 1,
    });
    const producer = { transactionalId: 'tx', producerId: 1000, producerEpoch: 0 };
    const end = { ...producer, commit: false, transactionVersion: 2 };
    expect(harness.coordinator.endTransaction(end).error).toBe('INVALID_PRODUCER_ID_MAPPING');
    expect(init(harness, 60000)).toMatchObject({ producerId: 1001, producerEpoch: 0 });
    await harness.restart();
    expect(harness.coordinator.describe('tx').transaction).toMatchObject({ producerId: 1001 });
  });

  test('counts from the last update and skips ongoing transactions', async () => {
    const harness = await new TransactionHarness(2, EXPIRY).start();
    init(harness, 60000);
    await harness.clock.advance(4000);
    open(harness);
    await harness.clock.advance(20_000);
    expect(getState(harness)).toBe('Ongoing');
    const end = { transactionalId: 'tx', producerId: 1000, producerEpoch: 0, commit: true };
    harness.coordinator.endTransaction({ ...end, transactionVersion: 2 });
    await harness.clock.advance(4000);
    expect(getState(harness)).toBe('CompleteCommit');
    await harness.clock.advance(2000);
    expect(harness.coordinator.describe('tx').error).toBe('TRANSACTIONAL_ID_NOT_FOUND');
  });

  test('is retried if the tombstone cannot be written', async () => {
    const harness = await new TransactionHarness(2, EXPIRY).start();
    init(harness, 60000);
    harness.log.injectedErrors.push('NOT_ENOUGH_REPLICAS');
    await harness.clock.advance(5500);
    expect(getState(harness)).toBe('Empty');
    await harness.clock.advance(1000);
    expect(harness.coordinator.describe('tx').error).toBe('TRANSACTIONAL_ID_NOT_FOUND');
  });

  test('groups tombstones into size-limited batches', async () => {
    const harness = await new TransactionHarness(2, EXPIRY).start();
    for (let i = 0; i < 20; i++) init(harness, 60000, `tx-${i}`);
    await harness.clock.advance(6000);
    expect(harness.coordinator.transactions()).toEqual([]);
    const batches = [...harness.log.readAll({ topic: '__transaction_state', partition: 0 })];
    expect(batches.at(-1)).toMatchObject({ recordCount: 20, baseSequence: -1 });
    const long = Array.from({ length: 30 }, (_, i) => `${i}`.padStart(20_000, 'x'));
    const split = splitIntoTombstoneBatches(long);
    expect(split.flat()).toEqual(long);
    expect(split.length).toBe(3);
    expect(splitIntoTombstoneBatches([])).toEqual([]);
  });
});

describe.each([1, 2] as const)('skipping a timeout under TV%i', (version) => {
  test('aborts only an open transaction, and bumps its epoch once', async () => {
    const harness = await new TransactionHarness(version).start();
    const abort = () => expect(harness.coordinator.abortNow('tx', 'timeout')).toBe('NONE');
    abort();
    init(harness, 60_000);
    abort();
    open(harness);
    abort();
    abort();
    await harness.settle();
    expect(harness.history()).toEqual([
      'Empty 1000/0',
      'Ongoing 1000/0',
      'PrepareAbort 1000/1',
      'CompleteAbort 1000/1',
    ]);
  });

  test('expires a transactional ID only after its transaction is complete', async () => {
    const harness = await new TransactionHarness(version).start();
    const { coordinator } = harness;
    expect(coordinator.expireNow('tx')).toBe('NONE');
    init(harness, 60_000);
    open(harness);
    expect(coordinator.expireNow('tx')).toBe('CONCURRENT_TRANSACTIONS');
    coordinator.abortNow('tx', 'admin');
    expect(coordinator.expireNow('tx')).toBe('CONCURRENT_TRANSACTIONS');
    await harness.settle();
    expect([coordinator.expireNow('tx'), harness.history(1)]).toEqual(['NONE', ['tombstone']]);
    coordinator.onResignation(0);
    expect(coordinator.expireNow('tx')).toBe('NOT_COORDINATOR');
  });
});
