/**
 * AddOffsetsToTxn (25), v0 to v4: adds a group's `__consumer_offsets` partition to a transaction. v2 supports
 * PRODUCER_FENCED.
 */
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import { AddOffsetsToTxn } from '#core/protocol/messages/25-add-offsets-to-txn.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import { downgradeFencedError } from '../transactions/fenced-error.ts';

const PRODUCER_FENCED_SINCE = 2;

export const addOffsetsToTxn = defineHandler(AddOffsetsToTxn, handle);

function handle(
  request: RequestData<typeof AddOffsetsToTxn>,
  { version, services, frame }: RequestContext,
): MaybePromise<EncodableResponse<typeof AddOffsetsToTxn>> {
  const { transactionalId, producerId, producerEpoch, groupId } = request;
  const error = services.transactions.addPartitions({
    frame,
    transactionalId,
    producerId,
    producerEpoch,
    partitions: [{ topic: CONSUMER_OFFSETS, partition: services.groups.partitionFor(groupId) }],
    // Clients that use transaction version 2 never send this request.
    clientTransactionVersion: 0,
    api: 'AddOffsetsToTxn',
  });
  const response = { errorCode: errorCode(downgradeFencedError(PRODUCER_FENCED_SINCE, version, error)) };
  return services.transactions.whenCommitted(transactionalId, response, (commitError) => ({
    errorCode: errorCode(commitError),
  }));
}
