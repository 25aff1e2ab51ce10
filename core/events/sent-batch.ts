import type { InferOutput } from 'valibot';
import { checksum, integer, list, name, preview, struct } from './event-fields.ts';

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
  /** Previews of the batch's first records. Empty if they cannot be decoded or are too expensive to decompress. */
  records: list(RECORD_PREVIEW),
});
