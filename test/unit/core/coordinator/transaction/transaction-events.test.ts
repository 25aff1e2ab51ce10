import { describe, expect, test } from 'vitest';
import { TransactionHarness } from '../../../../support/coordinator/transaction-harness.ts';

const PRODUCER = { transactionalId: 'tx', producerId: 1000, producerEpoch: 0 };
const INIT = { transactionalId: 'tx', timeoutMs: 60000, producerId: -1, producerEpoch: -1 };
const PARTITIONS = [{ topic: 'orders', partition: 0 }];

describe('transaction state change events', () => {
  test('include the cause and the log offset of the state record', async () => {
    const harness = await new TransactionHarness(2).start();
    harness.coordinator.initProducerId(INIT);
    harness.coordinator.addPartitions({ ...PRODUCER, partitions: PARTITIONS, clientTransactionVersion: 2 });
    const startedAtMs = harness.clock.nowMs();
    harness.coordinator.endTransaction({ ...PRODUCER, commit: true, transactionVersion: 2 });
    await harness.settle();
    const common = {
      transactionalId: 'tx',
      producerId: 1000,
      timeoutMs: 60000,
      logPartition: 0,
      lastUpdateMs: startedAtMs,
      coordinatorEpoch: 0,
      clientTransactionVersion: 2,
    };
    expect(harness.listEvents('txn.stateChanged')).toEqual([
      {
        ...common,
        from: 'Empty',
        to: 'Empty',
        cause: 'initProducerId',
        producerEpoch: 0,
        startedAtMs: -1,
        clientTransactionVersion: 0,
        partitions: [],
        logOffset: 0,
      },
      {
        ...common,
        from: 'Empty',
        to: 'Ongoing',
        cause: 'addPartitions',
        producerEpoch: 0,
        startedAtMs,
        partitions: ['orders-0'],
        logOffset: 1,
      },
      {
        ...common,
        from: 'Ongoing',
        to: 'PrepareCommit',
        cause: 'endTxn',
        producerEpoch: 1,
        startedAtMs,
        partitions: ['orders-0'],
        logOffset: 2,
      },
      {
        ...common,
        from: 'PrepareCommit',
        to: 'CompleteCommit',
        cause: 'markersWritten',
        producerEpoch: 1,
        startedAtMs,
        partitions: [],
        logOffset: 3,
      },
    ]);
  });

  test('have cause "fence" when a new producer aborts the transaction', async () => {
    const harness = await new TransactionHarness(2).start();
    harness.coordinator.initProducerId(INIT);
    harness.coordinator.addPartitions({ ...PRODUCER, partitions: PARTITIONS, clientTransactionVersion: 2 });
    harness.coordinator.initProducerId(INIT);
    expect(harness.listEvents('txn.stateChanged').at(-1)).toMatchObject({
      from: 'Ongoing',
      to: 'PrepareAbort',
      cause: 'fence',
      producerEpoch: 1,
    });
    expect(harness.listEvents('txn.refused')).toMatchObject([
      { api: 'InitProducerId', errorCode: 51, state: 'Ongoing', currentEpoch: 0 },
    ]);
  });

  test('have cause "loaded" for state restored from the log', async () => {
    const harness = await new TransactionHarness(2).start();
    harness.coordinator.initProducerId(INIT);
    await harness.restart();
    expect(harness.listEvents('txn.stateChanged').at(-1)).toMatchObject({
      from: 'Empty',
      to: 'Empty',
      cause: 'loaded',
      logOffset: 0,
    });
  });
});

describe('transaction rejection events', () => {
  test('include the requesting producer and the current state', async () => {
    const harness = await new TransactionHarness(2).start();
    const { coordinator } = harness;
    coordinator.initProducerId(INIT);
    coordinator.initProducerId(INIT);
    coordinator.addPartitions({
      ...PRODUCER,
      partitions: PARTITIONS,
      clientTransactionVersion: 2,
      api: 'Produce',
    });
    coordinator.endTransaction({ ...PRODUCER, commit: true, transactionVersion: 2 });
    coordinator.verifyPartitions({ ...PRODUCER, partitions: PARTITIONS });
    coordinator.initProducerId({ ...INIT, ...PRODUCER });
    coordinator.endTransaction({
      ...PRODUCER,
      transactionalId: 'never',
      commit: true,
      transactionVersion: 2,
    });
    const zombie = { ...PRODUCER, currentProducerId: 1000, currentEpoch: 1, state: 'Empty', errorCode: 90 };
    expect(harness.listEvents('txn.refused')).toEqual([
      { ...zombie, api: 'Produce' },
      { ...zombie, api: 'EndTxn' },
      { ...zombie, api: 'AddPartitionsToTxn' },
      { ...zombie, api: 'InitProducerId' },
      {
        ...PRODUCER,
        transactionalId: 'never',
        api: 'EndTxn',
        currentProducerId: -1,
        currentEpoch: -1,
        state: '',
        errorCode: 49,
      },
    ]);
  });

  test('are also emitted for NOT_COORDINATOR', async () => {
    const harness = await new TransactionHarness(2).start();
    harness.coordinator.onResignation(0);
    harness.coordinator.initProducerId(INIT);
    expect(harness.listEvents('txn.refused')).toMatchObject([{ errorCode: 16, state: '' }]);
  });
});
