import type { Clock } from '#core/base/clock.ts';
import { encodeJavaUtf8 } from '#core/base/utf8.ts';
import type { PartitionRule } from '#core/events/batching.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { type AppendableRecord, batchSizeUpperBound } from '#core/protocol/records/batch-builder.ts';
import { computeContentSize } from '#core/protocol/records/record.ts';
import { createKafkaError, isApiException } from '../client-error.ts';
import type { ProducerBehavior } from '../client-release.ts';
import type { TopicInfo } from '../network/cluster.ts';
import type { Metadata } from '../network/metadata.ts';
import { toBatchId } from './batching/batch-factory.ts';
import type { BufferPool } from './batching/buffer-pool.ts';
import type { RecordAccumulator, RecordAppendResult } from './batching/record-accumulator.ts';
import { type CallbackInvoker, createFailureMetadata } from './callback-invoker.ts';
import { type Partitioner, partitionForKey } from './partitioning/partitioner.ts';
import type { Callback, ProducerRecord, RecordData } from './producer.ts';
import type { TransactionManager } from './transactions/transaction-manager.ts';

/** Tracks a record from `send()` until it is appended to a batch or fails. */
export class PendingSend {
  readonly topic: string;
  readonly callback: Callback;
  /** Cleared once the record is appended or has failed. */
  record: ProducerRecord | undefined;
  /** The serialised record, cached while waiting for buffer memory. */
  appendable: AppendableRecord | undefined;
  /** `undefined` until partitioning has run. -1 selects the sticky partition. */
  partition: number | undefined;
  /** An error to throw from `send()` instead of passing it to the callback. */
  errorToThrow: Error | undefined;
  #hasFailed = false;
  #onFinished: (() => void) | undefined;

  constructor(record: ProducerRecord, callback: Callback) {
    this.topic = record.topic;
    this.record = record;
    this.callback = callback;
  }

  /** True if the callback has already been invoked with an error. */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }
  markFailed(): void {
    this.#hasFailed = true;
    this.finish();
  }

  /** Releases the record and notifies listeners once it is appended or has failed. */
  finish(): void {
    this.record = undefined;
    this.appendable = undefined;
    this.#onFinished?.();
  }

  /** Registers a listener for `finish`. */
  onFinished(listener: () => void): void {
    const previous = this.#onFinished;
    this.#onFinished =
      previous === undefined
        ? listener
        : () => {
            previous();
            listener();
          };
  }
}

/** Encodes a string as Kafka's `StringSerializer` does. Returns bytes unchanged. */
function toBytes(data: RecordData | undefined): Uint8Array | null {
  if (data === null || data === undefined) return null;
  return typeof data === 'string' ? encodeJavaUtf8(data) : data;
}

export interface SendQueueOptions {
  readonly maxBlockMs: number;
  readonly maxRequestSize: number;
  readonly bufferMemory: number;
  readonly ignoresKeys: boolean;
  /** `undefined` selects built-in partitioning. */
  readonly partitioner: Partitioner | undefined;
  readonly behavior: ProducerBehavior;
  /** Marks a topic as active, so that its metadata is kept. */
  readonly useTopic: (topic: string) => void;
  readonly wakeSender: () => void;
}

export interface SendQueueDeps {
  readonly metadata: Metadata;
  readonly memory: BufferPool;
  readonly accumulator: RecordAccumulator;
  readonly callbacks: CallbackInvoker;
  readonly manager: TransactionManager | undefined;
}

/** Topic errors that a metadata refresh cannot resolve. */
const FATAL_TOPIC_ERRORS: ReadonlySet<string> = new Set([
  'INVALID_TOPIC_EXCEPTION',
  'TOPIC_AUTHORIZATION_FAILED',
]);

/**
 * Serialises and partitions records and appends them to the accumulator.
 *
 * A record blocks if metadata or buffer memory is unavailable. Later records for the same topic queue after it to
 * preserve order. Each record's `max.block.ms` starts when it reaches the head of the queue.
 * @see Kafka's `KafkaProducer.doSend`, `KafkaProducer.waitOnMetadata`
 */
export class SendQueue {
  readonly #clock: Clock;
  readonly #deps: SendQueueDeps;
  readonly #options: SendQueueOptions;
  /** Blocked records by topic. Topics without any have no entry. */
  readonly #waiting = new Map<string, PendingSend[]>();

