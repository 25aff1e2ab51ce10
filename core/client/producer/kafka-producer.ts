import type { Clock } from '#core/base/clock.ts';
import type { ProducerConfig } from '#core/config/client/producer-config.ts';
import { IllegalStateError } from '#core/protocol/kafka-error.ts';
import { ClientError } from '../client-error.ts';
import type { PartitionInfo } from '../network/cluster.ts';
import type { ConsumerGroupMetadata, PartitionOffset } from '../offsets.ts';
import type { RecordAccumulator } from './batching/record-accumulator.ts';
import type { CallbackInvoker } from './callback-invoker.ts';
import {
  createProducerComponents,
  type KafkaProducerOptions,
  type ProducerComponents,
} from './create-producer-components.ts';
import type { Callback, ProducerIdAndEpoch, ProducerRecord, RecordMetadata } from './producer.ts';
import { PendingSend, type SendQueue } from './send-queue.ts';
import type { Sender } from './sender.ts';
import type { TransactionManager } from './transactions/transaction-manager.ts';
import type { TransactionState } from './transactions/transaction-state.ts';
import type { TransactionalRequestResult } from './transactions/transactional-request.ts';
import { NO_PRODUCER_ID } from './transactions/txn-partition-map.ts';

const COMMIT_TIMEOUT_HINT =
  'Commit may or may not have happened: call commitTransaction() again, not abortTransaction().';
const ABORT_TIMEOUT_HINT = 'Call abortTransaction() again.';

/**
 * A Kafka producer. Records pass through `SendQueue`, `RecordAccumulator` and `Sender`. Transactional methods delegate
 * to `TransactionManager` and await its requests.
 * @see Kafka's `KafkaProducer`
 */
export class KafkaProducer {
  /** One message for each setting that was implicitly overridden. */
  readonly configNotes: readonly string[];
  readonly #clock: Clock;
  readonly #components: ProducerComponents;
  readonly #accumulator: RecordAccumulator;
  readonly #manager: TransactionManager | undefined;
  readonly #sendQueue: SendQueue;
  readonly #sender: Sender;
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
    this.#callbacks = components.callbacks;
  }

  /** The effective configuration, including defaults. */
  get config(): ProducerConfig {
    return this.#components.config;
  }
  get producerIdAndEpoch(): ProducerIdAndEpoch {
    return this.#manager?.producer ?? NO_PRODUCER_ID;
  }
  get transactionState(): TransactionState {
    return this.#manager?.machine.state ?? 'UNINITIALIZED';
  }
  /** The commit or abort that timed out. Every other transactional call fails until it has been retried. */
  get timedOutCall(): 'commit' | 'abort' | undefined {
    const operation = this.#manager?.timedOutOperation;
    return (['commit', 'abort'] as const).find((call) => operation === `${call}Transaction`);
  }
  /** True if the producer uses transaction protocol V2 (KIP-890), which bumps the epoch after every transaction. */
  get isTransactionV2(): boolean {
    return this.#manager?.isV2 ?? false;
  }

  /**
   * Obtains a producer ID and epoch. Fences earlier producers with the same `transactional.id` and waits for their
   * transaction to complete.
   */
  async initTransactions(): Promise<void> {
    const manager = this.#requireTransactionManager();
    await this.#awaitResult(manager.initializeTransactions(), 'Call initTransactions() again.');
    manager.updateTransactionVersion(true);
  }

  /**
   * Sets the expected ratio of compressed to uncompressed size, which the producer otherwise learns over up to 200 batches.
   * @see Kafka's `CompressionRatioEstimator.setEstimation`
   */
  setCompressionEstimate(topic: string, ratio: number): void {
    this.#accumulator.factory.ratioEstimator.set(topic, ratio);
  }

  /** Starts a transaction locally. It starts on the coordinator with the first record or offset commit. */
  beginTransaction(): void {
    this.#requireTransactionManager().beginTransaction();
  }

  /**
   * Sends a record and resolves when it is acknowledged. Rejects with the error that Java's future would report.
   * Ignoring the promise does not cause an unhandled rejection.
   */
  send(record: ProducerRecord): Promise<RecordMetadata>;
  /**
   * Sends a record and reports the result to `callback`, avoiding a promise per record. Throws or rejects where Java's
   * `send()` throws.
   * @returns `undefined` if the record was appended or failed with an ApiException. Where Java would block for metadata
   *   or buffer memory, returns a promise; await it to apply backpressure.
   */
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
    if (this.#isClosed) throw createClosedError();
    return this.#sendQueue.send(new PendingSend(record, callback));
  }

  /** Adds a consumer group's offsets to the current transaction. */
  async sendOffsetsToTransaction(
    offsets: readonly PartitionOffset[],
    groupMetadata: ConsumerGroupMetadata,
  ): Promise<void> {
    const manager = this.#requireTransactionManager();
    if (groupMetadata.generationId > 0 && groupMetadata.memberId === '') {
      throw new RangeError('Passed in group metadata has generationId > 0 but member.id is unknown');
    }
    if (offsets.length === 0) return;
    await this.#awaitResult(
      manager.sendOffsets(offsets, groupMetadata),
      'Call sendOffsetsToTransaction() again.',
    );
  }

  async commitTransaction(): Promise<void> {
    const manager = this.#requireTransactionManager();
    if (!this.#sendQueue.isEmpty) await this.#sendQueue.awaitAppends();
    await this.#awaitResult(manager.beginCommit(), COMMIT_TIMEOUT_HINT);
  }

  async abortTransaction(): Promise<void> {
    const manager = this.#requireTransactionManager();
    this.#sendQueue.failAll(new ClientError('TransactionAbortedException'));
    await this.#awaitResult(manager.beginAbort(), ABORT_TIMEOUT_HINT);
  }

  /** Resolves when everything sent before this call is acknowledged or has failed. Rejects when called from a callback. */
  async flush(): Promise<void> {
    if (this.#callbacks.isRunning) {
      throw new ClientError(
        'KafkaException',
        'KafkaProducer.flush() invocation inside a callback is not permitted because it may lead to deadlock.',
      );
    }
    await this.#sendQueue.awaitAppends();
    const flushed = this.#accumulator.flush();
    this.#sender.wakeup();
    await flushed;
  }

  /** The number of established broker connections, as in the Java metric `connection-count`. */
  get connectionCount(): number {
    return this.#components.client.connectionCount;
  }

  async partitionsFor(topic: string): Promise<readonly PartitionInfo[]> {
    if (this.#isClosed) throw createClosedError();
    return (await this.#sendQueue.awaitTopicMetadata(topic)).partitions;
  }

  /**
   * Waits for pending sends, aborts any open transaction and closes the producer. Sends still pending after `timeoutMs`
   * (unlimited by default) fail. Does not wait if called from a callback.
   */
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
    await result.await(this.#clock, this.config['max.block.ms'], timeoutHint);
  }
}

function createClosedError(): IllegalStateError {
  return new IllegalStateError('Cannot perform operation after producer has been closed');
}
