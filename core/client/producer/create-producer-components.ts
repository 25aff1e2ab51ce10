import type { Random } from '#core/base/random.ts';
import type { ProducerConfig } from '#core/config/client/producer-config.ts';
import { readProducerConfig } from '#core/config/client/read-client-config.ts';
import type { RawConfig } from '#core/config/definition/raw-config.ts';
import { CODEC, type CodecName, getCompressionLevel } from '#core/protocol/compression/compression.ts';
import type { ClientObserver } from '../client-observer.ts';
import type { ClientPlatform } from '../client-platform.ts';
import { nextClientNumber } from '../client-platform.ts';
import {
  getProducerBehavior,
  type ProducerBehavior,
  parseClientRelease,
  toClientProfile,
} from '../client-release.ts';
import { FinalizedFeatures } from '../network/api-versions.ts';
import { type ClientCore, createClientCore } from '../network/client-core.ts';
import type { Metadata } from '../network/metadata.ts';
import type { NetworkClient } from '../network/network-client.ts';
import { BatchCompleter } from './batching/batch-completer.ts';
import { BatchDrainer } from './batching/batch-drainer.ts';
import { BufferPool } from './batching/buffer-pool.ts';
import { RecordAccumulator } from './batching/record-accumulator.ts';
import { CallbackInvoker } from './callback-invoker.ts';
import { createPartitioner } from './partitioning/partitioner-classes.ts';
import { SendQueue } from './send-queue.ts';
import { Sender } from './sender.ts';
import { BatchResultHandler } from './transactions/batch-result-handler.ts';
import { TransactionManager } from './transactions/transaction-manager.ts';
import { TransactionalSender } from './transactions/transactional-sender.ts';

export interface KafkaProducerOptions {
  readonly platform: ClientPlatform;
  /** Producer properties as strings. `bootstrap.servers` is required. */
  readonly config: RawConfig;
  readonly observer?: ClientObserver | undefined;
  /** The Java client version to emulate, such as `2.3`, `3.9` or `2.x`. Defaults to the latest. */
  readonly clientVersion?: string | undefined;
  /** Chooses the partitions of records without a key. Defaults to the platform's, whose sequence also depends on reconnects and retries. */
  readonly partitionRandom?: Random | undefined;
}

export interface ProducerComponents {
  readonly configNotes: readonly string[];
  readonly config: ProducerConfig;
  readonly client: NetworkClient;
  readonly metadata: Metadata;
  readonly accumulator: RecordAccumulator;
  /** `manager` and `transactionalSender` are present only if idempotence is enabled. */
  readonly manager: TransactionManager | undefined;
  readonly transactionalSender: TransactionalSender | undefined;
  readonly sendQueue: SendQueue;
  readonly sender: Sender;
  readonly callbacks: CallbackInvoker;
}

/** Tracks the topics used within `metadata.max.idle.ms`, whose metadata the producer keeps. */
interface ActiveTopics {
  use(topic: string): void;
  list(): readonly string[];
}

/** Dependencies shared by all producer components. */
interface ProducerContext {
  readonly options: KafkaProducerOptions;
  readonly behavior: ProducerBehavior;
  readonly values: ProducerConfig;
  readonly core: ClientCore;
  readonly topics: ActiveTopics;
  readonly partitionRandom: Random;
  readonly observer: ClientObserver;
  readonly callbacks: CallbackInvoker;
  readonly manager: TransactionManager | undefined;
  /** Wakes up the sender. */
  readonly wake: () => void;
}

/**
 * Creates and connects the internal components of a producer.
 * @throws {ConfigException} If the configuration is invalid.
 * @throws {RangeError} If `clientVersion` is not supported.
 * @see Kafka's `KafkaProducer` constructor
 */
export function createProducerComponents(options: KafkaProducerOptions): ProducerComponents {
  const { platform, config, observer = {}, clientVersion } = options;
  const behavior = getProducerBehavior(parseClientRelease(clientVersion));
  const { values, notes } = readProducerConfig(config, toClientProfile(behavior.release));
  const topics = trackActiveTopics(options, values);
  const core = createClientCore(platform, values, {
    clientId: resolveClientId(platform, values),
    maxInFlightRequests: values['max.in.flight.requests.per.connection'],
    observer,
    allowAutoTopicCreation: true,
    release: behavior.release,
    metadataTopics: () => topics.list(),
  });
  const context: ProducerContext = {
    options,
    behavior,
    values,
    core,
    topics,
    partitionRandom: options.partitionRandom ?? platform.random,
    observer,
    callbacks: new CallbackInvoker(observer),
    manager: createTransactionManager(values, behavior, core, observer),
    wake: () => sender.wakeup(),
  };
  const memory = new BufferPool(platform.clock, values['buffer.memory'], observer);
  const accumulator = createAccumulator(context, memory);
  const transactionalSender = createTransactionalSender(context);
  const sender = createSender(context, accumulator, transactionalSender);
  core.client.changed.subscribe(context.wake);
  core.metadata.updated.subscribe(context.wake);
  return {
    configNotes: notes,
    config: values,
    client: core.client,
    metadata: core.metadata,
    accumulator,
    manager: context.manager,
    transactionalSender,
    sendQueue: createSendQueue(context, memory, accumulator),
    sender,
    callbacks: context.callbacks,
  };
}

