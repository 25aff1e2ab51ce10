/**
 * OffsetFetch (9), v1 to v10: returns a group's committed offsets for the requested partitions, or for all if the list
 * is null.
 *
 * v7 can require stable offsets: a partition with a pending transactional commit then returns UNSTABLE_OFFSET_COMMIT.
 * v8 batches groups, v9 identifies the member, and v10 uses topic IDs.
 */
import { andThen, awaitAll, type MaybePromise } from '#core/base/maybe-promise.ts';
import type {
  CommittedOffset,
  FetchOffsetsRequest,
  OffsetFetchPartition,
} from '#core/coordinator/group/group-requests.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { OffsetFetch } from '#core/protocol/messages/09-offset-fetch.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import { type BrokerServices, defineHandler, type RequestContext } from '../handler.ts';

type OffsetFetchRequest = RequestData<typeof OffsetFetch>;
type OffsetFetchResponse = EncodableResponse<typeof OffsetFetch>;

const BATCHED_SINCE = 8;
const TOPIC_IDS_SINCE = 10;
const TOP_LEVEL_ERROR_SINCE = 2;

/** A requested topic. `name` is undefined if the topic ID is unknown. */
interface RequestedTopic {
  readonly name: string | undefined;
  readonly topicId: string;
  readonly partitionIndexes: readonly number[];
}

interface TopicResponse {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: {
    readonly partitionIndex: number;
    readonly committedOffset: number;
    readonly committedLeaderEpoch: number;
    readonly metadata: string | null;
    readonly errorCode: number;
  }[];
}

export const offsetFetch = defineHandler(OffsetFetch, handle);

function handle(
  request: OffsetFetchRequest,
  { version, services }: RequestContext,
): MaybePromise<OffsetFetchResponse> {
  if (version < BATCHED_SINCE) return handleSingleGroup(request, { version, services });
  const { requireStable } = request;
  const isKnown = ({ topicId }: TopicResponse): boolean => version < TOPIC_IDS_SINCE || topicId !== ZERO_UUID;
  const results = (request.groups ?? []).map(({ groupId, memberId, memberEpoch, topics }) => {
    const requested = topics?.map((topic) => ({
      ...topic,
      name: version >= TOPIC_IDS_SINCE ? services.metadata.findName(topic.topicId) : topic.name,
    }));
    const query = { groupId, memberId, memberEpoch, topics: requested ?? null, requireStable };
    const { error, responses } = fetchGroupOffsets(services, query);
    const response = { groupId, topics: responses.filter(isKnown), errorCode: errorCode(error) };
    return services.groups.whenCommitted(groupId, response, (commitError) => ({
      groupId,
      topics: [],
      errorCode: errorCode(commitError),
    }));
  });
  return andThen(awaitAll(results), (groups) => ({ groups }));
}

function handleSingleGroup(
  request: OffsetFetchRequest,
  { version, services }: Pick<RequestContext, 'version' | 'services'>,
): MaybePromise<OffsetFetchResponse> {
  const { groupId, requireStable } = request;
  const topics = request.topics?.map((topic) => ({ ...topic, topicId: ZERO_UUID })) ?? null;
  const { error, responses } = fetchGroupOffsets(services, {
    groupId,
    memberId: null,
    memberEpoch: -1,
    topics,
    requireStable,
  });
  const toErrorResponse = (groupError: ErrorName): OffsetFetchResponse => {
    const code = errorCode(groupError);
    if (version >= TOP_LEVEL_ERROR_SINCE) return { topics: [], errorCode: code };
    // v1 has no top-level error field, so the error is reported per partition.
    return {
      topics: (topics ?? []).map(({ name, partitionIndexes }) => ({
        name,
        partitions: partitionIndexes.map((partition) => ({
          ...toNoOffsetResponse(partition),
          errorCode: code,
        })),
      })),
    };
  };
  const response = error === 'NONE' ? { topics: responses, errorCode: 0 } : toErrorResponse(error);
  return services.groups.whenCommitted(groupId, response, toErrorResponse);
}

function fetchGroupOffsets(
  { groups, metadata }: BrokerServices,
  query: Omit<FetchOffsetsRequest, 'partitions'> & { readonly topics: readonly RequestedTopic[] | null },
): { readonly error: ErrorName; readonly responses: readonly TopicResponse[] } {
  const { topics, ...groupQuery } = query;
  const partitions = topics?.flatMap(({ name, topicId, partitionIndexes }): OffsetFetchPartition[] =>
    name === undefined ? [] : partitionIndexes.map((partition) => ({ topic: name, topicId, partition })),
  );
  const { error, offsets } = groups.fetchOffsets({ ...groupQuery, partitions: partitions ?? null });
  if (error !== 'NONE') return { error, responses: [] };
  const responses = new Map<string, TopicResponse>();
  // A topic requested without partitions is still included in the response.
  for (const { name } of topics ?? []) {
    if (name === undefined) continue;
    responses.set(name, { name, topicId: metadata.topic(name)?.id ?? ZERO_UUID, partitions: [] });
  }
  for (const offset of offsets) {
    const topicId = metadata.topic(offset.topic)?.id ?? ZERO_UUID;
    const response = responses.getOrInsert(offset.topic, { name: offset.topic, topicId, partitions: [] });
    response.partitions.push(toPartitionResponse(offset));
  }
  const unknownTopics = (topics ?? [])
    .filter(({ name }) => name === undefined)
    .map(({ topicId, partitionIndexes }) => ({
      name: '',
      topicId,
      partitions: partitionIndexes.map((partition) => ({
        ...toNoOffsetResponse(partition),
        errorCode: errorCode('UNKNOWN_TOPIC_ID'),
      })),
    }));
  return { error, responses: [...responses.values(), ...unknownTopics] };
}

function toPartitionResponse({ partition, error, offset, leaderEpoch, metadata }: CommittedOffset) {
  return {
    partitionIndex: partition,
    committedOffset: offset,
    committedLeaderEpoch: leaderEpoch,
    metadata,
    errorCode: errorCode(error),
  };
}

function toNoOffsetResponse(partition: number) {
  return { partitionIndex: partition, committedOffset: -1, committedLeaderEpoch: -1, metadata: '' };
}
