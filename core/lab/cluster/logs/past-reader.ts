import type { YieldingTask } from '#core/base/task.ts';
import type { Copy } from '#core/history/entities.ts';
import type { TimestampLookupResult } from '#core/inspect/pages/index-lookup.ts';
import type { PartitionReader, ScannedBatch } from '#core/inspect/pages/partition-reader.ts';
import { readScannedRecords } from '#core/inspect/pages/scanned-records.ts';
import { findStart, type TransactionalBatch } from '#core/inspect/pages/transaction-outcome.ts';
import { MutableBatchHeader } from '#core/inspect/scan/mutable-batch-header.ts';
import { GapList, NO_BATCH } from '#core/inspect/summary/offset-counter.ts';
import type { OffsetGapCause, OffsetGaps } from '#core/inspect/views/summary-views.ts';
import { CONTROL, TRANSACTIONAL } from '#core/protocol/records/batch-layout.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import { getMaxTimestamp, type PastPartition, type RecordedBatch, RecordedLog } from './recorded-log.ts';

/** A log at an earlier position, with the base offsets of the scanned batches that have changed since. */
type PastLog = PastPartition & { readonly log: RecordedLog; readonly changed: Set<number> };

const isNeverKept = () => false;

/**
 * Creates the reader of a log as it was at an earlier position. It inherits no method from the present reader: pages, searches, times
 * and offset gaps all come from one scan, which takes the remaining records from the log and the removed ones from the history.
 */
