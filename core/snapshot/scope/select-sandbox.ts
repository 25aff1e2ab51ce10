/**
 * Decides which patterns and records of the producers an export has: those that its steps send and, on request, those that the producers
 * have at the end.
 */
import type { ExperimentView } from '#core/lab-api/experiment/experiment.ts';
import { hasOwnRecords } from '#core/lab-api/record-template.ts';
import { countDistinctRecords, createRecordTest } from '#core/lab-api/records/compare-lists.ts';
import { LIST_ID, type ListSetting } from '#core/lab-api/records/list-setting.ts';
import {
  findTombstoneRecord,
  isOmitted,
  type ListRecord,
  omitSkipped,
} from '#core/lab-api/records/record-list.ts';
import type { RecordTopic } from '#core/lab-api/views/lab-views.ts';
import type { ExportedList } from '../archive/list-file.ts';
import { loadLists } from '../archive/stored-experiment.ts';
import { isInTimeRange } from '../archive/timeline.ts';
import type { SnapshotHistory } from '../archive/write-archive.ts';
import { hasPart, type ResolvedSelection } from '../source/resolve-selection.ts';
import { type Configured, listConfigured, toRecordsKey, toSharingKey } from './client-settings.ts';
import { isDeletedSince } from './deleted-records.ts';
import type { NameScope } from './names.ts';
import { selectExperiment } from './select-experiment.ts';
import { listSent, type SentRecords, toTombstone } from './sent-records.ts';

/** Returns the records of a list, with null for each one that must stay out of exports, or none if the source no longer has it. */
export type ReadList = (list: ListSetting) => Promise<readonly (ListRecord | null)[]>;

/** The experiment and the lists of a source, and the topics whose logs are not written although they are selected. */
export interface SandboxSource {
  readonly experiment: ExperimentView;
  readonly readList?: ReadList | undefined;
  readonly omittedLogs?: readonly string[] | undefined;
}

/** A client of the sandbox with its pattern or list. */
interface Holder {
  /** Its last settings with those records, which can come after the range. */
  configured: Configured;
  /** The furthest that it has got in its list. */
  position: number;
}

/**
 * Returns the experiment and the lists that an export has, a test of whether it has the pattern or list of an event, and the numbers of
 * records that its steps send from lists and of records and patterns that `unsentRecords` adds.
 * @param history The source's history, before the scope is applied.
 */
export async function selectSandbox(
  { experiment: view, readList = async () => [], omittedLogs = [] }: SandboxSource,
  selected: ResolvedSelection,
  history: SnapshotHistory | null,
  scope: NameScope | null | undefined,
) {
  const { selection, unsentRecords } = selected;
  const hasRecords = history !== null && hasPart(selection, 'logs') && hasPart(selection, 'timeline');
  const holders = hasRecords ? listHolders(history, selection) : [];
  const allowed = hasRecords ? findAllowedPatterns(history, selected) : new Set<string>();
  const finals = holders
    .map(({ configured }) => configured.data)
    .filter((data) => data.list || (allowed.has(toSharingKey(data)) && isInScope(data, scope)));
  const finalKeys = new Set(unsentRecords ? finals.map(toRecordsKey) : []);
  const experiment = await loadLists(
    selectExperiment(view, selected, history, { scope, finalKeys }),
    readList,
  );
  const used = 'lists' in experiment ? experiment.lists : new Map<string, never>();
  const runs = 'lists' in experiment ? [experiment.experiment, experiment.experiment.base?.experiment] : [];
  const sent = runs.flatMap((run) => (run ? listSent({ experiment: run, lists: used }) : []));
  const sentRecords = sent.flatMap(({ records }) => records.filter(({ skipped }) => !skipped));
  const wasSent = createRecordTest(sentRecords);
  const keptKeys = new Set([...sent.map(toRecordsKey), ...used.keys()]);
  const unsentPatterns = finals.filter((data) => !data.list && hasOwnRecords(data)).map(toRecordsKey);
  const unsentPatternCount = new Set(unsentPatterns).difference(keptKeys).size;
  const select = () => selectLists({ readList, used, holders, omittedLogs }, selected, history, scope);
  let unsentRecordCount = 0;
  // The lists are read twice, so that they are not all in memory at once.
  for await (const { id, records } of select()) {
    const positions = holders.flatMap((each) => (each.configured.data.list?.id === id ? each.position : []));
    if (positions.length === 0) continue;
    const end = Math.max(...positions, ...sent.map(({ list, to }) => (list?.id === id ? to : 0)));
    unsentRecordCount += records.filter(
      (record, index) => record && !isOmitted(record) && (record.skipped || index >= end || !wasSent(record)),
    ).length;
    // The name of a file can describe the records that are left out.
    if (unsentRecords && !records.includes(null)) keptKeys.add(id);
  }
  async function* cutLists(): AsyncGenerator<ExportedList, void> {
    for await (const list of select())
      if (unsentRecords === 'all' || finalKeys.has(list.id)) yield list;
      else if (used.has(list.id)) yield omitUnsent(list, sent, wasSent);
  }
  const addedKeys =
    unsentRecords === 'all' ? allowed : new Set(unsentRecords ? finals.map(toSharingKey) : []);
  return {
    experiment,
    lists: cutLists(),
    keepsRecords: ({ data }: Configured) =>
      !hasOwnRecords(data) ||
      keptKeys.has(toRecordsKey(data)) ||
      (!data.list && addedKeys.has(toSharingKey(data))),
    counts: { sentRecordCount: countDistinctRecords(sentRecords), unsentRecordCount, unsentPatternCount },
  };
}

