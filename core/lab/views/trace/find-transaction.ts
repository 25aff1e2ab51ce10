/**
 * Locates a producer's transactions in a partition. The search starts near an offset and extends backwards only until
 * an earlier marker or a producer snapshot establishes where the transaction began.
 */

import { partitionName } from '#core/base/topic-partition.ts';
import { findProducerSnapshotOffsets, segmentFileName } from '#core/format/file-names.ts';
import {
  getMarkerOutcome,
  type ScannedTransaction,
  TransactionTracker,
} from '#core/format/transaction-tracker.ts';
import { findStart } from '#core/inspect/pages/transaction-outcome.ts';
import type { MutableBatchHeader } from '#core/inspect/scan/mutable-batch-header.ts';
import { tryReadProducerSnapshot } from '#core/inspect/summary/auxiliary-state.ts';
import type { BatchLocation } from '#core/inspect/transactions/transaction-log.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { Marker } from '#core/protocol/records/control-record.ts';
import type { CapturedPartition } from '#core/snapshot/source/captured-logs.ts';
import {
  type FetchedPartition,
  findScanStart,
  isFetched,
  scanBatchesFrom,
  type TracePartition,
  type TraceScanSource,
} from './trace-source.ts';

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
  log: TracePartition,
  producerId: number,
  fromOffset: number,
): AsyncGenerator<TransactionCandidate, void> {
  let isCertain = findScanStart(source, log, fromOffset).isLogStart;
  const tracker = new TransactionTracker();
  let open: Omit<TransactionCandidate, 'marker'> | undefined;
  for await (const { head, marker } of scanBatchesFrom(source, log, fromOffset)) {
    if (head.producerId !== producerId || !head.isTransactional) continue;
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

/**
 * Returns the first offset of the producer's transaction that is open just before the batch at `offset`, or undefined
 * if there is none.
 */
export async function findOpenTransactionStart(
  source: TraceScanSource,
  log: TracePartition,
  { producerId, offset }: { readonly producerId: number; readonly offset: number },
): Promise<number | undefined> {
  // `isCertain` means that the scan began before the open transaction, as shown by an earlier marker of the same producer.
  const scanFrom = async (fromOffset: number) => {
    const tracker = new TransactionTracker();
    let isCertain = false;
    let isLimited = false;
    const onLimit = (): void => {
      isLimited = true;
    };
    for await (const { head, marker } of scanBatchesFrom(source, log, fromOffset, { onLimit })) {
      // A remote log has no producer snapshots. Sequence 0 starts an epoch, so no earlier batches need to be downloaded.
      isCertain ||= isFetched(log) && head.producerId === producerId && head.baseSequence === 0;
      if (head.baseOffset >= offset) break;
      if (head.producerId !== producerId || !head.isTransactional) continue;
      tracker.add(head, head.count, marker);
      if (marker !== undefined) isCertain = true;
    }
    return { first: tracker.firstUnstableOffset, isCertain, isLimited };
  };
  const snapshot = isFetched(log) ? undefined : readSnapshotState(source, log, { producerId, offset });
  // Verify the producer snapshot against the log, because the files in an external directory may be inconsistent.
  if (snapshot?.txnFirstOffset !== undefined) {
    const scanned = await scanFrom(snapshot.txnFirstOffset);
    if (scanned.isCertain || scanned.first === snapshot.txnFirstOffset) return scanned.first;
  }
  const floor = snapshot?.txnFirstOffset === undefined ? (snapshot?.snapshotOffset ?? 0) : 0;
  let previous: { readonly key: string; readonly first: number | undefined } | undefined;
  for (let distance = LOOK_BACK_OFFSETS; ; distance *= LOOK_BACK_FACTOR) {
    const fromOffset = Math.max(floor, offset - distance);
    const { key, isLogStart } = findScanStart(source, log, fromOffset);
    const isLast = fromOffset === floor || isLogStart;
    if (key === previous?.key && !isLast) continue;
    const { first, isCertain, isLimited } = await scanFrom(fromOffset);
    if (isLimited) return previous?.first;
    if (isCertain || isLast) return first;
    previous = { key, first };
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
): { readonly snapshotOffset: number; readonly txnFirstOffset: number | undefined } | undefined {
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
    return { snapshotOffset, txnFirstOffset: since === undefined || since < 0n ? undefined : Number(since) };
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
  readonly log: TracePartition;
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
  log: TracePartition,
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
  for await (const { head, segment, marker: decodedMarker } of scanBatchesFrom(source, log, firstOffset, {
    onCorruption,
  })) {
    if (head.producerId !== producerId || !head.isTransactional || head.lastOffset < firstOffset) continue;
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
  if (marker === null && isFetched(log) && log.isIncomplete) requireOpen(log, producerId, firstOffset);
  return {
    log,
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

/** @throws {LabError} Unless the broker confirms that a transaction without a marker in the downloaded range is open. */
function requireOpen(log: FetchedPartition, producerId: number, baseOffset: number): void {
  if (findStart(log.openTransactions, { producerId, baseOffset })) return;
  throw labError(
    'CANNOT_READ',
    labMessage('lab.traceLimit', { partition: partitionName(log) }),
    'hint.traceSnapshot',
  );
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
