import type { Clock } from '#core/base/clock.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { errorName } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { CONSUMER_REPLICA_ID } from '#core/protocol/messages/01-fetch.ts';
import { OffsetForLeaderEpoch } from '#core/protocol/messages/23-offset-for-leader-epoch.ts';
import { ClientError, createKafkaError } from '../../client-error.ts';
import { groupByTopic } from '../../group-by-topic.ts';
import type { Backoff } from '../../network/backoff.ts';
import type { Node } from '../../network/cluster.ts';
import type { Metadata } from '../../network/metadata.ts';
import type { NetworkClient } from '../../network/network-client.ts';
import type { SubscriptionState, TopicPartitionState } from '../subscription-state.ts';

/** First OffsetForLeaderEpoch version that consumers may use. */
const MIN_CONSUMER_VERSION = 3;
const UNDEFINED_EPOCH_OFFSET = -1;

export interface PositionsValidatorDeps {
  readonly client: NetworkClient;
  readonly metadata: Metadata;
  readonly subscription: SubscriptionState;
  readonly backoff: Backoff;
  /** Resets a partition's position. `undefined` if `auto.offset.reset` is `none`. */
  readonly reset: ((state: TopicPartitionState) => void) | undefined;
  readonly onProgress: () => void;
}

/** A position under validation, captured when the request is sent. */
interface PendingValidation {
  readonly state: TopicPartitionState;
  readonly position: number;
  readonly leaderEpoch: number;
  readonly currentLeaderEpoch: number;
}

interface EpochEndOffset {
  readonly leaderEpoch: number;
  readonly endOffset: number;
}

/**
 * Detects log truncation below the consumer's position. After a leader change or a seek with a leader epoch, it
 * requests the end offset of the last consumed epoch with OffsetForLeaderEpoch. The partition is not fetched until
 * validated.
 * @see Kafka's `PositionsValidator`, `OffsetFetcherUtils`, `SubscriptionState`, KIP-320
 */
export class PositionsValidator {
  readonly #clock: Clock;
  readonly #deps: PositionsValidatorDeps;
  readonly #nodesInFlight = new Set<number>();
  /** IDs of brokers without a usable OffsetForLeaderEpoch version. */
  readonly #unsupportedNodes = new Set<number>();
  #truncated: string[] = [];
  #error: Error | undefined;
  #failures = 0;
  #notBeforeMs = 0;

  constructor(clock: Clock, deps: PositionsValidatorDeps) {
    this.#clock = clock;
    this.#deps = deps;
  }

  /**
   * Starts validating positions whose leader has changed. Calls `onProgress` when each request completes.
   * @throws {ClientError} LogTruncationException if an earlier validation detected truncation and `auto.offset.reset`
   *   is `none`.
   */
  validateIfNeeded(): void {
    this.#throwPendingError();
    const byLeader = new Map<Node, PendingValidation[]>();
    for (const state of this.#deps.subscription.partitions) {
      const leader = this.#deps.metadata.leaderFor(state.topic, state.partition);
      if (state.position === undefined || leader === undefined) continue;
      this.#markIfLeaderChanged(state, leader);
      if (!state.isAwaitingValidation) continue;
      const { position, leaderEpoch } = state;
      const currentLeaderEpoch = this.#deps.metadata.leaderEpochFor(state.topic, state.partition);
      byLeader.getOrInsert(leader, []).push({ state, position, leaderEpoch, currentLeaderEpoch });
    }
    if (this.#clock.monotonicMs() < this.#notBeforeMs) return;
    for (const [leader, validations] of byLeader)
      if (!this.#nodesInFlight.has(leader.id)) void this.#sendRequest(leader, validations);
  }

  /** The remaining retry backoff, or Infinity if no validation is backing off. */
  get remainingBackoffMs(): number {
    const remainingMs = this.#notBeforeMs - this.#clock.monotonicMs();
    const isWaiting =
      remainingMs > 0 &&
      this.#deps.subscription.partitions.some(({ isAwaitingValidation }) => isAwaitingValidation);
    return isWaiting ? remainingMs : Number.POSITIVE_INFINITY;
  }

  #throwPendingError(): void {
    const error = this.#error;
    this.#error = undefined;
    if (error !== undefined) throw error;
    const truncated = this.#truncated;
    this.#truncated = [];
    if (truncated.length === 0) return;
    throw new ClientError(
      'LogTruncationException',
      `Truncated partitions detected with divergent offsets {${truncated.join(', ')}}`,
    );
  }

  #markIfLeaderChanged(state: TopicPartitionState, leader: Node): void {
    const epoch = this.#deps.metadata.leaderEpochFor(state.topic, state.partition);
    const leaderAndEpoch = `${leader.id}/${epoch}`;
    if (state.validatedLeader === leaderAndEpoch) return;
    state.validatedLeader = leaderAndEpoch;
    state.isAwaitingValidation =
      state.leaderEpoch >= 0 && epoch >= 0 && !this.#unsupportedNodes.has(leader.id);
  }

