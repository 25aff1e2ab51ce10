import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { IllegalStateError, KafkaError } from '#core/protocol/kafka-error.ts';
import { ClientError } from '../../client-error.ts';
import type { ProducerStateNotice } from '../../client-observer.ts';
import type { FinalizedFeatures } from '../../network/api-versions.ts';
import type { Node } from '../../network/cluster.ts';
import type { ConsumerGroupMetadata, PartitionOffset } from '../../offsets.ts';
import type { ProducerIdAndEpoch } from '../producer.ts';
import {
  createAddOffsetsRequest,
  createAddPartitionsRequest,
  createEndTxnRequest,
  createFindCoordinatorRequest,
  createInitProducerIdRequest,
  createTxnOffsetCommitRequest,
} from './transaction-requests.ts';
import { TransactionStateMachine, type TransitionInitiator } from './transaction-state.ts';
import {
  type CoordinatorType,
  FATAL_PRODUCE_ERRORS,
  type TransactionalRequest,
  type TransactionalRequestResult,
  type TransactionControl,
} from './transactional-request.ts';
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
export class TransactionManager implements TransactionControl {
  readonly transactionalId: string | null;
  readonly machine: TransactionStateMachine;
  readonly sequences = new TxnPartitionMap();
  isEpochBumpRequired = false;
  readonly #options: TransactionManagerOptions;
  /** Sorted by priority, and FIFO within each priority. */
  readonly #requests: TransactionalRequest[] = [];
  /** An init, commit or abort whose result the application has not yet received, such as after a timeout. */
  #pendingTransition: { readonly operation: string; readonly result: TransactionalRequestResult } | undefined;
  /**
   * The partitions of the transaction, keyed by `topic-partition`. Under TV1 a partition moves from new to pending
   * (awaiting AddPartitionsToTxn) to added, and only then can its batches be sent. Under TV2 it is added immediately.
   */
  readonly #newPartitions = new Map<string, TopicPartition>();
  readonly #pendingPartitions = new Map<string, TopicPartition>();
  readonly #addedPartitions = new Set<string>();
  readonly #coordinators = new Map<CoordinatorType, Node>();
  #canBumpEpoch = false;
  #transactionStarted = false;
  #featuresEpoch = -1;
  #isV2 = false;

