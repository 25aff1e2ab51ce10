import type { Lab } from '../lab.ts';
import { skipToTransactionTimeout } from '../sandbox/skip-time.ts';
import { toTransactionView } from '../views/transaction-views.ts';
import type { NamespaceHandlers } from './handler-support.ts';
import type { SourceQueries } from './source-queries.ts';

/** The queries that list transactional IDs and their state records. */
export const TRANSACTION_QUERIES: SourceQueries<'transactions'> = {
  'transactions.list': (_, { readSequenced }) =>
    readSequenced(async (logs, task, source) => {
      const transactions = await logs.listTransactions(task);
      const history = (await source.readRecording())?.history;
      const views = transactions?.map((each) => toTransactionView(each, history, source.at));
      return views?.sort((a, b) => (a.transactionalId < b.transactionalId ? -1 : 1)) ?? null;
    }),
  'transactions.records': ({ transactionalId }, { readSequenced }) =>
    readSequenced((_, task, source) => source.readTransactionRecords(transactionalId, task)),
};

/** Returns the handler that times out a transaction on the lab's cluster. */
export function createTransactionCalls(lab: Lab): NamespaceHandlers<'transactions'> {
  return {
    'transactions.skipToTimeout': ({ transactionalId }) => skipToTransactionTimeout(lab, transactionalId),
  };
}
