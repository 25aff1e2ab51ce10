import type { YieldingTask } from '#core/base/task.ts';
import { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import {
  hasCutPreview,
  previewTogether,
  type RecordSliceRequest,
  readLegacyRecordViews,
  readRecordViews,
  type ShownRecords,
  UNSLICED_RECORDS_MAX,
} from '../record-views.ts';
import type { BatchView } from '../views/log-views.ts';
import { BatchViewBuilder, type TrackedBatch } from './batch-view-builder.ts';
import { clipBatch } from './clip-batch.ts';
import type { PartitionReader, ScannedBatch } from './partition-reader.ts';

/** How far to read before (in offsets) and after (in bytes) a page to find its transaction boundaries. */
const LOOK_AROUND_OFFSETS = 2_000;
const LOOK_AROUND_BYTES = 8 * 1024 * 1024;
/** Paging backwards returns a partial page once the scanned offset range reaches this multiple of the page size. */
const SPAN_FACTOR_MAX = { records: 64, batches: 4096 } as const;
/** Maximum batches to search for a marker in a live log. Beyond that, querying the producer state is cheaper. */
const LIVE_LOOK_AHEAD_BATCHES = 4_000;
/** Limits the total batch size of a page, to bound the work of one call. */
const PAGE_BYTES_MAX = 64 * 1024 * 1024;
/** A smaller page is previewed among this many further records on each side. */
const NEIGHBOURS_MIN = 16;

/** The position, direction and size of a page. */
export interface BatchPageRequest {
  readonly fromOffset: number;
  /** `down`: newest first, ending at `fromOffset`. */
  readonly direction: 'up' | 'down';
  readonly recordsMax: number;
  /** The unit of `recordsMax`; defaults to `records`. With `batches`, records are not decoded. */
  readonly unit?: 'records' | 'batches' | undefined;
}

/** An offset range to scan. The first `sizeMax` items are kept, or the last if `takesFromEnd` is set. */
interface ScanRange {
  readonly fromOffset: number;
  readonly untilOffset: number;
  readonly sizeMax: number;
  readonly bytesMax: number;
  readonly takesFromEnd: boolean;
  readonly unit: 'records' | 'batches';
}

/**
 * Returns one page of batches with their transaction status.
 * @throws {TaskCancelledError}
 */
export async function readBatchPage(
  reader: PartitionReader,
  { fromOffset, direction, recordsMax: sizeMax, unit = 'records' }: BatchPageRequest,
  task: YieldingTask,
): Promise<readonly BatchView[]> {
  const limits = { sizeMax, bytesMax: PAGE_BYTES_MAX, takesFromEnd: direction === 'down', unit };
  if (!limits.takesFromEnd) return readRange(reader, { ...limits, fromOffset, untilOffset: Infinity }, task);
  const { logStartOffset } = reader;
  // Widen the range until the page is full: compacted logs and pages counted in batches span more offsets.
  for (let span = sizeMax; ; span *= 4) {
    const start = Math.max(logStartOffset, fromOffset - span + 1);
    const views = await readRange(reader, { ...limits, fromOffset: start, untilOffset: fromOffset }, task);
    const size = views.reduce((sum, view) => sum + countPageRows(view, unit), 0);
    if (size >= sizeMax || start === logStartOffset || (size > 0 && span >= sizeMax * SPAN_FACTOR_MAX[unit]))
      return views.toReversed();
  }
}

/** Like `readBatchPage`, with previews that show how the records differ. */
export async function readPreviewedPage(
  reader: PartitionReader,
  request: BatchPageRequest,
  task: YieldingTask,
): Promise<readonly BatchView[]> {
  const page = await readBatchPage(reader, request, task);
  const offsets = page.flatMap(({ records }) => records.map(({ offset }) => offset));
  if (offsets.length >= NEIGHBOURS_MIN || !page.some(hasCutPreview)) return page.map(previewTogether(page));
  const fromOffset = Math.max(0, Math.min(...offsets) - NEIGHBOURS_MIN);
  const recordsMax = offsets.length + 2 * NEIGHBOURS_MIN;
  const around = await readBatchPage(reader, { fromOffset, direction: 'up', recordsMax }, task);
  return page.map(previewTogether([...page, ...around]));
}

/** Returns all batches of an inclusive offset range in ascending order, with their transaction status. */
export function readBatchRange(
  reader: PartitionReader,
  offsets: Pick<ScanRange, 'fromOffset' | 'untilOffset'>,
  task: YieldingTask,
): Promise<readonly BatchView[]> {
  // A corrupt log can repeat an offset any number of times. A small first batch also has records below the range.
  const sizeMax = Math.max(0, offsets.untilOffset - offsets.fromOffset + 1) + UNSLICED_RECORDS_MAX;
  const limits = { sizeMax, bytesMax: Infinity, takesFromEnd: false, unit: 'records' } as const;
  return readRange(reader, { ...limits, ...offsets }, task);
}

/** Like `readBatchRange`, but if the range has offset gaps, it returns as many earlier records in their place. */
export async function readBatchTail(
  reader: PartitionReader,
  offsets: Pick<ScanRange, 'fromOffset' | 'untilOffset'>,
  task: YieldingTask,
): Promise<readonly BatchView[]> {
  const views = await readBatchRange(reader, offsets, task);
  const recordsMax = offsets.untilOffset - offsets.fromOffset + 1;
  const count = views.reduce((sum, { recordCount }) => sum + recordCount, 0);
  if (count >= recordsMax || offsets.fromOffset <= reader.logStartOffset) return views;
  const page = { fromOffset: offsets.untilOffset, direction: 'down', recordsMax } as const;
  return (await readBatchPage(reader, page, task)).toReversed();
}

async function readRange(
  reader: PartitionReader,
  range: ScanRange,
  task: YieldingTask,
): Promise<readonly BatchView[]> {
  const { batches, builder, markerSegments, isAtEnd } = await scanRange(reader, range, task);
  // If the scan reached the end of an offline log, every transaction without a marker is open, so skip the slow outcome
  // lookup.
  if (builder.hasPendingBatches && (reader.isLive || !isAtEnd)) {
    const { pendingBatches } = builder;
    const outcomes = await reader.findOutcomes(
      pendingBatches.flatMap((shown) => shown.slice(-1)),
      task,
    );
    for (const [index, shown] of pendingBatches.entries())
      for (const batch of shown) Object.assign(batch, outcomes[index]);
  }
  const aborted = batches.filter(({ verdict }) => verdict === 'aborted');
  for (const batch of await reader.findUnindexedAborts(aborted, markerSegments, task))
    batch.isAbortUnindexed = true;
  for (const batch of batches) reader.annotate?.(batch);
  // DeleteRecords can move the log start offset into the middle of a batch.
  return batches.map((batch) => clipBatch(batch, reader.logStartOffset));
}

/** Collects the batches of a range, then reads on until their markers are found or the look-ahead limit is reached. */
async function scanRange(reader: PartitionReader, range: ScanRange, task: YieldingTask) {
  const fromOffset = Math.max(range.fromOffset, reader.logStartOffset);
  const lookBehind = Math.min(LOOK_AROUND_OFFSETS, reader.lookBehindOffsets ?? Infinity);
  const scan = reader.scan(fromOffset - lookBehind, task);
  const builder = new BatchViewBuilder(scan.isFromStart);
  const markerSegments = new Map<number, number>();
  const page = new PageBuffer(range);
  let bytesLeft = LOOK_AROUND_BYTES;
  let batchesLeft = reader.isLive ? LIVE_LOOK_AHEAD_BATCHES : Infinity;
  for await (const current of scan.batches) {
    const { head, marker, segment } = current;
    const isFull = page.isFull || head.baseOffset > range.untilOffset;
    if (isFull) {
      bytesLeft -= head.size;
      if (bytesLeft < 0 || --batchesLeft < 0 || !builder.hasPendingBatches)
        return { batches: page.batches, builder, markerSegments, isAtEnd: false };
    }
    const isShown = !isFull && head.lastOffset >= fromOffset;
    const batch = builder.add(head, { marker, segment, isShown });
    if (batch.verdict === 'marker-abort') markerSegments.set(head.baseOffset, segment);
    if (!isShown) continue;
    if (range.unit === 'records')
      Object.assign(batch, await readRecords(current, page.nextSlice, reader, task));
    page.add(Object.assign(batch, current.restore?.(batch)));
  }
  return { batches: page.batches, builder, markerSegments, isAtEnd: true };
}

async function readRecords(
  current: ScannedBatch,
  slice: RecordSliceRequest,
  { topic, schemas }: PartitionReader,
  { yieldIfDue }: YieldingTask,
): Promise<ShownRecords> {
  const batch = current.head.isControl ? undefined : await current.load();
  if (batch === undefined) return { records: [] };
  if (batch instanceof LegacyMessage) return readLegacyRecordViews(batch, slice, { topic, schemas });
  return readRecordViews(batch, slice, { topic, schemas, yieldIfDue });
}

/** Returns how much a batch counts towards the page size. A batch without records counts as one row. */
function countPageRows({ recordCount, records, slice }: TrackedBatch, unit: 'records' | 'batches'): number {
  return unit === 'batches' ? 1 : Math.max(1, slice === undefined ? recordCount : records.length);
}

/**
 * Collects one page of batches during a scan: the first that fit when paging forwards, the last when paging backwards.
 */
class PageBuffer {
  readonly #options: ScanRange;
  #batches: TrackedBatch[] = [];
  #first = 0;
  #size = 0;
  #bytes = 0;

  constructor(options: ScanRange) {
    this.#options = options;
  }

  get batches(): readonly TrackedBatch[] {
    return this.#batches.slice(this.#first);
  }

  /** True if no more batches fit. Always false when paging backwards. */
  get isFull(): boolean {
    return (
      !this.#options.takesFromEnd &&
      (this.#size >= this.#options.sizeMax || this.#bytes > this.#options.bytesMax)
    );
  }

  /** The records to take from the next batch if it is large. */
  get nextSlice(): RecordSliceRequest {
    const { fromOffset, untilOffset, sizeMax, takesFromEnd } = this.#options;
    // When paging backwards, the first batch may contribute records below the scanned range.
    if (takesFromEnd) return { fromOffset: 0, untilOffset, recordsMax: sizeMax, takesFromEnd };
    return { fromOffset, untilOffset, recordsMax: Math.max(1, sizeMax - this.#size), takesFromEnd };
  }

  add(batch: TrackedBatch): void {
    const { takesFromEnd, unit, sizeMax, bytesMax } = this.#options;
    this.#batches.push(batch);
    this.#size += countPageRows(batch, unit);
    this.#bytes += batch.size;
    if (!takesFromEnd) return;
    // Evict the oldest batch as long as the remaining batches fill the page, or the page exceeds the byte limit.
    for (;;) {
      const oldest = this.#batches[this.#first];
      if (oldest === undefined || oldest === batch) break;
      const size = this.#size - countPageRows(oldest, unit);
      if (size < sizeMax && this.#bytes <= bytesMax) break;
      this.#size = size;
      this.#bytes -= oldest.size;
      this.#first++;
    }
    if (this.#first <= 1024) return;
    this.#batches = this.#batches.slice(this.#first);
    this.#first = 0;
  }
}
