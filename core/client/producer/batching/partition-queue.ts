import { assert } from '#core/base/assert.ts';
import type { ProducerBatch } from './producer-batch.ts';
import { compareSequences } from './producer-batch.ts';

/** The queued batches of one partition, oldest first. Only the last batch accepts appends. */
export class PartitionQueue {
  readonly topic: string;
  readonly partition: number;
  /** `topic-partition`. */
  readonly key: string;
  #batches: ProducerBatch[] = [];

  constructor({ topic, partition, key }: { topic: string; partition: number; key: string }) {
    this.topic = topic;
    this.partition = partition;
    this.key = key;
  }

  get length(): number {
    return this.#batches.length;
  }
  get first(): ProducerBatch | undefined {
    return this.#batches[0];
  }
  get last(): ProducerBatch | undefined {
    // Called for every record; indexing is faster than `at()`.
    return this.#batches[this.#batches.length - 1];
  }
  /** True if the queue is empty or its last batch is full. */
  get isEveryBatchFull(): boolean {
    return this.last?.isFull ?? true;
  }

  push(batch: ProducerBatch): void {
    this.#batches.push(batch);
  }
  shift(): void {
    this.#batches.shift();
  }
  remove(batch: ProducerBatch): void {
    const index = this.#batches.indexOf(batch);
    if (index >= 0) this.#batches.splice(index, 1);
  }

  /** Re-enqueues a batch at the front for a retry. */
  unshift(batch: ProducerBatch): void {
    this.#batches.unshift(batch);
  }

  /** Re-enqueues a batch in sequence order, ahead of batches that have no sequence yet. */
  insertInSequence(batch: ProducerBatch): void {
    assert(batch.hasSequence, 'a retried batch must have a sequence number');
    const index = this.#batches.findIndex(
      (other) => !other.hasSequence || compareSequences(other, batch) >= 0,
    );
    this.#batches.splice(index < 0 ? this.#batches.length : index, 0, batch);
  }
}
