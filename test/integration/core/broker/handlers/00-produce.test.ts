import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { type ErrorName, errorName } from '#core/protocol/errors.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { AddPartitionsToTxn } from '#core/protocol/messages/24-add-partitions-to-txn.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import type { TestClient } from '../../../../support/broker/broker-harness.ts';
import {
  BrokerHarness,
  buildProduceRequest,
  buildValueBatch,
  createTopic,
  produceTo,
} from '../../../../support/broker/broker-harness.ts';

let harness: BrokerHarness;
let client: TestClient;
beforeEach(async () => {
  harness = await BrokerHarness.start();
  client = await harness.connect();
});
afterEach(() => harness.end());

function getLogEndOffset(topic: string): number | undefined {
  return harness.broker.partitions.log({ topic, partition: 0 })?.logEndOffset;
}

/** Returns the error of each partition in a Produce response. */
function listErrors(
  responses: readonly { partitionResponses: readonly { errorCode: number }[] }[],
): ErrorName[] {
  return responses.flatMap(({ partitionResponses }) =>
    partitionResponses.map(({ errorCode }) => errorName(errorCode)),
  );
}

/** Initialises a transactional ID and returns its producer ID and epoch. */
async function initTransactions(transactionalId: string) {
  await client.request(FindCoordinator, 1, { key: transactionalId, keyType: 1 });
  const request = { transactionalId, transactionTimeoutMs: 60_000 };
  const { producerId, producerEpoch } = await client.request(InitProducerId, 5, request);
  return { producerId, producerEpoch, isTransactional: true };
}

async function produceInTransaction(
  version: number,
  transactionalId: string,
  records: Buffer,
): Promise<ErrorName | undefined> {
  const { responses } = await client.request(
    Produce,
    version,
    buildProduceRequest('t', records, { transactionalId }),
  );
  return listErrors(responses)[0];
}

describe('Produce acks', () => {
  test.each([-1, 1])('responds after the append with acks=%i', async (acks) => {
    await createTopic(client, 't');
    const { responses } = await client.request(
      Produce,
      8,
      buildProduceRequest('t', buildValueBatch(['a', 'b']), { acks }),
    );
    expect(responses[0]?.partitionResponses[0]).toMatchObject({ errorCode: 0, baseOffset: 0 });
    expect(getLogEndOffset('t')).toBe(2);
  });

  test('sends no response with acks=0 and handles the next request', async () => {
    await createTopic(client, 't');
    client.send(Produce, 8, buildProduceRequest('t', buildValueBatch(['a']), { acks: 0 }));
    expect((await produceTo(client, 't', buildValueBatch(['b']))).baseOffset).toBe(1);
  });

  test('closes the connection on an error with acks=0', async () => {
    client.send(Produce, 8, buildProduceRequest('nowhere', buildValueBatch(['a']), { acks: 0 }));
    expect(await client.next()).toBe('closed');
  });

  test('returns INVALID_REQUIRED_ACKS for any other value', async () => {
    await createTopic(client, 't');
    const { responses } = await client.request(
      Produce,
      8,
      buildProduceRequest('t', buildValueBatch(['a']), { acks: 2 }),
    );
    expect(listErrors(responses)).toEqual(['INVALID_REQUIRED_ACKS']);
    expect(getLogEndOffset('t')).toBe(0);
  });
});

describe('Produce', () => {
  test('identifies topics by ID in v13', async () => {
    const topicId = await createTopic(client, 't');
    const partitionData = [{ index: 0, records: buildValueBatch(['a']) }];
    const unknown = '_____________________w';
    const { responses } = await client.request(Produce, 13, {
      acks: 1,
      timeoutMs: 1000,
      topicData: [
        { topicId, partitionData },
        { topicId: unknown, partitionData },
      ],
    });
    expect(responses.map((topic) => topic.topicId)).toEqual([topicId, unknown]);
    expect(listErrors(responses)).toEqual(['NONE', 'UNKNOWN_TOPIC_ID']);
  });

  test('rejects writes to internal topics unless the client ID is __admin_client', async () => {
    await client.request(FindCoordinator, 1, { key: 'x', keyType: 1 });
    const request = buildProduceRequest('__transaction_state', buildValueBatch(['a']));
    client.send(Produce, 11, request, 'somebody');
    client.send(Produce, 11, request, '__admin_client');
    const errors: ErrorName[] = [];
    for (let i = 0; i < 2; i++) {
      const { responses } = await client.receive(Produce, 11);
      errors.push(...listErrors(responses));
    }
    // The second request reached the log, which rejects keyless records for a compacted topic.
    expect(errors).toEqual(['INVALID_TOPIC_EXCEPTION', 'INVALID_RECORD']);
  });

  test('never responds to null records, as in Kafka', async () => {
    await createTopic(client, 't');
    client.send(Produce, 11, buildProduceRequest('t', null));
    await harness.roundTrip();
    expect(await client.next(0)).toBe('silent');
  });

  test('returns an independent result for each partition', async () => {
    await createTopic(client, 't', { partitions: 2 });
    const corrupt = buildValueBatch(['b']);
    corrupt.writeUInt8((corrupt.at(-1) ?? 0) ^ 1, corrupt.length - 1);
    const { responses } = await client.request(Produce, 11, {
      acks: -1,
      timeoutMs: 1000,
      topicData: [
        {
          name: 't',
          partitionData: [
            { index: 0, records: buildValueBatch(['a']) },
            { index: 1, records: corrupt },
            { index: 2, records: buildValueBatch(['c']) },
          ],
        },
      ],
    });
    expect(listErrors(responses)).toEqual(['NONE', 'CORRUPT_MESSAGE', 'UNKNOWN_TOPIC_OR_PARTITION']);
  });
});

