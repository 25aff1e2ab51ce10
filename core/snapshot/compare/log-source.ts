import type { Cancel } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import { findPartitionsAsync } from '#core/inspect/read/partition-files.ts';
import { readClusterId } from '#core/log/directory/meta-properties.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import { assertDirectoryReadable, assertPartitionReadable } from '../source/assert-readable.ts';
import type { PartitionSegments } from '../summary/summarize-partition.ts';

/** The segment files of one partition in a log source. */
export interface PartitionSource extends TopicPartition, PartitionSegments {
  readonly directory: string;
  /** Set only if the source is a running broker. */
  readonly lastStableOffset?: number;
}

/** A readable set of partition logs: a log directory, or a running broker's logs at one point in time. */
export interface LogSource {
  readonly label: string;
  readonly clusterId: string;
  /** Sorted by topic and partition number. */
  readonly partitions: readonly PartitionSource[];
  /** Releases the hold on the segment files. */
  readonly release: Cancel;
}

/**
 * Opens a log directory as a log source, yielding to the event loop between partitions.
 * @throws {NotALogError} If there are no logs, or if any is unreadable, which a comparison would misreport as deleted.
 */
export async function openDirectorySource(
  disk: Disk,
  {
    directory,
    label,
    yieldIfDue = () => undefined,
  }: {
    readonly directory: string;
    readonly label: string;
    readonly yieldIfDue?: () => Promise<void> | undefined;
  },
): Promise<LogSource> {
  assertDirectoryReadable(disk, directory);
  const all = await findPartitionsAsync(disk, directory, yieldIfDue);
  const partitions = all.filter(({ topic }) => topic !== '__cluster_metadata');
  for (const files of partitions) {
    assertPartitionReadable(disk, files);
    await yieldIfDue();
  }
  return {
    label,
    clusterId: readClusterId(disk, directory),
    partitions,
    release: () => undefined,
  };
}

/**
 * Captures the end positions of all of a running broker's logs in one event-loop tick. The caller must release the
 * source.
 */
export async function openLiveSource(logs: LogManager, label: string): Promise<LogSource> {
  const release = await logs.hold();
  const partitions = [...logs.partitions()].map((log): PartitionSource => {
    const logState = log.capture();
    return {
      ...logState.topicPartition,
      directory: logState.directory,
      lastStableOffset: logState.lastStableOffset,
      checkpointedLogStart: logState.logStartOffset,
      segments: logState.segments.map(({ baseOffset, sizeBytes: size }) => ({
        baseOffset,
        size,
        path: `${logState.directory}/${segmentFileName(baseOffset, 'log')}`,
      })),
    };
  });
  return { label, clusterId: logs.clusterId, partitions, release };
}