  constructor(clock: Clock, deps: SendQueueDeps, options: SendQueueOptions) {
    this.#clock = clock;
    this.#deps = deps;
    this.#options = options;
  }

  /**
   * Appends a record and returns `undefined`, or returns a promise if the record blocks. An ApiException goes to the
   * callback; any other error is thrown or rejects the promise.
   */
  send(send: PendingSend): Promise<void> | undefined {
    const { topic } = send.record as ProducerRecord;
    const queued = this.#waiting.get(topic);
    if (queued === undefined && this.#tryAppend(send)) {
      if (send.errorToThrow !== undefined) throw send.errorToThrow;
      return undefined;
    }
    // Register the listener first: the retry below may append synchronously to another partition.
    const appended = awaitAppend(send);
    if (queued === undefined) {
      const waiting = [send];
      this.#waiting.set(topic, waiting);
      void this.#appendBlocked(topic, waiting);
    } else {
      queued.push(send);
    }
    return appended;
  }

  /** True if no record is blocked. */
  get isEmpty(): boolean {
    return this.#waiting.size === 0;
  }

  /** Waits for a topic's metadata. Rejects with TimeoutException after `max.block.ms`. */
  awaitTopicMetadata(topic: string): Promise<TopicInfo> {
    return this.#awaitTopic({ topic }, this.#clock.monotonicMs() + this.#options.maxBlockMs);
  }

