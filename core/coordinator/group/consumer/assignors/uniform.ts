import { requireNonNull } from '#core/base/assert.ts';
import { hashSetCopyCapacity, toHashMapOrder } from '#core/base/java-hash.ts';
import { javaUuidHash, uuidToBytes } from '#core/protocol/uuid.ts';
import type { Assignment } from '../assignment.ts';
import type { GroupSpec } from './assignor.ts';

/** An assignment under construction. */
export type MutableAssignment = Map<string, Set<number>>;

/** Returns a mutable deep copy of an assignment. */
function copyAssignment(assignment: Assignment): MutableAssignment {
  return new Map([...assignment].map(([topicId, partitions]) => [topicId, new Set(partitions)]));
}

/** Adds a partition to an assignment. */
function assign(assignment: MutableAssignment, topicId: string, partition: number): void {
  assignment.getOrInsert(topicId, new Set()).add(partition);
}

/** Removes a partition from an assignment, and the topic if it has no partitions left. */
function unassign(assignment: MutableAssignment, topicId: string, partition: number): void {
  const partitions = assignment.get(topicId);
  partitions?.delete(partition);
  if (partitions?.size === 0) assignment.delete(topicId);
}

/** Sorts topics and partitions into Java HashMap order, to match Kafka's records. */
function toRecordOrder(assignment: MutableAssignment): Assignment {
  return new Map(
    orderTopicIds(assignment).map((topicId) => {
      const partitions = [...(assignment.get(topicId) ?? [])];
      return [topicId, new Set(toHashMapOrder(partitions, (partition) => partition))];
    }),
  );
}

/** Returns the topic IDs of an assignment in Java HashMap order. */
function orderTopicIds(assignment: Assignment): string[] {
  return toHashMapOrder([...assignment.keys()], javaUuidHash);
}

/** Returns partitions in the order of a Java HashSet loaded from a record. */
function toHashSetOrder(partitions: ReadonlySet<number>): number[] {
  return toHashMapOrder([...partitions], (partition) => partition, hashSetCopyCapacity(partitions.size));
}

/**
 * Selects the least and most loaded subscribers of a topic, round-robin among equally loaded members. The caller must
 * change the selected member's assignment size by one.
 * @see Kafka's `UniformHeterogeneousAssignmentBuilder.MemberAssignmentBalancer`
 */
class MemberAssignmentBalancer {
  /** Partition count by member index, maintained by the caller. */
  readonly #sizes: readonly number[];
  #members: number[] = [];
  /** The least loaded members: [0, end), each with `count` partitions. */
  readonly #leastLoaded = { end: 0, count: 0, next: 0 };
  /** The most loaded members: [start, end), each with `count` partitions. Members from `end` on are excluded. */
  readonly #mostLoaded = { start: 0, end: 0, count: 0, next: 0 };

  constructor(sizes: readonly number[]) {
    this.#sizes = sizes;
  }

  /**
   * Resets the balancer for a non-empty member list. Returns the difference between the largest and smallest assignment
   * size.
   */
  initialize(members: readonly number[]): number {
    this.#members = [...members].sort((a, b) => this.#getSize(a) - this.#getSize(b) || a - b);
    const least = this.#sizeAt(0);
    const most = this.#sizeAt(this.#members.length - 1);
    Object.assign(this.#leastLoaded, { end: 0, count: least - 1, next: 0 });
    const end = this.#members.length;
    Object.assign(this.#mostLoaded, { start: end, end, count: most + 1, next: end - 1 });
    return most - least;
  }

  #getSize(member: number): number {
    return this.#sizes[member] ?? 0;
  }

  #sizeAt(position: number): number {
    return this.#getSize(requireNonNull(this.#members[position], 'member'));
  }

