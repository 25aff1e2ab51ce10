import type { Clock } from '#core/base/clock.ts';
import { IllegalStateError } from '#core/protocol/kafka-error.ts';
import { ClientError } from '../client-error.ts';
import type { MetricValues } from '../metrics/metric-values.ts';
import type { PartitionInfo } from '../network/cluster.ts';
import type { ConsumerGroupMetadata, PartitionOffset } from '../offsets.ts';
import type { RecordAccumulator } from './batching/record-accumulator.ts';
import type { CallbackInvoker } from './callback-invoker.ts';
import { createFailureMetadata } from './callback-invoker.ts';
import type { KafkaProducerOptions, ProducerComponents } from './create-producer-components.ts';
import { createProducerComponents } from './create-producer-components.ts';
import { PendingSend } from './pending-send.ts';
import type { Callback, Producer, ProducerIdAndEpoch, ProducerRecord, RecordMetadata } from './producer.ts';
import type { ProducerMetrics } from './producer-metrics.ts';
import type { SendQueue } from './send-queue.ts';
import type { Sender } from './sender.ts';
import type { TransactionManager } from './transactions/transaction-manager.ts';
import type { TransactionState } from './transactions/transaction-state.ts';
import type { TransactionalRequestResult } from './transactions/transactional-request-result.ts';
import { NO_PRODUCER_ID } from './transactions/txn-partition-map.ts';

const COMMIT_TIMEOUT_HINT =
  'Commit may or may not have happened: call commitTransaction() again, not abortTransaction().';
const ABORT_TIMEOUT_HINT = 'Call abortTransaction() again.';

/**
 * A Kafka producer. Records pass through `SendQueue`, `RecordAccumulator` and `Sender`. Transactional methods delegate
 * to `TransactionManager` and await its requests.
 * @see Kafka's `KafkaProducer`
 */
export class KafkaProducer implements Producer {
  /** One message for each setting that was implicitly overridden. */
  readonly configNotes: readonly string[];
  readonly #clock: Clock;
  readonly #components: ProducerComponents;
  readonly #accumulator: RecordAccumulator;
  readonly #manager: TransactionManager | undefined;
  readonly #sendQueue: SendQueue;
  readonly #sender: Sender;
  readonly #metrics: ProducerMetrics;
  readonly #callbacks: CallbackInvoker;
  #isClosed = false;

  /**
   * @throws {ConfigException} If the configuration is invalid.
   * @throws {RangeError} If `clientVersion` is not supported.
   */
  constructor(options: KafkaProducerOptions) {
    const components = createProducerComponents(options);
    this.#components = components;
    this.configNotes = components.configNotes;
    this.#clock = options.platform.clock;
    this.#accumulator = components.accumulator;
    this.#manager = components.manager;
    this.#sendQueue = components.sendQueue;
    this.#sender = components.sender;
    this.#metrics = components.metrics;
    this.#callbacks = components.callbacks;
  }

  get producerIdAndEpoch(): ProducerIdAndEpoch {
    return this.#manager?.producer ?? NO_PRODUCER_ID;
  }
  get transactionState(): TransactionState {
    return this.#manager?.machine.state ?? 'UNINITIALIZED';
  }
  get isTransactionV2(): boolean {
    return this.#manager?.isV2 ?? false;
  }

