/** Extracts a single record from a batch without materialising the others, yielding to the event loop periodically. */

import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { openRecordsAsync } from '#core/protocol/records/batch-reader.ts';
import { readLegacyRecords } from '#core/protocol/records/legacy-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { PartitionFiles } from '../read/partition-files.ts';
import { type FoundRecord, type RecordContentsRequest, toRecordContentsView } from '../record-contents.ts';
import { LOADABLE_BATCH_SIZE_MAX } from '../scan/batch-verifier.ts';
import type { RecordContentsView } from '../views/record-views.ts';
import { loadBatch } from './load-batch.ts';
import { type LogPosition, walkBatches } from './walk-batches.ts';

/** Number of records skipped between checks for yielding. */
const RECORDS_PER_YIELD = 4096;
const MAGIC_CURRENT = 2;

/**
 * Returns the record at an offset, or null if it is absent or preceded by corruption. The batch's buffer must not
 * change until the promise settles.
 */
export async function findRecord(
  batch: RecordBatch,
  offset: number,
  yieldIfDue: () => Promise<void> | undefined,
): Promise<FoundRecord | null> {
  try {
    const cursor = await openRecordsAsync(batch);
    while (cursor.next()) {
      if (batch.baseOffset + cursor.offsetDelta === offset) return { ...cursor.record(), offset };
      const pause = cursor.index % RECORDS_PER_YIELD === RECORDS_PER_YIELD - 1 ? yieldIfDue() : undefined;
      if (pause !== undefined) await pause;
    }
    return null;
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/**
 * Returns the contents of a record in the batch at a log position. Returns null if no valid batch starts there or it
 * lacks the record.
 * @throws {TaskCancelledError}
 */
export async function readRecordAt(
  disk: Disk,
  files: PartitionFiles,
  {
    location,
    request,
    task,
  }: {
    readonly location: LogPosition;
    readonly request: RecordContentsRequest;
    readonly task: Task;
  },
): Promise<RecordContentsView | null> {
  for await (const walked of walkBatches(disk, files, {
    from: location,
    depth: 'contents',
    task,
  })) {
    const { segment, scanner } = walked;
    const { head } = scanner;
    // A different position means that the scan skipped corruption and found another batch.
    if (
      segment !== location.segment ||
      head.position !== location.position ||
      head.size > LOADABLE_BATCH_SIZE_MAX
    )
      return null;
    if (head.magic < MAGIC_CURRENT) {
      const records = readLegacyRecords(scanner.message());
      const found = records.find(({ offset }) => offset === request.offset);
      return found === undefined
        ? null
        : toRecordContentsView({ ...found, headers: [] }, { ...request, isControl: false });
    }
    const { yieldIfDue } = task;
    const found = await findRecord(await loadBatch(walked, yieldIfDue), request.offset, yieldIfDue);
    return found === null ? null : toRecordContentsView(found, { ...request, isControl: head.isControl });
  }
  return null;
}
