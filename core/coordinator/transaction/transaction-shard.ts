import type { Clock } from '#core/base/clock.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { CoordinatorShard, EncodedRecord, ReplayContext } from '../runtime/coordinator-shard.ts';
import type { CoordinatorTimer } from '../runtime/coordinator-timer.ts';
import type { TransactionMetadata } from './transaction-metadata.ts';
import type { TransactionRecord } from './transaction-record.ts';
import { decodeTransactionRecord, encodeTransactionRecord } from './transaction-record.ts';

/** Maximum number of producer ID mappings per shard. The oldest are evicted first. */
const PRODUCER_ID_MAPPINGS_MAX = 20_000;
/** The wall clock counts as set back only if it has fallen behind the monotonic clock by more than this. */
const CLOCK_TOLERANCE_MS = 1000;

/** The persisted and in-memory state of one transactional ID. */
export interface TransactionEntry {
  readonly metadata: TransactionMetadata;
  /**
   * The transition to apply once all markers are written. While it is set, most requests fail with
   * CONCURRENT_TRANSACTIONS.
   */
  readonly completion: TransactionMetadata | undefined;
  /** Partitions whose marker is not written yet; undefined unless the transaction is prepared. In memory only. */
  readonly partitionsAwaitingMarker: readonly TopicPartition[] | undefined;
  /** True if the epoch was bumped to fence a producer but the append failed. A retry must not bump it again. */
  readonly hasFailedEpochFence: boolean;
  /** Offset of the ID's latest record. */
  readonly offset: number;
}

/** Returns the partitions of the transaction that have no marker yet. */
export function getPendingPartitions({
  metadata,
  partitionsAwaitingMarker,
}: TransactionEntry): readonly TopicPartition[] {
  return partitionsAwaitingMarker ?? metadata.partitions;
}

/** Constructor arguments of `TransactionShard`. */
export interface TransactionShardInit {
  readonly clock: Clock;
  readonly partition: number;
  readonly coordinatorEpoch: number;
  readonly timer: CoordinatorTimer;
  onLoaded(shard: TransactionShard): void;
}

/**
 * The transactional IDs of one __transaction_state partition.
 *
 * Only `replay` changes persisted state. Each entry also has in-memory state: the pending Complete* transition, the
 * partitions that still need a marker, and a failed epoch fence.
 * @see Kafka's `TransactionStateManager`, `TxnMetadataCacheEntry`
 */
export class TransactionShard implements CoordinatorShard<TransactionRecord> {
  readonly partition: number;
  /** Leader epoch of the partition, which is written in markers. */
  readonly coordinatorEpoch: number;
  /** Schedules marker writes and retries. */
  readonly timer: CoordinatorTimer;
  readonly #entries = new Map<string, TransactionEntry>();
  /**
   * Producer ID → transactional ID, from replayed records. Used only to identify the producer of a batch for
   * inspection.
   */
  readonly #transactionalIdsByProducerId = new Map<number, string>();
  /** The monotonic time at which each Ongoing transaction began or was loaded. */
  readonly #openedAtMs = new Map<string, number>();
  readonly #init: TransactionShardInit;

  constructor(init: TransactionShardInit) {
    this.partition = init.partition;
    this.coordinatorEpoch = init.coordinatorEpoch;
    this.timer = init.timer;
    this.#init = init;
  }

  get(transactionalId: string): TransactionEntry | undefined {
    return this.#entries.get(transactionalId);
  }

  /** Returns all entries in insertion order. */
  entries(): IterableIterator<TransactionEntry> {
    return this.#entries.values();
  }

  /**
   * Returns the transactional ID that uses or used a producer ID. Mappings compacted away before loading are not found.
   */
  findTransactionalId(producerId: number): string | undefined {
    return this.#transactionalIdsByProducerId.get(producerId);
  }

  /**
   * Returns a transaction's start time. If the wall clock was set back after that, the result is moved back by the same
   * amount, so that the transaction still times out.
   */
  getStartedAtMs({ metadata }: TransactionEntry): number {
    const openedAtMs = this.#openedAtMs.get(metadata.transactionalId);
    if (openedAtMs === undefined) return metadata.startedAtMs;
    const { clock } = this.#init;
    const latestMs = Math.round(clock.nowMs() - (clock.monotonicMs() - openedAtMs));
    return metadata.startedAtMs > latestMs + CLOCK_TOLERANCE_MS ? latestMs : metadata.startedAtMs;
  }

  /** Updates an entry without writing a record. Returns undefined if the ID is unknown. */
  updateInMemory(
    transactionalId: string,
    change: Partial<Omit<TransactionEntry, 'offset'>>,
  ): TransactionEntry | undefined {
    const entry = this.#entries.get(transactionalId);
    if (entry === undefined) return undefined;
    const changed = { ...entry, ...change };
    this.#entries.set(transactionalId, changed);
    return changed;
  }

  encode(record: TransactionRecord): EncodedRecord {
    return encodeTransactionRecord(record);
  }

  decode(key: Buffer, value: Buffer | null): TransactionRecord | undefined {
    return decodeTransactionRecord(key, value);
  }

  replay({ transactionalId, metadata }: TransactionRecord, { offset }: ReplayContext): void {
    if (metadata?.state !== 'Ongoing') this.#openedAtMs.delete(transactionalId);
    else if (!this.#openedAtMs.has(transactionalId))
      this.#openedAtMs.set(transactionalId, this.#init.clock.monotonicMs());
    if (metadata === null) {
      this.#entries.delete(transactionalId);
      return;
    }
    this.#indexProducerId(metadata.previousProducerId, transactionalId);
    this.#indexProducerId(metadata.producerId, transactionalId);
    const before = this.#entries.get(transactionalId);
    this.#entries.set(transactionalId, {
      metadata,
      completion: undefined,
      partitionsAwaitingMarker: undefined,
      hasFailedEpochFence: before?.hasFailedEpochFence ?? false,
      offset,
    });
  }

  onLoaded(): void {
    this.#init.onLoaded(this);
  }

  onUnloaded(): void {
    this.#entries.clear();
    this.#openedAtMs.clear();
    this.#transactionalIdsByProducerId.clear();
  }

  #indexProducerId(producerId: number, transactionalId: string): void {
    if (producerId < 0 || this.#transactionalIdsByProducerId.get(producerId) === transactionalId) return;
    this.#transactionalIdsByProducerId.set(producerId, transactionalId);
    const [oldest] = this.#transactionalIdsByProducerId.keys();
    if (this.#transactionalIdsByProducerId.size > PRODUCER_ID_MAPPINGS_MAX && oldest !== undefined)
      this.#transactionalIdsByProducerId.delete(oldest);
  }
}
