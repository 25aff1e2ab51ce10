/** Requests to partition leaders. Each function sends one request per leader and returns results in the order of its partitions. */

import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import {
  CONSUMER_REPLICA_ID,
  Fetch,
  READ_COMMITTED,
  READ_UNCOMMITTED,
} from '#core/protocol/messages/01-fetch.ts';
import { EARLIEST_LOCAL_TIMESTAMP, ListOffsets } from '#core/protocol/messages/02-list-offsets.ts';
import { WriteTxnMarkers } from '#core/protocol/messages/27-write-txn-markers.ts';
import { DescribeLogDirs } from '#core/protocol/messages/35-describe-log-dirs.ts';
import { DescribeProducers } from '#core/protocol/messages/61-describe-producers.ts';
import { groupByTopic } from '../group-by-topic.ts';
import type { AdminDriver } from './admin-driver.ts';
import { type AdminResult, type ErrorFields, throwIfError, toResult, unwrap } from './admin-result.ts';

/**
 * The last Fetch version that only the leader serves. A follower serves later versions (KIP-392) up to its own high watermark, which
 * can be older, so an outdated leader in the cache would go unnoticed. This version also suits clusters without topic IDs.
 */
const FETCH_VERSION_MAX = 10;

/** The partition leader's state for a producer. */
export interface ProducerState {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastSequence: number;
  readonly lastTimestamp: number;
  /** −1 when no coordinator has written a marker. */
  readonly coordinatorEpoch: number;
  /** -1 if no transaction is open. */
  readonly currentTransactionStartOffset: number;
}

/** The open transaction to abort in one partition, as DescribeProducers reports it. */
export type AbortTransactionSpec = TopicPartition &
  Pick<ProducerState, 'producerId' | 'producerEpoch' | 'coordinatorEpoch'>;

/** Returns the active producers of partitions (KIP-664). */
export function describeProducers(
  driver: AdminDriver,
  partitions: readonly TopicPartition[],
): Promise<AdminResult<readonly ProducerState[]>[]> {
  return driver.requestLeaders(partitions, async (leader, ledPartitions) => {
    const { topics } = await driver.request(leader, {
      api: DescribeProducers,
      body: { topics: toTopicIndexes(ledPartitions) },
    });
    return indexResults(topics, ({ activeProducers }) =>
      activeProducers.map(({ currentTxnStartOffset, ...producer }) => ({
        ...producer,
        currentTransactionStartOffset: currentTxnStartOffset,
      })),
    );
  });
}

/** Writes an ABORT marker without involving the coordinator. @throws {KafkaError} */
export async function writeAbortMarker(driver: AdminDriver, spec: AbortTransactionSpec): Promise<void> {
  const { producerId, producerEpoch, coordinatorEpoch } = spec;
  const results = await driver.requestLeaders([spec], async (leader, ledPartitions) => {
    const marker = {
      producerId,
      producerEpoch,
      coordinatorEpoch,
      transactionResult: false,
      topics: toTopicIndexes(ledPartitions),
    };
    const { markers } = await driver.request(leader, { api: WriteTxnMarkers, body: { markers: [marker] } });
    return indexResults(markers[0]?.topics ?? [], () => true);
  });
  results.forEach(unwrap);
}

/** Looks up offsets by timestamp or by a sentinel such as `LATEST_TIMESTAMP`. The offset is −1 if no record matches. */
export function listOffsets(
  driver: AdminDriver,
  partitions: readonly TopicPartition[],
  { timestamp, isReadCommitted = false }: { readonly timestamp: number; readonly isReadCommitted?: boolean },
): Promise<AdminResult<{ readonly offset: number; readonly timestampMs: number }>[]> {
  return driver.requestLeaders(partitions, async (leader, ledPartitions) => {
    const { topics } = await driver.request(leader, {
      api: ListOffsets,
      versions: { min: timestamp === EARLIEST_LOCAL_TIMESTAMP ? 8 : 2 },
      body: {
        replicaId: CONSUMER_REPLICA_ID,
        isolationLevel: isReadCommitted ? READ_COMMITTED : READ_UNCOMMITTED,
        timeoutMs: driver.config['request.timeout.ms'],
        topics: groupByTopic(ledPartitions).map(({ topic, items }) => ({
          name: topic,
          partitions: items.map(({ partition }) => ({ partitionIndex: partition, timestamp })),
        })),
      },
    });
    return indexResults(topics, (found) => ({ offset: found.offset, timestampMs: found.timestamp }));
  });
}

