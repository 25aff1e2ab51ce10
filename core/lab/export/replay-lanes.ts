/** The lanes of a replay page whose source has only logs. */

import type { Task } from '#core/base/task.ts';
import { readBatchPage } from '#core/inspect/pages/read-page.ts';
import type { BatchView, SourcePartitionView } from '#core/inspect/views/log-views.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { SnapshotSelection } from '#core/lab-api/views/snapshot-views.ts';
import type { LogSource } from '../sources/logs/log-source.ts';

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
  const batches = (fromMs === null ? page.toReversed() : page).flatMap((batch) => clip(batch, start, end));
  const [first, last] = [batches[0], batches.at(-1)];
  return {
    ...view,
    segments: [],
    fromOffset: first === undefined ? end : getOffsets(first).from,
    untilOffset: last === undefined ? end : getOffsets(last).to + 1,
    batches,
    rejectedWrites: [],
    consumers: [],
  };
}

function getOffsets({ slice, baseOffset, lastOffset }: BatchView) {
  return slice ?? { from: baseOffset, to: lastOffset, index: 0 };
}

/** Returns the part of a batch from the offset `start` up to `end`, if it has one. */
function clip(batch: BatchView, start: number, end: number): readonly BatchView[] {
  const loaded = getOffsets(batch);
  const [from, to] = [Math.max(loaded.from, start), Math.min(loaded.to, end - 1)];
  if (from > to) return [];
  if (from === loaded.from && to === loaded.to) return [batch];
  const index = loaded.index + batch.records.filter(({ offset }) => offset < from).length;
  const records = batch.records.filter(({ offset }) => offset >= from && offset <= to);
  return [{ ...batch, records, slice: { from, to, index } }];
}
