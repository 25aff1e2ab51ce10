/**
 * One round of log compaction: builds the offset map from the dirty range, then rewrites the segments, group by group,
 * from the start of the log to the last mapped offset.
 *
 * The round yields regularly, so appends and reads continue. Retention is suspended meanwhile (`isBeingCleaned`), and
 * closing or deleting the log cancels the round.
 * @see Kafka's `Cleaner`
 */

import { assert } from '#core/base/assert.ts';
import { Task } from '#core/base/task.ts';
import type { AbortedTxn } from '../indexes/transaction-index.ts';
import type { LogState } from '../log-state.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import type { FilterContext, RecordCounts } from './batch-filter.ts';
import { filterBatch } from './batch-filter.ts';
import { buildOffsetMap } from './build-offset-map.ts';
import type { CleanableRange } from './cleanable-range.ts';
import { CleanedSegment } from './cleaned-segment.ts';
import { CleanedTransactionMetadata } from './cleaned-transaction-metadata.ts';
import { OffsetMap } from './offset-map.ts';
import { groupSegmentsBySize } from './segment-groups.ts';
import { replaceSegments } from './segment-swap.ts';

/** The statistics of a completed cleaning round. */
export interface CleaningResult extends Readonly<RecordCounts> {
  /** The first dirty offset of the next round. */
  readonly endOffset: number;
  readonly bytesBefore: number;
  readonly bytesAfter: number;
}

export interface CleaningOptions {
  readonly range: CleanableRange;
  /** Overrides the maximum number of keys in the offset map. */
  readonly keysMax?: number | undefined;
  /** Aborted when the cleaner shuts down. */
  readonly signal?: AbortSignal;
}

/**
 * Compacts a log. If cancelled, deletes any output that was not swapped in and resolves to undefined.
 * @throws {SwapError} If replacing the segments fails.
 * @throws {DecodeError | CorruptBatchError} If a batch is malformed.
 * @throws On any other I/O error. The round can then be retried.
 */
export async function cleanLog(
  state: LogState,
  options: CleaningOptions,
): Promise<CleaningResult | undefined> {
  state.isBeingCleaned = true;
  try {
    return await new CleaningRound(state, options).run();
  } finally {
    state.isBeingCleaned = false;
  }
}

class CleaningRound {
  readonly #state: LogState;
  readonly #range: CleanableRange;
  readonly #offsetMap: OffsetMap;
  readonly #task: Task;
  readonly #isCancelled: () => boolean;
  readonly #nowMs: number;
  readonly #counts = { recordsBefore: 0, recordsAfter: 0, bytesBefore: 0, bytesAfter: 0 };
  /** The segment being written, which receives the retained transaction index entries. */
  #output: CleanedSegment | undefined;

  constructor(state: LogState, { range, keysMax, signal }: CleaningOptions) {
    this.#state = state;
    this.#range = range;
    this.#offsetMap = new OffsetMap(keysMax);
    this.#task = new Task({ clock: state.environment.clock });
    this.#isCancelled = () => state.isClosed || signal?.aborted === true;
    this.#nowMs = state.environment.clock.nowMs();
  }

