/** OffsetDelete (47), v0: deletes a group's committed offsets, except for topics that the group is subscribed to. */
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { OffsetDelete } from '#core/protocol/messages/47-offset-delete.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

export const offsetDelete = defineHandler(OffsetDelete, handle);

function handle(
  { groupId, topics }: RequestData<typeof OffsetDelete>,
  { services }: RequestContext,
): MaybePromise<EncodableResponse<typeof OffsetDelete>> {
  const requested = topics.map(({ name, partitions }) =>
    partitions.map(({ partitionIndex }) => ({ topic: name, partition: partitionIndex })),
  );
  const known = requested
    .flat()
    .filter((topicPartition) => services.metadata.partition(topicPartition) !== undefined);
  const { error, errors } = services.groups.deleteOffsets(groupId, known);
  const getError = (topicPartition: (typeof known)[number]): ErrorName => {
    const index = known.indexOf(topicPartition);
    return index < 0 ? 'UNKNOWN_TOPIC_OR_PARTITION' : (errors[index] ?? 'UNKNOWN_SERVER_ERROR');
  };
  const response: EncodableResponse<typeof OffsetDelete> = {
    errorCode: 0,
    topics: topics.map(({ name }, t) => ({
      name,
      partitions: (requested[t] ?? []).map((topicPartition) => ({
        partitionIndex: topicPartition.partition,
        errorCode: errorCode(getError(topicPartition)),
      })),
    })),
  };
  return services.groups.whenCommitted(
    groupId,
    error === 'NONE' ? response : toErrorResponse(error),
    toErrorResponse,
  );
}

function toErrorResponse(error: ErrorName): EncodableResponse<typeof OffsetDelete> {
  return { errorCode: errorCode(error), topics: [] };
}
