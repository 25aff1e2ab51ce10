import type { Cancel } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import { findPartitionsAsync, type PartitionFiles } from '#core/inspect/read/partition-files.ts';
import type { MetaProperties } from '#core/log/directory/meta-properties.ts';
import type { LogCapture } from '#core/log/log-capture.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { CLUSTER_METADATA } from '#core/protocol/internal-topics.ts';
import { assertDirectoryReadable, assertPartitionReadable } from './assert-readable.ts';

/** The logs of a running broker, or the leaders' logs of a cluster. */
export interface LiveLogs extends MetaProperties, Pick<LogManager, 'directory' | 'get' | 'hold'> {
  partitions(): Iterable<PartitionLog>;
}

/** The segment files of one partition at the time of capture. */
export interface CapturedPartition extends PartitionFiles {
  /** Set only if the source is a running broker. */
  readonly lastStableOffset?: number;
  /** Set only if the source is a running broker. */
  readonly logEndOffset?: number;
}

/** A readable set of partition logs: a log directory, or a running broker's logs at one point in time. */
export interface CapturedLogs {
  /** Sorted by topic and partition number. */
  readonly partitions: readonly CapturedPartition[];
  /** Allows the captured segment files to be deleted again. */
  readonly release: Cancel;
}

/**
 * Lists the logs of a directory, yielding to the event loop between partitions.
 * @throws {NotALogError} If there are no logs, or if any is unreadable.
 */
export async function captureDirectory(
  disk: Disk,
  {
    directory,
    selected,
    yieldIfDue = () => undefined,
  }: {
    readonly directory: string;
    /** The copies to read, if `directory` holds several log directories. */
    readonly selected?: readonly PartitionFiles[] | undefined;
    readonly yieldIfDue?: () => Promise<void> | undefined;
  },
): Promise<CapturedLogs> {
  assertDirectoryReadable(disk, directory);
  const all = selected ?? (await findPartitionsAsync(disk, directory, yieldIfDue));
  const partitions = all.filter(({ topic }) => topic !== CLUSTER_METADATA);
  for (const files of partitions) {
    assertPartitionReadable(disk, files);
    await yieldIfDue();
  }
  return { partitions, release: () => undefined };
}

/**
 * Captures the end positions of all of a running broker's logs in one event-loop tick. The caller must release the
 * source.
 */
export async function captureLiveLogs(logs: LiveLogs): Promise<CapturedLogs> {
  const release = await logs.hold();
  const partitions = [...logs.partitions()].map((log) => toCapturedPartition(log.capture()));
  return { partitions, release };
}

/** Returns the segment files of a captured log. */
export function toCapturedPartition(logState: LogCapture): CapturedPartition {
  return {
    ...logState.topicPartition,
    directory: logState.directory,
    lastStableOffset: logState.lastStableOffset,
    logEndOffset: logState.logEndOffset,
    checkpointedLogStart: logState.logStartOffset,
    segments: logState.segments.map(({ baseOffset, sizeBytes: size }) => ({
      baseOffset,
      size,
      path: `${logState.directory}/${segmentFileName(baseOffset, 'log')}`,
    })),
  };
}
