/** Distinguishes null and missing records from those that were only not recorded. */
import { formatRecordName } from '#core/format/record-content.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { RecordView } from '#core/inspect/views/record-views.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { ResendConfidence } from '#core/lab-api/views/sequence-views.ts';

type Content = Pick<RecordView, 'key' | 'value'>;

/** Returns true for a key with a null value. An export without record contents has neither. */
export function isTombstone(record: Content | null): boolean {
  return record !== null && record.key !== null && record.value === null;
}

/** Returns true if a batch has since left the log, and its offsets without a record are unknown rather than offset gaps. */
export function hasUnknownRecords({ removedBy, records, recordCount }: BatchView): boolean {
  return removedBy !== undefined && (recordCount === 0 || records.length < recordCount);
}

/** Returns true for the batches and the marker of a transaction that an earlier transaction's EndTxn committed. */
export function isWronglyCommitted({ wrongCommits }: LaneView, batch: BatchView): boolean {
  return wrongCommits?.includes(batch.markerOffset ?? batch.baseOffset) ?? false;
}

/** Returns how certain it is that a batch's record at an offset is a duplicate, or undefined if it is not marked as one. */
export function findDuplicateMark(
  { duplicates }: LaneView,
  { baseOffset }: BatchView,
  offset: number,
): ResendConfidence | undefined {
  const duplicate = duplicates?.[baseOffset];
  return duplicate && offset < baseOffset + duplicate.count ? duplicate.confidence : undefined;
}

/** Returns the name of a record in a lane. An export without record contents has none. */
export function labelRecord(record: Content | null): string {
  return record === null || (record.key ?? record.value) === null ? '' : formatRecordName(record);
}

/** Replaces the spaces with which a lesson fills a batch: `record1…`. `formatContent` would show those of a short preview. */
export function stripPadding(value: string | null): string | null {
  return value?.replace(/(?<=[^ ]) {8,}…?$/, '…') ?? null;
}
