import type { Clock } from '#core/base/clock.ts';
import { Task } from '#core/base/task.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { KnownTopics } from '#core/snapshot/source/resolve-selection.ts';
import type { Cluster } from '../sources/cluster.ts';
import { readTransactionRecords } from '../views/transaction-records.ts';

/** Returns the topics of a cluster that an export can select, by name or by transactional ID. */
export function listClusterTopics(cluster: Cluster, clock: Clock): KnownTopics {
  return {
    topics: new Set(cluster.metadata.topics().map(({ name }) => name)),
    async findTopics(transactionalId) {
      const records = await readTransactionRecords(cluster, transactionalId, new Task({ clock }));
      if (records.length === 0) {
        if (!cluster.fetcher || !cluster.metadata.transaction(transactionalId)) return undefined;
        throw labError(
          'CANNOT_READ',
          labMessage('lab.stateLogLimit', { transactionalId }),
          'hint.selectTopics',
        );
      }
      const partitions = records.flatMap(({ value }) => value?.partitions ?? []);
      return new Set(partitions.map((name) => parsePartitionName(name)?.topic ?? name));
    },
  };
}
