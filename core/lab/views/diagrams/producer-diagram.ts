import {
  comparePartitions,
  isSamePartition,
  partitionName,
  type TopicPartition,
} from '#core/base/topic-partition.ts';
import type { Accumulator, ProducerBatch } from '#core/history/accumulator.ts';
import type { History } from '#core/history/history.ts';
import { isBy, PRESENT, type Seq, sliceBy } from '#core/history/timeline.ts';
import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
import type {
  AppendedRecordView,
  PartitionQueueView,
  ProducerBatchView,
  ProducerDiagramView,
} from '#core/lab-api/views/producer-diagram-views.ts';

const RECORDS_MAX = 5;
const PARTITIONS_MAX = 6;
/** The approximate number of sent batches that the drawn partitions share. Each partition has at least one. */
const SENT_BATCHES_MAX = 5;
const BATCHES_MAX = 100;
const NO_TOTALS = { reservedBytes: 0, appendedRecords: 0, waitingRecords: 0, sentRecords: 0 };

/**
 * Returns the diagram of the producer in `scope` that appended a record last, or null if there is none. At a lesson's position before
 * the first record, the diagram has that producer's limits and empty partitions.
 */
export function buildProducerDiagram(history: History, scope: DiagramScope): ProducerDiagramView | null {
  const { at = PRESENT } = scope;
  const appends = history.accumulators
    .list()
    .filter(({ instance }) => matchesScope(scope.clientIds, instance.clientId))
    .flatMap((accumulator) => accumulator.records.map((each) => ({ accumulator, ...each })))
    .filter(({ record }) => matchesScope(scope.topics, record.topic))
    .sort((a, b) => a.seq - b.seq);
  const anchor = sliceBy(appends, at).at(-1) ?? (scope.source === undefined ? undefined : appends[0]);
  const limits = anchor?.accumulator.totals.latest;
  if (anchor === undefined || limits === undefined) return null;

  const { accumulator } = anchor;
  const { ended } = accumulator;
  const views = toBatchViews(accumulator, at);
  const batches = [...views.values()];
  const records = sliceBy(accumulator.records, at).flatMap(({ seq, record, batch }) => {
    const view = views.get(batch);
    return view === undefined ? [] : { seq, record, batch: view };
  });
  const { topic, partitionCount, batch: anchorBatch } = anchor.record;
  const positionMs = at === PRESENT ? undefined : history.timeAt(at);
  const totals = accumulator.totals.at(at) ?? { ...limits, ...NO_TOTALS };
  const partitionCounts = new Map(
    [...records, anchor].map(({ record }) => [record.topic, record.partitionCount]),
  );
  const partitions = choosePartitions(records, partitionCounts);
  const drawn = batches.filter(
    (batch) => batch.state !== 'split' && partitions.some((each) => isSamePartition(each, batch)),
  );
  const sentMax = Math.max(1, Math.round(SENT_BATCHES_MAX / partitions.length));
  const batchCount = Math.max(isBy(anchor, at) ? anchorBatch : 0, batches.at(-1)?.batch ?? 0);
  return {
    topic,
    accumulator: totals,
    stoppedAtMs: (isBy(ended, at) ? ended?.atMs : positionMs) ?? null,
    records: records.slice(-RECORDS_MAX),
    queues: partitions.map((partition) => toQueue(partition, drawn, sentMax)),
    otherPartitions: [...partitionCounts.values()].reduce((sum, count) => sum + count, -partitions.length),
    // The totals are reported after the records that they count.
    otherRecords: Math.max(0, totals.appendedRecords - countRecords(drawn)),
    partitionCount,
    stickyRuns: listStickyRuns(records, topic, limits.batchSize).slice(-2),
    hasRestarted: history.processes.hasRestarted(totals.process, anchor.seq, at),
    batchCount,
    batches: batches.slice(-BATCHES_MAX).map((batch) => ({ ...batch, records: [] })),
    blockedSend: accumulator.blockedSend.at(at) ?? null,
    isPartial: batches.length < batchCount,
  };
}

function matchesScope(names: readonly string[], name: string): boolean {
  return names.length === 0 || names.includes(name);
}

