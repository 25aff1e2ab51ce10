/**
 * Reads a range of batches from a live partition, with their records and transaction status. Reading starts before the range and
 * continues after it to find the first offsets and markers of its transactions.
 */

import type { TopicPartition } from '#core/base/topic-partition.ts';
import {
  findAbortEntry,
  type TrackedBatch,
  TransactionTracker,
} from '#core/inspect/browse/transaction-tracker.ts';
import {
  legacyRecordViews,
  type RecordReading,
  recordViews,
  rowsOfBatch,
} from '#core/inspect/record-views.ts';
import { BatchHead } from '#core/inspect/scan/batch-head.ts';
import type { BatchView } from '#core/lab-api/views.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { isOldFormat, lastOffsetOf } from '#core/log/stored-batch.ts';
import { readMarker } from '#core/protocol/records/control-record.ts';
import { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { ProducerHistory } from '../history/producer-history.ts';
import { type Place, PlaceWalker } from './locate.ts';

/** Limits for reading before and after the range to find the bounds of its transactions. */
const LOOK_AROUND_OFFSETS = 2_000;
const LOOK_AROUND_BYTES = 8 * 1024 * 1024;
/** Small batches are many. */
const LOOK_AROUND_BATCHES = 4_000;
/** Downwards, something is answered after so many times the offsets asked for, if it is less: a batch has many. */
const STRETCH_MAX = { records: 64, batches: 4096 } as const;

export interface WindowRequest {
  /** First offset shown; the batch that holds it is shown whole. */
  readonly fromOffset: number;
  /** The stretch ends behind the batch with the so-manieth record; markers count as one. Unlimited when left out. */
  readonly recordsMax?: number;
  /** Last offset shown, likewise; to the log end when left out. */
  readonly untilOffset?: number;
  /** `batches`: `recordsMax` counts them, and their records are left out. `records` when left out. */
  readonly unit?: 'records' | 'batches' | undefined;
}

/** A stretch that ends at `fromOffset`. */
export interface WindowBefore {
  readonly fromOffset: number;
  readonly recordsMax: number;
  readonly unit?: 'records' | 'batches' | undefined;
}

/** A batch within the requested range. */
interface Shown {
  readonly batch: RecordBatch;
  readonly view: TrackedBatch;
}

/** The log to read, and the callback that yields to the event loop. */
export interface WindowSource {
  readonly log: PartitionLog;
  readonly history: ProducerHistory;
  readonly breathe: RecordReading['breathe'];
}

/** What is shown of large batches. */
interface Stretch {
  readonly fromOffset: number;
  readonly untilOffset: number;
  readonly recordsMax: number;
  readonly isDown: boolean;
  readonly unit: WindowRequest['unit'];
}

export async function readWindow(
  source: WindowSource,
  request: WindowRequest,
): Promise<readonly BatchView[]> {
  const { fromOffset, untilOffset = Infinity, recordsMax = Infinity, unit } = request;
  const stretch = { fromOffset, untilOffset, recordsMax, isDown: false, unit };
  return viewsOf(source, await walk(source, stretch), stretch);
}

/** The newest batches up to an offset that hold `recordsMax`, newest first; empty when nothing is there. */
export async function readWindowBefore(
  source: WindowSource,
  { fromOffset: untilOffset, recordsMax, unit }: WindowBefore,
): Promise<readonly BatchView[]> {
  const { log } = source;
  const stretch = { fromOffset: 0, untilOffset, recordsMax, isDown: true, unit };
  // Where records were removed, and where batches are counted, more offsets have to be gone through.
  for (let offsets = recordsMax; ; offsets *= 4) {
    const start = Math.max(log.logStartOffset, untilOffset - offsets + 1);
    const shown = newest(
      await walk(source, { ...stretch, fromOffset: start, recordsMax: Infinity }),
      stretch,
    );
    const isEnough =
      shown.size >= recordsMax ||
      start === log.logStartOffset ||
      (shown.size > 0 && offsets >= recordsMax * STRETCH_MAX[unit ?? 'records']);
    if (isEnough) return viewsOf(source, shown.batches, stretch);
  }
}

function sizeOf(batch: BatchView, stretch: Stretch): number {
  return stretch.unit === 'batches' ? 1 : rowsOfBatch(batch, stretch);
}

function newest(
  walked: readonly Shown[],
  stretch: Stretch,
): { readonly batches: readonly Shown[]; readonly size: number } {
  const batches: Shown[] = [];
  let size = 0;
  for (const one of walked.toReversed()) {
    if (size >= stretch.recordsMax) break;
    batches.push(one);
    size += sizeOf(one.view, stretch);
  }
  return { batches, size };
}

async function viewsOf(
  { log, history, breathe }: WindowSource,
  shown: readonly Shown[],
  stretch: Stretch,
): Promise<readonly BatchView[]> {
  const { topic } = log.topicPartition;
  const views: BatchView[] = [];
  let size = 0;
  for (const { batch, view } of shown) {
    const recordsMax = Math.max(1, stretch.recordsMax - size);
    const asked = { ...stretch, recordsMax };
    if (stretch.unit !== 'batches') {
      if (isOldFormat(batch))
        Object.assign(view, legacyRecordViews(new LegacyMessage(batch.bytes, batch.start), asked, topic));
      else if (!batch.isControl) Object.assign(view, await recordViews(batch, asked, { topic, breathe }));
    }
    views.push(addHistory(view, log.topicPartition, history));
    size += Math.min(recordsMax, sizeOf(view, stretch));
    const pause = breathe();
    if (pause !== undefined) await pause;
  }
  return views;
}

/** Collects the batches of a range. After each yield it seeks again, because segments may have been deleted or replaced. */
async function walk({ log, breathe }: WindowSource, stretch: Stretch): Promise<readonly Shown[]> {
  let next: number | null = Math.max(log.firstSegmentOffset, stretch.fromOffset - LOOK_AROUND_OFFSETS);
  const tracker = new TransactionTracker(next === log.firstSegmentOffset);
  const walking = new Walk(
    { ...stretch, fromOffset: Math.max(stretch.fromOffset, log.logStartOffset) },
    tracker,
  );
  while (next !== null) {
    const place = log.locate(next);
    if (place === undefined) break;
    const walker = new PlaceWalker(log, place);
    let pause: Promise<void> | undefined;
    const from: number = next;
    next = null;
    for (const batch of log.batchesFrom(from)) {
      if (!walking.take(batch, walker.next(batch))) break;
      pause = breathe();
      if (pause === undefined) continue;
      next = lastOffsetOf(batch) + 1;
      break;
    }
    if (pause !== undefined) await pause;
  }
  completeStatuses(log, tracker, walking.shown);
  return walking.shown;
}

/** The state of one pass over a range. */
class Walk {
  readonly shown: Shown[] = [];
  readonly #tracker: TransactionTracker;
  readonly #head = new BatchHead();
  readonly #stretch: Stretch;
  #size = 0;
  #bytesBehind = 0;
  #batchesBehind = 0;

  constructor(stretch: Stretch, tracker: TransactionTracker) {
    this.#tracker = tracker;
    this.#stretch = stretch;
  }

  /** Adds the next batch. Returns false when no further batch is needed. */
  take(batch: RecordBatch, place: Place): boolean {
    const { fromOffset, recordsMax, untilOffset } = this.#stretch;
    const head = this.#head;
    if (isOldFormat(batch)) head.readLegacy(batch.bytes, batch.start, place.position);
    else head.readCurrent(batch.bytes, batch.start, place.position);
    const isFull = this.#size >= recordsMax || head.baseOffset > untilOffset;
    if (isFull) {
      this.#bytesBehind += batch.size;
      const isFar = this.#bytesBehind > LOOK_AROUND_BYTES || ++this.#batchesBehind > LOOK_AROUND_BATCHES;
      if (isFar || !this.#tracker.hasUndecided) return false;
    }
    const marker = head.isControl ? readMarker(batch) : undefined;
    const isShown = !isFull && head.lastOffset >= fromOffset;
    const view = this.#tracker.add(head, { marker, segment: place.segment, isShown });
    if (!isShown) return true;
    this.shown.push({ batch, view });
    this.#size += sizeOf(view, this.#stretch);
    return true;
  }
}

/** Decides the batches whose marker was not read, and flags aborts that the transaction index lacks. */
function completeStatuses(log: PartitionLog, tracker: TransactionTracker, shown: readonly Shown[]): void {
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
  tracker.decideRemaining(open, () => entries);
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
    process: history.processOf(producerId, producerEpoch),
    transactionalId: history.transactionalIdOf(producerId),
  };
}
