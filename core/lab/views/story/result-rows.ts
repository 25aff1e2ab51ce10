/** Turns two stored results into the rows of the delivery diagram. */
import type { BatchView } from '#core/inspect/views/log-views.ts';
import {
  type ComparedResults,
  FINDINGS,
  type PartitionResult,
  type ResultBatch,
  type TopicResult,
} from '#core/lab-api/experiment/run-result.ts';
import {
  type DeliveryVerdict,
  type DeliveryView,
  PRODUCERS_MAX,
} from '#core/lab-api/views/delivery-views.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';

const TITLES = [
  { en: 'The original run', ko: '원래 실행' },
  { en: 'This run', ko: '이번 실행' },
];

/** Returns the original run's panel and the new run's. */
export function toResultPanels(results: ComparedResults) {
  return results.runs.map((run, index) => {
    const partition = run?.partitions[0];
    const result = { isOriginal: index === 0, otherCount: index === 0 ? 0 : results.otherCount };
    return {
      title: TITLES[index],
      view: run && partition ? { ...toView(run, partition), verdict: toVerdict(run, results), result } : null,
    };
  });
}

function toView(run: TopicResult, partition: PartitionResult): Omit<DeliveryView, 'verdict'> {
  const received = partition.batches
    .filter(({ verdict }) => verdict === 'plain' || verdict === 'committed')
    .flatMap(({ records }) => records.filter(({ offset }) => offset < partition.lastStableOffset));
  return {
    producers: run.producers.slice(-PRODUCERS_MAX),
    lane: toLane(run.topic, partition),
    received: run.isComplete ? received : null,
    omitted: {
      producers: Math.max(0, run.producers.length - PRODUCERS_MAX),
      partitions: run.partitionCount - 1,
      received: run.isComplete ? Math.max(0, partition.receivedCount - received.length) : 0,
    },
  };
}

/** Reports a run's own fault, or else the absence of the other run's. An absence is reported only if it is certain. */
function toVerdict(run: TopicResult, { runs, isDifferent }: ComparedResults): DeliveryVerdict | null {
  const varies = (count: (each: TopicResult) => number) =>
    isDifferent && runs.some((each) => each && count(each) !== count(run));
  const kinds = [...FINDINGS.filter((kind) => varies(({ findings }) => findings[kind].count)), ...FINDINGS];
  const findFault = (among: readonly (TopicResult | null)[]) =>
    kinds.find((kind) => among.some((each) => each?.findings[kind].count));
  const isAboutCount = run.receivedCount === 0 || varies(({ receivedCount }) => receivedCount);
  const kind = findFault([run]) ?? findFault(runs) ?? (isAboutCount ? undefined : 'repeated');
  const isLowerBound = !run.isComplete || (kind === 'repeated' && run.mayRepeat);
  if (kind && (run.findings[kind].count > 0 || !isLowerBound))
    return { kind, ...run.findings[kind], isLowerBound };
  return run.isComplete ? { kind: 'received', count: run.receivedCount, examples: [] } : null;
}

/** The lane begins and ends with the experiment's offsets. */
function toLane(topic: string, result: PartitionResult): LaneView {
  const { partition, startOffset, fromOffset, lastStableOffset, endOffset, batches } = result;
  const retried = batches.filter(({ retriedCount }) => retriedCount > 0);
  const late = batches.filter(({ isEndedLate, verdict }) => isEndedLate && verdict === 'marker-commit');
  const consumer = { position: lastStableOffset, delivered: [], deliveredCount: 0, countedFrom: null };
  return {
    ...{ topic, partition, isInternal: false, leaderEpoch: NONE, sizeBytes: NONE, segments: [] },
    ...{
      logStartOffset: startOffset,
      fromOffset,
      lastStableOffset,
      highWatermark: endOffset,
      logEndOffset: endOffset,
    },
    batches: batches.map((batch) => toBatchView(batch, fromOffset)),
    duplicates: Object.fromEntries(
      retried.map(({ baseOffset, retriedCount: count }) => [baseOffset, { confidence: 'certain', count }]),
    ),
    wrongCommits: late.map(({ baseOffset }) => baseOffset),
    openTransactions: [],
    rejectedWrites: [],
    consumers:
      lastStableOffset < endOffset
        ? [{ ...consumer, isolation: 'read_committed', blockingLso: lastStableOffset }]
        : [],
    namesMarkers: true,
  };
}

/** A result has no sizes, times or headers, like a batch that has left its log. */
function toBatchView(
  { writer, coordinatorEpoch, records, ...batch }: ResultBatch,
  fromOffset: number,
): BatchView {
  const { baseOffset, lastOffset, verdict } = batch;
  const type = verdict === 'marker-commit' ? 'COMMIT' : verdict === 'marker-abort' ? 'ABORT' : null;
  const from = Math.max(baseOffset, fromOffset);
  const unknown = { timestampMs: NONE, keySize: NONE, valueSize: NONE, sequence: NONE, headers: [] };
  return {
    ...batch,
    ...{ segment: NONE, position: NONE, size: NONE, codec: '', leaderEpoch: NONE, maxTimestampMs: NONE },
    isTransactional: verdict !== 'plain',
    marker: type && { type, coordinatorEpoch, cause: null },
    isRemoved: true,
    processId: writer,
    transactionalId: null,
    recordCount: lastOffset - baseOffset + 1,
    records: records.map((record) => ({ ...record, ...unknown })),
    slice: { from, to: lastOffset, index: from - baseOffset },
  };
}
