/**
 * Reads a range of batches from a live partition, with their records and transaction status. Reading starts before the range and
 * continues after it to find the first offsets and markers of its transactions.
 */

import type { TopicPartition } from '#core/base/topic-partition.ts';
import {
  BatchViewBuilder,
  findAbortEntry,
  type TrackedBatch,
} from '#core/inspect/pages/batch-view-builder.ts';
import {
  countBatchRows,
  type RecordViewOptions,
  readLegacyRecordViews,
  readRecordViews,
} from '#core/inspect/record-views.ts';
import { MutableBatchHeader } from '#core/inspect/scan/mutable-batch-header.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { getLastOffset, isLegacyFormat } from '#core/log/segment/stored-batch.ts';
import { readMarker } from '#core/protocol/records/control-record.ts';
import { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { ProducerHistory } from '../history/producer-history.ts';
import { type BatchFilePosition, BatchPositionTracker } from './batch-position-tracker.ts';

/** Limits for reading before and after the range to find the bounds of its transactions. */
const LOOK_AROUND_OFFSETS = 2_000;
const LOOK_AROUND_BYTES = 8 * 1024 * 1024;
/** Limits the work when batches are small. */
const LOOK_AROUND_BATCHES = 4_000;
/** A backward read returns a partial result after scanning `recordsMax` times this many offsets. */
const BACKWARD_SCAN_FACTOR = { records: 64, batches: 4096 } as const;

export interface BatchRangeRequest {
  /** First offset, inclusive. The result starts with the batch that contains it. */
  readonly fromOffset: number;
  /**
   * The range ends with the batch that reaches this record count. A marker counts as one record. Unlimited if omitted.
   */
  readonly recordsMax?: number;
  /** Last offset, inclusive. Defaults to the end of the log. */
  readonly untilOffset?: number;
  /** The unit of `recordsMax`; defaults to `records`. With `batches`, the records are not decoded. */
  readonly unit?: 'records' | 'batches' | undefined;
}

/** A request to read backwards from `fromOffset`. */
export interface BackwardRangeRequest {
  readonly fromOffset: number;
  readonly recordsMax: number;
  readonly unit?: 'records' | 'batches' | undefined;
}

/** A batch within the requested range. */
interface SelectedBatch {
  readonly batch: RecordBatch;
  readonly view: TrackedBatch;
}

/** The log to read, and the callback that yields to the event loop. */
export interface BatchRangeSource {
  readonly log: PartitionLog;
  readonly history: ProducerHistory;
  readonly yieldIfDue: RecordViewOptions['yieldIfDue'];
}

/** A request with its defaults applied. Also selects the records to show from large batches. */
interface ReadRange {
  readonly fromOffset: number;
  readonly untilOffset: number;
  readonly recordsMax: number;
  readonly isDown: boolean;
  readonly unit: BatchRangeRequest['unit'];
}

/** Returns the batches of an offset range in ascending order. */
export async function readBatchWindow(
  source: BatchRangeSource,
  request: BatchRangeRequest,
): Promise<readonly BatchView[]> {
  const { fromOffset, untilOffset = Infinity, recordsMax = Infinity, unit } = request;
  const range = { fromOffset, untilOffset, recordsMax, isDown: false, unit };
  return toBatchViews(source, await scanRange(source, range), range);
}

/** Returns the latest batches up to an offset that together hold `recordsMax` records, newest first. */
export async function readBatchWindowBefore(
  source: BatchRangeSource,
  { fromOffset: untilOffset, recordsMax, unit }: BackwardRangeRequest,
): Promise<readonly BatchView[]> {
  const { log } = source;
  const range = { fromOffset: 0, untilOffset, recordsMax, isDown: true, unit };
  // Widen the range until it holds enough. Offset gaps, or counting by batch, require more offsets than `recordsMax`.
  for (let offsets = recordsMax; ; offsets *= 4) {
    const start = Math.max(log.logStartOffset, untilOffset - offsets + 1);
    const shown = takeNewest(
      await scanRange(source, { ...range, fromOffset: start, recordsMax: Infinity }),
      range,
    );
    const isEnough =
      shown.size >= recordsMax ||
      start === log.logStartOffset ||
      (shown.size > 0 && offsets >= recordsMax * BACKWARD_SCAN_FACTOR[unit ?? 'records']);
    if (isEnough) return toBatchViews(source, shown.batches, range);
  }
}

function countRows(batch: BatchView, range: ReadRange): number {
  return range.unit === 'batches' ? 1 : countBatchRows(batch, range);
}

function takeNewest(
  scanned: readonly SelectedBatch[],
  range: ReadRange,
): { readonly batches: readonly SelectedBatch[]; readonly size: number } {
  const batches: SelectedBatch[] = [];
  let size = 0;
  for (const entry of scanned.toReversed()) {
    if (size >= range.recordsMax) break;
    batches.push(entry);
    size += countRows(entry.view, range);
  }
  return { batches, size };
}

async function toBatchViews(
  { log, history, yieldIfDue }: BatchRangeSource,
  shown: readonly SelectedBatch[],
  range: ReadRange,
): Promise<readonly BatchView[]> {
  const { topic } = log.topicPartition;
  const views: BatchView[] = [];
  let size = 0;
  for (const { batch, view } of shown) {
    const recordsMax = Math.max(1, range.recordsMax - size);
    const recordRange = { ...range, recordsMax };
    if (range.unit !== 'batches') {
      if (isLegacyFormat(batch))
        Object.assign(
          view,
          readLegacyRecordViews(new LegacyMessage(batch.bytes, batch.start), recordRange, topic),
        );
      else if (!batch.isControl)
        Object.assign(view, await readRecordViews(batch, recordRange, { topic, yieldIfDue }));
    }
    views.push(addHistory(view, log.topicPartition, history));
    size += Math.min(recordsMax, countRows(view, range));
    const pause = yieldIfDue();
    if (pause !== undefined) await pause;
  }
  return views;
}

/** Collects the batches of a range. After each yield it seeks again, because segments may have been deleted or replaced. */
async function scanRange(
  { log, yieldIfDue }: BatchRangeSource,
  range: ReadRange,
): Promise<readonly SelectedBatch[]> {
  let next: number | null = Math.max(log.firstSegmentOffset, range.fromOffset - LOOK_AROUND_OFFSETS);
  const builder = new BatchViewBuilder(next === log.firstSegmentOffset);
  const scan = new RangeScan(
    { ...range, fromOffset: Math.max(range.fromOffset, log.logStartOffset) },
    builder,
  );
  while (next !== null) {
    const location = log.locate(next);
    if (location === undefined) break;
    const positions = new BatchPositionTracker(log, location);
    let pause: Promise<void> | undefined;
    const from: number = next;
    next = null;
    for (const batch of log.batchesFrom(from)) {
      if (!scan.add(batch, positions.next(batch))) break;
      pause = yieldIfDue();
      if (pause === undefined) continue;
      next = getLastOffset(batch) + 1;
      break;
    }
    if (pause !== undefined) await pause;
  }
  completeStatuses(log, builder, scan.shown);
  return scan.shown;
}

/** The state of one pass over a range. */
class RangeScan {
  readonly shown: SelectedBatch[] = [];
  readonly #builder: BatchViewBuilder;
  readonly #head = new MutableBatchHeader();
  readonly #range: ReadRange;
  #size = 0;
  #bytesAfterRange = 0;
  #batchesAfterRange = 0;

  constructor(range: ReadRange, builder: BatchViewBuilder) {
    this.#builder = builder;
    this.#range = range;
  }

  /** Adds the next batch. Returns false when no further batch is needed. */
  add(batch: RecordBatch, location: BatchFilePosition): boolean {
    const { fromOffset, recordsMax, untilOffset } = this.#range;
    const head = this.#head;
    if (isLegacyFormat(batch)) head.readLegacy(batch.bytes, batch.start, location.position);
    else head.readCurrent(batch.bytes, batch.start, location.position);
    const isFull = this.#size >= recordsMax || head.baseOffset > untilOffset;
    if (isFull) {
      this.#bytesAfterRange += batch.size;
      const isFar =
        this.#bytesAfterRange > LOOK_AROUND_BYTES || ++this.#batchesAfterRange > LOOK_AROUND_BATCHES;
      if (isFar || !this.#builder.hasUndecided) return false;
    }
    const marker = head.isControl ? readMarker(batch) : undefined;
    const isShown = !isFull && head.lastOffset >= fromOffset;
    const view = this.#builder.add(head, { marker, segment: location.segment, isShown });
    if (!isShown) return true;
    this.shown.push({ batch, view });
    this.#size += countRows(view, this.#range);
    return true;
  }
}

/** Decides the batches whose marker was not read, and flags aborts that the transaction index lacks. */
function completeStatuses(
  log: PartitionLog,
  builder: BatchViewBuilder,
  shown: readonly SelectedBatch[],
): void {
  const candidates = shown
    .map(({ view }) => view)
    .filter(({ verdict }) => verdict === 'open' || verdict === 'aborted');
  const [first] = candidates;
  const last = candidates.at(-1);
  if (first === undefined || last === undefined) return;
  const entries = log.collectAbortedTransactions(first.baseOffset, last.baseOffset + 1);
  const open = log
    .activeProducers()
    .map(({ producerId, currentTxnStartOffset }) => ({ producerId, firstOffset: currentTxnStartOffset }))
    .filter(({ firstOffset }) => firstOffset >= 0);
  builder.decideRemaining(open, () => entries);
  for (const view of candidates) {
    if (view.verdict === 'aborted' && findAbortEntry(entries, view) === undefined)
      view.isAbortUnindexed = true;
  }
}

/** Adds what the lab observed but the log does not store: the process, the transactional.id and the cause of a marker. */
function addHistory(view: BatchView, partition: TopicPartition, history: ProducerHistory): BatchView {
  const { marker, baseOffset, producerId, producerEpoch } = view;
  return {
    ...view,
    marker: marker && { ...marker, cause: history.markerCauses.find(partition, baseOffset) },
    process: history.findProcessId(producerId, producerEpoch),
    transactionalId: history.findTransactionalId(producerId),
  };
}
