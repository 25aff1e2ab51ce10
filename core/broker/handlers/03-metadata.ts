/**
 * Metadata (3), v0 to v13: describes the brokers that have a session and the requested topics.
 *
 * Topics are selected by name or by ID (v12). Null, or an empty list in v0, selects all topics. A missing topic is
 * created if both the request and auto.create.topics.enable allow it. As in Kafka, which creates it asynchronously,
 * that response still reports UNKNOWN_TOPIC_OR_PARTITION and the next request finds the topic.
 *
 * Every broker accepts admin requests, so each reports itself as the controller. Not implemented: racks.
 */

import { ignoreDiskError } from '#core/base/disk-error.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import { type BrokerServices, defineHandler, type RequestContext } from '../handler.ts';
import { listEndpoints } from '../metadata/broker-endpoints.ts';
import type { Topic } from '../metadata/metadata-cache.ts';
import {
  AUTHORIZED_OPERATIONS_OMITTED,
  CLUSTER_OPERATIONS,
  TOPIC_OPERATIONS,
} from '../security/authorized-operations.ts';
import { describePartition } from '../topics/describe-partition.ts';
import { validateTopicName } from '../topics/topic-names.ts';

type MetadataRequest = RequestData<typeof Metadata>;
type TopicResponse = EncodableResponse<typeof Metadata>['topics'][number];

const TOPIC_IDS_SINCE = 12;
const TOP_LEVEL_ERROR_SINCE = 13;
const CLUSTER_OPERATIONS_SINCE = 8;
const CLUSTER_OPERATIONS_UNTIL = 10;

export const metadata = defineHandler(Metadata, handle);

function handle(request: MetadataRequest, context: RequestContext): EncodableResponse<typeof Metadata> {
  const { version, services } = context;
  const errorResponse = validateTopics(request, version);
  if (errorResponse !== undefined) return errorResponse;
  const { nodeId } = services;
  const operations = request.includeTopicAuthorizedOperations
    ? TOPIC_OPERATIONS
    : AUTHORIZED_OPERATIONS_OMITTED;
  const includeClusterOperations =
    version >= CLUSTER_OPERATIONS_SINCE &&
    version <= CLUSTER_OPERATIONS_UNTIL &&
    request.includeClusterAuthorizedOperations;
  return {
    brokers: listEndpoints(
      context,
      services.metadata.nodeIds.filter((id) => services.metadata.broker(id)?.hasSession),
    ),
    clusterId: services.clusterId,
    controllerId: nodeId,
    topics: getTopicMetadata(request, context).map((topic) => ({
      ...topic,
      topicAuthorizedOperations: operations,
    })),
    ...(includeClusterOperations ? { clusterAuthorizedOperations: CLUSTER_OPERATIONS } : {}),
  };
}

/**
 * Returns an error response for an invalid topic list. Before v12, a topic ID or null name is INVALID_REQUEST. From
 * v12, a null name is UNKNOWN_SERVER_ERROR unless some topic is requested by ID, in which case names are ignored.
 */
function validateTopics(
  { topics }: MetadataRequest,
  version: number,
): EncodableResponse<typeof Metadata> | undefined {
  if (topics === null) return undefined;
  const isByName = topics.every(({ topicId }) => topicId === ZERO_UUID);
  const isNamed = topics.every(({ name }) => name !== null);
  if (isNamed ? isByName || version >= TOPIC_IDS_SINCE : !isByName && version >= TOPIC_IDS_SINCE)
    return undefined;
  const code = errorCode(version >= TOPIC_IDS_SINCE ? 'UNKNOWN_SERVER_ERROR' : 'INVALID_REQUEST');
  return {
    brokers: [],
    clusterId: null,
    topics: topics.map(({ name, topicId }) => ({
      errorCode: code,
      name: name ?? '',
      topicId,
      partitions: [],
    })),
    ...(version >= TOP_LEVEL_ERROR_SINCE ? { errorCode: code } : {}),
  };
}

function getTopicMetadata(request: MetadataRequest, { version, services }: RequestContext): TopicResponse[] {
  const { topics } = request;
  if (topics === null || (version === 0 && topics.length === 0)) {
    return services.metadata.topics().map((topic) => toTopicResponse(topic, services));
  }
  const ids = [...new Set(topics.map(({ topicId }) => topicId))].filter((id) => id !== ZERO_UUID);
  if (ids.length > 0) return ids.map((id) => describeTopicById(id, services));
  const mayCreate = request.allowAutoTopicCreation && services.settings.values['auto.create.topics.enable'];
  const names = new Set(topics.map(({ name }) => name ?? ''));
  const unknown = [...names].filter((name) => services.metadata.topic(name) === undefined);
  // After a disk error the topics stay unknown, and the client retries.
  const created = mayCreate ? ignoreDiskError(() => services.topicCreation.autoCreate(unknown)) : undefined;
  const unknownNames = new Set(unknown);
  return [...names].map((name) => {
    const topic = unknownNames.has(name) ? undefined : services.metadata.topic(name);
    if (topic !== undefined) return toTopicResponse(topic, services);
    const isInvalid = validateTopicName(name) !== undefined || created?.has(name) === false;
    return toTopicError(name, isInvalid ? 'INVALID_TOPIC_EXCEPTION' : 'UNKNOWN_TOPIC_OR_PARTITION');
  });
}

function describeTopicById(topicId: string, services: BrokerServices): TopicResponse {
  const topic = services.metadata.topicById(topicId);
  if (topic !== undefined) return toTopicResponse(topic, services);
  return { errorCode: errorCode('UNKNOWN_TOPIC_ID'), name: null, topicId, partitions: [] };
}

function toTopicError(name: string, error: ErrorName): TopicResponse {
  return { errorCode: errorCode(error), name, isInternal: isInternalTopic(name), partitions: [] };
}

function toTopicResponse(topic: Topic, services: BrokerServices): TopicResponse {
  return {
    errorCode: 0,
    name: topic.name,
    topicId: topic.id,
    isInternal: topic.isInternal,
    partitions: Array.from({ length: topic.partitionCount }, (_, partition) =>
      describePartition({ topic: topic.name, partition }, services),
    ),
  };
}
