import { groupBy } from '#core/base/group-by.ts';
import type { Task } from '#core/base/task.ts';
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { ExportTopicView, SnapshotPartitionView } from '#core/lab-api/views/snapshot-views.ts';
import { CONSUMER_OFFSETS, isUserTopic, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { listRecordNames, scanBatches, visitTopic } from '#core/snapshot/scope/coordinator-records.ts';
import { NameSet } from '#core/snapshot/scope/names.ts';
import { listRecordTopics } from '#core/snapshot/scope/narrow-history.ts';
import type { Recording } from '../sources/recording.ts';
import type { Source } from '../sources/source.ts';
import { createLogScanner } from './export-source.ts';
import { sumSizesIfAllKnown } from './remote-export.ts';
import { listLastTopicStates } from './run-scope.ts';

/** Records are counted only in the first few small topics, because that reads their logs. */
const COUNTED_MAX = { topics: 50, bytes: 64 * 1024 };

/**
 * Caches the topic names found in the internal topics. The history records every later topic, so an entry is valid until the history's
 * first position changes.
 */
const COORDINATED = new WeakMap<History, { readonly first: number; readonly topics: readonly string[] }>();

/** The facts that only the user's own lab has about its topics. */
interface LabTopics {
  /** The topics of the demo's current run. */
  readonly demoTopics: readonly string[] | undefined;
  /** See `trackExternalTopics`. */
  readonly externalIds: ReadonlySet<string> | undefined;
}

/** Implements `snapshots.listTopics`. */
export async function listExportTopics(
  source: Source,
  known: LabTopics | undefined,
  task: Task,
): Promise<readonly ExportTopicView[]> {
  const { logs, lab, cluster } = source;
  lab?.stateReporter.flush();
  const recording = await source.readRecording();
  const states = recording && listLastTopicStates(recording);
  // A lesson's script removes only its own records, and the export of a remote cluster has no history.
  const removals = recording && !source.isLesson && !cluster?.fetcher ? findRemovals(recording) : undefined;
  const partitions = groupBy(await logs.listPartitions(task), ({ topic }) => topic);
  const names = new Set([...partitions.keys(), ...(await listRecordedTopics(source, task))]);
  const configured = lab?.processes
    .all()
    .flatMap(({ settings }) => [settings.topic, settings.consumer?.topic]);
  const programs = recording?.history.externalClients.list() ?? [];
  const views: ExportTopicView[] = [];
  for (const name of [...names].filter(isUserTopic).sort()) {
    const own = partitions.get(name);
    const isOfDemo = states?.get(name)?.workspace === 'demo';
    const sizeBytes = sumSizesIfAllKnown(own ?? []);
    // An opened directory, which has no recording, is not counted, because its end offsets load later.
    const isCheap =
      recording && logs.files && views.length < COUNTED_MAX.topics && sizeBytes <= COUNTED_MAX.bytes;
    const users = programs.filter(({ topics }) => topics.includes(name));
    const id = cluster?.metadata.topic(name)?.id ?? '';
    const isForeign = lab?.workspaces.isForeign('topicId', id) === true;
    const isOfLab = known && !isForeign && (states?.has(name) || configured?.includes(name));
    views.push({
      name,
      run: isOfDemo ? (known?.demoTopics?.includes(name) ? 'demo' : null) : isOfLab ? 'sandbox' : null,
      isForeign,
      // A file can also name a topic whose log was not selected.
      isDeleted: !own && !recording?.history.cluster.findTopic(name) && Boolean(lab || states?.has(name)),
      removedSeq: removals?.get(name) ?? 0,
      isExternal: users.length > 0 || known?.externalIds?.has(id) === true,
      programs: [...new Set(users.map(({ transactionalId, clientId }) => transactionalId ?? clientId))],
      sizeBytes: own ? sizeBytes : null,
      counts: own && isCheap ? await countRecords(source, own, task).catch(() => null) : null,
    });
  }
  return views;
}

/** Returns `ExportTopicView.removedSeq` by topic. A topic that no client used during the recording has no records in it. */
function findRemovals({ excerpts, history, journal, frames }: Recording): ReadonlyMap<string, Seq> {
  const [used, removals] = [new Set<string>(), new Map<string, Seq>()];
  const periods = [...excerpts, { history, events: journal.since(0) }];
  for (const [index, period] of periods.entries()) {
    const { cluster, first } = period.history;
    // The deletion may be among the events that were discarded before this period.
    for (const topic of used)
      if (periods[index - 1]?.history.cluster.findTopic(topic)?.id !== cluster.findTopic(topic, first)?.id)
        removals.set(topic, first);
    for (const { type, data, seq } of period.events) {
      const frame = type === 'frame.exchanged' ? frames.get(data.frame) : undefined;
      if (frame) for (const topic of listRecordTopics(frame)) used.add(topic);
      if (type === 'process.configured' || (type === 'log.appended' && data.marker === ''))
        used.add(data.topic);
      const isRemoval =
        type === 'topic.deleted' ||
        type === 'log.startRaised' ||
        (type === 'log.cleaned' && data.recordsAfter < data.recordsBefore);
      if (isRemoval && used.has(data.topic)) removals.set(data.topic, seq);
    }
  }
  return removals;
}

/**
 * Returns the topics that a lab or its log snapshot names in its recording or its internal topics. This includes deleted topics, whose
 * transactional IDs, groups and offsets an export can still contain.
 */
export async function listRecordedTopics(source: Source, task: Task): Promise<readonly string[]> {
  // The export of a remote cluster has no history.
  const recording = source.cluster?.fetcher ? undefined : await source.readRecording();
  if (!recording) return [];
  const { history } = recording;
  const { first } = history;
  if (COORDINATED.get(history)?.first !== first) {
    // The export itself reports a partition that is offline or unreadable.
    const topics = await listCoordinatedTopics(source, task).catch(() => undefined);
    if (topics) COORDINATED.set(history, { first, topics });
  }
  return [...listLastTopicStates(recording).keys(), ...(COORDINATED.get(history)?.topics ?? [])];
}

async function listCoordinatedTopics({ logs }: Source, task: Task): Promise<readonly string[]> {
  const scanned = { partitions: await logs.listPartitions(task), scanLog: createLogScanner(logs) };
  const names = new NameSet();
  for (const topic of [TRANSACTION_STATE, CONSUMER_OFFSETS])
    await visitTopic(scanned, topic, task, (record) =>
      names.add(listRecordNames(topic, record).filter(([kind]) => kind === 'topic')),
    );
  return names.list('topic');
}

async function countRecords({ logs }: Source, partitions: readonly SnapshotPartitionView[], task: Task) {
  const counts = { records: 0, markers: 0 };
  for await (const { head } of scanBatches({ partitions, scanLog: createLogScanner(logs) }, () => true, task))
    counts[head.isControl ? 'markers' : 'records'] += head.count;
  return counts;
}
