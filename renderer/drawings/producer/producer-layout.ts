/** The geometry of the producer diagram, in CSS pixels. */
import type {
  AppendedRecordView,
  ProducerBatchView,
  ProducerDiagramView,
} from '#core/lab-api/views/producer-diagram-views.ts';

const RECORD_HEIGHT_MIN_PX = 15;
const BATCH_HEADER_BYTES = 61;
const BUFFER_CELLS_MAX = 16;

/** Divides a batch's height among its header (null) and records, bottom first. Returns none if a record is unknown or too thin to label. */
export function stackRecords(
  batch: ProducerBatchView,
  height: number,
): readonly { readonly record: AppendedRecordView | null; readonly height: number }[] {
  const headerHeight = (BATCH_HEADER_BYTES / batch.filledBytes) * height;
  // A header too thin to label is drawn as part of the first record.
  const header = headerHeight < RECORD_HEIGHT_MIN_PX ? [] : [{ record: null, height: headerHeight }];
  const startBytes = header.length * BATCH_HEADER_BYTES;
  const blocks = batch.records.map((record, index) => {
    const bytes = record.batchSizeBytes - (batch.records[index - 1]?.batchSizeBytes ?? startBytes);
    return { record, height: (bytes / batch.filledBytes) * height };
  });
  const isLegible =
    blocks.length === batch.recordCount && blocks.every((block) => block.height >= RECORD_HEIGHT_MIN_PX);
  return isLegible ? [...header, ...blocks] : [];
}

/** Returns the filled fraction of each cell of the memory gauge: one cell per buffer, or a single one if there are many. */
export function listBufferCells({
  bufferMemory,
  batchSize,
  reservedBytes,
}: ProducerDiagramView['accumulator']): readonly number[] {
  const buffers = Math.floor(bufferMemory / batchSize);
  const length = buffers >= 1 && buffers <= BUFFER_CELLS_MAX ? buffers : 1;
  const used = (reservedBytes / bufferMemory) * length;
  return Array.from({ length }, (_, cell) => Math.max(0, Math.min(1, used - cell)));
}
