/**
 * DeleteRecords (21), v0 to v2: advances the log start offset of partitions. Offset −1 means the high watermark. The response
 * waits until the followers that are alive have advanced theirs.
 */

import { ignoreDiskError } from '#core/base/disk-error.ts';
import { andThen, awaitAll, type MaybePromise } from '#core/base/maybe-promise.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { DeleteRecords } from '#core/protocol/messages/21-delete-records.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { type BrokerServices, defineHandler, type RequestContext } from '../handler.ts';
import type { Partition } from '../replica/partition.ts';

const TO_HIGH_WATERMARK = -1;

export const deleteRecords = defineHandler(DeleteRecords, handle);

function handle(
  request: RequestData<typeof DeleteRecords>,
  { services }: RequestContext,
): MaybePromise<EncodableResponse<typeof DeleteRecords>> {
  const deletions = request.topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map(({ partitionIndex, offset }) => ({
      partitionIndex,
      result: deleteFromPartition(services, { topic: name, partition: partitionIndex, offset }),
    })),
  }));
  const affected = deletions.flatMap(({ name, partitions }) =>
    partitions.some(({ result }) => typeof result !== 'string') ? name : [],
  );
  services.channel.tryCall((controller) => controller.countDeletion(affected));
  // Checkpoint now, not periodically as Kafka does: with one replica, a crash before the checkpoint would restore the
  // deleted records.
  const isDurable = ignoreDiskError(() => {
    services.logs.checkpointLogStartOffsets();
    return true;
  });
  const complete = (partitionIndex: number, result: Partition | ErrorName) => {
    if (typeof result === 'string' || !isDurable)
      return {
        partitionIndex,
        lowWatermark: -1,
        errorCode: errorCode(typeof result === 'string' ? result : 'KAFKA_STORAGE_ERROR'),
      };
    return andThen(result.awaitLowWatermark(request.timeoutMs), (error) => ({
      partitionIndex,
      lowWatermark: result.lowWatermark,
      errorCode: errorCode(error),
    }));
  };
  const topics = deletions.map(({ name, partitions }) =>
    andThen(
      awaitAll(partitions.map(({ partitionIndex, result }) => complete(partitionIndex, result))),
      (completed) => ({ name, partitions: completed }),
    ),
  );
  return andThen(awaitAll(topics), (completed) => ({ topics: completed }));
}

/** Advances the leader's log start offset. Returns the partition, or an error. */
function deleteFromPartition(
  { bus, metadata, replicas }: BrokerServices,
  request: { readonly topic: string; readonly partition: number; readonly offset: number },
): Partition | ErrorName {
  if (metadata.topic(request.topic) === undefined) return 'UNKNOWN_TOPIC_OR_PARTITION';
  if (isInternalTopic(request.topic)) return 'INVALID_TOPIC_EXCEPTION';
  const partition = replicas.leaderPartition(request);
  if (typeof partition === 'string') return partition;
  if (!partition.log.config['cleanup.policy'].includes('delete')) return 'POLICY_VIOLATION';
  if (request.offset < TO_HIGH_WATERMARK) return 'OFFSET_OUT_OF_RANGE';
  const error = partition.log.deleteRecordsBefore(request.offset);
  if (error !== 'NONE') return error;
  const endOffset = request.offset === TO_HIGH_WATERMARK ? partition.log.logStartOffset : request.offset;
  bus.publish('log.recordsDeleted', { topic: request.topic, partition: request.partition, endOffset });
  return partition;
}
