import type { Clock } from '#core/base/clock.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { ConsumerConfig } from '#core/config/client/consumer-config.ts';
import { ERROR_TEXTS, ERRORS, type ErrorName, errorName } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { OffsetCommit } from '#core/protocol/messages/08-offset-commit.ts';
import { OffsetFetch } from '#core/protocol/messages/09-offset-fetch.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { ClientError, createKafkaError } from '../../client-error.ts';
import { Deadline } from '../../deadline.ts';
import { groupByTopic } from '../../group-by-topic.ts';
import type { Backoff } from '../../network/backoff.ts';
import type { ConsumerGroupMetadata, OffsetAndMetadata, PartitionOffset } from '../../offsets.ts';
import type { GroupCoordinatorClient } from './group-coordinator-client.ts';

/** Last OffsetCommit and OffsetFetch version that identifies topics by name. */
const LAST_VERSION_WITH_TOPIC_NAMES = 9;
/** First OffsetFetch version that accepts multiple groups. */
const MIN_BATCHED_VERSION = 8;
/** First OffsetFetch version with `requireStable`. */
const MIN_REQUIRE_STABLE_VERSION = 7;

const REBALANCED_MESSAGE =
  'Commit cannot be completed since the group has already rebalanced and assigned the partitions to another member. This means ' +
  'that the time between subsequent calls to poll() was longer than the configured max.poll.interval.ms, which typically implies ' +
  'that the poll loop is spending too much time message processing. You can address this either by increasing ' +
  'max.poll.interval.ms or by reducing the maximum size of batches returned in poll() with max.poll.records.';
const NOT_IN_GROUP_MESSAGE =
  'Offset commit cannot be completed since the consumer is not part of an active group for auto partition assignment; ' +
  'it is likely that the consumer was kicked out of the group.';
const MEMBER_REBALANCING_MESSAGE =
  'Offset commit cannot be completed since the consumer is undergoing a rebalance for auto partition assignment. ' +
  'You can try completing the rebalance by calling poll() and then retry the operation.';
const GROUP_REBALANCING_MESSAGE =
  'Offset commit cannot be completed since the consumer group is executing a rebalance at the moment. ' +
  'You can try completing the rebalance by calling poll() and then retry commit again';
const STALE_GENERATION_MESSAGE =
  "Offset commit cannot be completed since the consumer member's generation is already stale, meaning it has already " +
  'participated another rebalance and got a new generation. You can try completing the rebalance by calling poll() and then ' +
  'retry commit again';

/** Why offsets cannot be committed: a rebalance is in progress, or the consumer is not a group member. */
export type CommitBlocker = 'rebalancing' | 'notMember';

export interface CommitManagerDeps {
  readonly coordinator: GroupCoordinatorClient;
  readonly backoff: Backoff;
  /** Returns the current member identity. */
  readonly group: () => ConsumerGroupMetadata;
  /** Returns the reason why offsets cannot be committed now, if any. */
  readonly commitBlocker: () => CommitBlocker | undefined;
  /** Called when a commit fails because of a rebalance, a stale generation or an unknown member ID. */
  readonly onRejected: (error: ErrorName) => void;
}

/**
 * Commits and fetches the group's offsets through the group coordinator.
 * @see Kafka's `ConsumerCoordinator`
 */
export class CommitManager {
  readonly #deps: CommitManagerDeps;

  constructor(deps: CommitManagerDeps) {
    this.#deps = deps;
  }

  /**
   * Commits offsets with retries. Rejects with CommitFailedException if group membership was lost, or TimeoutException
   * at the deadline.
   */
  async commit(offsets: readonly PartitionOffset[], deadline: Deadline): Promise<void> {
    for (const { offset } of offsets) if (offset < 0) throw new RangeError(`Invalid offset: ${offset}`);
    if (offsets.length === 0) return;
    await this.#withRetries(deadline, 'committing offsets', () => this.#commitOnce(offsets));
  }

