import { groupBy } from '#core/base/group-by.ts';
import type { Task } from '#core/base/task.ts';
import type { ExportTopicView, SnapshotPartitionView } from '#core/lab-api/views/snapshot-views.ts';
import { isUserTopic } from '#core/protocol/internal-topics.ts';
import { scanBatches } from '#core/snapshot/scope/coordinator-records.ts';
import { sumSizeBytes } from '#core/snapshot/source/log-snapshot.ts';
import type { Source } from '../sources/source.ts';
import { createLogScanner } from './export-source.ts';
import { listTopicOwners } from './run-scope.ts';

/** Records are counted only in the first few small topics, because that reads their logs. */
const COUNTED_MAX = { topics: 50, bytes: 64 * 1024 };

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
  const owners = recording && listTopicOwners(recording);
  const partitions = groupBy(await logs.listPartitions(task), ({ topic }) => topic);
  // The export of a remote cluster has no history, and therefore nothing of a deleted topic.
  const names = new Set([...partitions.keys(), ...((!cluster?.fetcher && owners?.keys()) || [])]);
  const programs = recording?.history.externalClients.list() ?? [];
  const views: ExportTopicView[] = [];
  for (const name of [...names].filter(isUserTopic).sort()) {
    const own = partitions.get(name);
    const isOfDemo = owners?.get(name) === 'demo';
    // Each launch deletes the topics of the previous demo. The recording has their names, but none of their data.
    if (
      own === undefined &&
      isOfDemo &&
      !recording?.history.partitions.find({ topic: name, partition: 0 })?.read(source.at).length
    )
      continue;
    const sizeBytes = own?.some((each) => each.sizeBytes < 0) ? -1 : sumSizeBytes(own ?? []);
    // An opened directory, which has no recording, is not counted, because its end offsets load later.
    const isCheap =
      recording && logs.files && views.length < COUNTED_MAX.topics && sizeBytes <= COUNTED_MAX.bytes;
    const users = programs.filter(({ topics }) => topics.includes(name));
    views.push({
      name,
      run: known?.demoTopics?.includes(name)
        ? 'demo'
        : known && owners?.has(name) && !isOfDemo
          ? 'sandbox'
          : null,
      isExternal:
        users.length > 0 || known?.externalIds?.has(cluster?.metadata.topic(name)?.id ?? '') === true,
      programs: [...new Set(users.map(({ transactionalId, clientId }) => transactionalId ?? clientId))],
      sizeBytes: own ? sizeBytes : null,
      counts: own && isCheap ? await countRecords(source, own, task).catch(() => null) : null,
    });
  }
  return views;
}

async function countRecords({ logs }: Source, partitions: readonly SnapshotPartitionView[], task: Task) {
  const counts = { records: 0, markers: 0 };
  for await (const { head } of scanBatches({ partitions, scanLog: createLogScanner(logs) }, () => true, task))
    counts[head.isControl ? 'markers' : 'records'] += head.count;
  return counts;
}
