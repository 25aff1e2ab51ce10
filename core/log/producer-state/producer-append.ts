/**
 * Validates a batch against its producer's state: duplicate, epoch, transaction verification, sequence and open
 * transaction, in that order. These checks modify no state.
 * @see Kafka's `UnifiedLog.analyzeAndValidateProducerState`, `ProducerAppendInfo`
 */
import type { CheckRecorder } from '#core/events/check-recorder.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { Marker } from '#core/protocol/records/control-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import { SEQUENCE_MAX } from '#core/protocol/records/sequence.ts';
import type { AppendOrigin } from '../log-types.ts';
import type { BatchMetadata, ProducerStateEntry } from './producer-state-entry.ts';
import type { PendingVerification } from './verification-state.ts';

export type ProducerValidationResult =
  | { readonly kind: 'accepted' }
  /** The batch was already appended. `batch` describes the original. */
  | { readonly kind: 'duplicate'; readonly batch: BatchMetadata }
  | { readonly kind: 'rejected'; readonly error: ErrorName; readonly message: string };

export interface ProducerValidationContext {
  /** Undefined if the partition has no state for the producer ID. */
  readonly entry: ProducerStateEntry | undefined;
  readonly origin: AppendOrigin;
  /** True if verification is enabled and the append has no matching verification guard. */
  readonly isUnverified: boolean;
  readonly verification: PendingVerification | undefined;
  /** The transaction version of a marker. */
  readonly transactionVersion: number;
  /** Receives the checks as they run. */
  readonly checks?: CheckRecorder | undefined;
}

const ACCEPTED: ProducerValidationResult = { kind: 'accepted' };

function reject(error: ErrorName, message: string): ProducerValidationResult {
  return { kind: 'rejected', error, message };
}

/** Validates a data batch that has a producer ID. */
export function checkDataBatch(
  batch: RecordBatch,
  context: ProducerValidationContext,
): ProducerValidationResult {
  const { entry, origin, checks } = context;
  const { producerEpoch, baseSequence } = batch;
  if (origin === 'client') {
    const duplicate = entry?.findDuplicate(batch);
    checks?.record('duplicate', duplicate === undefined, { baseSequence });
    if (duplicate !== undefined) return { kind: 'duplicate', batch: duplicate };
  }
  const isFenced = entry !== undefined && producerEpoch < entry.producerEpoch;
  checks?.record('producerEpoch', !isFenced, { producerEpoch, currentEpoch: entry?.producerEpoch });
  if (isFenced) return rejectStaleEpoch(batch, entry);
  if (batch.isTransactional) {
    const isVerified = hasOngoingTransaction(entry, producerEpoch) || !context.isUnverified;
    checks?.record('transactionVerified', isVerified);
    if (!isVerified) return reject('INVALID_TXN_STATE', 'Record was not part of an ongoing transaction');
  }
  if (origin === 'client') {
    const error = checkSequence(batch, context);
    const earliestSequence = context.verification?.lowestSequence ?? baseSequence;
    checks?.record('sequence', error === undefined, {
      baseSequence,
      lastSequence: entry?.lastSequence,
      ...(earliestSequence < baseSequence && { earliestSequence }),
      error,
    });
    if (error !== undefined) return reject('OUT_OF_ORDER_SEQUENCE_NUMBER', error);
  }
  if (!batch.isTransactional) {
    const currentTxnFirstOffset = entry?.currentTxnFirstOffset ?? NONE;
    checks?.record('noOpenTransaction', currentTxnFirstOffset === NONE, { currentTxnFirstOffset });
    if (currentTxnFirstOffset !== NONE) {
      return reject('INVALID_TXN_STATE', `Expected transactional write from producer ${batch.producerId}`);
    }
  }
  return ACCEPTED;
}

/** Checks a COMMIT or ABORT marker. */
export function checkMarker(
  batch: RecordBatch,
  marker: Marker,
  context: ProducerValidationContext,
): ProducerValidationResult {
  const { entry, transactionVersion } = context;
  if (entry === undefined) return ACCEPTED;
  if (batch.producerEpoch < entry.producerEpoch) return rejectStaleEpoch(batch, entry);
  // Transaction version 2 bumps the epoch on completion, so a marker with the current epoch cannot end an open
  // transaction (KIP-1228). If none is open, the marker is a retry and is appended again.
  const lacksEpochBump = transactionVersion >= 2 && batch.producerEpoch === entry.producerEpoch;
  if (lacksEpochBump && entry.currentTxnFirstOffset !== NONE) return rejectStaleEpoch(batch, entry);
  if (marker.coordinatorEpoch < entry.coordinatorEpoch) {
    return reject(
      'TRANSACTION_COORDINATOR_FENCED',
      `Invalid coordinator epoch for producerId ${batch.producerId}: ${marker.coordinatorEpoch} (zombie), ` +
        `${entry.coordinatorEpoch} (current)`,
    );
  }
  return ACCEPTED;
}

/** Returns whether the producer has an open transaction at exactly this epoch. */
export function hasOngoingTransaction(entry: ProducerStateEntry | undefined, producerEpoch: number): boolean {
  return entry !== undefined && entry.currentTxnFirstOffset !== NONE && entry.producerEpoch === producerEpoch;
}

function rejectStaleEpoch(batch: RecordBatch, entry: ProducerStateEntry): ProducerValidationResult {
  // Return INVALID_PRODUCER_EPOCH instead of PRODUCER_FENCED, so that the client can abort and continue (KIP-588).
  const relation = batch.producerEpoch === entry.producerEpoch ? 'not greater' : 'smaller';
  return reject(
    'INVALID_PRODUCER_EPOCH',
    `Epoch of producer ${batch.producerId} is ${batch.producerEpoch}, which is ${relation} than the last ` +
      `seen epoch ${entry.producerEpoch}`,
  );
}

/** Returns an error message if the batch is out of sequence, otherwise undefined. */
function checkSequence(
  batch: RecordBatch,
  { entry, verification }: ProducerValidationContext,
): string | undefined {
  const firstSequence = batch.baseSequence;
  const subject = `for producer ${batch.producerId}: ${firstSequence} (incoming seq. number)`;
  if (verification?.supportsEpochBump && firstSequence !== 0 && entry?.newestBatch === undefined) {
    return `Out of order sequence number ${subject}, expected 0: the partition has no state for this producer`;
  }
  if (verification !== undefined && firstSequence > verification.lowestSequence) {
    return `Out of order sequence number ${subject}, ${verification.lowestSequence} (earliest seen sequence)`;
  }
  // Without producer state, which may have expired, any sequence number is accepted (KIP-360).
  if (entry === undefined || entry.producerEpoch === NONE) return undefined;
  if (batch.producerEpoch !== entry.producerEpoch) {
    if (firstSequence === 0) return undefined;
    return (
      `Invalid sequence number ${subject} for new epoch ${batch.producerEpoch}, ` +
      `${entry.producerEpoch} (current producer epoch)`
    );
  }
  const lastSequence = entry.lastSequence;
  if (firstSequence === lastSequence + 1 || (firstSequence === 0 && lastSequence === SEQUENCE_MAX))
    return undefined;
  return `Out of order sequence number ${subject}, ${lastSequence} (current end sequence number)`;
}
