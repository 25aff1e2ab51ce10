import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { PartitionFiles } from '#core/inspect/read/partition-files.ts';
import { isTransactionStateLog, readTransactionLog } from '#core/inspect/transactions/transaction-log.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import type {
  SnapshotArchivePart,
  SnapshotCheck,
  SnapshotSelection,
} from '#core/lab-api/views/snapshot-views.ts';
import { assertPartitionReadable } from './assert-readable.ts';
import { isCoordinatorTopic, type PartitionFilter } from './log-snapshot.ts';

/** The names from which the scope of a filtered export is derived. */
export interface NameSelection {
  readonly topics: readonly string[];
  readonly transactionalIds: readonly string[];
  /** Set for a recipe or the demo. Before its start, the same names belonged to other topics and transactional IDs. */
  readonly start?: Pick<RecordedRun, 'sinceSeq' | 'startedAtMs'> | undefined;
  /** Set for the sandbox. Returns true for an event of one of its clients, all of whose names are selected. */
  readonly ownsEvent?: (event: AnyEvent) => boolean;
}

export interface ResolvedSelection {
  /** Null if the whole source is selected. */
  readonly filter: NameSelection | null;
  /** The selection, extended with the topics that its transactional IDs wrote to. */
  readonly selection: SnapshotSelection;
  readonly partitionFilter: PartitionFilter;
  readonly checks: readonly SnapshotCheck[];
}

/** The topics of a source, against which a selection is resolved. */
export interface KnownTopics {
  readonly topics: ReadonlySet<string>;
  /** Limits a selection without topics or transactional IDs, which otherwise matches everything. */
  readonly run?: NameSelection | undefined;
  /** The selection with which the source was exported, if it is a log snapshot. */
  readonly exportedSelection?: SnapshotSelection | undefined;
  /** Returns the topics that a transactional ID wrote to, or undefined if the ID is unknown. */
  readonly findTopics: (transactionalId: string) => Promise<ReadonlySet<string> | undefined>;
}

/** Returns true if the selection includes this part of a snapshot archive. */
export function hasPart({ parts }: Pick<SnapshotSelection, 'parts'>, part: SnapshotArchivePart): boolean {
  return parts?.includes(part) ?? true;
}

/**
 * Resolves the selected topics and transactional IDs to a partition filter. An empty selection matches everything and keeps
 * the filter of a source that is itself a log snapshot. Internal topics always match.
 */
export async function resolveSelection(
  selection: SnapshotSelection,
  known: KnownTopics,
): Promise<ResolvedSelection> {
  const checks: SnapshotCheck[] = [];
  const topics = new Set<string>();
  for (const topic of selection.topics) {
    if (known.topics.has(topic)) topics.add(topic);
    else checks.push({ check: 'unknownTopic', outcome: 'bad', params: { topic } });
  }
  for (const transactionalId of selection.transactionalIds) {
    const found = await known.findTopics(transactionalId);
    if (found === undefined) {
      checks.push({ check: 'unknownTransactionalId', outcome: 'bad', params: { transactionalId } });
    }
    for (const topic of found ?? []) if (!isCoordinatorTopic(topic)) topics.add(topic);
  }
  const chosen = isFiltered(selection)
    ? { topics: [...topics].sort(), transactionalIds: selection.transactionalIds, start: known.run?.start }
    : undefined;
  const stored = chosen ?? known.exportedSelection ?? selection;
  const filter = chosen ?? known.run ?? null;
  const isTopicSelected = createTopicFilter(filter?.topics ?? null);
  // The end of the time range shows a reader that the logs are newer than the events.
  const toMs = selection.toMs ?? known.exportedSelection?.toMs ?? null;
  return {
    selection: { ...selection, topics: stored.topics, transactionalIds: stored.transactionalIds, toMs },
    filter,
    partitionFilter: ({ topic }) => isTopicSelected(topic),
    checks,
  };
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
 * Returns the user topics that a transactional ID wrote to, according to the records retained in `__transaction_state`.
 * Returns undefined if the ID has no records.
 * @throws {NotALogError} If a file of that topic is unreadable.
 */
export async function findTransactionTopics(
  disk: Disk,
  partitions: readonly PartitionFiles[],
  transactionalId: string,
  task: YieldingTask,
): Promise<ReadonlySet<string> | undefined> {
  for (const files of partitions.filter(isTransactionStateLog)) assertPartitionReadable(disk, files);
  let topics: Set<string> | undefined;
  for await (const record of readTransactionLog(disk, partitions, task)) {
    if (record.transactionalId !== transactionalId) continue;
    topics ??= new Set();
    for (const name of record.value?.partitions ?? []) {
      const topic = parsePartitionName(name)?.topic ?? name;
      if (!isCoordinatorTopic(topic)) topics.add(topic);
    }
  }
  return topics;
}
