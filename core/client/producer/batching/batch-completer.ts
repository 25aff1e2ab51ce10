import type { Clock } from '#core/base/clock.ts';
import { ERROR_TEXTS, ERRORS, type ErrorName, errorName } from '#core/protocol/errors.ts';
import type { KafkaError } from '#core/protocol/kafka-error.ts';
import type { Produce } from '#core/protocol/messages/00-produce.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { ClientError, createKafkaError } from '../../client-error.ts';
import type { ClientObserver } from '../../client-observer.ts';
import type { Metadata } from '../../network/metadata.ts';
import type { CallbackInvoker } from '../callback-invoker.ts';
import type { BatchResultHandler } from '../transactions/batch-result-handler.ts';
import type { TransactionManager } from '../transactions/transaction-manager.ts';
import { toBatchId } from './batch-factory.ts';
import type { ProducerBatch } from './producer-batch.ts';
import type { RecordAccumulator } from './record-accumulator.ts';

/** The Produce result for one batch. */
export interface BatchResponse {
  readonly error: ErrorName;
  /** -1 if the broker returned no offset. */
  readonly baseOffset: number;
  readonly logAppendTimeMs: number;
  readonly logStartOffset: number;
  readonly message: string | null;
  readonly recordErrors: readonly { readonly batchIndex: number; readonly message: string | null }[];
  /** The broker's hint about the current leader. Both fields are -1 if absent. */
  readonly currentLeader: { readonly leaderId: number; readonly leaderEpoch: number };
}

/** Converts one partition entry of a Produce response. */
export function toBatchResponse(
  partition: ResponseData<typeof Produce>['responses'][number]['partitionResponses'][number],
): BatchResponse {
  return {
    error: errorName(partition.errorCode),
    baseOffset: partition.baseOffset,
    logAppendTimeMs: partition.logAppendTimeMs,
    logStartOffset: partition.logStartOffset,
    message: partition.errorMessage,
    recordErrors: partition.recordErrors.map(({ batchIndex, batchIndexErrorMessage }) => ({
      batchIndex,
      message: batchIndexErrorMessage,
    })),
    currentLeader: partition.currentLeader,
  };
}

/** Creates a result for a batch without a broker response: the request failed, the batch expired, or `acks=0`. */
export function createLocalResponse(error: ErrorName, message: string | null = null): BatchResponse {
  return {
    error,
    baseOffset: -1,
    logAppendTimeMs: -1,
    logStartOffset: -1,
    message,
    recordErrors: [],
    currentLeader: { leaderId: -1, leaderEpoch: -1 },
  };
}

/** Creates the batch-level error for a failed batch. */
function createBatchError(batch: ProducerBatch, { error, message }: BatchResponse): KafkaError {
  if (error === 'TOPIC_AUTHORIZATION_FAILED') {
    return createKafkaError(error, `Not authorized to access topics: [${batch.topic}]`);
  }
  if (error === 'CLUSTER_AUTHORIZATION_FAILED') {
    return createKafkaError(error, 'The producer is not authorized to do idempotent sends');
  }
  return createKafkaError(error, message);
}

/**
 * Returns a function that gives each record's error by index. If the response identifies invalid records, the others
 * get a generic KafkaException. Otherwise all records share the batch error.
 * @see Kafka's `Sender.failBatch`
 */
function createRecordErrorLookup(batch: ProducerBatch, response: BatchResponse): (index: number) => Error {
  const topLevelError = createBatchError(batch, response);
  if (response.recordErrors.length === 0) return () => topLevelError;
  const errorsByIndex = new Map(
    response.recordErrors.map(({ batchIndex, message }): [number, Error] => {
      const text = message ?? response.message ?? ERROR_TEXTS[response.error].description;
      // With several invalid records, the batch's error code may not apply to each of them.
      const error = response.recordErrors.length === 1 ? response.error : 'INVALID_RECORD';
      return [batchIndex, createKafkaError(error, text)];
    }),
  );
  const defaultError = new ClientError(
    'KafkaException',
    'Failed to append record because it was part of a batch which had one more more invalid records',
  );
  return (index) => errorsByIndex.get(index) ?? defaultError;
}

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
    const { accumulator } = this.#deps;
    const { error } = response;
    if (this.#options.guaranteesOrder) accumulator.unmute(batch.key);
    if (error === 'MESSAGE_TOO_LARGE' && batch.recordCount > 1 && !batch.isDone) {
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
    transactions?.manager.sequences.acknowledge(batch, baseOffset);
    if (batch.complete(baseOffset, logAppendTimeMs, callbacks))
      accumulator.factory.notifyCompleted(batch, 'NONE', baseOffset);
    accumulator.complete(batch);
  }

  #retry(batch: ProducerBatch, { error }: BatchResponse): void {
    const { accumulator, observer } = this.#deps;
    const delayMs = accumulator.reenqueue(batch, this.#clock.monotonicMs());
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
    const { accumulator, callbacks, transactions } = this.#deps;
    if (batch.fail(createRecordErrorLookup(batch, response), callbacks)) {
      const exception = createBatchError(batch, response);
      accumulator.factory.notifyCompleted(batch, response.error, -1, exception);
      try {
        transactions?.resultHandler.handleFailedBatch(batch, exception, wasNotWritten);
      } catch (error) {
        // An invalid transition has already put the producer in FATAL_ERROR, which later calls report.
        if (transactions?.manager.machine.hasFatalError !== true) throw error;
      }
    }
    accumulator.complete(batch);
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
