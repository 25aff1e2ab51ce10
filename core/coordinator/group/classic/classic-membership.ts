import type { Random } from '#core/base/random.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type {
  JoinGroupResult,
  JoinRequest,
  LeaveGroupResult,
  MemberIdentity,
  MemberToLeave,
  SyncGroupResult,
  SyncRequest,
} from '../group-requests.ts';
import type { ClassicGroup } from './classic-group.ts';
import { joinErrorResponse } from './classic-group.ts';
import { ClassicMember } from './classic-member.ts';
import type { ClassicGroupConfig, ClassicRebalance } from './classic-rebalance.ts';
import { buildSyncResponse, syncErrorResponse } from './classic-rebalance.ts';

type JoinCallback = (reply: JoinGroupResult) => void;

export interface MembershipDeps {
  readonly random: Random;
  readonly config: ClassicGroupConfig;
  readonly rebalance: ClassicRebalance;
  /** Persists the group with its current assignments. */
  readonly store: (group: ClassicGroup) => ErrorName;
}

/**
 * Validates and handles JoinGroup, SyncGroup, Heartbeat and LeaveGroup for classic groups. `ClassicRebalance` decides
 * when each rebalance phase ends.
 * @see Kafka's `GroupMetadataManager`
 */
export class ClassicMembership {
  readonly #deps: MembershipDeps;

  constructor(deps: MembershipDeps) {
    this.#deps = deps;
  }

  /** Handles JoinGroup. Calls `reply` once, immediately or when the join phase ends. */
  join(group: ClassicGroup, request: JoinRequest, reply: JoinCallback): void {
    if (!this.#acceptsJoiningMember(group, request.memberId)) {
      group.remove(request.memberId);
      reply(joinErrorResponse('GROUP_MAX_SIZE_REACHED', ''));
    } else if (group.isInState('Dead')) {
      reply(joinErrorResponse('COORDINATOR_NOT_AVAILABLE', request.memberId));
    } else if (!group.supportsProtocols(request.protocolType, request.protocols)) {
      reply(joinErrorResponse('INCONSISTENT_GROUP_PROTOCOL', request.memberId));
    } else if (request.memberId === '') {
      this.#joinNewMember(group, request, reply);
    } else {
      this.#joinExistingMember(group, request, reply);
    }
  }

