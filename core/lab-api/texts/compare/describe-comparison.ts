/** Turns a comparison into the sentences and the table that the window, the command line and the exports show. */
import { formatMessage } from '#core/base/format-message.ts';
import {
  COMPARE_PRESETS,
  type CompareRow,
  type CompareView,
  DEFAULT_VALUE,
  TIMED_MIN,
} from '../../compare/compare-contract.ts';
import { listRowsBelowPace, type RankedRow, type Ranking, rankRows } from '../../compare/rank-rows.ts';
import type { ScenarioLanguage } from '../../views/scenario-text.ts';
import { COMPARE_TEXT, type CompareTextKey } from './compare-text.ts';

/** The table's measured columns, in order. */
export const COMPARE_METRICS = [
  'bytesOnDisk',
  'ratio',
  'batches',
  'recordsPerBatch',
  'requests',
  'latencyMs',
  'recordsPerSecond',
] as const;
type ColumnId = (typeof COMPARE_METRICS)[number] | 'fullestPartition' | 'failed';

/** The factor between two rounds above which a count's median alone would mislead. */
const COUNT_SPREAD = 1.2;
/** The most partitions whose records a cell lists one by one. */
const LISTED_PARTITIONS_MAX = 8;
/** A difference that could have been missed is stated from this size on. */
const MISSED_PERCENT_MIN = 5;

/** One measurement in the table. */
export interface CompareCell {
  /** The median, or null for an empty cell. */
  readonly value: number | null;
  readonly text: string;
  /** The range of a time, such as `3.6–4.9`, or of a count that varied, or the records in each partition; otherwise empty. */
  readonly range: string;
}

/** A comparison in one language. All of it is plain text, and may contain the user's. */
export interface ComparisonText {
  readonly headline: string;
  /** The sentences between the headline and the table. */
  readonly findings: readonly string[];
  /** The heading of the rows' labels. */
  readonly setting: string;
  /** Has `fullestPartition` only for a partitioner setting, and `failed` only if a record failed. */
  readonly columns: readonly { readonly id: ColumnId; readonly title: string }[];
  /** Labels are unique, and there is one cell for each column. */
  readonly rows: readonly { readonly label: string; readonly cells: readonly CompareCell[] }[];
  /** The paragraphs below the table: the workload, and the limits of the measurement. */
  readonly notes: readonly string[];
}

interface Writer {
  readonly view: CompareView;
  readonly say: (key: CompareTextKey, params?: Parameters<typeof formatMessage>[1]) => string;
  readonly join: (items: readonly string[], type?: Intl.ListFormatType) => string;
  /** Names rows in a sentence. */
  readonly name: (...rows: readonly { readonly row: CompareRow }[]) => string;
}

/** Returns the conclusion, the table and the notes of a comparison. */
export function describeComparison(view: CompareView, language: ScenarioLanguage): ComparisonText {
  const { plan, rows } = view;
  const say: Writer['say'] = (key, params) => formatMessage(COMPARE_TEXT[language][key], params);
  const join: Writer['join'] = (items, type = 'conjunction') =>
    language === 'ko' ? items.join(', ') : new Intl.ListFormat('en-GB', { type }).format(items);
  const label = (row: CompareRow): string => {
    const equal = rows.filter(({ value }) => value === row.value);
    const isDefaultPartitioner = plan.setting === 'partitioner.class' && row.value === DEFAULT_VALUE;
    const value = isDefaultPartitioner ? say('defaultPartitioner', { keys: classifyKeys(view) }) : row.value;
    return equal.length > 1 ? `${value} #${equal.indexOf(row) + 1}` : value;
  };
  // The name of a codec or a partitioner identifies its setting, but `0` or `true` does not.
  const prefix = ['compression.type', 'partitioner.class'].includes(plan.setting) ? '' : `${plan.setting}=`;
  const name: Writer['name'] = (...named) => join(named.map(({ row }) => prefix + label(row)));
  const writer = { view, say, join, name };
  const [headline = '', ...findings] = conclude(writer);
  const optional = (['fullestPartition', 'failed'] as const).filter((id) => rows.some((row) => row[id]));
  const ids = [...COMPARE_METRICS, ...optional];
  return {
    headline,
    findings,
    setting: plan.setting,
    columns: ids.map((id) => ({ id, title: say(`column.${id}`) })),
    rows: rows.map((row) => ({ label: label(row), cells: ids.map((id) => toCell(row, id)) })),
    notes: [describeWorkload(writer), describeLimits(writer)],
  };
}

/** Returns how many of the records the default partitioner places by their key. */
function classifyKeys({ workload, config }: CompareView): 'none' | 'some' | 'all' {
  if (workload.keyed === 0 || config['partitioner.ignore.keys']?.toLowerCase() === 'true') return 'none';
  return workload.keyed < workload.records ? 'some' : 'all';
}

