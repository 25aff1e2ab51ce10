import type { Clock } from '#core/base/clock.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { CoordinatorTimer, PendingTimeout } from '../../runtime/coordinator-timer.ts';
import type { SyncGroupResult } from '../group-requests.ts';
import { type ClassicGroup, type GroupState, joinErrorResponse } from './classic-group.ts';
import type { ClassicMember } from './classic-member.ts';

/** Settings of classic groups. */
export interface ClassicGroupConfig {
  readonly initialRebalanceDelayMs: number;
  /** Maximum time that a new member's JoinGroup may remain pending. */
  readonly newMemberJoinTimeoutMs: number;
  readonly minSessionTimeoutMs: number;
  readonly maxSessionTimeoutMs: number;
  readonly maxSize: number;
}

export interface RebalanceDeps {
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly config: ClassicGroupConfig;
  /** The shard's timer. Its timeouts are cancelled when the shard is unloaded. */
  readonly timer: CoordinatorTimer;
  /** Persists the group with these assignments. Returns NONE or the append error. */
  readonly store: (group: ClassicGroup, assignments: ReadonlyMap<string, Buffer>) => ErrorName;
}

/** Builds a SyncGroup error response. */
export function syncErrorResponse(error: ErrorName): SyncGroupResult {
  return { error, protocolType: null, protocolName: null, assignment: Buffer.alloc(0) };
}

/**
 * Drives the two-phase rebalance of classic groups: members join, then sync to receive the leader's assignment.
 *
 *   Empty ──first member──▶ PreparingRebalance ──all joined or timeout──▶ CompletingRebalance ──leader synced──▶ Stable
 *                                   ▲                                             │                              │
 *                                   └───────────── a member joins, leaves or times out ──────────────────────────┘
 *
 * @see Kafka's `GroupMetadataManager.prepareRebalance` and its `classicGroup*` methods
 */
export class ClassicRebalance {
  readonly #deps: RebalanceDeps;
  readonly #timers: CoordinatorTimer;

  constructor(deps: RebalanceDeps) {
    this.#deps = deps;
    this.#timers = deps.timer;
  }

  /** Starts a rebalance if the state allows it; otherwise tries to complete the current join phase. */
  prepareOrCompleteJoin(group: ClassicGroup, reason: string): void {
    if (group.isInState('Stable', 'CompletingRebalance', 'Empty')) this.#prepare(group, reason);
    else this.maybeCompleteJoin(group, reason);
  }

