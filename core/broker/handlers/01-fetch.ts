/**
 * Fetch (1), v4 to v18: reads record batches from partitions.
 *
 * Supports fetch sessions (KIP-227), long polling with minBytes and maxWaitMs, both isolation levels, leader epoch
 * validation, and topic names or IDs. Partitions are read in request order up to maxBytes. The first partition with
 * data returns at least one complete batch.
 *
 * A follower's request reports its position to the leader and reads up to the log end offset. From v11, a consumer can
 * also read from a follower (KIP-392).
 *
 * Not implemented: rack awareness, tiered storage and quotas.
 */

import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { FetchIsolation } from '#core/log/log-types.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { Fetch, READ_COMMITTED } from '#core/protocol/messages/01-fetch.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import type { HandlerResult, RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import { LeaderHints } from '../metadata/broker-endpoints.ts';
import type { MetadataCache } from '../metadata/metadata-cache.ts';
import type { FetchContext, FetchSessionResponse } from '../replica/fetch-session.ts';
import { getFollowerPurgatoryKey } from '../replica/follower-state.ts';
import type { FetchedPartition, PartitionFetch } from '../replica/replica-manager.ts';
import { createFetchError } from '../replica/replica-manager.ts';

type FetchRequest = RequestData<typeof Fetch>;

const FOLLOWER_READS_SINCE = 11;
const USES_TOPIC_IDS_SINCE = 13;
const LEADER_HINTS_SINCE = 16;

export const fetch = defineHandler(Fetch, handle);

function handle(
  request: FetchRequest,
  context: RequestContext,
): HandlerResult<typeof Fetch> | Promise<HandlerResult<typeof Fetch>> {
  const usesTopicIds = context.version >= USES_TOPIC_IDS_SINCE;
  const session = context.services.fetchSessions.newContext({
    sessionId: request.sessionId,
    sessionEpoch: request.sessionEpoch,
    usesTopicIds,
    partitions: toPartitionFetches(request, usesTopicIds),
    forgotten: request.forgottenTopicsData.flatMap(({ topic, topicId, partitions }) =>
      partitions.map((partition) => ({ ...topicKey(topic, topicId, usesTopicIds), partition })),
    ),
  });
  if ('error' in session) return { errorCode: errorCode(session.error), responses: [] };
  const { metadata, replicas, nodeId } = context.services;
  const respond = (fetched: readonly FetchedPartition[]) =>
    buildResponse(session.buildResponse(fetched), context);
  const followerId = getFollowerId(request);
  if (followerId !== undefined) {
    const follower = followerId === nodeId ? undefined : metadata.broker(followerId);
    if (follower === undefined)
      return respond(session.partitions.map(() => createFetchError('NOT_LEADER_OR_FOLLOWER')));
    // Before v15, the request has no broker epoch.
    const { replicaEpoch } = request.replicaState;
    replicas.onFollowerFetch(
      followerId,
      replicaEpoch < 0 ? follower.epoch : replicaEpoch,
      session.partitions,
    );
  }
  const read = createReader(request, context, session);
  const fetched = read();
  if (canComplete(request, fetched)) return respond(fetched);
  return longPoll(request, context, { session, read, readBytes: sumRecordBytes(fetched) }).then((polled) =>
    polled === undefined ? 'noResponse' : respond(polled),
  );
}

/** Returns the node ID of the broker that sent the request, or undefined for a consumer. */
function getFollowerId({ replicaId, replicaState }: FetchRequest): number | undefined {
  const nodeId = Math.max(replicaId, replicaState.replicaId);
  return nodeId < 0 ? undefined : nodeId;
}

function topicKey(topic: string, topicId: string, usesTopicIds: boolean) {
  return usesTopicIds ? { topic: undefined, topicId } : { topic, topicId: ZERO_UUID };
}

function toPartitionFetches(request: FetchRequest, usesTopicIds: boolean): PartitionFetch[] {
  return request.topics.flatMap(({ topic, topicId, partitions }) =>
    partitions.map((partition) => ({
      ...topicKey(topic, topicId, usesTopicIds),
      partition: partition.partition,
      fetchOffset: partition.fetchOffset,
      maxBytes: partition.partitionMaxBytes,
      currentLeaderEpoch: partition.currentLeaderEpoch,
      lastFetchedEpoch: partition.lastFetchedEpoch,
      followerLogStartOffset: partition.logStartOffset,
    })),
  );
}

function createReader(
  request: FetchRequest,
  { services, version }: RequestContext,
  session: FetchContext,
): () => FetchedPartition[] {
  const followerId = getFollowerId(request);
  const consumerIsolation = request.isolationLevel === READ_COMMITTED ? 'committed' : 'high-watermark';
  const isolation: FetchIsolation = followerId === undefined ? consumerIsolation : 'log-end';
  const allowsFollowerRead = version >= FOLLOWER_READS_SINCE;
  const maxBytes = Math.min(request.maxBytes, services.settings.values['fetch.max.bytes']);
  const { memory, replicas } = services;
  return () => {
    const params = {
      maxBytes: Math.min(maxBytes, memory.fetchBytesMax),
      isolation,
      followerId,
      allowsFollowerRead,
    };
    const fetched = replicas.read(session.partitions, params);
    memory.countTransient(sumRecordBytes(fetched));
    return fetched;
  };
}

