/** Decides which records of the producers' lists an export may have. */
import type { LabEvent } from '#core/events/event-bus.ts';
import type { Experiment, ExperimentView } from '#core/lab-api/experiment/experiment.ts';
import { findStepList } from '#core/lab-api/experiment/experiment-clients.ts';
import { LIST_ID, type ListSetting } from '#core/lab-api/records/list-setting.ts';
import { isOmitted, type ListRecord, omitSkipped } from '#core/lab-api/records/record-list.ts';
import type { RecordTopic } from '#core/lab-api/views/lab-views.ts';
import type { ExportedList } from '../archive/list-file.ts';
import { loadLists } from '../archive/stored-experiment.ts';
import { isInTimeRange } from '../archive/timeline.ts';
import type { SnapshotHistory } from '../archive/write-archive.ts';
import { hasPart, type ResolvedSelection } from '../source/resolve-selection.ts';
import { isDeletedSince } from './deleted-records.ts';
import type { NameScope } from './names.ts';
import { selectExperiment } from './select-experiment.ts';
import { traceClients } from './trace-clients.ts';

/** Returns the records of a list, with null for each one that must stay out of exports, or none if the source no longer has it. */
export type ReadList = (list: ListSetting) => Promise<readonly (ListRecord | null)[]>;

/** The experiment and the lists of a source, and the topics whose logs are not written although they are selected. */
export interface SandboxSource {
  readonly experiment: ExperimentView;
  readonly readList?: ReadList | undefined;
  readonly omittedLogs?: readonly string[] | undefined;
}

/** A producer that has a list. */
interface Holder {
  readonly list: ListSetting;
  /** Its last settings with that list, which can come after the range. */
  configured: LabEvent<'process.configured'>;
  /** The furthest that it has got in the list. */
  position: number;
}

/**
 * Returns the experiment and the lists that an export has, and the number of records that the producers' last lists have not sent.
 * @param history The source's history, before the scope is applied.
 */
export async function selectSandbox(
  { experiment: view, readList = async () => [], omittedLogs = [] }: SandboxSource,
  selected: ResolvedSelection,
  history: SnapshotHistory | null,
  scope: NameScope | null | undefined,
) {
  const experiment = await loadLists(selectExperiment(view, selected, history, scope), readList);
  const used = 'lists' in experiment ? experiment.lists : new Map<string, never>();
  const holders = history ? listHolders(history, selected.selection) : [];
  const select = () => selectLists({ readList, used, holders, omittedLogs }, selected, history, scope);
  const sent = findSent('experiment' in experiment ? experiment.experiment : undefined, holders);
  const isFinal = (id: string) => holders.some(({ list }) => list.id === id);
  let unsentCount = 0;
  // The lists are read twice, so that they are not all in memory at once.
  for await (const { id, records } of select())
    if (isFinal(id))
      unsentCount += records.filter(
        (record, index) =>
          record && !isOmitted(record) && (record.skipped || index >= (sent.counts.get(id) ?? 0)),
      ).length;
  async function* cutLists(): AsyncGenerator<ExportedList, void> {
    const { unsentRecords } = selected;
    for await (const list of select()) {
      const isWhole = unsentRecords === 'all' || (unsentRecords === 'final' && isFinal(list.id));
      const kept = isWhole ? list : omitUnsent(list, sent);
      if (used.has(list.id) || kept.records.some(Boolean)) yield kept;
    }
  }
  return { experiment, unsentCount, lists: cutLists() };
}

/** Returns how many first records of each list were sent, and the lists from which a tombstone took its key. */
function findSent(experiment: Experiment | undefined, holders: readonly Holder[]) {
  const counts = new Map<string, number>();
  const keyedIds = new Set<string>();
  const add = (id: string, count = 0) => counts.set(id, Math.max(count, counts.get(id) ?? 0));
  for (const { list, position } of holders) add(list.id, position);
  for (const run of [experiment, experiment?.base?.experiment])
    for (const { step, given } of traceClients(run?.steps ?? [])) {
      const id = findStepList(step)?.id;
      if (id) add(id, step.sentCount);
      if (id && [...given.values()].some(({ sends }) => sends.has('producers.sendTombstone')))
        keyedIds.add(id);
    }
  return { counts, keyedIds };
}

/** Before a list's first record is sent, a tombstone has its key. */
function omitUnsent({ id, records }: ExportedList, sent: ReturnType<typeof findSent>): ExportedList {
  const count = sent.counts.get(id) ?? 0;
  const [first] = records;
  const tombstone = first && sent.keyedIds.has(id) ? { ...first, value: null, headers: [] } : null;
  return {
    id,
    records: records.map((record, index) => {
      if (index < count) return record && omitSkipped(record);
      return index === 0 ? tombstone : null;
    }),
  };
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
  { readList, used, holders: present, omittedLogs }: ListSource,
  { selection, choice }: ResolvedSelection,
  history: SnapshotHistory | null,
  scope: NameScope | null | undefined,
): AsyncGenerator<ExportedList, void> {
  if (history === null || !hasPart(selection, 'logs') || !hasPart(selection, 'timeline')) return;
  const isExported = (named: RecordTopic, seq: number): boolean => {
    const topic = choice.find(named.name, { atMs: named.createdAtMs });
    return (
      topic !== undefined &&
      choice.selected.includes(topic) &&
      topic.deletedSeq === undefined &&
      !(isDeletedSince(history, named, seq) || omittedLogs.includes(named.name))
    );
  };
  const isInScope = ({ configured: { data } }: Holder) =>
    !scope || (scope.allows(['process', data.process]) && scope.allows(['topic', data.topic]));
  for (const [id, records] of used) yield { id, records };
  for (const [id, holders] of Map.groupBy(present, ({ list }) => list.id)) {
    if (used.has(id)) continue;
    const { list } = holders.find(isInScope) ?? {};
    // The key is the topic that a record names, if any.
    const isAllowed = new Map<string | undefined, boolean>();
    let hasOmittedFormer = false;
    for (const { seq, data } of holders.map(({ configured }) => configured))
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
      const { process, list } = event.data;
      const holder = holders.get(process);
      if (holder && holder.list.id === list?.id) holder.configured = event;
      else if (!isInTimeRange(event, range)) continue;
      // The ID becomes the name of a file.
      else if (list && LIST_ID.test(list.id)) holders.set(process, { list, configured: event, position: 0 });
      else holders.delete(process);
    } else if (event.type === 'process.counted' && isInTimeRange(event, range)) {
      const holder = holders.get(event.data.process);
      if (holder) holder.position = Math.max(holder.position, event.data.listPosition?.next ?? 0);
    } else if (event.type === 'process.removed' && isInTimeRange(event, range))
      holders.delete(event.data.process);
  }
  return [...holders.values()];
}
