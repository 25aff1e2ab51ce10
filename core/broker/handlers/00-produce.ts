/**
 * Produce (0), v3 to v13: appends one record batch per partition. ApiVersions advertises v0 as the minimum because
 * older librdkafka versions disable compression otherwise.
 *
 * For transactional batches, the partition is first verified with the transaction coordinator (up to v11) or added to
 * the transaction (v12 and later, KIP-890). acks=1 completes after the local append, and acks=all once the high
 * watermark has passed the batch. acks=0 gets no response, and any error closes the connection.
 *
 * Not implemented: quotas (throttle time is 0).
 */

import { requireNonNull } from '#core/base/assert.ts';
import { andThen, awaitAll, type MaybePromise } from '#core/base/maybe-promise.ts';
import type { CheckRecorder } from '#core/events/check-recorder.ts';
import type { AppendResult } from '#core/log/log-types.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { defineHandler, type HandlerResult, type RequestContext } from '../handler.ts';
import { LeaderHints } from '../metadata/broker-endpoints.ts';
import { hasCompleteHeader, isTransactional, readSingleBatch } from '../replica/produce-validation.ts';
import { ACKS_ALL, createAppendError } from '../replica/replica-manager.ts';
import {
  type TransactionSupportedOperation,
  toProduceError,
  type VerificationLookup,
} from '../transactions/transaction-verification.ts';

type ProduceRequest = RequestData<typeof Produce>;

/** The client ID that is allowed to write to internal topics. */
const ADMIN_CLIENT_ID = '__admin_client';
const LEADER_HINTS_SINCE = 10;
const USES_TOPIC_IDS_SINCE = 13;
const VALID_ACKS = [-1, 0, 1];

/** A validated batch that is ready to be appended. */
interface PendingAppend {
  readonly topic: string;
  readonly partition: number;
  readonly batch: RecordBatch;
  readonly checks: CheckRecorder | undefined;
}

/** The state of one partition of the request: already rejected, or waiting to be appended. */
type PartitionSlot = AppendResult | PendingAppend;

export const produce = defineHandler(Produce, handle, { advertisedMin: 0 });

function handle(
  request: ProduceRequest,
  context: RequestContext,
): HandlerResult<typeof Produce> | Promise<HandlerResult<typeof Produce>> {
  const requestError = checkRequest(request, context);
  const slots: PartitionSlot[][] = [];
  for (const [t, topic] of request.topicData.entries()) {
    const row: PartitionSlot[] = [];
    for (const [p, { index, records }] of topic.partitionData.entries()) {
      if (requestError !== undefined) row.push(createAppendError(requestError.error, requestError.message));
      else {
        const checks = context.produceTrace?.checks[t]?.[p];
        const slot = validatePartition(context, {
          topic: resolveTopic(topic, context),
          partition: index,
          records,
          checks,
        });
        if (slot === 'stall') return 'stall';
        row.push(slot);
      }
    }
    slots.push(row);
  }
  const results = append(request, context, slots);
  if (results instanceof Promise)
    return results.then((resolved) => buildResponse(request, context, resolved));
  return buildResponse(request, context, results);
}

