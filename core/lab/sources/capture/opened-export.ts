import type { ArchiveCodecs } from '#core/base/archive-codecs.ts';
import type { Platform } from '#core/base/platform.ts';
import { Task } from '#core/base/task.ts';
import { isFromRunningCluster, type SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import type { PartitionFilter } from '#core/snapshot/source/log-snapshot.ts';
import { readStoredTransactions } from '#core/snapshot/source/resolve-selection.ts';
import { isMetadataTopic, snapshotDirectory } from '#core/snapshot/source/snapshot-directory.ts';
import type { DirectoryLogSource } from '../../backends/files/directory-log-source.ts';
import { listRecordedEvents } from '../../recording/recording.ts';
import { captureHistory } from './capture-history.ts';
import { createLogScanner, type ExportSource } from './export-source.ts';

/**
 * The broker port written to a re-exported packet capture. It is Kafka's default, because a snapshot's timeline does not
 * store the port.
 */
const BROKER_PORT = 9092;

/** Prepares the export of an opened directory, or of a part of an opened log snapshot. */
export async function createOpenedExport(
  { clock }: Platform,
  codecs: ArchiveCodecs,
  source: DirectoryLogSource,
): Promise<ExportSource> {
  const { partitionFiles, path: directory, signal } = source;
  const { disk } = source.files;
  const history = await source.readRecording();
  const { archive } = source.view();
  const origin = archive && isFromRunningCluster(archive) ? archive : undefined;
  const note: SnapshotCheck = {
    check: history ? 'timelineForgotten' : 'onlyLogs',
    outcome: 'note',
    params: {},
  };
  const listOmissions = (isSelected: PartitionFilter) =>
    archive?.checks.filter(
      ({ check, params }) =>
        check === 'logOmitted' && isSelected({ topic: String(params['topic']), partition: 0 }),
    ) ?? [];
  return {
    readList: async ({ id }) => source.archive?.readList(id, new Task({ clock, signal })) ?? [],
    exportedSelection: archive?.selection,
    // Only the built-in brokers' events are exported.
    isFromBuiltInBroker: history !== null,
    readTransactions: (id) => readStoredTransactions(disk, partitionFiles, id, new Task({ clock, signal })),
    getHistory: ({ fromMs, toMs }) =>
      history &&
      captureHistory(history, listRecordedEvents(history), {
        fromMs,
        toMs,
        brokerPort: BROKER_PORT,
        originMs: archive?.timeline.originMs,
      }),
    checks: [
      ...(archive?.checks.filter(
        ({ check }) => check === 'redacted' || check === 'internalTopicsRewritten',
      ) ?? []),
      ...(history?.journal.hasAllSince(0) ? [] : [note]),
    ],
    scanLog: createLogScanner(source),
    async estimate(partitionFilter) {
      const partitions = (await source.listPartitions()).filter(
        (view) =>
          partitionFilter(view) && !isMetadataTopic(view.topic) && (!view.isInternal || view.sizeBytes > 0),
      );
      return { partitions, checks: listOmissions(partitionFilter) };
    },
    async snapshot(partitionFilter, task) {
      const snapshot = await snapshotDirectory({
        disk,
        codecs,
        directory,
        partitionFilter,
        nowMs: clock.nowMs(),
        task,
        origin,
        hasOnlySteps: Boolean(history) && partitionFiles.length === 0,
      });
      return { ...snapshot, checks: [...snapshot.checks, ...listOmissions(partitionFilter)] };
    },
  };
}