  #prepare(group: ClassicGroup, reason: string): void {
    if (group.isInState('CompletingRebalance')) this.failSyncs(group, 'REBALANCE_IN_PROGRESS');
    this.#timers.cancel(syncTimerKey(group));
    const isInitialRebalance = group.isInState('Empty');
    this.transitionTo(group, 'PreparingRebalance', reason);
    if (isInitialRebalance) {
      const delay = this.#deps.config.initialRebalanceDelayMs;
      group.hasNewMember = false;
      this.#scheduleInitialJoin(group, delay, Math.max(group.rebalanceTimeoutMs - delay, 0));
    } else if (group.haveAllMembersJoined) {
      this.#completeJoin(group, reason);
    } else {
      this.#timers.schedule(joinTimerKey(group), group.rebalanceTimeoutMs, () =>
        this.#completeJoin(group, 'the rebalance timeout expired'),
      );
    }
  }

  /** Delays the first rebalance of an empty group. New members extend the delay, up to the rebalance timeout. */
  #scheduleInitialJoin(group: ClassicGroup, delayMs: number, remainingMs: number): void {
    this.#timers.schedule(joinTimerKey(group), delayMs, () => {
      if (!group.hasNewMember || remainingMs === 0) {
        this.#completeJoin(group, 'initial delay is over');
        return;
      }
      group.hasNewMember = false;
      const next = Math.min(this.#deps.config.initialRebalanceDelayMs, remainingMs);
      this.#scheduleInitialJoin(group, next, Math.max(remainingMs - next, 0));
    });
  }

  /** Completes the join phase if all members have joined, except during the initial rebalance delay. */
  maybeCompleteJoin(group: ClassicGroup, reason: string): void {
    if (
      group.isInState('PreparingRebalance') &&
      group.previousState !== 'Empty' &&
      group.haveAllMembersJoined
    ) {
      this.#completeJoin(group, reason);
    }
  }

  #completeJoin(group: ClassicGroup, reason: string): void {
    this.#timers.cancel(joinTimerKey(group));
    if (!group.isInState('PreparingRebalance')) return;
    for (const member of [...group.members.values()]) {
      if (member.isAwaitingJoin || member.isStatic) continue;
      this.cancelMemberTimer(group, member.memberId);
      group.remove(member.memberId);
    }
    if (group.members.size > 0 && !group.electLeader()) {
      this.#timers.schedule(joinTimerKey(group), group.rebalanceTimeoutMs, () =>
        this.#completeJoin(group, 'the rebalance timeout expired'),
      );
      return;
    }
    const from = group.state;
    group.initNextGeneration(this.#deps.clock.nowMs());
    this.#publishStateChange(group, from, reason);
    if (group.isInState('Empty')) {
      this.#deps.store(group, new Map());
      return;
    }
    this.#sendJoinResponses(group);
    this.#timers.schedule(syncTimerKey(group), group.rebalanceTimeoutMs, () =>
      this.#expireSyncs(group, group.generationId),
    );
  }

  #sendJoinResponses(group: ClassicGroup): void {
    for (const member of group.members.values()) {
      member.completeJoin(group.buildJoinResponse(member.memberId, member.memberId === group.leaderId));
      member.isNew = false;
      this.refreshSession(group, member);
    }
  }

  /** Removes members that joined but did not send SyncGroup in time. */
  #expireSyncs(group: ClassicGroup, generationId: number): void {
    if (group.generationId !== generationId || !group.isInState('CompletingRebalance', 'Stable')) return;
    if (group.pendingSyncMembers.size === 0) return;
    for (const memberId of [...group.pendingSyncMembers]) {
      this.cancelMemberTimer(group, memberId);
      group.remove(memberId);
    }
    this.prepareOrCompleteJoin(group, 'members did not sync in time');
  }

  /** Persists the leader's assignment, then propagates it to the members. */
  completeSync(group: ClassicGroup, assignments: ReadonlyMap<string, Buffer>): void {
    const error = this.#deps.store(group, assignments);
    if (error !== 'NONE') {
      this.failSyncs(group, error);
      this.prepareOrCompleteJoin(group, `the assignment could not be stored: ${error}`);
      return;
    }
    for (const member of group.members.values()) {
      member.assignment = assignments.get(member.memberId) ?? Buffer.alloc(0);
    }
    this.transitionTo(group, 'Stable', 'the leader assigned');
    for (const member of group.members.values()) {
      if (member.syncCallback === undefined) continue;
      this.refreshSession(group, member);
      member.completeSync(buildSyncResponse(group, member));
    }
  }

  /** Clears the assignments and fails every pending SyncGroup with `error`. */
  failSyncs(group: ClassicGroup, error: ErrorName): void {
    for (const member of group.members.values()) {
      member.assignment = Buffer.alloc(0);
      if (member.syncCallback === undefined) continue;
      this.refreshSession(group, member);
      member.completeSync(syncErrorResponse(error));
    }
  }

  transitionTo(group: ClassicGroup, state: GroupState, reason: string): void {
    const from = group.state;
    group.transitionTo(state, this.#deps.clock.nowMs());
    this.#publishStateChange(group, from, reason);
  }

  #publishStateChange(group: ClassicGroup, from: GroupState, reason: string): void {
    this.#deps.bus.publish('group.stateChanged', {
      groupId: group.groupId,
      from,
      to: group.state,
      generation: group.generationId,
      members: group.members.size,
      reason,
    });
  }

  /** Removes a member and fails its pending requests. The caller must trigger the rebalance. */
  removeMember(group: ClassicGroup, member: ClassicMember): void {
    this.cancelMemberTimer(group, member.memberId);
    member.completeJoin(joinErrorResponse('UNKNOWN_MEMBER_ID', ''));
    member.completeSync(syncErrorResponse('UNKNOWN_MEMBER_ID'));
    group.remove(member.memberId);
  }

  /** Restarts the member's session timeout. */
  refreshSession(group: ClassicGroup, member: ClassicMember): void {
    this.scheduleExpiry(group, member.memberId, member.sessionTimeoutMs);
  }

  /** Schedules the member's removal after `timeoutMs`. An existing member with a pending request does not expire. */
  scheduleExpiry(group: ClassicGroup, memberId: string, timeoutMs: number): void {
    this.#timers.schedule(memberTimerKey(group, memberId), timeoutMs, () => {
      const member = group.members.get(memberId);
      if (group.pendingMembers.has(memberId)) group.remove(memberId);
      else if (member === undefined || hasSatisfiedHeartbeat(member)) return;
      else {
        this.#deps.bus.publish('group.sessionExpired', { groupId: group.groupId, memberId });
        this.removeMember(group, member);
      }
      if (group.isInState('Stable', 'CompletingRebalance')) {
        if (member !== undefined) this.prepareOrCompleteJoin(group, 'a member session expired');
      } else if (group.isInState('PreparingRebalance') && group.haveAllMembersJoined) {
        this.#completeJoin(group, 'members that did not rejoin were removed');
      }
    });
  }

  /**
   * Returns the timeout that removes a member if it sends nothing more. A rebalance removes a member that is late, unless that is a
   * static one in the join phase. A member that outlasts a phase gets a new session at its end.
   */
  findSession(group: ClassicGroup, memberId: string): MemberTimeout | undefined {
    const member = group.members.get(memberId);
    if (member === undefined) return undefined;
    const findOwn = (each: ClassicMember) =>
      each.isAwaitingJoin || each.syncCallback
        ? undefined
        : this.#timers.find(memberTimerKey(group, each.memberId));
    const join = this.#timers.find(joinTimerKey(group));
    const phase = join ?? this.#timers.find(syncTimerKey(group));
    const session = findOwn(member);
    const isLate = join !== undefined || group.pendingSyncMembers.has(memberId);
    if (phase === undefined || (session && (!isLate || session.expiresAtMs <= phase.expiresAtMs)))
      return session;
    if (session && !(join && member.isStatic)) return { ...phase, session, isRebalanceTimeout: true };
    const ends = [...group.members.values()].flatMap((each) => findOwn(each)?.expiresAtMs ?? []);
    const phaseEndMs = Math.min(phase.expiresAtMs, ends.length > 0 ? Math.max(...ends) : Infinity);
    const timeoutMs = Math.min(member.sessionTimeoutMs, group.rebalanceTimeoutMs);
    return {
      timeoutMs,
      expiresAtMs: phaseEndMs + timeoutMs,
      session: session ?? { timeoutMs, expiresAtMs: phaseEndMs + timeoutMs },
      isRebalanceTimeout: timeoutMs < member.sessionTimeoutMs,
    };
  }

  cancelMemberTimer(group: ClassicGroup, memberId: string): void {
    this.#timers.cancel(memberTimerKey(group, memberId));
  }

  /** Fails every pending JoinGroup and SyncGroup with `error`. */
  failPendingRequests(group: ClassicGroup, error: ErrorName): void {
    for (const member of group.members.values()) {
      member.completeJoin(joinErrorResponse(error, member.memberId));
      member.completeSync(syncErrorResponse(error));
    }
  }

  /** Fails the pending requests and cancels the timeouts of a group that is being removed. */
  closeGroup(group: ClassicGroup, error: ErrorName): void {
    this.failPendingRequests(group, error);
    for (const memberId of group.members.keys()) this.cancelMemberTimer(group, memberId);
    for (const memberId of group.pendingMembers) this.cancelMemberTimer(group, memberId);
    this.#timers.cancel(joinTimerKey(group));
    this.#timers.cancel(syncTimerKey(group));
  }
}

/** The timeout that removes a member if it sends nothing more. */
export interface MemberTimeout extends PendingTimeout {
  /** Its present or next session, if that can differ. */
  readonly session?: PendingTimeout;
  readonly isRebalanceTimeout?: boolean;
}

/** Returns true if a pending request keeps the member alive. New members remain subject to their join timeout. */
function hasSatisfiedHeartbeat(member: ClassicMember): boolean {
  return (member.isAwaitingJoin || member.syncCallback !== undefined) && !member.isNew;
}

/** Builds the SyncGroup response for a member of a stable group. */
export function buildSyncResponse(group: ClassicGroup, member: ClassicMember): SyncGroupResult {
  return {
    error: 'NONE',
    protocolType: group.protocolType,
    protocolName: group.protocolName,
    assignment: member.assignment,
  };
}

function joinTimerKey(group: ClassicGroup): string {
  return `join ${group.groupId}`;
}
function syncTimerKey(group: ClassicGroup): string {
  return `sync ${group.groupId}`;
}
function memberTimerKey(group: ClassicGroup, memberId: string): string {
  return `member ${group.groupId} ${memberId}`;
}
