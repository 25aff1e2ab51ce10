import { andThen, type MaybePromise } from '#core/base/maybe-promise.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { ERRORS, type ErrorName } from '#core/protocol/errors.ts';
import type { TransactionMetadata } from './transaction-metadata.ts';
import type { TransactionShard } from './transaction-shard.ts';

/**
 * The markers to write for one transaction.
 * @see Kafka's `WriteTxnMarkersRequest.TxnMarkerEntry`
 */
export interface TransactionMarkers {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly commit: boolean;
  readonly coordinatorEpoch: number;
  /**
   * From transaction version 2, the partition leader requires the marker's epoch to be greater than the producer's
   * current epoch.
   */
  readonly transactionVersion: number;
  readonly partitions: readonly TopicPartition[];
}

/** Delivers transaction markers to partition leaders. Implemented by the broker. */
export interface MarkerChannel {
  /**
   * Returns the node ID of the partition's leader, −1 while it has none, or undefined if the partition was deleted and
   * needs no marker. Confusing the last two would complete a transaction that is still open there (KAFKA-20734).
   */
  findLeader(partition: TopicPartition): number | undefined;
  /** Writes one control batch to each partition and waits for its replication. Returns one error per partition. */
  send(leader: number, markers: TransactionMarkers): MaybePromise<readonly ErrorName[]>;
}

const RETRY_BACKOFF_INITIAL_MS = 20;
const RETRY_BACKOFF_MAX_MS = 1000;

type MarkerAction = 'done' | 'retry' | 'stop';

/** Returns the action to take for a partition's marker write result. */
function classifyMarkerError(error: ErrorName): MarkerAction {
  switch (error) {
    case 'NONE':
    case 'UNSUPPORTED_FOR_MESSAGE_FORMAT':
    case 'UNSUPPORTED_VERSION':
      return 'done';
    case 'UNKNOWN_TOPIC_OR_PARTITION':
    case 'NOT_LEADER_OR_FOLLOWER':
    case 'NOT_ENOUGH_REPLICAS':
    case 'NOT_ENOUGH_REPLICAS_AFTER_APPEND':
    case 'REQUEST_TIMED_OUT':
    case 'KAFKA_STORAGE_ERROR':
    case 'NETWORK_EXCEPTION':
      return 'retry';
    default:
      return 'stop';
  }
}

/** Dependencies of `MarkerSender`. */
export interface MarkerSenderInit {
  readonly bus: EventBus;
  readonly markers: MarkerChannel;
  /** Returns the delay between the EndTxn response and the first marker. */
  delayMs(): number;
  /** Waits until the shard's records are replicated. Returns NONE or the reason why the wait ended early. */
  awaitCommit(shard: TransactionShard): MaybePromise<ErrorName>;
  /** Appends the Complete* record after all markers are written. Returns NONE or the append error. */
  complete(shard: TransactionShard, transactionalId: string): ErrorName;
}

/** A transaction whose markers are being written. */
interface PreparedTransaction {
  readonly shard: TransactionShard;
  readonly metadata: TransactionMetadata;
  /** The pending transition, whose identity distinguishes this transaction from later ones with the same ID. */
  readonly completion: TransactionMetadata;
}

/**
 * Writes the markers of a prepared transaction and completes it when every partition has one.
 *
 * Markers are sent only after the Prepare* record is replicated, because the next coordinator could otherwise choose the
 * opposite outcome (INV-07). They follow the EndTxn response, so read_committed consumers see a commit slightly later.
 * Each leader's markers proceed independently, so a slow broker delays only its own partitions. If a write fails:
 *
 *   no leader             retry with exponential backoff
 *   retriable error       retry with exponential backoff
 *   unsupported format    treat the partition as done
 *   any other error       stay in Prepare* until the __transaction_state partition is reloaded
 *
 * @see Kafka's `TransactionMarkerChannelManager`, `TransactionMarkerRequestCompletionHandler`
 */
export class MarkerSender {
  readonly #init: MarkerSenderInit;

  constructor(init: MarkerSenderInit) {
    this.#init = init;
  }

  /**
   * Schedules the markers of a transaction that was just prepared or loaded. Completes it immediately if it has no
   * partitions.
   */
  send(shard: TransactionShard, transactionalId: string): void {
    const entry = shard.get(transactionalId);
    if (entry?.completion === undefined) return;
    const transaction = { shard, metadata: entry.metadata, completion: entry.completion };
    // Complete* follows Prepare* in the same log, so it need not wait for replication.
    if (entry.metadata.partitions.length === 0) this.#complete(transaction, 0);
    else this.#awaitPrepareRecord(transaction, 0);
  }

