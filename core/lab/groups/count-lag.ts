import { groupBy } from '#core/base/group-by.ts';
import type { YieldingTask } from '#core/base/task.ts';
import type { PartitionReader } from '#core/inspect/pages/partition-reader.ts';
import type { MutableBatchHeader } from '#core/inspect/scan/mutable-batch-header.ts';
import type { LagCounts, LagKind } from '#core/lab-api/views/group-views.ts';

interface LagRange {
  /** The committed offset, which may lie inside a batch or below the log start offset. */
  readonly fromOffset: number;
  /** The high watermark, exclusive. */
  readonly toOffset: number;
  /** The scan ends at either limit, and the remaining offsets are `uncounted`. */
  readonly offsetsMax: number;
  readonly bytesMax: number;
}

/** Counts the offsets of a range by kind, from batch headers and the transaction index. */
export async function countLag(
  reader: PartitionReader,
  { fromOffset, toOffset, offsetsMax, bytesMax }: LagRange,
  task: YieldingTask,
): Promise<LagCounts> {
  const counts = { records: 0, markers: 0, aborted: 0, open: 0, removed: 0, uncounted: 0 };
  const start = Math.max(fromOffset, reader.logStartOffset);
  let end = Math.min(toOffset, start + offsetsMax);
  if (start < end) {
    const classify = await createClassifier(reader, start, end);
    let bytes = 0;
    for await (const { head } of reader.scan(start, task).batches) {
      if (head.lastOffset < start) continue;
      if (bytes >= bytesMax) end = Math.min(end, head.baseOffset);
      if (head.baseOffset >= end) break;
      bytes += head.size;
      const overlap = Math.min(end, head.lastOffset + 1) - Math.max(start, head.baseOffset);
      if (overlap > head.lastOffset - head.baseOffset) counts[classify(head)] += head.count;
      // The header of a compacted batch does not show which of its offsets remain.
      else counts[head.isSparse ? 'uncounted' : classify(head)] += overlap;
    }
  }
  counts.uncounted += toOffset - end;
  counts.removed = Object.values(counts).reduce((rest, count) => rest - count, toOffset - fromOffset);
  return counts;
}

/** Returns a function that classifies the batches of a range. It must be called in offset order. */
async function createClassifier(reader: PartitionReader, start: number, end: number) {
  // In this order, a transaction that aborts between the two reads is in both lists rather than in neither.
  const open = await reader.listOpenTransactions();
  const aborted = groupBy(reader.listAbortedTransactions(start, end), ({ producerId }) => producerId);
  return ({ isControl, isTransactional, producerId, baseOffset }: MutableBatchHeader): LagKind => {
    if (isControl) return 'markers';
    if (!isTransactional) return 'records';
    const aborts = aborted.get(producerId) ?? [];
    while (aborts[0] !== undefined && aborts[0].lastOffset < baseOffset) aborts.shift();
    if (aborts[0] !== undefined && aborts[0].firstOffset <= baseOffset) return 'aborted';
    const isOpen = open.some((each) => each.producerId === producerId && each.firstOffset <= baseOffset);
    return isOpen ? 'open' : 'records';
  };
}
