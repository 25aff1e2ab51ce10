import { hashSetCopyCapacity, javaUuidHash, toHashMapOrder } from '#core/base/java-hash.ts';
import type { Assignment } from '../assignment.ts';
import type { GroupSpec } from './assignor.ts';
import type { MutableAssignment } from './mutable-assignment.ts';
import {
  assign,
  copyAssignment,
  orderTopicIds,
  toHashSetOrder,
  toRecordOrder,
} from './mutable-assignment.ts';

interface UnassignedPartition {
  readonly topicId: string;
  readonly partition: number;
}

/**
 * Implements the `uniform` assignor for members with identical subscriptions. Members retain partitions up to their
 * quota; the rest go to members below quota.
 * @see Kafka's `UniformHomogeneousAssignmentBuilder`
 */
export function assignUniformHomogeneous(input: GroupSpec): ReadonlyMap<string, Assignment> {
  const subscribed = input.members[0]?.subscribedTopicIds ?? [];
  return subscribed.length === 0 ? new Map() : new HomogeneousAssignmentBuilder(input, subscribed).build();
}

class HomogeneousAssignmentBuilder {
  readonly #input: GroupSpec;
  readonly #topicIds: readonly string[];
  readonly #targets = new Map<string, MutableAssignment>();
  readonly #unassigned: UnassignedPartition[] = [];
  /** Members below quota, with the number of partitions they can still receive. */
  readonly #unfilled: { readonly memberId: string; readonly remainingQuota: number }[] = [];
  readonly #quota: number;
  /** Number of members still to receive one partition above the quota. */
  #extra: number;

  constructor(input: GroupSpec, subscribed: readonly string[]) {
    this.#input = input;
    this.#topicIds = toHashMapOrder(subscribed, javaUuidHash, hashSetCopyCapacity(subscribed.length));
    let total = 0;
    for (const topicId of this.#topicIds) {
      const count = input.partitionCount(topicId);
      total += count;
      for (let partition = 0; partition < count; partition++) {
        if (!input.isAssigned(topicId, partition)) this.#unassigned.push({ topicId, partition });
      }
    }
    this.#quota = Math.floor(total / input.members.length);
    this.#extra = total % input.members.length;
  }

  build(): ReadonlyMap<string, Assignment> {
    this.#maybeRevokePartitions();
    let next = 0;
    for (const { memberId, remainingQuota } of this.#unfilled) {
      const target = this.#targets.get(memberId) as MutableAssignment;
      for (const { topicId, partition } of this.#unassigned.slice(next, next + remainingQuota))
        assign(target, topicId, partition);
      next += remainingQuota;
    }
    return new Map([...this.#targets].map(([memberId, target]) => [memberId, toRecordOrder(target)]));
  }

  /** Trims each assignment to the quota. Extra partitions preferably stay with members that already have one. */
  #maybeRevokePartitions(): void {
    this.#input.members.forEach(({ memberId, target }, index) => {
      let getsExtra = this.#extra > 0;
      let remainingQuota = this.#retainUpToQuota(memberId, target, this.#quota + (getsExtra ? 1 : 0));
      const canDeferExtra = this.#input.members.length - index > this.#extra;
      if (remainingQuota > 0 && getsExtra && canDeferExtra) {
        remainingQuota--;
        getsExtra = false;
      }
      if (remainingQuota > 0) this.#unfilled.push({ memberId, remainingQuota });
      if (getsExtra) this.#extra--;
    });
  }

  /** Retains up to `quota` of the member's partitions and revokes the rest. Returns the remaining quota. */
  #retainUpToQuota(memberId: string, target: Assignment, quota: number): number {
    const kept = copyAssignment(target);
    let remainingQuota = quota;
    for (const topicId of orderTopicIds(target)) {
      if (!this.#topicIds.includes(topicId)) {
        kept.delete(topicId);
        continue;
      }
      for (const partition of toHashSetOrder(target.get(topicId) ?? new Set())) {
        if (remainingQuota > 0) {
          remainingQuota--;
          continue;
        }
        kept.get(topicId)?.delete(partition);
        this.#unassigned.push({ topicId, partition });
      }
      if (kept.get(topicId)?.size === 0) kept.delete(topicId);
    }
    this.#targets.set(memberId, kept);
    return remainingQuota;
  }
}