function trackActiveTopics({ platform }: KafkaProducerOptions, values: ProducerConfig): ActiveTopics {
  const lastUsedMsByTopic = new Map<string, number>();
  const { clock } = platform;
  return {
    use: (topic) => void lastUsedMsByTopic.set(topic, clock.monotonicMs()),
    list() {
      const idleSinceMs = clock.monotonicMs() - values['metadata.max.idle.ms'];
      for (const [topic, usedMs] of lastUsedMsByTopic)
        if (usedMs < idleSinceMs) lastUsedMsByTopic.delete(topic);
      return [...lastUsedMsByTopic.keys()];
    },
  };
}

function createTransactionManager(
  values: ProducerConfig,
  behavior: ProducerBehavior,
  { client }: ClientCore,
  observer: ClientObserver,
): TransactionManager | undefined {
  if (!values['enable.idempotence']) return undefined;
  return new TransactionManager({
    transactionalId: values['transactional.id'],
    transactionTimeoutMs: values['transaction.timeout.ms'],
    // Clients before 4.0 ignore the cluster's `transaction.version`.
    features: behavior.supportsTransactionV2 ? client.features : new FinalizedFeatures(),
    onStateChange: (notice) => observer.onStateChange?.(notice),
  });
}

function createAccumulator(
  { options, core, values, manager, callbacks, observer, partitionRandom }: ProducerContext,
  memory: BufferPool,
): RecordAccumulator {
  const codec = CODEC[values['compression.type'] as CodecName];
  const platform = { clock: options.platform.clock, random: partitionRandom };
  return new RecordAccumulator(platform, core.metadata, memory, manager, {
    batchSize: values['batch.size'],
    lingerMs: values['linger.ms'],
    deliveryTimeoutMs: values['delivery.timeout.ms'],
    codec,
    level: getCompressionLevel(codec, values),
    backoff: core.backoff,
    callbacks,
    observer,
  });
}

function createTransactionalSender({ options, core, values, manager, wake }: ProducerContext) {
  if (manager === undefined) return undefined;
  return new TransactionalSender(options.platform, core.client, core.metadata, manager, {
    retryBackoffMs: values['retry.backoff.ms'],
    requestTimeoutMs: values['request.timeout.ms'],
    onDone: wake,
  });
}

function createSender(
  context: ProducerContext,
  accumulator: RecordAccumulator,
  sender: TransactionalSender | undefined,
): Sender {
  const { options, core, values, manager, observer, callbacks, wake } = context;
  const { platform } = options;
  const { client, metadata } = core;
  const guaranteesOrder = values['max.in.flight.requests.per.connection'] === 1;
  const transactions =
    manager === undefined || sender === undefined
      ? undefined
      : { manager, resultHandler: new BatchResultHandler(manager), sender };
  const drainer = new BatchDrainer(accumulator, metadata, manager, {
    isAdaptive: values['partitioner.adaptive.partitioning.enable'],
    availabilityTimeoutMs: values['partitioner.availability.timeout.ms'],
    maxRequestSize: values['max.request.size'],
    onSealed: wake,
  });
  const completer = new BatchCompleter(
    platform.clock,
    { metadata, accumulator, callbacks, observer, transactions },
    { retries: values.retries, guaranteesOrder, onSplit: wake },
  );
  return new Sender(
    platform,
    { client, metadata, accumulator, drainer, completer, observer, transactions },
    { acks: Number(values.acks), requestTimeoutMs: values['request.timeout.ms'], guaranteesOrder },
  );
}

function createSendQueue(
  context: ProducerContext,
  memory: BufferPool,
  accumulator: RecordAccumulator,
): SendQueue {
  const { options, behavior, core, values, topics, callbacks, manager, partitionRandom, wake } = context;
  return new SendQueue(
    options.platform.clock,
    { metadata: core.metadata, memory, accumulator, callbacks, manager },
    {
      maxBlockMs: values['max.block.ms'],
      maxRequestSize: values['max.request.size'],
      bufferMemory: values['buffer.memory'],
      ignoresKeys: values['partitioner.ignore.keys'],
      partitioner: createPartitioner(values['partitioner.class'], behavior, partitionRandom),
      behavior,
      useTopic: topics.use,
      wakeSender: wake,
    },
  );
}

function resolveClientId(platform: ClientPlatform, config: ProducerConfig): string {
  if (config['client.id'] !== '') return config['client.id'];
  return `producer-${config['transactional.id'] ?? nextClientNumber(platform, 'producer')}`;
}
