/** Looks up one transaction in a partition's transaction indexes and producer snapshots. */
import type { Disk } from '#core/base/disk.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import { iterateTransactionIndex, TXN_INDEX_ENTRY } from '#core/format/indexes.ts';
import { tryReadProducerSnapshot } from '../summary/auxiliary-state.ts';
import type { PartitionTransactionView } from '../views/transaction-views.ts';

const ENTRIES_PER_YIELD = 1_024;

/** The location of a partition's files. */
export interface PartitionDirectory {
  readonly disk: Disk;
  readonly directory: string;
}

/** A producer's batch and the base offset of its segment. */
export interface ProducerBatch {
  readonly producerId: number;
  readonly baseOffset: number;
  readonly segment: number;
}

/**
 * Passes each entry of a transaction index, with its byte position, to `visit`. A missing file has no entries.
 * @returns False if the file is unreadable, which `validateAuxiliaryFiles` reports.
 */
export async function visitTransactionIndex(
  disk: Disk,
  path: string,
  task: YieldingTask,
  visit: (entry: ReturnType<typeof TXN_INDEX_ENTRY.read>, position: number) => void,
): Promise<boolean> {
  try {
    if (!disk.exists(path)) return true;
    using file = disk.open(path, 'read');
    let count = 0;
    for (const entry of iterateTransactionIndex(file)) {
      visit(TXN_INDEX_ENTRY.read(entry), count * TXN_INDEX_ENTRY.size);
      if (++count % ENTRIES_PER_YIELD === 0) await task.yieldIfDue();
    }
  } catch (error) {
    if (!isDiskError(error)) throw error;
    return false;
  }
  return true;
}

/** Returns the entry of an ABORT marker, which is in the index of the marker's segment. */
export async function findIndexEntry(
  { disk, directory }: PartitionDirectory,
  { producerId, baseOffset, segment }: ProducerBatch,
  task: YieldingTask,
): Promise<PartitionTransactionView['indexEntry']> {
  let found: PartitionTransactionView['indexEntry'] = 'none';
  const path = `${directory}/${segmentFileName(segment, 'txnindex')}`;
  const isReadable = await visitTransactionIndex(disk, path, task, (entry, position) => {
    const { firstOffset, lastOffset, lastStableOffset } = entry;
    if (entry.producerId === producerId && lastOffset === baseOffset)
      found = { segment, position, firstOffset, lastOffset, lastStableOffset };
  });
  return isReadable ? found : 'unavailable';
}

/**
 * Returns the offsets that a producer's open transaction had written when a batch's segment was created. Returns `none` if it
 * had none open, `unlisted` if the producer snapshot lacks the producer, and undefined if there is no valid snapshot.
 * @see Kafka's `UnifiedLog.roll`
 */
export function findOpenRangeAtRoll(
  { disk, directory }: PartitionDirectory,
  { producerId, segment }: ProducerBatch,
): { readonly firstOffset: number; readonly lastOffset: number } | 'none' | 'unlisted' | undefined {
  const producers = tryReadProducerSnapshot(disk, `${directory}/${segmentFileName(segment, 'snapshot')}`);
  if (producers === undefined) return undefined;
  const producer = producers.find((each) => Number(each.producerId) === producerId);
  if (producer === undefined) return 'unlisted';
  if (producer.currentTxnFirstOffset < 0n) return 'none';
  const firstOffset = Number(producer.currentTxnFirstOffset);
  const lastOffset = Number(producer.lastOffset);
  return firstOffset <= lastOffset && lastOffset < segment ? { firstOffset, lastOffset } : undefined;
}
