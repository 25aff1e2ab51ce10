import type { YieldingTask } from '#core/base/task.ts';
import { type ScannedTransaction, TransactionTracker } from '#core/format/transaction-tracker.ts';
import type { PartitionReader } from '#core/inspect/pages/partition-reader.ts';
import type { LagCounts } from '#core/lab-api/views/group-views.ts';

const OUTCOME_KINDS = { committed: 'records', aborted: 'aborted', open: 'open' } as const;

interface LagRange {
  /** The committed offset, which may lie inside a batch or below the log start offset. */
  readonly fromOffset: number;
  /** The high watermark, exclusive. */
  readonly toOffset: number;
  /** The scan ends at either limit, and the remaining offsets are `uncounted`. */
  readonly offsetsMax: number;
  readonly bytesMax: number;
}

/** Counts the offsets of a range by kind, from batch headers and markers. */
export async function countLag(
  reader: PartitionReader,
  { fromOffset, toOffset, offsetsMax, bytesMax }: LagRange,
  task: YieldingTask,
): Promise<LagCounts> {
  const counts = { records: 0, markers: 0, aborted: 0, open: 0, removed: 0, uncounted: 0 };
  const start = Math.max(fromOffset, reader.logStartOffset);
  let end = Math.min(toOffset, start + offsetsMax);
  const transactions = new TransactionTracker();
  let bytes = 0;
  for await (const { head, marker } of start < end ? reader.scan(start, task).batches : []) {
    if (head.lastOffset < start) continue;
    if (bytes >= bytesMax) end = Math.min(end, head.baseOffset);
    if (head.baseOffset >= end) break;
    bytes += head.size;
    const overlap = Math.min(end, head.lastOffset + 1) - Math.max(start, head.baseOffset);
    // The header of a compacted batch does not show which of its offsets remain.
    if (head.isSparse && overlap <= head.lastOffset - head.baseOffset) {
      counts.uncounted += overlap;
      continue;
    }
    const count = Math.min(overlap, head.count);
    const transaction = transactions.add(head, count, marker);
    if (head.isControl) counts.markers += count;
    else if (transaction === undefined) counts.records += count;
    if (head.isControl && transaction) counts[OUTCOME_KINDS[transaction.outcome]] += transaction.records;
  }
  await countUndecided(reader, [...transactions.open.values()], counts, task);
  counts.uncounted += toOffset - end;
  counts.removed = Object.values(counts).reduce((rest, count) => rest - count, toOffset - fromOffset);
  return counts;
}

/** Adds the records of the transactions whose marker lies after the scanned range. */
async function countUndecided(
  reader: PartitionReader,
  undecided: readonly ScannedTransaction[],
  counts: LagCounts,
  task: YieldingTask,
): Promise<void> {
  if (undecided.length === 0) return;
  const batches = undecided.map(({ producerId, lastOffset }) => ({ producerId, baseOffset: lastOffset }));
  for (const [index, { verdict }] of (await reader.findOutcomes(batches, task)).entries())
    counts[OUTCOME_KINDS[verdict]] += undecided[index]?.records ?? 0;
}
