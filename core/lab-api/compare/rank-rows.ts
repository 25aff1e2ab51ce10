/** Decides which differences between the rows of a comparison are clear. */
import type { SummaryStats } from '../views/scenario-views.ts';
import type { CompareRow, CompareView } from './compare-contract.ts';

/**
 * The gap that two ranges need, as a factor. Disjoint ranges are not enough: that happens by chance once in 126 pairs, a table has
 * dozens of pairs, and one process can be a little faster than its twin in every round.
 */
const GAPS = {
  bytesOnDisk: 1.03,
  batches: 1.1,
  latencyMs: 1.1,
  recordsPerSecond: 1.1,
  fullestPartition: 1.1,
};
/** Smaller differences in latency come from the scheduler. */
const LATENCY_GAP_MS = 0.2;
/** The share of the pace that counts as keeping it. A round's time includes the wait for its last acknowledgement. */
const PACE_SHARE_MIN = 0.8;

/** A metric by which rows can clearly differ. */
export type RankedMetric = keyof typeof GAPS;
/** A row with its measurement of one metric. */
export type RankedRow = { readonly row: CompareRow; readonly stats: SummaryStats };

/** The rows of a comparison by one metric. */
export interface Ranking {
  readonly metric: RankedMetric;
  /** The rows that no other clearly beats, in the table's order. There is no clear difference between any two of them. */
  readonly leaders: readonly RankedRow[];
  readonly others: readonly RankedRow[];
  /** A leader that clearly beats all `others`. */
  readonly best: RankedRow;
  /** The one of `others` with the worst median; undefined if there is no clear difference. */
  readonly worst: RankedRow | undefined;
  /** The largest difference between two leaders that their ranges allow, in percent of the smaller value. */
  readonly missedPercent: number;
}

/** Ranks the rows that stored all records, by each metric that two of them have. The metric that the setting is about comes first. */
export function rankRows(view: Pick<CompareView, 'plan' | 'rows'>): readonly Ranking[] {
  const { plan, rows } = view;
  // At a pace that every row keeps, throughput only repeats it.
  const isPaced = plan.rate > 0 && listRowsBelowPace(view).length === 0;
  const metrics: readonly RankedMetric[] = plan.setting.startsWith('compression.')
    ? ['bytesOnDisk', 'latencyMs', 'recordsPerSecond']
    : plan.setting.startsWith('partitioner.')
      ? ['batches', 'fullestPartition', 'latencyMs', 'recordsPerSecond', 'bytesOnDisk']
      : ['latencyMs', 'recordsPerSecond', 'batches', 'bytesOnDisk'];
  return metrics.flatMap((metric) => {
    const ranked = rows.flatMap((row) =>
      row.failed === 0 && row[metric] ? { row, stats: row[metric] } : [],
    );
    return ranked.length < 2 || (metric === 'recordsPerSecond' && isPaced) ? [] : rank(metric, ranked);
  });
}

/** Returns the rows that stored all records, but more slowly than the plan asked for. */
export function listRowsBelowPace({ plan, rows }: Pick<CompareView, 'plan' | 'rows'>): readonly CompareRow[] {
  return rows.filter(
    ({ failed, recordsPerSecond }) =>
      failed === 0 && recordsPerSecond && recordsPerSecond.median < plan.rate * PACE_SHARE_MIN,
  );
}

function rank(metric: RankedMetric, ranked: readonly RankedRow[]): Ranking {
  const toCost = ({ stats }: RankedRow): SummaryStats =>
    metric === 'recordsPerSecond'
      ? { median: 1 / stats.median, min: 1 / stats.max, max: 1 / stats.min }
      : stats;
  const best = ranked.reduce((a, b) => (toCost(b).max < toCost(a).max ? b : a));
  const limit = toCost(best).max * GAPS[metric] + (metric === 'latencyMs' ? LATENCY_GAP_MS : 0);
  const others = ranked.filter((each) => toCost(each).min > limit);
  const [worst] = others.toSorted((a, b) => toCost(b).median - toCost(a).median);
  const leaders = ranked.filter((each) => !others.includes(each));
  const factors = leaders.flatMap((a) => leaders.map((b) => (a === b ? 1 : a.stats.max / b.stats.min)));
  return {
    metric,
    leaders,
    others,
    best,
    worst,
    missedPercent: Math.round((Math.max(...factors) - 1) * 100),
  };
}