  constructor(options: TransactionManagerOptions) {
    this.#options = options;
    this.transactionalId = options.transactionalId;
    this.machine = new TransactionStateMachine(options.transactionalId, options.onStateChange);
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
  get isAborting(): boolean {
    return this.machine.state === 'ABORTING_TRANSACTION';
  }
  get timedOutOperation(): string | undefined {
    return this.#pendingTransition?.result.awaitsRetry ? this.#pendingTransition.operation : undefined;
  }
  get hasPendingRequests(): boolean {
    return this.#requests.length > 0;
  }
  coordinator(type: CoordinatorType): Node | undefined {
    return this.#coordinators.get(type);
  }

  // The methods below are called on behalf of the application, and only if the producer is transactional.

  initializeTransactions(): TransactionalRequestResult {
    return this.#resumeOrBegin('initTransactions', () => {
      this.machine.failIfInError();
      this.machine.transitionTo('INITIALIZING', 'application');
      return this.#enqueueInit(undefined);
    });
  }

  beginTransaction(): void {
    this.#throwIfPending('beginTransaction');
    this.machine.failIfInError();
    this.machine.transitionTo('IN_TRANSACTION', 'application');
  }

  beginCommit(): TransactionalRequestResult {
    return this.#resumeOrBegin('commitTransaction', () => {
      this.machine.failIfInError();
      this.machine.transitionTo('COMMITTING_TRANSACTION', 'application');
      return this.#enqueueEnd(true);
    });
  }

  beginAbort(): TransactionalRequestResult {
    return this.#resumeOrBegin('abortTransaction', () => {
      if (!this.machine.hasAbortableError) this.machine.failIfInError();
      this.machine.transitionTo('ABORTING_TRANSACTION', 'application');
      this.#newPartitions.clear();
      return this.#enqueueEnd(false);
    });
  }

  sendOffsets(offsets: readonly PartitionOffset[], group: ConsumerGroupMetadata): TransactionalRequestResult {
    this.#throwIfPending('sendOffsetsToTransaction');
    this.machine.failIfInError();
    const { state } = this.machine;
    if (state !== 'IN_TRANSACTION') {
      throw new IllegalStateError(
        `Cannot send offsets if a transaction is not in progress (currentState= ${state})`,
      );
    }
    if (this.#isV2) this.#transactionStarted = true;
    const request = this.#isV2
      ? createTxnOffsetCommitRequest(this, this.producer, { offsets, group, isV2: true })
      : createAddOffsetsRequest(this, this.producer, { offsets, group });
    this.#enqueue(request);
    return request.result;
  }

  /** Throws if the current state does not allow sends. `partition` is -1 if not yet chosen. */
  ensureSendAllowed(topic: string, partition: number): void {
    this.machine.failIfInError();
    this.#throwIfPending('send');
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
    if (this.#isV2) this.#transactionStarted = true;
    if (this.#addedPartitions.has(key)) return false;
    if (this.#isV2) this.#addedPartitions.add(key);
    else if (this.#pendingPartitions.has(key) || this.#newPartitions.has(key)) return false;
    else this.#newPartitions.set(key, partition);
    return true;
  }

  /** Selects TV1 or TV2 from the cluster's finalized `transaction.version`. */
  updateTransactionVersion(isInitializing: boolean): void {
    const { features } = this.#options;
    if (this.#featuresEpoch >= features.epoch) return;
    this.#featuresEpoch = features.epoch;
    const wasV2 = this.#isV2;
    this.#isV2 = features.level('transaction.version') >= 2;
    // Bump the epoch when upgrading to TV2, to fence requests from the last TV1 transaction.
    if (!isInitializing && !wasV2 && this.#isV2) this.isEpochBumpRequired = true;
  }

  // The methods below are called by the sender and the accumulator.

  /** True when batches of the partition may be drained. */
  isSendAllowed(key: string): boolean {
    if (this.machine.hasFatalError) return false;
    return !this.isTransactional || this.#addedPartitions.has(key);
  }

  /** Dequeues the next request to send. EndTxn is held until all batches have completed. */
  nextRequest(hasIncompleteBatches: boolean): TransactionalRequest | undefined {
    if (this.#newPartitions.size > 0) this.#enqueueAddPartitions();
    const next = this.#requests[0];
    if (next === undefined || (next.api === 'EndTxn' && hasIncompleteBatches)) return undefined;
    this.#requests.shift();
    if (this.#maybeTerminateRequest(next)) return undefined;
    if (next.api !== 'EndTxn' || this.#transactionStarted) return next;
    // Nothing was added to the transaction, so complete it locally without sending EndTxn.
    next.result.done();
    if (!this.machine.hasFatalError) this.#resetTransaction();
    return this.#requests.shift();
  }

  /** Re-enqueues a request that could not be sent. If `hasFailed`, the retry backoff applies. */
  reenqueue(request: TransactionalRequest, hasFailed = true): void {
    if (hasFailed) request.isRetry = true;
    this.#enqueue(request);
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
    if (this.#needsClientEpochBump && !this.machine.isCompleting) this.isEpochBumpRequired = true;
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
    if (this.#needsClientEpochBump) this.isEpochBumpRequired = true;
    this.transitionToAbortableError(error);
  }

  transitionToAbortableError(error: Error, initiator: TransitionInitiator = 'sender'): void {
    // Ignore the error if the transaction is already aborting.
    if (!this.isAborting) this.machine.transitionTo('ABORTABLE_ERROR', initiator, error);
  }

  transitionToFatalError(error: Error): void {
    this.machine.transitionTo('FATAL_ERROR', 'sender', error);
    this.#failRequests(error);
    this.#pendingTransition?.result.fail(error);
  }

  /** Returns to UNINITIALIZED after an authorization error, so that `initTransactions()` can be retried. */
  transitionToUninitialized(error: Error): void {
    this.#failRequests(new ClientError('AuthenticationException', error.message, { cause: error }));
    this.machine.transitionTo('UNINITIALIZED', 'sender');
    this.#pendingTransition?.result.fail(error);
  }

  /** Fails all queued requests and the pending operation on a forced close. */
  close(): void {
    const error = new ClientError('KafkaException', 'The producer closed forcefully');
    this.#failRequests(error);
    this.#pendingTransition?.result.fail(error);
  }

  /** True if epoch bumps are supported and must be requested by the client. Under TV2, every EndTxn bumps the epoch. */
  get #needsClientEpochBump(): boolean {
    return this.#canBumpEpoch && !this.#isV2;
  }

  // The methods below are called by the response handlers.

  /** Clears the request's cached coordinator and enqueues FindCoordinator. */
  lookupCoordinator({ coordinator }: TransactionalRequest): void {
    if (coordinator === null) return;
    this.#coordinators.delete(coordinator.type);
    this.#enqueue(createFindCoordinatorRequest(this, coordinator.type, coordinator.key));
  }

  fatalError(request: TransactionalRequest, error: Error): void {
    request.result.fail(error);
    this.transitionToFatalError(error);
  }

  abortableError(request: TransactionalRequest, error: Error): void {
    request.result.fail(error);
    this.transitionToAbortableError(error);
  }

  abortableErrorWithBump(request: TransactionalRequest, error: Error): void {
    request.result.fail(error);
    this.transitionToAbortableOrFatalError(error, error);
  }

  onCoordinatorFound(type: CoordinatorType, node: Node): void {
    this.#coordinators.set(type, node);
  }

  onInitialized(producer: ProducerIdAndEpoch, isEpochBump: boolean): void {
    this.machine.setProducer(producer);
    this.machine.transitionTo('READY', 'sender');
    if (isEpochBump) this.sequences.reset();
  }

  hasPartitionsInTransaction(): boolean {
    return this.#addedPartitions.size > 0;
  }

  onAddPartitionsResponse(partitions: readonly TopicPartition[], isAdded: boolean): void {
    for (const key of partitions.map(partitionName)) {
      this.#pendingPartitions.delete(key);
      if (isAdded) this.#addedPartitions.add(key);
    }
    if (isAdded) this.#transactionStarted = true;
  }

  onOffsetsAdded(next: TransactionalRequest): void {
    this.#enqueue(next);
    this.#transactionStarted = true;
  }

  onTransactionEnded(producer: ProducerIdAndEpoch | undefined): void {
    if (producer !== undefined) {
      this.machine.setProducer(producer);
      this.sequences.reset();
    }
    this.#resetTransaction();
  }

  #enqueue(request: TransactionalRequest): void {
    const index = this.#requests.findIndex(({ priority }) => priority > request.priority);
    this.#requests.splice(index < 0 ? this.#requests.length : index, 0, request);
  }

  #failRequests(error: Error): void {
    for (const request of this.#requests.splice(0)) request.result.fail(error);
  }

  /**
   * Returns the pending result if the application is retrying `operation`, otherwise starts the operation.
   * @throws {IllegalStateError} If a different operation is pending.
   * @see Kafka's `TransactionManager.handleCachedTransactionRequestResult`
   */
  #resumeOrBegin(operation: string, begin: () => TransactionalRequestResult): TransactionalRequestResult {
    const pending = this.#pendingTransition;
    if (pending?.operation === operation && !pending.result.isAcknowledged) return pending.result;
    this.#throwIfPending(operation);
    const result = begin();
    this.#pendingTransition = { operation, result };
    return result;
  }

  #throwIfPending(operation: string): void {
    if (this.#pendingTransition?.result.isAcknowledged === true) this.#pendingTransition = undefined;
    if (this.#pendingTransition === undefined) return;
    throw new IllegalStateError(
      `Cannot attempt operation \`${operation}\` because the previous call to \`${this.#pendingTransition.operation}\` timed out and must be retried`,
    );
  }

  #enqueueInit(producerToBump: ProducerIdAndEpoch | undefined): TransactionalRequestResult {
    const request = createInitProducerIdRequest(this, this.#options.transactionTimeoutMs, producerToBump);
    this.#enqueue(request);
    return request.result;
  }

  #enqueueEnd(isCommit: boolean): TransactionalRequestResult {
    if (this.#newPartitions.size > 0) this.#enqueueAddPartitions();
    const endRequest = createEndTxnRequest(this, this.producer, { isCommit, isV2: this.#isV2 });
    // Update the protocol only after building EndTxn: a transaction must end under the protocol it started with.
    this.updateTransactionVersion(false);
    this.#enqueue(endRequest);
    return this.isEpochBumpRequired ? this.#enqueueInit(this.producer) : endRequest.result;
  }

  #enqueueAddPartitions(): void {
    for (const [key, partition] of this.#newPartitions) this.#pendingPartitions.set(key, partition);
    this.#newPartitions.clear();
    const partitions = [...this.#pendingPartitions.values()];
    this.#enqueue(createAddPartitionsRequest(this, this.producer, partitions));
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
    this.machine.transitionTo(this.isEpochBumpRequired ? 'INITIALIZING' : 'READY', 'sender');
    this.isEpochBumpRequired = false;
    this.#transactionStarted = false;
    this.#newPartitions.clear();
    this.#pendingPartitions.clear();
    this.#addedPartitions.clear();
  }
}
