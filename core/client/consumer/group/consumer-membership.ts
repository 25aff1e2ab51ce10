import type { Cancel, Clock } from '#core/base/clock.ts';
import type { ConsumerConfig } from '#core/config/client/consumer-config.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import type { ConsumerGroupHeartbeat } from '#core/protocol/messages/68-consumer-group-heartbeat.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { createKafkaError } from '../../client-error.ts';
import { Deadline } from '../../deadline.ts';
import type { ConsumerGroupMetadata } from '../../offsets.ts';
import type { RebalanceListener } from '../consumer.ts';
import type { MembershipDeps } from './classic-membership.ts';
import { ConsumerHeartbeat, JOIN_EPOCH, LEAVE_EPOCH, LEAVE_STATIC_EPOCH } from './consumer-heartbeat.ts';
import type { GroupMembership } from './group-membership.ts';
import { toHeartbeatError } from './heartbeat-error.ts';
import type { LocalAssignment } from './local-assignment.ts';
import { AssignmentResolver, isSameAssignment } from './local-assignment.ts';

/**
 * The state of a group member.
 * - `outside`: not subscribed.
 * - `joining`: sending heartbeats with epoch 0.
 * - `stable`: no assignment change is pending.
 * - `reconciling`: the target assignment differs from the owned partitions.
 * - `acknowledging`: reconciled, but not yet reported to the coordinator.
 * - `fenced`, `stale`: removed by the coordinator, or left on poll timeout. The next poll releases the partitions and
 *   rejoins.
 * - `fatal`: failed permanently.
 */
type MemberState =
  | 'outside'
  | 'joining'
  | 'stable'
  | 'reconciling'
  | 'acknowledging'
  | 'fenced'
  | 'stale'
  | 'fatal';

const HEARTBEATING_STATES: ReadonlySet<MemberState> = new Set([
  'joining',
  'stable',
  'reconciling',
  'acknowledging',
]);
const NO_EPOCH = -1;

/**
 * Manages group membership under the consumer protocol. The coordinator computes the target assignment. Each member
 * independently revokes old partitions, adds new ones and acknowledges the result.
 *
 * Heartbeats run in the background; reconciliation and its callbacks run inside `poll()`.
 * @see Kafka's `ConsumerMembershipManager`, `AbstractHeartbeatRequestManager`, KIP-848
 */
export class ConsumerMembership implements GroupMembership {
  readonly groupTopics: readonly string[] = [];
  /** Always `undefined`: the coordinator validates commits by member epoch. */
  readonly commitBlocker = undefined;
  readonly #clock: Clock;
  readonly #deps: MembershipDeps;
  readonly #config: ConsumerConfig;
  readonly #memberId: string;
  readonly #heartbeat: ConsumerHeartbeat;
  readonly #assignmentResolver: AssignmentResolver;
  #state: MemberState = 'outside';
  #epoch = JOIN_EPOCH;
  #target: LocalAssignment | undefined;
  #current: LocalAssignment | undefined;
  #commitDeadline: Deadline | undefined;
  #fatalError: Error | undefined;
  #intervalMs: number;
  #failures = 0;
  #isHeartbeatInFlight = false;
  /** True if the next heartbeat must be sent without waiting for the interval. */
  #shouldHeartbeatNow = false;
  #lastPollMs = 0;
  #cancelHeartbeat: Cancel = () => undefined;

  /** @param memberId Client-generated ID, kept across rejoins for the consumer's lifetime. */
  constructor(clock: Clock, deps: MembershipDeps, config: ConsumerConfig, memberId: string) {
    this.#clock = clock;
    this.#deps = deps;
    this.#config = config;
    this.#memberId = memberId;
    this.#heartbeat = new ConsumerHeartbeat(deps.coordinator, deps.subscription, config);
    this.#assignmentResolver = new AssignmentResolver(deps.metadata);
    this.#intervalMs = config['heartbeat.interval.ms'];
  }

  get metadata(): ConsumerGroupMetadata {
    return {
      groupId: this.#deps.coordinator.groupId,
      generationId: this.#epoch > JOIN_EPOCH ? this.#epoch : NO_EPOCH,
      memberId: this.#memberId,
      groupInstanceId: this.#config['group.instance.id'],
    };
  }

