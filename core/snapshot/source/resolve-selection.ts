import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { PartitionFiles } from '#core/inspect/read/partition-files.ts';
import { isTransactionStateLog, readTransactionLog } from '#core/inspect/transactions/transaction-log.ts';
import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import type {
  SnapshotArchivePart,
  SnapshotCheck,
  SnapshotSelection,
} from '#core/lab-api/views/snapshot-views.ts';
import { type SourceTopic, TopicChoice } from '../scope/topic-choice.ts';
import { assertPartitionReadable } from './assert-readable.ts';
import { isCoordinatorTopic, type PartitionFilter } from './log-snapshot.ts';

/** The names from which the scope of a filtered export is derived. */
export interface NameSelection {
  readonly topics: readonly string[];
  readonly transactionalIds: readonly string[];
  /** Set for a recipe or the demo. Before its start, the same names belonged to other topics and transactional IDs. */
  readonly start?: Pick<RecordedRun, 'sinceSeq' | 'startedAtMs' | 'endSeq'> | undefined;
  /** Set for the sandbox. Returns true for an event of one of its clients, all of whose names are selected. */
  readonly ownsEvent?: ((event: AnyEvent) => boolean) | undefined;
}

/** The part of a lab to which an export is limited. */
export interface RunSelection extends Pick<NameSelection, 'start' | 'ownsEvent'> {
  hasTopic(topic: SourceTopic): boolean;
}

export interface ResolvedSelection extends Pick<SnapshotSelection, 'unsentRecords'> {
  /** Null if the whole source is selected. */
  readonly filter: NameSelection | null;
  /** The selection with the names of its topics, including those that its transactional IDs wrote to. */
  readonly selection: SnapshotSelection;
  readonly choice: TopicChoice;
  readonly partitionFilter: PartitionFilter;
  readonly checks: readonly SnapshotCheck[];
}

/** The topics of a source, against which a selection is resolved. */
export interface KnownTopics {
  readonly topics: readonly SourceTopic[];
  /** Limits a selection without topics or transactional IDs, which otherwise matches everything. */
  readonly run?: RunSelection | undefined;
  /** The selection with which the source was exported, if it is a log snapshot. */
  readonly exportedSelection?: SnapshotSelection | undefined;
  /** Yields all retained `__transaction_state` records of a transactional ID. */
  readonly readTransactions: (transactionalId: string) => AsyncIterable<TransactionRecordView>;
}

/** Returns true if the selection includes this part of a snapshot archive. */
export function hasPart({ parts }: Pick<SnapshotSelection, 'parts'>, part: SnapshotArchivePart): boolean {
  return parts?.includes(part) ?? true;
}

/**
 * Resolves the selected topics and transactional IDs to a partition filter. An empty selection matches everything but the deleted
 * topics, and keeps the filter of a source that is itself a log snapshot. Internal topics always match.
 */
export async function resolveSelection(
  { includesDeleted, unsentRecords, ...selection }: SnapshotSelection,
  known: KnownTopics,
): Promise<ResolvedSelection> {
  const { run, exportedSelection } = known;
  const checks: SnapshotCheck[] = [];
  const isDefault = ({ deletedSeq }: SourceTopic) => includesDeleted || deletedSeq === undefined;
  const candidates = isFiltered(selection)
    ? await findSelected(selection, known, isDefault, checks)
    : known.topics.filter((topic) => run?.hasTopic(topic) ?? !isCoordinatorTopic(topic.name));
  const selected = isFiltered(selection) ? candidates : candidates.filter(isDefault);
  const count = candidates.length - selected.length;
  if (count > 0) checks.push({ check: 'deletedTopicsOmitted', outcome: 'note', params: { count } });
  const choice = new TopicChoice(known.topics, selected);
  const names = { topics: listNames(selected), transactionalIds: selection.transactionalIds };
  const isNarrowed = isFiltered(selection) || count > 0;
  const stored = isNarrowed ? names : (exportedSelection ?? selection);
  const filter = isNarrowed
    ? { ...names, start: run?.start }
    : run
      ? { ...names, start: run.start, ownsEvent: run.ownsEvent }
      : null;
  const isCopied =
    filter === null && !isFiltered(exportedSelection ?? selection) && hasPart(selection, 'logs');
  if (isCopied && choice.undatedCount > 0 && known.topics.some(({ name }) => isCoordinatorTopic(name)))
    checks.push({ check: 'internalTopicsUnfiltered', outcome: 'note', params: {} });
  const isTopicSelected = createTopicFilter(filter?.topics ?? null);
  const deletedTopics = selected.flatMap(({ key, deletedSeq }) => (deletedSeq === undefined ? [] : key));
  return {
    selection: {
      ...selection,
      topics: stored.topics,
      transactionalIds: stored.transactionalIds,
      // The end of the time range shows a reader that the logs are newer than the events.
      toMs: selection.toMs ?? exportedSelection?.toMs ?? null,
      ...(deletedTopics.length > 0 && { deletedTopics }),
    },
    unsentRecords,
    filter,
    choice,
    partitionFilter: ({ topic }) => isTopicSelected(topic) && !choice.isNamesake(topic, { seq: Infinity }),
    checks,
  };
}

