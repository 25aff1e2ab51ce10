import { javaStringHash, toHashMapOrder } from '#core/base/java-hash.ts';
import type { GroupRecord } from '../group-records.ts';
import type { Assignment } from './assignment.ts';
import { assignmentsEqual, EMPTY_ASSIGNMENT } from './assignment.ts';
import type { MemberSpec, ServerAssignor } from './assignors/assignor.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import type { ConsumerMember } from './consumer-member.ts';
import { getSubscribedTopicNames, isHomogeneous, resolveTopicIds } from './subscriptions.ts';
import type { TopicImage } from './topic-image.ts';

export interface TargetAssignmentInput {
  readonly group: ConsumerGroup;
  /** The members with the current request applied. */
  readonly members: readonly ConsumerMember[];
  readonly epoch: number;
  readonly assignor: ServerAssignor;
  readonly topics: TopicImage;
  readonly nowMs: number;
}

export interface TargetAssignmentResult {
  /** One record per changed member assignment, followed by the assignment epoch record. */
  readonly records: readonly GroupRecord[];
  readonly targets: ReadonlyMap<string, Assignment>;
}

/**
 * Runs the assignor and returns the new target assignment with the records that persist it.
 * @see Kafka's `TargetAssignmentBuilder`
 */
export function computeTargetAssignment(input: TargetAssignmentInput): TargetAssignmentResult {
  const { group, epoch, assignor, topics, nowMs } = input;
  const members = toHashMapOrder(input.members, ({ memberId }) => javaStringHash(memberId));
  const assigned = assignedPartitions(group);
  const targets = assignor({
    members: members.map((member) => toMemberSpec(member, group, topics)),
    isHomogeneous: isHomogeneous(members, group.resolvedRegexes),
    partitionCount: (topicId) => topics.byId(topicId)?.partitionCount ?? 0,
    isAssigned: (topicId, partition) => assigned.has(`${topicId} ${partition}`),
  });
  const records = members.flatMap(({ memberId }): GroupRecord[] => {
    const before = group.targets.get(memberId);
    const target = targets.get(memberId) ?? EMPTY_ASSIGNMENT;
    if (before !== undefined && assignmentsEqual(before, target)) return [];
    return [{ kind: 'target', group: group.groupId, memberId, value: target }];
  });
  records.push({ kind: 'targetEpoch', group: group.groupId, value: { epoch, timestampMs: nowMs } });
  return { records, targets };
}

function toMemberSpec(member: ConsumerMember, group: ConsumerGroup, topics: TopicImage): MemberSpec {
  return {
    memberId: member.memberId,
    instanceId: member.instanceId,
    subscribedTopicIds: resolveTopicIds(getSubscribedTopicNames(member, group.resolvedRegexes), topics),
    target: previousTarget(member, group),
  };
}

/** Returns the previous target assignment. A static member with a new member ID inherits that of its old ID. */
function previousTarget(member: ConsumerMember, group: ConsumerGroup): Assignment {
  const before = group.staticMemberId(member.instanceId);
  return group.targets.get(before ?? member.memberId) ?? EMPTY_ASSIGNMENT;
}

function assignedPartitions({ targets }: ConsumerGroup): ReadonlySet<string> {
  const assigned = new Set<string>();
  for (const target of targets.values()) {
    for (const [topicId, partitions] of target) {
      for (const partition of partitions) assigned.add(`${topicId} ${partition}`);
    }
  }
  return assigned;
}
