/** Sends the transactional requests that a broker must reject, in the versions on both sides of each change of an error code. */
import { errorName } from '#core/protocol/errors.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { AddPartitionsToTxn } from '#core/protocol/messages/24-add-partitions-to-txn.ts';
import { AddOffsetsToTxn } from '#core/protocol/messages/25-add-offsets-to-txn.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import { WriteTxnMarkers } from '#core/protocol/messages/27-write-txn-markers.ts';
import { TxnOffsetCommit } from '#core/protocol/messages/28-txn-offset-commit.ts';
import { DescribeProducers } from '#core/protocol/messages/61-describe-producers.ts';
import { DescribeTransactions } from '#core/protocol/messages/65-describe-transactions.ts';
import { ListTransactions } from '#core/protocol/messages/66-list-transactions.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import type { ApiDefinition, EncodableRequest } from '#core/protocol/schema/api.ts';
import type { TestClient } from '../../support/broker/broker-harness.ts';
import {
  type BrokerUnderTest,
  createTopicAndWait,
  fetchActiveProducers,
  fetchTransactionState,
  setConfig,
  type Transcript,
  waitForCompletion,
  waitForGroupCoordinator,
} from '../../support/protocol/broker-under-test.ts';
import { WireProducer } from '../../support/protocol/wire-producer.ts';
import type { WireScenario } from './scenario.ts';

const UNKNOWN_PARTITION = 9;

interface BatchOptions {
  readonly topic?: string;
  readonly baseSequence?: number;
  readonly producerId?: number;
  readonly producerEpoch?: number;
  readonly isTransactional?: boolean;
}

/** Sends requests as one producer and records the responses. Its transactional ID, topic and group have the same name. */
class RecordingProducer {
  readonly subject: BrokerUnderTest;
  readonly transcript: Transcript;
  readonly name: string;
  readonly identity: { transactionalId: string; producerId: number; producerEpoch: number };
  readonly #client: TestClient;

  constructor(
    subject: BrokerUnderTest,
    transcript: Transcript,
    client: TestClient,
    identity: RecordingProducer['identity'],
  ) {
    this.subject = subject;
    this.transcript = transcript;
    this.name = identity.transactionalId;
    this.identity = identity;
    this.#client = client;
  }

