import type { Task } from '#core/base/task.ts';
import { PRESENT } from '#core/history/timeline.ts';
import type { ExportTopicView, SnapshotPartitionView } from '#core/lab-api/views/snapshot-views.ts';
import { isUserTopic } from '#core/protocol/internal-topics.ts';
import { scanBatches } from '#core/snapshot/scope/coordinator-records.ts';
import type { SourceTopic } from '#core/snapshot/scope/topic-choice.ts';
import { findHistory } from '../recording/recording.ts';
import { createLogScanner } from '../sources/capture/export-source.ts';
import { sumSizesIfAllKnown } from '../sources/capture/remote-export.ts';
import type { RunScope } from '../sources/capture/run-scope.ts';
import type { Source } from '../sources/source.ts';
import { readSourceTopics } from './read-source-topics.ts';

/** Records are counted only in the first few small topics, because that reads their logs. */
const COUNTED_MAX = { topics: 50, bytes: 64 * 1024 };

/** The facts that only the user's own lab has about its topics. */
interface LabTopics {
  /** The demo's current run. */
  readonly demo: RunScope | undefined;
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
  const topics = await readSourceTopics(source, task);
  const recording = await source.readRecording();
  const partitions = Map.groupBy(await logs.listPartitions(task), ({ topic }) => topic);
  const views: ExportTopicView[] = [];
  for (const topic of topics.filter(({ name }) => isUserTopic(name)).sort(compareTopics)) {
    const { key, name, workspace, deletedSeq } = topic;
    const isDeleted = deletedSeq !== undefined;
    const own = isDeleted ? undefined : partitions.get(name);
    const sizeBytes = sumSizesIfAllKnown(own ?? []);
    // An opened directory, which has no recording, is not counted, because its end offsets load later.
    const isCheap =
      recording && logs.files && views.length < COUNTED_MAX.topics && sizeBytes <= COUNTED_MAX.bytes;
    // Deleting a topic removes it from its clients' lists.
    const lastSeq = isDeleted ? deletedSeq - 1 : PRESENT;
    const history = recording && findHistory(recording, lastSeq);
    const users = history?.externalClients.list(lastSeq).filter(({ topics }) => topics.includes(name)) ?? [];
    const id = isDeleted ? '' : (cluster?.metadata.topic(name)?.id ?? '');
    const isForeign = !isDeleted && lab?.workspaces.isForeign('topicId', id) === true;
    const isOfDemo = known?.demo?.hasTopic(topic) === true;
    views.push({
      key,
      name,
      run:
        workspace === 'demo'
          ? isOfDemo
            ? 'demo'
            : null
          : known && workspace && !isForeign
            ? 'sandbox'
            : null,
      isForeign,
      isDeleted,
      deletedAtMs: (deletedSeq && history?.timeAt(deletedSeq)) || null,
      isExternal: users.length > 0 || known?.externalIds?.has(id) === true,
      programs: [...new Set(users.map(({ transactionalId, clientId }) => transactionalId ?? clientId))],
      sizeBytes: own ? sizeBytes : null,
      counts: own && isCheap ? await countRecords(source, own, task).catch(() => null) : null,
    });
  }
  return views;
}

/** Orders topics by name, and those of one name from the latest to the oldest. */
function compareTopics(a: SourceTopic, b: SourceTopic): number {
  return a.name === b.name
    ? (b.deletedSeq ?? Infinity) - (a.deletedSeq ?? Infinity)
    : a.name < b.name
      ? -1
      : 1;
}

async function countRecords({ logs }: Source, partitions: readonly SnapshotPartitionView[], task: Task) {
  const counts = { records: 0, markers: 0 };
  const scanLog = createLogScanner(logs);
  // DeleteRecords can move the log start offset into a batch.
  for (const partition of partitions)
    for await (const { head } of scanBatches({ partitions: [partition], scanLog }, () => true, task))
      counts[head.isControl ? 'markers' : 'records'] += Math.min(
        head.count,
        head.lastOffset + 1 - partition.logStartOffset,
      );
  return counts;
}
