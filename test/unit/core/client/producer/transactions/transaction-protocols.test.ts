import { describe, expect, test } from 'vitest';
import type { ErrorName } from '#core/protocol/errors.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import {
  ClientHarness,
  startTransactionalProducer,
  trackPromise,
} from '../../../../../support/client/client-harness.ts';

const respondWith = (error: ErrorName) => () => ({ errorCode: errorCode(error) });

describe('a TV1 producer', () => {
  test('sends no batch before its partition is added to the transaction', async () => {
    const { world: harness, producer } = await startTransactionalProducer(1);
    harness.broker.next('AddPartitionsToTxn', () => ({
      resultsByTopicV3AndBelow: [
        {
          name: 't',
          resultsByPartition: [
            { partitionIndex: 0, partitionErrorCode: errorCode('CONCURRENT_TRANSACTIONS') },
          ],
        },
      ],
    }));
    producer.beginTransaction();
    const sent = trackPromise(producer.send({ topic: 't', partition: 0, value: 'x' }));
    await harness.advance(10);
    expect(harness.broker.listRequests('Produce')).toHaveLength(0);
    // A transaction's first AddPartitionsToTxn is retried after 20 ms instead of retry.backoff.ms.
    await harness.advance(30);
    expect(harness.broker.listRequests('AddPartitionsToTxn')).toHaveLength(2);
    await harness.advance(10);
    expect(sent.value?.offset).toBe(0);
  });

  test('enters ABORTABLE_ERROR on TOPIC_AUTHORIZATION_FAILED', async () => {
    const { world: harness, producer } = await startTransactionalProducer(1);
    harness.broker.next('AddPartitionsToTxn', () => ({
      resultsByTopicV3AndBelow: [
        {
          name: 't',
          resultsByPartition: [
            { partitionIndex: 0, partitionErrorCode: errorCode('TOPIC_AUTHORIZATION_FAILED') },
          ],
        },
      ],
    }));
    producer.beginTransaction();
    await expect(harness.send(producer, { topic: 't', partition: 0, value: 'x' })).rejects.toMatchObject({
      exception: 'TopicAuthorizationException',
    });
    expect(producer.transactionState).toBe('ABORTABLE_ERROR');
  });

  test('treats UNKNOWN_PRODUCER_ID as fatal if the broker cannot bump the epoch', async () => {
    const harness = new ClientHarness({
      topics: { t: 1 },
      transactionVersion: 1,
      maxVersions: { InitProducerId: 2 },
    });
    const producer = harness.producer({ 'transactional.id': 'id' });
    await harness.settle(producer.initTransactions());
    harness.broker.on('EndTxn', respondWith('UNKNOWN_PRODUCER_ID'));
    producer.beginTransaction();
    void producer.send({ topic: 't', value: 'x' });
    await expect(harness.settle(producer.commitTransaction())).rejects.toMatchObject({
      exception: 'UnknownProducerIdException',
    });
    expect(producer.transactionState).toBe('FATAL_ERROR');
  });

  test('upgrades to TV2 with an epoch bump after the current transaction', async () => {
    const harness = new ClientHarness({ topics: { t: 1 }, transactionVersion: 1 });
    let level = 1;
    harness.broker.on('ApiVersions', async (request, version) => ({
      ...(await harness.broker.runDefaultHandler('ApiVersions', request, version)),
      finalizedFeaturesEpoch: level,
      finalizedFeatures: [{ name: 'transaction.version', maxVersionLevel: level, minVersionLevel: level }],
    }));
    const producer = harness.producer({ 'transactional.id': 'id' });
    await harness.settle(producer.initTransactions());
    producer.beginTransaction();
    await harness.send(producer, { topic: 't', value: 'a' });
    level = 2;
    harness.broker.disconnectAll();
    await harness.advance(500);
    await harness.send(producer, { topic: 't', value: 'b' });
    await harness.settle(producer.commitTransaction());
    expect(harness.broker.listRequests('EndTxn')[0]?.version).toBe(4);
    expect(producer.isTransactionV2).toBe(true);
    expect(harness.broker.listRequests('InitProducerId').at(-1)?.body).toMatchObject({
      producerId: 1000,
      producerEpoch: 0,
    });
    producer.beginTransaction();
    await harness.send(producer, { topic: 't', value: 'c' });
    await harness.settle(producer.commitTransaction());
    expect(harness.broker.listRequests('EndTxn').at(-1)?.version).toBe(5);
  });
});

