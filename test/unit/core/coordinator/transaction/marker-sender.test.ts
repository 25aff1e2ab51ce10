import { describe, expect, test } from 'vitest';
import { TransactionHarness } from '../../../../support/coordinator/transaction-harness.ts';

const ORDERS = [0, 1].map((partition) => ({ topic: 'orders', partition }));

/** Starts a coordinator with a transaction on orders-0 and orders-1 in PrepareCommit, with no markers written yet. */
async function startInPrepareCommit(
  version: 0 | 2 = 0,
  markerDelayMs = 0,
  highWatermark = Infinity,
): Promise<TransactionHarness> {
  const harness = await new TransactionHarness(version).start();
  harness.markerDelayMs = markerDelayMs;
  harness.log.setHighWatermark(highWatermark);
  harness.coordinator.initProducerId({
    transactionalId: 'tx',
    timeoutMs: 60000,
    producerId: -1,
    producerEpoch: -1,
  });
  const producer = { transactionalId: 'tx', producerId: 1000, producerEpoch: 0 };
  harness.coordinator.addPartitions({ ...producer, partitions: ORDERS, clientTransactionVersion: version });
  const response = harness.coordinator.endTransaction({
    ...producer,
    commit: true,
    transactionVersion: version,
  });
  expect(response.error).toBe('NONE');
  return harness;
}

function getState(harness: TransactionHarness): string | undefined {
  return harness.coordinator.describe('tx').transaction?.state;
}

function getPendingPartitions(harness: TransactionHarness): number[] | undefined {
  return harness.coordinator.describe('tx').transaction?.partitions.map(({ partition }) => partition);
}

describe('transaction markers (INV-08)', () => {
  test('are written once per partition after the EndTxn response, and complete the transaction', async () => {
    const harness = await startInPrepareCommit();
    expect(harness.markers.written).toEqual([]);
    expect(getState(harness)).toBe('PrepareCommit');
    await harness.settle();
    const marker = { producerId: 1000, commit: true, coordinatorEpoch: 0 };
    expect(harness.markers.written).toEqual(
      ['orders-0', 'orders-1'].map((partition) => ({
        ...marker,
        producerEpoch: 0,
        transactionVersion: 0,
        partition,
      })),
    );
    expect(getState(harness)).toBe('CompleteCommit');
  });

  test('carry the bumped epoch under TV2', async () => {
    const harness = await startInPrepareCommit(2);
    await harness.settle();
    expect(harness.markers.written).toMatchObject([
      { producerEpoch: 1, transactionVersion: 2 },
      { producerEpoch: 1, transactionVersion: 2 },
    ]);
  });

  test('can be delayed', async () => {
    const harness = await startInPrepareCommit(0, 500);
    await harness.settle(499);
    expect(harness.markers.attempts).toBe(0);
    await harness.settle(1);
    expect(getState(harness)).toBe('CompleteCommit');
  });

  test('are skipped for deleted topics', async () => {
    const harness = await startInPrepareCommit();
    harness.markers.deletedTopics.add('orders');
    await harness.settle();
    expect(harness.markers.attempts).toBe(0);
    expect(getState(harness)).toBe('CompleteCommit');
  });

  test('are all rewritten after a reload, because progress is not persisted', async () => {
    const harness = await startInPrepareCommit();
    harness.markers.permanentErrors.set('orders-1', 'NOT_LEADER_OR_FOLLOWER');
    await harness.settle();
    expect(getPendingPartitions(harness)).toEqual([1]);
    harness.markers.permanentErrors.clear();
    await harness.restart();
    expect(getPendingPartitions(harness)).toEqual([0, 1]);
    await harness.settle();
    expect(
      harness.markers.written.map(({ partition, coordinatorEpoch }) => [partition, coordinatorEpoch]),
    ).toEqual([
      ['orders-0', 0],
      ['orders-0', 1],
      ['orders-1', 1],
    ]);
    expect(getState(harness)).toBe('CompleteCommit');
  });

  test('are cancelled when the coordinator resigns', async () => {
    const harness = await startInPrepareCommit(0, 10);
    harness.coordinator.onResignation(0);
    await harness.settle(100);
    expect(harness.markers.attempts).toBe(0);
  });
});

