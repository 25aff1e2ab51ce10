import type { InferOutput } from 'valibot';
import { checksum, decimal, integer, list, name, ofContents, preview, struct } from './event-fields.ts';

/** The start of a record's key and value, for display. */
export type RecordPreview = InferOutput<typeof RECORD_PREVIEW>;
const RECORD_PREVIEW = struct({ key: preview, value: preview });

/** The batch for one partition of a Produce request, as the client sent it. */
export type SentBatch = InferOutput<typeof SENT_BATCH>;
export const SENT_BATCH = struct({
  topic: name,
  partition: integer,
  /** −1 without idempotence. */
  baseSequence: integer,
  lastSequence: integer,
  recordCount: integer,
  /**
   * The batch's CRC. It covers the records, timestamps, producer ID, epoch and sequence, so it identifies a resent
   * batch.
   */
  crc: checksum,
  /** The highest timestamp of its records (epoch ms). Version 0.9.0 and earlier did not record it. */
  maxTimestamp: ofContents(decimal),
  /** Previews of the batch's first records. Empty if they cannot be decoded or are too expensive to decompress. */
  records: list(RECORD_PREVIEW),
  /**
   * A CRC of the key, value and headers of every record, which a client does not change when it builds a batch again. For a batch without
   * previews, it is the CRC of the compressed records. Version 0.7.0 and earlier did not record it.
   */
  contentCrc: ofContents(checksum),
  /** The same CRC for each of the first records. Empty for a batch without previews. */
  recordCrcs: ofContents(list(checksum)),
});

/** Returns true if two batches are known to have the same records, whatever their timestamps, producer and sequence numbers. */
export function hasSameRecords(a: SentBatch, b: SentBatch): boolean {
  if (a.crc === b.crc) return true;
  if (a.recordCount !== b.recordCount) return false;
  if (a.contentCrc !== undefined) return a.contentCrc === b.contentCrc;
  // An older file has only the previews. In a file without record contents, all of those are null.
  return (
    a.records.some(({ key, value }) => (key ?? value) !== null) &&
    a.records.every(({ key, value }, i) => key === b.records[i]?.key && value === b.records[i]?.value)
  );
}

/** Returns true if a batch has more records than `start`, and begins with those of its records that have a CRC. */
export function beginsWith(batch: SentBatch, { recordCount, recordCrcs = [] }: SentBatch): boolean {
  return (
    batch.recordCount > recordCount &&
    recordCrcs.length > 0 &&
    recordCrcs.every((crc, i) => crc === batch.recordCrcs?.[i])
  );
}
