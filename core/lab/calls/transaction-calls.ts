import { Task } from '#core/base/task.ts';
import { requireCapability } from '../cluster/cluster.ts';
import type { Lab } from '../lab.ts';
import { readTransactionRecords } from '../views/transaction-records.ts';
import { toTransactionView } from '../views/transaction-views.ts';
import { type NamespaceHandlers, withSequence } from './handler-support.ts';

/** Returns the handlers of the `transactions.*` calls. */
export function createTransactionCalls(lab: Lab): NamespaceHandlers<'transactions'> {
  const { bus, epochHistory, processes } = lab;
  return {
    'transactions.list': () => {
      const views = lab.cluster.metadata
        .transactions()
        .map((transaction) => toTransactionView(transaction, epochHistory, processes.all()));
      return withSequence(
        bus,
        views.sort((a, b) => (a.transactionalId < b.transactionalId ? -1 : 1)),
      );
    },
    'transactions.skipToTimeout': ({ transactionalId }) =>
      requireCapability(lab.cluster, 'control').skipToTimeout(transactionalId),
    'transactions.records': async ({ transactionalId }) => {
      const task = new Task({ clock: lab.platform.clock });
      return withSequence(bus, await readTransactionRecords(lab.cluster, transactionalId, task));
    },
  };
}
