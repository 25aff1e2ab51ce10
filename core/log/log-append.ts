/**
 * The append path: validate the batch, roll if needed, check the producer state, write, and update the state.
 * Everything after record validation is synchronous, so appends cannot interleave.
 * @see Kafka's `UnifiedLog.append`
 */

import { assert } from '#core/base/assert.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import { ERRORS, type ErrorName } from '#core/protocol/errors.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import { type Marker, readMarker } from '#core/protocol/records/control-record.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { roll } from './log-roll.ts';
import type { LogState } from './log-state.ts';
import { restartLogAt } from './log-truncation.ts';
import type { AppendOptions, AppendResult } from './log-types.ts';
import {
  type AppendRejection,
  type BatchValidationContext,
  checkStructure,
  type ValidBatch,
  validateBatch,
} from './log-validator.ts';
import {
  checkDataBatch,
  checkMarker,
  type ProducerValidationResult,
} from './producer-state/producer-append.ts';
import { UNLIMITED_BUDGET } from './record-budget.ts';
import { CorruptBatchError } from './segment/batch-walker.ts';
import type { LogSegment } from './segment/log-segment.ts';

/** Errors for which Kafka returns −1 as the log start offset. */
const ERRORS_WITHOUT_LOG_START_OFFSET: readonly ErrorName[] = [
  'MESSAGE_TOO_LARGE',
  'RECORD_LIST_TOO_LARGE',
  'CORRUPT_MESSAGE',
  'KAFKA_STORAGE_ERROR',
  'NOT_LEADER_OR_FOLLOWER',
];

/** Implements `PartitionLog.append`. */
export function appendBatch(
  state: LogState,
  records: Buffer,
  options: AppendOptions,
): AppendResult | Promise<AppendResult> {
  const { config, environment } = state;
  const context: BatchValidationContext = {
    config,
    origin: options.origin,
    nowMs: environment.clock.nowMs(),
    topicPartition: state.topicPartition,
    checks: options.checks,
    budget: options.budget ?? UNLIMITED_BUDGET,
  };
  const batch = checkStructure(records, context);
  if (!(batch instanceof RecordBatch)) return rejectAppend(state, undefined, batch);
  const finish = (checked: ValidBatch | AppendRejection): AppendResult => {
    const isValid = !('error' in checked);
    options.checks?.record('records', isValid, {
      recordCount: batch.recordCount,
      error: isValid ? undefined : checked.message,
    });
    return isValid ? appendValidated(state, checked, options) : rejectAppend(state, batch, checked);
  };
  const checked = validateBatch(batch, context);
  return checked instanceof Promise ? checked.then(finish) : finish(checked);
}

function appendValidated(state: LogState, valid: ValidBatch, options: AppendOptions): AppendResult {
  const { batch } = valid;
  const failAppend = (failure: AppendRejection): AppendResult => {
    options.checks?.record('append', false, { error: failure.message });
    return rejectAppend(state, batch, failure);
  };
  if (state.isClosed) return failAppend({ error: 'NOT_LEADER_OR_FOLLOWER', message: 'the log is closed' });
  // Leadership can move while a large batch is being decompressed.
  if (options.leaderEpoch < state.leaderEpoch)
    return failAppend({ error: 'NOT_LEADER_OR_FOLLOWER', message: 'the leader epoch has ended' });
  assignOffsets(state, batch, options.leaderEpoch);
  const segmentBytes = state.config['segment.bytes'];
  const fits = batch.size <= segmentBytes;
  options.checks?.record('segmentSize', fits, { sizeInBytes: batch.size, 'segment.bytes': segmentBytes });
  if (!fits) {
    return rejectAppend(state, batch, {
      error: 'RECORD_LIST_TOO_LARGE',
      message: `Message batch size is ${batch.size} bytes, which exceeds the maximum configured segment size of ${segmentBytes}`,
    });
  }
  try {
    return appendToSegment(state, valid, options);
  } catch (error) {
    return failAppend(toStorageError(error));
  }
}

