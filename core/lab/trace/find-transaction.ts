/**
 * Locates a producer's transactions in a partition. The search starts near an offset and extends backwards only until
 * an earlier marker or a producer snapshot establishes where the transaction began.
 */

import { findProducerSnapshotOffsets, segmentFileName } from '#core/format/file-names.ts';
import {
  getMarkerOutcome,
  type ScannedTransaction,
  TransactionTracker,
} from '#core/format/transaction-tracker.ts';
import { findLogPosition } from '#core/inspect/pages/index-lookup.ts';
import type { LogPosition } from '#core/inspect/pages/walk-batches.ts';
import type { MutableBatchHeader } from '#core/inspect/scan/mutable-batch-header.ts';
import { tryReadProducerSnapshot } from '#core/inspect/summary/auxiliary-state.ts';
import type { BatchLocation } from '#core/inspect/transactions/transaction-log.ts';
import type { Marker } from '#core/protocol/records/control-record.ts';
import type { CapturedPartition } from '#core/snapshot/source/captured-logs.ts';
import { scanBatchesFrom, type TraceScanSource } from './trace-source.ts';

/** Number of batches retained per transaction and partition. Further batches are only counted. */
const BATCHES_MAX = 3;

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

/** Yields a producer's transactions that have data from about `fromOffset` on, in order. */
export async function* scanTransactions(
  source: TraceScanSource,
  files: CapturedPartition,
  producerId: number,
  fromOffset: number,
): AsyncGenerator<TransactionCandidate, void> {
  let isCertain: boolean | undefined;
  const tracker = new TransactionTracker();
  let open: Omit<TransactionCandidate, 'marker'> | undefined;
  for await (const { segment, scanner } of scanBatchesFrom(source, files, fromOffset)) {
    const { head } = scanner;
    isCertain ??= isLogStart(files, { segment, position: head.position });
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

function isLogStart({ segments }: CapturedPartition, { segment, position }: LogPosition): boolean {
  return position === 0 && segment === segments[0]?.baseOffset;
}

/**
 * Returns the first offset of the producer's transaction that is open just before the batch at `offset`, or undefined
 * if there is none.
 */
export async function findOpenTransactionStart(
  source: TraceScanSource,
  files: CapturedPartition,
  { producerId, offset }: { readonly producerId: number; readonly offset: number },
): Promise<number | undefined> {
  // The result of a scan is certain if it passed an earlier marker.
  const scanFrom = async (fromOffset: number) => {
    const tracker = new TransactionTracker();
    let isCertain = false;
    for await (const { scanner } of scanBatchesFrom(source, files, fromOffset)) {
      const { head } = scanner;
      if (head.baseOffset >= offset) break;
      if (head.producerId !== producerId || !head.isTransactional) continue;
      const marker = scanner.tryReadMarker();
      tracker.add(head, head.count, marker);
      if (marker !== undefined) isCertain = true;
    }
    return { first: tracker.firstUnstableOffset, isCertain };
  };
  const snapshot = readSnapshotState(source, files, { producerId, offset });
  // Verify the producer snapshot against the log, because the files in an external directory may be inconsistent.
  if (snapshot?.openSince !== undefined) {
    const scanned = await scanFrom(snapshot.openSince);
    if (scanned.isCertain || scanned.first === snapshot.openSince) return scanned.first;
  }
  const floor = snapshot?.openSince === undefined ? (snapshot?.at ?? 0) : 0;
  let previousStart: LogPosition | undefined;
  for (let distance = LOOK_BACK_OFFSETS; ; distance *= LOOK_BACK_FACTOR) {
    const fromOffset = Math.max(floor, offset - distance);
    const from = findLogPosition(source.disk, files, fromOffset);
    const isLast = fromOffset === floor || from === undefined || isLogStart(files, from);
    const isSame = from?.segment === previousStart?.segment && from?.position === previousStart?.position;
    if (isSame && !isLast) continue;
    previousStart = from;
    const scanned = await scanFrom(fromOffset);
    if (scanned.isCertain || isLast) return scanned.first;
  }
}

/**
 * Returns the producer's open transaction in the latest valid producer snapshot at or before `offset`, or undefined if
 * there is no such snapshot.
 */
function readSnapshotState(
  { disk }: TraceScanSource,
  { directory }: CapturedPartition,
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

/** The header fields and location of a batch. */
export interface TracedBatch extends BatchLocation {
  readonly lastOffset: number;
  readonly records: number;
  readonly epoch: number;
  readonly timestampMs: number;
}

type TracedMarker = TracedBatch & Marker;

/** The part of a transaction that is stored in one partition. */
export interface PartitionTransaction {
  readonly files: CapturedPartition;
  /** Has a record count of 0 if only the marker remains. */
  readonly transaction: ScannedTransaction;
  /** The first `BATCHES_MAX` batches. */
  readonly batches: readonly TracedBatch[];
  readonly batchCount: number;
  /** The maximum timestamp of the last batch. */
  readonly lastTimestampMs: number;
  readonly marker: TracedMarker | null;
  /** True if the log is corrupt between the first batch and the marker. */
  readonly isCorrupt: boolean;
}

/** Reads a transaction from its first batch to its marker, or to the end of the log if it is open. */
export async function readPartitionTransaction(
  source: TraceScanSource,
  files: CapturedPartition,
  producerId: number,
  firstOffset: number,
): Promise<PartitionTransaction> {
  const batches: TracedBatch[] = [];
  let batchCount = 0;
  const tracker = new TransactionTracker();
  let transaction: ScannedTransaction | undefined;
  let lastTimestampMs: number | undefined;
  let marker: TracedMarker | null = null;
  let isCorrupt = false;
  const onCorruption = (): void => {
    isCorrupt = batchCount > 0;
  };
  for await (const { segment, scanner } of scanBatchesFrom(source, files, firstOffset, onCorruption)) {
    const { head } = scanner;
    if (head.producerId !== producerId || !head.isTransactional || head.lastOffset < firstOffset) continue;
    const decodedMarker = scanner.tryReadMarker();
    transaction = tracker.add(head, head.count, decodedMarker) ?? transaction;
    if (decodedMarker !== undefined) {
      marker = { ...toTracedBatch(head, segment), ...decodedMarker };
      break;
    }
    if (head.isControl || head.count === 0) continue;
    batchCount++;
    lastTimestampMs = head.maxTimestamp;
    if (batches.length < BATCHES_MAX) batches.push(toTracedBatch(head, segment));
  }
  return {
    files,
    transaction: transaction ?? {
      producerId,
      epoch: marker?.epoch ?? -1,
      firstOffset,
      lastOffset: firstOffset,
      records: 0,
      outcome: marker === null ? 'open' : getMarkerOutcome(marker),
      markerOffset: marker?.baseOffset ?? null,
    },
    batches,
    batchCount,
    lastTimestampMs: lastTimestampMs ?? marker?.timestampMs ?? -1,
    marker,
    isCorrupt,
  };
}

/** Copies a scanner's header, which the next step overwrites. */
export function toTracedBatch(head: MutableBatchHeader, segment: number): TracedBatch {
  return {
    baseOffset: head.baseOffset,
    lastOffset: head.lastOffset,
    records: head.count,
    epoch: head.producerEpoch,
    timestampMs: head.maxTimestamp,
    segment,
    position: head.position,
    size: head.size,
  };
}
