import type { YieldingTask } from '#core/base/task.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { PartitionState } from '#core/events/cluster-fields.ts';
import type { Copy } from '#core/history/entities.ts';
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { PartitionReader, ScannedBatch } from '#core/inspect/pages/partition-reader.ts';
import { findStart, type TransactionalBatch } from '#core/inspect/pages/transaction-outcome.ts';
import { MutableBatchHeader } from '#core/inspect/scan/mutable-batch-header.ts';
import type { RecordView } from '#core/inspect/views/record-views.ts';
import { CONTROL, TRANSACTIONAL } from '#core/protocol/records/batch-layout.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import { addSequence } from '#core/protocol/records/sequence.ts';
import { type RecordedBatch, RecordedLog } from './recorded-log.ts';

/** A partition at an earlier position. */
interface PastPartition {
  readonly history: History;
  /** False if `present` may have been compacted after `history` ended. */
  readonly isCurrent: boolean;
  readonly at: Seq;
  readonly partition: TopicPartition;
  readonly state: PartitionState;
  /** The reader of the present log; undefined if the topic has been deleted since. */
  readonly present: PartitionReader | undefined;
}

/** A batch that the log no longer has as it was. `recorded` is undefined if the history lacks it. */
type ChangedBatch = Required<Pick<ScannedBatch, 'isKept'>> & { readonly recorded: RecordedBatch | undefined };

const isNeverKept = () => false;

/**
 * Creates a reader of a log as it was at an earlier position. Every record that is still in the log is read from there. Those that
 * truncation, retention, compaction or deletion has removed since come from the history, and are marked with `isRemoved`.
 */
export function createPastReader(past: PastPartition): PartitionReader {
  const { history, at, partition, state, present } = past;
  const recorded = history.partitions.find(partition, at);
  /** The changed batches and the unrecorded ranges that scans have yielded, by base offset. */
  const changed = new Map<number, ChangedBatch>();
  const findCopy = ({ baseOffset }: TransactionalBatch) => changed.get(baseOffset)?.recorded?.copy;
  return {
    ...present,
    topic: partition.topic,
    logStartOffset: state.logStartOffset,
    isLive: true,
    scan: (offset, task) => ({
      isFromStart: offset <= (state.segments[0]?.baseOffset ?? state.logStartOffset),
      batches: scanBatches(past, offset, changed, task),
    }),
    listOpenTransactions: async () => state.openTransactions,
    async findOutcomes(batches, task) {
      const ended = batches.filter((batch) => !findCopy(batch) && !findStart(state.openTransactions, batch));
      const outcomes = ended.length === 0 ? [] : await present?.findOutcomes(ended, task);
      return batches.map((batch) => {
        const start = findStart(state.openTransactions, batch);
        if (start !== undefined) return { verdict: 'open', transactionFirstOffset: start.firstOffset };
        const copy = findCopy(batch);
        const status = copy && recorded?.getStatus(copy, at);
        const verdict = status === 'committed' || status === 'aborted' ? status : 'open';
        return outcomes?.[ended.indexOf(batch)] ?? { verdict };
      });
    },
    findUnindexedAborts: async () => [],
    async findOffsetByTimestamp(timestampMs, task) {
      const found = await present?.findOffsetByTimestamp(timestampMs, task);
      return found !== undefined && found.offset < state.logEndOffset ? found : undefined;
    },
    annotate(batch) {
      const change = changed.get(batch.baseOffset);
      // A marked batch without records would stand for an unknown range.
      if (change === undefined || change.recorded?.recordCount === 0) return;
      const kept = batch.records.filter(({ offset }) => change.isKept(offset));
      // Records that are added to one slice would shift the indexes of the next.
      const previews = change.recorded && !batch.slice ? toRecordViews(change.recorded) : [];
      const removed = previews.filter(({ offset }) => kept.every((record) => record.offset !== offset));
      batch.isRemoved = true;
      batch.records = [...kept, ...removed].sort((a, b) => a.offset - b.offset);
    },
  };
}

