import type { CoordinatorTimer, PendingTimeout } from '../../runtime/coordinator-timer.ts';

/** Fences a member. If `memberEpoch` is given, does so only if the member is still at that epoch. */
export type FenceMember = (fence: {
  readonly groupId: string;
  readonly memberId: string;
  readonly memberEpoch?: number;
  readonly kind: TimerKind;
  readonly reason: string;
}) => void;

export interface GroupMemberKey {
  readonly groupId: string;
  readonly memberId: string;
}

type TimerKind = 'session' | 'rebalance' | 'classic join' | 'classic sync';

/**
 * The session, rebalance, join and sync timeouts of consumer group members. Each fences the member when it expires.
 * @see Kafka's `GroupMetadataManager.scheduleConsumerGroup*` methods
 */
export class ConsumerTimers {
  readonly #timer: CoordinatorTimer;
  readonly #fence: FenceMember;

  constructor(timer: CoordinatorTimer, fence: FenceMember) {
    this.#timer = timer;
    this.#fence = fence;
  }

  /** Starts or restarts the member's session timeout. */
  scheduleSessionTimeout(memberKey: GroupMemberKey, timeoutMs: number): void {
    this.#schedule('session', memberKey, { timeoutMs, reason: 'its session expired' });
  }

  findSession(memberKey: GroupMemberKey): PendingTimeout | undefined {
    return this.#timer.find(timerKey('session', memberKey));
  }

  /** Starts the timeout within which the member must revoke its partitions and advance past `memberEpoch`. */
  scheduleRebalanceTimeout(memberKey: GroupMemberKey, memberEpoch: number, timeoutMs: number): void {
    this.#schedule('rebalance', memberKey, {
      timeoutMs,
      memberEpoch,
      reason: 'it did not revoke partitions in time',
    });
  }

  cancelRebalanceTimeout(memberKey: GroupMemberKey): void {
    this.#timer.cancel(timerKey('rebalance', memberKey));
  }

  /** Starts the timeout within which a classic member must rejoin, unless it is already running. */
  scheduleJoinTimeout(memberKey: GroupMemberKey, timeoutMs: number): void {
    if (this.#timer.isScheduled(timerKey('classic join', memberKey))) return;
    this.#schedule('classic join', memberKey, { timeoutMs, reason: 'it did not rejoin in time' });
  }

  cancelJoinTimeout(memberKey: GroupMemberKey): void {
    this.#timer.cancel(timerKey('classic join', memberKey));
  }

  scheduleSyncTimeout(memberKey: GroupMemberKey, timeoutMs: number): void {
    this.#schedule('classic sync', memberKey, { timeoutMs, reason: 'it did not sync in time' });
  }

  cancelSyncTimeout(memberKey: GroupMemberKey): void {
    this.#timer.cancel(timerKey('classic sync', memberKey));
  }

  /** Cancels all timeouts of a member. */
  cancelTimeouts(memberKey: GroupMemberKey): void {
    for (const kind of ['session', 'rebalance', 'classic join', 'classic sync'] as const) {
      this.#timer.cancel(timerKey(kind, memberKey));
    }
  }

  #schedule(
    kind: TimerKind,
    memberKey: GroupMemberKey,
    {
      timeoutMs,
      ...fence
    }: { readonly timeoutMs: number; readonly memberEpoch?: number; readonly reason: string },
  ): void {
    const { groupId, memberId } = memberKey;
    this.#timer.schedule(timerKey(kind, memberKey), timeoutMs, () =>
      this.#fence({ groupId, memberId, kind, ...fence }),
    );
  }
}

function timerKey(kind: TimerKind, { groupId, memberId }: GroupMemberKey): string {
  return `${kind} ${groupId} ${memberId}`;
}
