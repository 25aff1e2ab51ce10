import type { YieldingTask } from '#core/base/task.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { PartitionState } from '#core/events/cluster-fields.ts';
import type { Copy } from '#core/history/entities.ts';
import type { History } from '#core/history/history.ts';
import { PRESENT, type Seq } from '#core/history/timeline.ts';
import type { PartitionReader, ScannedBatch } from '#core/inspect/pages/partition-reader.ts';
import { findStart, type TransactionalBatch } from '#core/inspect/pages/transaction-outcome.ts';
import { MutableBatchHeader } from '#core/inspect/scan/mutable-batch-header.ts';
import type { RecordView } from '#core/inspect/views/record-views.ts';
import { CONTROL, TRANSACTIONAL } from '#core/protocol/records/batch-layout.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import { addSequence } from '#core/protocol/records/sequence.ts';

/** A partition at an earlier position. */
interface PastPartition {
  readonly history: History;
  readonly at: Seq;
  readonly partition: TopicPartition;
  readonly state: PartitionState;
  /** The reader of the present log; undefined if the topic has been deleted since. */
  readonly present: PartitionReader | undefined;
}

/**
 * Creates a reader of a log as it was at an earlier position. It reads the present log as far as that is unchanged. Batches that
 * truncation, retention, compaction or deletion has removed since come from the history, and are marked with `isRemoved`.
 */
export function createPastReader(past: PastPartition): PartitionReader {
  const { history, at, partition, state, present } = past;
  const recorded = history.partitions.find(partition, at);
  /** The removed batches that scans have yielded, by base offset. Null stands for a range that was not recorded. */
  const removed = new Map<number, Copy | null>();
  const isStored = ({ baseOffset }: TransactionalBatch): boolean => !removed.has(baseOffset);
  return {
    ...present,
    topic: partition.topic,
    logStartOffset: state.logStartOffset,
    isLive: true,
    scan: (offset, task) => ({
      isFromStart: offset <= (state.segments[0]?.baseOffset ?? state.logStartOffset),
      batches: scanBatches(past, offset, removed, task),
    }),
    listOpenTransactions: async () => state.openTransactions,
    async findOutcomes(batches, task) {
      const ended = batches.filter((batch) => isStored(batch) && !findStart(state.openTransactions, batch));
      const outcomes = ended.length === 0 ? [] : await present?.findOutcomes(ended, task);
      return batches.map((batch) => {
        const start = findStart(state.openTransactions, batch);
        if (start !== undefined) return { verdict: 'open', transactionFirstOffset: start.firstOffset };
        const copy = removed.get(batch.baseOffset);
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
      const copy = removed.get(batch.baseOffset);
      if (copy === undefined) return;
      batch.isRemoved = true;
      batch.records = copy === null ? [] : toRecordViews(copy);
    },
  };
}

async function* scanBatches(
  { history, at, partition, state, present }: PastPartition,
  fromOffset: number,
  removed: Map<number, Copy | null>,
  task: YieldingTask,
): AsyncGenerator<ScannedBatch> {
  const recorded = history.partitions.find(partition, at);
  const compaction = history.cluster.findCompaction(partition, at);
  const isCompactedSince = history.cluster.findCompaction(partition, PRESENT) !== compaction;
  let next = Math.max(fromOffset, state.logStartOffset);
  // A copy that had been compacted at the position may have lacked any of its records.
  const firstIntact = Math.max(next, compaction?.endOffset ?? 0);
  const copies = recorded?.read(at).filter(({ append }) => append.lastOffset >= firstIntact) ?? [];
  const firstLost = copies.find((copy) => !recorded?.isOnLeader(copy, PRESENT))?.append.baseOffset;
  let nextCopy = 0;

  function* scanRemoved(toOffset: number): Generator<ScannedBatch> {
    while (next < toOffset) {
      while ((copies[nextCopy]?.append.lastOffset ?? next) < next) nextCopy++;
      const copy = copies[nextCopy];
      const gapEnd = Math.min(copy?.append.baseOffset ?? toOffset, toOffset);
      const known = gapEnd <= next ? copy : undefined;
      const batch = known ? toScannedCopy(known.append) : createUnknownRange(next, gapEnd - 1);
      // The offsets in a log snapshot's events can be too large to increment.
      if (batch.head.lastOffset + 1 <= next) return;
      removed.set(batch.head.baseOffset, known ?? null);
      next = batch.head.lastOffset + 1;
      yield batch;
    }
  }

  const storedEnd = firstLost ?? state.logEndOffset;
  if (present !== undefined && next < storedEnd) {
    for await (const batch of present.scan(fromOffset, task).batches) {
      const { head } = batch;
      if (head.baseOffset >= storedEnd || head.leaderEpoch > state.leaderEpoch) break;
      if (isCompactedSince && head.isSparse) continue;
      if (isCompactedSince || next < present.logStartOffset) yield* scanRemoved(head.baseOffset);
      next = Math.max(next, head.lastOffset + 1);
      yield batch;
      if (next >= storedEnd) break;
    }
  }
  yield* scanRemoved(state.logEndOffset);
}

function toScannedCopy(append: Copy['append']): ScannedBatch {
  const { segment, marker: type, coordinatorEpoch } = append;
  const head = Object.assign(new MutableBatchHeader(), {
    position: append.position,
    size: append.size,
    baseOffset: append.baseOffset,
    lastOffset: append.lastOffset,
    count: append.recordCount,
    attributes: append.codec | (append.isTransactional ? TRANSACTIONAL : 0) | (type === '' ? 0 : CONTROL),
    leaderEpoch: append.leaderEpoch ?? NONE,
    producerId: append.producerId,
    producerEpoch: append.producerEpoch,
    baseSequence: append.baseSequence,
  });
  return {
    head,
    segment,
    marker: type === '' ? undefined : { type, coordinatorEpoch },
    load: async () => undefined,
  };
}

/** Returns a batch without records, which is shown as a gap. */
function createUnknownRange(baseOffset: number, lastOffset: number): ScannedBatch {
  const head = Object.assign(new MutableBatchHeader(), { position: NONE, baseOffset, lastOffset });
  return { head, segment: NONE, marker: undefined, load: async () => undefined };
}

/** Returns the records whose previews were recorded. */
function toRecordViews({ append: { baseOffset, baseSequence }, attempt }: Copy): RecordView[] {
  return (attempt?.sent.records ?? []).map(({ key, value }, index) => ({
    offset: baseOffset + index,
    timestampMs: NONE,
    key,
    value,
    keySize: NONE,
    valueSize: NONE,
    headers: [],
    sequence: baseSequence === NONE ? NONE : addSequence(baseSequence, index),
  }));
}
