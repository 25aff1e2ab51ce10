/** Chooses the partition in which two results are shown. Whether the runs differ at all is decided by their steps. */
import {
  type ComparedResults,
  FINDINGS,
  type PartitionResult,
  type RunResult,
  type TopicResult,
} from '#core/lab-api/experiment/run-result.ts';
import { PRODUCERS_MAX } from '#core/lab-api/views/delivery-views.ts';

/** One topic in the original and in the new run. */
type Pair = readonly [TopicResult | undefined, TopicResult | undefined];

/** Returns both results, narrowed to the first partition that differs or else to the most telling one. */
export function compareResults(
  original: RunResult,
  repeated: RunResult,
  isDifferent: boolean,
): Pick<ComparedResults, 'runs' | 'otherCount'> {
  const names = new Set([...repeated.topics, ...original.topics].map(({ topic }) => topic));
  const candidates = [...names].map((name) => {
    const find = ({ topics }: RunResult) => topics.find(({ topic }) => topic === name);
    const pair: Pair = [find(original), find(repeated)];
    const isPlacedAlike = !pair.some((topic) => topic?.hasKeylessRecords);
    const differs =
      isDifferent && !isEqual(pair, (topic) => [topic.tally, topic.receivedCount, listCounts(topic)]);
    const differing = differs && isPlacedAlike ? listDiffering(pair) : [];
    const rank = [
      differs && !isEqual(pair, listCounts),
      differs,
      isDifferent && !isEqual(pair, ({ producers }) => producers.map(({ outcome }) => outcome)),
      pair.some((topic) => topic?.partitions.some(({ faultCount }) => faultCount > 0)),
      pair.some((topic) => topic?.partitions.length),
    ];
    const count = Math.max(differing.length, Number(differs));
    return { pair, isPlacedAlike, differing, count, rank: rank.map(Number).join('') };
  });
  const [chosen] = candidates.toSorted((a, b) => b.rank.localeCompare(a.rank));
  if (chosen === undefined) return { runs: [], otherCount: 0 };
  const { pair, isPlacedAlike, differing } = chosen;
  const shared = differing[0] ?? findMostTelling(pair.flatMap((topic) => topic?.partitions ?? []));
  const letters = rankProducers(pair);
  const runs = pair.map((topic) => {
    if (topic === undefined) return null;
    const number = (isPlacedAlike ? shared : findMostTelling(topic.partitions)) ?? shared ?? 0;
    const shown = topic.producers.filter(({ id }) => letters.includes(id));
    return {
      ...topic,
      // A row draws the last ones.
      producers: [...topic.producers.filter((each) => !shown.includes(each)), ...shown],
      partitions: [findPartition(topic, number)],
    };
  });
  return { runs, otherCount: Math.max(0, candidates.reduce((sum, { count }) => sum + count, 0) - 1) };
}

function isEqual(pair: Pair, read: (topic: TopicResult) => unknown): boolean {
  const [a, b] = pair.map((topic) => JSON.stringify(topic && read(topic)));
  return a === b;
}

function listCounts({ findings }: TopicResult): readonly number[] {
  return FINDINGS.map((finding) => findings[finding].count);
}

/** Returns the partitions that differ in the order of their first writes, beginning with those whose faults differ. */
function listDiffering(pair: Pair): readonly number[] {
  const numbers = new Set(pair.flatMap((topic) => topic?.partitions ?? []).map(({ partition }) => partition));
  const listBy = (field: keyof PartitionResult) =>
    [...numbers].filter((number) => !isEqual(pair, (topic) => findPartition(topic, number)[field]));
  return [...new Set([...listBy('faultCount'), ...listBy('tally'), ...listBy('receivedCount')])];
}

function findMostTelling(partitions: readonly PartitionResult[]): number | undefined {
  return partitions.toSorted((a, b) => b.faultCount - a.faultCount || b.recordCount - a.recordCount)[0]
    ?.partition;
}

function findPartition({ partitions }: TopicResult, partition: number): PartitionResult {
  const counts = { tally: '', recordCount: 0, faultCount: 0, receivedCount: 0 };
  const offsets = { startOffset: 0, fromOffset: 0, lastStableOffset: 0, endOffset: 0 };
  return (
    partitions.find((each) => each.partition === partition) ?? {
      partition,
      ...counts,
      ...offsets,
      batches: [],
    }
  );
}

/** Returns the letters of the producers to draw: those whose cards differ, then those that were fenced, then the latest. */
function rankProducers(pair: Pair): readonly string[] {
  const all = pair.flatMap((topic) => topic?.producers ?? []).toReversed();
  const differing = all.filter(
    ({ id }) =>
      !isEqual(pair, ({ producers }) =>
        producers.flatMap(({ epoch, ...card }) => (card.id === id ? card : [])),
      ),
  );
  const fenced = all.filter(({ outcome }) => outcome === 'fenced' || outcome === 'writeRejected');
  return [...new Set([...differing, ...fenced, ...all].map(({ id }) => id))].slice(0, PRODUCERS_MAX);
}
