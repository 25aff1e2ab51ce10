import { MessageError } from '#core/base/message.ts';
import { isSamePartition } from '#core/base/topic-partition.ts';
import { readStoredRecords, type StoredRecord } from '#core/checks/stored-records.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { SEED_CLIENT_ID } from '#core/lab/clients/lab-clients.ts';
import { assignReplicas } from '#core/lab/runs/temporary-lab.ts';
import { type Cluster, type ClusterPartition, requireCapability } from '#core/lab/sources/cluster.ts';
import { verifyMessage } from '#core/lab-api/verify-messages.ts';
import type { GroupPartitionView } from '#core/lab-api/views/group-views.ts';
import type { RecordLocation } from '#core/lab-api/views/verify-views.ts';
import { readRecordsAsync } from '#core/protocol/records/batch-reader.ts';
import { findInputIds, type InputRecord, type Workload } from '../workload.ts';

/** The transactional ID that writes aborted input. */
export const UPSTREAM_ID = 'fencepost-upstream';
const WRITE_LIMITS = { records: 20_000, mebibytes: 32 };

/** An input record that has been written. */
export type WrittenInput = InputRecord & RecordLocation;

/** Writes the input of a trial, and reads what the application has committed from the leaders' logs. */
export class TrialTopics {
  readonly inputs: WrittenInput[] = [];
  /** The records of the application's topics, except the input, at the last `refresh`. */
  records: readonly StoredRecord[] = [];
  /** Those that are committed and in an output topic. */
  output: readonly StoredRecord[] = [];
  /** The size of `output`. If any record names an input, the others do not count, because they may never stop. */
  outputCount = 0;
  readonly #cluster: Cluster;
  readonly #workload: Workload;
  readonly #producers: KafkaProducer[] = [];
  #groupOffsets: readonly GroupPartitionView[] = [];
  #logEnds = '';

  constructor(cluster: Cluster, workload: Workload) {
    this.#cluster = cluster;
    this.#workload = workload;
  }

  async create(): Promise<void> {
    const { input, outputs, brokerCount } = this.#workload;
    for (const { name, partitions } of [input, ...outputs]) {
      const replicas = assignReplicas(partitions, brokerCount, brokerCount);
      await this.#cluster.admin.createTopic({ name, partitions, replicas, overrides: {} });
    }
  }

  write(records: readonly InputRecord[]): Promise<void> {
    return this.#send(this.#createProducer({}), records);
  }

  /** Writes records in a transaction, and returns the function that aborts it. */
  async writeUncommitted(records: readonly InputRecord[]): Promise<() => Promise<void>> {
    const producer = this.#createProducer({
      'transactional.id': UPSTREAM_ID,
      'transaction.timeout.ms': '600000',
    });
    await producer.initTransactions();
    producer.beginTransaction();
    await this.#send(producer, records);
    return () => producer.abortTransaction();
  }

  /** Returns the lowest offset that a group has committed for a record's partition, if any has. */
  findCommittedOffset(record: RecordLocation): number | undefined {
    const offsets = this.#groupOffsets
      .filter((each) => isSamePartition(each, record))
      .flatMap(({ committedOffset }) => committedOffset ?? []);
    return offsets.length === 0 ? undefined : Math.min(...offsets);
  }

  /** Returns whether a restarted application would skip a record. */
  isConsumed(record: RecordLocation): boolean {
    return (this.findCommittedOffset(record) ?? 0) > record.offset;
  }

  /** @throws {MessageError} If the application has written too much. */
  async refresh(): Promise<void> {
    const { metadata } = this.#cluster;
    const { input, outputs } = this.#workload;
    this.#groupOffsets = metadata.groups().flatMap(({ partitions }) => partitions);
    const logs = metadata
      .topics()
      .filter(({ isInternal }) => !isInternal)
      .flatMap(({ name }) => metadata.partitions(name));
    const logEnds = logs.map(({ highWatermark, leaderEpoch }) => [highWatermark, leaderEpoch]).join();
    if (logEnds === this.#logEnds || logs.some(({ leader }) => leader < 0)) return;
    const sum = (field: 'logEndOffset' | 'sizeBytes') => logs.reduce((total, log) => total + log[field], 0);
    if (sum('logEndOffset') > WRITE_LIMITS.records || sum('sizeBytes') > WRITE_LIMITS.mebibytes * 2 ** 20)
      throw new MessageError(verifyMessage('verify.error.flood', WRITE_LIMITS));
    const written = logs.filter(({ topicPartition }) => topicPartition.topic !== input.name);
    this.records = (await Promise.all(written.map((log) => this.#read(log)))).flat();
    this.output = this.records.filter(
      ({ topic, isCommitted }) => isCommitted && outputs.some(({ name }) => name === topic),
    );
    this.outputCount =
      this.output.filter((record) => findInputIds(record).length > 0).length || this.output.length;
    this.#logEnds = logEnds;
  }

  async close(): Promise<void> {
    await Promise.all(this.#producers.map((producer) => producer.close(0)));
  }

  async #read({ topicPartition, highWatermark, logStartOffset }: ClusterPartition): Promise<StoredRecord[]> {
    const batches = requireCapability(this.#cluster, 'files')
      .readBatches(topicPartition, logStartOffset)
      .filter(({ baseOffset }) => baseOffset < highWatermark);
    const decoded = new Map(
      await Promise.all(batches.map(async (batch) => [batch, await readRecordsAsync(batch)] as const)),
    );
    return readStoredRecords(topicPartition, batches, (batch) => decoded.get(batch) ?? []);
  }

  #createProducer(config: { readonly [key: string]: string }): KafkaProducer {
    const { clientPlatform: platform, bootstrap } = this.#cluster;
    const producer = new KafkaProducer({
      platform,
      config: {
        'bootstrap.servers': bootstrap,
        'client.id': SEED_CLIENT_ID,
        // A restarted broker recognises only the retry of a producer's last batch.
        'max.in.flight.requests.per.connection': '1',
        ...config,
      },
    });
    this.#producers.push(producer);
    return producer;
  }

  async #send(producer: KafkaProducer, records: readonly InputRecord[]): Promise<void> {
    const topic = this.#workload.input.name;
    const sends = records.map(async (record) => ({
      ...record,
      topic,
      offset: (await producer.send({ topic, ...record })).offset,
    }));
    this.inputs.push(...(await Promise.all(sends)));
  }
}
