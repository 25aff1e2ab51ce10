import type { Cancel } from '#core/base/clock.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import type { ObservedLab } from '../../recording/lab-state.ts';

/**
 * The delay before an unscheduled poll. It gives the coordinator time to write markers, and lets all output lines of one
 * command share a poll.
 */
const REFRESH_DELAY_MS = 150;

/**
 * Records the epochs and the lab's new topics that each cluster poll returns, and triggers an extra poll after activity of a
 * manually controlled producer.
 */
export function followPolls({ bus, clock, cluster, history, processes, workspaces }: ObservedLab): Cancel {
  let cancelRefresh: Cancel | undefined;
  const unsubscribe = bus.subscribe(({ seq, atMs, type, data }) => {
    if (type === 'cluster.refreshed')
      for (const polled of cluster.metadata.transactions())
        history.epochs.recordPolled({ seq, atMs }, polled);
    if (type === 'topic.created') ignoreDiskError(() => workspaces.claimCreatedTopics());
    if (type !== 'process.output') return;
    const settings = processes.all().find(({ id }) => id === data.process)?.settings;
    if (settings?.transactionsPerSecond !== 0 || settings.consumer !== undefined) return;
    cancelRefresh?.();
    cancelRefresh = clock.schedule(REFRESH_DELAY_MS, () => void cluster.refresh?.());
  });
  return () => {
    unsubscribe();
    cancelRefresh?.();
  };
}