/** Returns the error that rejects every partition of the request, if any. */
function checkRequest(
  request: ProduceRequest,
  { produceTrace }: RequestContext,
): { readonly error: ErrorName; readonly message?: string } | undefined {
  for (const { partitionData } of request.topicData) {
    for (const { records } of partitionData) {
      if (records === null) continue;
      const result = isTransactional(records);
      if (result === false) continue;
      if (result !== true) {
        produceTrace?.recordForAll('requestFraming', false, { error: result.message });
        return result;
      }
      const { transactionalId } = request;
      produceTrace?.recordForAll('transactionalId', transactionalId !== null, { transactionalId });
      return transactionalId === null ? { error: 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED' } : undefined;
    }
  }
  return undefined;
}

function resolveTopic(
  topic: { readonly name: string; readonly topicId: string },
  { version, services }: RequestContext,
): string | undefined {
  return version < USES_TOPIC_IDS_SINCE ? topic.name : services.metadata.findName(topic.topicId);
}

/** Validates one partition before the append, in the same order as Kafka. */
function validatePartition(
  { version, clientId, services }: RequestContext,
  input: {
    readonly topic: string | undefined;
    readonly partition: number;
    readonly records: Buffer | null;
    readonly checks: CheckRecorder | undefined;
  },
): PartitionSlot | 'stall' {
  const { topic, partition, records, checks } = input;
  const exists = topic !== undefined && services.metadata.partition({ topic, partition }) !== undefined;
  checks?.record('partitionExists', exists, { topic, partition });
  if (!exists)
    return createAppendError(topic === undefined ? 'UNKNOWN_TOPIC_ID' : 'UNKNOWN_TOPIC_OR_PARTITION');
  if (records === null) return 'stall';
  const batch = readSingleBatch(records, version);
  checks?.record(
    'batchFormat',
    !('error' in batch),
    'error' in batch ? { error: batch.message } : { magic: batch.magic },
  );
  if ('error' in batch) return createAppendError(batch.error);
  const isWritable = !isInternalTopic(topic) || clientId === ADMIN_CLIENT_ID;
  checks?.record('topicWritable', isWritable, { topic });
  if (!isWritable) return createAppendError('INVALID_TOPIC_EXCEPTION');
  return { topic, partition, batch, checks };
}

function append(
  request: ProduceRequest,
  context: RequestContext,
  slots: readonly (readonly PartitionSlot[])[],
): AppendResult[][] | Promise<AppendResult[][]> {
  const entries: PendingAppend[] = [];
  // `flat` takes longer than appending a small batch.
  for (const row of slots) for (const slot of row) if ('batch' in slot) entries.push(slot);
  const hasValidAcks = VALID_ACKS.includes(request.acks);
  for (const { checks } of entries) checks?.record('acks', hasValidAcks, { acks: request.acks });
  if (!hasValidAcks) {
    return slots.map((row) =>
      row.map((slot) => ('batch' in slot ? createAppendError('INVALID_REQUIRED_ACKS') : slot)),
    );
  }
  const transactional = entries.filter(isInTransaction);
  if (transactional.length > 0 && request.transactionalId !== null) {
    return appendVerified(request.transactionalId, context, { request, slots, transactional });
  }
  return awaitAppends(
    slots.map((row) => row.map((slot) => ('batch' in slot ? appendBatch(request, context, slot) : slot))),
  );
}

/** Appends one batch and, with acks=all, waits for its replication. A duplicate waits for the original batch. */
function appendBatch(
  { acks, timeoutMs }: ProduceRequest,
  { services: { replicas }, budget, markWaiting }: RequestContext,
  slot: PendingAppend,
  verificationGuard?: object,
): MaybePromise<AppendResult> {
  const options = {
    origin: 'client',
    requiredAcks: acks,
    verificationGuard,
    checks: slot.checks,
    budget,
  } as const;
  return andThen(replicas.append(slot, slot.batch.batchBytes, options), (result) => {
    if (acks !== ACKS_ALL || result.error !== 'NONE') return result;
    const replication = replicas.awaitReplication(slot, result.lastOffset + 1, timeoutMs);
    if (replication instanceof Promise) markWaiting('delayed');
    // As in Kafka, the offset is returned with the error, because the batch is in the leader's log.
    return andThen(replication, (error) => (error === 'NONE' ? result : { ...result, error }));
  });
}

function isInTransaction({ batch }: PendingAppend): boolean {
  return hasCompleteHeader(batch) && batch.hasProducerId && batch.isTransactional;
}

/**
 * Verifies transactional batches with the coordinator, then appends. The log's verification guard detects a transaction
 * that ended in between.
 */
function appendVerified(
  transactionalId: string,
  context: RequestContext,
  options: {
    readonly request: ProduceRequest;
    readonly slots: readonly (readonly PartitionSlot[])[];
    readonly transactional: readonly PendingAppend[];
  },
): AppendResult[][] | Promise<AppendResult[][]> {
  const { version, services, produceTrace } = context;
  const { request, slots, transactional } = options;
  const { producerId, producerEpoch } = requireNonNull(transactional[0], 'a transactional batch').batch;
  const isOneProducer = transactional.every(
    ({ batch }) => batch.producerId === producerId && batch.producerEpoch === producerEpoch,
  );
  if (!isOneProducer) {
    produceTrace?.recordForAll('singleProducer', false, { producerId, producerEpoch });
    const message = 'Transactional records contained more than one producer ID';
    return slots.map((row) => row.map(() => createAppendError('INVALID_PRODUCER_ID_MAPPING', message)));
  }
  for (const { checks } of transactional)
    checks?.record('singleProducer', true, { producerId, producerEpoch });
  const supportedOperation =
    version >= 12 ? 'implicitAdd' : version >= 11 ? 'abortableError' : 'defaultError';
  const verified = services.verification.verify({
    transactionalId,
    producerId,
    producerEpoch,
    frame: context.frame,
    supportedOperation,
    retriesConcurrentTransactions: true,
    partitions: transactional.map(({ topic, partition, batch, checks }) => ({
      topic,
      partition,
      baseSequence: batch.baseSequence,
      checks,
    })),
  });
  const appendAll = (getVerification: VerificationLookup) =>
    awaitAppends(
      slots.map((row) =>
        row.map((slot) => appendToPartition(request, context, slot, { getVerification, supportedOperation })),
      ),
    );
  return verified instanceof Promise ? verified.then(appendAll) : appendAll(verified);
}

function appendToPartition(
  request: ProduceRequest,
  context: RequestContext,
  slot: PartitionSlot,
  verified: {
    readonly getVerification: VerificationLookup;
    readonly supportedOperation: TransactionSupportedOperation;
  },
): AppendResult | Promise<AppendResult> {
  if (!('batch' in slot)) return slot;
  const verification = verified.getVerification(slot);
  const { error, message } = toProduceError(verification.error, verified.supportedOperation);
  if (error === 'NOT_LEADER_OR_FOLLOWER')
    slot.checks?.record('leader', false, { leader: context.services.metadata.partition(slot)?.leader });
  if (error !== 'NONE') return createAppendError(error, message);
  return appendBatch(request, context, slot, verification.guard);
}

function awaitAppends(results: MaybePromise<AppendResult>[][]): MaybePromise<AppendResult[][]> {
  return awaitAll(results.map(awaitAll));
}

function buildResponse(
  request: ProduceRequest,
  context: RequestContext,
  results: readonly (readonly AppendResult[])[],
): HandlerResult<typeof Produce> {
  const { produceTrace, version } = context;
  if (produceTrace !== undefined) produceTrace.results = results;
  if (request.acks === 0) {
    return results.some((row) => row.some(({ error }) => error !== 'NONE')) ? 'close' : 'noResponse';
  }
  const hints = new LeaderHints(context);
  const responses = request.topicData.map(({ name, topicId, partitionData }, t) => ({
    name,
    topicId,
    partitionResponses: partitionData.map(({ index }, p) => {
      const result = results[t]?.[p] ?? createAppendError('UNKNOWN_SERVER_ERROR');
      const response = toPartitionResponse(index, result);
      if (result.error !== 'NOT_LEADER_OR_FOLLOWER' || version < LEADER_HINTS_SINCE) return response;
      const topic = resolveTopic({ name, topicId }, context) ?? '';
      return { ...response, currentLeader: hints.add({ topic, partition: index }) };
    }),
  }));
  return hints.addEndpoints({ responses });
}

type PartitionResponse = EncodableResponse<typeof Produce>['responses'][number]['partitionResponses'][number];

function toPartitionResponse(index: number, result: AppendResult): PartitionResponse {
  const { error, message, recordErrors, baseOffset, logAppendTimeMs, logStartOffset } = result;
  return {
    index,
    errorCode: errorCode(error),
    baseOffset,
    logAppendTimeMs,
    logStartOffset,
    recordErrors: (recordErrors ?? []).map((record) => ({
      batchIndex: record.batchIndex,
      batchIndexErrorMessage: record.message,
    })),
    errorMessage: message ?? null,
  };
}
