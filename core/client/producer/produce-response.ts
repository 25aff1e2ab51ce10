import type { ErrorName } from '#core/protocol/errors.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import type { KafkaError } from '#core/protocol/kafka-error.ts';
import type { Produce } from '#core/protocol/messages/00-produce.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { ClientError, createKafkaError } from '../client-error.ts';
import type { ProducerBatch } from './batching/producer-batch.ts';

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
export function createBatchError(batch: ProducerBatch, { error, message }: BatchResponse): KafkaError {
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
export function createRecordErrorLookup(
  batch: ProducerBatch,
  response: BatchResponse,
): (index: number) => Error {
  const topLevelError = createBatchError(batch, response);
  if (response.recordErrors.length === 0) return () => topLevelError;
  const errorsByIndex = new Map(
    response.recordErrors.map(({ batchIndex, message }): [number, Error] => {
      const text = message ?? response.message ?? ERRORS[response.error].description;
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
