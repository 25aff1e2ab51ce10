import { type Cancel, type Clock, repeat } from '#core/base/clock.ts';
import { coordinatorPartition } from '#core/base/java-hash.ts';
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { Scope } from '#core/base/scope.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import type { CoordinatorLog } from '../runtime/coordinator-log.ts';
import type { ErrorResponseBuilder } from '../runtime/coordinator-runtime.ts';
import { decideAddPartitions, verifyPartitionsInTransaction } from './add-to-transaction.ts';
import { decideEndTxn } from './end-transaction.ts';
import { decideInitProducerId, parseInitRequest, validateInitRequest } from './init-producer-id.ts';
import {
  describeEntry,
  type ListedTransactions,
  listTransactions,
  type TransactionDescription,
  type TransactionFilter,
} from './list-transactions.ts';
import type { MarkerChannel } from './marker-sender.ts';
import { type ProducerIdAllocator, ProducerIdManager } from './producer-id-manager.ts';
import { isExpired, isTimedOut, splitIntoTombstoneBatches } from './timeouts.ts';
import {
  prepareComplete,
  supportsEpochBump,
  type TransactionDecision,
  type TransactionMetadata,
} from './transaction-metadata.ts';
import type {
  AddPartitionsRequest,
  EndTransactionRequest,
  InitProducerIdRequest,
  ProducerIdResult,
  TransactionConfig,
  TxnProducerIdentity,
} from './transaction-requests.ts';
import type { TransactionEntry } from './transaction-shard.ts';
import {
  TransactionStateManager,
  type TransitionOrigin,
  type TransitionResult,
  type TxnRequestInfo,
} from './transaction-state-manager.ts';

export interface TransactionCoordinatorInit {
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly config: TransactionConfig;
  readonly log: CoordinatorLog;
  readonly markers: MarkerChannel;
  readonly producerIds: ProducerIdAllocator;
  /** Returns the partition count of __transaction_state, or the configured count if the topic does not exist yet. */
  partitionCount(): number;
  /** Returns the cluster's finalized `transaction.version`, which can change at run time. */
  transactionVersion(): number;
  /** Returns the delay between the EndTxn response and its markers. Defaults to 0. */
  markerDelayMs?(): number;
}

/**
 * Manages the producer ID, epoch, partitions and transaction state of each transactional ID.
 *
 * Requests are handled synchronously against the latest state, and the broker's handlers pass each response through
 * `whenCommitted` or `whenDescribable`. Methods return the errors of the latest API versions; the handlers map
 * PRODUCER_FENCED to INVALID_PRODUCER_EPOCH for older ones.
 * @see Kafka's `TransactionCoordinator`
 */
export class TransactionCoordinator {
  readonly #init: TransactionCoordinatorInit;
  readonly #producerIds: ProducerIdManager;
  readonly #stateManager: TransactionStateManager;
  #background = new Scope();

