import { measureBatching } from '#core/lab/runs/benchmarks/batching.ts';
import type { BatchingCell } from '#core/lab/runs/benchmarks/benchmark-results.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { addMetricChart, checkBenchmarkRuns } from '../../benchmark-helpers.ts';
import { text } from './text.ts';

const SMALL_BATCH_SIZE = 1_024;
const LARGE_BATCH_SIZE = 65_536;
const LINGER_MS = 50;
/** Low enough that even a busy machine acknowledges each record before the next is sent. */
const RECORDS_PER_SECOND = 200;
const GRID = {
  batchSizes: [SMALL_BATCH_SIZE, LARGE_BATCH_SIZE],
  lingersMs: [0, LINGER_MS],
  rounds: 1,
  count: 6_000,
  durationMs: 600,
  ratePerSecond: RECORDS_PER_SECOND,
};
/** The number of 100-byte records that fit in a 1,024-byte batch. */
const SMALL_BATCH_RECORDS_MAX = 8;
/**
 * A lower bound on the records per large batch. A full one holds hundreds, which leaves margin for a partial last
 * batch.
 */
const LARGE_BATCH_RECORDS_MIN = 100;

/**
 * Claim C15: large batches favour throughput and small ones favour latency.
 */
export const batchingGrid: Scenario = {
  id: 'batching-grid',
  chapter: 'batching',
  claims: ['C15'],
  variants: [KAFKA_4_TV2],
  steps: ['grid', 'compare'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const cells = await context.step('grid', async () => {
    const result = await context.measure(measureBatching, GRID);
    addMetricChart(context, listVariants(result, 'throughput'), 'recordsPerSecond');
    return result;
  });
  await context.step('compare', () => compare(context, cells));
}

/** Returns one measurement of each cell, labelled with its batch.size and linger.ms. */
function listVariants(cells: readonly BatchingCell[], measurement: 'throughput' | 'latency') {
  return cells.map((cell) => ({
    ...cell[measurement],
    id: `${cell.batchSize / 1024} KiB, ${cell.lingerMs} ms`,
  }));
}

function compare(context: ScenarioContext, cells: readonly BatchingCell[]): void {
  checkBenchmarkRuns(
    context,
    cells.flatMap(({ throughput, latency }) => [throughput, latency]),
    GRID.rounds,
  );
  const findCell = (batchSize: number, lingerMs: number): BatchingCell | undefined =>
    cells.find((candidate) => candidate.batchSize === batchSize && candidate.lingerMs === lingerMs);
  const throughputSummaries = [findCell(SMALL_BATCH_SIZE, 0), findCell(LARGE_BATCH_SIZE, LINGER_MS)].map(
    (entry) => entry?.throughput.summary,
  );
  const [smallBatchRecords = Number.NaN, largeBatchRecords = Number.NaN] = throughputSummaries.map(
    (entry) => entry?.recordsPerBatch.median,
  );
  context.check('records', {
    expected: `≤ ${SMALL_BATCH_RECORDS_MAX}, ≥ ${LARGE_BATCH_RECORDS_MIN}`,
    observed: `${smallBatchRecords.toFixed(1)}, ${largeBatchRecords.toFixed(1)}`,
    ok: smallBatchRecords <= SMALL_BATCH_RECORDS_MAX && largeBatchRecords >= LARGE_BATCH_RECORDS_MIN,
  });
  const [smallBatchRate = Number.NaN, largeBatchRate = Number.NaN] = throughputSummaries.map(
    (entry) => entry?.recordsPerSecond.median,
  );
  context.observe('throughput', {
    expected: `> ${Math.round(smallBatchRate)}/s`,
    observed: `${Math.round(largeBatchRate)}/s ${largeBatchRate > smallBatchRate ? '>' : '≤'} ${Math.round(smallBatchRate)}/s`,
    isInRange: largeBatchRate > smallBatchRate,
    supportsClaim: largeBatchRate > smallBatchRate,
  });
  const [noLingerP50Ms, lingerP50Ms] = [0, LINGER_MS].map(
    (lingerMs) => findCell(LARGE_BATCH_SIZE, lingerMs)?.latency.summary.p50Ms.median ?? Number.NaN,
  ) as [number, number];
  // At this rate a batch never fills, so the median record waits for about half of linger.ms.
  context.observe('latency', {
    expected: `≥ ${LINGER_MS / 4} ms`,
    observed: `${lingerP50Ms.toFixed(1)} ms`,
    isInRange: lingerP50Ms >= LINGER_MS / 4,
  });
  context.observe('atOnce', {
    expected: `< ${lingerP50Ms.toFixed(1)} ms`,
    observed: `${noLingerP50Ms.toFixed(1)} ms`,
    isInRange: noLingerP50Ms < lingerP50Ms,
    supportsClaim: noLingerP50Ms < lingerP50Ms,
  });
  addMetricChart(context, listVariants(cells, 'latency'), 'p50Ms');
  context.observe('p99', { observed: cells.map(formatCell).join('; ') });
  context.setConclusion('C15', {
    kind: 'measured',
    value: `${Math.round(smallBatchRate)}/s → ${Math.round(largeBatchRate)}/s, p50 ${noLingerP50Ms.toFixed(1)} → ${lingerP50Ms.toFixed(1)} ms`,
  });
}

/** Formats a grid cell's 99th percentile latency, such as `batch.size=1024 linger.ms=0: 3.1 ms`. */
function formatCell({ batchSize, lingerMs, latency }: BatchingCell): string {
  return `batch.size=${batchSize} linger.ms=${lingerMs}: ${latency.summary.p99Ms.median.toFixed(1)} ms`;
}
