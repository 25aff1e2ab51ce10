import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { Metadata } from '../../network/metadata.ts';

/** Partitions grouped by topic ID, as in ConsumerGroupHeartbeat. */
export type TopicIdPartitions = readonly {
  readonly topicId: string;
  readonly partitions: readonly number[];
}[];

/**
 * A member's target assignment, or the part of it that has been reconciled.
 * @see Kafka's `AbstractMembershipManager.LocalAssignment`
 */
export interface LocalAssignment {
  /** Incremented when the target changes. Distinguishes two assignments of the same partitions. */
  readonly localEpoch: number;
  readonly topics: TopicIdPartitions;
}

/** Returns a copy sorted by topic ID and partition. */
export function sortAssignment(topics: TopicIdPartitions): TopicIdPartitions {
  return topics
    .map(({ topicId, partitions }) => ({ topicId, partitions: partitions.toSorted((a, b) => a - b) }))
    .sort((a, b) => (a.topicId < b.topicId ? -1 : 1));
}

/** Returns true if two assignments contain the same partitions, in any order. */
export function isSameAssignment(a: TopicIdPartitions, b: TopicIdPartitions): boolean {
  return JSON.stringify(sortAssignment(a)) === JSON.stringify(sortAssignment(b));
}

/**
 * Resolves assigned topic IDs to names. Caches the names, because a topic can disappear from metadata while still
 * assigned.
 */
export class AssignmentResolver {
  readonly #metadata: Metadata;
  #names = new Map<string, string>();

  constructor(metadata: Metadata) {
    this.#metadata = metadata;
  }

  /** Returns the partitions whose topic ID can be resolved. Requests a metadata update if any cannot. */
  resolve(topics: TopicIdPartitions): {
    readonly topics: TopicIdPartitions;
    readonly partitions: readonly TopicPartition[];
  } {
    const names = new Map<string, string>();
    for (const { topicId } of topics) {
      const name = this.#metadata.topicName(topicId) ?? this.#names.get(topicId);
      if (name !== undefined) names.set(topicId, name);
    }
    this.#names = names;
    const resolved = topics.filter(({ topicId }) => names.has(topicId));
    if (resolved.length < topics.length) this.#metadata.requestUpdate();
    return {
      topics: resolved,
      partitions: resolved.flatMap(({ topicId, partitions }) =>
        partitions.map((partition) => ({ topic: names.get(topicId) as string, partition })),
      ),
    };
  }
}
