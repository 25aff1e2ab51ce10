/** Rows of the log table: records and markers (or batches), offset gaps, and the LSO divider. */
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { RecordView } from '#core/inspect/views/record-views.ts';
import { getLoadedRange, getRecordAt } from './batch-slices.ts';
import type { LoadedRange, LogBounds, PageUnit } from './log-pages.ts';
import type { RowSpan } from './scroll-geometry.ts';

/** A row and the offsets it covers. The LSO divider covers none. */
export type LogRow = RowSpan &
  (
    | {
        readonly kind: 'record';
        readonly key: string;
        readonly offset: number;
        readonly batch: BatchView;
        /** Index in the whole batch, even if only a slice is loaded. Null for a marker. */
        readonly recordIndex: number | null;
      }
    | { readonly kind: 'batch'; readonly key: string; readonly offset: number; readonly batch: BatchView }
    | { readonly kind: 'gap'; readonly key: string }
    | { readonly kind: 'lso'; readonly key: string; readonly offset: number }
  );

type RowOf<Kind extends LogRow['kind']> = Extract<LogRow, { readonly kind: Kind }>;
type RecordRow = RowOf<'record'>;
type BatchRow = RowOf<'batch'>;
export type GapRow = RowOf<'gap'>;
export type DataRow = RecordRow | BatchRow;

/** Returns whether a row shows a record, a marker or a batch. */
export function isDataRow(row: LogRow): row is DataRow {
  return row.kind === 'record' || row.kind === 'batch';
}

/** Keeps row objects stable, so that loading more batches does not re-render existing rows. */
const rowCache = new WeakMap<BatchView, readonly RecordRow[]>();

/** Returns a row per loaded record in offset order. A batch emptied by compaction has no rows. */
export function getRecordRows(batch: BatchView): readonly RecordRow[] {
  const rows = rowCache.get(batch) ?? createRecordRows(batch);
  rowCache.set(batch, rows);
  return rows;
}

function createRecordRows(batch: BatchView): readonly RecordRow[] {
  const { from, to } = getLoadedRange(batch);
  const before = batch.slice?.index ?? 0;
  const row = (offset: number, recordIndex: number | null): RecordRow => {
    // A corrupt record can have any offset, so clamp the row to its batch.
    const first = Math.max(from, Math.min(to, offset));
    const key = `${batch.baseOffset}:${recordIndex ?? 'marker'}`;
    return { kind: 'record', key, first, last: first, offset, batch, recordIndex };
  };
  if (batch.marker !== null) return [row(batch.baseOffset, null)];
  return batch.records.map((record, index) => row(record.offset, before + index));
}

/** Returns the record of a row, or undefined for a marker or a whole batch. */
export function getRowRecord(row: DataRow): RecordView | undefined {
  return row.kind === 'batch' || row.recordIndex === null
    ? undefined
    : getRecordAt(row.batch, row.recordIndex);
}

/** Returns the timestamp of a row's record or marker, or the latest of its batch. It is negative if unknown. */
export function getRowTimestamp(row: DataRow): number {
  return getRowRecord(row)?.timestampMs ?? row.batch.maxTimestampMs;
}

/** Creates the row for a whole batch. */
export function createBatchRow(batch: BatchView): BatchRow {
  const { baseOffset, lastOffset } = batch;
  return {
    kind: 'batch',
    key: String(baseOffset),
    first: baseOffset,
    last: lastOffset,
    offset: baseOffset,
    batch,
  };
}

export interface LogRowsOptions {
  readonly unit: PageUnit;
  readonly range: LogBounds;
  readonly isNewestFirst: boolean;
  /** The offset of the LSO divider. Null if the LSO is at the log end. */
  readonly lastStableOffset: number | null;
}

/** Builds the rows for a loaded range. Every offset belongs to exactly one row. */
export function buildLogRows(loaded: LoadedRange, options: LogRowsOptions): readonly LogRow[] {
  const { unit, range, isNewestFirst, lastStableOffset } = options;
  const rows: LogRow[] = [];
  // The first batch can begin below the log start offset, where its offsets are a gap.
  const start = Math.min(range.start, loaded.batches[0]?.baseOffset ?? range.start);
  let next = loaded.from > range.start ? loaded.from : start;
  let needsLsoRow = lastStableOffset !== null && lastStableOffset >= next && lastStableOffset <= loaded.to;
  const add = (row: LogRow): void => {
    if (row.first > next) rows.push(createGapRow(next, row.first - 1));
    rows.push(row.first < next ? { ...row, first: next, last: Math.max(next - 1, row.last) } : row);
    next = Math.max(next, row.last + 1);
  };
  for (const batch of loaded.batches) {
    if (needsLsoRow && lastStableOffset !== null && getLoadedRange(batch).to >= lastStableOffset) {
      needsLsoRow = false;
      if (lastStableOffset > next) add(createGapRow(next, lastStableOffset - 1));
      rows.push(createLsoRow(lastStableOffset));
    }
    if (unit === 'batches') add(createBatchRow(batch));
    else for (const row of getRecordRows(batch)) add(row);
  }
  const last = Math.min(loaded.to, range.end - 1);
  if (next <= last) rows.push(createGapRow(next, last));
  return isNewestFirst ? rows.reverse() : rows;
}

function createGapRow(first: number, last: number): GapRow {
  return { kind: 'gap', key: `gap ${first}`, first, last };
}

function createLsoRow(offset: number): LogRow {
  return { kind: 'lso', key: 'lso', first: offset, last: offset - 1, offset };
}
