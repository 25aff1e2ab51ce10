/** Turns a comparison into the sentences and the table that the window, the command line and the exports show. */
import { formatMessage } from '#core/base/format-message.ts';
import { groupBy } from '#core/base/group-by.ts';
import type { ScenarioLanguage } from '../views/scenario-text.ts';
import { COMPARE_ROUNDS, type CompareRow, type CompareView } from './compare-contract.ts';
import { COMPARE_TEXT, type CompareTextKey } from './compare-text.ts';
import { listRowsBelowPace, type RankedRow, type Ranking, rankRows } from './rank-rows.ts';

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
export type CompareMetric = (typeof COMPARE_METRICS)[number];

/** The factor between two rounds above which a count's median alone would mislead. */
const COUNT_SPREAD = 1.2;

/** One measurement in the table. */
export interface CompareCell {
  /** The median, or null for an empty cell. */
  readonly value: number | null;
  readonly text: string;
  /** The range of a time, such as `3.6–4.9`, or of a count that varied; otherwise empty. */
  readonly range: string;
}

/** A comparison in one language. All of it is plain text, and may contain the user's. */
export interface ComparisonText {
  readonly headline: string;
  /** The sentences between the headline and the table. */
  readonly findings: readonly string[];
  /** The heading of the rows' labels. */
  readonly setting: string;
  /** Has `failed` only if a record failed. */
  readonly columns: readonly { readonly id: CompareMetric | 'failed'; readonly title: string }[];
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
    return equal.length > 1 ? `${row.value} #${equal.indexOf(row) + 1}` : row.value;
  };
  // A codec's name says what it is, but `0` or `true` does not.
  const prefix = plan.setting === 'compression.type' ? '' : `${plan.setting}=`;
  const name: Writer['name'] = (...named) => join(named.map(({ row }) => prefix + label(row)));
  const writer = { view, say, join, name };
  const [headline = '', ...findings] = conclude(writer);
  const ids = [...COMPARE_METRICS, ...(rows.some(({ failed }) => failed > 0) ? (['failed'] as const) : [])];
  return {
    headline,
    findings,
    setting: plan.setting,
    columns: ids.map((id) => ({ id, title: say(`column.${id}`) })),
    rows: rows.map((row) => ({ label: label(row), cells: ids.map((id) => toCell(row, id)) })),
    notes: [describeWorkload(writer), describeLimits(writer)],
  };
}

function formatFigure(metric: CompareMetric | 'failed', value: number): string {
  const isSmall = metric === 'latencyMs' ? value < 100 : metric === 'recordsPerBatch' && value < 10;
  const digits = metric === 'ratio' || (metric === 'latencyMs' && value < 1) ? 2 : Number(isSmall);
  return value.toLocaleString('en-US', { minimumFractionDigits: digits, maximumFractionDigits: digits });
}

function toCell(row: CompareRow, id: CompareMetric | 'failed'): CompareCell {
  if (id === 'failed') return { value: row.failed, text: formatFigure(id, row.failed), range: '' };
  const stats = row[id];
  if (stats === null) return { value: null, text: '', range: '' };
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
    if (row.failed > 0) return say('failed', { ...params, errors: row.errors.join(', ') || 'none' });
    return row.records.max > workload.records ? say('duplicated', params) : [];
  });
  const stored = rows.filter(({ failed }) => failed === 0);
  const unfilled = stored.filter(({ ratio }) => ratio === null).map((row) => ({ row }));
  const untimed = stored.some(({ latencyMs }) => latencyMs === null) ? [say('untimed')] : [];
  const slow = listRowsBelowPace(view).map((row) => ({ row }));
  const belowPace = slow.length > 0 ? [say('belowPace', { names: name(...slow), rate: view.plan.rate })] : [];
  // The sizes of a few records say nothing about those of full batches, so they get no verdict.
  if (unfilled.length > 0 && unfilled.length === stored.length)
    return [...failures, say('unfilled'), ...belowPace, ...untimed];
  const rankings = rankRows(view);
  const same = rankings.filter(({ worst }) => !worst);
  const tied = rankings.filter(({ worst, leaders }) => worst && leaders.length > 1);
  const listMetrics = (group: readonly Ranking[]) =>
    join(
      group.map(({ metric }) => say('metric', { metric })),
      'disjunction',
    );
  return [
    ...failures,
    ...rankings.flatMap((ranking) => describeRanking(writer, ranking)),
    ...[...groupBy(tied, ({ leaders }) => name(...leaders))].map(([names, group]) =>
      say('tied', { names, metrics: listMetrics(group) }),
    ),
    ...(same.length > 0 ? [say('same', { metrics: listMetrics(same) })] : []),
    ...(rankings.length === 0 ? [say('nothingToCompare')] : []),
    ...(unfilled.length > 0 ? [say('unfilledWith', { names: name(...unfilled) })] : []),
    ...belowPace,
    ...untimed,
  ];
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
    say('workload', { records, bytes, partitions, pace, rate, rounds: COMPARE_ROUNDS }),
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

function describeLimits({ view: { plan, config, workload, rows }, say }: Writer): string {
  const listValues = (key: string) => (plan.setting === key ? plan.values : [config[key]]);
  const isCompressed = listValues('compression.type').some((codec) => codec !== 'none');
  const isTimed = rows.some(({ latencyMs }) => latencyMs !== null);
  const applies = {
    alike: isCompressed && workload.kind === 'pattern',
    newProducer: isCompressed && rows.some(({ ratio }) => ratio !== null),
    acks: isTimed && listValues('acks').includes('0'),
    queued: isTimed && plan.rate === 0,
    times: true,
  } satisfies { [Key in CompareTextKey]?: boolean };
  return Object.entries(applies)
    .flatMap(([key, isTrue]) => (isTrue ? say(key as CompareTextKey) : []))
    .join(' ');
}
