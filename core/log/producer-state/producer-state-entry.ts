import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import { subtractSequence } from '#core/protocol/records/sequence.ts';

/** Batches cached per producer for duplicate detection. Matches the in-flight limit of an idempotent producer. */
export const NUM_BATCHES_TO_RETAIN = 5;

/** The cached metadata of an appended batch. */
export interface BatchMetadata {
  readonly lastSequence: number;
  readonly lastOffset: number;
  /** Last offset − first offset. */
  readonly offsetDelta: number;
  /** The batch's max timestamp. */
  readonly timestamp: number;
}

/**
 * The state of one producer ID in a partition.
 * @see Kafka's `ProducerStateEntry`, `BatchMetadata`
 */
export class ProducerStateEntry {
  readonly producerId: number;
  /** −1 until the producer's first append. */
  producerEpoch: number = NONE;
  /** Coordinator epoch of the latest marker, or −1 if none. */
  coordinatorEpoch: number = NONE;
  /** Max timestamp of the latest batch or marker. */
  lastTimestamp: number = NONE;
  /** First offset of the open transaction; −1 when none is open. */
  currentTxnFirstOffset: number = NONE;
  /** The newest batches of this epoch, oldest first. */
  readonly batches: BatchMetadata[] = [];

  constructor(producerId: number) {
    this.producerId = producerId;
  }

  get newestBatch(): BatchMetadata | undefined {
    return this.batches[this.batches.length - 1];
  }

  /** −1 when no batch of this epoch is known. */
  get lastSequence(): number {
    return this.newestBatch?.lastSequence ?? NONE;
  }

  /** Returns the cached batch with the same epoch and sequence range as `batch`, if any. */
  findDuplicate(batch: RecordBatch): BatchMetadata | undefined {
    if (batch.producerEpoch !== this.producerEpoch) return undefined;
    const first = batch.baseSequence;
    const last = batch.lastSequence;
    for (const cached of this.batches) {
      if (
        cached.lastSequence === last &&
        subtractSequence(cached.lastSequence, cached.offsetDelta) === first
      ) {
        return cached;
      }
    }
    return undefined;
  }

  /** Records an appended data batch. A new epoch clears the cached batches. */
  addBatch(batch: RecordBatch): void {
    this.#setEpoch(batch.producerEpoch);
    if (this.batches.length === NUM_BATCHES_TO_RETAIN) this.batches.shift();
    this.batches.push({
      lastSequence: batch.lastSequence,
      lastOffset: batch.lastOffset,
      offsetDelta: batch.lastOffsetDelta,
      timestamp: batch.maxTimestamp,
    });
    this.lastTimestamp = batch.maxTimestamp;
  }

  /** Records an appended marker, which ends the open transaction. */
  endTransaction(marker: RecordBatch, coordinatorEpoch: number): void {
    this.#setEpoch(marker.producerEpoch);
    this.coordinatorEpoch = coordinatorEpoch;
    // A marker is the only record in its batch, so the max timestamp is its own even if a delete horizon is set.
    this.lastTimestamp = marker.maxTimestamp;
    this.currentTxnFirstOffset = NONE;
  }

  #setEpoch(epoch: number): void {
    if (epoch === this.producerEpoch) return;
    this.producerEpoch = epoch;
    this.batches.length = 0;
  }
}
