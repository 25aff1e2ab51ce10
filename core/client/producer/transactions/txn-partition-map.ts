import { assert } from '#core/base/assert.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import { addSequence } from '#core/protocol/records/sequence.ts';
import type { ProducerBatch } from '../batching/producer-batch.ts';
import { compareSequences } from '../batching/producer-batch.ts';
import type { ProducerIdAndEpoch } from '../producer.ts';

/** The placeholder used until a producer ID is assigned. */
export const NO_PRODUCER_ID: ProducerIdAndEpoch = { producerId: NONE, epoch: NONE };

/** Returns true if both the producer ID and the epoch are equal. */
export function isSameProducer(a: ProducerIdAndEpoch, b: ProducerIdAndEpoch): boolean {
  return a.producerId === b.producerId && a.epoch === b.epoch;
}

function compareBatches(a: ProducerBatch, b: ProducerBatch): number {
  return a.producerId - b.producerId || a.producerEpoch - b.producerEpoch || compareSequences(a, b);
}

interface TxnPartitionEntry {
  /** The producer ID and epoch that the sequence numbers belong to. */
  producer: ProducerIdAndEpoch;
  nextSequence: number;
  lastAckedSequence: number;
  lastAckedOffset: number;
  /** The batches that were drained but have not been acknowledged or failed, in sequence order. */
  inFlight: ProducerBatch[];
}

/**
 * Tracks an idempotent producer's sequence numbers, keyed by `topic-partition`.
 *
 * A batch gets its sequence when drained and counts as in flight until it succeeds or fails permanently. If a batch
 * expires with an unknown result, its partition is unresolved and gets no new sequences.
 * @see Kafka's `TxnPartitionMap`, `TxnPartitionEntry`
 */
export class TxnPartitionMap {
  #partitions = new Map<string, TxnPartitionEntry>();
  /** For each unresolved partition, the sequence after the last expired batch. */
  readonly #unresolved = new Map<string, number>();

  #getOrCreate(partition: string): TxnPartitionEntry {
    return this.#partitions.getOrInsertComputed(partition, () => ({
      producer: NO_PRODUCER_ID,
      nextSequence: 0,
      lastAckedSequence: NONE,
      lastAckedOffset: NONE,
      inFlight: [],
    }));
  }

  nextSequence(partition: string): number {
    return this.#getOrCreate(partition).nextSequence;
  }
  /** Returns the last acknowledged offset, or -1 if there is none. */
  lastAckedOffset(partition: string): number {
    return this.#getOrCreate(partition).lastAckedOffset;
  }
  hasInFlight(partition: string): boolean {
    return this.#getOrCreate(partition).inFlight.length > 0;
  }
  /** Returns the base sequence of the first in-flight batch, or -1 if there is none. */
  firstInFlightSequence(partition: string): number {
    return this.#getOrCreate(partition).inFlight[0]?.baseSequence ?? NONE;
  }
  isStale(partition: string, producer: ProducerIdAndEpoch): boolean {
    return !isSameProducer(this.#getOrCreate(partition).producer, producer);
  }
  /** Returns true if `sequence` directly follows the last acknowledged sequence. */
  isNextSequence(partition: string, sequence: number): boolean {
    return sequence - this.#getOrCreate(partition).lastAckedSequence === 1;
  }

  /** Assigns the partition's next sequence numbers to a batch and marks it in flight. */
  assign(batch: ProducerBatch, producer: ProducerIdAndEpoch, isTransactional: boolean): void {
    const entry = this.#getOrCreate(batch.key);
    // A new epoch restarts at sequence 0, once no batches from the old epoch are in flight.
    if (this.isStale(batch.key, producer) && entry.inFlight.length === 0) {
      this.startAtBeginning(batch.key, producer);
    }
    batch.setProducerState(producer, entry.nextSequence, isTransactional);
    entry.nextSequence = addSequence(entry.nextSequence, batch.recordCount);
    this.addInFlight(batch);
  }

  addInFlight(batch: ProducerBatch): void {
    assert(batch.hasSequence, 'an in-flight batch must have a sequence number');
    const { inFlight } = this.#getOrCreate(batch.key);
    inFlight.push(batch);
    inFlight.sort(compareBatches);
  }

  removeInFlight(batch: ProducerBatch): void {
    const entry = this.#getOrCreate(batch.key);
    entry.inFlight = entry.inFlight.filter((other) => other !== batch);
  }

  /** @param baseOffset -1 if the broker returned no offset. */
  acknowledge(batch: ProducerBatch, baseOffset: number): void {
    const entry = this.#getOrCreate(batch.key);
    entry.lastAckedSequence = Math.max(entry.lastAckedSequence, batch.lastSequence);
    if (baseOffset >= 0) {
      entry.lastAckedOffset = Math.max(entry.lastAckedOffset, baseOffset + batch.recordCount - 1);
    }
    this.removeInFlight(batch);
  }

  /** Restarts the partition at sequence 0 under `producer` and renumbers its in-flight batches. */
  startAtBeginning(partition: string, producer: ProducerIdAndEpoch): void {
    const entry = this.#getOrCreate(partition);
    let sequence = 0;
    for (const batch of entry.inFlight) {
      batch.resetProducerState(producer, sequence);
      sequence += batch.recordCount;
    }
    entry.producer = producer;
    entry.nextSequence = sequence;
    entry.lastAckedSequence = NONE;
  }

  /** Shifts later sequences down to close the gap left by a batch that was definitely not written. */
  closeGap(failed: ProducerBatch): void {
    const entry = this.#partitions.get(failed.key);
    if (entry === undefined) return;
    const count = failed.recordCount;
    assert(entry.nextSequence >= count, `sequences of ${failed.key} must not be negative`);
    entry.nextSequence -= count;
    for (const batch of entry.inFlight) {
      if (batch.baseSequence < failed.baseSequence) continue;
      const producer = { producerId: batch.producerId, epoch: batch.producerEpoch };
      batch.resetProducerState(producer, batch.baseSequence - count);
    }
  }

  remove(partition: string): void {
    this.#partitions.delete(partition);
    this.#unresolved.delete(partition);
  }

  reset(): void {
    this.#partitions = new Map();
    this.#unresolved.clear();
  }

  markUnresolved(batch: ProducerBatch): void {
    const next = batch.lastSequence + 1;
    this.#unresolved.set(batch.key, Math.max(this.#unresolved.get(batch.key) ?? next, next));
  }
  isUnresolved(partition: string): boolean {
    return this.#unresolved.has(partition);
  }
  /** Returns true if `sequence` directly follows the last expired batch. */
  isNextAfterUnresolved(partition: string, sequence: number): boolean {
    return this.#unresolved.get(partition) === sequence;
  }
  resolve(partition: string): void {
    this.#unresolved.delete(partition);
  }
  /**
   * Returns the unresolved partitions with no batches in flight. `isComplete` is true if the last assigned sequence was
   * acknowledged.
   */
  findResolvable(): readonly { readonly partition: string; readonly isComplete: boolean }[] {
    const found: { partition: string; isComplete: boolean }[] = [];
    for (const partition of this.#unresolved.keys()) {
      if (this.hasInFlight(partition)) continue;
      found.push({ partition, isComplete: this.isNextSequence(partition, this.nextSequence(partition)) });
    }
    return found;
  }
}
