import { javaStringHash, toTimelineHashMapOrder } from '#core/base/java-hash.ts';
import type { MemberProtocol } from '../group-requests.ts';
import type { Assignment, EpochAssignment } from './assignment.ts';
import { EMPTY_ASSIGNMENT, EMPTY_EPOCH_ASSIGNMENT } from './assignment.ts';
import type { ConsumerMember } from './consumer-member.ts';
import { createMember, isReconciledTo, LEAVE_EPOCH } from './consumer-member.ts';

/** The group epoch and assignment epoch of a new group. */
const FIRST_EPOCH = 1;

export type ConsumerGroupState = 'Empty' | 'Assigning' | 'Reconciling' | 'Stable';

/** The topics that a regex subscription matched when it was last resolved. */
export interface ResolvedRegex {
  readonly topics: ReadonlySet<string>;
  /** Topic metadata version used for the resolution. */
  readonly version: number;
  /** Resolution time, in ms since the Unix epoch. */
  readonly timestampMs: number;
}

/**
 * A group that uses the consumer protocol (KIP-848), with its members and their target and current assignments. All
 * state except `isMetadataStale` comes from replayed records.
 *
 *   membership, a subscription or a topic changes    groupEpoch + 1
 *   the assignor runs                                assignmentEpoch = groupEpoch
 *   a member completes its revocations               memberEpoch = assignmentEpoch
 *
 * A partition has at most one owner at a time, whether it is assigned or pending revocation.
 * @see Kafka's `ConsumerGroup`
 */
export class ConsumerGroup {
  readonly type = 'consumer';
  readonly groupId: string;
  groupEpoch = FIRST_EPOCH;
  assignmentEpoch = FIRST_EPOCH;
  /** When the target assignment was computed, in ms since the Unix epoch; 0 if never. */
  assignmentTimestampMs = 0;
  /** Hash of the subscribed topics and their partition counts; see `MetadataHashes`. */
  metadataHash = 0n;
  /** True if a topic may have changed, so the next heartbeat must recompute the hash. Not persisted. */
  isMetadataStale = true;
  /** True if a partition metadata record written by Kafka 4.0 still needs a tombstone. */
  hasPartitionMetadataRecord = false;
  readonly resolvedRegexes = new Map<string, ResolvedRegex>();
  readonly #members = new Map<string, ConsumerMember>();
  /** Group instance id → member id. */
  readonly #staticMembers = new Map<string, string>();
  readonly #targets = new Map<string, Assignment>();
  /** Cache of owned partitions by topic ID; undefined when invalidated. */
  #owned: Map<string, Set<number>> | undefined;

  constructor(groupId: string) {
    this.groupId = groupId;
  }

  get members(): ReadonlyMap<string, ConsumerMember> {
    return this.#members;
  }

  get targets(): ReadonlyMap<string, Assignment> {
    return this.#targets;
  }

  /** Returns the members in Kafka's iteration order, which determines listings and the leader after a downgrade. */
  orderedMembers(): ConsumerMember[] {
    return toTimelineHashMapOrder([...this.#members.values()], ({ memberId }) => javaStringHash(memberId));
  }

  get isEmpty(): boolean {
    return this.#members.size === 0;
  }

  get state(): ConsumerGroupState {
    if (this.isEmpty) return 'Empty';
    if (this.groupEpoch > this.assignmentEpoch) return 'Assigning';
    const members = [...this.#members.values()];
    return members.every((member) => isReconciledTo(member, this.assignmentEpoch)) ? 'Stable' : 'Reconciling';
  }

  staticMemberId(instanceId: string | null): string | undefined {
    return instanceId === null ? undefined : this.#staticMembers.get(instanceId);
  }

  staticMember(instanceId: string | null): ConsumerMember | undefined {
    const memberId = this.staticMemberId(instanceId);
    return memberId === undefined ? undefined : this.#members.get(memberId);
  }

  /** Returns a member's target assignment. A static member with a new member ID inherits that of its old ID. */
  getTargetAssignment({ memberId, instanceId }: Pick<ConsumerMember, 'memberId' | 'instanceId'>): Assignment {
    const owner = instanceId === null ? memberId : this.#staticMembers.get(instanceId);
    return (owner === undefined ? undefined : this.#targets.get(owner)) ?? EMPTY_ASSIGNMENT;
  }

  /** Returns true if the partition is assigned to any member or pending revocation. */
  isOwned(topicId: string, partition: number): boolean {
    this.#owned ??= this.#collectOwnedPartitions();
    return this.#owned.get(topicId)?.has(partition) ?? false;
  }

  #collectOwnedPartitions(): Map<string, Set<number>> {
    const owned = new Map<string, Set<number>>();
    const add = (assignment: EpochAssignment): void => {
      for (const [topicId, epochs] of assignment) {
        const partitions = owned.getOrInsert(topicId, new Set());
        for (const partition of epochs.keys()) partitions.add(partition);
      }
    };
    for (const { assigned, pendingRevocation } of this.#members.values()) {
      add(assigned);
      add(pendingRevocation);
    }
    return owned;
  }

  /** Returns true if another member still owns a partition in this member's target assignment. */
  isWaitingOnUnreleasedPartition(member: ConsumerMember): boolean {
    if (member.state !== 'UnreleasedPartitions') return false;
    for (const [topicId, partitions] of this.#targets.get(member.memberId) ?? EMPTY_ASSIGNMENT) {
      const assigned = member.assigned.get(topicId);
      for (const partition of partitions) {
        if (assigned?.has(partition) !== true && this.isOwned(topicId, partition)) return true;
      }
    }
    return false;
  }

  /** Returns true if a joining classic member shares a protocol with all existing classic members. */
  supportsClassicProtocols(protocolType: string, protocols: readonly MemberProtocol[]): boolean {
    if (protocolType !== 'consumer') return false;
    if (this.isEmpty) return protocols.length > 0;
    const classic = [...this.#members.values()].flatMap((member) => member.classic ?? []);
    return protocols.some(({ name }) =>
      classic.every(({ supportedProtocols }) =>
        supportedProtocols.some((supported) => supported.name === name),
      ),
    );
  }

  putMember(member: ConsumerMember): void {
    this.#owned = undefined;
    this.#members.set(member.memberId, member);
    if (member.instanceId !== null) this.#staticMembers.set(member.instanceId, member.memberId);
  }

  removeMember(memberId: string): void {
    this.#owned = undefined;
    const instanceId = this.#members.get(memberId)?.instanceId;
    this.#members.delete(memberId);
    if (instanceId != null) this.#staticMembers.delete(instanceId);
  }

  /** Applies a tombstone for the member's current assignment. */
  clearAssignment(memberId: string): void {
    const member = this.#members.get(memberId) ?? createMember(memberId);
    this.putMember({
      ...member,
      memberEpoch: LEAVE_EPOCH,
      previousMemberEpoch: LEAVE_EPOCH,
      assigned: EMPTY_EPOCH_ASSIGNMENT,
      pendingRevocation: EMPTY_EPOCH_ASSIGNMENT,
    });
  }

  /** Sets the member's target assignment, or removes it if `target` is null. */
  setTarget(memberId: string, target: Assignment | null): void {
    if (target === null) this.#targets.delete(memberId);
    else this.#targets.set(memberId, target);
  }
}
