import type { Cancel } from '#core/base/clock.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import type { PartitionFiles } from '#core/inspect/read/partition-files.ts';
import type { MetaProperties } from '#core/log/directory/meta-properties.ts';
import type { LogCapture } from '#core/log/log-capture.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';

/** The logs of a running broker, or the leaders' logs of a cluster. */
export interface LiveLogs extends MetaProperties, Pick<LogManager, 'directory' | 'get' | 'hold'> {
  partitions(): Iterable<PartitionLog>;
}

/** The segment files of one partition at the time of capture. */
export interface CapturedPartition extends PartitionFiles {
  /** Absent for the files of an opened directory. */
  readonly logEndOffset?: number;
}

/** A running broker's logs at one point in time. */
export interface CapturedLogs {
  /** Sorted by topic and partition number. */
  readonly partitions: readonly CapturedPartition[];
  /** Allows the captured segment files to be deleted again. */
  readonly release: Cancel;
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
    logEndOffset: logState.logEndOffset,
    checkpointedLogStart: logState.logStartOffset,
    segments: logState.segments.map(({ baseOffset, sizeBytes: size }) => ({
      baseOffset,
      size,
      path: `${logState.directory}/${segmentFileName(baseOffset, 'log')}`,
    })),
  };
}
