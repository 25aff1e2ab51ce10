import type { AnyEvent } from '#core/events/event-bus.ts';
import { createBaseline } from '#core/history/baseline.ts';
import type { SnapshotHistory } from '#core/snapshot/archive/write-archive.ts';
import type { Recording } from '../sources/recording.ts';
import type { RunScope } from './run-scope.ts';

type CaptureOptions = { readonly fromMs: number | null } & Pick<
  SnapshotHistory,
  'brokerPort' | 'originMs'
> & { readonly afterSeq?: RunScope['afterSeq'] | undefined };

/**
 * Returns a recording's events from a time on, and the baseline that replaces the earlier ones. Both are taken now, because a live
 * recording discards its oldest events while the export is written.
 *
 * @param retained All retained events, oldest first.
 */
export function captureHistory(
  recording: Recording,
  retained: readonly AnyEvent[],
  { fromMs, afterSeq = 0, ...rest }: CaptureOptions,
): SnapshotHistory {
  const { history, journal, frames } = recording;
  const start = retained.findIndex(({ atMs }) => fromMs === null || atMs >= fromMs);
  const lastExcluded = start < 0 ? retained.at(-1) : retained[start - 1];
  const horizon = Math.max(history.first, journal.lastEvictedSeq, lastExcluded?.seq ?? 0, afterSeq);
  return {
    events: retained.filter((event) => event.seq > horizon),
    baseline: horizon === 0 ? [] : createBaseline(history, horizon),
    findFrame: (frame) => frames.get(frame),
    findProcessId: (clientId) => recording.findProcessId(clientId),
    ...rest,
  };
}
