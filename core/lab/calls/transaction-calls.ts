import { requireCapability } from '../cluster/cluster.ts';
import type { Lab } from '../lab.ts';
import { readTransactionRecords } from '../views/transaction-records.ts';
import { toTransactionView } from '../views/transaction-views.ts';
import { createSourceReader, type NamespaceHandlers, readWithSequence } from './handler-support.ts';

/** Returns the handlers of the `transactions.*` calls. */
export function createTransactionCalls(lab: Lab): NamespaceHandlers<'transactions'> {
  const { bus } = lab;
  const read = createSourceReader(lab);
  return {
    'transactions.list': (input) =>
      readWithSequence(bus, async () => {
        const transactions = await read(input, (source, task) => source.listTransactions(task));
        const epochHistory = (await lab.readHistory(input.source))?.epochHistory;
        const processes = input.source === undefined ? lab.processes.all() : [];
        const views = transactions?.map((each) => toTransactionView(each, epochHistory, processes));
        return views?.sort((a, b) => (a.transactionalId < b.transactionalId ? -1 : 1)) ?? null;
      }),
    'transactions.skipToTimeout': ({ transactionalId }) =>
      requireCapability(lab.cluster, 'control').skipToTimeout(transactionalId),
    'transactions.records': ({ source, transactionalId }) =>
      readWithSequence(bus, () =>
        read({ source }, (_, task) => {
          const resolved = lab.resolveSource(source);
          return 'cluster' in resolved
            ? readTransactionRecords(resolved.cluster, transactionalId, task)
            : resolved.readTransactionRecords(transactionalId, task);
        }),
      ),
  };
}
