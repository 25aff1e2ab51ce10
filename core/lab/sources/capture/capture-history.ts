import type { AnyEvent } from '#core/events/event-bus.ts';
import { createBaseline } from '#core/history/baseline.ts';
import { countBy } from '#core/history/timeline.ts';
import type { SnapshotSelection } from '#core/lab-api/views/snapshot-views.ts';
import type { SnapshotHistory } from '#core/snapshot/archive/write-archive.ts';
import { listHistories, type Recording } from '../../recording/recording.ts';
import type { RunScope } from './run-scope.ts';

type CaptureOptions = Pick<SnapshotSelection, 'fromMs' | 'toMs'> &
  Pick<SnapshotHistory, 'brokerPort' | 'originMs'> & { readonly afterSeq?: RunScope['afterSeq'] | undefined };

/**
 * Returns a recording's events from a time on, and the baseline that replaces those before each of its histories. Both are taken now, because a live
 * recording discards its oldest events while the export is written.
 *
 * @param retained All retained events, including the excerpts', oldest first.
 */
export function captureHistory(
  recording: Recording,
  retained: readonly AnyEvent[],
  { fromMs, toMs, afterSeq = 0, ...rest }: CaptureOptions,
): SnapshotHistory {
  const periods = listHistories(recording).flatMap((history) => {
    const all = retained.slice(countBy(retained, history.first), countBy(retained, history.last));
    const start = all.findIndex(({ atMs }) => fromMs === null || atMs >= fromMs);
    const lastExcluded = start < 0 ? all.at(-1) : all[start - 1];
    const firstSeq = Math.max(history.first, lastExcluded?.seq ?? 0, afterSeq);
    const events = all.filter(({ seq }) => seq > firstSeq);
    const [oldest] = events;
    if (oldest === undefined) return [];
    const isDescribed = firstSeq > 0 && (toMs === null || oldest.atMs <= toMs);
    return { events, baseline: isDescribed ? createBaseline(history, firstSeq) : [] };
  });
  return {
    events: periods.flatMap(({ events }) => events),
    baseline: periods.flatMap(({ baseline }) => baseline),
    deletions: listHistories(recording).flatMap(({ partitions }) => partitions.listDeletions()),
    findFrame: (frame) => recording.frames.get(frame),
    findProcessId: (clientId) => recording.findProcessId(clientId),
    ...rest,
  };
}