  initTransactions(): Promise<void> {
    return this.#metrics.measure('txn-init', async () => {
      const manager = this.#requireTransactionManager();
      await this.#awaitResult(manager.initializeTransactions(), 'Call initTransactions() again.');
      manager.updateTransactionVersion(true);
    });
  }

  beginTransaction(): void {
    const startMs = this.#clock.monotonicMs();
    this.#requireTransactionManager().beginTransaction();
    this.#metrics.recordDuration('txn-begin', this.#clock.monotonicMs() - startMs);
  }

  send(record: ProducerRecord): Promise<RecordMetadata>;
  send(record: ProducerRecord, callback: Callback): Promise<void> | undefined;
  send(record: ProducerRecord, callback?: Callback): Promise<RecordMetadata> | Promise<void> | undefined {
    if (callback === undefined) return this.#sendForPromise(record);
    const appended = this.#sendForCallback(record, callback);
    // Avoid an unhandled rejection if the caller ignores the promise.
    appended?.catch(() => undefined);
    return appended;
  }

  #sendForPromise(record: ProducerRecord): Promise<RecordMetadata> {
    let resolve!: (metadata: RecordMetadata) => void;
    let reject!: (error: Error) => void;
    const promise = new Promise<RecordMetadata>((onDone, onFailed) => {
      resolve = onDone;
      reject = onFailed;
    });
    const fail = (error: Error): void => {
      // Avoid an unhandled rejection for fire-and-forget sends.
      promise.catch(() => undefined);
      reject(error);
    };
    try {
      const appended = this.#sendForCallback(record, (metadata, exception) => {
        if (exception === null) resolve(metadata);
        else fail(exception);
      });
      appended?.catch(fail);
    } catch (error) {
      fail(error as Error);
    }
    return promise;
  }

  #sendForCallback(record: ProducerRecord, callback: Callback): Promise<void> | undefined {
    const { partition } = record;
    if (partition !== undefined && !(partition >= 0)) {
      throw new RangeError(
        `Invalid partition: ${partition}. Partition number should always be non-negative or null.`,
      );
    }
    const intercepted = this.#callbacks.onSend(record);
    if (!this.#isClosed) return this.#sendQueue.send(new PendingSend(intercepted, callback));
    const error = createClosedError();
    const { topic, headers } = intercepted;
    this.#callbacks.onAcknowledgement(createFailureMetadata(topic, partition ?? -1), error, headers);
    throw error;
  }

  async sendOffsetsToTransaction(
    offsets: readonly PartitionOffset[],
    groupMetadata: ConsumerGroupMetadata,
  ): Promise<void> {
    const manager = this.#requireTransactionManager();
    if (groupMetadata.generationId > 0 && groupMetadata.memberId === '') {
      throw new RangeError('Passed in group metadata has generationId > 0 but member.id is unknown');
    }
    if (offsets.length === 0) return;
    await this.#metrics.measure('txn-send-offsets', () =>
      this.#awaitResult(
        manager.sendOffsets(offsets, groupMetadata),
        'Call sendOffsetsToTransaction() again.',
      ),
    );
  }

  commitTransaction(): Promise<void> {
    return this.#metrics.measure('txn-commit', async () => {
      const manager = this.#requireTransactionManager();
      if (!this.#sendQueue.isEmpty) await this.#sendQueue.awaitAppends();
      await this.#awaitResult(manager.beginCommit(), COMMIT_TIMEOUT_HINT);
    });
  }

  abortTransaction(): Promise<void> {
    return this.#metrics.measure('txn-abort', async () => {
      const manager = this.#requireTransactionManager();
      this.#sendQueue.failAll(new ClientError('TransactionAbortedException'));
      await this.#awaitResult(manager.beginAbort(), ABORT_TIMEOUT_HINT);
    });
  }

  flush(): Promise<void> {
    if (this.#callbacks.isRunning) {
      return Promise.reject(
        new ClientError(
          'KafkaException',
          'KafkaProducer.flush() invocation inside a callback is not permitted because it may lead to deadlock.',
        ),
      );
    }
    return this.#metrics.measure('flush', async () => {
      await this.#sendQueue.awaitAppends();
      const flushed = this.#accumulator.flush();
      this.#sender.wakeup();
      await flushed;
    });
  }

  metrics(): MetricValues {
    const { memory, client, metadata } = this.#components;
    return this.#metrics.values({
      bufferTotalBytes: memory.totalBytes,
      bufferAvailableBytes: memory.availableBytes,
      waitingThreads: memory.waitingCount,
      connectionCount: client.connectionCount,
      requestsInFlight: client.inFlightCount,
      metadataAgeS: (this.#clock.monotonicMs() - metadata.updatedMs) / 1000,
    });
  }

  topicMetrics(topic: string): MetricValues {
    return this.#metrics.topicValues(topic);
  }

  async partitionsFor(topic: string): Promise<readonly PartitionInfo[]> {
    if (this.#isClosed) throw createClosedError();
    return (await this.#sendQueue.awaitTopicMetadata(topic)).partitions;
  }

  async close(timeoutMs = Number.POSITIVE_INFINITY): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    const mayWait = timeoutMs > 0 && !this.#callbacks.isRunning;
    const isDone = mayWait && (await this.#closeGracefully(this.#clock.monotonicMs() + timeoutMs));
    if (!isDone) {
      this.#sendQueue.failAll(new ClientError('KafkaException', 'Producer is closed forcefully.'));
      this.#sender.forceClose();
    }
    this.#accumulator.close();
    this.#sender.stop();
    this.#components.metadata.close();
    this.#components.client.close();
    this.#callbacks.close();
  }

  /**
   * Waits for pending sends and aborts an open transaction. Returns false on timeout or if the abort is not possible.
   */
  async #closeGracefully(deadlineMs: number): Promise<boolean> {
    const accumulator = this.#accumulator;
    void this.#sendQueue.awaitAppends().then(() => {
      void accumulator.flush();
      this.#sender.wakeup();
    });
    const isIdle = (): boolean =>
      this.#sendQueue.isEmpty &&
      !accumulator.hasUndrained &&
      !this.#sender.hasInFlight &&
      this.#components.transactionalSender?.isBusy !== true &&
      !this.#hasPendingRequests();
    if (!(await this.#sender.waitUntil(isIdle, deadlineMs))) return false;
    const manager = this.#manager;
    if (manager === undefined || !manager.machine.hasOngoingTransaction) return true;
    try {
      if (!manager.machine.isCompleting) manager.beginAbort();
    } catch {
      // Aborting is not possible in this state. The coordinator will time the transaction out.
      return false;
    }
    this.#sender.wakeup();
    return this.#sender.waitUntil(() => !manager.machine.hasOngoingTransaction, deadlineMs);
  }

  #hasPendingRequests(): boolean {
    const manager = this.#manager;
    if (manager === undefined || !manager.hasPendingRequests) return false;
    return manager.machine.hasOngoingTransaction;
  }

  #requireTransactionManager(): TransactionManager {
    if (this.#manager === undefined || !this.#manager.isTransactional) {
      throw new IllegalStateError(
        'Cannot use transactional methods without enabling transactions by setting the transactional.id configuration property',
      );
    }
    if (this.#isClosed) throw createClosedError();
    return this.#manager;
  }

  async #awaitResult(result: TransactionalRequestResult, timeoutHint: string): Promise<void> {
    this.#sender.wakeup();
    await result.await(this.#clock, this.#components.maxBlockMs, timeoutHint);
  }
}

function createClosedError(): IllegalStateError {
  return new IllegalStateError('Cannot perform operation after producer has been closed');
}
