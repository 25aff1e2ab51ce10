/**
 * Reads a range of batches from an opened partition, with their records and transaction status. Reading starts before the range
 * and continues after it to find the first offsets and markers of its transactions.
 */

import type { Disk } from '#core/base/disk.ts';
import type { Task, YieldingTask } from '#core/base/task.ts';
import type { PartitionFiles } from '../read/partition-files.ts';
import {
  type RecordSliceRequest,
  readLegacyRecordViews,
  readRecordViews,
  type ShownRecords,
} from '../record-views.ts';
import { LOADABLE_BATCH_SIZE_MAX } from '../scan/batch-verifier.ts';
import { readAbortedRanges } from '../summary/auxiliary-state.ts';
import type { BatchView, PartitionView } from '../views/log-views.ts';
import { BatchViewBuilder } from './batch-view-builder.ts';
import { findLogPosition } from './index-lookup.ts';
import { loadBatch } from './load-batch.ts';
import { countPageRows, PageBuffer } from './page-buffer.ts';
import { flagUnindexedAborts } from './unindexed-aborts.ts';
import { type WalkedBatch, walkBatches } from './walk-batches.ts';

/** How far to read before (in offsets) and after (in bytes) a page to find its transaction boundaries. */
const LOOK_AROUND_OFFSETS = 2_000;
const LOOK_AROUND_BYTES = 8 * 1024 * 1024;
/** Paging backwards returns a partial page once the scanned offset range reaches this multiple of the page size. */
const SPAN_FACTOR_MAX = { records: 64, batches: 4096 } as const;
export interface BatchPageRequest {
  readonly fromOffset: number;
  /** `down`: newest first, ending at `fromOffset`. */
  readonly direction: 'up' | 'down';
  readonly recordsMax: number;
  /** The unit of `recordsMax`; defaults to `records`. With `batches`, records are not decoded. */
  readonly unit?: 'records' | 'batches' | undefined;
}

/** An offset range to scan. The first `sizeMax` items are kept, or the last if `isDown` is set. */
interface ScanRange {
  readonly fromOffset: number;
  readonly untilOffset: number;
  readonly sizeMax: number;
  readonly isDown: boolean;
  readonly unit: 'records' | 'batches';
}

type OpenTransactions = PartitionView['openTransactions'];

export interface PagedPartition {
  readonly disk: Disk;
  readonly files: PartitionFiles;
  readonly logStartOffset: number;
  /** Loads the open transactions. Called only if a marker is not found near the page. */
  readonly openTransactions: () => Promise<OpenTransactions>;
}

/**
 * Returns one page of batches with their transaction status.
 * @throws {TaskCancelledError}
 */
export async function readBatchPage(
  partition: PagedPartition,
  { fromOffset, direction, recordsMax: sizeMax, unit = 'records' }: BatchPageRequest,
  task: Task,
): Promise<readonly BatchView[]> {
  const isDown = direction === 'down';
  if (!isDown)
    return readRange(partition, { fromOffset, untilOffset: Infinity, sizeMax, isDown, unit }, task);
  const { logStartOffset } = partition;
  // Widen the range until the page is full: compacted logs and pages counted in batches span more offsets.
  for (let span = sizeMax; ; span *= 4) {
    const start = Math.max(logStartOffset, fromOffset - span + 1);
    const request = { fromOffset: start, untilOffset: fromOffset, sizeMax, isDown, unit };
    const views = await readRange(partition, request, task);
    const size = views.reduce((sum, view) => sum + countPageRows(view, unit), 0);
    if (size >= sizeMax || start === logStartOffset || (size > 0 && span >= sizeMax * SPAN_FACTOR_MAX[unit]))
      return views.toReversed();
  }
}

async function readRange(
  partition: PagedPartition,
  { fromOffset, untilOffset, sizeMax, isDown, unit }: ScanRange,
  task: Task,
): Promise<readonly BatchView[]> {
  const { disk, files, logStartOffset } = partition;
  const from = findLogPosition(disk, files, Math.max(logStartOffset, fromOffset - LOOK_AROUND_OFFSETS));
  if (from === undefined) return [];
  const isFromStart = from.position === 0 && from.segment === files.segments[0]?.baseOffset;
  const builder = new BatchViewBuilder(isFromStart);
  /** Segment base offset by ABORT marker offset. */
  const markers = new Map<number, number>();
  const page = new PageBuffer({ sizeMax, isDown, unit });
  let lookAheadBytes = 0;
  let isAtEnd = true;
  for await (const current of walkBatches(disk, files, { from, depth: 'contents', task })) {
    const { head } = current.scanner;
    const isFull = page.isFull || head.baseOffset > untilOffset;
    if (isFull) {
      lookAheadBytes += head.size;
      if (lookAheadBytes > LOOK_AROUND_BYTES || !builder.hasUndecided) {
        isAtEnd = false;
        break;
      }
    }
    const isShown = !isFull && head.lastOffset >= fromOffset;
    const marker = current.scanner.tryReadMarker();
    const batch = builder.add(head, { marker, segment: current.segment, isShown });
    if (batch.verdict === 'marker-abort') markers.set(head.baseOffset, current.segment);
    if (!isShown) continue;
    if (unit === 'records') {
      // When paging backwards, the first batch may contribute records below the scanned range.
      const range = {
        fromOffset: isDown ? 0 : fromOffset,
        untilOffset,
        recordsMax: isDown ? sizeMax : page.remaining,
        isDown,
      };
      Object.assign(batch, await readPageRecords(current, { range, topic: files.topic, task }));
    }
    page.add(batch);
  }
  // If the scan reached the log end, transactions without a marker are open. Otherwise look them up.
  if (!isAtEnd && builder.hasUndecided) {
    builder.decideRemaining(await partition.openTransactions(), () => readAbortedRanges(disk, files));
  }
  await flagUnindexedAborts({ disk, files }, { batches: page.batches, markers }, task);
  return page.batches;
}

async function readPageRecords(
  current: WalkedBatch,
  {
    range,
    topic,
    task,
  }: {
    readonly range: RecordSliceRequest;
    readonly topic: string;
    readonly task: YieldingTask;
  },
): Promise<ShownRecords> {
  const { scanner } = current;
  const { head } = scanner;
  // The batch is too large to load, so show only its header.
  if (head.size > LOADABLE_BATCH_SIZE_MAX) return { records: [] };
  if (head.magic < 2) return readLegacyRecordViews(scanner.message(), range, topic);
  if (head.isControl) return { records: [] };
  const { yieldIfDue } = task;
  return readRecordViews(await loadBatch(current, yieldIfDue), range, { topic, yieldIfDue });
}
