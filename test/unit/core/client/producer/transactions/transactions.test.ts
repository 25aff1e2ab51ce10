import { describe, expect, test } from 'vitest';
import type { ErrorName } from '#core/protocol/errors.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { startTransactionalProducer, trackPromise } from '../../../../../support/client/client-harness.ts';

const GROUP = { groupId: 'g', generationId: 1, memberId: 'm', groupInstanceId: null };
const OFFSETS = [{ topic: 'in', partition: 0, offset: 5 }];

const respondWith = (error: ErrorName) => () => ({ errorCode: errorCode(error) });

describe.each([1, 2])('a transactional producer with transaction.version %i', (transactionVersion) => {
  const isV2 = transactionVersion === 2;

  test('sends the same requests and versions as Java', async () => {
    const { world, producer } = await startTransactionalProducer(transactionVersion);
    producer.beginTransaction();
    void producer.send({ topic: 't', partition: 0, value: 'a' });
    await world.settle(producer.sendOffsetsToTransaction(OFFSETS, GROUP));
    await world.settle(producer.commitTransaction());
    const calls = world.broker.requests.map(({ api, version }) => `${api} v${version}`);
    const expected = isV2
      ? ['Produce v13', 'FindCoordinator v6', 'TxnOffsetCommit v5', 'EndTxn v5']
      : [
          'AddPartitionsToTxn v3',
          'AddOffsetsToTxn v4',
          'FindCoordinator v6',
          'TxnOffsetCommit v4',
          'Produce v11',
          'EndTxn v4',
        ];
    const sent = calls.filter((call) => !/^(ApiVersions|Metadata)/.test(call));
    expect(sent.slice(0, 2)).toEqual(['FindCoordinator v6', 'InitProducerId v5']);
    expect(sent.slice(2).sort()).toEqual(expected.sort());
    expect(sent.at(-1)).toBe(expected.find((call) => call.startsWith('EndTxn')));
    expect(world.broker.listRequests('EndTxn')[0]?.body).toMatchObject({
      transactionalId: 'id',
      producerId: 1000,
      producerEpoch: 0,
      committed: true,
    });
  });

  test('bumps the epoch and resets the sequence between transactions only under TV2', async () => {
    const { world, producer } = await startTransactionalProducer(transactionVersion);
    for (let i = 0; i < 2; i++) {
      producer.beginTransaction();
      void producer.send({ topic: 't', partition: 0, value: `${i}` });
      await world.settle(producer.commitTransaction());
    }
    const log = world.broker.logs.get('t-0') ?? [];
    expect(
      log.map(({ producerEpoch, baseSequence, isTransactional }) => [
        producerEpoch,
        baseSequence,
        isTransactional,
      ]),
    ).toEqual(
      isV2
        ? [
            [0, 0, true],
            [1, 0, true],
          ]
        : [
            [0, 0, true],
            [0, 1, true],
          ],
    );
    expect(producer.producerIdAndEpoch).toEqual({ producerId: 1000, epoch: isV2 ? 2 : 0 });
  });

  test('flushes all records before committing, including sends that were not awaited', async () => {
    const { world, producer } = await startTransactionalProducer(transactionVersion, {
      'linger.ms': '10000',
    });
    producer.beginTransaction();
    const sent = [0, 1, 2].map((partition) =>
      trackPromise(producer.send({ topic: 't', partition, value: 'x' })),
    );
    await world.settle(producer.commitTransaction());
    expect(sent.map(({ value }) => value?.offset)).toEqual([0, 0, 0]);
    expect(world.broker.calls.at(-1)).toBe('EndTxn');
  });

  test('sends no EndTxn for an empty transaction', async () => {
    const { world, producer } = await startTransactionalProducer(transactionVersion);
    producer.beginTransaction();
    await world.settle(producer.commitTransaction());
    producer.beginTransaction();
    await world.settle(producer.abortTransaction());
    expect(world.broker.listRequests('EndTxn')).toHaveLength(0);
    expect(producer.transactionState).toBe('READY');
  });

  test('fails unsent records on abort', async () => {
    const { world, producer } = await startTransactionalProducer(transactionVersion, {
      'linger.ms': '10000',
    });
    producer.beginTransaction();
    const first = producer.send({ topic: 't', partition: 0, value: 'first' });
    await world.settle(producer.flush());
    const waiting = trackPromise(producer.send({ topic: 't', partition: 1, value: 'waiting' }));
    await world.settle(producer.abortTransaction());
    expect((await first).offset).toBe(0);
    expect(waiting.error).toMatchObject({ exception: 'TransactionAbortedException' });
    expect(world.broker.listRequests('EndTxn').map(({ body }) => body.committed)).toEqual([false]);
  });

  test('retries EndTxn after CONCURRENT_TRANSACTIONS, NOT_COORDINATOR and a disconnect', async () => {
    const { world, producer } = await startTransactionalProducer(transactionVersion);
    world.broker.next(
      'EndTxn',
      respondWith('CONCURRENT_TRANSACTIONS'),
      respondWith('NOT_COORDINATOR'),
      () => 'close',
    );
    producer.beginTransaction();
    void producer.send({ topic: 't', value: 'x' });
    await world.settle(producer.commitTransaction());
    expect(world.broker.listRequests('EndTxn')).toHaveLength(4);
    expect(world.broker.listRequests('FindCoordinator').length).toBe(3);
  });

  test('treats PRODUCER_FENCED from EndTxn as fatal', async () => {
    const { world, producer } = await startTransactionalProducer(transactionVersion);
    world.broker.on('EndTxn', respondWith('PRODUCER_FENCED'));
    producer.beginTransaction();
    void producer.send({ topic: 't', value: 'x' });
    await expect(world.settle(producer.commitTransaction())).rejects.toMatchObject({
      exception: 'ProducerFencedException',
    });
    expect(producer.transactionState).toBe('FATAL_ERROR');
    expect(world.states.at(-1)?.error).toMatchObject({ exception: 'ProducerFencedException' });
    await expect(producer.send({ topic: 't', value: 'y' })).rejects.toMatchObject({
      exception: 'ProducerFencedException',
    });
    await expect(producer.abortTransaction()).rejects.toMatchObject({ exception: 'ProducerFencedException' });
    await world.settle(producer.close());
  });

  test('can abort after INVALID_PRODUCER_EPOCH from Produce and continue with a bumped epoch', async () => {
    const { world, producer } = await startTransactionalProducer(transactionVersion);
    world.broker.rejectProduce('INVALID_PRODUCER_EPOCH');
    producer.beginTransaction();
    await expect(world.send(producer, { topic: 't', partition: 0, value: 'x' })).rejects.toMatchObject({
      exception: 'InvalidProducerEpochException',
    });
    expect(producer.transactionState).toBe('ABORTABLE_ERROR');
    await expect(world.settle(producer.commitTransaction())).rejects.toMatchObject({
      exception: 'InvalidProducerEpochException',
    });
    await expect(producer.send({ topic: 't', value: 'y' })).rejects.toMatchObject({
      exception: 'InvalidProducerEpochException',
    });
    await world.settle(producer.abortTransaction());
    expect(producer.transactionState).toBe('READY');
    expect(producer.producerIdAndEpoch.epoch).toBe(1);
    // TV1 bumps the epoch with InitProducerId, and TV2 with EndTxn.
    expect(world.broker.listRequests('InitProducerId')).toHaveLength(isV2 ? 1 : 2);
    producer.beginTransaction();
    await world.send(producer, { topic: 't', partition: 0, value: 'again' });
    const last = world.broker.logs.get('t-0')?.at(-1);
    expect([last?.producerEpoch, last?.baseSequence]).toEqual([1, 0]);
    // The recovery is over, so under TV1 this commit keeps the epoch.
    await world.settle(producer.commitTransaction());
    expect(producer.producerIdAndEpoch.epoch).toBe(isV2 ? 2 : 1);
  });

  test.each([
    ['TRANSACTION_ABORTABLE', 'ABORTABLE_ERROR', 'TransactionAbortableException'],
    ['INVALID_TXN_STATE', 'ABORTABLE_ERROR', 'InvalidTxnStateException'],
    ['TOPIC_AUTHORIZATION_FAILED', 'ABORTABLE_ERROR', 'TopicAuthorizationException'],
    ['OUT_OF_ORDER_SEQUENCE_NUMBER', 'ABORTABLE_ERROR', 'OutOfOrderSequenceException'],
    ['PRODUCER_FENCED', 'FATAL_ERROR', 'ProducerFencedException'],
    ['INVALID_PRODUCER_ID_MAPPING', 'FATAL_ERROR', 'InvalidPidMappingException'],
    ['CLUSTER_AUTHORIZATION_FAILED', 'FATAL_ERROR', 'ClusterAuthorizationException'],
  ] as const)('handles %s from Produce by entering %s', async (error, state, exception) => {
    const { world, producer } = await startTransactionalProducer(transactionVersion);
    world.broker.rejectProduce(error);
    producer.beginTransaction();
    await expect(world.send(producer, { topic: 't', value: 'x' })).rejects.toMatchObject({ exception });
    expect(producer.transactionState).toBe(state);
  });

  test('enters ABORTABLE_ERROR when a batch expires', async () => {
    const { world, producer } = await startTransactionalProducer(transactionVersion, {
      'request.timeout.ms': '500',
      'delivery.timeout.ms': '1200',
    });
    producer.beginTransaction();
    world.broker.on('Produce', () => 'silence');
    const outcome = trackPromise(producer.send({ topic: 't', value: 'x' }));
    await world.advance(3000);
    expect(outcome.error).toMatchObject({ exception: 'TimeoutException' });
    expect(producer.transactionState).toBe('ABORTABLE_ERROR');
    await expect(producer.commitTransaction()).rejects.toMatchObject({
      exception: 'KafkaException',
      cause: { exception: expect.stringMatching(/^TransactionAbortableException$|^KafkaException$/) },
    });
  });

  test('enters ABORTABLE_ERROR with CommitFailedException on a stale generation', async () => {
    const { world, producer } = await startTransactionalProducer(transactionVersion);
    world.broker.next('TxnOffsetCommit', () => ({
      topics: [
        { name: 'in', partitions: [{ partitionIndex: 0, errorCode: errorCode('ILLEGAL_GENERATION') }] },
      ],
    }));
    producer.beginTransaction();
    await expect(world.settle(producer.sendOffsetsToTransaction(OFFSETS, GROUP))).rejects.toMatchObject({
      exception: 'CommitFailedException',
    });
    expect(producer.transactionState).toBe('ABORTABLE_ERROR');
    await world.settle(producer.abortTransaction());
    expect(producer.transactionState).toBe('READY');
  });

  test('resumes a timed-out commit on retry and rejects an abort meanwhile', async () => {
    const { world, producer } = await startTransactionalProducer(transactionVersion, {
      'max.block.ms': '1000',
    });
    producer.beginTransaction();
    await world.send(producer, { topic: 't', value: 'x' });
    world.broker.next(
      'EndTxn',
      () => new Promise((resolve) => void world.clock.schedule(1500, () => resolve({ errorCode: 0 }))),
    );
    await expect(world.settle(producer.commitTransaction())).rejects.toMatchObject({
      exception: 'TimeoutException',
      message: expect.stringMatching(/^Timeout expired after 1000ms while awaiting EndTxn/),
    });
    await expect(producer.abortTransaction()).rejects.toThrow(
      'Cannot attempt operation `abortTransaction` because the previous call to `commitTransaction` timed out and must be retried',
    );
    await world.settle(producer.commitTransaction());
    expect(world.broker.listRequests('EndTxn')).toHaveLength(1);
  });

  test('aborts an open transaction on close', async () => {
    const { world, producer } = await startTransactionalProducer(transactionVersion);
    producer.beginTransaction();
    await world.send(producer, { topic: 't', value: 'x' });
    await world.settle(producer.close());
    expect(world.broker.listRequests('EndTxn').map(({ body }) => body.committed)).toEqual([false]);
    expect(world.clock.pendingCount).toBe(0);
  });
});
