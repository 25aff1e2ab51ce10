/**
 * AlterPartitionReassignments (45), v0 to v1: accepts only a partition's current assignment, which is a no-op. A
 * cancellation returns NO_REASSIGNMENT_IN_PROGRESS.
 */
import { errorCode } from '#core/protocol/errors.ts';
import { AlterPartitionReassignments } from '#core/protocol/messages/45-alter-partition-reassignments.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { type BrokerServices, defineHandler, type RequestContext } from '../handler.ts';
import type { AlterResourceResult } from '../settings/config-resources.ts';

type AlterRequest = RequestData<typeof AlterPartitionReassignments>;

export const alterPartitionReassignments = defineHandler(AlterPartitionReassignments, handle);

function handle(
  { topics, allowReplicationFactorChange }: AlterRequest,
  { services }: RequestContext,
): EncodableResponse<typeof AlterPartitionReassignments> {
  return {
    allowReplicationFactorChange,
    errorCode: 0,
    errorMessage: topics.length === 0 ? '' : null,
    responses: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, replicas }) => {
        const { error, message } = reassign({ name, partitionIndex, replicas }, services);
        return { partitionIndex, errorCode: errorCode(error), errorMessage: message };
      }),
    })),
  };
}

function reassign(
  request: {
    readonly name: string;
    readonly partitionIndex: number;
    readonly replicas: readonly number[] | null;
  },
  { metadata, topicCreation }: BrokerServices,
): AlterResourceResult {
  const { name, partitionIndex, replicas } = request;
  if (metadata.topic(name) === undefined)
    return toUnknownPartitionError(`Unable to find a topic named ${name}.`);
  const state = metadata.partition({ topic: name, partition: partitionIndex });
  if (state === undefined) {
    return toUnknownPartitionError(`Unable to find partition ${name}:${partitionIndex}.`);
  }
  if (replicas === null) return { error: 'NO_REASSIGNMENT_IN_PROGRESS', message: null };
  if (replicas.join() === state.replicas.join()) return { error: 'NONE', message: null };
  const message = 'This cluster does not support partition reassignment.';
  return topicCreation.validateAssignment(replicas) ?? { error: 'INVALID_REPLICA_ASSIGNMENT', message };
}

function toUnknownPartitionError(message: string): AlterResourceResult {
  return { error: 'UNKNOWN_TOPIC_OR_PARTITION', message };
}
