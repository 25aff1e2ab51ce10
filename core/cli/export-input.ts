/** The sources of `fencepost export`: a log directory that is not in use, or a cluster. */

import type { Disk } from '#core/base/disk.ts';
import { verbatim } from '#core/base/message.ts';
import type { Platform } from '#core/base/platform.ts';
import { Scope } from '#core/base/scope.ts';
import type { Task } from '#core/base/task.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { ConnectionSettings } from '#core/client/security/connection-settings.ts';
import { findSourcePartitions } from '#core/inspect/cluster-copies.ts';
import { createFileReader } from '#core/inspect/pages/file-partition-reader.ts';
import { findOffsetByTimestamp, type TimestampLookupResult } from '#core/inspect/pages/index-lookup.ts';
import { NotALogError, type PartitionFiles } from '#core/inspect/read/partition-files.ts';
import { RemoteCluster } from '#core/lab/backends/remote/remote-cluster.ts';
import type { ExportSource } from '#core/lab/sources/capture/export-source.ts';
import { createRemoteExport, downloadPartitions } from '#core/lab/sources/capture/remote-export.ts';
import { NodeArchiveCodecs } from '#core/platform/node/node-archive-codecs.ts';
import { createTemporaryDirectory } from '#core/platform/node/temporary-directory.ts';
import {
  describeDirectory,
  listSourceTopics,
  readTopicMentions,
} from '#core/snapshot/scope/source-topics.ts';
import { assertPartitionReadable } from '#core/snapshot/source/assert-readable.ts';
import { createLogsDisk } from '#core/snapshot/source/logs-disk.ts';
import { type KnownTopics, readStoredTransactions } from '#core/snapshot/source/resolve-selection.ts';
import { snapshotDirectory } from '#core/snapshot/source/snapshot-directory.ts';
import { resolvePath } from './command.ts';

/** An opened log directory or cluster to export from. */
export interface ExportInput extends Pick<ExportSource, 'checks' | 'snapshot' | 'scanLog'> {
  /** Returns the topics that a log snapshot can select. */
  readTopics(): Promise<KnownTopics>;
  /** The disk from which to read the files of `loadPartition`. */
  readonly disk: Disk;
  readonly partitions: readonly TopicPartition[];
  /** Returns a partition's first record at or after a time. */
  findRecordFrom(partition: TopicPartition, timestampMs: number): Promise<TimestampLookupResult | undefined>;
  /** Returns a partition's files, which exist until `close`. */
  loadPartition(partition: TopicPartition): Promise<PartitionFiles>;
  close(): Promise<void>;
}

/** Opens the logs at the absolute path `directory`, which the user specified as `data`. @throws {NotALogError} If it contains no logs. */
export async function openDirectoryInput(
  platform: Platform,
  directory: string,
  data: string,
  task: Task,
): Promise<ExportInput> {
  const disk = createLogsDisk(platform.disk, directory);
  const partitions = await findSourcePartitions(disk, directory, task);
  const getFiles = (partition: TopicPartition): PartitionFiles => {
    const files = partitions.find((each) => partitionName(each) === partitionName(partition));
    if (files === undefined)
      throw new NotALogError(verbatim(`${data} has no partition ${partitionName(partition)}`));
    return files;
  };
  const scanLog = ({
    logStartOffset,
    ...partition
  }: TopicPartition & { readonly logStartOffset: number }) => {
    const reader = createFileReader({
      disk,
      files: getFiles(partition),
      logStartOffset,
      openTransactions: async () => [],
    });
    return reader.scan(logStartOffset, task).batches;
  };
  return {
    disk,
    partitions,
    async readTopics() {
      const { isOwn, ...evidence } = await describeDirectory(
        disk,
        directory,
        partitions.map(({ topic }) => topic),
        task,
      );
      const logs = partitions.map((files) => ({
        ...files,
        logStartOffset: files.checkpointedLogStart,
        lastStableOffset: Infinity,
        logEndOffset: Infinity,
      }));
      return {
        topics: listSourceTopics({
          ...evidence,
          ...(isOwn && { mentions: await readTopicMentions({ partitions: logs, scanLog }, task) }),
        }),
        readTransactions: (id) => readStoredTransactions(disk, partitions, id, task),
      };
    },
    checks: [{ check: 'onlyLogs', outcome: 'note', params: {} }],
    snapshot: (partitionFilter) =>
      snapshotDirectory({
        disk,
        codecs: new NodeArchiveCodecs(),
        directory,
        partitionFilter,
        nowMs: platform.clock.nowMs(),
        task,
      }),
    scanLog,
    findRecordFrom(partition, timestamp) {
      const files = getFiles(partition);
      assertPartitionReadable(disk, files);
      return findOffsetByTimestamp(
        { disk, files },
        { timestamp, fromOffset: files.checkpointedLogStart },
        task,
      );
    },
    loadPartition: async (partition) => getFiles(partition),
    close: async () => undefined,
  };
}

/** Connects to a cluster read-only. @throws {LabError} If the connection fails. */
export async function openClusterInput(
  platform: Platform,
  settings: ConnectionSettings,
  task: Task,
): Promise<ExportInput> {
  const cluster = await task.race(RemoteCluster.connect({ platform, settings }));
  const { logs, fetcher } = cluster;
  const scope = new Scope();
  const context = {
    platform,
    cluster,
    fetcher,
    createTempDirectory: () => resolvePath(createTemporaryDirectory('pack')),
  };
  const remote = createRemoteExport(context);
  return {
    ...remote,
    readTopics: async () => remote,
    disk: platform.disk,
    partitions: await logs.listPartitions(task),
    findRecordFrom: async (partition, timestampMs) =>
      (await logs.openPartition(partition)).findOffsetByTimestamp(timestampMs, task),
    async loadPartition(partition) {
      const snapshot = await downloadPartitions(context, [logs.describePartition(partition)], task);
      scope.add(snapshot.release);
      return snapshot.logs[0] as PartitionFiles;
    },
    close() {
      scope.close();
      return cluster.close();
    },
  };
}