describe('transactional Produce', () => {
  test('rejects the whole request if it has no transactional ID', async () => {
    await createTopic(client, 't', { partitions: 2 });
    const records = buildValueBatch(['a'], {
      producerId: 1,
      producerEpoch: 0,
      baseSequence: 0,
      isTransactional: true,
    });
    const { responses } = await client.request(Produce, 11, {
      acks: -1,
      timeoutMs: 1000,
      topicData: [
        {
          name: 't',
          partitionData: [
            { index: 0, records: buildValueBatch(['plain']) },
            { index: 1, records },
          ],
        },
      ],
    });
    expect(listErrors(responses)).toEqual([
      'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
      'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
    ]);
    expect(getLogEndOffset('t')).toBe(0);
  });

  test.each([
    [7, 'INVALID_TXN_STATE'],
    [11, 'TRANSACTION_ABORTABLE'],
  ])('v%i rejects a partition that was not added to the transaction', async (version, error) => {
    await createTopic(client, 't');
    const producer = await initTransactions('tx');
    const records = buildValueBatch(['a'], { ...producer, baseSequence: 0 });
    expect(await produceInTransaction(version, 'tx', records)).toBe(error);
    expect(getLogEndOffset('t')).toBe(0);
  });

  test('v11 accepts a partition that was added to the transaction', async () => {
    await createTopic(client, 't');
    const producer = await initTransactions('tx');
    const added = await client.request(AddPartitionsToTxn, 3, {
      transactions: [],
      v3AndBelowTransactionalId: 'tx',
      v3AndBelowProducerId: producer.producerId,
      v3AndBelowProducerEpoch: producer.producerEpoch,
      v3AndBelowTopics: [{ name: 't', partitions: [0] }],
    });
    expect(added.resultsByTopicV3AndBelow[0]?.resultsByPartition[0]?.partitionErrorCode).toBe(0);
    expect(
      await produceInTransaction(11, 'tx', buildValueBatch(['a'], { ...producer, baseSequence: 0 })),
    ).toBe('NONE');
  });

  test('v12 adds the partition implicitly, and rejects the old epoch after EndTxn bumps it', async () => {
    await createTopic(client, 't');
    const producer = await initTransactions('tx');
    const batch = (baseSequence: number) => buildValueBatch(['a'], { ...producer, baseSequence });
    expect(await produceInTransaction(12, 'tx', batch(0))).toBe('NONE');
    const ended = await client.request(EndTxn, 5, { transactionalId: 'tx', ...producer, committed: true });
    expect(ended).toMatchObject({ errorCode: 0, producerEpoch: producer.producerEpoch + 1 });
    expect(await produceInTransaction(12, 'tx', batch(1))).toBe('INVALID_PRODUCER_EPOCH');
  });

  test('v12 waits for the previous transaction to complete', async () => {
    await createTopic(client, 't');
    const producer = await initTransactions('tx');
    expect(
      await produceInTransaction(12, 'tx', buildValueBatch(['a'], { ...producer, baseSequence: 0 })),
    ).toBe('NONE');
    // Both are sent at once: the second arrives before the markers are written.
    client.send(EndTxn, 5, { transactionalId: 'tx', ...producer, committed: true });
    const next = { ...producer, producerEpoch: producer.producerEpoch + 1, baseSequence: 0 };
    client.send(
      Produce,
      12,
      buildProduceRequest('t', buildValueBatch(['b'], next), { transactionalId: 'tx' }),
    );
    expect((await client.receive(EndTxn, 5)).errorCode).toBe(0);
    const { responses } = await client.receive(Produce, 12);
    expect(responses[0]?.partitionResponses[0]).toMatchObject({ errorCode: 0, baseOffset: 2 });
  });

  test('returns INVALID_PRODUCER_ID_MAPPING for two producer IDs in one request', async () => {
    await createTopic(client, 't', { partitions: 2 });
    const producer = await initTransactions('tx');
    const other = { ...producer, producerId: producer.producerId + 1 };
    const { responses } = await client.request(Produce, 12, {
      transactionalId: 'tx',
      acks: -1,
      timeoutMs: 1000,
      topicData: [
        {
          name: 't',
          partitionData: [
            { index: 0, records: buildValueBatch(['a'], { ...producer, baseSequence: 0 }) },
            { index: 1, records: buildValueBatch(['b'], { ...other, baseSequence: 0 }) },
          ],
        },
      ],
    });
    expect(listErrors(responses)).toEqual(['INVALID_PRODUCER_ID_MAPPING', 'INVALID_PRODUCER_ID_MAPPING']);
  });
});
