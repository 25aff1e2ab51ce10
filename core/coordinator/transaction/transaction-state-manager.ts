import type { Clock } from '#core/base/clock.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { ERRORS, type ErrorName } from '#core/protocol/errors.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import type { CoordinatorLog } from '../runtime/coordinator-log.ts';
import { CoordinatorRuntime } from '../runtime/coordinator-runtime.ts';
import { decideEpochFence, prepareFenceProducerEpoch } from './end-transaction.ts';
import { type MarkerChannel, MarkerSender } from './marker-sender.ts';
import type { ProducerIdManager } from './producer-id-manager.ts';
import {
  EPOCH_MAX,
  prepareComplete,
  supportsEpochBump,
  type TransactionDecision,
} from './transaction-metadata.ts';
import { canBeStored, getTransactionLogValueVersion, type TransactionRecord } from './transaction-record.ts';
import type { TxnProducerIdentity } from './transaction-requests.ts';
import { getPendingPartitions, type TransactionEntry, TransactionShard } from './transaction-shard.ts';
import { isPrepared, type TransactionState } from './transaction-state.ts';

/** The cause of a state transition, as reported in `txn.stateChanged` events. */
export type TransactionCause =
  | 'initProducerId'
  | 'addPartitions'
  | 'endTxn'
  | 'timeout'
  | 'fence'
  | 'admin'
  | 'markersWritten'
  | 'expired'
  | 'loaded';

/** The cause of a state transition, with the number of the request that asked for it, if any. */
export interface TransitionOrigin<C extends TransactionCause = TransactionCause> {
  readonly cause: C;
  readonly frame?: number | undefined;
}

/** The request details included in a rejection event. */
export interface TxnRequestInfo extends TxnProducerIdentity {
  readonly api: string;
}

export interface TransactionStateManagerInit {
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly log: CoordinatorLog;
  readonly markers: MarkerChannel;
  readonly producerIds: ProducerIdManager;
  /** Maximum time that a response waits for the high watermark. */
  readonly commitTimeoutMs: number;
  /** Returns the cluster's transaction version. */
  transactionVersion(): number;
  markerDelayMs(): number;
}

/** The result of a write operation, with the transactional ID's resulting entry. */
export interface TransitionResult {
  readonly error: ErrorName;
  /** Undefined if the shard was unavailable or the append failed. */
  readonly decision?: TransactionDecision;
  readonly entry: TransactionEntry | undefined;
}

/**
 * Applies transaction state transitions: appends and replays the record, then publishes an event. Once a Prepare*
 * record is replicated, it sends the markers and appends Complete*.
 * @see Kafka's `TransactionStateManager.appendTransactionToLog` and its callbacks in `TransactionCoordinator`
 */
export class TransactionStateManager {
  readonly #init: TransactionStateManagerInit;
  readonly #markers: MarkerSender;
  readonly runtime: CoordinatorRuntime<TransactionRecord, TransactionShard>;

  constructor(init: TransactionStateManagerInit) {
    this.#init = init;
    this.runtime = new CoordinatorRuntime({
      clock: init.clock,
      bus: init.bus,
      log: init.log,
      topic: TRANSACTION_STATE,
      baseSequence: NONE,
      commitTimeoutMs: init.commitTimeoutMs,
      createShard: (context) =>
        new TransactionShard({ ...context, clock: init.clock, onLoaded: (shard) => this.#onLoaded(shard) }),
    });
    this.#markers = new MarkerSender({
      bus: init.bus,
      markers: init.markers,
      delayMs: init.markerDelayMs,
      awaitCommit: (shard) => this.runtime.awaitCommit(shard.partition),
      complete: (shard, transactionalId) => this.#complete(shard, transactionalId),
    });
  }