function toBatchViews(accumulator: Accumulator, at: Seq): ReadonlyMap<ProducerBatch, ProducerBatchView> {
  const sendsByBatch = Map.groupBy(sliceBy(accumulator.sends, at), ({ batch }) => batch);
  const clockOffsetMs = accumulator.clockOffsetMs.at(at) ?? 0;
  const views = new Map<ProducerBatch, ProducerBatchView>();
  for (const batch of accumulator.batches) {
    const progress = batch.progress.at(at);
    if (progress === undefined) break;
    // A batch is reported just before its first record.
    if (progress.recordCount === 0) continue;
    const records = sliceBy(batch.records, at).map(({ record }) => record);
    const [first] = records;
    const sends = sendsByBatch.get(batch) ?? [];
    const completed = sends.findLast(({ report }) => isBy(report?.request?.completed, at));
    views.set(batch, {
      batch: batch.number,
      topic: batch.topic,
      partition: batch.partition,
      createdAtMs: first?.recordIndex === 0 ? first.monotonicMs + clockOffsetMs : batch.atMs,
      records,
      seq: (sends[0] ?? batch).seq,
      sendCount: sends.length,
      frame: completed?.report?.request?.frame ?? null,
      ...progress,
    });
  }
  return views;
}

function choosePartitions(
  records: ProducerDiagramView['records'],
  partitionCounts: ReadonlyMap<string, number>,
): TopicPartition[] {
  const used = records.map(({ record }) => record).reverse();
  const first = [...partitionCounts].flatMap(([topic, count]) =>
    Array.from({ length: Math.min(count, PARTITIONS_MAX) }, (_, partition) => ({ topic, partition })),
  );
  const byName = new Map([...used, ...first].map((each) => [partitionName(each), each]));
  return [...byName.values()].slice(0, PARTITIONS_MAX).sort(comparePartitions);
}

function toQueue(
  { topic, partition }: TopicPartition,
  batches: readonly ProducerBatchView[],
  sentMax: number,
): PartitionQueueView {
  const own = batches.filter((batch) => isSamePartition(batch, { topic, partition }));
  const waiting = own.filter(isWaiting);
  const sent = own.filter((batch) => !isWaiting(batch)).sort((a, b) => a.seq - b.seq);
  const earlier = sent.slice(0, -sentMax);
  return {
    topic,
    partition,
    waiting: waiting.at(-1) ?? null,
    queuedRecords: countRecords(waiting.slice(0, -1)),
    sent: sent.slice(-sentMax),
    earlier: {
      records: countRecords(earlier),
      unacknowledged: countRecords(earlier.filter(({ state }) => state !== 'acknowledged')),
    },
  };
}

function isWaiting({ state }: ProducerBatchView): boolean {
  return state === 'open' || state === 'closed' || state === 'lost';
}

function countRecords(batches: readonly ProducerBatchView[]): number {
  return batches.reduce((sum, { recordCount }) => sum + recordCount, 0);
}

/** Repeats the count of Kafka's `BuiltInPartitioner` (KIP-794), because a random choice of the same partition leaves no other trace. */
function listStickyRuns(
  records: ProducerDiagramView['records'],
  topic: string,
  batchSize: number,
): ProducerDiagramView['stickyRuns'] {
  let runs: { partition: number; bytes: number; lastBytes: number }[] = [];
  let isCounted = true;
  const latest = new Map<number, ProducerDiagramView['records'][number]>();
  let last: AppendedRecordView | undefined;
  for (const [index, each] of records.entries()) {
    const { partition, recordIndex, batchSizeBytes, rule, record: number } = each.record;
    const followsGap = number !== (records[index - 1]?.record.record ?? 0) + 1;
    if (followsGap) [runs, isCounted] = [[], false];
    // The partitioner counts each topic by itself.
    if (each.record.topic !== topic) continue;
    const [previous, before] = [last, latest.get(partition)];
    last = each.record;
    latest.set(partition, each);
    if (!followsGap && previous?.rule === rule && previous.partition !== partition && recordIndex === 0)
      isCounted ||= rule === 'stickyBytes';
    if (rule !== 'stickyBytes' || !isCounted) continue;
    const lastBytes = batchSizeBytes - (recordIndex > 0 ? (before?.record.batchSizeBytes ?? 0) : 0);
    const wasFilling = recordIndex > 0 || before?.batch.closed?.reason === 'noRoom';
    const run = runs.at(-1);
    if (run?.partition === partition && run.bytes < batchSize * (wasFilling ? 2 : 1))
      Object.assign(run, { bytes: run.bytes + lastBytes, lastBytes });
    else runs.push({ partition, bytes: lastBytes, lastBytes });
  }
  return runs;
}