  onSubscriptionUpdated(listener: RebalanceListener): void {
    this.#deps.owned.listener = listener;
    if (this.#state === 'outside') this.#startJoining();
    else this.#requestHeartbeat();
  }

  requestRejoin(): void {
    // No-op: only the coordinator triggers rebalances in this protocol.
  }

  onCommitRejected(): void {
    // No-op: the next heartbeat response updates the member state.
  }

  async poll(deadline: Deadline): Promise<void> {
    this.#lastPollMs = this.#clock.monotonicMs();
    const fatal = this.#fatalError;
    this.#fatalError = undefined;
    if (this.#state === 'fenced' || this.#state === 'stale') {
      await this.#releaseAssignment();
      this.#startJoining();
    } else if (this.#state === 'fatal') {
      await this.#releaseAssignment();
    }
    if (fatal !== undefined) throw fatal;
    if (this.#state === 'reconciling') await this.#reconcile(deadline);
    this.#deps.owned.throwIfFailed();
  }

  async leave(deadline: Deadline): Promise<void> {
    const { owned, coordinator } = this.#deps;
    this.#cancelHeartbeat();
    const isMember = this.#epoch > JOIN_EPOCH;
    if (!isMember) await owned.markAllLost();
    else if (owned.all.length > 0) await owned.revoke(owned.all);
    const wasHeartbeating = HEARTBEATING_STATES.has(this.#state);
    this.#reset('outside');
    if (wasHeartbeating && coordinator.isKnown) await deadline.waitFor(this.#sendLeave());
    owned.throwIfFailed();
  }

  #reset(state: MemberState): void {
    this.#state = state;
    this.#epoch = JOIN_EPOCH;
    this.#target = undefined;
    this.#current = undefined;
    this.#commitDeadline = undefined;
    this.#heartbeat.resetSentFields();
  }

  #startJoining(): void {
    if (this.#state === 'fatal') return;
    this.#reset('joining');
    this.#requestHeartbeat();
  }

  async #releaseAssignment(): Promise<void> {
    this.#current = undefined;
    await this.#deps.owned.markAllLost();
  }

  // Heartbeats.

  #requestHeartbeat(): void {
    this.#shouldHeartbeatNow = true;
    this.#schedule(0);
  }

  #schedule(delayMs: number): void {
    this.#cancelHeartbeat();
    this.#cancelHeartbeat = this.#clock.schedule(delayMs, () => void this.#runHeartbeat());
  }