/** Returns the topics that a selection lists or that its transactional IDs wrote to, and adds a check for each unknown name. */
async function findSelected(
  selection: SnapshotSelection,
  { topics, readTransactions }: KnownTopics,
  isDefault: (topic: SourceTopic) => boolean,
  checks: SnapshotCheck[],
): Promise<readonly SourceTopic[]> {
  const byKey = new Map(topics.map((topic) => [topic.key, topic]));
  const byName = Map.groupBy(topics, ({ name }) => name);
  const all = new TopicChoice(topics, []);
  const selected = new Map<string, SourceTopic>();
  for (const topic of selection.topics) {
    const named = byName.get(topic);
    const found = named?.filter(isDefault) ?? [byKey.get(topic) ?? []].flat();
    for (const each of found) selected.set(each.key, each);
    if (found.length > 0) continue;
    const params = { topic, ...(named && { count: named.length }) };
    checks.push({ check: named ? 'deletedTopicsOmitted' : 'unknownTopic', outcome: 'bad', params });
  }
  for (const transactionalId of selection.transactionalIds) {
    let isKnown = false;
    for await (const { value, timestampMs } of readTransactions(transactionalId)) {
      isKnown = true;
      for (const partition of value?.partitions ?? []) {
        const name = parsePartitionName(partition)?.topic ?? partition;
        // A transaction can end after its topic has been replaced.
        const atMs = value?.state === 'Ongoing' ? timestampMs : (value?.startedAtMs ?? timestampMs);
        const found = all.find(name, { atMs }) ?? { name, key: name, firstSeq: 0 };
        if (!isCoordinatorTopic(name) && isDefault(found)) selected.set(found.key, found);
      }
    }
    if (!isKnown)
      checks.push({ check: 'unknownTransactionalId', outcome: 'bad', params: { transactionalId } });
  }
  return [...selected.values()];
}

function listNames(topics: readonly SourceTopic[]): readonly string[] {
  return [...new Set(topics.map(({ name }) => name))].sort();
}

/** Returns true if a selection names topics or transactional IDs, and therefore excludes the other topics. */
export function isFiltered({ topics, transactionalIds }: SnapshotSelection): boolean {
  return topics.length + transactionalIds.length > 0;
}

/** Returns a test for the given topics and the coordinators' topics. If `topics` is null, every topic passes. */
export function createTopicFilter(topics: readonly string[] | null): (topic: string) => boolean {
  const selected = new Set(topics);
  return (topic) => topics === null || selected.has(topic) || isCoordinatorTopic(topic);
}

/**
 * Yields the records of a transactional ID in the files of `__transaction_state`.
 * @throws {NotALogError} If one of those files is unreadable.
 */
export async function* readStoredTransactions(
  disk: Disk,
  partitions: readonly PartitionFiles[],
  transactionalId: string,
  task: YieldingTask,
): AsyncGenerator<TransactionRecordView, void> {
  for (const files of partitions.filter(isTransactionStateLog)) assertPartitionReadable(disk, files);
  for await (const record of readTransactionLog(disk, partitions, task))
    if (record.transactionalId === transactionalId) yield record;
}
