import type { TopicPartition } from '#core/base/topic-partition.ts';
import { IllegalStateError, KafkaError } from '#core/protocol/kafka-error.ts';
import { ClientError } from '../../client-error.ts';
import type { ProducerStateNotice } from '../../client-observer.ts';
import type { FinalizedFeatures } from '../../network/api-versions.ts';
import type { Node } from '../../network/cluster.ts';
import type { ConsumerGroupMetadata, PartitionOffset } from '../../offsets.ts';
import type { ProducerIdAndEpoch } from '../producer.ts';
import { PendingStateTransition } from './pending-state-transition.ts';
import { createAddOffsetsRequest, createTxnOffsetCommitRequest } from './transaction-offset-requests.ts';
import { TransactionPartitions } from './transaction-partitions.ts';
import {
  createAddPartitionsRequest,
  createEndTxnRequest,
  createFindCoordinatorRequest,
  createInitProducerIdRequest,
} from './transaction-requests.ts';
import type { TransitionInitiator } from './transaction-state-machine.ts';
import { TransactionStateMachine } from './transaction-state-machine.ts';
import type { CoordinatorType, TransactionalRequest, TransactionControl } from './transactional-request.ts';
import { TransactionalRequestQueue } from './transactional-request-queue.ts';
import type { TransactionalRequestResult } from './transactional-request-result.ts';
import { FATAL_PRODUCE_ERRORS } from './txn-error-actions.ts';
import { TxnPartitionMap } from './txn-partition-map.ts';

/** First InitProducerId version that supports epoch bumps (KIP-360). */
const EPOCH_BUMP_VERSION = 3;

export interface TransactionManagerOptions {
  /** Null for an idempotent, non-transactional producer. */
  readonly transactionalId: string | null;
  readonly transactionTimeoutMs: number;
  readonly features: FinalizedFeatures;
  readonly onStateChange: (notice: ProducerStateNotice) => void;
}

/**
 * Maintains the client state for idempotence and transactions: producer ID and epoch, transaction state, partitions and
 * queued coordinator requests. It performs no I/O; the sender polls `nextRequest`.
 *
 * Under transaction protocol V1 (TV1), partitions and offsets are added to the transaction explicitly and the epoch is
 * kept. Under TV2, Produce and TxnOffsetCommit add them implicitly, and EndTxn returns the next epoch. The protocol
 * changes only between transactions.
 * @see Kafka's `TransactionManager`, KIP-890
 */
export class TransactionManager {
  readonly transactionalId: string | null;
  readonly machine: TransactionStateMachine;
  readonly sequences = new TxnPartitionMap();
  readonly #options: TransactionManagerOptions;
  readonly #control: TransactionControl;
  readonly #requests = new TransactionalRequestQueue();
  readonly #pendingTransition = new PendingStateTransition();
  readonly #partitions = new TransactionPartitions();
  readonly #coordinators = new Map<CoordinatorType, Node>();
  #canBumpEpoch = false;
  #isEpochBumpRequired = false;
  #transactionStarted = false;
  #featuresEpoch = -1;
  #isV2 = false;

  constructor(options: TransactionManagerOptions) {
    this.#options = options;
    this.transactionalId = options.transactionalId;
    this.machine = new TransactionStateMachine(options.transactionalId, options.onStateChange);
    this.#control = this.#createControl();
  }

  get isTransactional(): boolean {
    return this.transactionalId !== null;
  }
  get producer(): ProducerIdAndEpoch {
    return this.machine.producer;
  }
  get isV2(): boolean {
    return this.#isV2;
  }
  get isEpochBumpRequired(): boolean {
    return this.#isEpochBumpRequired;
  }
  get isAborting(): boolean {
    return this.machine.state === 'ABORTING_TRANSACTION';
  }
  get hasPendingRequests(): boolean {
    return !this.#requests.isEmpty;
  }
  coordinator(type: CoordinatorType): Node | undefined {
    return this.#coordinators.get(type);
  }

  // Called on behalf of the application.

