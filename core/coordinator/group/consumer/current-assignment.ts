/**
 * Reconciles a member towards its target assignment. A partition never has two owners: it is revoked, then released by
 * a heartbeat that no longer lists it, and only then assigned to its next owner.
 *
 *              target removes partitions                        acknowledged
 *   Stable ─────────────────────────────────────▶ UnrevokedPartitions ───────┐
 *     ▲  │   target adds partitions owned by others                          ▼
 *     │  └────────────────────────────────────────▶ UnreleasedPartitions ◀──(next target)
 *     └─────────── partitions released ────────────────────┘
 *
 * @see Kafka's `CurrentAssignmentBuilder`
 */

import { GroupError } from '../group-result.ts';
import type { Assignment, EpochAssignment, TopicPartitions } from './assignment.ts';
import { EMPTY_EPOCH_ASSIGNMENT } from './assignment.ts';
import type { ConsumerMember } from './consumer-member.ts';

export interface ReconciliationInput {
  readonly targetEpoch: number;
  readonly target: Assignment;
  /** True if this request changed the member's subscription. */
  readonly hasSubscriptionChanged: boolean;
  readonly isSubscribedTo: (topicId: string) => boolean;
  /** Returns true if the partition is assigned to any member or pending revocation. */
  readonly isOwned: (topicId: string, partition: number) => boolean;
  /** The partitions that the member reports as owned; null if not reported. */
  readonly owned: readonly TopicPartitions[] | null;
}

type MutableEpochs = Map<string, Map<number, number>>;

/** Performs one reconciliation step and returns the resulting member, which may be unchanged. */
export function reconcile(member: ConsumerMember, input: ReconciliationInput): ConsumerMember | GroupError {
  switch (member.state) {
    case 'Stable':
      if (member.memberEpoch !== input.targetEpoch)
        return computeNextAssignment(member, member.memberEpoch, input);
      return input.hasSubscriptionChanged ? revokeUnsubscribedTopics(member, input) : member;
    case 'UnrevokedPartitions':
      if (!ownsRevokedPartitions(input.owned, member.pendingRevocation))
        return computeNextAssignment(member, member.memberEpoch, input);
      return input.hasSubscriptionChanged ? revokeUnsubscribedTopics(member, input) : member;
    case 'UnreleasedPartitions':
      return computeNextAssignment(member, member.memberEpoch, input);
    case 'Unknown':
      if (input.owned === null || input.owned.length > 0) {
        return new GroupError(
          'FENCED_MEMBER_EPOCH',
          'The consumer group member is in a unknown state. The member must abandon all its partitions and rejoin.',
        );
      }
      return computeNextAssignment(member, input.targetEpoch, input);
  }
}

/** Returns true if the member still owns a revoked partition or did not report its partitions. */
function ownsRevokedPartitions(owned: readonly TopicPartitions[] | null, revoked: EpochAssignment): boolean {
  if (owned === null) return true;
  return owned.some(({ topicId, partitions }) => {
    const pending = revoked.get(topicId);
    return pending !== undefined && partitions.some((partition) => pending.has(partition));
  });
}

function withMemberEpoch(member: ConsumerMember, memberEpoch: number): ConsumerMember {
  return { ...member, memberEpoch, previousMemberEpoch: member.memberEpoch };
}

/** Revokes the partitions of unsubscribed topics without waiting for a new target assignment. */
function revokeUnsubscribedTopics(member: ConsumerMember, input: ReconciliationInput): ConsumerMember {
  const unsubscribed = [...member.assigned].filter(([topicId]) => !input.isSubscribedTo(topicId));
  if (unsubscribed.length === 0) return member;
  const assigned = new Map([...member.assigned].filter(([topicId]) => input.isSubscribedTo(topicId)));
  const pendingRevocation = new Map(member.pendingRevocation);
  for (const [topicId, epochs] of unsubscribed) {
    pendingRevocation.set(topicId, new Map([...(pendingRevocation.get(topicId) ?? []), ...epochs]));
  }
  const changed: ConsumerMember = { ...withMemberEpoch(member, member.memberEpoch), assigned };
  return ownsRevokedPartitions(input.owned, pendingRevocation)
    ? { ...changed, state: 'UnrevokedPartitions', pendingRevocation }
    : changed;
}

/**
 * Computes the partitions to retain, revoke and assign. The member stays at `memberEpoch` while a revocation is
 * pending.
 */
function computeNextAssignment(
  member: ConsumerMember,
  memberEpoch: number,
  input: ReconciliationInput,
): ConsumerMember {
  const assigned: MutableEpochs = new Map();
  const revoked: MutableEpochs = new Map();
  const granted = new Map<string, number[]>();
  let isWaiting = false;
  for (const topicId of new Set([...input.target.keys(), ...member.assigned.keys()])) {
    const target: ReadonlySet<number> =
      (input.isSubscribedTo(topicId) ? input.target.get(topicId) : undefined) ?? new Set();
    const current: ReadonlyMap<number, number> = member.assigned.get(topicId) ?? new Map();
    const kept = [...current].filter(([partition]) => target.has(partition));
    const toRevoke = [...current].filter(([partition]) => !target.has(partition));
    const missing = [...target].filter((partition) => !current.has(partition));
    // A partition that this member is revoking can be reassigned to it.
    const free = missing.filter(
      (partition) =>
        !input.isOwned(topicId, partition) || member.pendingRevocation.get(topicId)?.has(partition) === true,
    );
    isWaiting ||= free.length < missing.length;
    if (kept.length > 0) assigned.set(topicId, new Map(kept));
    if (toRevoke.length > 0) revoked.set(topicId, new Map(toRevoke));
    if (free.length > 0) granted.set(topicId, free);
  }
  if (revoked.size > 0 && ownsRevokedPartitions(input.owned, revoked)) {
    return {
      ...withMemberEpoch(member, memberEpoch),
      state: 'UnrevokedPartitions',
      assigned,
      pendingRevocation: revoked,
    };
  }
  for (const [topicId, partitions] of granted) {
    const epochs = assigned.getOrInsert(topicId, new Map());
    for (const partition of partitions) epochs.set(partition, input.targetEpoch);
  }
  return {
    ...withMemberEpoch(member, input.targetEpoch),
    state: isWaiting ? 'UnreleasedPartitions' : 'Stable',
    assigned,
    pendingRevocation: EMPTY_EPOCH_ASSIGNMENT,
  };
}
