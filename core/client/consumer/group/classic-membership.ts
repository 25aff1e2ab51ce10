import type { Cancel, Clock } from '#core/base/clock.ts';
import type { ConsumerConfig } from '#core/config/client/consumer-config.ts';
import { ERRORS, type ErrorName, errorName } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { Heartbeat } from '#core/protocol/messages/12-heartbeat.ts';
import { LeaveGroup } from '#core/protocol/messages/13-leave-group.ts';
import { createKafkaError } from '../../client-error.ts';
import { Deadline } from '../../deadline.ts';
import type { Backoff } from '../../network/backoff.ts';
import type { Metadata } from '../../network/metadata.ts';
import type { ConsumerGroupMetadata } from '../../offsets.ts';
import type { RebalanceListener } from '../consumer.ts';
import type { SubscriptionState } from '../subscription-state.ts';
import type { CommitBlocker } from './commit-manager.ts';
import type { GroupCoordinatorClient } from './group-coordinator-client.ts';
import {
  type Generation,
  GroupJoin,
  NO_GENERATION,
  NO_GENERATION_ID,
  type SyncedAssignment,
} from './group-join.ts';
import type { OwnedPartitions } from './owned-partitions.ts';

interface MembershipDeps {
  readonly coordinator: GroupCoordinatorClient;
  readonly metadata: Metadata;
  readonly subscription: SubscriptionState;
  readonly owned: OwnedPartitions;
  readonly backoff: Backoff;
  readonly isAutoCommit: boolean;
  /** Notifies a waiting `poll()` that there is work to do. */
  readonly onProgress: () => void;
}

/**
 * Manages group membership under the classic protocol: joining, heartbeats, rebalances and leaving.
 *
 * Rebalance callbacks and assignment changes never run in the background. Between polls, only heartbeats and a pending
 * JoinGroup or SyncGroup make progress. Rebalances are eager: all partitions are revoked first.
 * @see Kafka's `AbstractCoordinator`, `ConsumerCoordinator`
 */
export class ClassicMembership {
  readonly #clock: Clock;
  readonly #deps: MembershipDeps;
  readonly #config: ConsumerConfig;
  readonly #join: GroupJoin;
  readonly #heartbeat: ClassicHeartbeat;
  #generation: Generation = NO_GENERATION;
  /** The generation of the latest assignment. Unlike `#generation`, it is never reset. */
  #assignedGeneration: Generation = NO_GENERATION;
  #isRejoinNeeded = true;
  #rejoinReason = '';
  /** True until partitions have been revoked for the next rebalance. */
  #needsJoinPrepare = true;
  /** Deadline for the auto-commit that precedes a rebalance. */
  #prepareDeadline: Deadline | undefined;
  #pendingJoin: Promise<void> | undefined;
  #joined: SyncedAssignment | undefined;
  #fatalError: Error | undefined;
  /** Incremented by `leave()`, so that the result of an earlier join is discarded. */
  #leaveCount = 0;

  constructor(clock: Clock, deps: MembershipDeps, config: ConsumerConfig) {
    this.#clock = clock;
    this.#deps = deps;
    this.#config = config;
    this.#join = new GroupJoin(deps.coordinator, deps.metadata, deps.subscription, config);
    this.#heartbeat = new ClassicHeartbeat(
      clock,
      {
        coordinator: deps.coordinator,
        member: () => (this.#generation.generationId === NO_GENERATION_ID ? undefined : this.#generation),
        onError: (error) => this.#handleHeartbeatError(error),
        onFailure: (error) => this.#fail(error),
        onPollTimeout: () => this.#handlePollTimeout(),
      },
      config,
    );
  }

