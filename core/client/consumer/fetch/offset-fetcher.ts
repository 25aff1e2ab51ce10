import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { CONSUMER_REPLICA_ID, READ_COMMITTED, READ_UNCOMMITTED } from '#core/protocol/messages/01-fetch.ts';
import { ListOffsets } from '#core/protocol/messages/02-list-offsets.ts';
import { createKafkaError } from '../../client-error.ts';
import type { Deadline } from '../../deadline.ts';
import { groupByTopic } from '../../group-by-topic.ts';
import type { Backoff } from '../../network/backoff.ts';
import type { Node } from '../../network/cluster.ts';
import type { Metadata } from '../../network/metadata.ts';
import type { NetworkClient } from '../../network/network-client.ts';

/** A partition and a target timestamp, which may be `EARLIEST_TIMESTAMP` or `LATEST_TIMESTAMP`. */
export interface TimestampQuery extends TopicPartition {
  readonly timestamp: number;
}

/** The result for one partition. The offset and timestamp are -1 if no record is at or after the target timestamp. */
export interface ListOffsetData {
  readonly offset: number;
  readonly timestamp: number;
  readonly leaderEpoch: number;
}

export interface OffsetFetcherDeps {
  readonly client: NetworkClient;
  readonly metadata: Metadata;
  readonly backoff: Backoff;
  readonly isReadCommitted: boolean;
}

/** First ListOffsets version with an isolation level. */
const MIN_ISOLATION_LEVEL_VERSION = 2;

/**
 * Looks up the earliest offset, the latest offset or the offset for a timestamp with ListOffsets. Under
 * `read_committed`, the latest offset is the last stable offset.
 * @see Kafka's `OffsetFetcher`
 */
export class OffsetFetcher {
  readonly #deps: OffsetFetcherDeps;

  constructor(deps: OffsetFetcherDeps) {
    this.#deps = deps;
  }

  /**
   * Returns the offsets by partition name, retrying until the deadline. Rejects with TimeoutException or a leader's
   * non-retriable error.
   */
  async fetchOffsets(
    queries: readonly TimestampQuery[],
    deadline: Deadline,
  ): Promise<ReadonlyMap<string, ListOffsetData>> {
    const found = new Map<string, ListOffsetData>();
    for (let failures = 0; ; failures++) {
      const missing = queries.filter((query) => !found.has(partitionName(query)));
      if (missing.length === 0) return found;
      if (deadline.isExpired || this.#deps.client.isClosed) throw createTimeoutError(missing);
      await this.#fetchOnce(missing, deadline, found);
      if (found.size < queries.length) await deadline.sleep(this.#deps.backoff.delayMs(failures));
    }
  }

  async #fetchOnce(
    queries: readonly TimestampQuery[],
    deadline: Deadline,
    found: Map<string, ListOffsetData>,
  ): Promise<void> {
    const { metadata } = this.#deps;
    const byLeader = new Map<Node, TimestampQuery[]>();
    let hasUnknownLeader = false;
    for (const query of queries) {
      const leader = metadata.leaderFor(query.topic, query.partition);
      if (leader === undefined) hasUnknownLeader = true;
      else byLeader.getOrInsert(leader, []).push(query);
    }
    if (hasUnknownLeader) {
      const version = metadata.requestUpdate(
        queries.some(({ topic }) => metadata.topic(topic) === undefined),
      );
      if (byLeader.size === 0) await metadata.awaitUpdate(version, deadline.remainingMs);
    }
    await Promise.all(
      [...byLeader].map(([leader, leaderQueries]) => this.#sendListOffsets(leader, leaderQueries, found)),
    );
  }

  async #sendListOffsets(
    leader: Node,
    queries: readonly TimestampQuery[],
    found: Map<string, ListOffsetData>,
  ): Promise<void> {
    const { client, metadata, isReadCommitted } = this.#deps;
    try {
      const { body } = await client.request(leader, {
        api: ListOffsets,
        versions: { min: isReadCommitted ? MIN_ISOLATION_LEVEL_VERSION : undefined },
        body: {
          replicaId: CONSUMER_REPLICA_ID,
          isolationLevel: isReadCommitted ? READ_COMMITTED : READ_UNCOMMITTED,
          topics: groupByTopic(queries).map(({ topic, items }) => ({
            name: topic,
            partitions: items.map(({ partition, timestamp }) => ({
              partitionIndex: partition,
              currentLeaderEpoch: metadata.leaderEpochFor(topic, partition),
              timestamp,
            })),
          })),
        },
      });
      for (const { name: topic, partitions } of body.topics) {
        for (const { partitionIndex: partition, errorCode, offset, timestamp, leaderEpoch } of partitions) {
          const error = errorName(errorCode);
          if (error === 'NONE')
            found.set(partitionName({ topic, partition }), { offset, timestamp, leaderEpoch });
          else this.#handleError(error, topic);
        }
      }
    } catch (error) {
      if (!(error instanceof KafkaError) || !error.retriable) throw error;
      metadata.requestUpdate();
    }
  }

  #handleError(error: ErrorName, topic: string): void {
    if (error === 'TOPIC_AUTHORIZATION_FAILED')
      throw createKafkaError(error, `Not authorized to access topics: [${topic}]`);
    if (!ERRORS[error].retriable) throw createKafkaError(error);
    if (ERRORS[error].refreshesMetadata) this.#deps.metadata.requestUpdate();
  }
}

function createTimeoutError(missing: readonly TimestampQuery[]): KafkaError {
  const names = missing.map(partitionName).join(', ');
  return createKafkaError(
    'REQUEST_TIMED_OUT',
    `Failed to get offsets by times in time for partitions ${names}`,
  );
}
