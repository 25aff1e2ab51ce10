/** DescribeProducers (61), v0: returns the active producers of partitions and their open transactions (KIP-664). */
import { ERROR_TEXTS, type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { DescribeProducers } from '#core/protocol/messages/61-describe-producers.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { type BrokerServices, defineHandler, type RequestContext } from '../handler.ts';
import { validateTopicName } from '../topics/topic-names.ts';

type PartitionResponse = EncodableResponse<typeof DescribeProducers>['topics'][number]['partitions'][number];

export const describeProducers = defineHandler(DescribeProducers, handle);

function handle(
  request: RequestData<typeof DescribeProducers>,
  { services }: RequestContext,
): EncodableResponse<typeof DescribeProducers> {
  return {
    topics: request.topics.map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partition) => describePartitionProducers(services, name, partition)),
    })),
  };
}

function describePartitionProducers(
  { replicas }: BrokerServices,
  topic: string,
  partition: number,
): PartitionResponse {
  const toErrorResponse = (error: ErrorName, errorMessage: string): PartitionResponse => ({
    partitionIndex: partition,
    errorCode: errorCode(error),
    errorMessage,
    activeProducers: [],
  });
  const nameError = validateTopicName(topic);
  if (nameError !== undefined) return toErrorResponse('INVALID_TOPIC_EXCEPTION', nameError);
  // As in Kafka, a follower responds too.
  const replica = replicas.localPartition({ topic, partition });
  if (typeof replica === 'string') return toErrorResponse(replica, ERROR_TEXTS[replica].description);
  return { partitionIndex: partition, errorCode: 0, activeProducers: replica.log.activeProducers() };
}
