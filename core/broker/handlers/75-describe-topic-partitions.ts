/**
 * DescribeTopicPartitions (75), v0: returns topics and their partitions in pages, sorted by topic name (KIP-966). The
 * requested page size is capped at max.request.partition.size.limit, and the cursor marks the start of the next page.
 */
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { DescribeTopicPartitions } from '#core/protocol/messages/75-describe-topic-partitions.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import { type BrokerServices, defineHandler, type RequestContext } from '../handler.ts';
import type { Topic } from '../metadata/metadata-cache.ts';
import { TOPIC_OPERATIONS } from '../security/authorized-operations.ts';
import { describePartition } from '../topics/describe-partition.ts';
import { validateTopicName } from '../topics/topic-names.ts';

type DescribeRequest = RequestData<typeof DescribeTopicPartitions>;
type DescribeResponse = EncodableResponse<typeof DescribeTopicPartitions>;
type TopicResponse = DescribeResponse['topics'][number];

export const describeTopicPartitions = defineHandler(DescribeTopicPartitions, handle);

function handle(request: DescribeRequest, { services }: RequestContext): DescribeResponse {
  const { cursor } = request;
  if (cursor !== null && !isValidCursor(cursor, request)) return toInvalidRequestResponse(request);
  const limit = Math.min(
    Math.max(1, request.responsePartitionLimit),
    services.settings.values['max.request.partition.size.limit'],
  );
  const names =
    request.topics.length === 0
      ? services.metadata.topics().map(({ name }) => name)
      : request.topics.map(({ name }) => name);
  const sortedNames = [...new Set(names)]
    .sort()
    .filter((name) => cursor === null || name >= cursor.topicName);
  const topics: TopicResponse[] = [];
  let remaining = limit;
  for (const name of sortedNames) {
    // The page is full. The next page starts at this topic, even if it does not exist.
    if (remaining === 0) return { topics, nextCursor: { topicName: name, partitionIndex: 0 } };
    const topic = services.metadata.topic(name);
    if (topic === undefined) {
      topics.push(toMissingTopicResponse(name));
      continue;
    }
    // A cursor past the topic's last partition selects no partitions.
    const from = cursor?.topicName === name ? Math.min(cursor.partitionIndex, topic.partitionCount) : 0;
    const until = Math.min(topic.partitionCount, from + remaining);
    topics.push(toTopicResponse(topic, services, { from, until }));
    remaining -= until - from;
    if (until < topic.partitionCount) {
      return { topics, nextCursor: { topicName: name, partitionIndex: until } };
    }
  }
  return { topics };
}

/**
 * Returns whether the cursor has a non-negative partition and names a requested topic. Any name is valid if all topics
 * are requested.
 */
function isValidCursor(
  { topicName, partitionIndex }: NonNullable<DescribeRequest['cursor']>,
  { topics }: DescribeRequest,
): boolean {
  return partitionIndex >= 0 && (topics.length === 0 || topics.some(({ name }) => name === topicName));
}

/** Returns INVALID_REQUEST for every topic, in request order. */
function toInvalidRequestResponse({ topics }: DescribeRequest): DescribeResponse {
  return {
    topics: topics.map(({ name }) => ({
      errorCode: errorCode('INVALID_REQUEST'),
      name,
      topicId: ZERO_UUID,
      partitions: [],
    })),
  };
}

function toMissingTopicResponse(name: string): TopicResponse {
  const error: ErrorName =
    validateTopicName(name) === undefined ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'INVALID_TOPIC_EXCEPTION';
  return {
    errorCode: errorCode(error),
    name,
    topicId: ZERO_UUID,
    partitions: [],
    topicAuthorizedOperations: TOPIC_OPERATIONS,
  };
}

function toTopicResponse(
  topic: Topic,
  services: BrokerServices,
  page: { readonly from: number; readonly until: number },
): TopicResponse {
  const indexes = Array.from({ length: page.until - page.from }, (_, i) => page.from + i);
  return {
    errorCode: 0,
    name: topic.name,
    topicId: topic.id,
    isInternal: topic.isInternal,
    partitions: indexes.map((partition) => describePartition({ topic: topic.name, partition }, services)),
    topicAuthorizedOperations: TOPIC_OPERATIONS,
  };
}
