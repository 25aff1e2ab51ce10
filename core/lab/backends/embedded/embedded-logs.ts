import type { Disk } from '#core/base/disk.ts';
import { comparePartitions, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import type { PartitionFiles } from '#core/inspect/read/partition-files.ts';
import type { RunningScan } from '#core/inspect/scan/scan-worker.ts';
import type { LivePartitionOffsets } from '#core/inspect/summary/offset-summary.ts';
import type { FileKind, PartitionView, SourcePartitionView } from '#core/inspect/views/log-views.ts';
import type { OffsetSummaryView } from '#core/inspect/views/summary-views.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { type ClusterLogs, LOADED } from '../../cluster/logs/log-source.ts';
import type { BrokerRouter } from './broker-router.ts';
import { createLiveReader, listOpenTransactions } from './live-partition-reader.ts';

/** The files that belong to a partition rather than to one segment. */
const PARTITION_FILES: readonly { readonly name: string; readonly kind: FileKind }[] = [
  { name: 'leader-epoch-checkpoint', kind: 'leader-epoch-checkpoint' },
  { name: 'partition.metadata', kind: 'partition-metadata' },
];

/** Creates the log source of the embedded brokers, whose data is in `directory`. It reads each partition from its leader. */
export function createEmbeddedLogs(router: BrokerRouter, disk: Disk, directory: string): ClusterLogs {
  let summary: RunningScan<OffsetSummaryView> | undefined;
  const toView = (log: PartitionLog): PartitionView => {
    const view = toPartitionView(log, disk);
    const state = router.metadata.partition(log.topicPartition);
    if (state === undefined || router.nodes.length === 1) return view;
    const { leader, leaderEpoch, replicas, isr } = state;
    return { ...view, leaderEpoch, replication: { leader, replicas, isr } };
  };
  const getLog = (partition: TopicPartition): PartitionLog => {
    const log = router.findReplica(partition)?.log;
    if (log !== undefined) return log;
    throw labError(
      'NO_SUCH_PARTITION',
      labMessage('lab.noPartition', { partition: partitionName(partition) }),
      'hint.selectAnother',
    );
  };
  return {
    path: directory,
    describePartition: (partition) => toView(getLog(partition)),
    async openPartition(partition) {
      await router.whenReadable();
      const opened = getLog(partition);
      return createLiveReader(() => {
        const current = router.findReplica(partition)?.log;
        return current?.topicId === opened.topicId ? current : opened;
      });
    },
    async listPartitions(task) {
      const views: SourcePartitionView[] = [];
      for (const listed of router.listReplicas()) {
        const log = router.findReplica(listed.log.topicPartition)?.log;
        if (log !== undefined) views.push({ ...toView(log), ...LOADED });
        // The internal topics alone have 100 partitions, and every file needs a stat call.
        await task.yieldIfDue();
      }
      return views.sort(comparePartitions);
    },
    files: {
      disk,
      directory,
      findPartition: async (partition) => toPartitionFiles(getLog(partition)),
      summarize(start) {
        const liveOffsets = Object.fromEntries(
          router.listReplicas().map(({ log }) => [partitionName(log.topicPartition), toOffsets(log)]),
        );
        summary?.cancel();
        summary = start({ path: directory, depth: 'contents', liveOffsets });
        return summary.result;
      },
    },
  };
}

/** The files of a log that was never written change only with its leader epoch. Most internal partitions stay so. */
const unusedViews = new WeakMap<PartitionLog, PartitionView>();

function toPartitionView(log: PartitionLog, disk: Disk): PartitionView {
  if (log.logEndOffset > 0) return readPartitionView(log, disk);
  const cached = unusedViews.get(log);
  const view = cached?.leaderEpoch === log.leaderEpoch ? cached : readPartitionView(log, disk);
  unusedViews.set(log, view);
  return view;
}

function readPartitionView(log: PartitionLog, disk: Disk): PartitionView {
  const { topic, partition } = log.topicPartition;
  const shared = PARTITION_FILES.flatMap(({ name, kind }) => {
    const sizeBytes = disk.stat(`${log.directory}/${name}`)?.size;
    return sizeBytes === undefined ? [] : [{ name, kind, sizeBytes }];
  });
  return {
    topic,
    partition,
    isInternal: topic.startsWith('__'),
    leaderEpoch: log.leaderEpoch,
    sizeBytes: log.sizeBytes,
    logStartOffset: log.logStartOffset,
    lastStableOffset: log.lastStableOffset,
    highWatermark: log.highWatermark,
    logEndOffset: log.logEndOffset,
    segments: log.segments().map(({ baseOffset, nextOffset, sizeBytes, isActive, files }) => ({
      baseOffset,
      nextOffset,
      sizeBytes,
      isActive,
      files: [...files, ...shared],
    })),
    openTransactions: listOpenTransactions(log),
  };
}

function toPartitionFiles(log: PartitionLog): PartitionFiles {
  const { topicPartition, directory, logStartOffset } = log;
  const segments = log.segments().map(({ baseOffset, sizeBytes }) => ({
    baseOffset,
    size: sizeBytes,
    path: `${directory}/${segmentFileName(baseOffset, 'log')}`,
  }));
  return { ...topicPartition, directory, segments, checkpointedLogStart: logStartOffset };
}

function toOffsets(log: PartitionLog): LivePartitionOffsets {
  const sizes = Object.fromEntries(
    log.segments().map(({ baseOffset, sizeBytes }) => [baseOffset, sizeBytes]),
  );
  const { directory, logStartOffset, highWatermark } = log;
  return { directory, logStartOffset, highWatermark, sizes };
}
