import { beforeEach, describe, expect, test } from 'vitest';
import type { TransactionFilter } from '#core/coordinator/transaction/list-transactions.ts';
import { TransactionHarness } from '../../../../support/coordinator/transaction-harness.ts';

const NO_FILTER: TransactionFilter = { states: [], producerIds: [], durationMs: -1, pattern: null };
let harness: TransactionHarness;

/** Three ids: `a` empty, `b` open for 500 ms, `c` aborted. */
beforeEach(async () => {
  harness = await new TransactionHarness(2).start();
  for (const transactionalId of ['a', 'b', 'c']) {
    harness.coordinator.initProducerId({
      transactionalId,
      timeoutMs: 60000,
      producerId: -1,
      producerEpoch: -1,
    });
  }
  const partitions = [
    { topic: 'orders', partition: 1 },
    { topic: 'orders', partition: 0 },
  ];
  const b = { transactionalId: 'b', producerId: 1001, producerEpoch: 0 };
  harness.coordinator.addPartitions({ ...b, partitions, clientTransactionVersion: 2 });
  const c = { transactionalId: 'c', producerId: 1002, producerEpoch: 0, commit: false };
  harness.coordinator.endTransaction({ ...c, transactionVersion: 2 });
  await harness.clock.advance(500);
});

function listIds(filter: Partial<TransactionFilter>): string[] {
  return harness.coordinator
    .list({ ...NO_FILTER, ...filter })
    .transactions.map(({ transactionalId }) => transactionalId);
}

describe('ListTransactions', () => {
  test('returns every transactional ID with its producer ID and state', () => {
    expect(harness.coordinator.list(NO_FILTER)).toEqual({
      error: 'NONE',
      unknownStates: [],
      transactions: [
        { transactionalId: 'a', producerId: 1000, state: 'Empty' },
        { transactionalId: 'b', producerId: 1001, state: 'Ongoing' },
        { transactionalId: 'c', producerId: 1002, state: 'CompleteAbort' },
      ],
    });
  });

  test('filters by state and reports unknown state names', () => {
    expect(listIds({ states: ['Empty', 'Ongoing'] })).toEqual(['a', 'b']);
    expect(harness.coordinator.list({ ...NO_FILTER, states: ['Nope', 'Empty', 'Dead'] })).toMatchObject({
      unknownStates: ['Nope'],
      transactions: [{ transactionalId: 'a' }],
    });
    expect(listIds({ states: ['Nope'] })).toEqual([]);
  });

  test('filters by producer ID', () => {
    expect(listIds({ producerIds: [1001, 1002, 5] })).toEqual(['b', 'c']);
  });

  test('filters by duration, counting from the Unix epoch for an ID that never began a transaction', () => {
    expect(listIds({ durationMs: 499 })).toEqual(['a', 'b', 'c']);
    expect(listIds({ durationMs: 500 })).toEqual(['a']);
    expect(listIds({ durationMs: 1e13 })).toEqual([]);
  });

  test('filters by pattern and rejects an invalid one', () => {
    expect(listIds({ pattern: '[bc]' })).toEqual(['b', 'c']);
    expect(listIds({ pattern: '' })).toEqual(['a', 'b', 'c']);
    expect(harness.coordinator.list({ ...NO_FILTER, pattern: '(' })).toEqual({
      error: 'INVALID_REGULAR_EXPRESSION',
      unknownStates: [],
      transactions: [],
    });
  });

  test('combines all filters', () => {
    expect(
      listIds({ states: ['Ongoing', 'Empty'], producerIds: [1001], pattern: '.*', durationMs: 0 }),
    ).toEqual(['b']);
  });

  test('returns an error while the coordinator is stopped or loading', async () => {
    for (let i = 0; i < 2100; i++) {
      harness.coordinator.initProducerId({
        transactionalId: 'a',
        timeoutMs: 1,
        producerId: -1,
        producerEpoch: -1,
      });
    }
    harness.coordinator.close();
    expect(harness.coordinator.list(NO_FILTER).error).toBe('COORDINATOR_NOT_AVAILABLE');
    harness.coordinator.start();
    const loaded = harness.coordinator.onElection(0, 9);
    expect(harness.coordinator.list(NO_FILTER).error).toBe('COORDINATOR_LOAD_IN_PROGRESS');
    expect(harness.coordinator.describe('a').error).toBe('COORDINATOR_LOAD_IN_PROGRESS');
    await harness.settle();
    await loaded;
    expect(harness.coordinator.list(NO_FILTER).error).toBe('NONE');
  });
});

describe('DescribeTransactions', () => {
  test('returns the full state of a transactional ID', () => {
    expect(harness.coordinator.describe('b')).toEqual({
      error: 'NONE',
      transaction: {
        transactionalId: 'b',
        state: 'Ongoing',
        producerId: 1001,
        producerEpoch: 0,
        timeoutMs: 60000,
        startedAtMs: harness.clock.nowMs() - 500,
        lastUpdateMs: harness.clock.nowMs() - 500,
        partitions: [
          { topic: 'orders', partition: 0 },
          { topic: 'orders', partition: 1 },
        ],
        clientTransactionVersion: 2,
        isCompleting: false,
        coordinatorPartition: 0,
        coordinatorEpoch: 0,
        logOffset: 3,
      },
    });
    expect(harness.coordinator.transactions().map(({ transactionalId }) => transactionalId)).toEqual([
      'a',
      'b',
      'c',
    ]);
  });

  test.each([
    ['never', 'TRANSACTIONAL_ID_NOT_FOUND'],
    ['', 'INVALID_REQUEST'],
  ])('rejects ID %j with %s', (transactionalId, error) => {
    expect(harness.coordinator.describe(transactionalId)).toEqual({ error, transaction: undefined });
  });
});
