/** Decides which records of the producers' lists an export may have. */
import { groupBy } from '#core/base/group-by.ts';
import type { LabEvent } from '#core/events/event-bus.ts';
import type { ExperimentView } from '#core/lab-api/experiment/experiment.ts';
import { LIST_ID, type ListSetting } from '#core/lab-api/records/list-setting.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import type { RecordTopic } from '#core/lab-api/views/lab-views.ts';
import type { ExportedList } from '../archive/list-file.ts';
import { loadLists } from '../archive/stored-experiment.ts';
import { isInTimeRange } from '../archive/timeline.ts';
import type { SnapshotHistory } from '../archive/write-archive.ts';
import { hasPart, type ResolvedSelection } from '../source/resolve-selection.ts';
import { isDeletedSince } from './deleted-records.ts';
import type { NameScope } from './names.ts';
import { selectExperiment } from './select-experiment.ts';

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
 * Returns the experiment and the lists that an export has.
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
  return { experiment, lists: selectLists({ readList, used, omittedLogs }, selected, history, scope) };
}

interface ListSource {
  readonly readList: ReadList;
  /** The experiment's lists by ID. */
  readonly used: ReadonlyMap<string, ExportedList['records']>;
  readonly omittedLogs: readonly string[];
}

/**
 * Yields the experiment's lists, and then the others that the exported producers have. A record of those is kept only if every topic that
 * it can have gone to is exported with its log, and has lost nothing to DeleteRecords since. Nothing records where each one was stored.
 */
async function* selectLists(
  { readList, used, omittedLogs }: ListSource,
  { selection, choice }: ResolvedSelection,
  history: SnapshotHistory | null,
  scope: NameScope | null | undefined,
): AsyncGenerator<ExportedList & { readonly unsentCount: number }, void> {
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
  const present = listHolders(history, selection);
  const toExported = (id: string, records: ExportedList['records']) => {
    const positions = present.flatMap(({ list, position }) => (list.id === id ? position : []));
    // The unsent records of a replaced list are also in its producer's present one, where they are counted.
    const sentCount = positions.length > 0 ? Math.max(...positions) : records.length;
    return { id, records, unsentCount: records.slice(sentCount).filter(Boolean).length };
  };
  for (const [id, records] of used) yield toExported(id, records);
  for (const [id, holders] of groupBy(present, ({ list }) => list.id)) {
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
    if (records.some(Boolean)) yield toExported(id, records);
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
