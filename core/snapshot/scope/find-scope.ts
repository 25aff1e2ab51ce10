/**
 * Decides which names a filtered export may contain: the selected topics, the transactional IDs and groups that used them, and the
 * clients of all three. The relation is not transitive, so a group that also reads another topic does not add that topic.
 */
import type { Task } from '#core/base/task.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { SnapshotHistory } from '../archive/write-archive.ts';
import { isCoordinatorTopic } from '../source/log-snapshot.ts';
import type { NameSelection, ResolvedSelection } from '../source/resolve-selection.ts';
import {
  findUseTime,
  listRecordNames,
  type ScannedLogs,
  scanBatches,
  visitTopic,
} from './coordinator-records.ts';
import { listNames, type Name, type NameFilter, type NameScope, NameSet } from './names.ts';
import { listEventNames } from './narrow-history.ts';
import type { Position, TopicChoice } from './topic-choice.ts';

/** Reports that the segments of the coordinators' topics are not the original ones. */
const REWRITTEN_CHECK: SnapshotCheck = { check: 'internalTopicsRewritten', outcome: 'note', params: {} };

/** The state of `findScope`. */
interface Search {
  readonly names: NameSet;
  /** Returns a filter for the selected topics. A name that they share with another topic passes only if it was used at a position. */
  readonly matchTopics: (findUse: () => Position | undefined) => NameFilter;
  readonly task: Task;
}

/**
 * Returns the scope of a selection, or null if it has no filter.
 * @throws {NotALogError} If there are too many names. Also throws the errors of the source.
 */
export async function findScope(
  { selection, filter, choice }: ResolvedSelection,
  { logs, history }: { readonly logs: ScannedLogs; readonly history: SnapshotHistory | null },
  task: Task,
): Promise<NameScope | null> {
  if (filter === null) return null;
  const { start, ownsEvent } = filter;
  const sinceMs = start?.startedAtMs ?? -Infinity;
  const topics = new Set(filter.topics);
  const names = new NameSet();
  names.add(listNames(filter));
  // A recipe and the demo have nothing from before their start.
  const isShared = (topic: string) => start === undefined && choice.isShared(topic);
  const matchTopics: Search['matchTopics'] =
    (findUse) =>
    ([kind, name]) => {
      if (kind !== 'topic' || !topics.has(name) || isCoordinatorTopic(name)) return false;
      if (!isShared(name)) return true;
      const position = findUse();
      return position !== undefined && !choice.isNamesake(name, position);
    };
  const search = { names, matchTopics, task };
  // Compaction removes the state records that list partitions, after which only its PID relates an ID to a topic.
  if (logs.partitions.some(({ topic }) => topic === TRANSACTION_STATE)) {
    // A transaction of a deleted topic writes its marker to the next topic of that name.
    for (const partition of logs.partitions.filter(({ topic }) => !isCoordinatorTopic(topic)))
      for await (const { head } of scanBatches({ ...logs, partitions: [partition] }, () => true, task))
        if (head.isTransactional && !(head.isControl && isShared(partition.topic)))
          names.add([['producerId', String(head.producerId)]]);
  }
  await addFromCoordinators(search, logs, { sinceMs, selectedIds: new Set(selection.transactionalIds) });
  if (history !== null) await addFromHistory(search, history, filter);
  const allows: NameFilter = (name) =>
    names.has(name) || (name[0] === 'topic' && isCoordinatorTopic(name[1]));
  // The sandbox also owns the topics that its clients name, even if they were never created.
  const isWhole = (topic: string) =>
    topics.has(topic) ||
    (ownsEvent !== undefined && !isCoordinatorTopic(topic) && names.has(['topic', topic]));
  return {
    sinceMs,
    checks: [REWRITTEN_CHECK, ...(start ? [] : checkCreationTimes(choice))],
    allows,
    isWhole,
    at: (position) => ({
      allows: (name) => allows(name) && !(name[0] === 'topic' && choice.isNamesake(name[1], position)),
      isWhole: (topic) => isWhole(topic) && !choice.isNamesake(topic, position),
    }),
  };
}

function checkCreationTimes({ undatedCount: count }: TopicChoice): readonly SnapshotCheck[] {
  return count === 0 ? [] : [{ check: 'selectedByName', outcome: 'note', params: { count } }];
}

async function addFromCoordinators(
  { names, matchTopics, task }: Search,
  logs: ScannedLogs,
  { sinceMs, selectedIds }: { readonly sinceMs: number; readonly selectedIds: ReadonlySet<string> },
): Promise<void> {
  const visit = (topic: string, use: (found: readonly Name[], isSelectedTopic: NameFilter) => void) =>
    visitTopic(logs, topic, task, (record, producerId) => {
      const found = record.timestamp < sinceMs ? [] : listRecordNames(topic, record);
      const isSelectedTopic = matchTopics(() => {
        const atMs = findUseTime(topic, record);
        return atMs === undefined ? undefined : { atMs };
      });
      use(producerId < 0 ? found : [...found, ['producerId', String(producerId)]], isSelectedTopic);
    });
  const selectedProducers = new NameSet();
  if (selectedIds.size > 0)
    await visit(TRANSACTION_STATE, (found) => {
      if (found.some(([kind, name]) => kind === 'transactionalId' && selectedIds.has(name)))
        selectedProducers.add(omitTopics(found));
    });
  await visit(CONSUMER_OFFSETS, (found, isSelectedTopic) => {
    // Offsets are part of the transaction that commits them, so a selected ID also adds the name of its input topic.
    if (found.some(selectedProducers.has)) names.add(found);
    else if (found.some(isSelectedTopic)) names.add(omitTopics(found));
  });
  await visit(TRANSACTION_STATE, (found, isSelectedTopic) => {
    if (found.some(isSelectedTopic) || omitTopics(found).some(names.has)) names.add(omitTopics(found));
  });
}

async function addFromHistory(
  { names, matchTopics, task }: Search,
  history: SnapshotHistory,
  { start, ownsEvent }: NameSelection,
): Promise<void> {
  const unrelated: (readonly Name[])[] = [];
  for (const event of [...history.baseline, ...history.events]) {
    if (start && event.seq <= start.sinceSeq) continue;
    const found = listEventNames(event, history);
    if (ownsEvent?.(event)) names.add(found);
    else if (found.some((name) => matchTopics(() => findUse(event, name[1]))(name)))
      names.add(omitTopics(found));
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

/**
 * Returns the position at which an event's client was launched for a topic, wrote, read or committed. States and metadata have none, because
 * they go on naming a topic after its deletion.
 */
function findUse({ seq, type, data }: AnyEvent, topic: string): Position | undefined {
  if (type === 'process.configured') {
    const launched = data.launchTopics?.find(({ name }) => name === topic);
    return launched && { atMs: launched.createdAtMs };
  }
  const isUse =
    type === 'frame.received' || type === 'frame.exchanged'
      ? data.api === 'Produce' || data.api === 'Fetch'
      : type === 'producer.recordAppended' ||
        type === 'recording.skipped' ||
        type === 'group.offsetCommitted';
  return isUse ? { seq } : undefined;
}

function omitTopics(names: readonly Name[]): readonly Name[] {
  return names.filter(([kind]) => kind !== 'topic');
}
