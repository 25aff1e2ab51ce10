import { findFirstIndex } from '#core/base/find-first-index.ts';
import type { PartitionState } from '#core/events/cluster-fields.ts';
import type { Copy } from '#core/history/entities.ts';
import type { Partition } from '#core/history/partition.ts';
import { PRESENT, type Seq } from '#core/history/timeline.ts';
import type { ScannedBatch } from '#core/inspect/pages/partition-reader.ts';
import { MutableBatchHeader } from '#core/inspect/scan/mutable-batch-header.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';

/** A batch as its append or the latest cleaning round left it. `position` is −1 if unknown. */
export interface RecordedBatch
  extends Pick<Copy['append'], 'baseOffset' | 'lastOffset' | 'position' | 'size' | 'recordCount'> {
  /** Undefined if its append was not recorded. */
  readonly copy: Copy | undefined;
  /** The offsets of its first records, if it had been compacted. */
  readonly offsets?: readonly number[];
}

/** The recorded layout of a leader's log at an earlier position, and its differences from the present leader's log. */
export class RecordedLog {
  /** The offset below which the two logs may have been compacted differently. */
  readonly rewrittenEnd: number;
  readonly #partition: Partition | undefined;
  readonly #startOffset: number;
  readonly #segments: PartitionState['segments'];
  readonly #batches: readonly RecordedBatch[];
  /** The end of the compacted part of the log, and the offset from which all batches of that part are known. */
  readonly #compactedEnd: number;
  readonly #listedFrom: number;
  readonly #isSameLeader: boolean;
  readonly #isCurrent: boolean;

  /** @param isCurrent False if the present log may have been compacted after the history of `partition` ended. */
  constructor(partition: Partition | undefined, state: PartitionState, at: Seq, isCurrent: boolean) {
    const leader = partition?.leader.at(at);
    this.#isSameLeader = leader === undefined || leader === partition?.leader.latest;
    const round = partition?.findCompaction(at);
    // Another leader may have fetched its log from any replica, after that had compacted it.
    const latest = this.#isSameLeader
      ? [partition?.findCompaction(PRESENT)]
      : (partition?.compactions.values(PRESENT) ?? []);
    const [end = 0, ...latestEnds] = [round, ...latest].map(
      (each) => each?.effect?.segments.at(-1)?.nextOffset ?? each?.endOffset ?? 0,
    );
    this.rewrittenEnd = this.#isSameLeader && round === latest[0] ? 0 : Math.max(end, ...latestEnds);
    this.#partition = partition;
    this.#isCurrent = isCurrent;
    this.#startOffset = state.logStartOffset;
    this.#segments = state.segments;
    this.#compactedEnd = end;
    this.#listedFrom = round?.effect?.fromOffset ?? end;
    const copies = partition?.read(at) ?? [];
    const firstIntact = findFirstIndex(copies, ({ append }) => append.baseOffset >= end);
    const compacted = new Map(copies.slice(0, firstIntact).map((copy) => [copy.append.baseOffset, copy]));
    this.#batches = [
      ...(round?.effect?.batches ?? []).map((batch) => ({ ...batch, copy: compacted.get(batch.baseOffset) })),
      ...copies.slice(firstIntact).map((copy) => {
        const { baseOffset, lastOffset, size, recordCount, segment } = copy.append;
        // An earlier leader may have appended it, to a segment that this replica never had.
        const position = segment === this.findSegment(baseOffset) ? copy.append.position : NONE;
        return { baseOffset, lastOffset, position, size, recordCount, copy };
      }),
    ];
  }

  /** Returns the first recorded batch that ends at or after an offset. */
  findFrom(offset: number): RecordedBatch | undefined {
    return this.#batches[findFirstIndex(this.#batches, ({ lastOffset }) => lastOffset >= offset)];
  }

  /** Returns the recorded batch with a base offset. */
  find(baseOffset: number): RecordedBatch | undefined {
    const found = this.findFrom(baseOffset);
    return found?.baseOffset === baseOffset ? found : undefined;
  }

  /** Returns the base offset of the segment that contained an offset. */
  findSegment(offset: number): number | undefined {
    return this.#segments[findFirstIndex(this.#segments, ({ baseOffset }) => baseOffset > offset) - 1]
      ?.baseOffset;
  }

  /** Returns the base offset of the first batch from an offset on that a leader change or log recovery has removed since. */
  findFirstLostOffset(fromOffset: number): number | undefined {
    return this.#batches.find(
      ({ lastOffset, copy }) =>
        lastOffset >= fromOffset && copy && !this.#partition?.isOnLeader(copy, PRESENT),
    )?.baseOffset;
  }

  /** Returns true if compaction is known to have left no batch at an offset. */
  isOffsetGap(offset: number): boolean {
    const nextBatchOffset = this.findFrom(offset)?.baseOffset ?? Infinity;
    return offset >= this.#listedFrom && offset < Math.min(this.#compactedEnd, nextBatchOffset);
  }

  /**
   * Returns a batch of the present log with its earlier segment, position and header. Undefined if it has changed since, and none of
   * its records is known to be in both logs.
   */
  relocate(batch: ScannedBatch, presentStartOffset: number): ScannedBatch | undefined {
    const { baseOffset, lastOffset, size, count, isSparse } = batch.head;
    const isRewritten = baseOffset < this.rewrittenEnd;
    // Deleted records stay on disk for a while, but an export omits them.
    const isTrimmed = Math.max(baseOffset, this.#startOffset) < Math.min(presentStartOffset, lastOffset + 1);
    if (!isRewritten && !isTrimmed && this.#isSameLeader && this.#isCurrent) return batch;
    const known = this.find(baseOffset);
    // A replica only ever loses records, but another one can still have those that this one had compacted away.
    const isSubset = this.#isSameLeader || baseOffset >= this.#compactedEnd;
    const isSame = known ? known.size === size && known.recordCount === count : !isSparse && isSubset;
    const isChanged =
      isTrimmed || (isRewritten && !isSame) || (!this.#isCurrent && isSparse && known?.recordCount !== count);
    const segment = this.findSegment(baseOffset) ?? batch.segment;
    if (!isChanged && !isRewritten && segment === batch.segment) return batch;
    const head = Object.assign(new MutableBatchHeader(), batch.head, { position: known?.position ?? NONE });
    const relocated = { head, segment, marker: batch.marker, load: () => batch.load() };
    if (!isChanged) return relocated;
    const offsets = isSubset ? undefined : (known?.offsets ?? []);
    if (count === 0 || lastOffset < presentStartOffset || offsets?.length === 0) return undefined;
    head.size = known?.size ?? size;
    head.count = known?.recordCount ?? lastOffset - baseOffset + 1;
    head.maxTimestamp = NONE;
    return {
      ...relocated,
      isKept: (offset) => offset >= presentStartOffset && (offsets?.includes(offset) ?? true),
    };
  }
}
