/** Partition assignments of consumer group members, with and without assignment epochs. */

import { toHashMapOrder } from '#core/base/java-hash.ts';
import { javaUuidHash } from '#core/protocol/uuid.ts';

/** Partitions by topic ID (base64url). Topics without assigned partitions are omitted. */
export type Assignment = ReadonlyMap<string, ReadonlySet<number>>;

/** Topic ID → partition → member epoch at which the partition was assigned (KIP-1251). */
export type EpochAssignment = ReadonlyMap<string, ReadonlyMap<number, number>>;

/** The partitions of one topic, in the form used by requests and records. */
export interface TopicPartitions {
  readonly topicId: string;
  readonly partitions: readonly number[];
}

export const EMPTY_ASSIGNMENT: Assignment = new Map();
export const EMPTY_EPOCH_ASSIGNMENT: EpochAssignment = new Map();

/** Returns true if both assignments contain the same partitions. */
export function assignmentsEqual(a: Assignment, b: Assignment): boolean {
  return (
    a.size === b.size &&
    [...a].every(
      ([topicId, partitions]) => partitions.symmetricDifference(b.get(topicId) ?? new Set()).size === 0,
    )
  );
}

/** Returns true if both assignments contain the same partitions with the same assignment epochs. */
export function epochAssignmentsEqual(a: EpochAssignment, b: EpochAssignment): boolean {
  return (
    a.size === b.size && [...a].every(([topicId, epochs]) => partitionEpochsEqual(epochs, b.get(topicId)))
  );
}

function partitionEpochsEqual(
  a: ReadonlyMap<number, number>,
  b: ReadonlyMap<number, number> | undefined,
): boolean {
  return (
    b !== undefined && a.size === b.size && [...a].every(([partition, epoch]) => b.get(partition) === epoch)
  );
}

/** Returns the assignment with `epoch` attached to every partition. */
export function withEpoch(assignment: Assignment, epoch: number): EpochAssignment {
  return new Map(
    [...assignment].map(([topicId, partitions]) => [
      topicId,
      new Map([...partitions].map((partition) => [partition, epoch])),
    ]),
  );
}

/** Returns the assignment with every assignment epoch replaced by `epoch`. */
export function resetEpochs(assignment: EpochAssignment, epoch: number): EpochAssignment {
  return withEpoch(withoutEpochs(assignment), epoch);
}

/** Returns the assignment without its assignment epochs. */
export function withoutEpochs(assignment: EpochAssignment): Assignment {
  return new Map([...assignment].map(([topicId, epochs]) => [topicId, new Set(epochs.keys())]));
}

/** Converts an assignment to record form, preserving the assignor's order. */
export function toTopicPartitions(assignment: Assignment): TopicPartitions[] {
  return [...assignment].map(([topicId, partitions]) => ({ topicId, partitions: [...partitions] }));
}

/** Lists topics and partitions in Java HashMap order, to match Kafka's responses and records. */
export function toOrderedPartitionEpochs(
  assignment: EpochAssignment,
): (TopicPartitions & { readonly epochs: readonly number[] })[] {
  return toHashMapOrder([...assignment], ([topicId]) => javaUuidHash(topicId)).map(([topicId, epochs]) => {
    const entries = toHashMapOrder([...epochs], ([partition]) => partition);
    return {
      topicId,
      partitions: entries.map(([partition]) => partition),
      epochs: entries.map(([, epoch]) => epoch),
    };
  });
}

/** Returns true if `assignment` contains all owned partitions. Returns false if `owned` is null (not reported). */
export function isSubset(owned: readonly TopicPartitions[] | null, assignment: EpochAssignment): boolean {
  return (
    owned?.every(({ topicId, partitions }) => {
      const assigned = assignment.get(topicId);
      return assigned !== undefined && partitions.every((partition) => assigned.has(partition));
    }) ?? false
  );
}