  constructor(init: TransactionCoordinatorInit) {
    this.#init = init;
    this.#producerIds = new ProducerIdManager(init.producerIds);
    this.#stateManager = new TransactionStateManager({
      clock: init.clock,
      bus: init.bus,
      log: init.log,
      markers: init.markers,
      producerIds: this.#producerIds,
      commitTimeoutMs: init.config['request.timeout.ms'],
      transactionVersion: () => init.transactionVersion(),
      markerDelayMs: () => init.markerDelayMs?.() ?? 0,
    });
  }

  /** Starts serving requests and schedules the checks for timed-out transactions and expired transactional IDs. */
  start(): void {
    const { clock, config } = this.#init;
    this.#stateManager.runtime.start();
    this.#background = new Scope();
    const schedulePeriodic = (
      key: keyof TransactionConfig & `${string}interval.ms`,
      task: () => void,
    ): Cancel => repeat(clock, config[key], task);
    this.#background.add(
      schedulePeriodic('transaction.abort.timed.out.transaction.cleanup.interval.ms', () =>
        this.abortTimedOutTransactions(),
      ),
    );
    this.#background.add(
      schedulePeriodic('transaction.remove.expired.transaction.cleanup.interval.ms', () =>
        this.removeExpiredTransactionalIds(),
      ),
    );
  }

  /** Stops the coordinator. The next coordinator writes the pending markers. */
  close(): void {
    this.#background.close();
    this.#stateManager.runtime.close();
  }

  /** Returns the __transaction_state partition that owns a transactional ID. */
  partitionFor(transactionalId: string): number {
    return coordinatorPartition(transactionalId, this.#init.partitionCount());
  }

  /** Loads a __transaction_state partition that this broker now leads. Settles when loading ends. */
  onElection(partition: number, epoch: number): Promise<void> {
    return this.#stateManager.runtime.onElection(partition, epoch);
  }

  onResignation(partition: number): void {
    this.#stateManager.runtime.onResignation(partition);
  }

  /** Returns a response once the transactional ID's state is replicated. See `CoordinatorRuntime.whenCommitted`. */
  whenCommitted<A>(
    transactionalId: string,
    response: A,
    toErrorResponse: ErrorResponseBuilder<A>,
  ): MaybePromise<A> {
    return this.#stateManager.runtime.whenCommitted(
      this.partitionFor(transactionalId),
      response,
      toErrorResponse,
    );
  }

  /** Holds the description of one transactional ID, or of all if null. See `CoordinatorRuntime.whenDescribable`. */
  whenDescribable<A>(
    transactionalId: string | null,
    response: A,
    toErrorResponse: ErrorResponseBuilder<A>,
  ): MaybePromise<A> {
    const { runtime } = this.#stateManager;
    const partitions = transactionalId === null ? runtime.partitions() : [this.partitionFor(transactionalId)];
    return runtime.whenDescribable(partitions, response, toErrorResponse);
  }

  initProducerId(request: InitProducerIdRequest): ProducerIdResult {
    const { transactionalId, producerId, producerEpoch, frame } = request;
    // Kafka's request layer first rejects a producer ID without an epoch, or an epoch without a producer ID.
    if ((producerId === NONE) !== (producerEpoch === NONE)) return errorResponse('INVALID_REQUEST');
    if (transactionalId === null) {
      const newProducerId = this.#producerIds.next();
      return newProducerId === undefined
        ? errorResponse('COORDINATOR_LOAD_IN_PROGRESS')
        : { error: 'NONE', producerId: newProducerId, producerEpoch: 0 };
    }
    const requestInfo = { transactionalId, api: 'InitProducerId', producerId, producerEpoch, frame };
    const validationError = validateInitRequest(transactionalId, request, this.#init.config);
    if (validationError !== 'NONE') return this.#reject(requestInfo, validationError, undefined);
    const partition = this.partitionFor(transactionalId);
    let mustFence = false;
    const origin = { cause: 'initProducerId', frame } as const;
    const result = this.#stateManager.run(partition, transactionalId, origin, (entry) => {
      const nowMs = this.#init.clock.nowMs();
      const allocate = (): number | undefined => this.#producerIds.next();
      const decision = decideInitProducerId({
        transactionalId,
        entry,
        ...parseInitRequest(request),
        nowMs,
        allocate,
      });
      mustFence = decision.kind === 'fence';
      return decision.kind === 'fence' ? { kind: 'accept' } : decision;
    });
    if (!mustFence) return this.#buildResponse(requestInfo, result, result.entry?.metadata);
    const error = this.#stateManager.fence(partition, transactionalId, { cause: 'fence', frame });
    return this.#reject(requestInfo, error === 'NONE' ? 'CONCURRENT_TRANSACTIONS' : error, result.entry);
  }

  /** Adds partitions; opens the transaction when none is open. */
  addPartitions(request: AddPartitionsRequest): ErrorName {
    const { transactionalId, producerId, producerEpoch, partitions, clientTransactionVersion, frame } =
      request;
    const requestInfo = {
      transactionalId,
      api: request.api ?? 'AddPartitionsToTxn',
      producerId,
      producerEpoch,
      frame,
    };
    if (transactionalId === '') return this.#reject(requestInfo, 'INVALID_REQUEST', undefined).error;
    const nowMs = this.#init.clock.nowMs();
    const result = this.#run(transactionalId, { cause: 'addPartitions', frame }, (entry) =>
      decideAddPartitions({ entry, producerId, producerEpoch, partitions, clientTransactionVersion, nowMs }),
    );
    return this.#buildResponse(requestInfo, result, undefined).error;
  }

  /**
   * Checks that each partition is in the producer's open transaction. Returns one error per partition and changes no
   * state.
   */
  verifyPartitions(
    request: TxnProducerIdentity & { readonly partitions: readonly TopicPartition[] },
  ): readonly ErrorName[] {
    const { transactionalId, partitions } = request;
    if (transactionalId === '') return partitions.map(() => 'INVALID_REQUEST');
    const outcome = this.#stateManager.runtime.read(this.partitionFor(transactionalId), (shard) =>
      shard.get(transactionalId),
    );
    if (outcome.error !== 'NONE') return partitions.map(() => outcome.error);
    const errors = verifyPartitionsInTransaction(outcome.response, request, partitions);
    const firstError = errors.find((error) => error !== 'NONE');
    if (firstError !== undefined) {
      const { producerId, producerEpoch, frame } = request;
      const requestInfo = { transactionalId, api: 'AddPartitionsToTxn', producerId, producerEpoch, frame };
      this.#stateManager.publishRejection(requestInfo, firstError, outcome.response);
    }
    return errors;
  }

  /** Commits or aborts a transaction. Under transaction version 2, the response has the next producer ID and epoch. */
  endTransaction(request: EndTransactionRequest): ProducerIdResult {
    const { transactionalId, producerId, producerEpoch, transactionVersion, frame } = request;
    const requestInfo = { transactionalId, api: 'EndTxn', producerId, producerEpoch, frame };
    if (transactionalId === '') return this.#reject(requestInfo, 'INVALID_REQUEST', undefined);
    const nowMs = this.#init.clock.nowMs();
    const allocate = (): number | undefined => this.#producerIds.next();
    const result = this.#run(transactionalId, { cause: 'endTxn', frame }, (entry) =>
      decideEndTxn({ entry, nowMs, allocate, ...request }),
    );
    const { decision, entry } = result;
    const next = decision?.kind === 'write' ? prepareComplete(decision.next, nowMs) : entry?.metadata;
    return this.#buildResponse(requestInfo, result, supportsEpochBump(transactionVersion) ? next : undefined);
  }

  /** Handles ListTransactions. */
  list(filter: TransactionFilter): ListedTransactions {
    const { runtime } = this.#stateManager;
    const error = !runtime.isStarted
      ? 'COORDINATOR_NOT_AVAILABLE'
      : runtime.isLoading
        ? 'COORDINATOR_LOAD_IN_PROGRESS'
        : 'NONE';
    if (error !== 'NONE') return { error, unknownStates: [], transactions: [] };
    return listTransactions(runtime.shards(), filter, this.#init.clock.nowMs());
  }

  /** Handles DescribeTransactions for one transactional ID. */
  describe(transactionalId: string): {
    readonly error: ErrorName;
    readonly transaction: TransactionDescription | undefined;
  } {
    if (this.#stateManager.runtime.isStarted && transactionalId === '') {
      return { error: 'INVALID_REQUEST', transaction: undefined };
    }
    const outcome = this.#stateManager.runtime.read(this.partitionFor(transactionalId), (shard) => {
      const entry = shard.get(transactionalId);
      return entry === undefined ? undefined : describeEntry(shard, entry);
    });
    if (outcome.error !== 'NONE') return { error: outcome.error, transaction: undefined };
    const error = outcome.response === undefined ? 'TRANSACTIONAL_ID_NOT_FOUND' : 'NONE';
    return { error, transaction: outcome.response };
  }

  /** Describes every transactional ID in the loaded partitions. */
  transactions(): readonly TransactionDescription[] {
    return [...this.#stateManager.runtime.shards()].flatMap((shard) =>
      [...shard.entries()].map((entry) => describeEntry(shard, entry)),
    );
  }

  /** Returns the transactional ID that uses or used a producer ID, or undefined if no loaded partition records it. */
  findTransactionalId(producerId: number): string | undefined {
    for (const shard of this.#stateManager.runtime.shards()) {
      const transactionalId = shard.findTransactionalId(producerId);
      if (transactionalId !== undefined) return transactionalId;
    }
    return undefined;
  }

  /** Aborts timed-out transactions and fences their producers. Runs periodically. */
  abortTimedOutTransactions(): void {
    const nowMs = this.#init.clock.nowMs();
    for (const shard of [...this.#stateManager.runtime.shards()]) {
      for (const entry of [...shard.entries()].filter((candidate) => isTimedOut(shard, candidate, nowMs))) {
        const { transactionalId } = entry.metadata;
        this.#stateManager.fence(shard.partition, transactionalId, { cause: 'timeout' }, (current) =>
          isTimedOut(shard, current, nowMs),
        );
      }
    }
  }

  /** Writes tombstones for IDs that have been idle for `transactional.id.expiration.ms`. Runs periodically. */
  removeExpiredTransactionalIds(): void {
    const nowMs = this.#init.clock.nowMs();
    const limits = { nowMs, expirationMs: this.#init.config['transactional.id.expiration.ms'] };
    for (const shard of [...this.#stateManager.runtime.shards()]) {
      const ids = [...shard.entries()]
        .filter((entry) => isExpired(entry, limits))
        .map(({ metadata }) => metadata.transactionalId);
      for (const batch of splitIntoTombstoneBatches(ids)) this.#stateManager.writeTombstones(shard, batch);
    }
  }

  /**
   * Aborts one open transaction now, with the same epoch bump and markers as `abortTimedOutTransactions`. Does nothing
   * if none is open. Kafka has no equivalent; it lets the lab skip a timeout without moving the clock that other
   * transactions and retention use.
   */
  abortNow(transactionalId: string, cause: 'timeout' | 'admin'): ErrorName {
    return this.#stateManager.fence(
      this.partitionFor(transactionalId),
      transactionalId,
      { cause },
      ({ metadata, completion }) => metadata.state === 'Ongoing' && completion === undefined,
    );
  }

  /** Expires one transactional ID now. Returns CONCURRENT_TRANSACTIONS while its transaction is open or completing. */
  expireNow(transactionalId: string): ErrorName {
    const outcome = this.#stateManager.runtime.read(this.partitionFor(transactionalId), (shard) => shard);
    if (outcome.error !== 'NONE') return outcome.error;
    const entry = outcome.response.get(transactionalId);
    if (entry === undefined) return 'NONE';
    if (!isExpired(entry, { nowMs: Infinity, expirationMs: 0 })) return 'CONCURRENT_TRANSACTIONS';
    return this.#stateManager.writeTombstones(outcome.response, [transactionalId]);
  }

  #run(
    transactionalId: string,
    origin: TransitionOrigin<'addPartitions' | 'endTxn'>,
    decide: (entry: TransactionEntry | undefined) => TransactionDecision,
  ): TransitionResult {
    return this.#stateManager.run(this.partitionFor(transactionalId), transactionalId, origin, decide);
  }

  /** Builds a response. `producer` supplies the client's next producer ID and epoch, for APIs that return them. */
  #buildResponse(
    requestInfo: TxnRequestInfo,
    { error, entry }: TransitionResult,
    producer: TransactionMetadata | undefined,
  ): ProducerIdResult {
    if (error !== 'NONE') return this.#reject(requestInfo, error, entry);
    return {
      error: 'NONE',
      producerId: producer?.producerId ?? NONE,
      producerEpoch: producer?.producerEpoch ?? NONE,
    };
  }

  #reject(
    requestInfo: TxnRequestInfo,
    error: ErrorName,
    entry: TransactionEntry | undefined,
  ): ProducerIdResult {
    this.#stateManager.publishRejection(requestInfo, error, entry);
    return errorResponse(error);
  }
}

function errorResponse(error: ErrorName): ProducerIdResult {
  return { error, producerId: NONE, producerEpoch: NONE };
}