function formatFigure(metric: ColumnId, value: number): string {
  const isSmall = metric === 'latencyMs' ? value < 100 : metric === 'recordsPerBatch' && value < 10;
  const digits = metric === 'ratio' || (metric === 'latencyMs' && value < 1) ? 2 : Number(isSmall);
  return value.toLocaleString('en-US', { minimumFractionDigits: digits, maximumFractionDigits: digits });
}

function toCell(row: CompareRow, id: ColumnId): CompareCell {
  if (id === 'failed') return { value: row.failed, text: formatFigure(id, row.failed), range: '' };
  const stats = row[id];
  if (stats === null) return { value: null, text: '', range: '' };
  if (id === 'fullestPartition') {
    const counts = row.recordsByPartition ?? [];
    const ends = new Set([Math.min(...counts), Math.max(...counts)].map((count) => formatFigure(id, count)));
    const range = counts.length <= LISTED_PARTITIONS_MAX ? counts.join(' / ') : '';
    return { value: Math.max(...counts), text: [...ends].join('–'), range };
  }
  const isTime = id === 'latencyMs' || id === 'recordsPerSecond';
  const hasVaried = (id === 'batches' || id === 'requests') && stats.max > stats.min * COUNT_SPREAD;
  const range = isTime || hasVaried ? `${formatFigure(id, stats.min)}–${formatFigure(id, stats.max)}` : '';
  return { value: stats.median, text: formatFigure(id, stats.median), range };
}

/** Returns the sentences above the table, the most important first. */
function conclude(writer: Writer): readonly string[] {
  const { view, say, join, name } = writer;
  const { rows, workload } = view;
  const failures = rows.flatMap((row) => {
    const params = { name: name({ row }), records: workload.records, failed: row.failed };
    const cause = { errors: row.errors.join(', ') || 'none', isWarmUp: String(row.hasFailedOnlyInWarmUp) };
    if (row.failed > 0) return say('failed', { ...params, ...cause });
    return row.records.max > workload.records ? say('duplicated', params) : [];
  });
  const stored = rows.filter(({ failed }) => failed === 0);
  const unfilled = stored.filter(({ ratio }) => ratio === null).map((row) => ({ row }));
  const untimed = stored.some(({ latencyMs }) => latencyMs === null) ? [describeUntimed(writer)] : [];
  const slow = listRowsBelowPace(view).map((row) => ({ row }));
  const belowPace = slow.length > 0 ? [say('belowPace', { names: name(...slow), rate: view.plan.rate })] : [];
  // The sizes of a few records say nothing about those of full batches, so they get no verdict.
  if (unfilled.length > 0 && unfilled.length === stored.length)
    return [...failures, say('unfilled'), ...belowPace, ...untimed, ...advise(writer, [])];
  const rankings = rankRows(view);
  const same = rankings.filter(({ worst }) => !worst);
  const tied = rankings.filter(({ worst, leaders }) => worst && leaders.length > 1);
  const missed = rankings
    .filter(({ missedPercent }) => missedPercent >= MISSED_PERCENT_MIN)
    .map(({ metric, missedPercent }) =>
      say('percentIn', { percent: missedPercent, metric: say('metric', { metric }) }),
    );
  const listMetrics = (group: readonly Ranking[]) =>
    join(
      group.map(({ metric }) => say('metric', { metric })),
      'disjunction',
    );
  return [
    ...failures,
    ...rankings.flatMap((ranking) => describeRanking(writer, ranking)),
    ...[...Map.groupBy(tied, ({ leaders }) => name(...leaders))].map(([names, group]) =>
      say('tied', { names, metrics: listMetrics(group) }),
    ),
    ...(same.length > 0 ? [say('same', { metrics: listMetrics(same) })] : []),
    ...(missed.length > 0 ? [say('missed', { differences: join(missed, 'disjunction') })] : []),
    ...advise(writer, rankings),
    ...(rankings.length === 0 ? [say('nothingToCompare')] : []),
    ...(unfilled.length > 0 ? [say('unfilledWith', { names: name(...unfilled) })] : []),
    ...belowPace,
    ...untimed,
  ];
}

/** Returns the highest rate at which a workload is timed, or undefined if it has too few records for any. */
function findTimedRateMax({ workload: { records } }: CompareView): number | undefined {
  return records < TIMED_MIN.pacedRecords ? undefined : Math.floor(records / TIMED_MIN.pacedSeconds);
}

function describeUntimed({ view, say }: Writer): string {
  return say('untimed', { rate: findTimedRateMax(view) ?? 0, records: TIMED_MIN.pacedRecords });
}

