/** DescribeTransactions (65), v0: returns the state, producer and partitions of each transactional ID (KIP-664). */

import { andThen, awaitAll, type MaybePromise } from '#core/base/maybe-promise.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { DescribeTransactions } from '#core/protocol/messages/65-describe-transactions.ts';
import type { EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import { type BrokerServices, defineHandler, type RequestContext } from '../handler.ts';

type StateResponse = EncodableResponse<typeof DescribeTransactions>['transactionStates'][number];

export const describeTransactions = defineHandler(DescribeTransactions, handle);

function handle(
  { transactionalIds }: RequestData<typeof DescribeTransactions>,
  { services }: RequestContext,
): MaybePromise<EncodableResponse<typeof DescribeTransactions>> {
  const { transactions } = services;
  const states = transactionalIds.map((id) =>
    transactions.whenDescribable(id, toStateResponse(id, transactions.describe(id)), (error) =>
      toStateResponse(id, { error, transaction: undefined }),
    ),
  );
  return andThen(awaitAll(states), (transactionStates) => ({ transactionStates }));
}

function toStateResponse(
  transactionalId: string,
  { error, transaction }: ReturnType<BrokerServices['transactions']['describe']>,
): StateResponse {
  const topics = Map.groupBy(transaction?.partitions ?? [], ({ topic }) => topic);
  return {
    errorCode: errorCode(error),
    transactionalId,
    transactionState: transaction?.state ?? '',
    transactionTimeoutMs: transaction?.timeoutMs ?? 0,
    transactionStartTimeMs: transaction?.startedAtMs ?? 0,
    producerId: transaction?.producerId ?? 0,
    producerEpoch: transaction?.producerEpoch ?? 0,
    topics: [...topics].map(([topic, partitions]) => ({
      topic,
      partitions: partitions.map(({ partition }) => partition),
    })),
  };
}