  async #commitOnce(offsets: readonly PartitionOffset[]): Promise<ErrorName> {
    const { coordinator, commitBlocker } = this.#deps;
    if (commitBlocker() === 'notMember') throw new ClientError('CommitFailedException', NOT_IN_GROUP_MESSAGE);
    if (commitBlocker() === 'rebalancing')
      throw createKafkaError('REBALANCE_IN_PROGRESS', MEMBER_REBALANCING_MESSAGE);
    const group = this.#deps.group();
    const { body } = await coordinator.request({
      api: OffsetCommit,
      versions: { max: LAST_VERSION_WITH_TOPIC_NAMES },
      body: {
        groupId: coordinator.groupId,
        generationIdOrMemberEpoch: group.generationId,
        memberId: group.memberId,
        groupInstanceId: group.groupInstanceId,
        topics: groupByTopic(offsets).map(({ topic, items }) => ({
          name: topic,
          partitions: items.map(({ partition, offset, leaderEpoch, metadata }) => ({
            partitionIndex: partition,
            committedOffset: offset,
            committedLeaderEpoch: leaderEpoch ?? -1,
            committedMetadata: metadata ?? '',
          })),
        })),
      },
    });
    let retriableError: ErrorName = 'NONE';
    for (const { name, partitions } of body.topics) {
      for (const { errorCode } of partitions) {
        const error = errorName(errorCode);
        if (error !== 'NONE') retriableError = this.#handleCommitError(error, name, group);
      }
    }
    return retriableError;
  }

  /** Returns the error code if Java retries a commit after it, and throws otherwise. */
  #handleCommitError(error: ErrorName, topic: string, sentBy: ConsumerGroupMetadata): ErrorName {
    const { coordinator, commitBlocker, group, onRejected } = this.#deps;
    if (error === 'REQUEST_TIMED_OUT') coordinator.markUnknown();
    switch (error) {
      case 'COORDINATOR_LOAD_IN_PROGRESS':
      case 'COORDINATOR_NOT_AVAILABLE':
      case 'NOT_COORDINATOR':
      case 'REQUEST_TIMED_OUT':
      case 'UNKNOWN_TOPIC_OR_PARTITION':
        return error;
      case 'REBALANCE_IN_PROGRESS':
        onRejected(error);
        throw createKafkaError(error, GROUP_REBALANCING_MESSAGE);
      case 'UNKNOWN_MEMBER_ID':
      case 'ILLEGAL_GENERATION':
        // If a rebalance changed the generation after the commit was sent, report the rebalance without resetting the
        // new generation.
        if (commitBlocker() === 'rebalancing' && group().generationId !== sentBy.generationId)
          throw createKafkaError('REBALANCE_IN_PROGRESS', STALE_GENERATION_MESSAGE);
        onRejected(error);
        throw new ClientError('CommitFailedException', REBALANCED_MESSAGE);
      case 'TOPIC_AUTHORIZATION_FAILED':
        throw createKafkaError(error, `Not authorized to access topics: [${topic}]`);
      case 'GROUP_AUTHORIZATION_FAILED':
        throw createKafkaError(error, `Not authorized to access group: ${coordinator.groupId}`);
      case 'FENCED_INSTANCE_ID':
      case 'OFFSET_METADATA_TOO_LARGE':
      case 'INVALID_COMMIT_OFFSET_SIZE':
        throw createKafkaError(error);
      default:
        throw new ClientError(
          'KafkaException',
          `Unexpected error in commit: ${ERROR_TEXTS[error].description}`,
        );
    }
  }

  /**
   * Returns the committed offsets by partition name, omitting partitions that have none. Retries while a transactional
   * offset commit is pending (KIP-447).
   */
  async fetch(
    partitions: readonly TopicPartition[],
    deadline: Deadline,
  ): Promise<ReadonlyMap<string, OffsetAndMetadata>> {
    const found = new Map<string, OffsetAndMetadata>();
    if (partitions.length > 0) {
      await this.#withRetries(deadline, 'fetching committed offsets', () =>
        this.#fetchOnce(partitions, found),
      );
    }
    return found;
  }

  async #fetchOnce(
    partitions: readonly TopicPartition[],
    found: Map<string, OffsetAndMetadata>,
  ): Promise<ErrorName> {
    const { groupId } = this.#deps.coordinator;
    const topics = groupByTopic(partitions).map(({ topic, items }) => ({
      name: topic,
      partitionIndexes: items.map(({ partition }) => partition),
    }));
    const { body } = await this.#deps.coordinator.request({
      api: OffsetFetch,
      versions: { max: LAST_VERSION_WITH_TOPIC_NAMES },
      body: (version) => {
        const stable = version >= MIN_REQUIRE_STABLE_VERSION ? { requireStable: true } : {};
        return version >= MIN_BATCHED_VERSION
          ? { groups: [{ groupId, topics }], ...stable }
          : { groupId, topics, ...stable };
      },
    });
    return this.#handleFetchResponse(body, found);
  }

  #handleFetchResponse(
    body: ResponseData<typeof OffsetFetch>,
    found: Map<string, OffsetAndMetadata>,
  ): ErrorName {
    const group = body.groups[0] ?? body;
    const groupError = errorName(group.errorCode);
    if (groupError !== 'NONE') {
      if (ERRORS[groupError].retriable) return groupError;
      throw createKafkaError(
        groupError,
        `${ERROR_TEXTS[groupError].description} (group ${this.#deps.coordinator.groupId})`,
      );
    }
    let retriableError: ErrorName = 'NONE';
    for (const { name: topic, partitions } of group.topics) {
      for (const {
        partitionIndex: partition,
        errorCode,
        committedOffset,
        committedLeaderEpoch,
        metadata,
      } of partitions) {
        const key = partitionName({ topic, partition });
        const error = errorName(errorCode);
        if (error === 'UNKNOWN_TOPIC_OR_PARTITION') {
          throw new ClientError('KafkaException', `Topic or Partition ${key} does not exist`);
        }
        if (error !== 'NONE' && !ERRORS[error].retriable) throw createKafkaError(error);
        if (error !== 'NONE') retriableError = error;
        else if (committedOffset >= 0) {
          const leaderEpoch = committedLeaderEpoch < 0 ? undefined : committedLeaderEpoch;
          found.set(key, { offset: committedOffset, leaderEpoch, metadata: metadata ?? '' });
        }
      }
    }
    return retriableError;
  }

  /** Retries `attempt` until the deadline while it returns an error code or the coordinator is unreachable. */
  async #withRetries(
    deadline: Deadline,
    operation: string,
    attempt: () => Promise<ErrorName>,
  ): Promise<void> {
    const { coordinator, backoff } = this.#deps;
    for (let failures = 0; ; failures++) {
      if (!(await coordinator.ensureReady(deadline))) break;
      try {
        const error = await attempt();
        if (error === 'NONE') return;
        coordinator.markUnknownIfMoved(error);
      } catch (error) {
        if (!(error instanceof KafkaError) || !error.retriable) throw error;
      }
      if (deadline.isExpired) break;
      await deadline.sleep(backoff.delayMs(failures));
    }
    throw createKafkaError(
      'REQUEST_TIMED_OUT',
      `Timeout of the call expired while ${operation} of group ${coordinator.groupId}`,
    );
  }
}