  async #runHeartbeat(): Promise<void> {
    if (this.#isHeartbeatInFlight || !HEARTBEATING_STATES.has(this.#state)) return;
    if (this.#clock.monotonicMs() - this.#lastPollMs > this.#config['max.poll.interval.ms']) {
      this.#handlePollTimeout();
      return;
    }
    this.#isHeartbeatInFlight = true;
    this.#shouldHeartbeatNow = false;
    const delayMs = await this.#sendHeartbeat();
    this.#isHeartbeatInFlight = false;
    if (HEARTBEATING_STATES.has(this.#state)) this.#schedule(this.#shouldHeartbeatNow ? 0 : delayMs);
    this.#deps.onProgress();
  }

  /** Sends one heartbeat and handles the response. Returns the delay before the next heartbeat, in ms. */
  async #sendHeartbeat(): Promise<number> {
    const epoch = this.#epoch;
    try {
      const timeoutMs = this.#config['request.timeout.ms'];
      if (!(await this.#deps.coordinator.ensureReady(new Deadline(this.#clock, timeoutMs))))
        return this.#nextBackoffMs();
      const report = { memberId: this.#memberId, memberEpoch: epoch, owned: this.#current?.topics ?? [] };
      const isAck = this.#state === 'acknowledging';
      // Change state before sending, so that a reconciliation that completes meanwhile gets its own acknowledgement.
      if (isAck) this.#state = this.#isReconciled ? 'stable' : 'reconciling';
      const response = await this.#heartbeat.send(report);
      if (epoch !== this.#epoch || !HEARTBEATING_STATES.has(this.#state)) return 0;
      const error = errorName(response.errorCode);
      if (error !== 'NONE') return this.#handleError(error, response.errorMessage);
      this.#failures = 0;
      this.#intervalMs = response.heartbeatIntervalMs;
      this.#handleResponse(response);
      return this.#intervalMs;
    } catch (error) {
      this.#heartbeat.resetSentFields();
      if (error instanceof KafkaError && error.retriable) return this.#nextBackoffMs();
      this.#fail(toHeartbeatError(error));
      return 0;
    }
  }

  #nextBackoffMs(): number {
    return this.#deps.backoff.delayMs(this.#failures++);
  }

  #handleResponse({ memberEpoch, assignment }: ResponseData<typeof ConsumerGroupHeartbeat>): void {
    if (memberEpoch < JOIN_EPOCH) return;
    this.#epoch = memberEpoch;
    if (this.#state === 'joining') this.#state = 'stable';
    if (assignment === null) return;
    const { topicPartitions: topics } = assignment;
    const previous = this.#target;
    if (previous === undefined || !isSameAssignment(previous.topics, topics))
      this.#target = { localEpoch: (previous?.localEpoch ?? 0) + 1, topics };
    if (!this.#isReconciled) this.#state = 'reconciling';
  }

  /** Handles an error response. Returns the delay before the next heartbeat, in ms. */
  #handleError(error: ErrorName, message: string | null): number {
    this.#heartbeat.resetSentFields();
    if (this.#deps.coordinator.markUnknownIfMoved(error)) return 0;
    if (error === 'FENCED_MEMBER_EPOCH' || error === 'UNKNOWN_MEMBER_ID') {
      this.#reset('fenced');
      return 0;
    }
    if (ERRORS[error].retriable) return this.#nextBackoffMs();
    const failure = toHeartbeatError(createKafkaError(error, message));
    // Topic access may be granted later, so report the error but stay in the group.
    if (error === 'TOPIC_AUTHORIZATION_FAILED') this.#fatalError = failure;
    else this.#fail(failure);
    return this.#nextBackoffMs();
  }

  #fail(error: Error): void {
    this.#reset('fatal');
    this.#fatalError = error;
    this.#deps.onProgress();
  }

  // Reconciliation.

  get #isReconciled(): boolean {
    return (
      this.#target !== undefined &&
      this.#current?.localEpoch === this.#target.localEpoch &&
      isSameAssignment(this.#current.topics, this.#target.topics)
    );
  }

  async #reconcile(deadline: Deadline): Promise<void> {
    const { owned, isAutoCommit } = this.#deps;
    const target = this.#target;
    if (target === undefined || this.#isReconciled) return;
    const { topics, partitions } = this.#assignmentResolver.resolve(target.topics);
    const isSameTarget = this.#current?.localEpoch === target.localEpoch;
    if (this.#current !== undefined && isSameAssignment(topics, this.#current.topics)) {
      if (!isSameTarget) this.#acknowledge({ localEpoch: target.localEpoch, topics });
      return;
    }
    const revoked = owned.without(partitions);
    if (isAutoCommit) {
      this.#commitDeadline ??= new Deadline(this.#clock, this.#config['max.poll.interval.ms']);
      const deadlines = { until: deadline, commitDeadline: this.#commitDeadline };
      if (!(await owned.commit(revoked, deadlines))) return;
      this.#commitDeadline = undefined;
    }
    if (this.#target !== target) return;
    if (revoked.length > 0) await owned.revoke(revoked);
    if (owned.hasFailed || this.#target !== target) return;
    await owned.assign(partitions);
    if (owned.hasFailed || this.#target !== target) return;
    this.#acknowledge({ localEpoch: target.localEpoch, topics });
  }

  #acknowledge(current: LocalAssignment): void {
    this.#current = current;
    this.#state = 'acknowledging';
    this.#requestHeartbeat();
  }

  // Leaving.

  /** Leaves the group after `max.poll.interval.ms` expires. The partitions are released locally on the next poll. */
  #handlePollTimeout(): void {
    void this.#sendLeave();
    this.#reset('stale');
    this.#deps.onProgress();
  }

  async #sendLeave(): Promise<void> {
    const isStatic = this.#config['group.instance.id'] !== null;
    const memberEpoch = isStatic ? LEAVE_STATIC_EPOCH : LEAVE_EPOCH;
    try {
      await this.#heartbeat.sendLeave({ memberId: this.#memberId, memberEpoch });
    } catch (error) {
      // Best effort: the coordinator removes the member when its session times out.
      if (!(error instanceof KafkaError)) throw error;
    }
  }
}
