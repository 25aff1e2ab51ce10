import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { PartitionReader } from '#core/inspect/pages/partition-reader.ts';
import type { PartitionFiles } from '#core/inspect/read/partition-files.ts';
import type { RunningScan } from '#core/inspect/scan/scan-worker.ts';
import type { OffsetSummaryOptions } from '#core/inspect/summary/offset-summary.ts';
import type { PartitionView, SourcePartitionView } from '#core/inspect/views/log-views.ts';
import type { OffsetSummaryView } from '#core/inspect/views/summary-views.ts';
import type { ClusterTransaction } from '#core/lab-api/cluster-transaction.ts';
import type { GroupView } from '#core/lab-api/views/group-views.ts';
import type { LogSourceView } from '#core/lab-api/views/log-source-views.ts';

/**
 * A set of partition logs: those of a cluster, or of an opened directory or log snapshot. Methods that take a partition throw
 * the `LabError` NO_SUCH_PARTITION if it does not exist.
 */
export interface LogSource {
  /** The path or address that identifies the source in errors. */
  readonly path: string;
  /** Aborted when the source is closed. */
  readonly signal?: AbortSignal;
  /** Absent if the logs are reachable only through the Kafka protocol. */
  readonly files?: LogFiles;
  /** Returns all partitions, sorted by topic and partition number. */
  readonly listPartitions: (task: YieldingTask) => Promise<readonly SourcePartitionView[]>;
  readonly openPartition: (partition: TopicPartition) => Promise<PartitionReader>;
  /** Returns the coordinators' state of each transactional ID, or null if the source lacks `__transaction_state`. */
  readonly listTransactions: (task: YieldingTask) => Promise<readonly ClusterTransaction[] | null>;
  /** Returns the consumer groups sorted by ID, or null if the source lacks `__consumer_offsets`. */
  readonly listGroups: (task: YieldingTask) => Promise<readonly GroupView[] | null>;
  /**
   * Resolves when the state of every partition has loaded. Absent for a cluster.
   * @throws {NotALogError} If the path has been deleted, emptied or made unreadable since it was opened.
   */
  loadDirectory?(): Promise<LoadedDirectory>;
}

/** The state of a log directory as a whole. */
export interface LoadedDirectory
  extends Pick<LogSourceView, 'isCleanlyStopped' | 'files' | 'skippedFolders'> {
  /** The time up to which the source has data, or null if it has no timestamp. */
  readonly timeMs: number | null;
  /** True for a log snapshot of a running cluster. Other files can be a copy that lacks some segments. */
  readonly hasAllSegments: boolean;
}

/** Access to the files of a log source, which hex views and offset summaries require. */
export interface LogFiles {
  /** The disk from which to read them. For an opened source, it is confined by `createSourceDisk`. */
  readonly disk: Disk;
  /** The directory of the files that belong to no partition. */
  readonly directory: string;
  findPartition(partition: TopicPartition): Promise<PartitionFiles>;
  /** Runs the offset summary that `start` begins, cancelling the source's previous one. */
  summarize(start: StartSummary): Promise<OffsetSummaryView>;
}

/** Starts an offset summary with the options that depend on the source. */
export type StartSummary = (
  options: Pick<OffsetSummaryOptions, 'path' | 'depth' | 'liveOffsets'>,
) => RunningScan<OffsetSummaryView>;

/** The load status of a partition whose state a broker holds in memory. Its log gets no background integrity check. */
export const LOADED = { isEndKnown: true, isLsoKnown: true, isChecked: false, corruptions: [] };

/** The logs of a running cluster. */
export interface ClusterLogs extends Omit<LogSource, 'listTransactions' | 'listGroups'> {
  /** Returns the last known state of one partition without reading its batches. */
  readonly describePartition: (partition: TopicPartition) => PartitionView;
  /** A read waits for a new leader, unless `failsIfOffline` is set and a poll of a remote cluster has found the partition offline. */
  readonly openPartition: (
    partition: TopicPartition,
    options?: { readonly failsIfOffline: boolean },
  ) => Promise<PartitionReader>;
}

/**
 * Adds what the lab observed but logs do not store: the process, the transactional ID and the cause of a marker.
 * @param metadata Provides the transactional IDs of earlier launches.
 */
export function withHistory(
  logs: ClusterLogs,
  { producerIds, partitions }: History,
  metadata: { findTransactionalId(producerId: number): string | undefined },
  at: Seq,
): ClusterLogs {
  const addProcesses = <View extends PartitionView>(view: View): View => ({
    ...view,
    openTransactions: view.openTransactions.map((open) => ({
      ...open,
      processId: producerIds.findOwner(open.producerId, open.epoch, at),
    })),
  });
  return {
    ...logs,
    describePartition: (partition) => addProcesses(logs.describePartition(partition)),
    listPartitions: async (task) => (await logs.listPartitions(task)).map(addProcesses),
    openPartition: async (partition, options) => {
      const reader = await logs.openPartition(partition, options);
      return {
        ...reader,
        annotate(batch) {
          reader.annotate?.(batch);
          const { producerId, producerEpoch, marker } = batch;
          const copy = partitions.find(partition, at)?.findCopy(batch.baseOffset, at);
          batch.marker = marker && { ...marker, cause: copy?.markerCause ?? marker.cause };
          batch.processId =
            producerIds.findOwner(producerId, producerEpoch, at) ?? copy?.attempt?.request.processId ?? null;
          batch.transactionalId =
            producerIds.findTransactionalId(producerId) ?? metadata.findTransactionalId(producerId) ?? null;
        },
      };
    },
  };
}