/**
 * Commits the current positions every `auto.commit.interval.ms` and before partitions are revoked.
 * @see Kafka's `ConsumerCoordinator`
 */
export class AutoCommitter {
  readonly #clock: Clock;
  readonly #commits: CommitManager;
  readonly #positions: () => readonly PartitionOffset[];
  readonly #config: ConsumerConfig;
  #dueMs: number;
  #isRunning = false;

  constructor(
    clock: Clock,
    commits: CommitManager,
    positions: () => readonly PartitionOffset[],
    config: ConsumerConfig,
  ) {
    this.#clock = clock;
    this.#commits = commits;
    this.#positions = positions;
    this.#config = config;
    this.#dueMs = clock.monotonicMs() + config['auto.commit.interval.ms'];
  }

  /** Starts a background commit if the interval has elapsed. Called on every poll. */
  commitIfDue(): void {
    if (this.#isRunning || this.#clock.monotonicMs() < this.#dueMs) return;
    this.#isRunning = true;
    this.resetTimer();
    void this.commitNow(new Deadline(this.#clock, this.#config['request.timeout.ms'])).finally(() => {
      this.#isRunning = false;
    });
  }

  /** Restarts the commit interval. */
  resetTimer(): void {
    this.#dueMs = this.#clock.monotonicMs() + this.#config['auto.commit.interval.ms'];
  }

  /**
   * Commits the current positions. Kafka errors are ignored, because the next auto-commit retries unless the partitions
   * were reassigned.
   */
  async commitNow(deadline: Deadline): Promise<void> {
    try {
      await this.#commits.commit(this.#positions(), deadline);
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error;
    }
  }
}