  async #sendRequest(leader: Node, validations: readonly PendingValidation[]): Promise<void> {
    this.#nodesInFlight.add(leader.id);
    try {
      const { body } = await this.#deps.client.request(leader, {
        api: OffsetForLeaderEpoch,
        versions: { min: MIN_CONSUMER_VERSION },
        body: {
          replicaId: CONSUMER_REPLICA_ID,
          topics: groupByTopic(
            validations.map((validation) => ({ ...validation, topic: validation.state.topic })),
          ).map(({ topic, items }) => ({
            topic,
            partitions: items.map(({ state, leaderEpoch, currentLeaderEpoch }) => ({
              partition: state.partition,
              leaderEpoch,
              currentLeaderEpoch,
            })),
          })),
        },
      });
      this.#failures = 0;
      const byName = new Map(validations.map((validation) => [validation.state.key, validation]));
      for (const { topic, partitions } of body.topics) {
        for (const { partition, errorCode, leaderEpoch, endOffset } of partitions) {
          const validation = byName.get(partitionName({ topic, partition }));
          if (validation === undefined) continue;
          if (errorCode === 0) this.#completeValidation(validation, { leaderEpoch, endOffset });
          else this.#handlePartitionError(errorCode, topic);
        }
      }
    } catch (error) {
      this.#handleRequestFailure(leader, validations, error);
    } finally {
      this.#nodesInFlight.delete(leader.id);
      this.#deps.onProgress();
    }
  }

  #handlePartitionError(errorCode: number, topic: string): void {
    const error = errorName(errorCode);
    if (error === 'TOPIC_AUTHORIZATION_FAILED')
      this.#error = createKafkaError(error, `Not authorized to access topics: [${topic}]`);
    else this.#scheduleRetry();
  }

  #scheduleRetry(): void {
    this.#notBeforeMs = this.#clock.monotonicMs() + this.#deps.backoff.delayMs(this.#failures++);
    this.#deps.metadata.requestUpdate();
  }

  #handleRequestFailure(leader: Node, validations: readonly PendingValidation[], error: unknown): void {
    if (!(error instanceof KafkaError)) {
      this.#error = error instanceof Error ? error : new Error(String(error));
    } else if (error.error === 'UNSUPPORTED_VERSION') {
      this.#unsupportedNodes.add(leader.id);
      for (const { state } of validations) state.isAwaitingValidation = false;
    } else if (error.retriable) {
      this.#scheduleRetry();
    } else {
      this.#error = error;
    }
  }

  #completeValidation({ state, position, leaderEpoch }: PendingValidation, end: EpochEndOffset): void {
    const { subscription, reset } = this.#deps;
    const isUnchanged = state.position === position && state.leaderEpoch === leaderEpoch;
    if (subscription.find(state) !== state || !state.isAwaitingValidation || !isUnchanged) return;
    const isUnknown = end.endOffset === UNDEFINED_EPOCH_OFFSET || end.leaderEpoch === UNDEFINED_EPOCH_OFFSET;
    if (!isUnknown && end.endOffset >= position) {
      state.isAwaitingValidation = false;
    } else if (reset === undefined) {
      this.#truncated.push(isUnknown ? state.key : `${state.key}=${end.endOffset}`);
    } else if (isUnknown) {
      reset(state);
    } else {
      const { validatedLeader } = state;
      subscription.seek(state, end.endOffset, end.leaderEpoch);
      state.validatedLeader = validatedLeader;
    }
  }
}