function appendToSegment(state: LogState, valid: ValidBatch, options: AppendOptions): AppendResult {
  const { batch } = valid;
  if (batch.partitionLeaderEpoch >= 0) state.epochs.assign(batch.partitionLeaderEpoch, batch.baseOffset);
  const segment = maybeRoll(state, batch);
  const marker = readMarker(batch);
  const result = batch.hasProducerId ? checkProducer(state, { batch, marker, options }) : ACCEPTED;
  if (result.kind === 'rejected') return rejectAppend(state, batch, result);
  const frame = options.checks?.frame;
  if (result.kind === 'duplicate') return handleDuplicate(state, batch, result.batch, frame);
  const position = segment.size;
  writeBatch(state, { segment, batch, marker });
  if (state.environment.bus.isObserved) publishAppended(state, { segment, batch, marker, position, frame });
  return {
    error: 'NONE',
    baseOffset: batch.baseOffset,
    lastOffset: batch.lastOffset,
    logAppendTimeMs: valid.logAppendTimeMs,
    logStartOffset: state.logStartOffset,
    isDuplicate: false,
  };
}

/** Implements `PartitionLog.appendAsFollower`. */
export function appendAsFollower(state: LogState, records: Buffer): void {
  const { bus } = state.environment;
  for (const batch of iterateBatches(records)) {
    if (!batch.isCrcValid) throw new CorruptBatchError(batch.start, 'batch CRC mismatch');
    // After DeleteRecords, an empty log can start in the middle of the leader's first batch.
    if (batch.baseOffset < state.logEndOffset && state.logStartOffset === state.logEndOffset)
      restartLogAt(state, batch.baseOffset);
    assert(batch.baseOffset >= state.logEndOffset, 'a replicated batch must not overlap the log');
    state.epochs.assign(batch.partitionLeaderEpoch, batch.baseOffset);
    writeBatch(state, { segment: maybeRoll(state, batch), batch, marker: readMarker(batch) });
    if (!bus.isObserved) continue;
    const { topic, partition } = state.topicPartition;
    const { baseOffset, lastOffset, partitionLeaderEpoch: leaderEpoch } = batch;
    bus.publish('replica.appended', { topic, partition, baseOffset, lastOffset, leaderEpoch });
  }
}

const ACCEPTED: ProducerValidationResult = { kind: 'accepted' };

function assignOffsets(state: LogState, batch: RecordBatch, leaderEpoch: number): void {
  batch.baseOffset = state.logEndOffset + batch.recordCount - 1 - batch.lastOffsetDelta;
  batch.partitionLeaderEpoch = leaderEpoch;
}

function maybeRoll(state: LogState, batch: RecordBatch): LogSegment {
  const { active } = state.segments;
  const mustRoll = active.shouldRoll({
    config: state.config,
    nowMs: state.environment.clock.nowMs(),
    size: batch.size,
    maxTimestamp: batch.maxTimestamp,
    lastOffset: batch.lastOffset,
  });
  return mustRoll ? roll(state) : active;
}

function checkProducer(
  state: LogState,
  request: {
    readonly batch: RecordBatch;
    readonly marker: Marker | undefined;
    readonly options: AppendOptions;
  },
): ProducerValidationResult {
  const { batch, marker, options } = request;
  const { producerId } = batch;
  const { verification, environment } = state;
  const check = {
    entry: state.producers.lastEntry(producerId),
    origin: options.origin,
    isUnverified:
      environment.settings.isVerificationEnabled &&
      !verification.matchesGuard(producerId, options.verificationGuard),
    verification: verification.findPending(producerId),
    transactionVersion: options.transactionVersion ?? 0,
    checks: options.checks,
  };
  const result = marker === undefined ? checkDataBatch(batch, check) : checkMarker(batch, marker, check);
  if (result.kind === 'accepted' && batch.isTransactional) verification.maybeClear(batch);
  return result;
}