async function* scanBatches(
  { history, isCurrent, at, partition, state, present }: PastPartition,
  fromOffset: number,
  changed: Map<number, ChangedBatch>,
  task: YieldingTask,
): AsyncGenerator<ScannedBatch> {
  const log = new RecordedLog(history.partitions.find(partition, at), state, at, isCurrent);
  let next = Math.max(fromOffset, state.logStartOffset);

  function* scanRemoved(toOffset: number): Generator<ScannedBatch> {
    while (next < toOffset) {
      const found = log.findFrom(next);
      const known = found && found.baseOffset <= next ? found : undefined;
      const end = known ? known.lastOffset + 1 : Math.min(found?.baseOffset ?? toOffset, toOffset);
      // The offsets in a log snapshot's events can be too large to increment.
      if (end <= next) return;
      if (known?.copy) {
        changed.set(known.baseOffset, { recorded: known, isKept: isNeverKept });
        yield toScannedCopy(known.copy, known, log.findSegment(known.baseOffset) ?? NONE);
      } else if (!log.isOffsetGap(next) || !log.isOffsetGap(end - 1)) {
        changed.set(next, { recorded: undefined, isKept: isNeverKept });
        yield createUnknownRange(next, end - 1);
      }
      next = end;
    }
  }

  const storedEnd = log.findFirstLostOffset(next) ?? state.logEndOffset;
  if (present !== undefined && next < storedEnd) {
    for await (const stored of present.scan(fromOffset, task).batches) {
      const { head } = stored;
      if (head.baseOffset >= storedEnd || head.leaderEpoch > state.leaderEpoch) break;
      const batch = log.relocate(stored, present.logStartOffset);
      if (batch === undefined) continue;
      if (batch.isKept)
        changed.set(head.baseOffset, { recorded: log.find(head.baseOffset), isKept: batch.isKept });
      if (!isCurrent || next < Math.max(log.rewrittenEnd, present.logStartOffset))
        yield* scanRemoved(head.baseOffset);
      next = Math.max(next, head.lastOffset + 1);
      yield batch;
      if (next >= storedEnd) break;
    }
  }
  yield* scanRemoved(state.logEndOffset);
}

function toScannedCopy(
  { append }: Copy,
  { position, size, recordCount }: RecordedBatch,
  segment: number,
): ScannedBatch {
  const { marker: type, coordinatorEpoch } = append;
  const head = Object.assign(new MutableBatchHeader(), {
    position,
    size,
    baseOffset: append.baseOffset,
    lastOffset: append.lastOffset,
    count: recordCount,
    attributes: append.codec | (append.isTransactional ? TRANSACTIONAL : 0) | (type === '' ? 0 : CONTROL),
    leaderEpoch: append.leaderEpoch ?? NONE,
    producerId: append.producerId,
    producerEpoch: append.producerEpoch,
    baseSequence: append.baseSequence,
  });
  return {
    head,
    segment,
    marker: type === '' || recordCount === 0 ? undefined : { type, coordinatorEpoch },
    isKept: isNeverKept,
    load: async () => undefined,
  };
}

/** Returns a batch without records, which is shown as a gap. */
function createUnknownRange(baseOffset: number, lastOffset: number): ScannedBatch {
  const head = Object.assign(new MutableBatchHeader(), { position: NONE, baseOffset, lastOffset });
  return { head, segment: NONE, marker: undefined, isKept: isNeverKept, load: async () => undefined };
}

/** Returns the records whose previews were recorded. */
function toRecordViews({ baseOffset, copy, offsets }: RecordedBatch): RecordView[] {
  const baseSequence = copy?.append.baseSequence ?? NONE;
  const sent = (copy?.attempt?.sent.records ?? []).map(({ key, value }, index) => ({
    offset: baseOffset + index,
    timestampMs: NONE,
    key,
    value,
    keySize: NONE,
    valueSize: NONE,
    headers: [],
    isRemoved: true as const,
    sequence: baseSequence === NONE ? NONE : addSequence(baseSequence, index),
  }));
  // An export replaces the contents that it omits with null.
  return sent.filter(
    ({ offset, key, value }) => (key ?? value) !== null && (offsets?.includes(offset) ?? true),
  );
}
