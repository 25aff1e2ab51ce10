import type { Lab } from '../lab.ts';
import { requireCapability } from '../sources/cluster.ts';
import { toTransactionView } from '../views/transaction-views.ts';
import { createSourceReader, type NamespaceHandlers, readWithSequence } from './handler-support.ts';

/** Returns the handlers of the `transactions.*` calls. */
export function createTransactionCalls(lab: Lab): NamespaceHandlers<'transactions'> {
  const { bus } = lab;
  const read = createSourceReader(lab);
  return {
    'transactions.list': (input) =>
      readWithSequence(bus, () =>
        read(input, async (logs, task, source) => {
          const transactions = await logs.listTransactions(task);
          const history = (await source.readRecording())?.history;
          const views = transactions?.map((each) => toTransactionView(each, history, source.at));
          return views?.sort((a, b) => (a.transactionalId < b.transactionalId ? -1 : 1)) ?? null;
        }),
      ),
    'transactions.skipToTimeout': ({ transactionalId }) =>
      requireCapability(lab.cluster, 'control').skipToTimeout(transactionalId),
    'transactions.records': ({ transactionalId, ...ref }) =>
      readWithSequence(bus, () =>
        read(ref, (_, task, source) => source.readTransactionRecords(transactionalId, task)),
      ),
  };
}
