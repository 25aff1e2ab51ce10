/**
 * ListOffsets (2), v1 to v11: looks up an offset by timestamp.
 *
 * The special timestamps are −1 (latest), −2 (earliest), −3 (max timestamp, v7), −4 (earliest local, v8), −5 (latest
 * tiered, v9) and −6 (earliest pending upload, v11). Without tiered storage, −4 equals −2, and −5 and −6 return no
 * offset. Latest is the last stable offset for read_committed, the high watermark for read_uncommitted, and the log end
 * offset for replicas and the debugging replica ID −2, which may also query a follower.
 */

import type { FetchIsolation, TimestampAndOffset } from '#core/log/log-types.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { CONSUMER_REPLICA_ID, READ_COMMITTED, READ_UNCOMMITTED } from '#core/protocol/messages/01-fetch.ts';
import {
  EARLIEST_LOCAL_TIMESTAMP,
  EARLIEST_TIMESTAMP,
  LATEST_TIMESTAMP,
  ListOffsets,
} from '#core/protocol/messages/02-list-offsets.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

type ListOffsetsRequest = RequestData<typeof ListOffsets>;
type PartitionRequest = ListOffsetsRequest['topics'][number]['partitions'][number];

const MAX_TIMESTAMP = -3;
const LATEST_TIERED = -5;
const EARLIEST_PENDING_UPLOAD = -6;
/** The minimum request version for each special timestamp. */
const MIN_VERSION_BY_TIMESTAMP = new Map([
  [LATEST_TIMESTAMP, 0],
  [EARLIEST_TIMESTAMP, 0],
  [MAX_TIMESTAMP, 7],
  [EARLIEST_LOCAL_TIMESTAMP, 8],
  [LATEST_TIERED, 9],
  [EARLIEST_PENDING_UPLOAD, 11],
]);
const DEBUGGING_REPLICA_ID = -2;
const LEADER_EPOCH_SINCE = 4;
const OFFSET_NOT_AVAILABLE_SINCE = 5;

interface OffsetResult {
  readonly error: ErrorName;
  readonly timestamp: number;
  readonly offset: number;
  readonly leaderEpoch: number;
}

const NOT_FOUND: OffsetResult = { error: 'NONE', timestamp: -1, offset: -1, leaderEpoch: -1 };

export const listOffsets = defineHandler(ListOffsets, handle);

async function handle(
  request: ListOffsetsRequest,
  context: RequestContext,
): Promise<EncodableResponse<typeof ListOffsets>> {
  const isolation = getFetchIsolation(request);
  if (isolation === undefined) return toServerErrorResponse(request, context);
  const topics: EncodableResponse<typeof ListOffsets>['topics'][number][] = [];
  // Run the lookups one at a time, because each holds a batch in memory.
  for (const { name, partitions } of request.topics) {
    const responses: EncodableResponse<typeof ListOffsets>['topics'][number]['partitions'][number][] = [];
    for (const [index, { count, requested }] of countByPartition(partitions)) {
      const result =
        count > 1
          ? toErrorResult('INVALID_REQUEST')
          : await findOffset({ topic: name, requested, isolation, replicaId: request.replicaId }, context);
      const { timestamp, offset, leaderEpoch } = result;
      responses.push({
        partitionIndex: index,
        errorCode: errorCode(result.error),
        timestamp,
        offset,
        ...(context.version >= LEADER_EPOCH_SINCE ? { leaderEpoch } : {}),
      });
    }
    topics.push({ name, partitions: responses });
  }
  return { topics };
}

/** Deduplicates the requested partitions and counts their occurrences. A duplicate is an error. */
function countByPartition(partitions: readonly PartitionRequest[]) {
  const byIndex = new Map<number, { readonly count: number; readonly requested: PartitionRequest }>();
  for (const requested of partitions) {
    const count = (byIndex.get(requested.partitionIndex)?.count ?? 0) + 1;
    byIndex.set(requested.partitionIndex, { count, requested });
  }
  return byIndex;
}