  #acceptsJoiningMember(group: ClassicGroup, memberId: string): boolean {
    if (group.isInState('Empty', 'Dead')) return true;
    const { maxSize } = this.#deps.config;
    const member = group.members.get(memberId);
    if (group.isInState('PreparingRebalance'))
      return member?.isAwaitingJoin === true || group.awaitingJoinCount < maxSize;
    return member !== undefined || group.members.size < maxSize;
  }

  #joinNewMember(group: ClassicGroup, request: JoinRequest, reply: JoinCallback): void {
    const memberId = `${request.groupInstanceId ?? request.clientId}-${randomUuid(this.#deps.random)}`;
    if (request.groupInstanceId === null) {
      if (!request.requiresKnownMemberId) {
        this.#addAndRebalance(group, memberId, request, reply);
        return;
      }
      group.pendingMembers.add(memberId);
      this.#deps.rebalance.scheduleExpiry(group, memberId, request.sessionTimeoutMs);
      reply(joinErrorResponse('MEMBER_ID_REQUIRED', memberId));
      return;
    }
    const oldId = group.staticMembers.get(request.groupInstanceId);
    const old = oldId === undefined ? undefined : group.members.get(oldId);
    if (old === undefined) this.#addAndRebalance(group, memberId, request, reply);
    else this.#replaceStatic(group, old, memberId, request, reply);
  }

  #addAndRebalance(group: ClassicGroup, memberId: string, request: JoinRequest, reply: JoinCallback): void {
    const member = new ClassicMember({ ...request, memberId });
    member.isNew = true;
    member.joinCallback = reply;
    if (group.isInState('PreparingRebalance') && group.previousState === 'Empty') group.hasNewMember = true;
    group.add(member, request.protocolType);
    this.#deps.rebalance.scheduleExpiry(group, memberId, this.#deps.config.newMemberJoinTimeoutMs);
    this.#deps.rebalance.prepareOrCompleteJoin(group, `member ${memberId} joined`);
  }

  #replaceStatic(
    group: ClassicGroup,
    old: ClassicMember,
    memberId: string,
    request: JoinRequest,
    reply: JoinCallback,
  ): void {
    const { rebalance } = this.#deps;
    const leader = group.leaderId;
    const { groupInstanceId, clientId, clientHost } = old;
    const member = new ClassicMember({ ...request, memberId, groupInstanceId, clientId, clientHost });
    old.completeJoin(joinErrorResponse('FENCED_INSTANCE_ID', old.memberId));
    old.completeSync(syncErrorResponse('FENCED_INSTANCE_ID'));
    rebalance.cancelMemberTimer(group, old.memberId);
    group.replaceStaticMember(old, member);
    rebalance.scheduleExpiry(group, memberId, old.sessionTimeoutMs);
    if (!group.isInState('Stable') || group.selectProtocol() !== group.protocolName) {
      member.joinCallback = reply;
      rebalance.prepareOrCompleteJoin(group, `static member ${memberId} replaced ${old.memberId}`);
      return;
    }
    const error = this.#deps.store(group);
    if (error !== 'NONE') {
      group.replaceStaticMember(member, old);
      rebalance.cancelMemberTimer(group, memberId);
      rebalance.refreshSession(group, old);
      reply({ ...group.buildJoinResponse('', false), error, leader: leader ?? '' });
      return;
    }
    const isLeader = group.leaderId === memberId;
    reply(
      request.supportsSkippingAssignment
        ? { ...group.buildJoinResponse(memberId, isLeader), skipAssignment: isLeader }
        : // Return the old leader ID so that a client without SkipAssignment does not compute a new assignment.
          { ...group.buildJoinResponse(memberId, false), leader: leader ?? '' },
    );
  }

  #joinExistingMember(group: ClassicGroup, request: JoinRequest, reply: JoinCallback): void {
    const { memberId } = request;
    if (group.pendingMembers.has(memberId)) {
      // Static members never receive MEMBER_ID_REQUIRED, so they cannot be pending.
      if (request.groupInstanceId !== null) reply(joinErrorResponse('UNKNOWN_SERVER_ERROR', ''));
      else this.#addAndRebalance(group, memberId, request, reply);
      return;
    }
    const error = group.validateMember(request);
    const member = group.members.get(memberId);
    if (error !== 'NONE' || member === undefined) {
      reply(joinErrorResponse(error, memberId));
      return;
    }
    const isLeader = memberId === group.leaderId;
    const isUnchanged = member.matches(request.protocols);
    if (group.isInState('CompletingRebalance') && isUnchanged) {
      reply(group.buildJoinResponse(memberId, isLeader));
    } else if (group.isInState('Stable') && !isLeader && isUnchanged) {
      reply(group.buildJoinResponse(memberId, false));
    } else if (group.isInState('Empty', 'Dead')) {
      reply(joinErrorResponse('UNKNOWN_MEMBER_ID', memberId));
    } else {
      this.#rejoin(group, member, request, reply);
    }
  }

  #rejoin(group: ClassicGroup, member: ClassicMember, request: JoinRequest, reply: JoinCallback): void {
    member.protocols = request.protocols;
    member.rebalanceTimeoutMs = request.rebalanceTimeoutMs;
    member.sessionTimeoutMs = request.sessionTimeoutMs;
    member.joinCallback = reply;
    this.#deps.rebalance.prepareOrCompleteJoin(group, `member ${member.memberId} rejoined`);
  }

  /** Handles SyncGroup. Calls `reply` once, immediately or when the leader's assignment arrives. */
  sync(group: ClassicGroup, request: SyncRequest, reply: (reply: SyncGroupResult) => void): void {
    const error = this.#validateSync(group, request);
    const member = group.members.get(request.memberId);
    if (error !== 'NONE' || member === undefined) {
      reply(syncErrorResponse(error));
      return;
    }
    group.pendingSyncMembers.delete(member.memberId);
    if (group.isInState('Stable')) {
      reply(buildSyncResponse(group, member));
      return;
    }
    member.syncCallback = reply;
    if (member.memberId !== group.leaderId) return;
    const assignments = new Map(
      request.assignments.map(({ memberId, assignment }) => [memberId, assignment]),
    );
    this.#deps.rebalance.completeSync(group, assignments);
  }

  #validateSync(group: ClassicGroup, request: SyncRequest): ErrorName {
    if (group.isInState('Dead')) return 'COORDINATOR_NOT_AVAILABLE';
    const memberError = group.validateMember(request);
    if (memberError !== 'NONE') return memberError;
    if (request.generationId !== group.generationId) return 'ILLEGAL_GENERATION';
    const isOtherType = request.protocolType !== null && request.protocolType !== group.protocolType;
    const isOtherName = request.protocolName !== null && request.protocolName !== group.protocolName;
    if (isOtherType || isOtherName) return 'INCONSISTENT_GROUP_PROTOCOL';
    if (group.isInState('Empty')) return 'UNKNOWN_MEMBER_ID';
    return group.isInState('PreparingRebalance') ? 'REBALANCE_IN_PROGRESS' : 'NONE';
  }

  heartbeat(group: ClassicGroup, identity: MemberIdentity): ErrorName {
    if (group.isInState('Dead')) return 'COORDINATOR_NOT_AVAILABLE';
    const memberError = group.validateMember(identity);
    if (memberError !== 'NONE') return memberError;
    if (identity.generationId !== group.generationId) return 'ILLEGAL_GENERATION';
    const member = group.members.get(identity.memberId);
    if (group.isInState('Empty') || member === undefined) return 'UNKNOWN_MEMBER_ID';
    this.#deps.rebalance.refreshSession(group, member);
    return group.isInState('PreparingRebalance') ? 'REBALANCE_IN_PROGRESS' : 'NONE';
  }

  /** Handles LeaveGroup: removes every valid member, then triggers a single rebalance. */
  leave(group: ClassicGroup, members: readonly MemberToLeave[]): LeaveGroupResult {
    if (group.isInState('Dead')) return { error: 'COORDINATOR_NOT_AVAILABLE', members: [] };
    const results = members.map((member) => ({ ...member, error: this.#removeMember(group, member) }));
    const haveLeft = results.some(({ error }) => error === 'NONE');
    if (haveLeft && !group.isInState('Empty'))
      this.#deps.rebalance.prepareOrCompleteJoin(group, 'members left');
    return { error: 'NONE', members: results };
  }

  #removeMember(group: ClassicGroup, { memberId, groupInstanceId }: MemberToLeave): ErrorName {
    const { rebalance } = this.#deps;
    if (memberId === '') {
      const owner = group.members.get(group.staticMembers.get(groupInstanceId ?? '') ?? '');
      if (owner === undefined) return 'UNKNOWN_MEMBER_ID';
      rebalance.removeMember(group, owner);
      return 'NONE';
    }
    if (group.pendingMembers.has(memberId)) {
      rebalance.cancelMemberTimer(group, memberId);
      group.remove(memberId);
      return 'NONE';
    }
    const error = group.validateMember({ memberId, groupInstanceId });
    const member = group.members.get(memberId);
    if (error !== 'NONE' || member === undefined) return error;
    rebalance.removeMember(group, member);
    return 'NONE';
  }
}

/** Returns a random version 4 UUID in hyphenated form. */
function randomUuid(random: Random): string {
  const bytes = random.nextBytes(16);
  bytes[6] = ((bytes[6] as number) & 0x0f) | 0x40;
  bytes[8] = ((bytes[8] as number) & 0x3f) | 0x80;
  const hex = bytes.toString('hex');
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-');
}
