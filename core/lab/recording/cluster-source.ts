import type { LogSource } from '../cluster/logs/log-source.ts';
import type { LabState } from './lab-state.ts';

/** Combines a cluster's logs with the last known state of its coordinators. Opening an offline partition fails at once. */
export function toLogSource({ logs, metadata }: Pick<LabState, 'logs' | 'metadata'>): LogSource {
  return {
    ...logs,
    openPartition: (partition) => logs.openPartition(partition, { failsIfOffline: true }),
    listTransactions: async () => (metadata.isIncomplete?.('transactions') ? null : metadata.transactions()),
    listGroups: async () => (metadata.isIncomplete?.('groups') ? null : metadata.groups()),
  };
}
