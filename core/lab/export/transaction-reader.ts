import type { Clock } from '#core/base/clock.ts';
import { Task } from '#core/base/task.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { KnownTopics } from '#core/snapshot/source/resolve-selection.ts';
import type { Cluster } from '../sources/cluster.ts';
import { readTransactionRecords } from '../views/transaction-records.ts';

/** Returns the function with which an export of a cluster finds the topics of a transactional ID. */
export function createTransactionReader(cluster: Cluster, clock: Clock): KnownTopics['readTransactions'] {
  return async (transactionalId) => {
    const records = await readTransactionRecords(cluster, transactionalId, new Task({ clock }));
    if (records.length > 0 || !cluster.fetcher || !cluster.metadata.transaction(transactionalId))
      return records;
    throw labError('CANNOT_READ', labMessage('lab.stateLogLimit', { transactionalId }), 'hint.selectTopics');
  };
}
