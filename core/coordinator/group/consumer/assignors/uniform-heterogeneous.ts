import { requireNonNull } from '#core/base/assert.ts';
import { uuidToBytes } from '#core/protocol/uuid.ts';
import type { Assignment } from '../assignment.ts';
import type { GroupSpec } from './assignor.ts';
import { MemberAssignmentBalancer } from './member-assignment-balancer.ts';
import type { MutableAssignment } from './mutable-assignment.ts';
import { assign, copyAssignment, toRecordOrder, unassign } from './mutable-assignment.ts';

/** Maximum number of balancing passes over all topics. */
const ROUNDS_MAX = 16;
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
    for (let round = 0; round < ROUNDS_MAX; round++) {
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
    const owned = new Map<number, number[]>();
    this.#getOwners(topicId).forEach((owner, partition) => {
      const partitions = owned.get(owner);
      if (partitions === undefined) owned.set(owner, [partition]);
      else partitions.push(partition);
    });
    return owned;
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
