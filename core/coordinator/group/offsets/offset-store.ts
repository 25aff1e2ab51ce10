import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { OffsetEntry } from '../group-records.ts';

/** An offset entry with the offset of its record in __consumer_offsets. */
interface StoredOffset extends TopicPartition {
  readonly entry: OffsetEntry;
  readonly recordOffset: number;
}

/** An offset that belongs to a producer's open transaction. */
export interface PendingOffset extends StoredOffset {
  readonly producerId: number;
}

type Offsets = Map<string, StoredOffset>;

/**
 * The committed and pending transactional offsets of one __consumer_offsets partition.
 *
 * A transactional offset becomes visible at the COMMIT marker, unless the committed offset was written later in
 * __consumer_offsets. Commit timestamps are not compared.
 * @see Kafka's `OffsetMetadataManager`
 */
export class OffsetStore {
  readonly #committed = new Map<string, Offsets>();
  /** Producer id → group → partition. */
  readonly #pending = new Map<number, Map<string, Offsets>>();

  get(group: string, topicPartition: TopicPartition): OffsetEntry | undefined {
    return this.#committed.get(group)?.get(partitionName(topicPartition))?.entry;
  }

  /** Yields the group's committed offsets, in order of first commit. */
  *all(group: string): Generator<TopicPartition & { readonly entry: OffsetEntry }> {
    yield* this.#committed.get(group)?.values() ?? [];
  }

  /** Yields the group's pending transactional offsets. A partition can appear more than once. */
  *allPending(group: string): Generator<PendingOffset> {
    for (const [producerId, groups] of this.#pending) {
      for (const stored of groups.get(group)?.values() ?? []) yield { ...stored, producerId };
    }
  }

  /** Returns true if an open transaction has a pending offset for the partition. */
  isPending(group: string, topicPartition: TopicPartition): boolean {
    const name = partitionName(topicPartition);
    for (const groups of this.#pending.values()) if (groups.get(group)?.has(name) === true) return true;
    return false;
  }

  /** Stores a non-transactional commit. */
  commit(group: string, topicPartition: TopicPartition, entry: OffsetEntry, recordOffset: number): void {
    this.#put(group, {
      topic: topicPartition.topic,
      partition: topicPartition.partition,
      entry,
      recordOffset,
    });
  }

  /** Stores a transactional commit, which is invisible until the COMMIT marker. */
  addPendingCommit(
    producerId: number,
    group: string,
    topicPartition: TopicPartition,
    entry: OffsetEntry,
    recordOffset: number,
  ): void {
    const groups = this.#pending.getOrInsertComputed(producerId, () => new Map<string, Offsets>());
    const offsets = groups.getOrInsertComputed(group, () => new Map());
    offsets.set(partitionName(topicPartition), {
      topic: topicPartition.topic,
      partition: topicPartition.partition,
      entry,
      recordOffset,
    });
  }

  /** Applies a tombstone: removes the committed offset and any pending ones. */
  delete(group: string, topicPartition: TopicPartition): void {
    const name = partitionName(topicPartition);
    const offsets = this.#committed.get(group);
    offsets?.delete(name);
    if (offsets?.size === 0) this.#committed.delete(group);
    for (const groups of this.#pending.values()) groups.get(group)?.delete(name);
  }

  /** Commits or discards the producer's pending offsets. */
  endTransaction(producerId: number, isCommit: boolean): void {
    const groups = this.#pending.get(producerId);
    this.#pending.delete(producerId);
    if (groups === undefined || !isCommit) return;
    for (const [group, offsets] of groups) {
      for (const stored of offsets.values()) {
        const existing = this.#committed.get(group)?.get(partitionName(stored));
        if (existing === undefined || existing.recordOffset < stored.recordOffset) this.#put(group, stored);
      }
    }
  }

  #put(group: string, stored: StoredOffset): void {
    this.#committed.getOrInsertComputed(group, () => new Map()).set(partitionName(stored), stored);
  }
}
