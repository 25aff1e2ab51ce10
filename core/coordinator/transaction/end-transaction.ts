/**
 * EndTxn state transitions. The outcome is final once the PrepareCommit or PrepareAbort (Prepare*) record is
 * replicated; markers are written afterwards.
 *
 * Transaction version 1 (EndTxn v0–4) keeps the epoch, so a retry is indistinguishable from the next transaction's
 * request. Version 2 (EndTxn v5, KIP-890) bumps the epoch at Prepare*. Its results, by stored state and epoch:
 *
 *                     abort                      commit
 *   request epoch     epoch − 1    epoch         epoch − 1    epoch
 *   Empty             fenced       bump          fenced       invalid
 *   Ongoing           fenced       → Prepare     fenced       → Prepare
 *   CompleteAbort     success      bump          invalid      invalid
 *   CompleteCommit    invalid      bump          success      invalid
 *
 * "bump" aborts an empty transaction to give the producer a new epoch; "invalid" is INVALID_TXN_STATE.
 * @see Kafka's `TransactionCoordinator.endTransaction`, `endTransactionWithTV1`,
 *   `TransactionMetadata.prepareAbortOrCommit`
 */
import { NONE } from '#core/protocol/records/record-batch.ts';
import {
  type AllocateProducerId,
  EPOCH_MAX,
  isEpochExhausted,
  prepareTransition,
  supportsEpochBump,
  type TransactionDecision,
  type TransactionMetadata,
} from './transaction-metadata.ts';
import type { TransactionEntry } from './transaction-shard.ts';
import { isComplete, isPrepared } from './transaction-state.ts';

/** An EndTxn request with the current state of its transactional ID. */
export interface EndTxnInput {
  readonly entry: TransactionEntry | undefined;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly commit: boolean;
  /** Version 2 and later bump the epoch. */
  readonly transactionVersion: number;
  readonly nowMs: number;
  readonly allocate: AllocateProducerId;
}

/** Validates EndTxn under the client's transaction version and returns the transition. */
export function decideEndTxn(input: EndTxnInput): TransactionDecision {
  const { entry } = input;
  if (entry === undefined) return { kind: 'reject', error: 'INVALID_PRODUCER_ID_MAPPING' };
  return supportsEpochBump(input.transactionVersion)
    ? endTransactionWithTV2(entry, input)
    : endTransactionWithTV1(entry, input);
}

function endTransactionWithTV1(
  { metadata, completion }: TransactionEntry,
  input: EndTxnInput,
): TransactionDecision {
  const { producerId, producerEpoch, commit, nowMs } = input;
  if (metadata.producerId !== producerId) return { kind: 'reject', error: 'INVALID_PRODUCER_ID_MAPPING' };
  if (metadata.producerEpoch !== producerEpoch) return { kind: 'reject', error: 'PRODUCER_FENCED' };
  if (completion !== undefined) return { kind: 'reject', error: 'CONCURRENT_TRANSACTIONS' };
  if (metadata.state === 'Ongoing') {
    return { kind: 'write', next: prepareAbortOrCommit(metadata, { commit, transactionVersion: 0, nowMs }) };
  }
  return handleRetry(metadata, commit);
}

function endTransactionWithTV2(
  { metadata, completion }: TransactionEntry,
  input: EndTxnInput,
): TransactionDecision {
  const { producerId, producerEpoch, commit } = input;
  if (completion !== undefined) return { kind: 'reject', error: 'CONCURRENT_TRANSACTIONS' };
  // Detects a retry of an EndTxn that exhausted the epoch, after which the metadata has a new producer ID.
  const isRetryAcrossRotation =
    metadata.previousProducerId === producerId &&
    producerEpoch === EPOCH_MAX - 1 &&
    metadata.producerEpoch === 0;
  const isRetry = isRetryAcrossRotation || metadata.producerEpoch === producerEpoch + 1;
  if (metadata.producerId !== producerId && !isRetryAcrossRotation) {
    return { kind: 'reject', error: 'INVALID_PRODUCER_ID_MAPPING' };
  }
  const isCurrent = metadata.producerEpoch === producerEpoch;
  const isEpochValid = isComplete(metadata.state)
    ? isRetry || isCurrent
    : isPrepared(metadata.state)
      ? metadata.producerEpoch === producerEpoch + 1
      : isCurrent;
  if (!isEpochValid) return { kind: 'reject', error: 'PRODUCER_FENCED' };
  if (metadata.state === 'Ongoing') return prepareWithEpochBump(metadata, input);
  if (isPrepared(metadata.state) || isRetry) return handleRetry(metadata, commit);
  return commit ? { kind: 'reject', error: 'INVALID_TXN_STATE' } : prepareWithEpochBump(metadata, input);
}

