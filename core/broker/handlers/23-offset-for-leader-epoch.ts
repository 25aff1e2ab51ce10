/**
 * OffsetForLeaderEpoch (23), v2 to v4: returns the end offset of a leader epoch, which consumers use to detect log
 * truncation.
 */
import type { EpochEndOffset } from '#core/log/log-types.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { OffsetForLeaderEpoch } from '#core/protocol/messages/23-offset-for-leader-epoch.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { type BrokerServices, defineHandler, type RequestContext } from '../handler.ts';

type PartitionRequest = RequestData<typeof OffsetForLeaderEpoch>['topics'][number]['partitions'][number];

const UNDEFINED_EPOCH_END: EpochEndOffset = { leaderEpoch: -1, endOffset: -1 };

export const offsetForLeaderEpoch = defineHandler(OffsetForLeaderEpoch, handle);

function handle(
  request: RequestData<typeof OffsetForLeaderEpoch>,
  { services }: RequestContext,
): EncodableResponse<typeof OffsetForLeaderEpoch> {
  return {
    topics: request.topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map((requested) => {
        const { error, end } = findEpochEndOffset(services, topic, requested);
        return { errorCode: errorCode(error), partition: requested.partition, ...end };
      }),
    })),
  };
}

function findEpochEndOffset(
  { replicas }: BrokerServices,
  topic: string,
  requested: PartitionRequest,
): { readonly error: ErrorName; readonly end: EpochEndOffset } {
  const partition = replicas.leaderPartition(
    { topic, partition: requested.partition },
    requested.currentLeaderEpoch,
  );
  if (typeof partition === 'string') return { error: partition, end: UNDEFINED_EPOCH_END };
  return { error: 'NONE', end: partition.log.endOffsetForEpoch(requested.leaderEpoch) };
}