/** Returns what the user must know about keys, and what to change if the workload hides the setting's effect. */
function advise({ view, say }: Writer, rankings: readonly Ranking[]): readonly string[] {
  const { plan, workload } = view;
  const rate = Math.min(COMPARE_PRESETS.get(plan.setting)?.rate ?? 0, findTimedRateMax(view) ?? 0);
  const isBatchingClear = rankings.some(({ metric, worst }) => metric === 'batches' && worst);
  const applies = {
    ignoresKeys:
      workload.keyed > 0 &&
      listValues(view, 'partitioner.class').some((name) => name?.endsWith('RoundRobinPartitioner')),
    removeKeys: plan.setting === 'partitioner.class' && classifyKeys(view) === 'all',
    setRate: plan.rate === 0 && rate > 0,
    removeRate: plan.rate > 0 && plan.setting === 'batch.size' && !isBatchingClear,
  };
  return listApplicable(applies).map((key) => say(key, { setting: plan.setting, rate }));
}

function listValues({ plan, config }: CompareView, key: string): readonly (string | undefined)[] {
  return plan.setting === key ? plan.values : [config[key]];
}

function listApplicable(applies: { readonly [Key in CompareTextKey]?: boolean }): readonly CompareTextKey[] {
  return Object.entries(applies).flatMap(([key, isTrue]) => (isTrue ? (key as CompareTextKey) : []));
}

function describeRanking({ view, say, name }: Writer, ranking: Ranking): readonly string[] {
  const { metric, leaders, others, best, worst } = ranking;
  if (worst === undefined) return [];
  const percents = leaders.map(({ row }) => Math.round(100 / (row.ratio?.median ?? 1)));
  const [low, high] = [Math.min(...percents), Math.max(...percents)];
  if (metric === 'bytesOnDisk' && view.plan.setting.startsWith('compression.') && high < 100) {
    const percent = low === high ? String(low || '< 1') : `${low}–${high}`;
    return [say('compressed', { names: name(...leaders), count: leaders.length, percent })];
  }
  const figure = ({ stats }: RankedRow) =>
    say('figure', { metric, figure: formatFigure(metric, stats.median) });
  const params = { metric, name: name(best) };
  if (leaders.length === 1)
    return [say('best', { ...params, figure: figure(best), worst: name(worst), worstFigure: figure(worst) })];
  return [say('worse', { ...params, names: name(...others) })];
}

function describeWorkload({ view, say, join }: Writer): string {
  const { plan, workload, producer, ignoredKeys, rows } = view;
  const { kind, fileName, listed, bytes } = workload;
  const isWhole = kind === 'pattern' || workload.records === listed;
  const count = say(isWhole ? 'list' : 'listStart', { records: workload.records, listed });
  const ofFile = fileName === null ? count : say('file', { records: count, fileName });
  const records = kind === 'pattern' ? say('pattern', { records: count }) : ofFile;
  const config = Object.entries(view.config)
    .map((pair) => pair.join('='))
    .join(', ');
  const { partitions, rate } = plan;
  const isPaceKept = rows.some((row) => row.recordsPerSecond) && listRowsBelowPace(view).length === 0;
  const pace = rate === 0 ? 'none' : isPaceKept ? 'kept' : 'limit';
  return [
    say('workload', { records, bytes, partitions, pace, rate, rounds: view.rounds, replicas: view.replicas }),
    producer === null
      ? say('config', { config })
      : say('producerConfig', {
          config,
          label: producer.label,
          isTransactional: String(producer.isTransactional),
        }),
    ...(ignoredKeys.length > 0 ? [say('ignored', { keys: join(ignoredKeys) })] : []),
    ...(workload.hasDestinations ? [say('destinations')] : []),
    ...new Set(rows.flatMap(({ configNotes }) => configNotes)),
  ].join(' ');
}

function describeLimits({ view, say, name }: Writer): string {
  const { plan, workload, rows } = view;
  const isCompressed = listValues(view, 'compression.type').some((codec) => codec !== 'none');
  const isTimed = rows.some(({ latencyMs }) => latencyMs !== null);
  const hasSpread = rows.some(({ recordsByPartition }) => recordsByPartition !== null);
  const single = rows.filter((row) => row.hasSingleBatches && row.ratio !== null).map((row) => ({ row }));
  return listApplicable({
    alike: isCompressed && workload.kind === 'pattern',
    runningProducer: isCompressed && rows.some(({ ratio }) => ratio !== null),
    singleBatches: single.length > 0,
    spread: hasSpread,
    // Keys keep their partitions, so their skew stays.
    evensOut: hasSpread && classifyKeys(view) === 'none',
    acks: isTimed && listValues(view, 'acks').includes('0'),
    queued: isTimed && plan.rate === 0,
    times: true,
  })
    .map((key) => say(key, { names: name(...single) }))
    .join(' ');
}