  #awaitPrepareRecord(transaction: PreparedTransaction, attempt: number): void {
    void andThen(this.#init.awaitCommit(transaction.shard), (error) => {
      if (error === 'NONE') {
        schedule(transaction, 'markers', this.#init.delayMs(), () =>
          this.#sendToLeaders(transaction, transaction.metadata.partitions, 0),
        );
      } else {
        schedule(transaction, 'prepare', backoffMs(attempt), () =>
          this.#awaitPrepareRecord(transaction, attempt + 1),
        );
      }
    });
  }

  #sendToLeaders(transaction: PreparedTransaction, all: readonly TopicPartition[], attempt: number): void {
    const { markers } = this.#init;
    const { shard, metadata } = transaction;
    for (const [leader, partitions] of Map.groupBy(all, (partition) => markers.findLeader(partition))) {
      if (leader === undefined) this.#markDone(transaction, partitions);
      else if (leader < 0) this.#retry(transaction, partitions, attempt);
      else {
        const result = markers.send(leader, {
          producerId: metadata.producerId,
          producerEpoch: metadata.producerEpoch,
          commit: metadata.state === 'PrepareCommit',
          coordinatorEpoch: shard.coordinatorEpoch,
          transactionVersion: metadata.clientTransactionVersion,
          partitions,
        });
        void andThen(result, (errors) => {
          if (!isPending(transaction)) return;
          this.#publishRejections(metadata.transactionalId, partitions, errors);
          const actions = errors.map(classifyMarkerError);
          const select = (action: MarkerAction) => partitions.filter((_, index) => actions[index] === action);
          this.#retry(transaction, select('retry'), attempt);
          this.#markDone(transaction, select('done'));
        });
      }
    }
  }

  #retry(transaction: PreparedTransaction, partitions: readonly TopicPartition[], attempt: number): void {
    // A partition is in at most one pending retry, so its name is a unique timer name.
    const [first] = partitions;
    if (first === undefined) return;
    schedule(transaction, `retry:${partitionName(first)}`, backoffMs(attempt), () =>
      this.#sendToLeaders(transaction, partitions, attempt + 1),
    );
  }

  #markDone(transaction: PreparedTransaction, partitions: readonly TopicPartition[]): void {
    const { shard, metadata } = transaction;
    const done = new Set(partitions);
    const partitionsAwaitingMarker = shard
      .get(metadata.transactionalId)
      ?.partitionsAwaitingMarker?.filter((partition) => !done.has(partition));
    shard.updateInMemory(metadata.transactionalId, { partitionsAwaitingMarker });
    if (partitionsAwaitingMarker?.length === 0) this.#complete(transaction, 0);
  }

  #complete(transaction: PreparedTransaction, attempt: number): void {
    const { shard, metadata } = transaction;
    const error = this.#init.complete(shard, metadata.transactionalId);
    if (error === 'NONE') return;
    // A storage error is NOT_COORDINATOR. Kafka then moves the partition, but here this coordinator keeps it.
    if (error === 'COORDINATOR_NOT_AVAILABLE' || error === 'NOT_COORDINATOR') {
      schedule(transaction, 'complete', backoffMs(attempt), () => this.#complete(transaction, attempt + 1));
      return;
    }
    // Abandon the pending transition. The transaction stays in its Prepare* state.
    shard.updateInMemory(metadata.transactionalId, { completion: undefined });
  }

  #publishRejections(
    transactionalId: string,
    partitions: readonly TopicPartition[],
    errors: readonly ErrorName[],
  ): void {
    if (!this.#init.bus.isObserved) return;
    errors.forEach((error, index) => {
      const topicPartition = partitions[index];
      if (error === 'NONE' || topicPartition === undefined) return;
      this.#init.bus.publish('txn.markerRefused', {
        transactionalId,
        topic: topicPartition.topic,
        partition: topicPartition.partition,
        errorCode: ERRORS[error].code,
        fate: classifyMarkerError(error),
      });
    });
  }
}

/** Returns false once the transaction has completed or its shard was unloaded. */
function isPending({ shard, metadata, completion }: PreparedTransaction): boolean {
  return shard.get(metadata.transactionalId)?.completion === completion;
}

/** Schedules the next step of a pending transaction. Unloading the shard cancels it. */
function schedule(transaction: PreparedTransaction, step: string, delayMs: number, task: () => void): void {
  if (isPending(transaction))
    transaction.shard.timer.schedule(`${step} ${transaction.metadata.transactionalId}`, delayMs, task);
}

function backoffMs(attempt: number): number {
  return Math.min(RETRY_BACKOFF_INITIAL_MS * 2 ** attempt, RETRY_BACKOFF_MAX_MS);
}