  /** Calls `decide` with the ID's current entry and applies the decision in one write operation. */
  run(
    partition: number,
    transactionalId: string,
    origin: TransitionOrigin,
    decide: (entry: TransactionEntry | undefined) => TransactionDecision,
  ): TransitionResult {
    const version = getTransactionLogValueVersion(this.#init.transactionVersion());
    const outcome = this.runtime.write(partition, (shard) => {
      const before = shard.get(transactionalId);
      const decision = validateRecordVersion(decide(before), version);
      const records =
        decision.kind === 'write' ? [{ transactionalId, metadata: decision.next, version }] : [];
      return { records, response: { shard, before, decision } };
    });
    if (outcome.error !== 'NONE') return { error: outcome.error, entry: undefined };
    const { shard, before, decision } = outcome.response;
    if (decision.kind === 'reject') return { error: decision.error, decision, entry: before };
    if (decision.kind === 'write') this.#onWritten(shard, before, transactionalId, origin);
    return { error: 'NONE', decision, entry: shard.get(transactionalId) };
  }

  /** Aborts an open transaction with a bumped epoch. `shouldFence` is evaluated inside the write operation. */
  fence(
    partition: number,
    transactionalId: string,
    origin: TransitionOrigin<'fence' | 'timeout' | 'admin'>,
    shouldFence: (entry: TransactionEntry) => boolean = () => true,
  ): ErrorName {
    const transactionVersion = this.#init.transactionVersion();
    const result = this.run(partition, transactionalId, origin, (entry) => {
      if (entry === undefined || !shouldFence(entry)) return { kind: 'accept' };
      const nowMs = this.#init.clock.nowMs();
      const allocate = (): number | undefined => this.#init.producerIds.next();
      return decideEpochFence({ entry, transactionVersion, nowMs, allocate });
    });
    if (result.error !== 'NONE' && result.decision === undefined && !supportsEpochBump(transactionVersion)) {
      this.#recordFailedFence(partition, transactionalId);
    }
    return result.error;
  }

  /** Writes tombstones for the transactional IDs in one batch. */
  writeTombstones(shard: TransactionShard, transactionalIds: readonly string[]): ErrorName {
    const outcome = this.runtime.write(shard.partition, (current) => {
      const entries = transactionalIds.flatMap((id) => current.get(id) ?? []);
      const records = entries.map(({ metadata }) => ({
        transactionalId: metadata.transactionalId,
        metadata: null,
        version: 0,
      }));
      return { records, response: entries };
    });
    if (outcome.error !== 'NONE') return outcome.error;
    outcome.response.forEach((entry, index) => {
      const offset = outcome.baseOffset + index;
      this.#publishStateChange(shard, { ...entry, offset }, entry.metadata.state, 'Dead', {
        cause: 'expired',
      });
    });
    return 'NONE';
  }

  /** Publishes the event for a rejected request. */
  publishRejection(requestInfo: TxnRequestInfo, error: ErrorName, entry: TransactionEntry | undefined): void {
    if (!this.#init.bus.isObserved) return;
    this.#init.bus.publish('txn.refused', {
      ...requestInfo,
      currentProducerId: entry?.metadata.producerId ?? NONE,
      currentEpoch: entry?.metadata.producerEpoch ?? NONE,
      state: entry?.metadata.state ?? '',
      errorCode: ERRORS[error].code,
    });
  }

  #onWritten(
    shard: TransactionShard,
    before: TransactionEntry | undefined,
    transactionalId: string,
    origin: TransitionOrigin,
  ): void {
    const entry = shard.get(transactionalId);
    if (entry === undefined) return;
    this.#publishStateChange(shard, entry, before?.metadata.state ?? 'Empty', entry.metadata.state, origin);
    if (isPrepared(entry.metadata.state)) this.#startCompletion(shard, entry);
  }

  #startCompletion(shard: TransactionShard, { metadata }: TransactionEntry): void {
    shard.updateInMemory(metadata.transactionalId, {
      completion: prepareComplete(metadata, this.#init.clock.nowMs()),
      partitionsAwaitingMarker: metadata.partitions,
      hasFailedEpochFence: false,
    });
    this.#markers.send(shard, metadata.transactionalId);
  }

  #complete(shard: TransactionShard, transactionalId: string): ErrorName {
    return this.run(shard.partition, transactionalId, { cause: 'markersWritten' }, (entry) =>
      entry?.completion === undefined ? { kind: 'accept' } : { kind: 'write', next: entry.completion },
    ).error;
  }

  #recordFailedFence(partition: number, transactionalId: string): void {
    this.runtime.read(partition, (shard) => {
      const entry = shard.get(transactionalId);
      if (entry === undefined) return;
      const { metadata, hasFailedEpochFence } = entry;
      const skipBump = hasFailedEpochFence || metadata.producerEpoch === EPOCH_MAX;
      shard.updateInMemory(transactionalId, {
        metadata: prepareFenceProducerEpoch(metadata, skipBump ? 0 : 1),
        hasFailedEpochFence: true,
      });
    });
  }

  #onLoaded(shard: TransactionShard): void {
    for (const entry of [...shard.entries()]) {
      const { state } = entry.metadata;
      this.#publishStateChange(shard, entry, state, state, { cause: 'loaded' });
      if (isPrepared(state)) this.#startCompletion(shard, entry);
    }
  }

  #publishStateChange(
    shard: TransactionShard,
    entry: TransactionEntry,
    from: TransactionState,
    to: TransactionState,
    origin: TransitionOrigin,
  ): void {
    if (!this.#init.bus.isObserved) return;
    const { metadata, offset } = entry;
    this.#init.bus.publish('txn.stateChanged', {
      transactionalId: metadata.transactionalId,
      producerId: metadata.producerId,
      producerEpoch: metadata.producerEpoch,
      from,
      to,
      ...origin,
      timeoutMs: metadata.timeoutMs,
      startedAtMs: metadata.startedAtMs,
      partitions: getPendingPartitions(entry).map(partitionName),
      logPartition: shard.partition,
      logOffset: offset,
      lastUpdateMs: metadata.lastUpdateMs,
      coordinatorEpoch: shard.coordinatorEpoch,
      clientTransactionVersion: metadata.clientTransactionVersion,
    });
  }
}

/** Rejects a transition that the cluster's record version cannot represent. */
function validateRecordVersion(decision: TransactionDecision, version: number): TransactionDecision {
  return decision.kind === 'write' && !canBeStored(decision.next, version)
    ? { kind: 'reject', error: 'UNSUPPORTED_VERSION' }
    : decision;
}