  async run(): Promise<CleaningResult | undefined> {
    const { segments, config } = this.#state;
    const { firstDirtyOffset, firstUncleanableOffset } = this.#range;
    const aborted = this.#collectAbortedTransactions();
    const legacyDeleteHorizonMs = this.#getLegacyDeleteHorizonMs();
    await buildOffsetMap(this.#state, {
      range: this.#range,
      aborted,
      offsetMap: this.#offsetMap,
      task: this.#task,
      isCancelled: this.#isCancelled,
    });
    if (this.#isCancelled()) return undefined;
    const endOffset = this.#offsetMap.latestOffset + 1;
    assert(endOffset > firstDirtyOffset, 'a cleaning round must make progress');
    const groups = groupSegmentsBySize(segments.between(0, endOffset), {
      segmentBytes: config['segment.bytes'],
      indexBytes: config['segment.index.bytes'],
      firstUncleanableOffset,
    });
    const transactions = new CleanedTransactionMetadata(aborted, (txn) => this.#output?.appendAborted(txn));
    for (const group of groups) {
      if (!(await this.#cleanGroup(group, transactions, legacyDeleteHorizonMs))) return undefined;
    }
    return { endOffset, ...this.#counts };
  }

  /**
   * Returns the aborted transactions that overlap the cleaned range. None is ongoing, because cleaning stops below the
   * last stable offset.
   */
  #collectAbortedTransactions(): AbortedTxn[] {
    const found: AbortedTxn[] = [];
    const { segments, logStartOffset } = this.#state;
    for (const segment of segments.all()) {
      const { transactions } = segment.indexes;
      if (transactions.collectAbortedTxns(logStartOffset, this.#range.firstUncleanableOffset, found)) break;
    }
    return found;
  }

  /**
   * Returns the delete horizon for legacy tombstones. They are removed from segments last modified at or before this
   * time.
   */
  #getLegacyDeleteHorizonMs(): number {
    const clean = this.#state.segments.between(0, this.#range.firstDirtyOffset).at(-1);
    return clean === undefined ? 0 : clean.modifiedMs - this.#state.config['delete.retention.ms'];
  }

  /** Cleans a group of segments into one and swaps it in. Resolves to false if cancelled. */
  async #cleanGroup(
    group: readonly LogSegment[],
    transactions: CleanedTransactionMetadata,
    legacyDeleteHorizonMs: number,
  ): Promise<boolean> {
    const { environment, directory, config, producers } = this.#state;
    const output = new CleanedSegment(environment.disk, {
      directory,
      baseOffset: group[0]?.baseOffset ?? 0,
      intervalBytes: config['index.interval.bytes'],
    });
    this.#output = output;
    let isFinished = false;
    try {
      const lastRecords = producers.lastRecords();
      for (const segment of group) {
        const keepsOldTombstones = segment.modifiedMs > legacyDeleteHorizonMs;
        const context = { ...this.#createFilterContext(transactions), lastRecords, keepsOldTombstones };
        if (!(await this.#cleanInto(segment, output, context))) return false;
      }
      await output.finish(group.at(-1)?.modifiedMs ?? this.#nowMs);
      // A pending flush of a rolled segment opens files by name, so it must finish before they are renamed.
      await this.#state.flushing;
      if (this.#isCancelled()) return false;
      isFinished = true;
      this.#countBytes(group, output);
      replaceSegments(this.#state, output, group);
      return true;
    } finally {
      if (!isFinished) {
        output.close();
        output.remove();
      }
    }
  }

  #createFilterContext(
    transactions: CleanedTransactionMetadata,
  ): Omit<FilterContext, 'lastRecords' | 'keepsOldTombstones'> {
    return {
      offsetMap: this.#offsetMap,
      transactions,
      roundEndOffset: this.#range.firstUncleanableOffset,
      nowMs: this.#nowMs,
      deleteRetentionMs: this.#state.config['delete.retention.ms'],
      task: this.#task,
      counts: this.#counts,
    };
  }

  /** Appends a segment's retained batches to `output`. Resolves to false if cancelled. */
  async #cleanInto(segment: LogSegment, output: CleanedSegment, context: FilterContext): Promise<boolean> {
    const walker = segment.walk({ position: 0, mode: 'contents', reusesBuffer: true });
    for (let batch = walker.next(); batch !== undefined; batch = walker.next()) {
      const bytes = await filterBatch(batch, context);
      const pause = this.#task.yieldIfDue();
      if (pause !== undefined) await pause;
      if (this.#isCancelled()) return false;
      if (bytes !== undefined) output.append(bytes);
    }
    return true;
  }

  #countBytes(group: readonly LogSegment[], output: CleanedSegment): void {
    for (const segment of group) this.#counts.bytesBefore += segment.size;
    this.#counts.bytesAfter += output.size;
  }
}
