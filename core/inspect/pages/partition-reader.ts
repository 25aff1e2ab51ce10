import type { YieldingTask } from '#core/base/task.ts';
import type { Marker } from '#core/protocol/records/control-record.ts';
import type { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { PayloadContext } from '../payload/decode-payload.ts';
import type { ShownRecords } from '../record-views.ts';
import type { MutableBatchHeader } from '../scan/mutable-batch-header.ts';
import type { BatchView } from '../views/log-views.ts';
import type { OffsetGaps } from '../views/summary-views.ts';
import type { TrackedBatch, TransactionStart } from './batch-view-builder.ts';
import type { TimestampLookupResult } from './index-lookup.ts';
import type { TransactionalBatch, TransactionOutcome } from './transaction-outcome.ts';
import type { LogPosition } from './walk-batches.ts';

/** Reads the batches and transaction state of one partition, from its files or from a running broker. */
export interface PartitionReader extends PayloadContext {
  readonly topic: string;
  readonly logStartOffset: number;
  /** True if a broker owns the log: its open transactions are cheap to list, and compaction can move its batches. */
  readonly isLive: boolean;
  /** Maximum offsets to read before a page to find where its transactions start. Set if reading is expensive. */
  readonly lookBehindOffsets?: number;
  /** Scans from the batch that contains `offset`, or an earlier one. Unless `isLive`, `position` overrides the lookup. */
  scan(offset: number, task: YieldingTask, position?: LogPosition): BatchScan;
  /** Returns the open transactions. Unless `isLive`, this may scan the whole log. */
  listOpenTransactions(): Promise<readonly (TransactionStart & { readonly epoch: number })[]>;
  /** Returns the outcome of each batch's transaction, for a caller that stopped scanning before the markers. */
  findOutcomes(
    batches: readonly TransactionalBatch[],
    task: YieldingTask,
  ): Promise<readonly TransactionOutcome[]>;
  /**
   * Returns the aborted batches that are missing from the transaction index. read_committed consumers receive them.
   * @param markerSegments Segment base offsets by ABORT marker offset.
   */
  findUnindexedAborts(
    aborted: readonly TrackedBatch[],
    markerSegments: ReadonlyMap<number, number>,
    task: YieldingTask,
  ): Promise<readonly TrackedBatch[]>;
  /** Returns the first record whose timestamp is at least `timestampMs`. */
  findOffsetByTimestamp(timestampMs: number, task: YieldingTask): Promise<TimestampLookupResult | undefined>;
  /** Set at an earlier position, for which there are no files to summarise. */
  listGaps?(task: YieldingTask): Promise<OffsetGaps>;
  /** Fills in what the partition does not store about a batch, such as its transactional ID. */
  annotate?(batch: TrackedBatch): void;
}

/** A pass over a partition's valid batches, in log order. */
interface BatchScan {
  /** True if the scan starts at the first batch of the log. */
  readonly isFromStart: boolean;
  readonly batches: AsyncIterable<ScannedBatch>;
}

/** The current batch of a scan. It is valid until the next is read. */
export interface ScannedBatch {
  readonly head: MutableBatchHeader;
  /** Base offset of the segment. Like `head.position`, it is −1 for a fetched batch. */
  readonly segment: number;
  readonly marker: Marker | undefined;
  /**
   * Set at an earlier position if the batch has since been changed or removed. `head` is then the earlier header, and `load` returns
   * the present batch, if any. Returns true if a loaded record belongs to both the earlier and the present log.
   */
  readonly isKept?: (offset: number) => boolean;
  /** Set if it has lost records. Given the loaded records, returns those that it had, as far as they are known. */
  readonly restore?: ((loaded: ShownRecords) => Pick<BatchView, 'records' | 'removedBy'>) | undefined;
  /** Returns the whole batch, or undefined if it is too large to load. */
  load(): Promise<RecordBatch | LegacyMessage | undefined>;
}

/** Returns false for a loaded record that is no longer in the log, although its bytes are. */
export function isInLog(
  { logStartOffset }: PartitionReader,
  { isKept }: ScannedBatch,
  offset: number,
): boolean {
  return offset >= logStartOffset && (isKept?.(offset) ?? true);
}