/** Cuts a list after its last sent record. An earlier one that no step sends leaves an empty record, so that the positions stay true. */
function omitUnsent(
  { id, records }: ExportedList,
  sent: readonly SentRecords[],
  wasSent: (record: ListRecord) => boolean,
): ExportedList {
  const own = sent.filter(({ list }) => list?.id === id);
  const { from = 0, to = 0 } = own[0] ?? {};
  const stored = records.filter((record) => record !== null);
  // A tombstone before the first send has the key of an earlier record or, at the start of the list, of the first.
  const hasTombstone = own.some(({ sends }) => sends.has('producers.sendTombstone'));
  const keyed = hasTombstone ? [stored[0], findTombstoneRecord(stored, from)] : [];
  return {
    id,
    records: records.map((record, index) => {
      if (record === null || index >= to)
        return record && keyed.includes(record) ? toTombstone(record) : null;
      const skipped = keyed.includes(record) ? 'value' : 'record';
      return omitSkipped(record.skipped || wasSent(record) ? record : { ...record, skipped });
    }),
  };
}

/**
 * Returns the `toSharingKey` of the patterns whose every topic is exported, and has lost nothing to DeleteRecords since. The settings from
 * before a pattern moved to another topic, and those of the producer's other instances, do not name that topic.
 */
function findAllowedPatterns(history: SnapshotHistory, { choice }: ResolvedSelection): ReadonlySet<string> {
  const isAllowed = ({ seq, atMs, data }: Configured) =>
    (data.recordTopics ?? [{ name: data.topic, createdAtMs: atMs }]).every((named) => {
      const topic = choice.find(named.name, { atMs: named.createdAtMs });
      return topic !== undefined && choice.selected.includes(topic) && !isDeletedSince(history, named, seq);
    });
  const uses = Map.groupBy(
    listConfigured(history).filter(({ data }) => data.template),
    ({ data }) => toSharingKey(data),
  );
  return new Set([...uses].flatMap(([key, events]) => (events.every(isAllowed) ? key : [])));
}

function isInScope({ process, topic }: Configured['data'], scope: NameScope | null | undefined): boolean {
  return !scope || (scope.allows(['process', process]) && scope.allows(['topic', topic]));
}

interface ListSource {
  readonly readList: ReadList;
  /** The experiment's lists by ID. */
  readonly used: ReadonlyMap<string, ExportedList['records']>;
  readonly holders: readonly Holder[];
  readonly omittedLogs: readonly string[];
}

/**
 * Yields the experiment's lists, and then the others that the exported producers have. A record of those is kept only if every topic that
 * it can have gone to is exported with its log, and has lost nothing to DeleteRecords since. Nothing records where each one was stored.
 */
async function* selectLists(
  { readList, used, holders: all, omittedLogs }: ListSource,
  { choice }: ResolvedSelection,
  history: SnapshotHistory | null,
  scope: NameScope | null | undefined,
): AsyncGenerator<ExportedList, void> {
  if (history === null) return;
  const isExported = (named: RecordTopic, seq: number): boolean => {
    const topic = choice.find(named.name, { atMs: named.createdAtMs });
    return (
      topic !== undefined &&
      choice.selected.includes(topic) &&
      topic.deletedSeq === undefined &&
      !(isDeletedSince(history, named, seq) || omittedLogs.includes(named.name))
    );
  };
  for (const [id, records] of used) yield { id, records };
  const configured = all.map((holder) => holder.configured);
  for (const [id, holders] of Map.groupBy(configured, ({ data }) => data.list?.id)) {
    // The ID becomes the name of a file.
    if (id === undefined || !LIST_ID.test(id) || used.has(id)) continue;
    const list = holders.find(({ data }) => isInScope(data, scope))?.data.list;
    // The key is the topic that a record names, if any.
    const isAllowed = new Map<string | undefined, boolean>();
    let hasOmittedFormer = false;
    for (const { seq, data } of holders)
      for (const topic of data.recordTopics ?? []) {
        const key = topic.isNamed ? topic.name : undefined;
        isAllowed.set(key, isAllowed.get(key) !== false && isExported(topic, seq));
        if (topic.isFormer && !isExported(topic, seq)) hasOmittedFormer = true;
      }
    if (list === undefined || hasOmittedFormer || ![...isAllowed.values()].includes(true)) continue;
    const records = (await readList(list)).map((record) =>
      record && isAllowed.get(record.topic) ? record : null,
    );
    if (records.some(Boolean)) yield { id, records };
  }
}

/** Returns the holders at the end of the selected time range. */
function listHolders(
  { baseline, events }: SnapshotHistory,
  selection: ResolvedSelection['selection'],
): readonly Holder[] {
  const holders = new Map<string, Holder>();
  const range = { ...selection, fromMs: null };
  for (const event of [...baseline, ...events].sort((a, b) => a.seq - b.seq)) {
    if (event.type === 'process.configured') {
      const { data } = event;
      const holder = holders.get(data.process);
      if (holder && toRecordsKey(holder.configured.data) === toRecordsKey(data)) holder.configured = event;
      else if (data.workspace === 'sandbox' && isInTimeRange(event, range))
        holders.set(data.process, { configured: event, position: 0 });
    } else if (event.type === 'process.counted' && isInTimeRange(event, range)) {
      const holder = holders.get(event.data.process);
      if (holder) holder.position = Math.max(holder.position, event.data.listPosition?.next ?? 0);
    } else if (event.type === 'process.removed' && isInTimeRange(event, range))
      holders.delete(event.data.process);
  }
  return [...holders.values()];
}
