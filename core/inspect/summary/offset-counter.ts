import type { Mutable } from '#core/base/mutable.ts';
import { type ScannedTransaction, TransactionTracker } from '#core/format/transaction-tracker.ts';
import type { MutableBatchHeader } from '../scan/mutable-batch-header.ts';
import type { OffsetCounts, OffsetGap, OffsetGapCause } from '../views/summary-views.ts';

const GAPS_PER_CAUSE_MAX = 1000;

const CONTROL_CAUSES: readonly OffsetGapCause[] = ['commit-marker', 'abort-marker', 'other-control'];

/** A bounded list of a partition's offset gaps. Keeps the first gaps of each cause and counts the rest. */
export class GapList {
  readonly #gaps: Mutable<OffsetGap>[] = [];
  readonly #countByCause = new Map<OffsetGapCause, number>();
  #newest: Mutable<OffsetGap> | undefined;
  omittedCount = 0;

  /**
   * Adds a gap, in any order. It is merged into the previous one if they are adjacent and share a cause, except for
   * control records.
   */
  add(gap: OffsetGap): void {
    const newest = this.#newest;
    if (
      newest !== undefined &&
      newest.cause === gap.cause &&
      newest.toOffset + 1 === gap.fromOffset &&
      !CONTROL_CAUSES.includes(gap.cause)
    ) {
      newest.toOffset = gap.toOffset;
      return;
    }
    this.#newest = { ...gap };
    const count = this.#countByCause.get(gap.cause) ?? 0;
    this.#countByCause.set(gap.cause, count + 1);
    if (count < GAPS_PER_CAUSE_MAX) this.#gaps.push(this.#newest);
    else this.omittedCount++;
  }

  /** Changes the cause of all gaps with cause `from`. */
  reclassify(from: OffsetGapCause, to: OffsetGapCause): void {
    for (const gap of this.#gaps) if (gap.cause === from) gap.cause = to;
  }

  /** Returns the gaps in offset order. */
  getSorted(): readonly OffsetGap[] {
    return this.#gaps.sort((a, b) => a.fromOffset - b.fromOffset);
  }
}

/** Maximum number of gaps held per producer ID while waiting for its marker. */
const PENDING_GAPS_MAX = 1000;

interface PendingGaps {
  readonly gaps: OffsetGap[];
  offsets: number;
}

/** The position and producer of the batch associated with a gap. */
export type BatchReference = Omit<OffsetGap, 'fromOffset' | 'toOffset' | 'cause'>;

/** The reference of a gap that no batch explains. */
export const NO_BATCH: BatchReference = { segment: null, position: null, producerId: -1, producerEpoch: -1 };

export const ZERO_COUNTS: OffsetCounts = {
  plain: 0,
  committed: 0,
  aborted: 0,
  open: 0,
  commitMarkers: 0,
  abortMarkers: 0,
  otherControl: 0,
  compacted: 0,
  compactedAborted: 0,
  compactedMarkers: 0,
  deleted: 0,
  corrupt: 0,
  missing: 0,
};

const COUNTER_BY_CAUSE: { readonly [cause in OffsetGapCause]: keyof OffsetCounts } = {
  'commit-marker': 'commitMarkers',
  'abort-marker': 'abortMarkers',
  'other-control': 'otherControl',
  compacted: 'compacted',
  'compacted-aborted': 'compactedAborted',
  'compacted-marker': 'compactedMarkers',
  deleted: 'deleted',
  corrupt: 'corrupt',
  missing: 'missing',
};

/** Returns the sum of two sets of counts. */
export function addCounts(a: OffsetCounts, b: OffsetCounts): OffsetCounts {
  const sum: Mutable<OffsetCounts> = { ...a };
  for (const key of Object.keys(ZERO_COUNTS) as (keyof OffsetCounts)[]) sum[key] += b[key];
  return sum;
}

/**
 * Counts each offset of a partition exactly once, by transaction status or gap cause.
 *
 * Transactional records are tallied per producer ID until their marker is read. The same applies to offsets that
 * compaction removed from a transactional batch, since the marker determines whether they were aborted.
 */
export class OffsetCounter {
  readonly #logStart: number;
  readonly #counts: Mutable<OffsetCounts> = { ...ZERO_COUNTS };
  readonly #gaps = new GapList();
  readonly #pending = new Map<number, PendingGaps>();
  readonly transactions = new TransactionTracker();
  /** Timestamp of the latest batch of each open transaction, by producer ID. */
  readonly lastTimestampsMs = new Map<number, number>();

