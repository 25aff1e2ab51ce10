/** The start of a record's key and value, for display. */
export type RecordPreview = { readonly key: string | null; readonly value: string | null };

/** The batch for one partition of a Produce request, as the client sent it. */
export type SentBatch = {
  readonly topic: string;
  readonly partition: number;
  /** −1 without idempotence. */
  readonly baseSequence: number;
  readonly lastSequence: number;
  readonly recordCount: number;
  /** Covers the records, their timestamps and the producer state, so it identifies a batch that is sent again. */
  readonly crc: number;
  /** The first records. Empty if they are unreadable or costly to decompress. */
  readonly records: readonly RecordPreview[];
};