  /** Resolves when every record sent so far has been appended or has failed. */
  async awaitAppends(): Promise<void> {
    await Promise.all(
      [...this.#waiting.values()].map((waiting) => {
        const last = waiting.at(-1);
        if (last?.record === undefined) return undefined;
        return new Promise<void>((resolve) => {
          last.onFinished(resolve);
        });
      }),
    );
  }

  /** Fails all blocked records. */
  failAll(reason: Error): void {
    for (const waiting of this.#waiting.values()) {
      for (const send of waiting) if (send.record !== undefined) this.#rejectSend(send, reason);
    }
  }

  /** Tries to append without blocking. Returns true if the record was appended or has failed. */
  #tryAppend(send: PendingSend): boolean {
    try {
      const topic = this.#getCachedTopic(send.record as ProducerRecord);
      return topic !== undefined && this.#append(send, topic, 0) === undefined;
    } catch (error) {
      this.#fail(send, error);
      return true;
    }
  }

  /**
   * Appends a topic's blocked records in order. There is no `await` between one append and the next unless that record blocks too:
   * the sender would run in between and could split records that the application sent in the same tick.
   */
  async #appendBlocked(name: string, waiting: PendingSend[]): Promise<void> {
    const { memory } = this.#deps;
    for (const send of waiting) {
      if (send.record === undefined || this.#tryAppend(send)) continue;
      try {
        const { topic, remainingMs } = await this.#waitOnMetadata(send.record);
        const neededBytes = send.record && this.#append(send, topic, 0);
        if (neededBytes === undefined) continue;
        await memory.reserve(neededBytes, remainingMs);
        this.#appendReserved(send, topic, neededBytes);
      } catch (error) {
        if (!send.hasFailed && send.errorToThrow === undefined) this.#fail(send, error);
      }
    }
    this.#waiting.delete(name);
  }

  /**
   * Returns the metadata of the record's topic and the remaining `max.block.ms`. As in Java, no time is deducted if the
   * metadata is cached.
   */
  async #waitOnMetadata(record: ProducerRecord): Promise<{ topic: TopicInfo; remainingMs: number }> {
    const { maxBlockMs } = this.#options;
    const cached = this.#getCachedTopic(record);
    if (cached !== undefined) return { topic: cached, remainingMs: maxBlockMs };
    const deadlineMs = this.#clock.monotonicMs() + maxBlockMs;
    const topic = await this.#awaitTopic(record, deadlineMs);
    return { topic, remainingMs: Math.max(0, deadlineMs - this.#clock.monotonicMs()) };
  }

  /** Appends a record into reserved memory, or releases the memory if the record was abandoned while it waited. */
  #appendReserved(send: PendingSend, topic: TopicInfo, reservedBytes: number): void {
    if (send.record === undefined) this.#deps.memory.release(reservedBytes);
    else this.#append(send, topic, reservedBytes);
  }

  /** Appends a record. Returns `undefined` on success, or the number of bytes that must be reserved first. */
  #append(send: PendingSend, topic: TopicInfo, reservedBytes: number): number | undefined {
    const record = send.record as ProducerRecord;
    const { manager, accumulator } = this.#deps;
    const { behavior } = this.#options;
    const appendable = send.appendable ?? this.#serialize(record);
    let partition = send.partition ?? this.#choosePartition(record, topic, appendable);
    this.#ensureValidSize(batchSizeUpperBound(appendable));
    if (behavior.checksTransactionFirst) manager?.ensureSendAllowed(topic.name, partition);
    if (send.partition === undefined) {
      partition = this.#repartitionOnNewBatch(record, topic, appendable, partition);
      send.partition = partition;
    }
    const result = accumulator.append(topic, partition, appendable, send.callback, reservedBytes);
    if (result === undefined) {
      send.appendable = appendable;
      return accumulator.reservationFor(appendable);
    }
    accumulator.options.observer.onRecordAppended?.({
      ...toBatchId(result.batch),
      recordIndex: result.batch.recordCount - 1,
      batchSizeBytes: result.batch.size,
      key: appendable.key,
      value: appendable.value,
      timestamp: appendable.timestamp,
      rule: this.#getRule(record, appendable, partition),
      partitionCount: topic.partitions.length,
    });
    // The record stays in its batch even if the check below throws. It is sent once its partition joins a transaction.
    send.record = undefined;
    send.partition = result.queue.partition;
    if (result.isNewBatch) this.#options.useTopic(topic.name);
    const isNewPartition = manager !== undefined && addToTransaction(manager, result);
    send.finish();
    // Adding the partition to the transaction can unblock an existing batch.
    if (result.wakesSender || isNewPartition) this.#options.wakeSender();
    return undefined;
  }

  /** Emulates 2.4 to 3.9: if the record needs a new batch, calls `onNewBatch` and partitions the record again. */
  #repartitionOnNewBatch(
    record: ProducerRecord,
    topic: TopicInfo,
    appendable: AppendableRecord,
    partition: number,
  ): number {
    const { partitioner, behavior } = this.#options;
    if (!behavior.callsOnNewBatch || partitioner === undefined) return partition;
    if (this.#deps.accumulator.hasRoomFor(topic.name, partition, appendable)) return partition;
    partitioner.onNewBatch?.(topic.name, this.#deps.metadata, partition);
    return this.#choosePartition(record, topic, appendable);
  }

  #serialize({ key, value, headers, timestamp }: ProducerRecord): AppendableRecord {
    const content = { key: toBytes(key), value: toBytes(value), headers: serializeHeaders(headers) };
    return {
      timestamp: timestamp ?? this.#clock.nowMs(),
      key: content.key,
      value: content.value,
      headers: content.headers,
      contentSize: computeContentSize(content),
    };
  }

  /** Returns the record's partition, or -1 for the sticky partition. */
  #choosePartition(
    { partition }: ProducerRecord,
    topic: TopicInfo,
    { key, value }: AppendableRecord,
  ): number {
    const { partitioner, ignoresKeys } = this.#options;
    if (partition !== undefined) return partition;
    if (partitioner === undefined) {
      return key === null || ignoresKeys ? -1 : partitionForKey(key, topic.partitions.length);
    }
    return partitioner.partition(topic.name, key, value, this.#deps.metadata);
  }

  /** Returns the rule by which `#choosePartition` returned `selected`. */
  #getRule({ partition }: ProducerRecord, { key }: AppendableRecord, selected: number): PartitionRule {
    if (partition !== undefined) return 'explicit';
    return this.#options.partitioner?.getRule(key) ?? (selected < 0 ? 'stickyBytes' : 'keyHash');
  }

  /** @throws {KafkaError} MESSAGE_TOO_LARGE if the size exceeds `max.request.size` or `buffer.memory`. */
  #ensureValidSize(sizeBytes: number): void {
    const { maxRequestSize, bufferMemory } = this.#options;
    if (sizeBytes > maxRequestSize) {
      throw createKafkaError(
        'MESSAGE_TOO_LARGE',
        `The message is ${sizeBytes} bytes when serialized which is larger than ${maxRequestSize}, ` +
          'which is the value of the max.request.size configuration.',
      );
    }
    if (sizeBytes > bufferMemory) {
      throw createKafkaError(
        'MESSAGE_TOO_LARGE',
        `The message is ${sizeBytes} bytes when serialized which is larger than the total memory buffer you have ` +
          'configured with the buffer.memory configuration.',
      );
    }
  }

  /** Returns the cached topic metadata, or `undefined` if the topic or the record's partition is unknown. */
  #getCachedTopic({ topic, partition }: ProducerRecord): TopicInfo | undefined {
    const { metadata } = this.#deps;
    const error = metadata.getError(topic);
    if (error !== 'NONE' && FATAL_TOPIC_ERRORS.has(error)) throw createKafkaError(error, topic);
    const info = metadata.topic(topic);
    if (info !== undefined && (partition === undefined || partition < info.partitions.length)) return info;
    this.#options.useTopic(topic);
    return undefined;
  }

  /**
   * Refreshes metadata until it includes the record's topic and partition. Rejects with TimeoutException at the
   * deadline.
   */
  async #awaitTopic(record: ProducerRecord, deadlineMs: number): Promise<TopicInfo> {
    const { metadata } = this.#deps;
    for (;;) {
      const info = this.#getCachedTopic(record);
      if (info !== undefined) return info;
      const isNew = metadata.topic(record.topic) === undefined && metadata.getError(record.topic) === 'NONE';
      const version = metadata.requestUpdate(isNew);
      const remainingMs = deadlineMs - this.#clock.monotonicMs();
      if (remainingMs <= 0 || !(await metadata.awaitUpdate(version, remainingMs))) {
        const count = metadata.topic(record.topic)?.partitions.length;
        const error = metadata.getError(record.topic);
        throw new KafkaError(
          'REQUEST_TIMED_OUT',
          count === undefined
            ? `Topic ${record.topic} not present in metadata after ${this.#options.maxBlockMs} ms.`
            : `Partition ${record.partition} of topic ${record.topic} with partition count ${count} is not present in ` +
                `metadata after ${this.#options.maxBlockMs} ms.`,
          error === 'NONE' ? {} : { cause: createKafkaError(error) },
        );
      }
    }
  }

  /** Passes an ApiException to the callback and fails the transaction. Any other error is thrown to the caller. */
  #fail(send: PendingSend, thrown: unknown): void {
    const error = thrown instanceof Error ? thrown : new Error(String(thrown));
    const { manager, callbacks, accumulator } = this.#deps;
    if (send.record !== undefined) accumulator.options.observer.onRecordRejected?.(error);
    if (!isApiException(error)) {
      this.#rejectSend(send, error);
      return;
    }
    const metadata = createFailureMetadata(send.topic, getPartition(send));
    callbacks.invoke(send.callback, metadata, error);
    try {
      manager?.maybeTransitionToErrorState(error, 'application');
      send.markFailed();
    } catch (transitionError) {
      send.errorToThrow = transitionError instanceof Error ? transitionError : error;
      send.markFailed();
    }
    this.#options.wakeSender();
  }

  #rejectSend(send: PendingSend, error: Error): void {
    send.errorToThrow = error;
    send.finish();
  }
}