  /** Topics whose metadata is needed in addition to this consumer's subscription. */
  get groupTopics(): readonly string[] {
    return this.#join.groupTopics;
  }
  /** The member identity sent with offset commits. */
  get metadata(): ConsumerGroupMetadata {
    const { generationId, memberId } = this.#generation;
    const groupInstanceId = this.#config['group.instance.id'];
    return { groupId: this.#deps.coordinator.groupId, generationId, memberId, groupInstanceId };
  }

  /**
   * The member identity for transactional offset commits. An expelled member keeps its stale generation, so that the coordinator
   * rejects the commit (KIP-447). Without a generation and member ID, it would be accepted as a commit from outside the group.
   * @see Kafka's `ConsumerCoordinator.groupMetadata`
   */
  get assignedMetadata(): ConsumerGroupMetadata {
    const { generationId, memberId } = this.#assignedGeneration;
    return { ...this.metadata, generationId, memberId };
  }

  get commitBlocker(): CommitBlocker | undefined {
    if (this.#pendingJoin !== undefined && this.#joined === undefined) return 'rebalancing';
    return this.#generation.generationId === NO_GENERATION_ID ? 'notMember' : undefined;
  }

  onSubscriptionUpdated(listener: RebalanceListener): void {
    this.#deps.owned.listener = listener;
    this.requestRejoin('subscription has changed');
  }

  /** Makes the next poll rejoin the group. */
  requestRejoin(reason: string): void {
    this.#isRejoinNeeded = true;
    this.#rejoinReason = reason;
    this.#deps.onProgress();
  }

  /** Handles a commit that failed because of a rebalance, a stale generation or an unknown member ID. */
  onCommitRejected(error: ErrorName): void {
    if (error === 'REBALANCE_IN_PROGRESS')
      this.requestRejoin('offset commit failed since group is already rebalancing');
    else this.#resetGenerationAndRejoin(error, 'encountered an error from OFFSET_COMMIT response');
  }

  /** Resets the generation and requests a rejoin. The member ID is kept unless the error is UNKNOWN_MEMBER_ID. */
  #resetGenerationAndRejoin(error: ErrorName, reason: string): void {
    const memberId = error === 'UNKNOWN_MEMBER_ID' ? '' : this.#generation.memberId;
    this.#generation = { generationId: NO_GENERATION_ID, memberId };
    this.#needsJoinPrepare = true;
    this.requestRejoin(reason);
  }

  /** Advances any pending rebalance. Work unfinished at the deadline resumes on the next call. */
  async poll(deadline: Deadline): Promise<void> {
    this.#heartbeat.resetPollTimer();
    this.#throwIfFatal();
    if (this.#join.hasGroupChanged()) this.requestRejoin('cached metadata has changed');
    if (!(await this.#deps.coordinator.ensureReady(deadline))) return;
    for (let failures = 0; this.#isRejoinNeeded || this.#pendingJoin !== undefined; failures++) {
      if (this.#pendingJoin === undefined) {
        if (this.#needsJoinPrepare && !(await this.#onJoinPrepare(deadline))) return;
        this.#pendingJoin = this.#startJoin();
      }
      if (!(await deadline.waitFor(this.#pendingJoin))) return;
      this.#pendingJoin = undefined;
      this.#throwIfFatal();
      if (this.#joined !== undefined) await this.#onJoinComplete(this.#joined);
      else if (deadline.isExpired) return;
      else await deadline.sleep(this.#deps.backoff.delayMs(failures));
      if (!(await this.#deps.coordinator.ensureReady(deadline))) return;
    }
  }

  #fail(error: Error): void {
    this.#fatalError = error;
    this.#deps.onProgress();
  }

  #throwIfFatal(): void {
    const error = this.#fatalError;
    this.#fatalError = undefined;
    if (error !== undefined) throw error;
  }

  /** Auto-commits and revokes partitions before a rebalance. Returns false if the deadline expires first. */
  async #onJoinPrepare(deadline: Deadline): Promise<boolean> {
    const { owned, isAutoCommit } = this.#deps;
    this.#prepareDeadline ??= new Deadline(this.#clock, this.#config['max.poll.interval.ms']);
    if (isAutoCommit) {
      if (!(await owned.commit(deadline, this.#prepareDeadline))) return false;
    }
    this.#prepareDeadline = undefined;
    this.#needsJoinPrepare = false;
    if (this.#generation.generationId === NO_GENERATION_ID || this.#generation.memberId === '') {
      await owned.markAllLost();
    } else {
      await owned.revokeAll();
    }
    owned.throwIfFailed();
    return true;
  }

  /** Runs one join attempt. Never rejects: success sets `#joined`, and a non-retriable error sets `#fatalError`. */
  async #startJoin(): Promise<void> {
    this.#heartbeat.stop();
    const reason = this.#rejoinReason;
    this.#isRejoinNeeded = false;
    this.#rejoinReason = '';
    this.#joined = undefined;
    const leaveCount = this.#leaveCount;
    try {
      const result = await this.#join.joinAndSync(this.#generation, reason);
      // Discard the result, because the consumer left the group during the join. The coordinator removes the new member
      // when its session times out.
      if (leaveCount !== this.#leaveCount) return;
      if (result.joined === undefined) {
        this.#isRejoinNeeded = true;
        if (result.generation.generationId === NO_GENERATION_ID) this.#needsJoinPrepare = true;
      }
      this.#generation = result.generation;
      this.#joined = result.joined;
    } catch (error) {
      if (leaveCount !== this.#leaveCount) return;
      this.#isRejoinNeeded = true;
      if (!(error instanceof KafkaError) || !error.retriable) {
        this.#fatalError = error instanceof Error ? error : new Error(String(error));
      }
    }
    if (this.#joined !== undefined) this.#heartbeat.start();
    this.#deps.onProgress();
  }

  async #onJoinComplete(joined: SyncedAssignment): Promise<void> {
    const { owned, subscription } = this.#deps;
    this.#joined = undefined;
    this.#needsJoinPrepare = true;
    // Discard the assignment if the generation was reset between the join and this poll.
    if (this.#generation.generationId !== joined.generationId) return;
    this.#assignedGeneration = this.#generation;
    const { partitions } = joined;
    if (!partitions.every((partition) => subscription.isSubscribedTo(partition))) {
      this.requestRejoin('received assignment does not match the current subscription');
      return;
    }
    await owned.assign(partitions);
    owned.throwIfFailed();
  }

  #handleHeartbeatError(error: ErrorName): void {
    if (this.#deps.coordinator.markUnknownIfMoved(error)) return;
    switch (error) {
      case 'REBALANCE_IN_PROGRESS':
        this.requestRejoin('group is already rebalancing');
        break;
      case 'ILLEGAL_GENERATION':
      case 'UNKNOWN_MEMBER_ID':
        this.#resetGenerationAndRejoin(error, 'encountered an error from HEARTBEAT response');
        break;
      default:
        if (ERRORS[error].retriable) break;
        if (error === 'FENCED_INSTANCE_ID') this.#generation = NO_GENERATION;
        this.#fail(createKafkaError(error));
    }
  }

  /** Leaves the group after `max.poll.interval.ms` expires, so that the partitions are reassigned. */
  #handlePollTimeout(): void {
    void this.#sendLeave('consumer poll timeout has expired.');
    this.#resetGenerationAndRejoin('UNKNOWN_MEMBER_ID', 'consumer pro-actively leaving the group');
  }

  /**
   * Releases all partitions. A dynamic member also sends LeaveGroup, so that the group need not wait for its session
   * timeout.
   */
  async leave(deadline: Deadline, reason: string): Promise<void> {
    const { owned } = this.#deps;
    this.#heartbeat.stop();
    const isMember = this.#generation.generationId !== NO_GENERATION_ID && this.#pendingJoin === undefined;
    if (!isMember) await owned.markAllLost();
    else if (owned.all.length > 0) await owned.revokeAll();
    this.#leaveCount++;
    await deadline.waitFor(this.#sendLeave(reason));
    this.#generation = NO_GENERATION;
    this.#isRejoinNeeded = true;
    this.#needsJoinPrepare = true;
    this.#pendingJoin = undefined;
    this.#joined = undefined;
    owned.throwIfFailed();
  }

  async #sendLeave(reason: string): Promise<void> {
    const { coordinator } = this.#deps;
    const { memberId } = this.#generation;
    if (this.#config['group.instance.id'] !== null || memberId === '' || !coordinator.isKnown) return;
    try {
      await coordinator.request({
        api: LeaveGroup,
        body: (version) =>
          version >= 3
            ? { groupId: coordinator.groupId, members: [{ memberId, reason }] }
            : { groupId: coordinator.groupId, memberId },
      });
    } catch (error) {
      // Best effort: the coordinator removes the member when its session times out.
      if (!(error instanceof KafkaError)) throw error;
    }
  }
}

interface ClassicHeartbeatDeps {
  readonly coordinator: GroupCoordinatorClient;
  /** Returns the member's current generation, or `undefined` if it is not in the group. */
  readonly member: () => Generation | undefined;
  /** Called with the error code of a response, unless the generation changed while the request was in flight. */
  readonly onError: (error: ErrorName) => void;
  /** Called when a request fails with a non-retriable error. */
  readonly onFailure: (error: Error) => void;
  /** Called when the application has not polled for `max.poll.interval.ms`. */
  readonly onPollTimeout: () => void;
}

/**
 * Sends a Heartbeat request every `heartbeat.interval.ms` and detects when `max.poll.interval.ms` is exceeded.
 * @see Kafka's `AbstractCoordinator.HeartbeatThread`
 */
class ClassicHeartbeat {
  readonly #clock: Clock;
  readonly #deps: ClassicHeartbeatDeps;
  readonly #config: ConsumerConfig;
  #lastPollMs = 0;
  #lastResponseMs = 0;
  #cancel: Cancel = () => undefined;

  constructor(clock: Clock, deps: ClassicHeartbeatDeps, config: ConsumerConfig) {
    this.#clock = clock;
    this.#deps = deps;
    this.#config = config;
  }

  /** Records that the application called `poll()`. */
  resetPollTimer(): void {
    this.#lastPollMs = this.#clock.monotonicMs();
  }

  start(): void {
    this.#lastResponseMs = this.#clock.monotonicMs();
    this.#schedule(this.#config['heartbeat.interval.ms']);
  }

  stop(): void {
    this.#cancel();
  }

  #schedule(delayMs: number): void {
    this.#cancel();
    this.#cancel = this.#clock.schedule(delayMs, () => {
      const member = this.#deps.member();
      if (member !== undefined) void this.#runHeartbeat(member);
    });
  }

  async #runHeartbeat(member: Generation): Promise<void> {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs - this.#lastPollMs > this.#config['max.poll.interval.ms']) {
      this.#deps.onPollTimeout();
      return;
    }
    if (nowMs - this.#lastResponseMs > this.#config['session.timeout.ms'])
      this.#deps.coordinator.markUnknown();
    const error = await this.#send(member);
    if (this.#deps.member() !== member) return;
    if (error === 'NONE') this.#lastResponseMs = nowMs;
    else if (error !== undefined) this.#deps.onError(error);
    if (this.#deps.member() === undefined) return;
    const { 'heartbeat.interval.ms': intervalMs, 'retry.backoff.ms': retryMs } = this.#config;
    this.#schedule(error === undefined ? retryMs : intervalMs);
  }

  /** Returns the response's error code, or `undefined` if the request failed. */
  async #send({ generationId, memberId }: Generation): Promise<ErrorName | undefined> {
    const { coordinator } = this.#deps;
    try {
      if (!(await coordinator.ensureReady(new Deadline(this.#clock, this.#config['request.timeout.ms']))))
        return undefined;
      const { body } = await coordinator.request({
        api: Heartbeat,
        body: {
          groupId: coordinator.groupId,
          generationId,
          memberId,
          groupInstanceId: this.#config['group.instance.id'],
        },
      });
      return errorName(body.errorCode);
    } catch (error) {
      if (error instanceof KafkaError && error.retriable) return undefined;
      this.#deps.onFailure(error instanceof Error ? error : new Error(String(error)));
      return undefined;
    }
  }
}