describe('markers in a cluster', () => {
  const PREPARE_OFFSET = 2;

  /** Holds the responses of a broker until the returned function is called. */
  function holdResponses(harness: TransactionHarness, nodeId: number): () => void {
    let release = (): void => undefined;
    harness.markers.responseGates.set(
      nodeId,
      new Promise((resolve) => {
        release = resolve;
      }),
    );
    return release;
  }

  test.each([
    ['written', false],
    ['loaded', true],
  ])('wait until a %s Prepare record is replicated, however long it takes (INV-07)', async (_, isLoaded) => {
    const harness = await startInPrepareCommit(2, 0, PREPARE_OFFSET);
    if (isLoaded) await harness.restart();
    await harness.settle(100_000);
    expect(harness.markers.attempts).toBe(0);
    harness.log.setHighWatermark(PREPARE_OFFSET + 1);
    await harness.settle(1000);
    expect(harness.markers.attempts).toBe(2);
    expect(getState(harness)).toBe('CompleteCommit');
  });

  test('keep the transaction prepared while a partition has no leader', async () => {
    const harness = await startInPrepareCommit();
    harness.markers.leaders.set('orders-1', -1);
    await harness.settle(60_000);
    expect(getState(harness)).toBe('PrepareCommit');
    expect(getPendingPartitions(harness)).toEqual([1]);
    harness.markers.leaders.set('orders-1', 2);
    await harness.settle(1000);
    expect(harness.markers.written.map(({ partition }) => partition)).toEqual(['orders-0', 'orders-1']);
    expect(getState(harness)).toBe('CompleteCommit');
  });

  test('are retried on one broker while another has not responded', async () => {
    const harness = await startInPrepareCommit();
    harness.markers.leaders.set('orders-0', 2);
    const release = holdResponses(harness, 2);
    harness.markers.injectedErrors.set('orders-1', ['NOT_LEADER_OR_FOLLOWER']);
    await harness.settle(100);
    expect(getPendingPartitions(harness)).toEqual([0]);
    release();
    await harness.settle();
    expect(getState(harness)).toBe('CompleteCommit');
  });

  test('ignore a response to an earlier coordinator epoch', async () => {
    const harness = await startInPrepareCommit();
    harness.markers.injectedErrors.set('orders-1', ['NOT_LEADER_OR_FOLLOWER']);
    const release = holdResponses(harness, 1);
    await harness.settle();
    holdResponses(harness, 1);
    await harness.coordinator.onElection(0, 1);
    release();
    await harness.settle(1000);
    expect(getPendingPartitions(harness)).toEqual([0, 1]);
    expect(harness.markers.attempts).toBe(4);
    expect(harness.listEvents('txn.markerRefused')).toEqual([]);
  });
});

