import { findFirstIndex } from '#core/base/find-first-index.ts';
import type { RemovalCause } from '#core/base/removal-cause.ts';
import type { PartitionState } from '#core/events/cluster-fields.ts';
import type { Copy } from '#core/history/entities.ts';
import type { Partition } from '#core/history/partition.ts';
import { countBy, PRESENT, type Seq } from '#core/history/timeline.ts';
import type { PartitionReader, ScannedBatch } from '#core/inspect/pages/partition-reader.ts';
import { MutableBatchHeader } from '#core/inspect/scan/mutable-batch-header.ts';
import type { RecordView } from '#core/inspect/views/record-views.ts';
import type { OffsetGapCause } from '#core/inspect/views/summary-views.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import { addSequence } from '#core/protocol/records/sequence.ts';

/** A batch as its append or the latest cleaning round left it. `position` is −1 if unknown. */
export interface RecordedBatch
  extends Pick<Copy['append'], 'baseOffset' | 'lastOffset' | 'position' | 'size' | 'recordCount'> {
  /** Undefined if its append was not recorded. */
  readonly copy: Copy | undefined;
  /** The offsets of its first records, if it had been compacted. */
  readonly offsets?: readonly number[];
}

/** A partition at an earlier position. */
export interface PastPartition {
  /** Undefined if no event concerned it. */
  readonly recorded: Partition | undefined;
  /** False if `present` may have changed after the history ended. */
  readonly isCurrent: boolean;
  /** True if the history has the later deletion of its topic. */
  readonly isDeleted: boolean;
  readonly at: Seq;
  readonly topic: string;
  readonly state: PartitionState;
  /** The reader of the present log; undefined if the topic has been deleted since. */
  readonly present: PartitionReader | undefined;
}

/** The recorded layout of a leader's log at an earlier position, and its differences from the present leader's log. */
export class RecordedLog {
  /** The offset below which the two logs may have been compacted differently. */
  readonly rewrittenEnd: number;
  readonly #past: PastPartition;
  /** Includes those that compaction had removed. */
  readonly #copies: readonly Copy[];
  readonly #batches: readonly RecordedBatch[];
  /** The end of the compacted part of the log, and the offset from which all batches of that part are known. */
  readonly #compactedEnd: number;
  readonly #listedFrom: number;
  readonly #isSameLeader: boolean;

  constructor(past: PastPartition) {
    const { recorded: partition, at } = past;
    this.#past = past;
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
    this.#compactedEnd = end;
    this.#listedFrom = round?.effect?.fromOffset ?? end;
    const copies = partition?.read(at) ?? [];
    this.#copies = copies;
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
    const { segments } = this.#past.state;
    return segments[findFirstIndex(segments, ({ baseOffset }) => baseOffset > offset) - 1]?.baseOffset;
  }

