/**
 * DeleteTopics (20), v1 to v6: deletes topics by name or, in v6, by ID.
 *
 * A topic is deleted before the response is sent, and its files after file.delete.delay.ms. A broker that is
 * down deletes them when it starts. If timeoutMs ≤ 0, nothing is deleted and every topic returns
 * REQUEST_TIMED_OUT.
 */
import { ERROR_TEXTS, type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { DeleteTopics } from '#core/protocol/messages/20-delete-topics.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import { type BrokerServices, defineHandler, type HandlerResult, type RequestContext } from '../handler.ts';
import type { Topic } from '../metadata/metadata-cache.ts';

type TopicResponse = EncodableResponse<typeof DeleteTopics>['responses'][number];

interface RequestedTopic {
  readonly name: string | null;
  readonly topicId: string;
}

const TOPIC_IDS_SINCE = 6;
const DISABLED_ERROR_SINCE = 3;

export const deleteTopics = defineHandler(DeleteTopics, handle);

async function handle(
  request: RequestData<typeof DeleteTopics>,
  { version, services }: RequestContext,
): Promise<HandlerResult<typeof DeleteTopics>> {
  const requested: readonly RequestedTopic[] =
    version >= TOPIC_IDS_SINCE
      ? request.topics
      : request.topicNames.map((name) => ({ name, topicId: ZERO_UUID }));
  const isEnabled = services.settings.values['delete.topic.enable'];
  if (!isEnabled) {
    const error = version < DISABLED_ERROR_SINCE ? 'INVALID_REQUEST' : 'TOPIC_DELETION_DISABLED';
    return {
      responses: requested.map((topic) => toErrorResponse(topic, error, ERROR_TEXTS[error].description)),
    };
  }
  // Delete nothing, as in Kafka, where the controller's deadline expires before the deletion starts.
  if (request.timeoutMs <= 0) {
    return { responses: requested.map((topic) => toErrorResponse(topic, 'REQUEST_TIMED_OUT', null)) };
  }
  const groups = Map.groupBy(requested, ({ name, topicId }) => `${name ?? ''}/${topicId}`);
  const lookups = [...groups.values()].map((occurrences) => resolveTopic(occurrences, services));
  services.channel.controller.deleteTopics(
    lookups.flatMap((lookup) => ('topic' in lookup ? lookup.topic.name : [])),
  );
  const responses = lookups.map((lookup) =>
    'topic' in lookup
      ? { name: lookup.topic.name, topicId: lookup.topic.id, errorCode: 0 }
      : lookup.errorResponse,
  );
  await Promise.all(responses.map(({ name }) => name && services.partitions.whenRemoved(name)));
  return { responses };
}

/** The topic to delete, or the error response for it. */
type TopicLookup = { readonly topic: Topic } | { readonly errorResponse: TopicResponse };

function resolveTopic(occurrences: readonly RequestedTopic[], { metadata }: BrokerServices): TopicLookup {
  const [requested] = occurrences as readonly [RequestedTopic];
  const { name, topicId } = requested;
  if (name !== null && topicId !== ZERO_UUID) {
    return {
      errorResponse: toErrorResponse(
        requested,
        'INVALID_REQUEST',
        'You may not specify both topic name and topic id.',
      ),
    };
  }
  if (name === null && topicId === ZERO_UUID) {
    return {
      errorResponse: toErrorResponse(
        requested,
        'INVALID_REQUEST',
        'Neither topic name nor id were specified.',
      ),
    };
  }
  if (occurrences.length > 1) {
    return {
      errorResponse: toErrorResponse(
        requested,
        'INVALID_REQUEST',
        `Duplicate topic ${name === null ? 'id' : 'name'}.`,
      ),
    };
  }
  const topic = name === null ? metadata.topicById(topicId) : metadata.topic(name);
  if (topic === undefined) {
    const error = name === null ? 'UNKNOWN_TOPIC_ID' : 'UNKNOWN_TOPIC_OR_PARTITION';
    return { errorResponse: toErrorResponse(requested, error, ERROR_TEXTS[error].description) };
  }
  return { topic };
}

function toErrorResponse(
  { name, topicId }: RequestedTopic,
  error: ErrorName,
  message: string | null,
): TopicResponse {
  return { name, topicId, errorCode: errorCode(error), errorMessage: message };
}