  nextLeastLoaded(): number {
    const range = this.#leastLoaded;
    if (range.next >= range.end) {
      range.count++;
      while (range.end < this.#members.length && this.#sizeAt(range.end) === range.count) range.end++;
      range.next = 0;
    }
    return requireNonNull(this.#members[range.next++], 'least loaded member');
  }

  /** Returns undefined if no member is left. */
  nextMostLoaded(): number | undefined {
    const range = this.#mostLoaded;
    if (range.next < range.start) {
      // If all members of the current size were excluded, read the next size, which may be smaller by more than one.
      const isExhausted = range.end <= range.start && range.start > 0;
      range.count = isExhausted ? this.#sizeAt(range.start - 1) : range.count - 1;
      while (range.start > 0 && this.#sizeAt(range.start - 1) === range.count) range.start--;
      range.next = range.end - 1;
    }
    return range.next < 0 ? undefined : this.#members[range.next--];
  }

  /** Excludes the member last returned by `nextMostLoaded`, which has no partition left to transfer. */
  excludeMostLoaded(): void {
    const range = this.#mostLoaded;
    const last = range.end - 1;
    const excluded = requireNonNull(this.#members[range.next + 1], 'most loaded member');
    this.#members[range.next + 1] = requireNonNull(this.#members[last], 'last of the range');
    this.#members[last] = excluded;
    range.end--;
  }

  get isBalanced(): boolean {
    return this.#mostLoaded.count - this.#leastLoaded.count <= 1;
  }
}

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

/** Maximum number of balancing passes over all topics. */
const BALANCING_ROUNDS_MAX = 16;
const UNASSIGNED = -1;

/**
 * Implements the `uniform` assignor for members with different subscriptions. Retains existing assignments, gives
 * unassigned partitions to the least loaded members, then balances each topic until no partition moves.
 * @see Kafka's `UniformHeterogeneousAssignmentBuilder`
 */
export function assignUniformHeterogeneous(input: GroupSpec): ReadonlyMap<string, Assignment> {
  return new HeterogeneousAssignmentBuilder(input).build();
}

class HeterogeneousAssignmentBuilder {
  readonly #input: GroupSpec;
  readonly #targets: MutableAssignment[] = [];
  /** Partition count by member index. */
  readonly #sizes: number[];
  /** Topic ID → member indexes of its subscribers. */
  readonly #subscribers = new Map<string, number[]>();
  /** Topic ID → partition → member index of its owner. */
  readonly #owners = new Map<string, number[]>();
  readonly #balancer: MemberAssignmentBalancer;

  constructor(input: GroupSpec) {
    this.#input = input;
    this.#sizes = input.members.map(() => 0);
    this.#balancer = new MemberAssignmentBalancer(this.#sizes);
    input.members.forEach(({ subscribedTopicIds }, member) => {
      for (const topicId of subscribedTopicIds) this.#addSubscriber(topicId, member);
    });
  }

  #addSubscriber(topicId: string, member: number): void {
    const subscribers = this.#subscribers.get(topicId);
    if (subscribers !== undefined) {
      subscribers.push(member);
      return;
    }
    this.#subscribers.set(topicId, [member]);
    this.#owners.set(topicId, new Array<number>(this.#input.partitionCount(topicId)).fill(UNASSIGNED));
  }

  build(): ReadonlyMap<string, Assignment> {
    if (this.#subscribers.size === 0) return new Map();
    this.#retainSubscribedPartitions();
    this.#assignRemainingPartitions();
    this.#balance();
    return new Map(
      this.#input.members.map(({ memberId }, member) => [memberId, toRecordOrder(this.#getTarget(member))]),
    );
  }

  #getTarget(member: number): MutableAssignment {
    return requireNonNull(this.#targets[member], 'target of a member');
  }

  #getSubscribers(topicId: string): readonly number[] {
    return requireNonNull(this.#subscribers.get(topicId), 'subscribers of a topic');
  }

  #getOwners(topicId: string): number[] {
    return requireNonNull(this.#owners.get(topicId), 'owners of a topic');
  }

  #retainSubscribedPartitions(): void {
    this.#input.members.forEach(({ subscribedTopicIds, target }, member) => {
      const kept = copyAssignment(target);
      for (const [topicId, partitions] of target) {
        if (!subscribedTopicIds.includes(topicId)) {
          kept.delete(topicId);
          continue;
        }
        this.#sizes[member] = (this.#sizes[member] ?? 0) + partitions.size;
        for (const partition of partitions) this.#getOwners(topicId)[partition] = member;
      }
      this.#targets.push(kept);
    });
  }

  #assignRemainingPartitions(): void {
    const topicIds = [...this.#owners.keys()].filter((topicId) =>
      this.#getOwners(topicId).includes(UNASSIGNED),
    );
    for (const topicId of this.#sortTopicIds(topicIds)) {
      this.#balancer.initialize(this.#getSubscribers(topicId));
      this.#getOwners(topicId).forEach((owner, partition) => {
        if (owner === UNASSIGNED) this.#move(topicId, partition, this.#balancer.nextLeastLoaded());
      });
    }
  }

  /** Sorts topics by partitions per subscriber (descending), then by subscriber count (ascending). */
  #sortTopicIds(topicIds: readonly string[]): string[] {
    const partitionsPerSubscriber = (topicId: string): number =>
      this.#getOwners(topicId).length / this.#getSubscribers(topicId).length;
    return [...topicIds].sort(
      (a, b) =>
        partitionsPerSubscriber(b) - partitionsPerSubscriber(a) ||
        this.#getSubscribers(a).length - this.#getSubscribers(b).length ||
        compareUuids(a, b),
    );
  }

  #balance(): void {
    const topicIds = this.#sortTopicIds(
      [...this.#subscribers.keys()].filter((id) => this.#getSubscribers(id).length >= 2),
    );
    let lastMoved: string | undefined;
    for (let round = 0; round < BALANCING_ROUNDS_MAX; round++) {
      for (const topicId of topicIds) {
        if (topicId === lastMoved) return;
        const hasMoved = this.#balanceTopic(topicId);
        if (hasMoved || lastMoved === undefined) lastMoved = topicId;
      }
    }
  }

  /** Moves partitions from the most to the least loaded subscribers. Returns true if any moved. */
  #balanceTopic(topicId: string): boolean {
    if (this.#balancer.initialize(this.#getSubscribers(topicId)) <= 1) return false;
    const owned = this.#partitionsByOwner(topicId);
    let hasMoved = false;
    while (!this.#balancer.isBalanced) {
      const partition = this.#nextPartitionToMove(owned);
      if (partition === undefined) break;
      const leastLoaded = this.#balancer.nextLeastLoaded();
      if (this.#balancer.isBalanced) break;
      this.#move(topicId, partition, leastLoaded);
      hasMoved = true;
    }
    return hasMoved;
  }

  #nextPartitionToMove(owned: ReadonlyMap<number, number[]>): number | undefined {
    for (;;) {
      const mostLoaded = this.#balancer.nextMostLoaded();
      if (mostLoaded === undefined) return undefined;
      const partition = owned.get(mostLoaded)?.pop();
      if (partition !== undefined) return partition;
      this.#balancer.excludeMostLoaded();
    }
  }

  /** Returns each member's current partitions of the topic, in ascending order. */
  #partitionsByOwner(topicId: string): Map<number, number[]> {
    const owners = this.#getOwners(topicId);
    return Map.groupBy(owners.keys(), (partition) => owners[partition] as number);
  }

  #move(topicId: string, partition: number, to: number): void {
    const owners = this.#getOwners(topicId);
    const from = owners[partition] ?? UNASSIGNED;
    if (from !== UNASSIGNED) {
      unassign(this.#getTarget(from), topicId, partition);
      this.#sizes[from] = (this.#sizes[from] ?? 0) - 1;
    }
    assign(this.#getTarget(to), topicId, partition);
    this.#sizes[to] = (this.#sizes[to] ?? 0) + 1;
    owners[partition] = to;
  }
}

/** Compares UUIDs as two signed longs, like Kafka's `Uuid.compareTo`. */
function compareUuids(a: string, b: string): number {
  const left = uuidToBytes(a);
  const right = uuidToBytes(b);
  for (const position of [0, 8]) {
    const order = left.readBigInt64BE(position) - right.readBigInt64BE(position);
    if (order !== 0n) return order < 0n ? -1 : 1;
  }
  return 0;
}
