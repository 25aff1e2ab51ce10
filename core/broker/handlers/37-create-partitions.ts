/**
 * CreatePartitions (37), v0 to v3: adds partitions to topics, with as many replicas as the existing ones.
 *
 * As in Kafka 4.3, a topic that takes the request above 10,000 new partitions returns UNKNOWN_SERVER_ERROR.
 */
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { CreatePartitions } from '#core/protocol/messages/37-create-partitions.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { NewPartitions } from '../controller/controller.ts';
import { type BrokerServices, defineHandler, type HandlerResult, type RequestContext } from '../handler.ts';
import { METADATA_RECORDS_MAX } from '../topics/topic-creation.ts';

type CreateRequest = RequestData<typeof CreatePartitions>;
type TopicRequest = CreateRequest['topics'][number];

interface TopicResult {
  readonly error: ErrorName;
  readonly message: string | null;
}

export const createPartitions = defineHandler(CreatePartitions, handle);

function handle(
  { topics, validateOnly }: CreateRequest,
  { services }: RequestContext,
): HandlerResult<typeof CreatePartitions> | Promise<HandlerResult<typeof CreatePartitions>> {
  const remaining = { partitions: METADATA_RECORDS_MAX };
  const additions = new Map<string, NewPartitions>();
  const response: EncodableResponse<typeof CreatePartitions> = {
    results: [...Map.groupBy(topics, ({ name }) => name)].map(([name, occurrences]) => {
      const { error, message }: TopicResult =
        occurrences.length > 1
          ? { error: 'INVALID_REQUEST', message: 'Duplicate topic name.' }
          : planPartitions(occurrences[0] as TopicRequest, services, { remaining, additions });
      return { name, errorCode: errorCode(error), errorMessage: message };
    }),
  };
  if (!validateOnly) services.channel.controller.addPartitions(additions);
  const pendingCreations = topics.map(({ name }) => {
    const topic = services.metadata.topic(name);
    return topic && services.partitions.whenCreated(topic);
  });
  if (pendingCreations.every((promise) => promise === undefined)) return response;
  return Promise.all(pendingCreations).then(() => response);
}

/** The changes accepted so far in one request. */
interface PartitionPlan {
  /** The number of partitions that the request may still add. */
  readonly remaining: { partitions: number };
  /** The new partitions, by topic name. */
  readonly additions: Map<string, NewPartitions>;
}

function planPartitions(
  { name, count, assignments }: TopicRequest,
  services: BrokerServices,
  { remaining, additions }: PartitionPlan,
): TopicResult {
  const topic = services.metadata.topic(name);
  if (topic === undefined) return { error: 'UNKNOWN_TOPIC_OR_PARTITION', message: null };
  const currentCount = topic.partitionCount;
  if (count === currentCount) return invalidPartitions(`Topic already has ${currentCount} partition(s).`);
  if (count < currentCount) {
    return invalidPartitions(
      `The topic ${name} currently has ${currentCount} partition(s); ${count} would not be an increase.`,
    );
  }
  const added = count - currentCount;
  if (assignments !== null && assignments.length !== added) {
    return {
      error: 'INVALID_REPLICA_ASSIGNMENT',
      message: `Attempted to add ${added} additional partition(s), but only ${assignments.length} assignment(s) were specified.`,
    };
  }
  const replicationFactor = services.metadata.partition({ topic: name, partition: 0 })?.replicas.length ?? 1;
  for (const { brokerIds } of assignments ?? []) {
    const assignmentError = services.topicCreation.validateAssignment(brokerIds, replicationFactor);
    if (assignmentError !== undefined) return assignmentError;
  }
  if (added > remaining.partitions) return { error: 'UNKNOWN_SERVER_ERROR', message: null };
  remaining.partitions -= added;
  additions.set(name, {
    count: added,
    replicationFactor,
    assignments: assignments?.map(({ brokerIds }) => brokerIds),
  });
  return { error: 'NONE', message: null };
}

function invalidPartitions(message: string): TopicResult {
  return { error: 'INVALID_PARTITIONS', message };
}