  /** Offsets below `logStart` are counted only by `addDeleted`. */
  constructor(logStart: number) {
    this.#logStart = logStart;
  }

  /** Counts the offsets from `fromOffset` up to the log start offset as deleted. */
  addDeleted(fromOffset: number): void {
    const count = this.#logStart - fromOffset;
    if (count <= 0) return;
    this.#counts.deleted += count;
    this.#gaps.add({ fromOffset, toOffset: this.#logStart - 1, cause: 'deleted', ...NO_BATCH });
  }

  /** Counts an inclusive range of offsets that have no data records. */
  addGap(from: number, to: number, cause: OffsetGapCause, batch: BatchReference = NO_BATCH): void {
    const start = Math.max(from, this.#logStart);
    if (to < start) return;
    this.#counts[COUNTER_BY_CAUSE[cause]] += to - start + 1;
    this.#gaps.add({ fromOffset: start, toOffset: to, cause, ...batch });
  }

  /** Counts a batch's data records. `count` must exclude records below the log start offset. */
  addRecords(head: MutableBatchHeader, count: number): void {
    if (this.transactions.add(head, count) === undefined) this.#counts.plain += count;
    else this.lastTimestampsMs.set(head.producerId, head.maxTimestamp);
  }

  /** Counts an inclusive range of offsets that compaction removed from a data batch. */
  addCompacted(head: MutableBatchHeader, from: number, to: number, batch: BatchReference): void {
    const start = Math.max(from, this.#logStart);
    if (to < start) return;
    if (!head.isTransactional || head.producerId < 0) {
      this.addGap(start, to, 'compacted', batch);
      return;
    }
    const pending = this.#pending.getOrInsertComputed(head.producerId, () => ({ gaps: [], offsets: 0 }));
    pending.offsets += to - start + 1;
    if (pending.gaps.length < PENDING_GAPS_MAX)
      pending.gaps.push({ fromOffset: start, toOffset: to, cause: 'compacted', ...batch });
    else this.#gaps.omittedCount++;
  }

  /** Counts a marker and returns the transaction that it ends, if any. */
  addMarker(
    head: MutableBatchHeader,
    type: 'COMMIT' | 'ABORT',
    batch: BatchReference,
  ): ScannedTransaction | undefined {
    const isCommit = type === 'COMMIT';
    this.addGap(head.baseOffset, head.lastOffset, isCommit ? 'commit-marker' : 'abort-marker', batch);
    this.#resolve(head.producerId, isCommit ? 'compacted' : 'compacted-aborted');
    const ended = this.transactions.add(head, 0, { type });
    if (ended === undefined) return undefined;
    this.lastTimestampsMs.delete(head.producerId);
    this.#counts[ended.outcome] += ended.records;
    return ended;
  }

  #resolve(producerId: number, cause: OffsetGapCause): void {
    const pending = this.#pending.get(producerId);
    if (pending === undefined) return;
    this.#pending.delete(producerId);
    this.#counts[COUNTER_BY_CAUSE[cause]] += pending.offsets;
    for (const gap of pending.gaps) this.#gaps.add({ ...gap, cause });
  }

  /** Attributes all unexplained gaps to compaction, once later batches show that the log was compacted. */
  reclassifyMissingAsCompacted(): void {
    this.#counts.compacted += this.#counts.missing;
    this.#counts.missing = 0;
    this.#gaps.reclassify('missing', 'compacted');
  }

  /** Returns the totals at the log end. Transactions without a marker count as open. */
  finish(): {
    readonly counts: OffsetCounts;
    readonly gaps: readonly OffsetGap[];
    readonly omittedCount: number;
  } {
    for (const producerId of [...this.#pending.keys()]) this.#resolve(producerId, 'compacted');
    const open = [...this.transactions.open.values()].reduce((sum, { records }) => sum + records, 0);
    return {
      counts: { ...this.#counts, open },
      gaps: this.#gaps.getSorted(),
      omittedCount: this.#gaps.omittedCount,
    };
  }
}