describe('a failed marker write', () => {
  test.each([
    'UNKNOWN_TOPIC_OR_PARTITION',
    'NOT_LEADER_OR_FOLLOWER',
    'NOT_ENOUGH_REPLICAS',
    'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
    'REQUEST_TIMED_OUT',
    'KAFKA_STORAGE_ERROR',
    'NETWORK_EXCEPTION',
  ] as const)('is retried after %s, for that partition only', async (error) => {
    const harness = await startInPrepareCommit();
    harness.markers.injectedErrors.set('orders-1', [error, error]);
    await harness.settle(1);
    expect(getPendingPartitions(harness)).toEqual([1]);
    expect(getState(harness)).toBe('PrepareCommit');
    await harness.settle(100);
    expect(getState(harness)).toBe('CompleteCommit');
    expect(harness.markers.written.map(({ partition }) => partition)).toEqual(['orders-0', 'orders-1']);
    expect(harness.markers.attempts).toBe(4);
    expect(harness.listEvents('txn.markerRefused')).toMatchObject([
      { transactionalId: 'tx', topic: 'orders', partition: 1, fate: 'retry' },
      { fate: 'retry' },
    ]);
  });

  test.each(['UNSUPPORTED_FOR_MESSAGE_FORMAT', 'UNSUPPORTED_VERSION'] as const)(
    'counts as written after %s, because the partition cannot hold transactional data',
    async (error) => {
      const harness = await startInPrepareCommit();
      harness.markers.permanentErrors.set('orders-1', error);
      await harness.settle();
      expect(getState(harness)).toBe('CompleteCommit');
    },
  );

  test.each([
    'INVALID_PRODUCER_EPOCH',
    'TRANSACTION_COORDINATOR_FENCED',
    'MESSAGE_TOO_LARGE',
    'CORRUPT_MESSAGE',
    'UNKNOWN_SERVER_ERROR',
  ] as const)('blocks the transactional ID after %s until the coordinator reloads', async (error) => {
    const harness = await startInPrepareCommit();
    harness.markers.permanentErrors.set('orders-0', error);
    await harness.settle(60_000);
    expect(harness.markers.attempts).toBe(2);
    expect(getPendingPartitions(harness)).toEqual([0]);
    const request = { transactionalId: 'tx', timeoutMs: 60000, producerId: -1, producerEpoch: -1 };
    expect(harness.coordinator.initProducerId(request).error).toBe('CONCURRENT_TRANSACTIONS');
    expect(harness.listEvents('txn.markerRefused')).toMatchObject([{ partition: 0, fate: 'stop' }]);

    harness.markers.permanentErrors.clear();
    await harness.restart();
    await harness.settle();
    expect(getState(harness)).toBe('CompleteCommit');
  });

  test('is retried with exponential backoff', async () => {
    const harness = await startInPrepareCommit();
    harness.markers.permanentErrors.set('orders-0', 'NOT_ENOUGH_REPLICAS');
    harness.markers.permanentErrors.set('orders-1', 'NOT_ENOUGH_REPLICAS');
    const attempts: number[] = [];
    for (const atMs of [0, 20, 40, 80, 160]) {
      await harness.settle(atMs);
      attempts.push(harness.markers.attempts / 2);
    }
    expect(attempts).toEqual([1, 2, 3, 4, 5]);
    await harness.settle(10_000);
    expect(harness.markers.attempts / 2).toBeLessThan(20);
  });
});

describe('the Complete state record', () => {
  test('is retried while the log is unavailable or the disk is full', async () => {
    const harness = await startInPrepareCommit();
    harness.log.injectedErrors.push('NOT_ENOUGH_REPLICAS', 'KAFKA_STORAGE_ERROR', 'REQUEST_TIMED_OUT');
    await harness.settle(1);
    expect(getState(harness)).toBe('PrepareCommit');
    await harness.settle(200);
    expect(getState(harness)).toBe('CompleteCommit');
    expect(harness.markers.attempts).toBe(2);
  });

  test('is abandoned after a non-retriable error until the coordinator reloads', async () => {
    const harness = await startInPrepareCommit();
    harness.log.injectedErrors.push('RECORD_LIST_TOO_LARGE');
    await harness.settle(1000);
    expect(harness.coordinator.describe('tx').transaction).toMatchObject({
      state: 'PrepareCommit',
      isCompleting: false,
      partitions: [],
    });
    const end = { transactionalId: 'tx', producerId: 1000, producerEpoch: 0, transactionVersion: 0 };
    expect(harness.coordinator.endTransaction({ ...end, commit: true }).error).toBe(
      'CONCURRENT_TRANSACTIONS',
    );
    expect(harness.coordinator.endTransaction({ ...end, commit: false }).error).toBe('INVALID_TXN_STATE');
    expect(harness.coordinator.initProducerId({ ...end, timeoutMs: 60000 }).error).toBe(
      'CONCURRENT_TRANSACTIONS',
    );
    await harness.restart();
    await harness.settle();
    expect(getState(harness)).toBe('CompleteCommit');
  });

  test('is written immediately if the transaction has no partitions', async () => {
    const harness = await new TransactionHarness(2).start();
    harness.markerDelayMs = 1000;
    harness.coordinator.initProducerId({
      transactionalId: 'tx',
      timeoutMs: 1,
      producerId: -1,
      producerEpoch: -1,
    });
    const abort = { transactionalId: 'tx', producerId: 1000, producerEpoch: 0, commit: false };
    expect(harness.coordinator.endTransaction({ ...abort, transactionVersion: 2 })).toEqual({
      error: 'NONE',
      producerId: 1000,
      producerEpoch: 1,
    });
    expect(harness.history()).toEqual(['Empty 1000/0', 'PrepareAbort 1000/1', 'CompleteAbort 1000/1']);
  });
});
