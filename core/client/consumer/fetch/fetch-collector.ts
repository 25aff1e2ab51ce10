import type { Clock } from '#core/base/clock.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import { ClientError, createKafkaError } from '../../client-error.ts';
import type { Metadata } from '../../network/metadata.ts';
import type { ConsumerRecord } from '../consumer.ts';
import type { SubscriptionState, TopicPartitionState } from '../subscription-state.ts';
import { isFetchable } from '../subscription-state.ts';
import type { CompletedFetch } from './completed-fetch.ts';
import type { Fetcher } from './fetcher.ts';

export interface FetchCollectorDeps {
  readonly fetcher: Fetcher;
  readonly subscription: SubscriptionState;
  readonly metadata: Metadata;
  /** Delay before fetching a partition again after an error. */
  readonly retryBackoffMs: number;
  /** Resets an out-of-range position. Throws if `auto.offset.reset` is `none`. */
  readonly reset: (state: TopicPartitionState) => void;
}

/** The records collected for one poll. */
export interface CollectedRecords {
  readonly records: readonly ConsumerRecord[];
  /** True if any position advanced, even if only past control or aborted batches. */
  readonly hasAdvanced: boolean;
}

/**
 * Collects records from buffered fetches for `poll()` and advances the positions.
 *
 * A fetch is discarded if the position no longer matches it, such as after a seek or rebalance. Partition errors are
 * handled here so that they stay ordered with the partition's records.
 * @see Kafka's `FetchCollector`
 */
export class FetchCollector {
  readonly #clock: Clock;
  readonly #deps: FetchCollectorDeps;
  readonly #maxPollRecords: number;
  readonly #initializedFetches = new WeakSet<CompletedFetch>();

  constructor(clock: Clock, deps: FetchCollectorDeps, maxPollRecords: number) {
    this.#clock = clock;
    this.#deps = deps;
    this.#maxPollRecords = maxPollRecords;
  }

  /**
   * Returns up to `max.poll.records` records. Rejects with a partition error only if no records were collected before
   * it.
   */
  async collect(): Promise<CollectedRecords> {
    const { fetcher } = this.#deps;
    const records: ConsumerRecord[] = [];
    let hasAdvanced = false;
    for (const fetch of fetcher.buffered) {
      if (records.length >= this.#maxPollRecords) break;
      try {
        const state = this.#initializeFetch(fetch);
        if (state === undefined) continue;
        const startOffset = fetch.nextOffset;
        const fetched = await fetch.fetchRecords(this.#maxPollRecords - records.length);
        if (fetch.isConsumed) fetcher.discard(fetch);
        // Discard the records if a seek or rebalance happened while they were being decoded.
        if (this.#deps.subscription.find(state) !== state || state.position !== startOffset) continue;
        if (fetch.nextOffset !== startOffset) {
          state.position = fetch.nextOffset;
          state.leaderEpoch = fetch.leaderEpoch;
          hasAdvanced = true;
        }
        for (const record of fetched) records.push(record);
      } catch (error) {
        if (records.length > 0) break;
        throw error;
      }
    }
    return { records, hasAdvanced };
  }

  /** Validates a fetch and handles its error code. Returns the partition state if its records can be returned now. */
  #initializeFetch(fetch: CompletedFetch): TopicPartitionState | undefined {
    const { fetcher, subscription } = this.#deps;
    const state = subscription.find(fetch.request);
    if (state === undefined || state.position !== fetch.nextOffset) {
      fetcher.discard(fetch);
      return undefined;
    }
    if (!isFetchable(state)) return undefined;
    if (this.#initializedFetches.has(fetch)) return state;
    this.#initializedFetches.add(fetch);
    const error = errorName(fetch.response.errorCode);
    if (error === 'NONE') {
      subscription.moveToEnd(state);
      return state;
    }
    fetcher.discard(fetch);
    this.#handleError(state, fetch, error);
    return undefined;
  }

  #handleError(state: TopicPartitionState, fetch: CompletedFetch, error: ErrorName): void {
    const { metadata } = this.#deps;
    const { leaderId, leaderEpoch } = fetch.response.currentLeader;
    if (leaderId >= 0 && leaderEpoch >= 0) {
      metadata.updateLeader({
        topic: state.topic,
        partition: state.partition,
        leader: leaderId,
        leaderEpoch,
      });
    }
    state.fetchNotBeforeMs = this.#clock.monotonicMs() + this.#deps.retryBackoffMs;
    if (ERRORS[error].refreshesMetadata || error === 'OFFSET_NOT_AVAILABLE') {
      metadata.requestUpdate();
    } else if (error === 'OFFSET_OUT_OF_RANGE') {
      this.#deps.reset(state);
    } else if (error === 'TOPIC_AUTHORIZATION_FAILED') {
      throw createKafkaError(error, `Not authorized to access topics: [${state.topic}]`);
    } else if (error === 'CORRUPT_MESSAGE') {
      throw new ClientError(
        'KafkaException',
        `Encountered corrupt message when fetching offset ${fetch.request.fetchOffset} for topic-partition ${state.key}`,
      );
    } else if (error !== 'UNKNOWN_LEADER_EPOCH' && error !== 'UNKNOWN_SERVER_ERROR') {
      throw createKafkaError(
        error,
        `Unexpected error code ${ERRORS[error].code} while fetching at offset ${fetch.request.fetchOffset} from ` +
          `topic-partition ${state.key}`,
      );
    }
  }
}
