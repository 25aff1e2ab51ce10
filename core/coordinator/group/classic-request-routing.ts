/**
 * Routes JoinGroup, SyncGroup, Heartbeat and LeaveGroup by group type, because a classic member can belong to a classic
 * group or a consumer group.
 * @see Kafka's `GroupMetadataManager.classicGroup*` methods
 */
import type { ErrorName } from '#core/protocol/errors.ts';
import { joinErrorResponse } from './classic/classic-group.ts';
import { syncErrorResponse } from './classic/classic-rebalance.ts';
import {
  handleClassicHeartbeat,
  handleClassicJoin,
  handleClassicLeave,
  handleClassicSync,
} from './consumer/classic-member-handlers.ts';
import { createConsumerGroupTombstones } from './consumer/member-records.ts';
import { createEmptyGroupRecord } from './group-records.ts';
import type {
  JoinGroupResult,
  JoinRequest,
  LeaveGroupResult,
  MemberIdentity,
  MemberToLeave,
  SyncGroupResult,
  SyncRequest,
} from './group-requests.ts';
import { GroupResultDraft } from './group-result.ts';
import type { GroupShard } from './group-shard.ts';

/** Handles JoinGroup. Calls `reply` once, immediately or when the join phase ends. */
export function joinGroup(
  shard: GroupShard,
  request: JoinRequest,
  reply: (reply: JoinGroupResult) => void,
): void {
  const { groupId, memberId } = request;
  const group = shard.groups.get(groupId);
  if (group?.type === 'classic') {
    shard.membership.join(group, request, reply);
  } else if (group?.isEmpty === false) {
    const result = shard.run(groupId, 'a member of the classic protocol joined', () =>
      handleClassicJoin(shard.consumer, group, request),
    );
    reply(result.error === 'NONE' ? result.response : joinErrorResponse(result.error, ''));
  } else if (memberId !== '') {
    reply(joinErrorResponse('UNKNOWN_MEMBER_ID', memberId));
  } else {
    joinNewGroup(shard, request, reply);
  }
}

/** Creates and persists a classic group for its first member, replacing an empty consumer group with the same ID. */
function joinNewGroup(
  shard: GroupShard,
  request: JoinRequest,
  reply: (reply: JoinGroupResult) => void,
): void {
  const { groupId } = request;
  const result = shard.run(groupId, 'a member of the classic protocol joined', () => {
    const draft = new GroupResultDraft();
    const emptyGroup = shard.groups.getConsumerGroup(groupId);
    if (emptyGroup !== undefined) draft.add(...createConsumerGroupTombstones(emptyGroup));
    draft.add(createEmptyGroupRecord(groupId, shard.consumer.clock.nowMs()));
    return draft.build(null);
  });
  const group = shard.groups.getClassicGroup(groupId);
  if (result.error !== 'NONE' || group === undefined) reply(joinErrorResponse(result.error, ''));
  else shard.membership.join(group, request, reply);
}

/** Handles SyncGroup. Calls `reply` once, immediately or when the leader's assignment arrives. */
export function syncGroup(
  shard: GroupShard,
  request: SyncRequest,
  reply: (reply: SyncGroupResult) => void,
): void {
  const { groupId } = request;
  const group = shard.groups.get(groupId);
  if (group === undefined || group.isEmpty) {
    reply(syncErrorResponse('UNKNOWN_MEMBER_ID'));
  } else if (group.type === 'classic') {
    shard.membership.sync(group, request, reply);
  } else {
    const result = shard.run(groupId, 'a member synced', () =>
      handleClassicSync(shard.consumer, group, request),
    );
    reply(result.error === 'NONE' ? result.response : syncErrorResponse(result.error));
  }
}

/** Handles Heartbeat for a group of either type. */
export function heartbeatGroup(shard: GroupShard, groupId: string, identity: MemberIdentity): ErrorName {
  const group = shard.groups.get(groupId);
  if (group === undefined) return 'UNKNOWN_MEMBER_ID';
  if (group.type === 'classic') return shard.membership.heartbeat(group, identity);
  const result = shard.run(groupId, 'a member sent a heartbeat', () =>
    handleClassicHeartbeat(shard.consumer, group, identity),
  );
  return result.error === 'NONE' ? result.response : result.error;
}

/** Handles LeaveGroup for a group of either type. */
export function leaveGroup(
  shard: GroupShard,
  groupId: string,
  members: readonly MemberToLeave[],
): LeaveGroupResult {
  const group = shard.groups.get(groupId);
  if (group === undefined) {
    return { error: 'NONE', members: members.map((member) => ({ ...member, error: 'UNKNOWN_MEMBER_ID' })) };
  }
  if (group.type === 'classic') return shard.membership.leave(group, members);
  const result = shard.run(groupId, 'members left', () => handleClassicLeave(shard.consumer, group, members));
  return result.error === 'NONE' ? result.response : { error: result.error, members: [] };
}
