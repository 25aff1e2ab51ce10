/** Draws the part of a result that a title is about. */
import { previewAmong } from '#core/base/preview-among.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { formatContent } from '#core/format/record-content.ts';
import {
  measureCell,
  RESULT_LIMITS,
  type ResultCell,
  type ResultPanel,
  type ResultRow,
} from '#core/lab-api/experiment/result-figure.ts';
import { PRODUCERS_MAX } from '#core/lab-api/views/delivery-views.ts';
import { type Finding, isOriginal, listLate, listSplit, toKeyId } from './findings.ts';
import { isDeliverable, type ResultCopy, type ResultRecord, type ResultTopic } from './run-result.ts';

const PARTITIONS_MAX = 3;
const GROUPS_MAX = 2;
/** The room for the cells of a row, in monospace characters. */
const ROW_COLUMNS = 92;

type Cell = Omit<ResultCell, 'label'> & { readonly record: ResultRecord | undefined };
type Row = Pick<ResultRow, 'kind' | 'name' | 'isolation'> & { readonly cells: readonly Cell[] };
/** A panel without its texts. */
export type Drawing = Omit<ResultPanel, 'title' | 'verdict'>;

/** Returns one drawing for each run's version of a topic. They show the records, the group and the client of `focus`. */
export function drawResults(
  topics: readonly (ResultTopic | undefined)[],
  focus: Finding | undefined,
): Drawing[] {
  const isByKey = focus?.kind === 'keySplit';
  const isFocus = (record: ResultRecord | undefined) =>
    record !== undefined && focus?.items.has(isByKey ? toKeyId(record) : record.id) === true;
  // Several keys can be split, but the rows have room for only one of them.
  const [firstKey] = isByKey ? focus.items.keys() : [];
  const isAnchor = isByKey ? (record?: ResultRecord) => toKeyId(record) === firstKey : isFocus;
  const panels = topics.map((topic) => (topic ? listRows(topic, isAnchor, focus?.group?.id) : undefined));
  const windows = panels.map((panel) => panel?.rows.map((row) => cutAround(row, isAnchor)) ?? []);
  const toLabel = createLabeller(
    windows.flat().flatMap(({ cells }) => cells.flatMap(({ record }) => record ?? [])),
    isByKey,
  );
  return panels.map((panel, index) => ({
    producers: rankProducers(topics[index], topics[1 - index], focus?.process),
    rows: (windows[index] ?? []).map((row) => fitRow(row, toLabel)),
    omittedPartitions: panel?.omittedPartitions ?? 0,
    omittedGroups: panel?.omittedGroups ?? 0,
  }));
}

function listRows(topic: ResultTopic, isFocus: (record?: ResultRecord) => boolean, groupId?: string) {
  const { name, logs, records } = topic;
  const split = new Set(listSplit(topic));
  const focused = records.filter(isFocus).flatMap(({ copies }) => copies.map(({ partition }) => partition));
  const largest = [...logs].sort(([, a], [, b]) => b.length - a.length).map(([partition]) => partition);
  const drawn = [...new Set([...focused, ...largest])].slice(0, PARTITIONS_MAX).sort((a, b) => a - b);
  const rows: Row[] = drawn.map((partition) => {
    const log = logs.get(partition) ?? [];
    const late = new Set(listLate(log));
    const findMark = (copy: ResultCopy): Cell['mark'] => {
      if (copy.isEndedLate && !copy.record) return 'late';
      if (!isDeliverable(copy)) return undefined;
      if (!isOriginal(copy)) return 'again';
      if (late.has(copy)) return 'late';
      return split.has(copy) ? 'split' : copy.isWaiting ? 'waiting' : undefined;
    };
    const cells = log.map((copy) => ({ record: copy.record, status: copy.status, mark: findMark(copy) }));
    return { kind: 'partition', name: partitionName({ topic: name, partition }), cells };
  });
  const absent = records
    .filter(({ copies }) => copies.length === 0)
    .map(
      (record): Cell => ({ record, status: 'absent', mark: record.isAcknowledged ? 'lost' : 'notStored' }),
    );
  if (absent.length > 0) rows.push({ kind: 'absent', name, cells: absent });
  const groups = topic.groups.toSorted((a, b) => Number(b.id === groupId) - Number(a.id === groupId));
  const readable = [...logs.values()].flat().filter((copy) => isDeliverable(copy) && !copy.isWaiting);
  for (const { groupId, isolations, isProcessor, received } of groups.slice(0, GROUPS_MAX)) {
    const seen = new Set(received.map(({ record }) => record));
    const missed = readable
      .filter((copy) => isOriginal(copy) && !seen.has(copy.record))
      .map(({ record }): Cell => ({ record, status: 'absent', mark: 'notReceived' }));
    const cells = [...toReceivedCells(received, !isProcessor), ...missed];
    rows.push({ kind: 'group', name: groupId, isolation: isolations.join(', '), cells });
  }
  if (groups.length === 0)
    rows.push({
      kind: 'anyConsumer',
      name,
      isolation: 'read_committed',
      cells: toReceivedCells(readable, true),
    });
  return {
    rows,
    omittedPartitions: logs.size - drawn.length,
    omittedGroups: Math.max(0, groups.length - GROUPS_MAX),
  };
}

