/** Converts the result step of version 0.10.0, which stored the end of one partition's log for each run, to today's figure. */
import * as v from 'valibot';
import { partitionName } from '#core/base/topic-partition.ts';
import { formatRecordName } from '#core/format/record-content.ts';
import { RESULT_LIMITS, type ResultRow } from '#core/lab-api/experiment/result-figure.ts';
import { createTextFormatter } from '#core/lab-api/texts/experiment/experiment-text.ts';

const KINDS = ['lost', 'endedLate', 'repeated'] as const;
const TITLES = [
  { en: 'The original run', ko: '원래 실행' },
  { en: 'This run', ko: '이번 실행' },
];
const format = createTextFormatter({
  en: {
    lost: 'Lost: {records}',
    endedLate: 'Ended by a late EndTxn: {records}',
    repeated: 'Stored twice: {records}',
    received: 'A read_committed consumer would receive {count, plural, one {# record} other {# records}}',
    records:
      '{isLowerBound, select, true {at least } other {}}{count, plural, one {# record} other {# records}}',
  },
  ko: {
    lost: '유실: {records}',
    endedLate: '늦게 도착한 EndTxn으로 종료: {records}',
    repeated: '두 번 저장: {records}',
    received: 'read_committed 컨슈머가 읽는다면 레코드 {count, number}개를 받습니다',
    records: '레코드 {count, number}개{isLowerBound, select, true { 이상} other {}}',
  },
});

const bounded = <Item extends v.GenericSchema>(item: Item, max: number) =>
  v.pipe(v.array(item), v.maxLength(max));
const contents = { key: v.nullable(v.string()), value: v.nullable(v.string()) };
const finding = v.object({ count: v.number(), examples: bounded(v.object(contents), 3) });
const batch = v.object({
  baseOffset: v.number(),
  verdict: v.picklist(['plain', 'open', 'committed', 'aborted', 'marker-commit', 'marker-abort']),
  records: bounded(v.object({ ...contents, offset: v.number(), isRepeat: v.boolean() }), RESULT_LIMITS.cells),
});
const partition = v.object({
  partition: v.number(),
  receivedCount: v.number(),
  startOffset: v.number(),
  fromOffset: v.number(),
  lastStableOffset: v.number(),
  batches: bounded(batch, RESULT_LIMITS.cells),
});
const run = v.object({
  topic: v.string(),
  partitionCount: v.number(),
  producers: v.unknown(),
  receivedCount: v.number(),
  findings: v.object({ lost: finding, endedLate: finding, repeated: finding }),
  isComplete: v.boolean(),
  mayRepeat: v.boolean(),
  partitions: v.tuple([partition]),
});
const OLD_STEP = v.looseObject({
  figure: v.looseObject({ results: v.looseObject({ runs: bounded(v.nullable(run), 2) }) }),
});

type Run = v.InferOutput<typeof run>;

/** Returns any other step unchanged. The result is not validated. */
export function upgradeResultStep(stored: unknown): unknown {
  if (!v.is(OLD_STEP, stored)) return stored;
  const { runs, ...results } = stored.figure.results;
  const panels = runs.map((each, index) => ({
    title: TITLES[index],
    verdict: each && toVerdict(each),
    producers: each?.producers ?? [],
    rows: each ? toRows(each) : [],
    omittedPartitions: Math.max(0, (each?.partitionCount ?? 0) - 1),
    omittedGroups: 0,
  }));
  return { ...stored, figure: { ...stored.figure, results: { ...results, panels } } };
}

/** That version knew nothing of the run's consumers or of the order, so no verdict gets a tick. */
function toVerdict({ findings, receivedCount, isComplete, mayRepeat }: Run) {
  const kind = KINDS.find((each) => findings[each].count > 0);
  if (kind === undefined && !isComplete) return null;
  const { count, examples } = kind ? findings[kind] : { count: receivedCount, examples: [] };
  const isLowerBound = !isComplete || (kind === 'repeated' && mayRepeat);
  const names = examples.length === count && !isLowerBound ? examples.map(formatRecordName).join(', ') : '';
  const write = (language: 'en' | 'ko') =>
    format(language, kind ?? 'received', {
      count,
      records: names || format(language, 'records', { count, isLowerBound }),
    });
  return { tone: kind ? 'fails' : 'plain', text: { en: write('en'), ko: write('ko') } };
}

function toRows({ topic, isComplete, partitions: [log] }: Run): ResultRow[] {
  const cells = log.batches.flatMap(({ verdict: status, records }): ResultRow['cells'] => {
    if (status.startsWith('marker')) return [{ label: '', status }];
    const isDeliverable = status === 'plain' || status === 'committed';
    return records.map(({ isRepeat, offset, ...record }) => ({
      label: formatRecordName(record).slice(0, RESULT_LIMITS.label),
      status,
      mark: isRepeat ? 'again' : isDeliverable && offset >= log.lastStableOffset ? 'waiting' : undefined,
    }));
  });
  const received = cells.filter(
    ({ status, mark }) => /^(plain|committed)$/.test(status) && mark !== 'waiting',
  );
  const name = partitionName({ topic, partition: log.partition });
  const rows: ResultRow[] = [
    { kind: 'partition', name, cells, earlierCount: log.fromOffset - log.startOffset, laterCount: 0 },
  ];
  const earlierCount = Math.max(0, log.receivedCount - received.length);
  if (isComplete)
    rows.push({
      kind: 'anyConsumer',
      name,
      isolation: 'read_committed',
      cells: received,
      earlierCount,
      laterCount: 0,
    });
  return rows;
}
