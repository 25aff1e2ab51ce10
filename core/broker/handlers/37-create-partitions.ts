/**
 * CreatePartitions (37), v0 to v3: adds partitions to topics. Manual replica assignments are validated but have no
 * effect on a single broker.
 *
 * As in Kafka 4.3, a topic that takes the request above 10,000 new partitions returns UNKNOWN_SERVER_ERROR.
 */
import { groupBy } from '#core/base/group-by.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { CreatePartitions } from '#core/protocol/messages/37-create-partitions.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { type BrokerServices, defineHandler, type HandlerResult, type RequestContext } from '../handler.ts';
import type { Topic } from '../topics/topic-catalog.ts';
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
  const counts = new Map<Topic, number>();
  const response: EncodableResponse<typeof CreatePartitions> = {
    results: [...groupBy(topics, ({ name }) => name)].map(([name, occurrences]) => {
      const { error, message }: TopicResult =
        occurrences.length > 1
          ? { error: 'INVALID_REQUEST', message: 'Duplicate topic name.' }
          : planPartitions(occurrences[0] as TopicRequest, services, { remaining, counts });
      return { name, errorCode: errorCode(error), errorMessage: message };
    }),
  };
  if (!validateOnly) services.topics.addPartitions(counts);
  const pendingCreations = topics.map(({ name }) => {
    const topic = services.topics.get(name);
    return topic && services.topics.whenPartitionsCreated(topic);
  });
  if (pendingCreations.every((promise) => promise === undefined)) return response;
  return Promise.all(pendingCreations).then(() => response);
}

/** The changes accepted so far in one request. */
interface PartitionPlan {
  /** The number of partitions that the request may still add. */
  readonly remaining: { partitions: number };
  /** The new partition count of each topic. */
  readonly counts: Map<Topic, number>;
}

function planPartitions(
  { name, count, assignments }: TopicRequest,
  services: BrokerServices,
  { remaining, counts }: PartitionPlan,
): TopicResult {
  const topic = services.topics.get(name);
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
  for (const { brokerIds } of assignments ?? []) {
    const assignmentError = services.topicCreation.validateAssignment(brokerIds);
    if (assignmentError !== undefined) return assignmentError;
  }
  if (added > remaining.partitions) return { error: 'UNKNOWN_SERVER_ERROR', message: null };
  remaining.partitions -= added;
  counts.set(topic, count);
  return { error: 'NONE', message: null };
}

function invalidPartitions(message: string): TopicResult {
  return { error: 'INVALID_PARTITIONS', message };
}
