/**
 * ListTransactions (66), v0 to v2: lists the transactional IDs that match all filters: state, producer ID, duration
 * (v1) and ID pattern (v2).
 */
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { ListTransactions } from '#core/protocol/messages/66-list-transactions.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { RequestContext } from '../handler.ts';
import { defineHandler } from '../handler.ts';

export const listTransactions = defineHandler(ListTransactions, handle);

function handle(
  request: RequestData<typeof ListTransactions>,
  { services }: RequestContext,
): MaybePromise<EncodableResponse<typeof ListTransactions>> {
  const { error, unknownStates, transactions } = services.transactions.list({
    states: request.stateFilters,
    producerIds: request.producerIdFilters,
    durationMs: request.durationFilter,
    pattern: request.transactionalIdPattern,
  });
  const response = {
    errorCode: errorCode(error),
    unknownStateFilters: unknownStates,
    transactionStates: transactions.map(({ transactionalId, producerId, state }) => ({
      transactionalId,
      producerId,
      transactionState: state,
    })),
  };
  return services.transactions.whenDescribable(null, response, (commitError) => ({
    errorCode: errorCode(commitError),
    unknownStateFilters: [],
    transactionStates: [],
  }));
}
