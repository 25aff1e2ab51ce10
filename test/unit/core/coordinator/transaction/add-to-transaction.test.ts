import { describe, expect, test } from 'vitest';
import type { ErrorName } from '#core/protocol/errors.ts';
import { TransactionHarness } from '../../../../support/coordinator/transaction-harness.ts';

const ORDERS = [0, 1, 2].map((partition) => ({ topic: 'orders', partition }));
const [ORDERS_0, ORDERS_1, ORDERS_2] = ORDERS as [(typeof ORDERS)[0], (typeof ORDERS)[0], (typeof ORDERS)[0]];

interface RequestOverrides {
  readonly transactionalId?: string;
  readonly producerId?: number;
  readonly producerEpoch?: number;
  readonly clientTransactionVersion?: number;
}

async function startWithProducer(): Promise<TransactionHarness> {
  const harness = await new TransactionHarness(2).start();
  harness.coordinator.initProducerId({
    transactionalId: 'tx',
    timeoutMs: 60000,
    producerId: -1,
    producerEpoch: -1,
  });
  return harness;
}

function add(
  harness: TransactionHarness,
  partitions: typeof ORDERS,
  overrides: RequestOverrides = {},
): ErrorName {
  const producer = { transactionalId: 'tx', producerId: 1000, producerEpoch: 0 };
  return harness.coordinator.addPartitions({
    ...producer,
    partitions,
    clientTransactionVersion: 0,
    ...overrides,
  });
}

function verify(
  harness: TransactionHarness,
  partitions: typeof ORDERS,
  overrides: RequestOverrides = {},
): readonly ErrorName[] {
  const producer = { transactionalId: 'tx', producerId: 1000, producerEpoch: 0 };
  return harness.coordinator.verifyPartitions({ ...producer, partitions, ...overrides });
}

function end(harness: TransactionHarness, commit: boolean): void {
  const producer = { transactionalId: 'tx', producerId: 1000, producerEpoch: 0 };
  harness.coordinator.endTransaction({ ...producer, commit, transactionVersion: 0 });
}

