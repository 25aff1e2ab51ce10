import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';

/**
 * The partitions of the current transaction, keyed by `topic-partition`. Under TV1 a partition moves from new to
 * pending (awaiting AddPartitionsToTxn) to added, and only then can its batches be sent. Under TV2 it is added
 * immediately.
 */
export class TransactionPartitions {
  readonly #new = new Map<string, TopicPartition>();
  readonly #pending = new Map<string, TopicPartition>();
  readonly #added = new Set<string>();

  get hasNew(): boolean {
    return this.#new.size > 0;
  }
  get hasAdded(): boolean {
    return this.#added.size > 0;
  }
  isAdded(key: string): boolean {
    return this.#added.has(key);
  }

  /** Marks a partition as added. Returns false if it already was. */
  add(key: string): boolean {
    if (this.#added.has(key)) return false;
    this.#added.add(key);
    return true;
  }

  /** Queues a partition for AddPartitionsToTxn. Returns false if it is already new, pending or added. */
  enqueue(key: string, { topic, partition }: TopicPartition): boolean {
    if (this.#added.has(key) || this.#pending.has(key) || this.#new.has(key)) return false;
    this.#new.set(key, { topic, partition });
    return true;
  }

  /** Marks the new partitions as pending and returns all pending partitions. */
  markPending(): readonly TopicPartition[] {
    for (const [key, partition] of this.#new) this.#pending.set(key, partition);
    this.#new.clear();
    return [...this.#pending.values()];
  }

  completePending(partitions: readonly TopicPartition[], isAdded: boolean): void {
    for (const key of partitions.map(partitionName)) {
      this.#pending.delete(key);
      if (isAdded) this.#added.add(key);
    }
  }

  clearNew(): void {
    this.#new.clear();
  }

  clear(): void {
    this.#new.clear();
    this.#pending.clear();
    this.#added.clear();
  }
}