  initializeTransactions(): TransactionalRequestResult {
    this.#ensureTransactional();
    return this.#pendingTransition.joinOrBegin(
      { target: 'INITIALIZING', operation: 'initTransactions' },
      () => {
        this.machine.failIfInError();
        this.machine.transitionTo('INITIALIZING', 'application');
        return this.#enqueueInit(undefined);
      },
    );
  }

  beginTransaction(): void {
    this.#ensureTransactional();
    this.#pendingTransition.throwIfPending('beginTransaction');
    this.machine.failIfInError();
    this.machine.transitionTo('IN_TRANSACTION', 'application');
  }

  beginCommit(): TransactionalRequestResult {
    this.#ensureTransactional();
    return this.#pendingTransition.joinOrBegin(
      { target: 'COMMITTING_TRANSACTION', operation: 'commitTransaction' },
      () => {
        this.machine.failIfInError();
        this.machine.transitionTo('COMMITTING_TRANSACTION', 'application');
        return this.#enqueueEnd(true);
      },
    );
  }

  beginAbort(): TransactionalRequestResult {
    this.#ensureTransactional();
    return this.#pendingTransition.joinOrBegin(
      { target: 'ABORTING_TRANSACTION', operation: 'abortTransaction' },
      () => {
        if (!this.machine.hasAbortableError) this.machine.failIfInError();
        this.machine.transitionTo('ABORTING_TRANSACTION', 'application');
        this.#partitions.clearNew();
        return this.#enqueueEnd(false);
      },
    );
  }

  sendOffsets(offsets: readonly PartitionOffset[], group: ConsumerGroupMetadata): TransactionalRequestResult {
    this.#ensureTransactional();
    this.#pendingTransition.throwIfPending('sendOffsetsToTransaction');
    this.machine.failIfInError();
    const { state } = this.machine;
    if (state !== 'IN_TRANSACTION') {
      throw new IllegalStateError(
        `Cannot send offsets if a transaction is not in progress (currentState= ${state})`,
      );
    }
    if (this.#isV2) this.#transactionStarted = true;
    const request = this.#isV2
      ? createTxnOffsetCommitRequest(this.#control, this.producer, { offsets, group, isV2: true })
      : createAddOffsetsRequest(this.#control, this.producer, { offsets, group });
    this.#requests.enqueue(request);
    return request.result;
  }

  /** Throws if the current state does not allow sends. `partition` is -1 if not yet chosen. */
  ensureSendAllowed(topic: string, partition: number): void {
    this.machine.failIfInError();
    this.#pendingTransition.throwIfPending('send');
    const { state, hasProducerId } = this.machine;
    if (!this.isTransactional || (hasProducerId && state === 'IN_TRANSACTION')) return;
    const reason = hasProducerId
      ? `while in state  ${state}`
      : 'before completing a call to initTransactions';
    throw new IllegalStateError(`Cannot add partition ${topic}-${partition} to transaction ${reason}`);
  }

  /**
   * Adds a partition to the transaction. Returns false if it is already included or the producer is not transactional.
   */
  addPartition(partition: TopicPartition, key: string): boolean {
    if (!this.isTransactional) return false;
    if (!this.#isV2) return this.#partitions.enqueue(key, partition);
    this.#transactionStarted = true;
    return this.#partitions.add(key);
  }

  /** Selects TV1 or TV2 from the cluster's finalized `transaction.version`. */
  updateTransactionVersion(isInitializing: boolean): void {
    const { features } = this.#options;
    if (this.#featuresEpoch >= features.epoch) return;
    this.#featuresEpoch = features.epoch;
    const wasV2 = this.#isV2;
    this.#isV2 = features.level('transaction.version') >= 2;
    // Bump the epoch when upgrading to TV2, to fence requests from the last TV1 transaction.
    if (!isInitializing && !wasV2 && this.#isV2) this.#isEpochBumpRequired = true;
  }

  // Called by the sender and the accumulator.

  /** True when batches of the partition may be drained. */
  isSendAllowed(key: string): boolean {
    if (this.machine.hasFatalError) return false;
    return !this.isTransactional || this.#partitions.isAdded(key);
  }

  /** Dequeues the next request to send. EndTxn is held until all batches have completed. */
  nextRequest(hasIncompleteBatches: boolean): TransactionalRequest | undefined {
    if (this.#partitions.hasNew) this.#enqueueAddPartitions();
    const next = this.#requests.first;
    if (next === undefined || (next.api === 'EndTxn' && hasIncompleteBatches)) return undefined;
    this.#requests.dequeue();
    if (this.#maybeTerminateRequest(next)) return undefined;
    if (next.api !== 'EndTxn' || this.#transactionStarted) return next;
    // Nothing was added to the transaction, so complete it locally without sending EndTxn.
    next.result.done();
    if (!this.machine.hasFatalError) this.#resetTransaction();
    return this.#requests.dequeue();
  }

  /** Re-enqueues a request that could not be sent. If `hasFailed`, the retry backoff applies. */
  reenqueue(request: TransactionalRequest, hasFailed: boolean): void {
    if (hasFailed) request.isRetry = true;
    this.#requests.enqueue(request);
  }

  /** Clears the request's cached coordinator and enqueues FindCoordinator. */
  lookupCoordinator(request: TransactionalRequest): void {
    this.#control.lookupCoordinator(request);
  }

  /** Fails a request that produced no usable response and enters FATAL_ERROR. */
  failRequest(request: TransactionalRequest, error: Error): void {
    this.#control.fatalError(request, error);
  }

  /** Records whether the coordinator supports epoch bumps, given its maximum InitProducerId version. */
  handleCoordinatorReady(initProducerIdVersion: number): void {
    this.#canBumpEpoch = initProducerIdVersion >= EPOCH_BUMP_VERSION;
  }

  /** Enqueues InitProducerId if a non-transactional producer has no producer ID. */
  requestProducerIdIfNeeded(): void {
    if (this.isTransactional || this.machine.hasProducerId || this.machine.state === 'INITIALIZING') return;
    this.machine.transitionTo('INITIALIZING', 'sender');
    this.#enqueueInit(undefined);
  }

  setEpochBumpRequired(isRequired: boolean): void {
    this.#isEpochBumpRequired = isRequired;
  }

  /**
   * Handles a failed batch or `send()`. Enters FATAL_ERROR for fatal errors, otherwise ABORTABLE_ERROR if the producer
   * is transactional.
   */
  maybeTransitionToErrorState(error: Error, initiator: TransitionInitiator = 'sender'): void {
    const code = error instanceof KafkaError && !(error instanceof ClientError) ? error.error : undefined;
    if (code !== undefined && FATAL_PRODUCE_ERRORS.has(code)) {
      this.transitionToFatalError(error);
      return;
    }
    if (!this.isTransactional) return;
    const isWrapped = error instanceof KafkaError && (error.retriable || code === 'INVALID_TXN_STATE');
    const cause = isWrapped
      ? new KafkaError('TRANSACTION_ABORTABLE', 'Transaction Request was aborted after exhausting retries.', {
          cause: error,
        })
      : error;
    if (this.#needsClientEpochBump && !this.machine.isCompleting) this.#isEpochBumpRequired = true;
    this.transitionToAbortableError(cause, initiator);
  }

  /**
   * Enters ABORTABLE_ERROR for an error that requires an epoch bump, or FATAL_ERROR with `fatalError` if the
   * coordinator cannot bump epochs.
   */
  transitionToAbortableOrFatalError(error: Error, fatalError: Error): void {
    if (!this.#canBumpEpoch && !this.#isV2) {
      this.transitionToFatalError(fatalError);
      return;
    }
    if (this.#needsClientEpochBump) this.#isEpochBumpRequired = true;
    this.transitionToAbortableError(error);
  }

  transitionToAbortableError(error: Error, initiator: TransitionInitiator = 'sender'): void {
    // Ignore the error if the transaction is already aborting.
    if (!this.isAborting) this.machine.transitionTo('ABORTABLE_ERROR', initiator, error);
  }

  transitionToFatalError(error: Error): void {
    this.machine.transitionTo('FATAL_ERROR', 'sender', error);
    this.#requests.failAll(error);
    this.#pendingTransition.fail(error);
  }

  /** Returns to UNINITIALIZED after an authorization error, so that `initTransactions()` can be retried. */
  transitionToUninitialized(error: Error): void {
    this.#requests.failAll(new ClientError('AuthenticationException', error.message, { cause: error }));
    this.machine.transitionTo('UNINITIALIZED', 'sender');
    this.#pendingTransition.fail(error);
  }

  /** Fails all queued requests and the pending operation on a forced close. */
  close(): void {
    const error = new ClientError('KafkaException', 'The producer closed forcefully');
    this.#requests.failAll(error);
    this.#pendingTransition.fail(error);
  }

  /** True if epoch bumps are supported and must be requested by the client. Under TV2, every EndTxn bumps the epoch. */
  get #needsClientEpochBump(): boolean {
    return this.#canBumpEpoch && !this.#isV2;
  }

  #createControl(): TransactionControl {
    return {
      transactionalId: this.transactionalId,
      reenqueue: (request) => {
        request.isRetry = true;
        this.#requests.enqueue(request);
      },
      lookupCoordinator: ({ coordinator }) => {
        if (coordinator !== null) this.#lookup(coordinator.type, coordinator.key);
      },
      fatalError: (request, error) => {
        request.result.fail(error);
        this.transitionToFatalError(error);
      },
      abortableError: (request, error) => {
        request.result.fail(error);
        this.transitionToAbortableError(error);
      },
      abortableErrorWithBump: (request, error) => {
        request.result.fail(error);
        this.transitionToAbortableOrFatalError(error, error);
      },
      onCoordinatorFound: (type, node) => {
        this.#coordinators.set(type, node);
      },
      onInitialized: (producer, isEpochBump) => {
        this.machine.setProducer(producer);
        this.machine.transitionTo('READY', 'sender');
        if (isEpochBump) this.sequences.reset();
      },
      hasPartitionsInTransaction: () => this.#partitions.hasAdded,
      onAddPartitionsResponse: (partitions, isAdded) => {
        this.#partitions.completePending(partitions, isAdded);
        if (isAdded) this.#transactionStarted = true;
      },
      onOffsetsAdded: (next) => {
        this.#requests.enqueue(next);
        this.#transactionStarted = true;
      },
      onTransactionEnded: (producer) => {
        if (producer !== undefined) {
          this.machine.setProducer(producer);
          this.sequences.reset();
        }
        this.#resetTransaction();
      },
    };
  }

  #ensureTransactional(): void {
    if (this.isTransactional) return;
    throw new IllegalStateError('Transactional method invoked on a non-transactional producer.');
  }

  #enqueueInit(producerToBump: ProducerIdAndEpoch | undefined): TransactionalRequestResult {
    const request = createInitProducerIdRequest(
      this.#control,
      this.#options.transactionTimeoutMs,
      producerToBump,
    );
    this.#requests.enqueue(request);
    return request.result;
  }

  #enqueueEnd(isCommit: boolean): TransactionalRequestResult {
    if (this.#partitions.hasNew) this.#enqueueAddPartitions();
    const endRequest = createEndTxnRequest(this.#control, this.producer, { isCommit, isV2: this.#isV2 });
    // Update the protocol only after building EndTxn: a transaction must end under the protocol it started with.
    this.updateTransactionVersion(false);
    this.#requests.enqueue(endRequest);
    return this.#isEpochBumpRequired ? this.#enqueueInit(this.producer) : endRequest.result;
  }

  #enqueueAddPartitions(): void {
    const partitions = this.#partitions.markPending();
    this.#requests.enqueue(createAddPartitionsRequest(this.#control, this.producer, partitions));
  }

  #lookup(type: CoordinatorType, key: string): void {
    this.#coordinators.delete(type);
    this.#requests.enqueue(createFindCoordinatorRequest(this.#control, type, key));
  }

  /**
   * In an error state, fails the request and returns true. FindCoordinator is exempt in ABORTABLE_ERROR, because the
   * abort needs it.
   */
  #maybeTerminateRequest(request: TransactionalRequest): boolean {
    const { error } = this.machine;
    if (!this.machine.hasError || error === undefined) return false;
    if (this.machine.hasAbortableError && request.api === 'FindCoordinator') return false;
    request.result.fail(error);
    return true;
  }

  #resetTransaction(): void {
    this.machine.transitionTo(this.#isEpochBumpRequired ? 'INITIALIZING' : 'READY', 'sender');
    this.#isEpochBumpRequired = false;
    this.#transactionStarted = false;
    this.#partitions.clear();
  }
}