/** Returns whether the fetch can complete without waiting for more data. */
function canComplete({ maxWaitMs, minBytes }: FetchRequest, fetched: readonly FetchedPartition[]): boolean {
  return (
    maxWaitMs <= 0 ||
    fetched.length === 0 ||
    sumRecordBytes(fetched) >= minBytes ||
    fetched.some(({ error, divergingEpoch }) => error !== 'NONE' || divergingEpoch !== undefined)
  );
}

function sumRecordBytes(fetched: readonly FetchedPartition[]): number {
  return fetched.reduce((sum, { records }) => sum + records.length, 0);
}

/** Waits until `minBytes` are available or `maxWaitMs` expires. Resolves to undefined if the client disconnects. */
async function longPoll(
  request: FetchRequest,
  { services, onDisconnect }: RequestContext,
  poll: {
    readonly session: FetchContext;
    readonly read: () => FetchedPartition[];
    readonly readBytes: number;
  },
): Promise<FetchedPartition[] | undefined> {
  const { clock, memory, purgatory, metadata } = services;
  const deadlineMs = clock.monotonicMs() + request.maxWaitMs;
  const followerId = getFollowerId(request);
  const keys =
    followerId === undefined
      ? poll.session.partitions.map((requested) => partitionName(toTopicPartition(requested, metadata)))
      : [getFollowerPurgatoryKey(followerId)];
  let { readBytes } = poll;
  // This is a separate function so that the async caller does not keep the fetched records in memory while it waits.
  const readIfComplete = (isTimedOut: boolean): FetchedPartition[] | undefined => {
    const fetched = poll.read();
    readBytes = sumRecordBytes(fetched);
    return isTimedOut || canComplete(request, fetched) ? fetched : undefined;
  };
  for (;;) {
    let stopListening = (): void => undefined;
    const waitResult = await purgatory.wait({
      keys,
      bytes: request.minBytes - readBytes,
      timeoutMs: Math.max(0, deadlineMs - clock.monotonicMs()),
      onCancel: (cancel) => {
        stopListening = onDisconnect(cancel);
      },
    });
    stopListening();
    if (waitResult === 'cancelled') return undefined;
    // One append can wake many fetches, so defer this read while the current tick's allocation limit is used up.
    while (memory.isTickExhausted) await memory.nextTick();
    const fetched = readIfComplete(waitResult === 'timedOut');
    if (fetched !== undefined) return fetched;
  }
}

function toTopicPartition(
  { topic, topicId, partition }: PartitionFetch,
  metadata: MetadataCache,
): TopicPartition {
  return { topic: topic ?? metadata.findName(topicId) ?? '', partition };
}

type TopicResponse = EncodableResponse<typeof Fetch>['responses'][number];
type PartitionResponse = TopicResponse['partitions'][number];

function buildResponse(
  sessionResponse: FetchSessionResponse,
  context: RequestContext,
): EncodableResponse<typeof Fetch> {
  const { version, services } = context;
  const usesTopicIds = version >= USES_TOPIC_IDS_SINCE;
  const hints = new LeaderHints(context);
  const responses: { topic: string; topicId: string; partitions: PartitionResponse[] }[] = [];
  for (const { requested, fetched } of sessionResponse.partitions) {
    const topic = requested.topic ?? '';
    let last = responses.at(-1);
    // Consecutive partitions of a topic share one entry, which preserves the request order.
    if (last === undefined || (usesTopicIds ? last.topicId !== requested.topicId : last.topic !== topic)) {
      last = { topic, topicId: requested.topicId, partitions: [] };
      responses.push(last);
    }
    const response = toPartitionResponse(requested, fetched);
    const needsHint =
      version >= LEADER_HINTS_SINCE &&
      (fetched.error === 'NOT_LEADER_OR_FOLLOWER' || fetched.error === 'FENCED_LEADER_EPOCH');
    last.partitions.push(
      needsHint
        ? { ...response, currentLeader: hints.add(toTopicPartition(requested, services.metadata)) }
        : response,
    );
  }
  return hints.addEndpoints({ errorCode: 0, sessionId: sessionResponse.sessionId, responses });
}

function toPartitionResponse(requested: PartitionFetch, fetched: FetchedPartition): PartitionResponse {
  return {
    partitionIndex: requested.partition,
    errorCode: errorCode(fetched.error),
    highWatermark: fetched.highWatermark,
    lastStableOffset: fetched.lastStableOffset,
    logStartOffset: fetched.logStartOffset,
    ...(fetched.divergingEpoch === undefined ? {} : { divergingEpoch: fetched.divergingEpoch }),
    abortedTransactions: fetched.abortedTransactions,
    records: fetched.records,
  };
}