/** Handles EndTxn when no transaction is Ongoing: either a retry or a request that conflicts with the state. */
function handleRetry({ state }: TransactionMetadata, commit: boolean): TransactionDecision {
  switch (state) {
    case commit ? 'CompleteCommit' : 'CompleteAbort':
      return { kind: 'accept' };
    case commit ? 'PrepareCommit' : 'PrepareAbort':
      return { kind: 'reject', error: 'CONCURRENT_TRANSACTIONS' };
    default:
      return { kind: 'reject', error: 'INVALID_TXN_STATE' };
  }
}

/** The input of a coordinator-initiated abort, caused by a new producer instance or a timeout. */
export interface EpochFenceInput {
  readonly entry: TransactionEntry;
  /** The cluster's transaction version, since there is no client request. */
  readonly transactionVersion: number;
  readonly nowMs: number;
  readonly allocate: AllocateProducerId;
}

/** Returns the transition that aborts an open transaction with a bumped epoch, fencing its producer. */
export function decideEpochFence({
  entry,
  transactionVersion,
  nowMs,
  allocate,
}: EpochFenceInput): TransactionDecision {
  const { metadata, hasFailedEpochFence } = entry;
  if (supportsEpochBump(transactionVersion)) {
    return prepareWithEpochBump(metadata, { commit: false, transactionVersion, nowMs, allocate });
  }
  const skipBump = hasFailedEpochFence || metadata.producerEpoch === EPOCH_MAX;
  const fenced = prepareFenceProducerEpoch(metadata, skipBump ? 0 : 1);
  return {
    kind: 'write',
    next: prepareAbortOrCommit(fenced, { commit: false, transactionVersion: 0, nowMs }),
  };
}

/** Returns the metadata with the epoch raised by `increment`, which fences the current producer. No client receives that epoch. */
export function prepareFenceProducerEpoch(
  metadata: TransactionMetadata,
  increment: 0 | 1,
): TransactionMetadata {
  return {
    ...metadata,
    producerEpoch: metadata.producerEpoch + increment,
    lastProducerEpoch: NONE,
  };
}

function prepareWithEpochBump(
  metadata: TransactionMetadata,
  input: Pick<EndTxnInput, 'commit' | 'transactionVersion' | 'nowMs' | 'allocate'>,
): TransactionDecision {
  const { producerEpoch } = metadata;
  let nextProducerId: number = NONE;
  if (isEpochExhausted(producerEpoch)) {
    const allocated = input.allocate();
    if (allocated === undefined) return { kind: 'reject', error: 'COORDINATOR_LOAD_IN_PROGRESS' };
    nextProducerId = allocated;
  }
  const next = prepareAbortOrCommit(metadata, input);
  return {
    kind: 'write',
    next: {
      ...next,
      producerEpoch: Math.min(producerEpoch + 1, EPOCH_MAX),
      lastProducerEpoch: producerEpoch,
      nextProducerId,
    },
  };
}

/** Returns the PrepareCommit or PrepareAbort metadata with the same epoch. If no transaction is open, its start time is `nowMs`. */
function prepareAbortOrCommit(
  metadata: TransactionMetadata,
  { commit, transactionVersion, nowMs }: Pick<EndTxnInput, 'commit' | 'transactionVersion' | 'nowMs'>,
): TransactionMetadata {
  return prepareTransition(metadata, {
    state: commit ? 'PrepareCommit' : 'PrepareAbort',
    startedAtMs: metadata.state === 'Ongoing' ? metadata.startedAtMs : nowMs,
    lastUpdateMs: nowMs,
    clientTransactionVersion: transactionVersion,
  });
}