/** Serialises header values. Returns `undefined` if there are no headers. */
function serializeHeaders(headers: ProducerRecord['headers']): AppendableRecord['headers'] {
  if (headers === undefined || headers.length === 0) return undefined;
  return headers.map((header) => ({ key: header.key, value: toBytes(header.value) }));
}

/**
 * Adds an appended record's partition to the transaction. Returns true if it is new.
 * @throws If the transaction state does not allow sends.
 */
function addToTransaction(manager: TransactionManager, { queue, batch }: RecordAppendResult): boolean {
  try {
    manager.ensureSendAllowed(queue.topic, queue.partition);
  } catch (error) {
    // An ApiException is passed to the callback immediately, so remove the callback from the batch. After any other
    // error, the callback still receives the batch's result.
    if (isApiException(error)) batch.discardLastCallback();
    throw error;
  }
  return manager.addPartition(queue, queue.key);
}

/** Resolves when the record is in a batch or has failed; rejects with what Java's send() would have thrown. */
function awaitAppend(send: PendingSend): Promise<void> {
  return new Promise((resolve, reject) => {
    send.onFinished(() => {
      if (send.errorToThrow === undefined) resolve();
      else reject(send.errorToThrow);
    });
  });
}

/** Returns the record's partition, or -1 if none was chosen. */
function getPartition({ partition, record }: PendingSend): number {
  return partition ?? record?.partition ?? -1;
}
