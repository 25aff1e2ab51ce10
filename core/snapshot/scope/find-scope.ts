/**
 * Decides which names a filtered export may contain: the selected topics, the transactional IDs and groups that used them, and the
 * clients of all three. The relation is not transitive, so a group that also reads another topic does not add that topic.
 */
import type { Task } from '#core/base/task.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { SnapshotHistory } from '../archive/write-archive.ts';
import { isCoordinatorTopic } from '../source/log-snapshot.ts';
import type { NameSelection, ResolvedSelection } from '../source/resolve-selection.ts';
import { listRecordNames, type ScannedLogs, scanBatches, visitTopic } from './coordinator-records.ts';
import { listNames, type Name, type NameFilter, type NameScope, NameSet } from './names.ts';
import { listEventNames } from './narrow-history.ts';

/** The state of `findScope`. */
interface Search {
  readonly names: NameSet;
  readonly isSelectedTopic: NameFilter;
  readonly task: Task;
}

/**
 * Returns the scope of a selection, or null if it has no filter.
 * @throws {NotALogError} If there are too many names. Also throws the errors of the source.
 */
export async function findScope(
  { selection, filter }: ResolvedSelection,
  { logs, history }: { readonly logs: ScannedLogs; readonly history: SnapshotHistory | null },
  task: Task,
): Promise<NameScope | null> {
  if (filter === null) return null;
  const { start, ownsEvent } = filter;
  const sinceMs = start?.startedAtMs ?? -Infinity;
  const topics = new Set(filter.topics);
  const names = new NameSet();
  names.add(listNames(filter));
  const isSelectedTopic: NameFilter = ([kind, name]) =>
    kind === 'topic' && topics.has(name) && !isCoordinatorTopic(name);
  const search = { names, isSelectedTopic, task };
  // Compaction removes the state records that list partitions, after which only its PID relates an ID to a topic.
  if (logs.partitions.some(({ topic }) => topic === TRANSACTION_STATE)) {
    for await (const { head } of scanBatches(logs, (topic) => !isCoordinatorTopic(topic), task))
      if (head.isTransactional) names.add([['producerId', String(head.producerId)]]);
  }
  await addFromCoordinators(search, logs, { sinceMs, selectedIds: new Set(selection.transactionalIds) });
  if (history !== null) await addFromHistory(search, history, filter);
  return {
    sinceMs,
    allows: (name) => names.has(name) || (name[0] === 'topic' && isCoordinatorTopic(name[1])),
    // The sandbox also owns the topics that its clients name, even if they were never created.
    isWhole: (topic) =>
      topics.has(topic) ||
      (ownsEvent !== undefined && !isCoordinatorTopic(topic) && names.has(['topic', topic])),
  };
}

async function addFromCoordinators(
  { names, isSelectedTopic, task }: Search,
  logs: ScannedLogs,
  { sinceMs, selectedIds }: { readonly sinceMs: number; readonly selectedIds: ReadonlySet<string> },
): Promise<void> {
  const visit = (topic: string, use: (found: readonly Name[]) => void) =>
    visitTopic(logs, topic, task, (record, producerId) => {
      const found = record.timestamp < sinceMs ? [] : listRecordNames(topic, record);
      use(producerId < 0 ? found : [...found, ['producerId', String(producerId)]]);
    });
  const selectedProducers = new NameSet();
  if (selectedIds.size > 0)
    await visit(TRANSACTION_STATE, (found) => {
      if (found.some(([kind, name]) => kind === 'transactionalId' && selectedIds.has(name)))
        selectedProducers.add(omitTopics(found));
    });
  await visit(CONSUMER_OFFSETS, (found) => {
    // Offsets are part of the transaction that commits them, so a selected ID also adds the name of its input topic.
    if (found.some(selectedProducers.has)) names.add(found);
    else if (found.some(isSelectedTopic)) names.add(omitTopics(found));
  });
  await visit(TRANSACTION_STATE, (found) => {
    if (found.some(isSelectedTopic) || omitTopics(found).some(names.has)) names.add(omitTopics(found));
  });
}

async function addFromHistory(
  { names, isSelectedTopic, task }: Search,
  history: SnapshotHistory,
  { start, ownsEvent }: NameSelection,
): Promise<void> {
  const unrelated: (readonly Name[])[] = [];
  for (const event of [...history.baseline, ...history.events]) {
    if (start && event.seq <= start.sinceSeq) continue;
    const found = listEventNames(event, history);
    if (ownsEvent?.(event)) names.add(found);
    else if (found.some(isSelectedTopic)) names.add(omitTopics(found));
    else unrelated.push(omitTopics(found));
    await task.yieldIfDue();
  }
  // A client ID relates nothing, because unrelated applications share their library's default.
  const isClient: NameFilter = ([kind]) => kind === 'clientId' || kind === 'process';
  for (const found of unrelated) {
    if (found.some((name) => !isClient(name) && names.has(name))) names.add(found.filter(isClient));
    await task.yieldIfDue();
  }
}

function omitTopics(names: readonly Name[]): readonly Name[] {
  return names.filter(([kind]) => kind !== 'topic');
}