/** Returns the fetch isolation, or undefined for an invalid isolation level. */
function getFetchIsolation({ replicaId, isolationLevel }: ListOffsetsRequest): FetchIsolation | undefined {
  if (isolationLevel !== READ_UNCOMMITTED && isolationLevel !== READ_COMMITTED) return undefined;
  if (replicaId !== CONSUMER_REPLICA_ID) return 'log-end';
  return isolationLevel === READ_COMMITTED ? 'committed' : 'high-watermark';
}

/** Returns UNKNOWN_SERVER_ERROR for every requested partition, as Kafka does for an invalid isolation level. */
function toServerErrorResponse(
  { topics }: ListOffsetsRequest,
  { version }: RequestContext,
): EncodableResponse<typeof ListOffsets> {
  return {
    topics: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({
        partitionIndex,
        errorCode: errorCode('UNKNOWN_SERVER_ERROR'),
        timestamp: -1,
        offset: -1,
        ...(version >= LEADER_EPOCH_SINCE ? { leaderEpoch: -1 } : {}),
      })),
    })),
  };
}

function toErrorResult(error: ErrorName): OffsetResult {
  return { ...NOT_FOUND, error };
}

async function findOffset(
  query: {
    readonly topic: string;
    readonly requested: PartitionRequest;
    readonly isolation: FetchIsolation;
    readonly replicaId: number;
  },
  { version, services, budget }: RequestContext,
): Promise<OffsetResult> {
  const { topic, requested, isolation, replicaId } = query;
  const { partitionIndex: partition, timestamp, currentLeaderEpoch } = requested;
  if (timestamp < 0 && version < (MIN_VERSION_BY_TIMESTAMP.get(timestamp) ?? Number.POSITIVE_INFINITY)) {
    return toErrorResult('UNSUPPORTED_VERSION');
  }
  const { replicas } = services;
  const replica =
    replicaId === DEBUGGING_REPLICA_ID
      ? replicas.localPartition({ topic, partition }, currentLeaderEpoch)
      : replicas.leaderPartition({ topic, partition }, currentLeaderEpoch);
  if (typeof replica === 'string') return toErrorResult(replica);
  const isEarliest = timestamp === EARLIEST_TIMESTAMP || timestamp === EARLIEST_LOCAL_TIMESTAMP;
  // A new leader must not return a lower offset than its predecessor did (KIP-207).
  if (replicaId === CONSUMER_REPLICA_ID && !isEarliest && replica.isHighWatermarkStale)
    return toErrorResult(
      version >= OFFSET_NOT_AVAILABLE_SINCE ? 'OFFSET_NOT_AVAILABLE' : 'LEADER_NOT_AVAILABLE',
    );
  const { log } = replica;
  switch (timestamp) {
    case LATEST_TIMESTAMP:
      return { ...NOT_FOUND, offset: getLatestOffset(log, isolation), leaderEpoch: log.leaderEpoch };
    case EARLIEST_TIMESTAMP:
    case EARLIEST_LOCAL_TIMESTAMP:
      return {
        ...NOT_FOUND,
        offset: log.logStartOffset,
        leaderEpoch: findEpochForOffset(log, log.logStartOffset),
      };
    case LATEST_TIERED:
    case EARLIEST_PENDING_UPLOAD:
      return NOT_FOUND;
    case MAX_TIMESTAMP:
      return toOffsetResult(await log.maxTimestampOffset(isolation, budget));
    default:
      return toOffsetResult(await log.offsetForTimestamp(timestamp, isolation, budget));
  }
}

function getLatestOffset(log: PartitionLog, isolation: FetchIsolation): number {
  switch (isolation) {
    case 'committed':
      return log.lastStableOffset;
    case 'high-watermark':
      return log.highWatermark;
    case 'log-end':
      return log.logEndOffset;
  }
}

/** Returns the leader epoch in which `offset` was written. */
function findEpochForOffset(log: PartitionLog, offset: number): number {
  for (let epoch = 0; epoch < log.leaderEpoch; epoch++) {
    const { leaderEpoch, endOffset } = log.endOffsetForEpoch(epoch);
    if (leaderEpoch >= 0 && endOffset > offset) return leaderEpoch;
  }
  return log.leaderEpoch;
}

function toOffsetResult(result: TimestampAndOffset | undefined): OffsetResult {
  return result === undefined ? NOT_FOUND : { error: 'NONE', ...result };
}
