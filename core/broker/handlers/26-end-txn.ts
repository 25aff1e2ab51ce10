/**
 * EndTxn (26), v0 to v5: commits or aborts a transaction. Responds once the decision is replicated; the
 * markers are written afterwards.
 *
 * v2 supports PRODUCER_FENCED. v5 uses transaction version 2: every transaction bumps the epoch, and the response
 * contains the next producer ID and epoch (KIP-890).
 */
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';
import { downgradeFencedError } from '../transactions/fenced-error.ts';

const PRODUCER_FENCED_SINCE = 2;
const TRANSACTION_VERSION_2_SINCE = 5;

export const endTxn = defineHandler(EndTxn, handle);

function handle(
  request: RequestData<typeof EndTxn>,
  { version, services, frame }: RequestContext,
): MaybePromise<EncodableResponse<typeof EndTxn>> {
  const { transactionalId, producerId, producerEpoch, committed } = request;
  const result = services.transactions.endTransaction({
    transactionalId,
    producerId,
    producerEpoch,
    frame,
    commit: committed,
    transactionVersion: version >= TRANSACTION_VERSION_2_SINCE ? 2 : 0,
  });
  const response = {
    errorCode: errorCode(downgradeFencedError(PRODUCER_FENCED_SINCE, version, result.error)),
    producerId: result.producerId,
    producerEpoch: result.producerEpoch,
  };
  return services.transactions.whenCommitted(transactionalId, response, (commitError) => ({
    errorCode: errorCode(commitError),
    producerId: NONE,
    producerEpoch: NONE,
  }));
}