describe('initTransactions', () => {
  test('retries until the coordinator is available and the previous transaction completes', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'transactional.id': 'id' });
    harness.broker.next('FindCoordinator', () => ({
      coordinators: [{ key: 'id', nodeId: -1, host: '', port: -1, errorCode: 15, errorMessage: '' }],
    }));
    harness.broker.next(
      'InitProducerId',
      respondWith('CONCURRENT_TRANSACTIONS'),
      respondWith('COORDINATOR_LOAD_IN_PROGRESS'),
    );
    await harness.settle(producer.initTransactions());
    expect(producer.producerIdAndEpoch).toEqual({ producerId: 1000, epoch: 0 });
    expect(harness.broker.listRequests('InitProducerId')[0]?.body).toMatchObject({
      transactionalId: 'id',
      transactionTimeoutMs: 60000,
      producerId: -1,
      producerEpoch: -1,
    });
  });

  test('fails fatally on INVALID_TRANSACTION_TIMEOUT', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'transactional.id': 'id' });
    harness.broker.next('InitProducerId', respondWith('INVALID_TRANSACTION_TIMEOUT'));
    await expect(harness.settle(producer.initTransactions())).rejects.toMatchObject({
      exception: 'KafkaException',
    });
    expect(producer.transactionState).toBe('FATAL_ERROR');
  });

  test('can be retried after an authorisation failure', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const producer = harness.producer({ 'transactional.id': 'id' });
    harness.broker.next('InitProducerId', respondWith('TRANSACTIONAL_ID_AUTHORIZATION_FAILED'));
    await expect(harness.settle(producer.initTransactions())).rejects.toMatchObject({
      exception: 'TransactionalIdAuthorizationException',
    });
    expect(producer.transactionState).toBe('UNINITIALIZED');
    await harness.settle(producer.initTransactions());
    expect(producer.transactionState).toBe('READY');
  });
});

describe('a producer call in an invalid state', () => {
  test('throws without changing the state', async () => {
    const { producer } = await startTransactionalProducer(2);
    await expect(producer.commitTransaction()).rejects.toMatchObject({ exception: 'IllegalStateException' });
    await expect(producer.send({ topic: 't', value: 'x' })).rejects.toThrow(/while in state {2}READY$/);
    producer.beginTransaction();
    expect(() => producer.beginTransaction()).toThrow(
      /Invalid transition attempted from state IN_TRANSACTION to state IN_TRANSACTION$/,
    );
    expect(producer.transactionState).toBe('IN_TRANSACTION');
  });

  test('leaves a rejected record in its batch from 3.3, so the next transaction sends it', async () => {
    const collectSentValues = async (clientVersion: string): Promise<string[]> => {
      const { world: harness, producer } = await startTransactionalProducer(
        2,
        { 'linger.ms': '100' },
        { clientVersion },
      );
      await harness.settle(producer.partitionsFor('t'));
      const rejected = trackPromise(producer.send({ topic: 't', partition: 0, value: 'refused' }));
      await harness.advance(1000);
      expect(rejected.error?.exception).toBe('IllegalStateException');
      producer.beginTransaction();
      await harness.send(producer, { topic: 't', partition: 0, value: 'sent' });
      await harness.settle(producer.commitTransaction());
      const batches = harness.broker.logs.get('t-0') ?? [];
      return batches.flatMap((batch) => [...readRecords(batch)].map(({ value }) => String(value)));
    };
    expect(await collectSentValues('3.2')).toEqual(['sent']);
    expect(await collectSentValues('3.3')).toEqual(['refused', 'sent']);
    expect(await collectSentValues('4.x')).toEqual(['refused', 'sent']);
  });

  test('reports that initTransactions() has not been called', async () => {
    const harness = new ClientHarness();
    const producer = harness.producer({ 'transactional.id': 'id' });
    const outcome = trackPromise(producer.send({ topic: 't', value: 'x' }));
    await harness.advance(100);
    expect(outcome.error?.message).toMatch(/before completing a call to initTransactions$/);
    expect(() => producer.beginTransaction()).toThrow(/from state UNINITIALIZED to state IN_TRANSACTION/);
  });

  test('reports a missing transactional.id', async () => {
    const harness = new ClientHarness();
    await expect(harness.producer().initTransactions()).rejects.toThrow(
      /by setting the transactional\.id configuration property$/,
    );
  });
});
