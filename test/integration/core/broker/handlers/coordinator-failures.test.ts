/**
 * The responses of transactional APIs while a coordinator is missing, or an append or its replication fails.
 * @see Kafka's `TransactionStateManager.appendTransactionToLog`, `CoordinatorOperationExceptionHelper`
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { LogPartitionWriter } from '#core/broker/replica/log-partition-writer.ts';
import { PartitionLog } from '#core/log/partition-log.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import { WriteTxnMarkers } from '#core/protocol/messages/27-write-txn-markers.ts';
import { DescribeTransactions } from '#core/protocol/messages/65-describe-transactions.ts';
import { ListTransactions } from '#core/protocol/messages/66-list-transactions.ts';
import {
  buildProduceRequest,
  buildValueBatch,
  type TestClient,
} from '../../../../support/broker/broker-harness.ts';
import { ReplayHarness } from '../../../../support/broker/replay-harness.ts';
import { waitForGroupCoordinator } from '../../../../support/protocol/broker-under-test.ts';
import { CLIENT_VERSIONS, WireProducer } from '../../../../support/protocol/wire-producer.ts';

async function start() {
  const harness = await ReplayHarness.start({ topics: ['orders'] });
  const client = await harness.connect();
  const request: TestClient['request'] = (...args) => harness.settle(client.request(...args));
  return { harness, request };
}

test.each([
  ['REQUEST_TIMED_OUT', 'COORDINATOR_NOT_AVAILABLE'],
  ['NOT_LEADER_OR_FOLLOWER', 'NOT_COORDINATOR'],
] as const)('no request succeeds if replication ends with %s', async (cause, error) => {
  const { harness, request } = await start();
  await waitForGroupCoordinator(harness, 'g');
  const producer = await WireProducer.openAndInit(harness, 'tx', CLIENT_VERSIONS.tv2);
  expect(await producer.commitOffset('g', 'orders', 1)).toBe('NONE');
  const replication = vi.spyOn(LogPartitionWriter.prototype, 'awaitHighWatermark').mockResolvedValue(cause);
  onTestFinished(() => replication.mockRestore());

  expect(await producer.commitOffset('g', 'orders', 2)).toBe(error);
  expect(await producer.add('orders')).toBe(error);
  expect(await producer.addOffsets('g')).toBe(error);
  expect(await producer.produce('orders', ['a'])).toBe('NOT_ENOUGH_REPLICAS');
  const identity = { transactionalId: 'tx', producerId: producer.producerId, producerEpoch: 0 };
  const failed = { errorCode: errorCode(error) };
  expect([
    await request(EndTxn, 5, { ...identity, committed: true }),
    await request(InitProducerId, 5, { transactionalId: 'other', transactionTimeoutMs: 60_000 }),
    await request(DescribeTransactions, 0, { transactionalIds: ['tx'] }),
    await request(ListTransactions, 0, { stateFilters: [], producerIdFilters: [] }),
  ]).toMatchObject([
    { ...failed, producerId: -1, producerEpoch: -1 },
    { ...failed, producerId: -1, producerEpoch: -1 },
    { transactionStates: [{ ...failed, transactionState: '' }] },
    { ...failed, transactionStates: [] },
  ]);
  expect(harness.formatLog('orders')).toEqual([]);

  for (const [name, expected] of [
    ['orders', cause],
    ['__consumer_offsets', 'NOT_LEADER_OR_FOLLOWER'],
  ] as const) {
    const marker = {
      ...identity,
      transactionResult: true,
      coordinatorEpoch: 0,
      topics: [{ name, partitionIndexes: [0] }],
    };
    const { markers } = await request(WriteTxnMarkers, 1, { markers: [marker] });
    expect(markers[0]?.topics[0]?.partitions[0]?.errorCode, name).toBe(errorCode(expected));
  }
});

test('TxnOffsetCommit for only unknown topics does not add the group to the transaction', async () => {
  const { harness, request } = await start();
  await waitForGroupCoordinator(harness, 'g');
  const producer = await WireProducer.openAndInit(harness, 'tx', CLIENT_VERSIONS.tv2);
  expect(await producer.commitOffset('g', 'unknown', 1)).toBe('UNKNOWN_TOPIC_OR_PARTITION');
  expect(await request(DescribeTransactions, 0, { transactionalIds: ['tx'] })).toMatchObject({
    transactionStates: [{ transactionState: 'Empty', topics: [] }],
  });
});

test('a transactional write is retriable before __transaction_state exists', async () => {
  const { request } = await start();
  const batch = buildValueBatch(['a'], {
    producerId: 1,
    producerEpoch: 0,
    baseSequence: 0,
    isTransactional: true,
  });
  const { responses } = await request(
    Produce,
    12,
    buildProduceRequest('orders', batch, { transactionalId: 'tx' }),
  );
  expect(responses[0]?.partitionResponses[0]).toMatchObject({
    errorCode: errorCode('NOT_ENOUGH_REPLICAS'),
    errorMessage: expect.stringContaining('Underlying error: COORDINATOR_NOT_AVAILABLE'),
  });
});

test.each([
  [{ code: 'EIO', errno: -5, syscall: 'write' }, 'KAFKA_STORAGE_ERROR', 0],
  [{}, 'UNKNOWN_SERVER_ERROR', 1],
])(
  'an asynchronous append that throws %o returns %s and can be retried',
  async (fields, error, reportCount) => {
    const { harness } = await start();
    const producer = await WireProducer.openAndInit(harness, 'tx');
    await producer.add('orders');
    const append = vi
      .spyOn(PartitionLog.prototype, 'append')
      .mockRejectedValueOnce(Object.assign(new Error('failed'), fields));
    onTestFinished(() => append.mockRestore());
    expect([await producer.produce('orders', ['a']), await producer.produce('orders', ['a'])]).toEqual([
      error,
      0,
    ]);
    expect(harness.events.splice(0).filter(({ type }) => type === 'broker.handlerFailed')).toHaveLength(
      reportCount,
    );
  },
);
