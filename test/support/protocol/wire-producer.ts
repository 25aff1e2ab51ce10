import { errorName } from '#core/protocol/errors.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { AddPartitionsToTxn } from '#core/protocol/messages/24-add-partitions-to-txn.ts';
import { AddOffsetsToTxn } from '#core/protocol/messages/25-add-offsets-to-txn.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import { TxnOffsetCommit } from '#core/protocol/messages/28-txn-offset-commit.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { buildProduceRequest, type TestClient } from '../broker/broker-harness.ts';
import type { BrokerUnderTest } from './broker-under-test.ts';

/** The API versions that a client uses. */
export interface ClientApiVersions {
  readonly produce: number;
  readonly init: number;
  readonly add: number;
  readonly addOffsets: number;
  readonly end: number;
  readonly commitOffsets: number;
}

/** The highest API versions that each client supports. */
export const CLIENT_VERSIONS = {
  kafkajs: { produce: 7, init: 1, add: 1, addOffsets: 1, end: 1, commitOffsets: 1 },
  librdkafka: { produce: 10, init: 4, add: 0, addOffsets: 0, end: 1, commitOffsets: 3 },
  platformatic: { produce: 11, init: 5, add: 3, addOffsets: 3, end: 3, commitOffsets: 3 },
  tv2: { produce: 12, init: 5, add: 3, addOffsets: 4, end: 5, commitOffsets: 5 },
} as const satisfies { readonly [client: string]: ClientApiVersions };

/** Retries FindCoordinator until it succeeds. */
async function findCoordinator(
  harness: BrokerUnderTest,
  client: TestClient,
  request: { readonly key: string; readonly keyType: number },
): Promise<void> {
  for (;;) {
    const { errorCode } = await harness.settle(client.request(FindCoordinator, 1, request));
    if (errorCode === 0) return;
    await harness.advance(10);
  }
}

const RETRIABLE_COORDINATOR_ERRORS = new Set([
  'NOT_COORDINATOR',
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
]);

export interface KeyedValue {
  readonly key: string;
  readonly value: string;
}

/** A producer that sends individual protocol requests, using the API versions of a chosen client library. */
export class WireProducer {
  readonly #harness: BrokerUnderTest;
  #client: TestClient;
  readonly #transactionalId: string | null;
  readonly #versions: ClientApiVersions;
  readonly #sequences = new Map<string, number>();
  producerId = -1;
  producerEpoch = -1;

  static async open(
    harness: BrokerUnderTest,
    transactionalId: string | null,
    versions: ClientApiVersions = CLIENT_VERSIONS.kafkajs,
  ): Promise<WireProducer> {
    const client = await harness.connect();
    if (transactionalId !== null)
      await findCoordinator(harness, client, { key: transactionalId, keyType: 1 });
    return new WireProducer(harness, { client, transactionalId, versions });
  }

  /** Connects a producer and completes InitProducerId. */
  static async openAndInit(
    harness: BrokerUnderTest,
    transactionalId: string | null,
    versions: ClientApiVersions = CLIENT_VERSIONS.kafkajs,
  ): Promise<WireProducer> {
    const producer = await WireProducer.open(harness, transactionalId, versions);
    const error = await producer.init();
    if (error !== 'NONE') throw new Error(`InitProducerId: ${error}`);
    return producer;
  }

  constructor(
    harness: BrokerUnderTest,
    init: {
      readonly client: TestClient;
      readonly transactionalId: string | null;
      readonly versions: ClientApiVersions;
    },
  ) {
    this.#harness = harness;
    this.#client = init.client;
    this.#transactionalId = init.transactionalId;
    this.#versions = init.versions;
  }

