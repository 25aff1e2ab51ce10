/** Record iteration for the log cleaner, for every message format. */

import type { Task } from '#core/base/task.ts';
import type { AppendableRecord } from '#core/protocol/records/batch-builder.ts';
import {
  canReadSync,
  openRecords,
  openRecordsAsync,
  recordTimestamp,
} from '#core/protocol/records/batch-reader.ts';
import { LegacyMessage, readLegacyRecords } from '#core/protocol/records/legacy-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import { isLegacyFormat } from '../segment/stored-batch.ts';

/** Number of records to process between checks of the time slice. */
export const RECORDS_PER_YIELD_CHECK = 256;

/** A record whose key and value are views of the batch's buffer. */
export interface StoredRecord extends AppendableRecord {
  readonly offset: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
}

/**
 * Calls `visit` for each record until it returns false, yielding to the event loop periodically.
 * @throws {DecodeError} If the batch is malformed.
 */
export async function visitRecords(
  batch: RecordBatch,
  task: Task,
  visit: (record: StoredRecord) => boolean,
): Promise<void> {
  let count = 0;
  for (const record of await readStoredRecords(batch)) {
    if (!visit(record)) return;
    count++;
    if (count % RECORDS_PER_YIELD_CHECK === 0) await task.yieldIfDue();
  }
}

async function readStoredRecords(batch: RecordBatch): Promise<Iterable<StoredRecord>> {
  if (isLegacyFormat(batch)) return readLegacyRecords(new LegacyMessage(batch.bytes, batch.start));
  if (canReadSync(batch)) return iterateRecords(batch, openRecords(batch));
  return iterateRecords(batch, await openRecordsAsync(batch));
}

/** Yields the remaining records of a cursor over `batch`. */
export function* iterateRecords(batch: RecordBatch, cursor: RecordCursor): Generator<StoredRecord, void> {
  const { baseOffset } = batch;
  while (cursor.next()) {
    yield {
      offset: baseOffset + cursor.offsetDelta,
      timestamp: recordTimestamp(batch, cursor),
      key: cursor.key,
      value: cursor.value,
      headers: cursor.headers,
    };
  }
}