function toReceivedCells(received: readonly ResultCopy[], marksRepeats: boolean): Cell[] {
  const seen = new Set<ResultRecord | undefined>();
  return received.map(({ record, status }) => {
    const mark = marksRepeats && seen.has(record) ? 'again' : undefined;
    seen.add(record);
    return { record, status, mark };
  });
}

/** Keeps the cells that can fit around the most telling one, which is by default the last. */
function cutAround({ cells, ...row }: Row, isFocus: (record?: ResultRecord) => boolean) {
  const anchor = [
    cells.findIndex(({ record, mark }) => mark && isFocus(record)),
    cells.findIndex(({ record }) => isFocus(record)),
    cells.findIndex(({ mark }) => mark),
    cells.length - 1,
  ].find((index) => index >= 0);
  const from = Math.max(0, (anchor ?? 0) - RESULT_LIMITS.cells);
  const kept = cells.slice(from, (anchor ?? 0) + RESULT_LIMITS.cells);
  return { ...row, cells: kept, anchor: (anchor ?? 0) - from, from, total: cells.length };
}

function fitRow(
  { cells, anchor, from, total, ...row }: ReturnType<typeof cutAround>,
  toLabel: (record: ResultRecord) => string,
): ResultRow {
  const all = cells.map(({ record, ...cell }) => ({ ...cell, label: record ? toLabel(record) : '' }));
  const nearest = [...all.entries()].sort(([a], [b]) => Math.abs(a - anchor) - Math.abs(b - anchor));
  let columns = 0;
  const fitting = nearest.flatMap(([index, cell]) => {
    columns += measureCell(cell);
    return columns <= ROW_COLUMNS ? index : [];
  });
  const start = Math.min(anchor, ...fitting);
  const shown = all.slice(start, start + fitting.length);
  return {
    ...row,
    cells: shown,
    earlierCount: from + start,
    laterCount: total - from - start - shown.length,
  };
}

/** Returns a function that names each of some records by its key or, where that does not tell them apart, with its value. */
export function createLabeller(all: readonly ResultRecord[], isByKey: boolean) {
  const records = [...new Map(all.map((record) => [record.id, record])).values()];
  const previews = previewAmong(records.map(({ value }) => value ?? ''));
  const labels = new Map(
    records.map(({ id, key, value }, index) => {
      const isShared = !isByKey && records.some((other) => other.key === key && other.value !== value);
      const shownValue = value === null ? null : (previews[index] ?? '');
      const parts = key === null ? [shownValue] : isShared ? [key, shownValue] : [key];
      return [id, parts.map(formatContent).join(' ').slice(0, RESULT_LIMITS.label)];
    }),
  );
  return ({ id }: ResultRecord) => labels.get(id) ?? '';
}

/** Orders the cards so that the last ones, which are drawn, are of the named client, of those that differ, and of those that were fenced. */
function rankProducers(topic: ResultTopic | undefined, other: ResultTopic | undefined, named?: string) {
  const describe = (each: ResultTopic | undefined, id: string) =>
    JSON.stringify({ ...each?.producers.find((card) => card.id === id), epoch: null });
  const producers = topic?.producers ?? [];
  const rank = ({ id, outcome }: (typeof producers)[number]) =>
    4 * Number(id === named) +
    2 * Number(other !== undefined && describe(topic, id) !== describe(other, id)) +
    Number(outcome === 'fenced' || outcome === 'writeRejected');
  const shown = producers.toSorted((a, b) => rank(a) - rank(b)).slice(-PRODUCERS_MAX);
  return [
    ...producers.filter((each) => !shown.includes(each)),
    ...producers.filter((each) => shown.includes(each)),
  ];
}
