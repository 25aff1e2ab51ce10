import {
  getMarkerOutcome,
  type ScannedTransaction,
  TransactionTracker,
} from '#core/format/transaction-tracker.ts';
import type { MutableBatchHeader } from '#core/inspect/scan/mutable-batch-header.ts';
import type { PartitionSource } from '#core/snapshot/compare/log-source.ts';
import { findScanStart, scanBatchesFrom, type TraceScanSource } from './scan-batches.ts';

/** Number of batches retained per transaction and partition. Further batches are only counted. */
const BATCHES_MAX = 3;

export interface TracedBatch {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly records: number;
  readonly epoch: number;
  readonly timestampMs: number;
  readonly segment: number;
  readonly position: number;
  readonly size: number;
}

export interface TracedMarker extends TracedBatch {
  readonly type: 'COMMIT' | 'ABORT';
  readonly coordinatorEpoch: number;
}

/** The part of a transaction that is stored in one partition. */
export interface PartitionTransaction {
  readonly files: PartitionSource;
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

/** The start of a transaction. `firstOffset` is the marker's offset if no data remains. */
export interface TransactionStart {
  readonly producerId: number;
  readonly firstOffset: number;
}

/** Reads a transaction from its first batch to its marker, or to the end of the log if it is open. */
export async function readPartitionTransaction(
  source: TraceScanSource,
  files: PartitionSource,
  { producerId, firstOffset }: TransactionStart,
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
  const from = findScanStart(source, files, firstOffset);
  for await (const { segment, scanner } of scanBatchesFrom(source, files, from, onCorruption)) {
    const { head } = scanner;
    if (head.producerId !== producerId || !head.isTransactional || head.lastOffset < firstOffset) continue;
    const decodedMarker = scanner.tryReadMarker();
    transaction = tracker.add(head, head.count, decodedMarker) ?? transaction;
    if (decodedMarker !== undefined) {
      marker = {
        ...toTracedBatch(head, segment),
        type: decodedMarker.type,
        coordinatorEpoch: decodedMarker.coordinatorEpoch,
      };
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

function toTracedBatch(head: MutableBatchHeader, segment: number): TracedBatch {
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
