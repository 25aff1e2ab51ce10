/**
 * Locates a producer's transactions in a partition. The search starts near an offset and extends backwards only until
 * an earlier marker or a producer snapshot establishes where the transaction began.
 */

import { findProducerSnapshotOffsets, segmentFileName } from '#core/format/file-names.ts';
import { TransactionTracker } from '#core/format/transaction-tracker.ts';
import type { LogPosition } from '#core/inspect/pages/walk-batches.ts';
import { tryReadProducerSnapshot } from '#core/inspect/summary/auxiliary-state.ts';
import type { PartitionSource } from '#core/snapshot/compare/log-source.ts';
import { findScanStart, scanBatchesFrom, type TraceScanSource } from './scan-batches.ts';

/** The initial number of offsets to search backwards. Each further attempt multiplies it by `LOOK_BACK_FACTOR`. */
const LOOK_BACK_OFFSETS = 2_000;
const LOOK_BACK_FACTOR = 8;

/** A transaction in one partition, as found by scanning batch headers. */
export interface TransactionCandidate {
  /** The epoch of the first batch. */
  readonly epoch: number;
  readonly firstOffset: number;
  /** The maximum timestamp of the first batch. */
  readonly firstTimestampMs: number;
  /** False if the transaction may have begun before the scanned range. */
  readonly isStartCertain: boolean;
  /** Null if the transaction is open. */
  readonly marker: { readonly type: 'COMMIT' | 'ABORT'; readonly timestampMs: number } | null;
}

/** Yields a producer's transactions that have data at or after `from`, in order. */
export async function* scanTransactions(
  source: TraceScanSource,
  files: PartitionSource,
  { producerId, from }: { readonly producerId: number; readonly from: LogPosition | undefined },
): AsyncGenerator<TransactionCandidate, void> {
  let isCertain = from !== undefined && isLogStart(files, from);
  const tracker = new TransactionTracker();
  let open: Omit<TransactionCandidate, 'marker'> | undefined;
  for await (const { scanner } of scanBatchesFrom(source, files, from)) {
    const { head } = scanner;
    if (head.producerId !== producerId || !head.isTransactional) continue;
    const marker = scanner.tryReadMarker();
    const transaction = tracker.add(head, head.count, marker);
    if (marker !== undefined) {
      const { type } = marker;
      if (open !== undefined) yield { ...open, marker: { type, timestampMs: head.maxTimestamp } };
      open = undefined;
      isCertain = true;
    } else if (transaction !== undefined) {
      open ??= {
        epoch: transaction.epoch,
        firstOffset: transaction.firstOffset,
        firstTimestampMs: head.maxTimestamp,
        isStartCertain: isCertain,
      };
    }
  }
  if (open !== undefined) yield { ...open, marker: null };
}

function isLogStart({ segments }: PartitionSource, { segment, position }: LogPosition): boolean {
  return position === 0 && segment === segments[0]?.baseOffset;
}

/**
 * Returns the first offset of the producer's transaction that is open just before the batch at `offset`, or undefined
 * if there is none.
 */
export async function findOpenTransactionStart(
  source: TraceScanSource,
  files: PartitionSource,
  { producerId, offset }: { readonly producerId: number; readonly offset: number },
): Promise<number | undefined> {
  const snapshot = readSnapshotState(source, files, { producerId, offset });
  // Verify the producer snapshot against the log, because the files in an external directory may be inconsistent.
  if (snapshot?.openSince !== undefined) {
    const scanned = await scanForStart(source, files, {
      producerId,
      offset,
      from: findScanStart(source, files, snapshot.openSince),
    });
    if (scanned.isCertain || scanned.first === snapshot.openSince) return scanned.first;
  }
  const floor = snapshot?.openSince === undefined ? (snapshot?.at ?? 0) : 0;
  let previousStart: LogPosition | undefined;
  for (let distance = LOOK_BACK_OFFSETS; ; distance *= LOOK_BACK_FACTOR) {
    const fromOffset = Math.max(floor, offset - distance);
    const from = findScanStart(source, files, fromOffset);
    const isLast = fromOffset === floor || from === undefined || isLogStart(files, from);
    const isSame = from?.segment === previousStart?.segment && from?.position === previousStart?.position;
    if (isSame && !isLast) continue;
    previousStart = from;
    const scanned = await scanForStart(source, files, { producerId, offset, from });
    if (scanned.isCertain || isLast) return scanned.first;
  }
}

/**
 * Scans from `from` to `offset` for the first offset of the open transaction. The result is certain if an earlier
 * marker was found.
 */
async function scanForStart(
  source: TraceScanSource,
  files: PartitionSource,
  {
    producerId,
    offset,
    from,
  }: { readonly producerId: number; readonly offset: number; readonly from: LogPosition | undefined },
): Promise<{ readonly first: number | undefined; readonly isCertain: boolean }> {
  const tracker = new TransactionTracker();
  let isCertain = false;
  for await (const { scanner } of scanBatchesFrom(source, files, from)) {
    const { head } = scanner;
    if (head.baseOffset >= offset) break;
    if (head.producerId !== producerId || !head.isTransactional) continue;
    const marker = scanner.tryReadMarker();
    tracker.add(head, head.count, marker);
    if (marker !== undefined) isCertain = true;
  }
  return { first: tracker.firstUnstableOffset, isCertain };
}

/**
 * Returns the producer's open transaction in the latest valid producer snapshot at or before `offset`, or undefined if
 * there is no such snapshot.
 */
function readSnapshotState(
  { disk }: TraceScanSource,
  { directory }: PartitionSource,
  { producerId, offset }: { readonly producerId: number; readonly offset: number },
): { readonly at: number; readonly openSince: number | undefined } | undefined {
  for (const snapshotOffset of findProducerSnapshotOffsets(disk.list(directory)).reverse()) {
    if (snapshotOffset > offset) continue;
    const producers = tryReadProducerSnapshot(
      disk,
      `${directory}/${segmentFileName(snapshotOffset, 'snapshot')}`,
    );
    if (producers === undefined) continue;
    const since = producers.find(
      (producer) => Number(producer.producerId) === producerId,
    )?.currentTxnFirstOffset;
    return { at: snapshotOffset, openSince: since === undefined || since < 0n ? undefined : Number(since) };
  }
  return undefined;
}
