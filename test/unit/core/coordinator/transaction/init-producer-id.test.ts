import { describe, expect, test } from 'vitest';
import type { ProducerIdResult } from '#core/coordinator/transaction/transaction-requests.ts';
import type { TransactionVersion } from '../../../../support/coordinator/transaction-harness.ts';
import { TransactionHarness } from '../../../../support/coordinator/transaction-harness.ts';

const DATA = [{ topic: 'orders', partition: 0 }];

function init(
  harness: TransactionHarness,
  expected: { producerId: number; producerEpoch: number } = { producerId: -1, producerEpoch: -1 },
  timeoutMs = 60000,
): ProducerIdResult {
  return harness.coordinator.initProducerId({ transactionalId: 'tx', timeoutMs, ...expected });
}

function open(harness: TransactionHarness, { producerId, producerEpoch }: ProducerIdResult): void {
  const request = { transactionalId: 'tx', producerId, producerEpoch, partitions: DATA };
  expect(harness.coordinator.addPartitions({ ...request, clientTransactionVersion: 0 })).toBe('NONE');
}

async function startCoordinator(version: TransactionVersion = 2, settings = {}): Promise<TransactionHarness> {
  return new TransactionHarness(version, settings).start();
}

describe('InitProducerId without a transactional ID', () => {
  test('always allocates a new producer ID and writes no record', async () => {
    const harness = await startCoordinator();
    const request = { transactionalId: null, timeoutMs: -5, producerId: -1, producerEpoch: -1 };
    expect(harness.coordinator.initProducerId(request)).toEqual({
      error: 'NONE',
      producerId: 1000,
      producerEpoch: 0,
    });
    expect(
      harness.coordinator.initProducerId({ ...request, producerId: 1000, producerEpoch: 7 }),
    ).toMatchObject({ producerId: 1001, producerEpoch: 0 });
    expect(harness.records()).toEqual([]);
  });

  test('returns COORDINATOR_LOAD_IN_PROGRESS while no producer ID is available', async () => {
    const harness = await startCoordinator();
    harness.producerIds.isAvailable = false;
    const request = { timeoutMs: 60000, producerId: -1, producerEpoch: -1 };
    const error = 'COORDINATOR_LOAD_IN_PROGRESS';
    expect(harness.coordinator.initProducerId({ transactionalId: null, ...request })).toMatchObject({
      error,
    });
    expect(init(harness)).toEqual({ error, producerId: -1, producerEpoch: -1 });
    expect(harness.coordinator.describe('tx').error).toBe('TRANSACTIONAL_ID_NOT_FOUND');
  });
});

