/** Helpers for large batches, whose records are loaded in slices. */
import type { BatchView, RecordSlice } from '#core/inspect/views/log-views.ts';
import type { RecordView } from '#core/inspect/views/record-views.ts';

/** An inclusive offset range. */
type Extent = Pick<RecordSlice, 'from' | 'to'>;

/** Returns the loaded offset range of a batch: its slice, or the whole batch. */
export function getLoadedRange({ slice, baseOffset, lastOffset }: BatchView): Extent {
  return slice ?? { from: baseOffset, to: lastOffset };
}

/** Returns whether a batch has a record or marker at an offset. Compaction removes records, but keeps the batch's offset range. */
export function hasRecordAt(batch: BatchView, offset: number): boolean {
  const { from, to } = getLoadedRange(batch);
  if (offset < from || offset > to) return false;
  const isDense = batch.recordCount > batch.lastOffset - batch.baseOffset;
  return isDense || batch.records.some((record) => record.offset === offset);
}

/** Returns whether the batch's records within `margin` offsets of `offset` are loaded. */
export function isLoadedAround(batch: BatchView, offset: number, margin: number): boolean {
  const { from, to } = getLoadedRange(batch);
  return (
    from <= Math.max(batch.baseOffset, offset - margin) && to >= Math.min(batch.lastOffset, offset + margin)
  );
}

/** Returns the record at an index in the whole batch, or undefined if it is not loaded. */
export function getRecordAt({ records, slice }: BatchView, recordIndex: number): RecordView | undefined {
  return records[recordIndex - (slice?.index ?? 0)];
}

/** Splits a slice into slices of at most `recordsMax` records. An unsliced batch is not split. */
export function splitSlice(batch: BatchView, recordsMax: number): readonly BatchView[] {
  const { slice, records } = batch;
  if (slice === undefined || records.length <= recordsMax) return [batch];
  const pieces: BatchView[] = [];
  let { from } = slice;
  for (let first = 0; first < records.length; first += recordsMax) {
    const next = records[first + recordsMax];
    // A corrupt record can have any offset, so clamp it to the slice.
    const to = next === undefined ? slice.to : Math.max(from, Math.min(slice.to, next.offset - 1));
    pieces.push({
      ...batch,
      records: records.slice(first, first + recordsMax),
      slice: { from, to, index: slice.index + first },
    });
    from = Math.min(slice.to, to + 1);
  }
  return pieces;
}

/** Merges consecutive slices of the same batch. Input and output are oldest first. */
export function mergeSlices(batches: readonly BatchView[]): readonly BatchView[] {
  const merged: BatchView[] = [];
  let slices: BatchView[] = [];
  const join = (): void => {
    const [first] = slices;
    const last = slices.at(-1);
    if (first?.slice !== undefined && last?.slice !== undefined && first !== last) {
      const records = slices.flatMap((slice) => slice.records);
      merged.push({ ...last, records, slice: { ...first.slice, to: last.slice.to } });
    } else if (first !== undefined) merged.push(first);
    slices = [];
  };
  for (const batch of batches) {
    if (slices[0]?.baseOffset !== batch.baseOffset) join();
    slices.push(batch);
  }
  join();
  return merged;
}
