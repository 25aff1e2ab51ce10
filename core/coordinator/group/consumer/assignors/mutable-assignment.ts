import { hashSetCopyCapacity, javaUuidHash, toHashMapOrder } from '#core/base/java-hash.ts';
import type { Assignment } from '../assignment.ts';

/** An assignment under construction. */
export type MutableAssignment = Map<string, Set<number>>;

/** Returns a mutable deep copy of an assignment. */
export function copyAssignment(assignment: Assignment): MutableAssignment {
  return new Map([...assignment].map(([topicId, partitions]) => [topicId, new Set(partitions)]));
}

/** Adds a partition to an assignment. */
export function assign(assignment: MutableAssignment, topicId: string, partition: number): void {
  const partitions = assignment.get(topicId);
  if (partitions === undefined) assignment.set(topicId, new Set([partition]));
  else partitions.add(partition);
}

/** Removes a partition from an assignment, and the topic if it has no partitions left. */
export function unassign(assignment: MutableAssignment, topicId: string, partition: number): void {
  const partitions = assignment.get(topicId);
  partitions?.delete(partition);
  if (partitions?.size === 0) assignment.delete(topicId);
}

/** Sorts topics and partitions into Java HashMap order, to match Kafka's records. */
export function toRecordOrder(assignment: MutableAssignment): Assignment {
  return new Map(
    orderTopicIds(assignment).map((topicId) => {
      const partitions = [...(assignment.get(topicId) ?? [])];
      return [topicId, new Set(toHashMapOrder(partitions, (partition) => partition))];
    }),
  );
}

/** Returns the topic IDs of an assignment in Java HashMap order. */
export function orderTopicIds(assignment: Assignment): string[] {
  return toHashMapOrder([...assignment.keys()], javaUuidHash);
}

/** Returns partitions in the order of a Java HashSet loaded from a record. */
export function toHashSetOrder(partitions: ReadonlySet<number>): number[] {
  return toHashMapOrder([...partitions], (partition) => partition, hashSetCopyCapacity(partitions.size));
}
