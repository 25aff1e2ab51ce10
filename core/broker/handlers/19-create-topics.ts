/**
 * CreateTopics (19), v2 to v7: creates topics and responds once all their partitions exist.
 *
 * Names, partition counts, replica assignments and configs are validated as by Kafka's controller. v5 also returns each
 * topic's configs, and v7 its ID.
 *
 * Not implemented: topic creation policies and quotas.
 */

import { describeDiskError, findStorageError } from '#core/base/disk-error.ts';
import { getOwn } from '#core/base/get-own.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { randomUuid } from '#core/protocol/uuid.ts';
import { type BrokerServices, defineHandler, type HandlerResult, type RequestContext } from '../handler.ts';
import type { Topic } from '../metadata/metadata-cache.ts';
import { describeTopicConfigs } from '../settings/topic-settings.ts';
import type { AdminApiError, TopicInit } from '../topics/topic-creation.ts';

type CreateRequest = RequestData<typeof CreateTopics>;
type TopicRequest = CreateRequest['topics'][number];
type TopicResponse = EncodableResponse<typeof CreateTopics>['topics'][number];

export const createTopics = defineHandler(CreateTopics, handle);

async function handle(
  request: CreateRequest,
  { services }: RequestContext,
): Promise<HandlerResult<typeof CreateTopics>> {
  const byName = Map.groupBy(request.topics, ({ name }) => name);
  // Wait for any pending deletion of a topic with the same name.
  await Promise.all([...byName.keys()].map((name) => services.partitions.whenRemoved(name)));
  const validations = validateTopics(byName, services);
  const validTopics = [...validations.values()].flatMap((validation) =>
    'error' in validation ? [] : validation,
  );
  let createdTopics: readonly Topic[] = [];
  try {
    if (!request.validateOnly) createdTopics = services.topicCreation.createAll(validTopics);
  } catch (error) {
    const cause = findStorageError(error);
    if (cause === undefined) throw error;
    const message = describeDiskError(cause).text;
    for (const { name } of validTopics) validations.set(name, { error: 'KAFKA_STORAGE_ERROR', message });
  }
  const ids = new Map(createdTopics.map(({ name, id }) => [name, id]));
  const topics = [...validations].map(([name, validation]) =>
    'error' in validation
      ? toErrorResponse(name, validation)
      : toTopicResponse(validation, ids.get(name) ?? randomUuid(services.random), services),
  );
  await Promise.all(createdTopics.map((topic) => services.partitions.whenCreated(topic)));
  return { topics };
}

/** Returns the validated topic or an error for each name. An oversized request fails for all topics. */
function validateTopics(
  byName: ReadonlyMap<string, readonly TopicRequest[]>,
  { topicCreation }: BrokerServices,
): Map<string, TopicInit | AdminApiError> {
  const uniqueTopics = [...byName.values()].flatMap((occurrences) =>
    occurrences.length === 1 ? occurrences : [],
  );
  const sizeError = topicCreation.validateTotalPartitions(uniqueTopics);
  const validations = new Map<string, TopicInit | AdminApiError>();
  const planned: string[] = [];
  for (const [name, [topic, ...duplicates]] of byName) {
    if (topic === undefined || duplicates.length > 0) {
      validations.set(name, { error: 'INVALID_REQUEST', message: 'Duplicate topic name.' });
    } else {
      const result = sizeError ?? topicCreation.validate(topic, planned);
      if (!('error' in result)) planned.push(name);
      validations.set(name, result);
    }
  }
  const validTopics = [...validations.values()].flatMap((validation) =>
    'error' in validation ? [] : validation,
  );
  const batchError = topicCreation.validateMetadataRecordCount(validTopics);
  if (batchError !== undefined) for (const { name } of uniqueTopics) validations.set(name, batchError);
  return validations;
}

function toErrorResponse(name: string, { error, message }: AdminApiError): TopicResponse {
  return { name, errorCode: errorCode(error), errorMessage: message, configs: [] };
}

function toTopicResponse(
  { name, partitions, overrides, replicationFactor }: TopicInit,
  topicId: string,
  { settings }: BrokerServices,
): TopicResponse {
  return {
    name,
    topicId,
    errorCode: 0,
    errorMessage: null,
    numPartitions: partitions,
    replicationFactor: replicationFactor ?? settings.values['default.replication.factor'],
    configs: describeTopicConfigs(overrides, settings).map((entry) => ({
      name: entry.name,
      // Overrides are echoed verbatim, whereas DescribeConfigs returns the parsed value.
      value: getOwn(overrides, entry.name) ?? entry.value,
      readOnly: entry.readOnly,
      configSource: entry.configSource,
      isSensitive: entry.isSensitive,
    })),
  };
}