describe('adding partitions to a transaction', () => {
  test.each([
    [{ transactionalId: '' }, 'INVALID_REQUEST'],
    [{ transactionalId: 'never' }, 'INVALID_PRODUCER_ID_MAPPING'],
    [{ producerId: 5 }, 'INVALID_PRODUCER_ID_MAPPING'],
    [{ producerEpoch: 1 }, 'PRODUCER_FENCED'],
    [{ producerEpoch: -1 }, 'PRODUCER_FENCED'],
  ])('rejects %j with %s', async (overrides, error) => {
    const harness = await startWithProducer();
    expect(add(harness, [ORDERS_0], overrides)).toBe(error);
    expect(harness.records()).toHaveLength(1);
  });

  test('sets the transaction start time on the first partition only', async () => {
    const harness = await startWithProducer();
    const openedAtMs = harness.clock.nowMs();
    add(harness, [ORDERS_1]);
    await harness.clock.advance(500);
    add(harness, [ORDERS_0, ORDERS_1]);
    expect(harness.records().slice(1)).toMatchObject([
      { state: 'Ongoing', partitions: [ORDERS_1], startedAtMs: openedAtMs, lastUpdateMs: openedAtMs },
      {
        state: 'Ongoing',
        partitions: [ORDERS_0, ORDERS_1],
        startedAtMs: openedAtMs,
        lastUpdateMs: openedAtMs + 500,
      },
    ]);
    add(harness, [ORDERS_2]);
    expect(harness.records().at(-1)).toMatchObject({ partitions: ORDERS, startedAtMs: openedAtMs });
  });

  test('writes no record for partitions already added', async () => {
    const harness = await startWithProducer();
    add(harness, [ORDERS_0, ORDERS_1]);
    expect(add(harness, [ORDERS_1], { clientTransactionVersion: 2 })).toBe('NONE');
    expect(add(harness, [])).toBe('NONE');
    expect(harness.records()).toHaveLength(2);
  });

  test('an empty list opens a transaction, as in Kafka', async () => {
    const harness = await startWithProducer();
    expect(add(harness, [])).toBe('NONE');
    expect(harness.coordinator.describe('tx').transaction).toMatchObject({
      state: 'Ongoing',
      partitions: [],
    });
  });

  test('starts with a new partition set after a transaction completes', async () => {
    const harness = await startWithProducer();
    add(harness, [ORDERS_0]);
    end(harness, true);
    await harness.settle(100);
    const openedAtMs = harness.clock.nowMs();
    add(harness, [ORDERS_2], { clientTransactionVersion: 2 });
    expect(harness.records().at(-1)).toMatchObject({
      state: 'Ongoing',
      partitions: [ORDERS_2],
      startedAtMs: openedAtMs,
      clientTransactionVersion: 2,
    });
  });

  test('returns CONCURRENT_TRANSACTIONS to any producer while markers are pending', async () => {
    const harness = await startWithProducer();
    harness.markerDelayMs = 50;
    add(harness, [ORDERS_0]);
    end(harness, true);
    expect(add(harness, [ORDERS_1])).toBe('CONCURRENT_TRANSACTIONS');
    expect(add(harness, [ORDERS_1], { producerId: 5 })).toBe('CONCURRENT_TRANSACTIONS');
    expect(add(harness, [ORDERS_1], { producerEpoch: 5 })).toBe('CONCURRENT_TRANSACTIONS');
    await harness.settle(50);
    expect(add(harness, [ORDERS_1])).toBe('NONE');
  });

  test('returns CONCURRENT_TRANSACTIONS while stuck in PrepareCommit', async () => {
    const harness = await startWithProducer();
    add(harness, [ORDERS_0]);
    end(harness, true);
    harness.log.injectedErrors.push('MESSAGE_TOO_LARGE');
    await harness.settle();
    expect(harness.coordinator.describe('tx').transaction).toMatchObject({
      state: 'PrepareCommit',
      isCompleting: false,
    });
    expect(add(harness, [ORDERS_1])).toBe('CONCURRENT_TRANSACTIONS');
    expect(add(harness, [ORDERS_1], { producerEpoch: 5 })).toBe('PRODUCER_FENCED');
  });

  test('changes nothing when the record cannot be written', async () => {
    const harness = await startWithProducer();
    harness.log.injectedErrors.push('KAFKA_STORAGE_ERROR');
    expect(add(harness, [ORDERS_0])).toBe('NOT_COORDINATOR');
    expect(harness.coordinator.describe('tx').transaction?.state).toBe('Empty');
  });
});

describe('verifying partitions of a transaction', () => {
  test.each([
    [{ transactionalId: '' }, 'INVALID_REQUEST'],
    [{ transactionalId: 'never' }, 'INVALID_PRODUCER_ID_MAPPING'],
    [{ producerId: 5 }, 'INVALID_PRODUCER_ID_MAPPING'],
    [{ producerEpoch: 1 }, 'PRODUCER_FENCED'],
  ])('rejects %j with %s for every partition', async (overrides, error) => {
    expect(verify(await startWithProducer(), [ORDERS_0, ORDERS_1], overrides)).toEqual([error, error]);
  });

  test('accepts only partitions of the ongoing transaction', async () => {
    const harness = await startWithProducer();
    expect(verify(harness, [ORDERS_0])).toEqual(['TRANSACTION_ABORTABLE']);
    add(harness, [ORDERS_0, ORDERS_2]);
    expect(verify(harness, ORDERS)).toEqual(['NONE', 'TRANSACTION_ABORTABLE', 'NONE']);
    end(harness, true);
    expect(verify(harness, [ORDERS_0])).toEqual(['CONCURRENT_TRANSACTIONS']);
    await harness.settle();
    expect(verify(harness, [ORDERS_0])).toEqual(['TRANSACTION_ABORTABLE']);
  });

  test('returns NOT_COORDINATOR after resignation', async () => {
    const harness = await startWithProducer();
    harness.coordinator.onResignation(0);
    expect(verify(harness, [ORDERS_0])).toEqual(['NOT_COORDINATOR']);
  });
});
