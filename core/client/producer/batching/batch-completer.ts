import type { Clock } from '#core/base/clock.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import type { ClientObserver } from '../../client-observer.ts';
import type { Metadata } from '../../network/metadata.ts';
import type { CallbackInvoker } from '../callback-invoker.ts';
import type { BatchResponse } from '../produce-response.ts';
import { createBatchError, createRecordErrorLookup } from '../produce-response.ts';
import type { ProducerMetrics } from '../producer-metrics.ts';
import type { BatchResultHandler } from '../transactions/batch-result-handler.ts';
import type { TransactionManager } from '../transactions/transaction-manager.ts';
import { toBatchId } from './batch-factory.ts';
import type { ProducerBatch } from './producer-batch.ts';
import type { RecordAccumulator } from './record-accumulator.ts';

export interface BatchCompleterOptions {
  readonly retries: number;
  readonly guaranteesOrder: boolean;
  /** Called when the batches created by a split are ready to send. */
  readonly onSplit: () => void;
}

export interface BatchCompleterDeps {
  readonly metadata: Metadata;
  readonly accumulator: RecordAccumulator;
  readonly callbacks: CallbackInvoker;
  readonly metrics: ProducerMetrics;
  readonly observer: ClientObserver;
  /** Present only if idempotence is enabled. */
  readonly transactions:
    | { readonly manager: TransactionManager; readonly resultHandler: BatchResultHandler }
    | undefined;
}

/**
 * Completes, retries, splits or fails a batch according to the result of its Produce request.
 * @see Kafka's `Sender.completeBatch`, `Sender.canRetry`, `Sender.failBatch`
 */
export class BatchCompleter {
  readonly #clock: Clock;
  readonly #deps: BatchCompleterDeps;
  readonly #options: BatchCompleterOptions;

  constructor(clock: Clock, deps: BatchCompleterDeps, options: BatchCompleterOptions) {
    this.#clock = clock;
    this.#deps = deps;
    this.#options = options;
  }

  /** Handles a batch's partition response, or the failure of the whole request. */
  complete(batch: ProducerBatch, response: BatchResponse): void {
    const { accumulator, metrics } = this.#deps;
    const { error } = response;
    if (this.#options.guaranteesOrder) accumulator.unmute(batch.key);
    if (error === 'MESSAGE_TOO_LARGE' && batch.recordCount > 1 && !batch.isDone) {
      metrics.recordBatchSplit();
      void accumulator.splitAndReenqueue(batch).then(this.#options.onSplit);
      return;
    }
    const isWritten = error === 'NONE' || error === 'DUPLICATE_SEQUENCE_NUMBER';
    if (!isWritten && this.#canRetry(batch, response)) this.#retry(batch, response);
    else if (isWritten) this.#succeed(batch, response);
    else this.fail(batch, response, batch.attempts < this.#options.retries);
    if (ERRORS[error].refreshesMetadata) this.#refreshMetadata(batch, response);
  }

  #succeed(batch: ProducerBatch, { baseOffset, logAppendTimeMs }: BatchResponse): void {
    const { accumulator, callbacks, transactions } = this.#deps;
    transactions?.resultHandler.handleCompletedBatch(batch, baseOffset);
    if (batch.complete(baseOffset, logAppendTimeMs, callbacks))
      this.#notifyCompleted(batch, 'NONE', baseOffset);
    accumulator.complete(batch);
  }

  #retry(batch: ProducerBatch, { error }: BatchResponse): void {
    const { accumulator, metrics, observer } = this.#deps;
    const delayMs = accumulator.reenqueue(batch, this.#clock.monotonicMs());
    metrics.recordRetries(batch.topic, batch.recordCount);
    observer.onBatchRetried?.({ ...toBatchId(batch), error, attempt: batch.sendCount, delayMs });
  }

  #canRetry(batch: ProducerBatch, { error, logStartOffset }: BatchResponse): boolean {
    const { accumulator, transactions } = this.#deps;
    if (batch.isDone || batch.attempts >= this.#options.retries) return false;
    const { deliveryTimeoutMs } = accumulator.options;
    if (batch.hasReachedDeliveryTimeout(deliveryTimeoutMs, this.#clock.monotonicMs())) return false;
    return transactions?.resultHandler.canRetry(batch, error, logStartOffset) ?? ERRORS[error].retriable;
  }

  /**
   * Fails a batch permanently.
   * @param wasNotWritten True if the batch was definitely not appended, so its sequence numbers can be reused.
   */
  fail(batch: ProducerBatch, response: BatchResponse, wasNotWritten: boolean): void {
    const { accumulator, callbacks, metrics, transactions } = this.#deps;
    if (batch.fail(createRecordErrorLookup(batch, response), callbacks)) {
      const exception = createBatchError(batch, response);
      metrics.recordErrors(batch.recordCount, batch.topic);
      this.#notifyCompleted(batch, response.error, -1, exception);
      try {
        transactions?.resultHandler.handleFailedBatch(batch, exception, wasNotWritten);
      } catch (error) {
        // An invalid transition has already put the producer in FATAL_ERROR, which later calls report.
        if (transactions?.manager.machine.hasFatalError !== true) throw error;
      }
    }
    accumulator.complete(batch);
  }

  #notifyCompleted(
    batch: ProducerBatch,
    error: BatchResponse['error'],
    baseOffset: number,
    exception?: Error,
  ): void {
    this.#deps.observer.onBatchCompleted?.({
      ...toBatchId(batch),
      error,
      exception,
      baseOffset,
      recordCount: batch.recordCount,
      attempts: batch.sendCount,
    });
  }

  #refreshMetadata(batch: ProducerBatch, { error, currentLeader }: BatchResponse): void {
    const { metadata } = this.#deps;
    const { leaderId, leaderEpoch } = currentLeader;
    const hasLeaderChanged = error === 'NOT_LEADER_OR_FOLLOWER' || error === 'FENCED_LEADER_EPOCH';
    if (hasLeaderChanged && leaderId >= 0 && leaderEpoch >= 0) {
      metadata.updateLeader({
        topic: batch.topic,
        partition: batch.partition,
        leader: leaderId,
        leaderEpoch,
      });
    }
    metadata.requestUpdate();
  }
}
