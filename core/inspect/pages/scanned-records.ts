import { DecodeError } from '#core/protocol/byte-reader.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import { openBoundedRecords } from '../read/bounded-records.ts';
import { type InspectedRecord, validateRecords } from '../read/inspected-batch.ts';
import type { ScannedBatch } from './partition-reader.ts';

/**
 * Returns the data records of a scan's current batch, or undefined if it is malformed or too large to load.
 * @param prefilter Receives the decompressed records. If it returns false, they are not decoded and none is returned.
 */
export async function readScannedRecords(
  { head, load }: ScannedBatch,
  prefilter?: (records: RecordCursor) => boolean,
): Promise<Iterable<InspectedRecord> | undefined> {
  if (head.isControl) return [];
  try {
    const batch = await load();
    const cursor = batch instanceof RecordBatch ? await openBoundedRecords(batch) : undefined;
    if (cursor && prefilter && !prefilter(cursor)) return [];
    return batch && (await validateRecords(batch, undefined, cursor?.bytes))();
  } catch (error) {
    if (error instanceof DecodeError) return undefined;
    throw error;
  }
}
