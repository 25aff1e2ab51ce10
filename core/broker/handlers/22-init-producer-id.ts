/**
 * InitProducerId (22), v0 to v5: assigns a producer ID and epoch, fencing earlier producers with the same transactional
 * ID.
 *
 * v3 includes the client's current producer ID and epoch. v4 supports PRODUCER_FENCED; older versions receive
 * INVALID_PRODUCER_EPOCH.
 *
 * Not implemented: v6 (two-phase commit, KIP-939), which Kafka does not advertise either.
 */
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import { downgradeFencedError } from '../transactions/fenced-error.ts';

const LATEST_STABLE_VERSION = 5;
const PRODUCER_FENCED_SINCE = 4;

export const initProducerId = defineHandler(InitProducerId, handle, { max: LATEST_STABLE_VERSION });

function handle(
  request: RequestData<typeof InitProducerId>,
  { version, services, frame }: RequestContext,
): MaybePromise<EncodableResponse<typeof InitProducerId>> {
  const { error, producerId, producerEpoch } = services.transactions.initProducerId({
    transactionalId: request.transactionalId,
    timeoutMs: request.transactionTimeoutMs,
    producerId: request.producerId,
    producerEpoch: request.producerEpoch,
    frame,
  });
  const response = {
    errorCode: errorCode(downgradeFencedError(PRODUCER_FENCED_SINCE, version, error)),
    producerId,
    producerEpoch,
  };
  if (request.transactionalId === null) return response;
  return services.transactions.whenCommitted(request.transactionalId, response, (commitError) => ({
    errorCode: errorCode(commitError),
    producerId: NONE,
    producerEpoch: NONE,
  }));
}