export function createPastReader(partition: PastPartition): PartitionReader {
  const { recorded, at, topic, state, present } = partition;
  const past: PastLog = { ...partition, log: new RecordedLog(partition), changed: new Set() };
  const findCopy = ({ baseOffset }: TransactionalBatch) =>
    past.changed.has(baseOffset) ? past.log.find(baseOffset)?.copy : undefined;
  return {
    topic,
    logStartOffset: state.logStartOffset,
    isLive: true,
    lookBehindOffsets: present?.lookBehindOffsets ?? Infinity,
    scan: (offset, task) => ({
      isFromStart: offset <= (state.segments[0]?.baseOffset ?? state.logStartOffset),
      batches: scanBatches(past, offset, task),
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
    findOffsetByTimestamp: (timestampMs, task) => findTimestamp(past, timestampMs, task),
    listGaps: (task) => listGaps(past, task),
  };
}

async function* scanBatches(
  { log, changed, isCurrent, state, present }: PastLog,
  fromOffset: number,
  task: YieldingTask,
): AsyncGenerator<ScannedBatch> {
  let next = Math.max(fromOffset, state.logStartOffset);

  function* scanRemoved(toOffset: number): Generator<ScannedBatch> {
    while (next < toOffset) {
      const found = log.findFrom(next);
      const known = found && found.baseOffset <= next ? found : undefined;
      const end = known ? known.lastOffset + 1 : Math.min(found?.baseOffset ?? toOffset, toOffset);
      // The offsets in a log snapshot's events can be too large to increment.
      if (end <= next) return;
      if (known?.copy) {
        changed.add(known.baseOffset);
        yield toScannedCopy(log, known.copy, known);
      } else if (!log.isOffsetGap(next) || !log.isOffsetGap(end - 1))
        yield createUnknownRange(log, next, end - 1);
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
      if (batch.isKept) changed.add(head.baseOffset);
      if (!isCurrent || next < Math.max(log.rewrittenEnd, present.logStartOffset))
        yield* scanRemoved(head.baseOffset);
      next = Math.max(next, head.lastOffset + 1);
      yield batch;
      if (next >= storedEnd) break;
    }
  }
  yield* scanRemoved(state.logEndOffset);
}

async function findTimestamp(
  past: PastLog,
  timestampMs: number,
  task: YieldingTask,
): Promise<TimestampLookupResult | undefined> {
  const { log, state, present, isCurrent } = past;
  const start = state.logStartOffset;
  const storedEnd = log.findFirstLostOffset(start) ?? state.logEndOffset;
  const stored = await present?.findOffsetByTimestamp(timestampMs, task);
  const remaining = stored && stored.offset < storedEnd ? stored : undefined;
  // The present log's time index saves the scan of a part that has not changed.
  const isIntact = isCurrent && Math.max(log.rewrittenEnd, present?.logStartOffset ?? Infinity) <= start;
  for await (const batch of scanBatches(past, isIntact ? (remaining?.offset ?? storedEnd) : start, task)) {
    const { head, isKept, restore } = batch;
    const { offsets = [], copy } = log.find(head.baseOffset) ?? {};
    const latestMs = batch.isKept ? copy?.append.maxTimestamp : head.maxTimestamp;
    if (head.isControl || (latestMs ?? Infinity) < timestampMs) continue;
    const kept = [...((await readScannedRecords(batch)) ?? [])].filter(
      ({ offset }) => offset >= start && (isKept?.(offset) ?? true),
    );
    const match = kept.find(({ timestamp }) => timestamp >= timestampMs);
    // The first offset that can have had a record which is now gone. `offsets` lists only the first records of a compacted batch.
    let offset = Math.max(start, head.baseOffset);
    for (const each of kept)
      if (each.offset === offset) offset = offsets.find((next) => next > offset) ?? offset + 1;
    if (!restore || offset > (match?.offset ?? head.lastOffset)) {
      if (match) return { offset: match.offset, timestampMs: match.timestamp };
    } else if (latestMs !== undefined && head.baseOffset === head.lastOffset)
      return { offset, timestampMs: latestMs };
    else {
      const unknown = { offset, removedBy: log.findRemovals(offset) };
      // If nothing is known about the time of these offsets, the first remaining record is the better guess.
      return { ...((latestMs === undefined && remaining) || { offset, timestampMs: NONE }), unknown };
    }
  }
  return undefined;
}

/** Lists the offsets that are known to have had no data record. */
async function listGaps(past: PastLog, task: YieldingTask): Promise<OffsetGaps> {
  const { log, state } = past;
  const list = new GapList();
  const add = (fromOffset: number, endOffset: number, cause: OffsetGapCause) => {
    if (fromOffset < endOffset) list.add({ fromOffset, toOffset: endOffset - 1, cause, ...NO_BATCH });
  };
  let next = state.logStartOffset;
  const skip = (fromOffset: number, lastOffset: number) => {
    if (next < fromOffset) for (const gap of log.explainGap(next, fromOffset)) add(...gap);
    next = Math.max(next, lastOffset + 1);
  };
  add(0, next, 'deleted');
  for await (const batch of scanBatches(past, next, task)) {
    const { baseOffset, lastOffset, count, isSparse } = batch.head;
    if (lastOffset < next || (count === 0 && !batch.restore)) continue;
    const records = isSparse && !batch.restore ? await readScannedRecords(batch) : undefined;
    const offsets = records
      ? Array.from(records, ({ offset }) => offset)
      : (log.find(baseOffset)?.offsets ?? []);
    for (const offset of offsets) skip(offset, offset);
    if (offsets.length < Math.max(1, count)) skip(baseOffset, lastOffset);
    if (batch.marker)
      add(baseOffset, next, batch.marker.type === 'COMMIT' ? 'commit-marker' : 'abort-marker');
  }
  skip(state.logEndOffset, state.logEndOffset);
  return { gaps: list.getSorted(), omittedCount: list.omittedCount };
}

function toScannedCopy(log: RecordedLog, { append }: Copy, batch: RecordedBatch): ScannedBatch {
  const { marker: type, coordinatorEpoch } = append;
  const { position, size, recordCount } = batch;
  const head = Object.assign(new MutableBatchHeader(), {
    position,
    size,
    baseOffset: append.baseOffset,
    lastOffset: append.lastOffset,
    count: recordCount,
    maxTimestamp: getMaxTimestamp(batch),
    attributes: append.codec | (append.isTransactional ? TRANSACTIONAL : 0) | (type === '' ? 0 : CONTROL),
    leaderEpoch: append.leaderEpoch ?? NONE,
    producerId: append.producerId,
    producerEpoch: append.producerEpoch,
    baseSequence: append.baseSequence,
  });
  return {
    head,
    segment: log.findSegment(head.baseOffset) ?? NONE,
    marker: type === '' || recordCount === 0 ? undefined : { type, coordinatorEpoch },
    isKept: isNeverKept,
    restore: recordCount === 0 ? undefined : log.createRestore(head, isNeverKept),
    load: async () => undefined,
  };
}

/** Returns a batch without records, which is shown as a gap. */
function createUnknownRange(log: RecordedLog, baseOffset: number, lastOffset: number): ScannedBatch {
  const head = Object.assign(new MutableBatchHeader(), { position: NONE, baseOffset, lastOffset });
  const restore = log.createRestore(head, isNeverKept);
  return {
    head,
    segment: NONE,
    marker: undefined,
    isKept: isNeverKept,
    restore,
    load: async () => undefined,
  };
}