function writeBatch(
  state: LogState,
  params: { readonly segment: LogSegment; readonly batch: RecordBatch; readonly marker: Marker | undefined },
): void {
  const { segment, batch, marker } = params;
  const { producers } = state;
  const completedTxn = marker === undefined ? undefined : producers.findTransactionEndedBy(batch, marker);
  segment.append(batch, {
    intervalBytes: state.config['index.interval.bytes'],
    aborted:
      completedTxn?.isAborted === true
        ? { ...completedTxn, lastStableOffset: producers.lastStableOffsetAfter(completedTxn) }
        : undefined,
  });
  producers.apply(batch);
  if (completedTxn !== undefined) producers.completeTxn(completedTxn);
  state.updateLogEndOffset(batch.nextOffset);
}

function publishAppended(
  state: LogState,
  params: {
    readonly segment: LogSegment;
    readonly batch: RecordBatch;
    readonly marker: Marker | undefined;
    readonly position: number;
    readonly frame: number | undefined;
  },
): void {
  const { batch, marker } = params;
  state.environment.bus.publish('log.appended', {
    // Do not spread `topicPartition` here: V8 would give each event its own hidden class, which slows down every reader
    // of the event journal.
    topic: state.topicPartition.topic,
    partition: state.topicPartition.partition,
    frame: params.frame,
    segment: params.segment.baseOffset,
    position: params.position,
    size: batch.size,
    baseOffset: batch.baseOffset,
    lastOffset: batch.lastOffset,
    recordCount: batch.recordCount,
    producerId: batch.producerId,
    producerEpoch: batch.producerEpoch,
    baseSequence: batch.baseSequence,
    codec: batch.codec,
    isTransactional: batch.isTransactional,
    marker: marker?.type ?? '',
    coordinatorEpoch: marker?.coordinatorEpoch ?? -1,
    leaderEpoch: batch.partitionLeaderEpoch,
    maxTimestamp: batch.maxTimestamp,
    highWatermark: state.highWatermark,
    lastStableOffset: state.lastStableOffset,
    logEndOffset: state.logEndOffset,
  });
}

/** Returns the original offsets for a duplicate batch, with the original batch's timestamp as the log append time. */
function handleDuplicate(
  state: LogState,
  batch: RecordBatch,
  original: { readonly lastOffset: number; readonly offsetDelta: number; readonly timestamp: number },
  frame: number | undefined,
): AppendResult {
  const baseOffset = original.lastOffset - original.offsetDelta;
  state.environment.bus.publish('log.duplicate', {
    frame,
    ...state.topicPartition,
    producerId: batch.producerId,
    producerEpoch: batch.producerEpoch,
    baseSequence: batch.baseSequence,
    baseOffset,
  });
  return {
    error: 'NONE',
    baseOffset,
    lastOffset: original.lastOffset,
    logAppendTimeMs: original.timestamp,
    logStartOffset: state.logStartOffset,
    isDuplicate: true,
  };
}

/**
 * Publishes a rejection and returns its result. As in Kafka, the result includes the message only if there are record
 * errors.
 */
function rejectAppend(
  state: LogState,
  batch: RecordBatch | undefined,
  rejection: AppendRejection,
): AppendResult {
  const { message, recordErrors } = rejection;
  state.environment.bus.publish('log.refused', {
    ...state.topicPartition,
    producerId: batch?.producerId ?? -1,
    producerEpoch: batch?.producerEpoch ?? -1,
    baseSequence: batch?.baseSequence ?? -1,
    recordCount: batch?.recordCount ?? 0,
    errorCode: ERRORS[rejection.error].code,
    message,
  });
  return {
    error: rejection.error,
    ...(recordErrors === undefined ? {} : { message, recordErrors }),
    baseOffset: -1,
    lastOffset: -1,
    logAppendTimeMs: -1,
    logStartOffset: ERRORS_WITHOUT_LOG_START_OFFSET.includes(rejection.error) ? -1 : state.logStartOffset,
    isDuplicate: false,
  };
}

/** Maps an I/O error to KAFKA_STORAGE_ERROR and rethrows any other error. */
function toStorageError(error: unknown): AppendRejection {
  if (!isDiskError(error)) throw error;
  return { error: 'KAFKA_STORAGE_ERROR', message: error.message };
}