/** Returns the sizes of the leaders' logs in bytes. */
export function describeLogSizes(
  driver: AdminDriver,
  partitions: readonly TopicPartition[],
): Promise<AdminResult<number>[]> {
  return driver.requestLeaders(partitions, async (leader, ledPartitions) => {
    const topics = toTopicIndexes(ledPartitions).map(({ name, partitionIndexes }) => ({
      topic: name,
      partitions: partitionIndexes,
    }));
    const response = await driver.request(leader, { api: DescribeLogDirs, body: { topics } });
    throwIfError(response);
    const sizes = new Map<string, number>();
    for (const { name: topic, partitions: logs } of response.results.flatMap((directory) => directory.topics))
      for (const { partitionIndex: partition, partitionSize, isFutureKey } of logs)
        if (!isFutureKey) sizes.set(partitionName({ topic, partition }), partitionSize);
    return sizes;
  });
}

/**
 * Fetches the stored bytes of one partition, without a fetch session and without waiting for new records. The first batch is
 * complete even if it exceeds `maxBytes`; the last one may be truncated.
 * @throws {KafkaError}
 */
export async function fetchPartition(
  driver: AdminDriver,
  partition: TopicPartition,
  {
    offset,
    maxBytes,
    isReadCommitted = false,
  }: { readonly offset: number; readonly maxBytes: number; readonly isReadCommitted?: boolean },
) {
  const [result] = await driver.requestLeaders([partition], async (leader, ledPartitions) => {
    const partitions = ledPartitions.map((each) => ({
      partition: each.partition,
      currentLeaderEpoch: each.leaderEpoch,
      fetchOffset: offset,
      partitionMaxBytes: maxBytes,
    }));
    const response = await driver.request(leader, {
      api: Fetch,
      versions: { max: FETCH_VERSION_MAX },
      body: {
        // With no minimum size, the broker waits only for a read from tiered storage.
        maxWaitMs: Math.floor(driver.config['request.timeout.ms'] / 2),
        minBytes: 0,
        maxBytes,
        isolationLevel: isReadCommitted ? READ_COMMITTED : READ_UNCOMMITTED,
        topics: [{ topic: partition.topic, partitions }],
      },
    });
    throwIfError(response);
    // A broker enforces a fetch quota by returning an empty response.
    if (response.responses.length === 0 && response.throttleTimeMs > 0)
      throw new KafkaError('THROTTLING_QUOTA_EXCEEDED');
    return indexResults(
      response.responses.map((topic) => ({ ...topic, name: topic.topic })),
      (fetched) => fetched,
    );
  });
  return unwrap(result as NonNullable<typeof result>);
}

function toTopicIndexes(partitions: readonly TopicPartition[]) {
  return groupByTopic(partitions).map(({ topic, items }) => ({
    name: topic,
    partitionIndexes: items.map(({ partition }) => partition),
  }));
}

function indexResults<Part extends ErrorFields & { readonly partitionIndex: number }, T>(
  topics: readonly { readonly name: string; readonly partitions: readonly Part[] }[],
  convert: (part: Part) => T,
): Map<string, AdminResult<T>> {
  const results = new Map<string, AdminResult<T>>();
  for (const { name: topic, partitions } of topics) {
    for (const part of partitions) {
      const result = toResult(part);
      results.set(
        partitionName({ topic, partition: part.partitionIndex }),
        result instanceof KafkaError ? result : convert(result),
      );
    }
  }
  return results;
}
