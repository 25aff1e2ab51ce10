import { setTimeout as sleep } from 'node:timers/promises';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { createClientCore } from '#core/client/network/client-core.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { ADMIN_CONFIG } from '#core/config/client/admin-config.ts';
import { readClientConfig } from '#core/config/client/read-client-config.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { IncrementalAlterConfigs } from '#core/protocol/messages/44-incremental-alter-configs.ts';

type Settings = { readonly [key: string]: string };

/** A key, a value (null for a tombstone) and an optional header value. */
export type RecordTuple = readonly [key: string, value: string | null, header?: string];

/** Timestamp distance between phases. It exceeds `segment.ms`, so each phase starts a new segment. */
export const PHASE_MS = 3_600_000;
const TOPIC = 2;
const SET = 0;

/** A producer for one topic that sends one batch per call. */
export class BatchProducer {
  readonly #producer: KafkaProducer;
  readonly #topic: string;
  readonly #clients: ClusterClients;

  constructor(clients: ClusterClients, topic: string, producer: KafkaProducer) {
    this.#clients = clients;
    this.#topic = topic;
    this.#producer = producer;
  }

  get producerId(): number {
    return this.#producer.producerIdAndEpoch.producerId;
  }

  async batch(...records: readonly RecordTuple[]): Promise<void> {
    const sent = records.map(([key, value, header]) =>
      this.#producer.send({
        topic: this.#topic,
        partition: 0,
        timestamp: this.#clients.nextTimestamp(),
        key,
        value,
        headers: header === undefined ? [] : [{ key: 'h', value: header }],
      }),
    );
    await this.#producer.flush();
    await Promise.all(sent);
  }

  begin(): void {
    this.#producer.beginTransaction();
  }

  async commit(): Promise<void> {
    await this.#producer.commitTransaction();
    await this.#waitForMarker();
  }

  async abort(): Promise<void> {
    await this.#producer.abortTransaction();
    await this.#waitForMarker();
  }

  /** Waits for the marker, which is written after the EndTxn response, so that later records follow it in the log. */
  async #waitForMarker(): Promise<void> {
    while (await this.#clients.hasOpenTransaction(this.#topic, this.producerId)) await sleep(10);
  }
}

/**
 * The clients of one cluster. Records and timestamps depend only on the order of calls, so two clusters receive the
 * same data.
 */
export class ClusterClients {
  readonly #bootstrap: string;
  readonly #platform = createNodePlatform();
  readonly #producers: KafkaProducer[] = [];
  readonly #writers = new Map<string, BatchProducer>();
  readonly #admin: KafkaAdmin;
  readonly #startMs: number;
  #phase = 0;
  #recordCount = 0;

  constructor(bootstrap: string, startMs: number) {
    this.#bootstrap = bootstrap;
    this.#startMs = startMs;
    this.#admin = new KafkaAdmin({ platform: this.#platform, config: { 'bootstrap.servers': bootstrap } });
  }

  /** Sets the phase from which subsequent timestamps are derived. */
  set phase(phase: number) {
    this.#phase = phase;
    this.#recordCount = 0;
  }

  nextTimestamp(): number {
    return this.#startMs + this.#phase * PHASE_MS + this.#recordCount++ * 10;
  }

  async hasOpenTransaction(topic: string, producerId: number): Promise<boolean> {
    const [states] = await this.#admin.describeProducers([{ topic, partition: 0 }]);
    return (states ?? []).some(
      (state) => state.producerId === producerId && state.currentTransactionStartOffset >= 0,
    );
  }

  createTopic(name: string, configs: Settings): Promise<void> {
    return this.#admin.createTopics([{ name, partitions: 1, replicationFactor: 1, configs }]);
  }

  async setTopicConfig(topics: readonly string[], name: string, value: string): Promise<void> {
    const values = readClientConfig(ADMIN_CONFIG, { 'bootstrap.servers': this.#bootstrap });
    const { client, metadata } = createClientCore(this.#platform, values, {
      clientId: 'compaction',
      maxInFlightRequests: 1,
      observer: {},
      allowAutoTopicCreation: false,
      metadataTopics: () => [],
    });
    const [host = '', port] = this.#bootstrap.split(':');
    const configs = [{ name, configOperation: SET, value }];
    const response = await client.request(
      { id: -1, host, port: Number(port) },
      {
        api: IncrementalAlterConfigs,
        body: {
          resources: topics.map((resourceName) => ({ resourceType: TOPIC, resourceName, configs })),
          validateOnly: false,
        },
      },
    );
    metadata.close();
    client.close();
    for (const { errorCode, errorMessage } of response.body.responses) {
      if (errorCode !== 0) throw new Error(`${name}=${value}: ${errorMessage}`);
    }
  }

  /** Returns the named producer, creating and initialising it on first use. */
  async writer(topic: string, name: string, config: Settings = {}): Promise<BatchProducer> {
    const existing = this.#writers.get(`${topic}/${name}`);
    if (existing !== undefined) return existing;
    const producer = new KafkaProducer({
      platform: this.#platform,
      config: {
        'bootstrap.servers': this.#bootstrap,
        'linger.ms': '1000',
        'batch.size': '2000000',
        'max.request.size': '2000000',
        'transaction.timeout.ms': '600000',
        ...config,
      },
    });
    if (config['transactional.id'] !== undefined) await producer.initTransactions();
    this.#producers.push(producer);
    const writer = new BatchProducer(this, topic, producer);
    this.#writers.set(`${topic}/${name}`, writer);
    return writer;
  }

  /** Returns the name of the producer with an ID, or the ID itself if it is unknown. */
  getProducerName(producerId: number): string {
    for (const [name, writer] of this.#writers) if (writer.producerId === producerId) return name;
    return String(producerId);
  }

  async close(): Promise<void> {
    await Promise.all(this.#producers.map((producer) => producer.close(0)));
    await this.#admin.close();
  }
}
