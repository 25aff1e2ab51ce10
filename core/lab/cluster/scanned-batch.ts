import type { ScannedBatch } from '#core/inspect/pages/partition-reader.ts';
import type { LogPosition } from '#core/inspect/pages/walk-batches.ts';
import type { MutableBatchHeader } from '#core/inspect/scan/mutable-batch-header.ts';
import { readMarker } from '#core/protocol/records/control-record.ts';
import { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';

/** Presents an in-memory batch of any format version as the current batch of a scan, loading its header into `head`. */
export function toScannedBatch(
  batch: RecordBatch,
  head: MutableBatchHeader,
  { segment, position }: LogPosition,
): ScannedBatch {
  const isLegacy = batch.magic < 2;
  if (isLegacy) head.readLegacy(batch.bytes, batch.start, position);
  else head.readV2(batch.bytes, batch.start, position);
  return {
    head,
    segment,
    marker: head.isControl ? readMarker(batch) : undefined,
    load: async () => (isLegacy ? new LegacyMessage(batch.bytes, batch.start) : batch),
  };
}
