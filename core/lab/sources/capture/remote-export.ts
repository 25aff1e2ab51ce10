import type { Platform } from '#core/base/platform.ts';
import { Task } from '#core/base/task.ts';
import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
import { createFileReader } from '#core/inspect/pages/file-partition-reader.ts';
import type { PartitionView, SourcePartitionView } from '#core/inspect/views/log-views.ts';
import { LabError, labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { SnapshotCheck, SnapshotPartitionView } from '#core/lab-api/views/snapshot-views.ts';
import { randomUuid } from '#core/protocol/uuid.ts';
import type { LogFetcher } from '#core/snapshot/fetch/log-fetcher.ts';
import { type FetchedSnapshot, snapshotFetchedLogs } from '#core/snapshot/fetch/snapshot-fetched-logs.ts';
import { listSourceTopics } from '#core/snapshot/scope/source-topics.ts';
import {
  isCoordinatorTopic,
  type PartitionFilter,
  sumSizeBytes,
} from '#core/snapshot/source/log-snapshot.ts';
import type { KnownTopics } from '#core/snapshot/source/resolve-selection.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { createLogScanner, type ExportSource } from './export-source.ts';
import { createTransactionReader } from './transaction-reader.ts';

/**
 * Size limit for exporting an internal topic, which holds data for the whole cluster. The offset limit applies if the
 * topic's size is unknown.
 */
const INTERNAL_TOPIC_MAX = { bytes: 256 * 1024 * 1024, offsets: 2_000_000 };
/** The same limit for a preview, which downloads the selected and the internal topics again for each selection. */
const PREVIEW_MAX = { bytes: 32 * 1024 * 1024, offsets: 250_000 };

/** The dependencies of an export from a remote cluster. */
export interface RemoteExportContext {
  readonly platform: Platform;
  readonly cluster: Cluster;
  readonly fetcher: LogFetcher;
  /** Creates an empty temporary directory for the downloaded logs and returns its path. */
  readonly createTempDirectory: () => string;
}

/** Prepares the export of a remote cluster. Internal topics that are unreadable or very large are omitted with a note. */
export function createRemoteExport(context: RemoteExportContext): ExportSource & KnownTopics {
  const { cluster, platform } = context;
  const { clock, disk } = platform;
  /** Scans read this copy once it exists, so that no log is downloaded twice. */
  let downloaded: FetchedSnapshot | undefined;
  return {
    topics: listSourceTopics({ present: cluster.metadata.topics() }),
    readTransactions: createTransactionReader(cluster, clock),
    getHistory: () => null,
    checks: [],
    canPreview: (partitions) => !isTooLarge(partitions, PREVIEW_MAX),
    scanLog(partition, task) {
      const files = downloaded?.logs.find((log) => isSamePartition(log, partition));
      if (files === undefined) return createLogScanner(cluster.logs)(partition, task);
      const { logStartOffset } = partition;
      const reader = createFileReader({ disk, files, logStartOffset, openTransactions: async () => [] });
      return reader.scan(logStartOffset, task).batches;
    },
    async estimate(partitionFilter) {
      const { views, checks } = await selectPartitions(context, partitionFilter, new Task({ clock }));
      return {
        partitions: views.filter(
          ({ topic, highWatermark }) => !isCoordinatorTopic(topic) || highWatermark !== 0,
        ),
        checks: [{ check: 'fetched', outcome: 'note', params: {} }, ...checks, ...checkOffline(views)],
      };
    },
    async snapshot(partitionFilter, task) {
      const { views, checks } = await selectPartitions(context, partitionFilter, task);
      // The download retries while a leader is elected, so an offline partition is an error only afterwards.
      downloaded = await downloadPartitions(context, views, task).catch(async (error: unknown) => {
        task.throwIfCancelled();
        if (!(error instanceof LabError) || error.failure.localizable.message.key !== 'lab.readFailed')
          throw error;
        const names = new Set(views.map(partitionName));
        const current = await cluster.logs.listPartitions(task);
        const offline = current.find((view) => view.isOffline && names.has(partitionName(view)));
        if (offline === undefined) throw error;
        const message = labMessage('lab.partitionOffline', { partition: partitionName(offline) });
        throw labError('CANNOT_READ', message, 'hint.exportWithoutOffline');
      });
      return { ...downloaded, checks: [...downloaded.checks, ...checks] };
    },
  };
}

/**
 * Downloads exactly the given partitions. The caller must release the result.
 * @throws {LabError} If a partition cannot be read, or its topic is replaced meanwhile.
 */
export async function downloadPartitions(
  { platform, cluster, fetcher, createTempDirectory }: RemoteExportContext,
  views: readonly PartitionView[],
  task: Task,
): Promise<FetchedSnapshot> {
  const { metadata } = cluster;
  const topics = [...Map.groupBy(views, ({ topic }) => topic)].map(([name, members]) => ({
    name,
    members,
    id: metadata.topic(name)?.id ?? name,
  }));
  const partitions = topics.flatMap(({ name, members, id }) => {
    // Generate a topic ID if the cluster predates Kafka 2.8 and has none, because current brokers require one.
    const topicId = id === name ? randomUuid(platform.random) : id;
    return members.map((view) => ({ topicId, ...view }));
  });
  const snapshot = await snapshotFetchedLogs({
    ...platform,
    fetcher,
    task,
    partitions,
    directory: createTempDirectory(),
    clusterId: metadata.clusterId(),
    sizeBytes: sumSizesIfAllKnown(views),
  });
  await cluster.refresh?.();
  const replaced = topics.find(({ name, id }) => (metadata.topic(name)?.id ?? id) !== id);
  if (replaced === undefined) return snapshot;
  snapshot.release();
  throw labError(
    'SOURCE_CHANGED',
    labMessage('lab.topicRecreated', { topic: replaced.name }),
    'hint.exportAgain',
  );
}

async function selectPartitions(
  { cluster, fetcher }: RemoteExportContext,
  partitionFilter: PartitionFilter,
  task: Task,
) {
  const selected = (await cluster.logs.listPartitions(task)).filter(partitionFilter);
  const internal = selected.filter(({ topic }) => isCoordinatorTopic(topic));
  // If only internal topics were selected, export them regardless of their size.
  const optional = Map.groupBy(internal.length < selected.length ? internal : [], ({ topic }) => topic);
  const checks: SnapshotCheck[] = [];
  const omitted = new Set<string>();
  for (const [topic, views] of optional) {
    const isReadable =
      views.every(({ isEndKnown, isOffline }) => isEndKnown && !isOffline) &&
      (await task.race(fetcher.isReadable(views[0] as PartitionView)));
    if (isReadable && !isTooLarge(views, INTERNAL_TOPIC_MAX)) continue;
    omitted.add(topic);
    checks.push({
      check: isReadable ? 'topicTooLarge' : 'topicUnreadable',
      outcome: 'note',
      params: { topic },
    });
  }
  return { views: selected.filter(({ topic }) => !omitted.has(topic)), checks };
}

function checkOffline(views: readonly SourcePartitionView[]): SnapshotCheck[] {
  const offline = views.filter(({ isOffline }) => isOffline).map(partitionName);
  const [first] = offline;
  return first === undefined
    ? []
    : [{ check: 'partitionsOffline', outcome: 'bad', params: { count: offline.length, first } }];
}

function isTooLarge(views: readonly SnapshotPartitionView[], max: typeof INTERNAL_TOPIC_MAX): boolean {
  const sizeBytes = sumSizesIfAllKnown(views);
  if (sizeBytes >= 0) return sizeBytes > max.bytes;
  return views.reduce((sum, view) => sum + view.highWatermark - view.logStartOffset, 0) > max.offsets;
}

/** Returns −1 if any size is unknown. */
export function sumSizesIfAllKnown(views: readonly SnapshotPartitionView[]): number {
  return views.some(({ sizeBytes }) => sizeBytes < 0) ? -1 : sumSizeBytes(views);
}
