import { type Clock, sleep } from '#core/base/clock.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import { andThen, type MaybePromise } from '#core/base/maybe-promise.ts';
import { getEffectiveMinIsr } from '#core/base/min-isr.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { CheckRecorder } from '#core/events/check-recorder.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { AppendOptions, AppendResult } from '#core/log/log-types.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { IsrProposal } from '../controller/controller.ts';
import type { PartitionState } from '../controller/partition-state.ts';
import type { MetadataCache } from '../metadata/metadata-cache.ts';
import { type FollowerFetch, FollowerState } from './follower-state.ts';
import type { Purgatory } from './purgatory.ts';

/** Interval between attempts to truncate a log after an I/O error or during an export. */
const TRUNCATION_RETRY_MS = 1000;

/** The dependencies that a broker's partitions share. */
export interface PartitionContext {
  readonly nodeId: number;
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly logs: LogManager;
  readonly metadata: MetadataCache;
  readonly purgatory: Purgatory;
  /** `replica.lag.time.max.ms` */
  readonly lagMsMax: number;
  /** Called when a truncation has ended, so that the state that arrived meanwhile can be applied. */
  onTruncated(partition: Partition): void;
}

/** A request that waits for the followers. */
interface Waiter {
  isDone(): boolean;
  complete(error: ErrorName): void;
}

/**
 * The local replica of a partition: its role, its log and, on the leader, the positions of the followers.
 *
 * The leader advances the high watermark to the lowest log end offset in the ISR, unless the ISR is below
 * `min.insync.replicas`. It never changes the ISR itself; it proposes a change, which takes effect with the
 * controller's next image. That call is synchronous, so there is no pending ISR as in Kafka.
 * @see Kafka's `Partition`, `DelayedProduce`, `DelayedDeleteRecords`
 */
export class Partition {
  readonly topicPartition: TopicPartition;
  readonly topicId: string;
  readonly log: PartitionLog;
  /** The purgatory key of consumer fetches. */
  readonly #name: string;
  readonly #context: PartitionContext;
  readonly #waiters = new Set<Waiter>();
  #role: 'leader' | 'follower' | 'offline' = 'offline';
  #state: PartitionState;
  #minIsr = 1;
  #followers: readonly FollowerState[] = [];
  #epochStartOffset = 0;
  #isTruncating = false;
  /** The high watermark at the last notification of the waiting consumer fetches. */
  #notifiedHighWatermark = 0;
  /** An upper bound for the size of the batches above the high watermark. */
  #uncommittedBytes = 0;

  /** The partition is offline until `applyState` succeeds. */
  constructor(context: PartitionContext, log: PartitionLog, topicId: string, state: PartitionState) {
    this.#context = context;
    this.log = log;
    this.topicPartition = log.topicPartition;
    this.topicId = topicId;
    this.#name = partitionName(log.topicPartition);
    this.#state = state;
  }

  get role(): 'leader' | 'follower' | 'offline' {
    return this.#role;
  }

  /** The controller's state that was last applied. */
  get state(): PartitionState {
    return this.#state;
  }

  /**
   * True while the follower removes divergent records. It then serves no requests and its role cannot change.
   */
  get isTruncating(): boolean {
    return this.#isTruncating;
  }

  /** True if the ISR is smaller than `min.insync.replicas`, which is capped at the number of replicas. */
  get isUnderMinIsr(): boolean {
    return this.#state.isr.length < this.#minIsr;
  }

  /**
   * True if the previous leader may have reported a higher high watermark than this one has reached
   * (KIP-207).
   */
  get isHighWatermarkStale(): boolean {
    return this.#role === 'leader' && this.log.highWatermark < this.#epochStartOffset;
  }

  /** The lowest log start offset among the leader and the followers that are alive. */
  get lowWatermark(): number {
    const alive = this.#followers.filter(({ nodeId }) => this.#context.metadata.isAlive(nodeId));
    return Math.min(this.log.logStartOffset, ...alive.map(({ logStartOffset }) => logStartOffset));
  }