  /** Opens a new connection after a broker restart. */
  async reconnect(): Promise<void> {
    this.#client = await this.#harness.connect();
    if (this.#transactionalId === null) return;
    await findCoordinator(this.#harness, this.#client, { key: this.#transactionalId, keyType: 1 });
  }

  /** Overrides the producer ID and epoch for later requests. */
  impersonate(producerId: number, producerEpoch: number): void {
    this.producerId = producerId;
    this.producerEpoch = producerEpoch;
  }

  get #identity() {
    const { producerId, producerEpoch } = this;
    return { transactionalId: this.#transactionalId ?? '', producerId, producerEpoch };
  }

  /**
   * Sends InitProducerId, retrying while the coordinator loads, and returns the error name. On success, adopts the
   * producer ID and epoch and resets the sequence numbers.
   */
  async init(timeoutMs = 60_000): Promise<string> {
    const body = { transactionalId: this.#transactionalId, transactionTimeoutMs: timeoutMs };
    for (;;) {
      const response = await this.#harness.settle(
        this.#client.request(InitProducerId, this.#versions.init, body),
      );
      const error = errorName(response.errorCode);
      if (error === 'NONE') this.#adoptIdentity(response);
      if (!RETRIABLE_COORDINATOR_ERRORS.has(error)) return error;
      await this.#harness.advance(10);
    }
  }

  #adoptIdentity({
    producerId,
    producerEpoch,
  }: {
    readonly producerId: number;
    readonly producerEpoch: number;
  }): void {
    this.producerId = producerId;
    this.producerEpoch = producerEpoch;
    this.#sequences.clear();
  }

  async add(topic: string): Promise<string> {
    const { transactionalId, producerId, producerEpoch } = this.#identity;
    const { resultsByTopicV3AndBelow: results } = await this.#harness.settle(
      this.#client.request(AddPartitionsToTxn, this.#versions.add, {
        v3AndBelowTransactionalId: transactionalId,
        v3AndBelowProducerId: producerId,
        v3AndBelowProducerEpoch: producerEpoch,
        v3AndBelowTopics: [{ name: topic, partitions: [0] }],
      }),
    );
    return errorName(results[0]?.resultsByPartition[0]?.partitionErrorCode ?? -1);
  }

  /**
   * Produces one batch to partition 0 and returns its base offset or the error name. `sequence` overrides the base
   * sequence.
   */
  async produce(
    topic: string,
    values: readonly (string | KeyedValue)[],
    sequence?: number,
  ): Promise<number | string> {
    const baseSequence = sequence ?? this.#sequences.get(topic) ?? 0;
    const timestamp = this.#harness.clock.nowMs();
    const records = buildBatch({
      records: values.map((entry) =>
        typeof entry === 'string'
          ? { timestamp, key: null, value: Buffer.from(entry) }
          : { timestamp, key: Buffer.from(entry.key), value: Buffer.from(entry.value) },
      ),
      producerState: {
        producerId: this.producerId,
        producerEpoch: this.producerEpoch,
        baseSequence,
        isTransactional: this.#transactionalId !== null,
      },
    });
    const { transactionalId } = this.#identity;
    const request = buildProduceRequest(
      topic,
      records,
      this.#transactionalId === null ? {} : { transactionalId },
    );
    const { responses } = await this.#harness.settle(
      this.#client.request(Produce, this.#versions.produce, request),
    );
    const response = responses[0]?.partitionResponses[0];
    if (response === undefined) throw new Error('no partition was answered');
    if (response.errorCode !== 0) return errorName(response.errorCode);
    if (sequence === undefined) this.#sequences.set(topic, baseSequence + values.length);
    return response.baseOffset;
  }

  /** Finds the group coordinator, which creates `__consumer_offsets`. Call once before committing offsets. */
  findGroupCoordinator(groupId: string): Promise<void> {
    return findCoordinator(this.#harness, this.#client, { key: groupId, keyType: 0 });
  }

  async addOffsets(groupId: string): Promise<string> {
    const body = { ...this.#identity, groupId };
    const response = await this.#harness.settle(
      this.#client.request(AddOffsetsToTxn, this.#versions.addOffsets, body),
    );
    return errorName(response.errorCode);
  }

  async commitOffset(groupId: string, topic: string, offset: number): Promise<string> {
    const response = await this.#harness.settle(
      this.#client.request(TxnOffsetCommit, this.#versions.commitOffsets, {
        ...this.#identity,
        groupId,
        topics: [
          {
            name: topic,
            partitions: [{ partitionIndex: 0, committedOffset: offset, committedMetadata: '' }],
          },
        ],
      }),
    );
    return errorName(response.topics[0]?.partitions[0]?.errorCode ?? -1);
  }

  /** Sends EndTxn and returns the error name without waiting for the markers. */
  async end(committed: boolean): Promise<string> {
    const { end } = this.#versions;
    const response = await this.#harness.settle(
      this.#client.request(EndTxn, end, { ...this.#identity, committed }),
    );
    if (response.errorCode === 0 && end >= 5) this.#adoptIdentity(response);
    return errorName(response.errorCode);
  }
}
