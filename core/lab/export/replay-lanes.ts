/** The lanes of a replay page whose source has only logs. */

import type { Task } from '#core/base/task.ts';
import { clipBatch, getSlice } from '#core/inspect/pages/clip-batch.ts';
import { readBatchPage } from '#core/inspect/pages/read-page.ts';
import { previewTogether } from '#core/inspect/record-views.ts';
import type { SourcePartitionView } from '#core/inspect/views/log-views.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { SnapshotSelection } from '#core/lab-api/views/snapshot-views.ts';
import type { LogSource } from '../cluster/logs/log-source.ts';

type RecordRange = Pick<SnapshotSelection, 'fromMs' | 'toMs'> & { readonly recordsMax: number };

/** Returns the lane of the first records of a time range, or of the last if the range has no start. */
export async function readLogLane(
  logs: LogSource,
  { isEndKnown, isLsoKnown, isChecked, corruptions, copy, ...view }: SourcePartitionView,
  { fromMs, toMs, recordsMax }: RecordRange,
  task: Task,
): Promise<LaneView> {
  const reader = await logs.openPartition(view);
  const findOffset = async (timestampMs: number): Promise<number> =>
    (await reader.findOffsetByTimestamp(timestampMs, task))?.offset ?? view.logEndOffset;
  const start = fromMs === null ? view.logStartOffset : await findOffset(fromMs);
  const end = toMs === null ? view.logEndOffset : await findOffset(toMs + 1);
  const request =
    fromMs === null
      ? ({ direction: 'down', fromOffset: end - 1 } as const)
      : ({ direction: 'up', fromOffset: start } as const);
  const page = start < end ? await readBatchPage(reader, { ...request, recordsMax }, task) : [];
  const batches = (fromMs === null ? page.toReversed() : page)
    .map((batch) => clipBatch(batch, start, end - 1))
    .filter(({ slice }) => !slice || slice.from <= slice.to);
  const [first, last] = [batches[0], batches.at(-1)];
  return {
    ...view,
    segments: [],
    fromOffset: first === undefined ? end : getSlice(first).from,
    untilOffset: last === undefined ? end : getSlice(last).to + 1,
    batches: batches.map(previewTogether(batches)),
    rejectedWrites: [],
    consumers: [],
  };
}
