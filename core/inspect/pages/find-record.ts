/** Extracts a single record from a batch without materialising the others, yielding to the event loop periodically. */

import type { Task } from '#core/base/task.ts';
import { LegacyMessage, type LegacyRecord } from '#core/protocol/records/legacy-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { openBoundedRecords, readBoundedLegacyRecords } from '../read/bounded-records.ts';
import { type FoundRecord, type RecordContentsRequest, toRecordContentsView } from '../record-contents.ts';
import type { RecordContentsView } from '../views/record-views.ts';
import { isInLog, type PartitionReader } from './partition-reader.ts';
import type { LogPosition } from './walk-batches.ts';

/** Number of records skipped between checks for yielding. */
const RECORDS_PER_YIELD = 4096;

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
    const cursor = await openBoundedRecords(batch);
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

/** Returns undefined if the record is absent or the message is malformed. */
function findLegacyRecord(message: LegacyMessage, offset: number): LegacyRecord | undefined {
  try {
    return readBoundedLegacyRecords(message).find((record) => record.offset === offset);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/**
 * Returns the contents of a record in the batch at a log position. Returns null if no valid batch starts there or it
 * lacks the record.
 * @throws {TaskCancelledError}
 */
export async function readRecordAt(
  reader: PartitionReader,
  request: RecordContentsRequest & LogPosition,
  task: Task,
): Promise<RecordContentsView | null> {
  for await (const scanned of reader.scan(request.offset, task, request).batches) {
    const { head, segment, load, isKept } = scanned;
    // A scan can begin at an earlier batch.
    if (reader.isLive && head.lastOffset < request.offset) continue;
    if (!isInLog(reader, scanned, request.offset)) return null;
    // When reading files, a batch at another position means that the requested batch is corrupt and the scan skipped
    // it.
    if (!reader.isLive && (segment !== request.segment || head.position !== request.position)) return null;
    const batch = await load();
    const found =
      batch instanceof LegacyMessage
        ? findLegacyRecord(batch, request.offset)
        : batch && (await findRecord(batch, request.offset, task.yieldIfDue));
    if (!found) return null;
    const view = toRecordContentsView(
      { headers: [], ...found },
      { ...request, schemas: reader.schemas, isControl: head.isControl },
    );
    if (batch instanceof LegacyMessage || !batch?.hasDeleteHorizon || isKept) return view;
    return { ...view, deleteHorizonMs: batch.baseTimestamp };
  }
  return null;
}