  request<A extends ApiDefinition>(api: A, version: number, body: EncodableRequest<A>) {
    return this.subject.settle(this.#client.request(api, version, body));
  }

  /** Records a response with error names, and without the values that differ between runs. */
  note(label: string, response: unknown): void {
    const json = JSON.stringify(response, (key, value) => {
      if (/errorCode$/i.test(key)) return errorName(value);
      if (key === 'producerId' && value === this.identity.producerId) return 'own';
      if (key === 'transactionStartTimeMs' && value > 0) return 'set';
      return key === 'throttleTimeMs' ? undefined : value;
    });
    this.transcript.note(
      label.replaceAll(this.name, '~'),
      json.replaceAll(this.name, '~').replaceAll('"', ''),
    );
  }

  async send<A extends ApiDefinition>(api: A, version: number, body: EncodableRequest<A>): Promise<void> {
    this.note(`${api.name} v${version}`, await this.request(api, version, body));
  }

  async produce(version: number, batches: readonly BatchOptions[] = [{}], acks = -1): Promise<void> {
    const records = [{ timestamp: this.subject.clock.nowMs(), key: null, value: null }];
    const topicData = batches.map(({ topic = this.name, ...overrides }) => {
      const producerState = { ...this.identity, baseSequence: 0, isTransactional: true, ...overrides };
      return { name: topic, partitionData: [{ index: 0, records: buildBatch({ records, producerState }) }] };
    });
    const { responses } = await this.request(Produce, version, {
      ...this.identity,
      acks,
      timeoutMs: 10_000,
      topicData,
    });
    for (const [index, { name }] of topicData.entries()) {
      const { errorCode, baseOffset, errorMessage } =
        responses.find((each) => each.name === name)?.partitionResponses[0] ?? {};
      this.note(`Produce v${version} to ${name}, sequence ${batches[index]?.baseSequence ?? 0}`, {
        errorCode,
        baseOffset,
        errorMessage,
      });
    }
  }

  async add(version: number, { name = this.name, partitions = [0], verifyOnly = false } = {}): Promise<void> {
    const { transactionalId, producerId, producerEpoch } = this.identity;
    const topics = [{ name, partitions }];
    const response = await this.request(
      AddPartitionsToTxn,
      version,
      version >= 4
        ? { transactions: [{ ...this.identity, verifyOnly, topics }] }
        : {
            v3AndBelowTransactionalId: transactionalId,
            v3AndBelowProducerId: producerId,
            v3AndBelowProducerEpoch: producerEpoch,
            v3AndBelowTopics: topics,
          },
    );
    const [topic] = response.resultsByTransaction[0]?.topicResults ?? response.resultsByTopicV3AndBelow;
    this.note(`AddPartitionsToTxn v${version} ${verifyOnly ? 'verifies' : 'adds'} ${name}`, [
      { errorCode: response.errorCode },
      ...sortByPartition(topic?.resultsByPartition),
    ]);
  }

  async commitOffsets(version: number, { groupId = this.name, indexes = [0] } = {}): Promise<void> {
    const partitions = indexes.map((partitionIndex) => ({
      partitionIndex,
      committedOffset: 1,
      committedMetadata: '',
    }));
    const { topics } = await this.request(TxnOffsetCommit, version, {
      ...this.identity,
      groupId,
      topics: [{ name: this.name, partitions }],
    });
    this.note(`TxnOffsetCommit v${version} for '${groupId}'`, sortByPartition(topics[0]?.partitions));
  }

  async noteState(): Promise<void> {
    this.note('transaction', await fetchTransactionState(this.subject, this.transcript, this.name));
    this.note('partition', await fetchActiveProducers(this.subject, this.transcript, this.name));
  }

  async writeInEveryVersion(): Promise<void> {
    for (const version of [10, 11, 12]) await this.produce(version);
    for (const version of [1, 3, 4, 5]) await this.commitOffsets(version);
    await this.noteState();
  }

  async sendEveryRequest(): Promise<void> {
    await this.writeInEveryVersion();
    for (const version of [1, 2, 4]) await this.add(version);
    await this.add(4, { verifyOnly: true });
    for (const version of [1, 2])
      await this.send(AddOffsetsToTxn, version, { ...this.identity, groupId: this.name });
    for (const version of [1, 2, 5]) await this.send(EndTxn, version, { ...this.identity, committed: true });
    for (const version of [3, 4])
      await this.send(InitProducerId, version, { ...this.identity, transactionTimeoutMs: 60_000 });
  }
}

function sortByPartition<T extends { readonly partitionIndex: number }>(results: readonly T[] = []): T[] {
  return results.toSorted((a, b) => a.partitionIndex - b.partitionIndex);
}

const CASES: { readonly [title: string]: (producer: RecordingProducer) => Promise<void> } = {
  async 'first sequence above 0 with an implicit add'(producer) {
    for (const baseSequence of [1, 0, 1]) await producer.produce(12, [{ baseSequence }]);
  },
  async 'first sequence above 0 with an explicit add'(producer) {
    await producer.add(3);
    await producer.produce(11, [{ baseSequence: 1 }]);
  },
  async 'batch that overtakes a rejected one'(producer) {
    await producer.produce(11);
    await producer.add(3);
    for (const baseSequence of [1, 0, 1]) await producer.produce(11, [{ baseSequence }]);
  },
  'partitions that were not added': (producer) => producer.writeInEveryVersion(),
  async 'fenced while idle'(producer) {
    await WireProducer.openAndInit(producer.subject, producer.name);
    await producer.sendEveryRequest();
  },
  async 'fenced in a transaction'(producer) {
    const { subject, transcript, name } = producer;
    await producer.add(3);
    await producer.produce(11);
    await producer.send(InitProducerId, 4, { transactionalId: name, transactionTimeoutMs: 60_000 });
    await waitForCompletion(subject, transcript, name);
    await WireProducer.openAndInit(subject, name);
    await producer.sendEveryRequest();
  },
  async 'wrong producer ID'(producer) {
    producer.identity.producerId += 1_000_000;
    await producer.sendEveryRequest();
  },
  async 'commit whose marker does not fit'(producer) {
    await producer.add(3);
    await setConfig(producer.subject, producer.name, 'max.message.bytes', '70');
    await producer.send(EndTxn, 4, { ...producer.identity, committed: true });
    await producer.sendEveryRequest();
  },
  async 'invalid partitions and groups'(producer) {
    for (const version of [3, 4]) {
      await producer.add(version, { partitions: [0, UNKNOWN_PARTITION] });
      await producer.add(version, { name: '__consumer_offsets' });
    }
    await producer.add(4, { verifyOnly: true });
    await producer.commitOffsets(3, { indexes: [UNKNOWN_PARTITION] });
    await producer.commitOffsets(3, { groupId: '' });
    await producer.commitOffsets(5, { indexes: [0, UNKNOWN_PARTITION] });
  },
  async 'different batches in one request'(producer) {
    const topic = `${producer.name}-other`;
    await createTopicAndWait(producer.subject, topic);
    const unknown = { topic: `${producer.name}-unknown` };
    const plain = { topic, producerId: -1, producerEpoch: -1, baseSequence: -1, isTransactional: false };
    await producer.produce(11, [plain, {}, unknown]);
    await producer.add(3);
    await producer.produce(11, [{}, unknown], 2);
    await producer.produce(11, [{}, { topic, producerEpoch: 1 }]);
    await producer.produce(11, [{ topic }, {}]);
  },
  async 'markers from an administrator'(producer) {
    const { name, identity } = producer;
    await producer.produce(12);
    for (const [partition, producerEpoch, coordinatorEpoch] of [
      [UNKNOWN_PARTITION, 1, 5],
      [0, 0, 5],
      [0, 1, 5],
      [0, 1, 4],
    ] as const) {
      const topics = [{ name, partitionIndexes: [partition] }];
      const marker = { ...identity, producerEpoch, coordinatorEpoch, topics };
      await producer.send(WriteTxnMarkers, 2, {
        markers: [{ ...marker, transactionResult: false, transactionVersion: 2 }],
      });
    }
    await producer.noteState();
  },
  async descriptions(producer) {
    const { name, identity } = producer;
    await producer.add(3);
    for (const each of [name, `${name}-unknown`, '']) {
      await producer.send(DescribeTransactions, 0, { transactionalIds: [each] });
      const { topics } = await producer.request(DescribeProducers, 0, {
        topics: [{ name: each, partitionIndexes: [0] }],
      });
      // Messages that only restate the error code differ from Kafka's (docs/fidelity.md).
      producer.note(`DescribeProducers for '${each}'`, {
        ...topics[0]?.partitions[0],
        errorMessage: undefined,
      });
    }
    for (const filter of [
      { stateFilters: ['Ongoing', 'Open'] },
      { stateFilters: ['Empty'] },
      { durationFilter: 3_600_000 },
      { transactionalIdPattern: 'other' },
      { transactionalIdPattern: '(' },
    ])
      await producer.send(ListTransactions, 2, {
        stateFilters: [],
        producerIdFilters: [identity.producerId],
        ...filter,
      });
  },
  async 'verification disabled'(producer) {
    const key = 'transaction.partition.verification.enable';
    await setConfig(producer.subject, null, key, 'false');
    await producer.commitOffsets(4);
    await producer.noteState();
    await producer.produce(12);
    await producer.noteState();
    await producer.produce(11, [{ producerEpoch: 1 }]);
    await setConfig(producer.subject, null, key, null);
  },
};

export const TRANSACTION_ERRORS: WireScenario = {
  title: 'fenced, unverified and invalid transactional requests',
  async run(subject, transcript) {
    for (const [title, run] of Object.entries(CASES)) {
      const transactionalId = subject.name(title.replaceAll(' ', '-'));
      await createTopicAndWait(subject, transactionalId);
      await waitForGroupCoordinator(subject, transactionalId);
      const { producerId, producerEpoch } = await WireProducer.openAndInit(subject, transactionalId);
      transcript.note('CASE', title);
      await run(
        new RecordingProducer(subject, transcript, await subject.connect(), {
          transactionalId,
          producerId,
          producerEpoch,
        }),
      );
    }
  },
};