  /**
   * Applies the controller's state. A new leader epoch fails the waiting requests and sets the role.
   * @throws On an I/O error. The partition is then offline, and the call can be repeated.
   */
  applyState(state: PartitionState, minIsr: number): void {
    const isNewEpoch = this.#role === 'offline' || state.leaderEpoch !== this.#state.leaderEpoch;
    this.#state = state;
    this.#minIsr = getEffectiveMinIsr(minIsr, state.replicas);
    if (isNewEpoch) {
      this.close();
      if (state.leader === this.#context.nodeId) this.#becomeLeader();
      else this.log.becomeFollower(state.leaderEpoch);
      this.#role = state.leader === this.#context.nodeId ? 'leader' : 'follower';
    }
    this.checkProgress();
  }

  /** Takes the partition offline and completes the requests that wait for it. */
  close(): void {
    this.#role = 'offline';
    for (const waiter of this.#waiters) waiter.complete('NOT_LEADER_OR_FOLLOWER');
    this.#context.purgatory.notifyClosed(this.#name);
    this.#completeFollowerFetches();
    this.#followers = [];
    this.#notifiedHighWatermark = this.log.highWatermark;
    this.#uncommittedBytes = this.log.highWatermark < this.log.logEndOffset ? Number.POSITIVE_INFINITY : 0;
  }

  /** Returns whether the ISR is large enough for a write with acks=all. */
  checkMinIsr(checks: CheckRecorder | undefined): boolean {
    const { replicas, isr } = this.#state;
    if (replicas.length === 1) return true;
    checks?.record('minIsr', !this.isUnderMinIsr, {
      isrSize: isr.length,
      'min.insync.replicas': this.#minIsr,
    });
    return !this.isUnderMinIsr;
  }

  /** Appends one batch as the leader. See `PartitionLog.append`. */
  append(records: Buffer, options: Omit<AppendOptions, 'leaderEpoch'>): MaybePromise<AppendResult> {
    // The spread comes last, because older versions of V8 create a hidden class per call for properties that follow one.
    return andThen(
      this.log.append(records, { leaderEpoch: this.#state.leaderEpoch, ...options }),
      (result) => {
        if (result.error !== 'NONE' || result.isDuplicate) return result;
        this.#uncommittedBytes += records.length;
        for (const { purgatoryKey } of this.#followers)
          this.#context.purgatory.notifyAppended(purgatoryKey, records.length);
        this.checkProgress();
        return result;
      },
    );
  }

  /** See `ReplicaManager.awaitReplication`. */
  awaitReplication(requiredOffset: number, timeoutMs: number): MaybePromise<ErrorName> {
    if (this.log.highWatermark >= requiredOffset) return 'NONE';
    return this.#wait(() => this.log.highWatermark >= requiredOffset, timeoutMs);
  }

  /** Waits until the followers that are alive have raised their log start offsets to the leader's. */
  awaitLowWatermark(timeoutMs: number): MaybePromise<ErrorName> {
    const { logStartOffset } = this.log;
    if (this.lowWatermark >= logStartOffset) return 'NONE';
    this.#completeFollowerFetches();
    return this.#wait(() => this.lowWatermark >= logStartOffset, timeoutMs);
  }

  /** Returns whether this replica is the leader and the given broker is one of its followers. */
  hasFollower(nodeId: number): boolean {
    return this.#followers.some((follower) => follower.nodeId === nodeId);
  }

  /**
   * Records the position of a follower whose log is a prefix of this one.
   * @returns A proposal if the follower can now join the ISR.
   */
  onFollowerFetch(nodeId: number, fetch: FollowerFetch): IsrProposal | undefined {
    const follower = this.#followers.find((candidate) => candidate.nodeId === nodeId);
    if (follower === undefined) return undefined;
    const hasMoved = follower.update(fetch, this.log.logEndOffset, this.#context.clock.monotonicMs());
    if (hasMoved) this.checkProgress();
    const { isr } = this.#state;
    if (isr.includes(nodeId) || !this.#isIsrEligible(follower)) return undefined;
    // The follower must have every record that this leader or an earlier one may have committed.
    const isCaughtUp = fetch.fetchOffset >= Math.max(this.log.highWatermark, this.#epochStartOffset);
    return isCaughtUp ? this.#propose([...isr, nodeId]) : undefined;
  }

  /** Returns a proposal if followers in the ISR have lagged for longer than `replica.lag.time.max.ms`. */
  findLaggingFollowers(): IsrProposal | undefined {
    const lagging = this.#followers
      .filter((follower) => !this.#isInSync(follower))
      .map(({ nodeId }) => nodeId);
    const isr = this.#state.isr.filter((nodeId) => !lagging.includes(nodeId));
    return isr.length < this.#state.isr.length ? this.#propose(isr) : undefined;
  }

  /**
   * On the leader, advances the high watermark if possible and completes the requests that no longer need to
   * wait.
   */
  checkProgress(): void {
    if (this.#role !== 'leader') return;
    if (!this.isUnderMinIsr) {
      let offset = this.log.logEndOffset;
      for (const follower of this.#followers) {
        // Also wait for a follower that is about to join the ISR. Otherwise it could never reach the high
        // watermark under load.
        const isRequired =
          this.#state.isr.includes(follower.nodeId) ||
          (this.#isIsrEligible(follower) && this.#isInSync(follower));
        if (isRequired) offset = Math.min(offset, follower.logEndOffset);
      }
      this.#advanceHighWatermark(offset);
    }
    for (const waiter of this.#waiters) if (waiter.isDone()) waiter.complete('NONE');
  }

  /**
   * Appends fetched batches as a follower, and adopts the leader's high watermark and log start offset.
   * @throws The errors of `PartitionLog.appendAsFollower`.
   */
  appendAsFollower(
    records: Buffer | null,
    leader: { readonly highWatermark: number; readonly logStartOffset: number },
  ): void {
    const { log } = this;
    if (records !== null) {
      this.#uncommittedBytes += records.length;
      log.appendAsFollower(records);
    }
    this.#advanceHighWatermark(leader.highWatermark);
    if (leader.logStartOffset > log.logStartOffset)
      log.deleteRecordsBefore(Math.min(leader.logStartOffset, log.highWatermark));
  }

  /**
   * Truncates the follower's log, retrying until it succeeds or the partition is closed. See
   * `PartitionLog.truncateTo`.
   */
  async truncateTo(offset: number): Promise<void> {
    const { clock, logs } = this.#context;
    const toRetry = (error: unknown): false => {
      if (isDiskError(error)) return false;
      throw error;
    };
    this.#isTruncating = true;
    while (this.#role !== 'offline' && !(await logs.truncateTo(this.log, offset).catch(toRetry)))
      await sleep(clock, TRUNCATION_RETRY_MS);
    this.#isTruncating = false;
    this.#notifiedHighWatermark = this.log.highWatermark;
    if (this.#role !== 'offline') this.#context.onTruncated(this);
  }

  #becomeLeader(): void {
    const { leaderEpoch, replicas, isr } = this.#state;
    const { nodeId, clock } = this.#context;
    this.log.becomeLeader(leaderEpoch, replicas.length > 1);
    this.#epochStartOffset = this.log.logEndOffset;
    this.#followers = replicas
      .filter((id) => id !== nodeId)
      .map((id) => new FollowerState(id, isr.includes(id) ? clock.monotonicMs() : Number.NEGATIVE_INFINITY));
    // The followers' waiting fetches do not include this partition yet.
    this.#completeFollowerFetches();
  }

  #completeFollowerFetches(): void {
    for (const { purgatoryKey } of this.#followers) this.#context.purgatory.expire(purgatoryKey);
  }

  #advanceHighWatermark(offset: number): void {
    const { log } = this;
    const { purgatory, bus } = this.#context;
    log.advanceHighWatermark(offset);
    const { highWatermark } = log;
    if (highWatermark <= this.#notifiedHighWatermark) return;
    this.#notifiedHighWatermark = highWatermark;
    purgatory.notifyAppended(this.#name, this.#uncommittedBytes);
    if (highWatermark === log.logEndOffset) this.#uncommittedBytes = 0;
    if (this.#state.replicas.length === 1 || !bus.isObserved) return;
    const { topic, partition } = this.topicPartition;
    const isLeader = this.#role === 'leader';
    bus.publish('replica.highWatermarkChanged', {
      topic,
      partition,
      isLeader,
      highWatermark,
      lastStableOffset: log.lastStableOffset,
    });
  }

  #isInSync(follower: FollowerState): boolean {
    const { clock, lagMsMax } = this.#context;
    return (
      follower.logEndOffset === this.log.logEndOffset ||
      clock.monotonicMs() - follower.lastCaughtUpMs <= lagMsMax
    );
  }

  /**
   * Returns whether the follower is unfenced and has not restarted since its last fetch (KIP-841, KIP-903).
   */
  #isIsrEligible({ nodeId, brokerEpoch }: FollowerState): boolean {
    const broker = this.#context.metadata.broker(nodeId);
    return broker?.isFenced === false && broker.epoch === brokerEpoch;
  }

  #propose(isr: readonly number[]): IsrProposal {
    const { topicPartition, topicId } = this;
    return { topicPartition, topicId, partitionEpoch: this.#state.partitionEpoch, isr };
  }

  #wait(isDone: () => boolean, timeoutMs: number): Promise<ErrorName> {
    return new Promise((resolve) => {
      const complete = (error: ErrorName): void => {
        cancelTimer();
        this.#waiters.delete(waiter);
        resolve(error);
      };
      const waiter = { isDone, complete };
      const cancelTimer = this.#context.clock.schedule(Math.max(0, timeoutMs), () =>
        complete('REQUEST_TIMED_OUT'),
      );
      this.#waiters.add(waiter);
    });
  }
}