describe('InitProducerId validation', () => {
  test.each([
    [{ transactionalId: '' }, 'INVALID_REQUEST'],
    [{ producerId: 5 }, 'INVALID_REQUEST'],
    [{ producerEpoch: 5 }, 'INVALID_REQUEST'],
    [{ timeoutMs: 0 }, 'INVALID_TRANSACTION_TIMEOUT'],
    [{ timeoutMs: -1 }, 'INVALID_TRANSACTION_TIMEOUT'],
    [{ timeoutMs: 900001 }, 'INVALID_TRANSACTION_TIMEOUT'],
    [{ enable2Pc: true }, 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED'],
    [{ keepPreparedTxn: true }, 'UNSUPPORTED_VERSION'],
    [{ keepPreparedTxn: true, enable2Pc: true }, 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED'],
    [{ timeoutMs: 900000 }, 'NONE'],
  ])('%j returns %s', async (overrides, error) => {
    const harness = await startCoordinator();
    const request = {
      transactionalId: 'tx',
      timeoutMs: 60000,
      producerId: -1,
      producerEpoch: -1,
      ...overrides,
    };
    expect(harness.coordinator.initProducerId(request).error).toBe(error);
  });

  test('disables the timeout for two-phase commit', async () => {
    const harness = await startCoordinator(2, { 'transaction.two.phase.commit.enable': 'true' });
    const request = { transactionalId: 'tx', timeoutMs: 0, producerId: -1, producerEpoch: -1 };
    expect(harness.coordinator.initProducerId({ ...request, enable2Pc: true }).error).toBe('NONE');
    expect(harness.records()).toMatchObject([{ timeoutMs: 2147483647 }]);
    expect(
      harness.coordinator.initProducerId({ ...request, enable2Pc: true, keepPreparedTxn: true }).error,
    ).toBe('UNSUPPORTED_VERSION');
  });
});

describe('InitProducerId without an open transaction', () => {
  test('creates a new transactional ID at epoch 0, ignoring the expected producer ID and epoch', async () => {
    const harness = await startCoordinator();
    expect(init(harness, { producerId: 77, producerEpoch: 5 })).toEqual({
      error: 'NONE',
      producerId: 1000,
      producerEpoch: 0,
    });
  });

  test('bumps the epoch and stores the new timeout', async () => {
    const harness = await startCoordinator();
    init(harness);
    expect(init(harness, undefined, 5000)).toMatchObject({ producerId: 1000, producerEpoch: 1 });
    expect(harness.records().at(-1)).toMatchObject({ timeoutMs: 5000, partitions: [], startedAtMs: -1 });
  });

  test('returns the same response to a retry and fences other producer IDs and epochs', async () => {
    const harness = await startCoordinator();
    const first = init(harness);
    const second = init(harness, first);
    expect(second).toMatchObject({ producerEpoch: 1 });
    expect(init(harness, first)).toEqual(second);
    expect(init(harness, { ...first, producerEpoch: 99 }).error).toBe('PRODUCER_FENCED');
    expect(init(harness, { ...first, producerId: 5 }).error).toBe('PRODUCER_FENCED');
    // Once a new producer instance takes over, the retry is fenced.
    init(harness);
    expect(init(harness, first).error).toBe('PRODUCER_FENCED');
  });

  test('fences a retry after a coordinator reload', async () => {
    const harness = await startCoordinator();
    const first = init(harness);
    init(harness, first);
    await harness.restart();
    expect(init(harness, first).error).toBe('PRODUCER_FENCED');
  });

  test('keeps the client transaction version of the last transaction', async () => {
    const harness = await startCoordinator();
    const { producerId } = init(harness);
    const end = { transactionalId: 'tx', producerId, producerEpoch: 0, commit: false, transactionVersion: 2 };
    harness.coordinator.endTransaction(end);
    init(harness);
    expect(harness.records().map((record) => record?.clientTransactionVersion)).toEqual([0, 2, 2, 2]);
  });

  test('leaves the state unchanged if the record cannot be written', async () => {
    const harness = await startCoordinator();
    init(harness);
    harness.log.injectedErrors.push('REQUEST_TIMED_OUT');
    expect(init(harness)).toEqual({
      error: 'COORDINATOR_NOT_AVAILABLE',
      producerId: -1,
      producerEpoch: -1,
    });
    expect(init(harness)).toMatchObject({ producerEpoch: 1 });
  });
});

describe('InitProducerId with an open transaction', () => {
  test.each([1, 2] as const)(
    'returns CONCURRENT_TRANSACTIONS until the transaction is aborted under TV%i',
    async (version) => {
      const harness = await startCoordinator(version);
      open(harness, init(harness));
      expect(init(harness).error).toBe('CONCURRENT_TRANSACTIONS');
      expect(init(harness).error).toBe('CONCURRENT_TRANSACTIONS');
      await harness.settle();
      expect(init(harness)).toMatchObject({ error: 'NONE', producerEpoch: 2 });
      expect(harness.history()).toEqual([
        'Empty 1000/0',
        'Ongoing 1000/0',
        'PrepareAbort 1000/1',
        'CompleteAbort 1000/1',
        'Empty 1000/2',
      ]);
      expect(harness.records().map((record) => record?.clientTransactionVersion)).toEqual(
        version === 2 ? [0, 0, 2, 2, 2] : [0, 0, 0, 0, 0],
      );
      expect(harness.markers.written).toEqual([
        {
          producerId: 1000,
          producerEpoch: 1,
          commit: false,
          coordinatorEpoch: 0,
          transactionVersion: version === 2 ? 2 : 0,
          partition: 'orders-0',
        },
      ]);
    },
  );

  test('rejects another producer ID without aborting', async () => {
    const harness = await startCoordinator();
    open(harness, init(harness));
    expect(init(harness, { producerId: 5, producerEpoch: 0 }).error).toBe('PRODUCER_FENCED');
    expect(harness.coordinator.describe('tx').transaction?.state).toBe('Ongoing');
  });

  test('aborts regardless of the expected epoch', async () => {
    const harness = await startCoordinator();
    open(harness, init(harness));
    expect(init(harness, { producerId: 1000, producerEpoch: 99 }).error).toBe('CONCURRENT_TRANSACTIONS');
  });

  test('keeps the old producer fenced, with a single epoch bump, if the TV1 abort cannot be written', async () => {
    const harness = await startCoordinator(1);
    const first = init(harness);
    open(harness, first);
    harness.log.injectedErrors.push('NOT_ENOUGH_REPLICAS', 'NOT_ENOUGH_REPLICAS');
    expect(init(harness).error).toBe('COORDINATOR_NOT_AVAILABLE');
    expect(init(harness).error).toBe('COORDINATOR_NOT_AVAILABLE');
    const commit = { transactionalId: 'tx', ...first, commit: true, transactionVersion: 0 };
    expect(harness.coordinator.endTransaction(commit).error).toBe('PRODUCER_FENCED');
    expect(init(harness).error).toBe('CONCURRENT_TRANSACTIONS');
    await harness.settle();
    expect(harness.history(2)).toEqual(['PrepareAbort 1000/1', 'CompleteAbort 1000/1']);
    // The next fencing bumps the epoch again.
    open(harness, init(harness));
    init(harness);
    expect(harness.history(1)).toEqual(['PrepareAbort 1000/3']);
  });

  test('leaves the state unchanged if the TV2 abort cannot be written', async () => {
    const harness = await startCoordinator(2);
    const first = init(harness);
    open(harness, first);
    harness.log.injectedErrors.push('NOT_ENOUGH_REPLICAS');
    expect(init(harness).error).toBe('COORDINATOR_NOT_AVAILABLE');
    const commit = { transactionalId: 'tx', ...first, commit: true, transactionVersion: 2 };
    expect(harness.coordinator.endTransaction(commit)).toMatchObject({ error: 'NONE', producerEpoch: 1 });
  });
});

test('InitProducerId returns CONCURRENT_TRANSACTIONS to every caller in PrepareCommit (INV-07)', async () => {
  const harness = await startCoordinator();
  harness.markers.permanentErrors.set('orders-0', 'MESSAGE_TOO_LARGE');
  const first = init(harness);
  open(harness, first);
  const commit = { transactionalId: 'tx', ...first, commit: true, transactionVersion: 2 };
  expect(harness.coordinator.endTransaction(commit).error).toBe('NONE');
  await harness.settle();
  for (const expected of [undefined, first, { producerId: 5, producerEpoch: 0 }]) {
    expect(init(harness, expected).error).toBe('CONCURRENT_TRANSACTIONS');
  }
});

test('rejects a TV2 client with UNSUPPORTED_VERSION at transaction.version 0', async () => {
  const harness = await startCoordinator(0);
  const { producerId } = init(harness);
  const request = { transactionalId: 'tx', producerId, producerEpoch: 0, partitions: DATA };
  expect(harness.coordinator.addPartitions({ ...request, clientTransactionVersion: 2 })).toBe(
    'UNSUPPORTED_VERSION',
  );
  expect(harness.coordinator.addPartitions({ ...request, clientTransactionVersion: 0 })).toBe('NONE');
});
