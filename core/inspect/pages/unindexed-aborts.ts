/**
 * Flags aborted batches that are missing from the transaction index, the broker's only source for reporting aborts to
 * consumers.
 */

import type { Disk } from '#core/base/disk.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { iterateTransactionIndex, TXN_INDEX_ENTRY } from '#core/format/indexes.ts';
import type { PartitionFiles } from '../read/partition-files.ts';
import type { BatchView } from '../views/log-views.ts';

const ENTRIES_PER_YIELD = 1_024;

type FlaggableBatch = { isAbortUnindexed?: BatchView['isAbortUnindexed'] } & Pick<
  BatchView,
  'verdict' | 'markerOffset'
>;

/**
 * Sets `isAbortUnindexed` on aborted batches that have no `.txnindex` entry. `markers` maps ABORT marker offsets to
 * segment base offsets. Unreadable indexes are skipped; `validateAuxiliaryFiles` reports them.
 * @throws {TaskCancelledError}
 */
export async function flagUnindexedAborts(
  { disk, files }: { readonly disk: Disk; readonly files: PartitionFiles },
  {
    batches,
    markers,
  }: { readonly batches: readonly FlaggableBatch[]; readonly markers: ReadonlyMap<number, number> },
  task: YieldingTask,
): Promise<void> {
  const indexedBySegment = new Map<number, ReadonlySet<number> | undefined>();
  for (const batch of batches) {
    const { verdict, markerOffset } = batch;
    const segment = markers.get(markerOffset ?? -1);
    if (verdict !== 'aborted' || markerOffset === null || segment === undefined) continue;
    if (!indexedBySegment.has(segment))
      indexedBySegment.set(segment, await readIndexedAborts({ disk, files }, segment, task));
    if (indexedBySegment.get(segment)?.has(markerOffset) === false) batch.isAbortUnindexed = true;
  }
}

/** Returns the ABORT marker offsets in a segment's transaction index, or undefined if it is unreadable. */
async function readIndexedAborts(
  { disk, files }: { readonly disk: Disk; readonly files: PartitionFiles },
  segment: number,
  task: YieldingTask,
): Promise<ReadonlySet<number> | undefined> {
  const log = files.segments.find(({ baseOffset }) => baseOffset === segment)?.path;
  const path = log?.replace(/\.log$/, '.txnindex');
  if (path === undefined) return undefined;
  const offsets = new Set<number>();
  try {
    if (!disk.exists(path)) return offsets;
    const file = disk.open(path, 'read');
    try {
      let count = 0;
      for (const entry of iterateTransactionIndex(file)) {
        offsets.add(TXN_INDEX_ENTRY.read(entry).lastOffset);
        if (++count % ENTRIES_PER_YIELD === 0) await task.yieldIfDue();
      }
    } finally {
      file.close();
    }
  } catch (error) {
    if (!isDiskError(error)) throw error;
    return undefined;
  }
  return offsets;
}