  /** Returns the base offset of the first batch from an offset on that a leader change or log recovery has removed since. */
  findFirstLostOffset(fromOffset: number): number | undefined {
    return this.#batches.find(
      ({ lastOffset, copy }) =>
        lastOffset >= fromOffset && copy && !this.#past.recorded?.isOnLeader(copy, PRESENT),
    )?.baseOffset;
  }

  /** Returns true if compaction is known to have left no batch at an offset. */
  isOffsetGap(offset: number): boolean {
    const nextBatchOffset = this.findFrom(offset)?.baseOffset ?? Infinity;
    return offset >= this.#listedFrom && offset < Math.min(this.#compactedEnd, nextBatchOffset);
  }

  /** Divides the offsets from `fromOffset` up to `endOffset`, which had no records, into ranges with one cause. Some can be empty. */
  *explainGap(fromOffset: number, endOffset: number): Generator<[from: number, end: number, OffsetGapCause]> {
    const { recorded, at } = this.#past;
    const countBelow = (offset: number) =>
      findFirstIndex(this.#copies, ({ append }) => append.lastOffset >= offset);
    let next = fromOffset;
    for (const copy of this.#copies.slice(countBelow(fromOffset), countBelow(endOffset) + 1)) {
      const [from, end] = [Math.max(next, copy.append.baseOffset), copy.append.lastOffset + 1];
      if (from >= endOffset) break;
      yield [next, from, 'compacted'];
      next = Math.min(end, endOffset);
      if (from >= this.#compactedEnd) yield [from, next, 'missing'];
      else if (copy.append.marker !== '') yield [from, next, 'compacted-marker'];
      else
        yield [from, next, recorded?.getStatus(copy, at) === 'aborted' ? 'compacted-aborted' : 'compacted'];
    }
    yield [next, endOffset, 'compacted'];
  }

  /** Returns what has since removed records of an inclusive offset range. It has several causes if the history cannot exclude them. */
  findRemovals(offset: number, lastOffset = offset): readonly RemovalCause[] {
    const { recorded, at, present, isCurrent, isDeleted } = this.#past;
    const causes = new Set<RemovalCause>();
    for (const { seq, cause, fromOffset, endOffset } of recorded?.removals.slice(
      countBy(recorded.removals, at),
    ) ?? []) {
      if (fromOffset > lastOffset || endOffset <= offset) continue;
      const isCompaction = cause === 'compaction';
      const kept = isCompaction ? (recorded?.findCompaction(seq)?.effect?.batches ?? []) : [];
      const isSpared = kept.some((batch) =>
        batch.recordCount > batch.lastOffset - batch.baseOffset
          ? batch.baseOffset <= offset && lastOffset <= batch.lastOffset
          : offset === lastOffset && batch.offsets.includes(offset),
      );
      if (isSpared) continue;
      causes.add(cause);
      if (
        isCompaction
          ? !recorded?.retains({ offset, lastOffset }, seq)
          : fromOffset <= offset && lastOffset < endOffset
      )
        return [...causes];
    }
    if (isDeleted) return [...causes, 'topicDeletion'];
    if (!isCurrent || lastOffset < (present?.logStartOffset ?? Infinity)) return [...causes, 'unrecorded'];
    // Without an event, the records are missing because a new leader had already compacted its replica.
    return causes.size > 0 ? [...causes] : [this.#isSameLeader ? 'unrecorded' : 'compaction'];
  }

  /** Returns the `restore` function of a batch, or of a range without a recorded batch. */
  createRestore(
    { baseOffset, lastOffset }: Pick<RecordedBatch, 'baseOffset' | 'lastOffset'>,
    isKept: (offset: number) => boolean,
  ): ScannedBatch['restore'] {
    return ({ records, slice }) => {
      const kept = records.filter(({ offset }) => isKept(offset));
      // Records that are added to one slice would shift the indexes of the next.
      const removed = (slice ? [] : toRecordViews(this.find(baseOffset)))
        .filter(({ offset }) => kept.every((record) => record.offset !== offset))
        .map((record) => ({ ...record, removedBy: this.findRemovals(record.offset) }));
      return {
        records: [...kept, ...removed].sort((a, b) => a.offset - b.offset),
        removedBy: this.findRemovals(Math.max(baseOffset, this.#past.state.logStartOffset), lastOffset),
      };
    };
  }

  /**
   * Returns a batch of the present log with its earlier segment, position and header. Undefined if it has changed since, and none of
   * its records is known to be in both logs.
   */
  relocate(batch: ScannedBatch, presentStartOffset: number): ScannedBatch | undefined {
    const { baseOffset, lastOffset, size, count, isSparse } = batch.head;
    const { state, isCurrent } = this.#past;
    const isRewritten = baseOffset < this.rewrittenEnd;
    // Deleted records stay on disk for a while, but an export omits them.
    const isTrimmed =
      Math.max(baseOffset, state.logStartOffset) < Math.min(presentStartOffset, lastOffset + 1);
    if (!isRewritten && !isTrimmed && this.#isSameLeader && isCurrent) return batch;
    const known = this.find(baseOffset);
    // A replica only ever loses records, but another one can still have those that this one had compacted away.
    const isSubset = this.#isSameLeader || baseOffset >= this.#compactedEnd;
    const isSame = known ? known.size === size && known.recordCount === count : !isSparse && isSubset;
    const isChanged =
      isTrimmed || (isRewritten && !isSame) || (!isCurrent && isSparse && known?.recordCount !== count);
    const segment = this.findSegment(baseOffset) ?? batch.segment;
    if (!isChanged && !isRewritten && segment === batch.segment) return batch;
    const head = Object.assign(new MutableBatchHeader(), batch.head, { position: known?.position ?? NONE });
    const relocated = { head, segment, marker: batch.marker, load: () => batch.load() };
    if (!isChanged) return relocated;
    const offsets = isSubset ? undefined : (known?.offsets ?? []);
    if (count === 0 || lastOffset < presentStartOffset || offsets?.length === 0) return undefined;
    head.size = known?.size ?? size;
    head.count = known?.recordCount ?? lastOffset - baseOffset + 1;
    head.maxTimestamp = getMaxTimestamp(known);
    const isKept = (offset: number) => offset >= presentStartOffset && (offsets?.includes(offset) ?? true);
    // Compaction also rewrites a batch to set its delete horizon.
    const isComplete = !isTrimmed && isSubset && head.count === count;
    return { ...relocated, isKept, restore: isComplete ? undefined : this.createRestore(head, isKept) };
  }
}

/** Returns the latest timestamp of a batch's records, or −1 if it is unknown. */
export function getMaxTimestamp(batch: RecordedBatch | undefined): number {
  const append = batch?.copy?.append;
  return append?.recordCount === batch?.recordCount ? (append?.maxTimestamp ?? NONE) : NONE;
}

/** Returns the records whose previews were recorded. */
function toRecordViews(batch: RecordedBatch | undefined): RecordView[] {
  if (batch?.copy === undefined) return [];
  const { baseOffset, baseSequence, recordCount } = batch.copy.append;
  const sent = (batch.copy.attempt?.sent.records ?? []).map(({ key, value }, index) => ({
    offset: baseOffset + index,
    timestampMs: recordCount === 1 ? getMaxTimestamp(batch) : NONE,
    key,
    value,
    keySize: NONE,
    valueSize: NONE,
    headers: [],
    sequence: baseSequence === NONE ? NONE : addSequence(baseSequence, index),
  }));
  // An export replaces the contents that it omits with null.
  return sent.filter(
    ({ offset, key, value }) => (key ?? value) !== null && (batch.offsets?.includes(offset) ?? true),
  );
}
