/** The inputs of a transaction trace: logs and, where available, a history and frames. */

import type { Disk } from '#core/base/disk.ts';
import type { Task, YieldingTask } from '#core/base/task.ts';
import { loadBatch } from '#core/inspect/pages/file-partition-reader.ts';
import {
  findLogPosition,
  findOffsetByTimestamp,
  type TimestampLookupResult,
} from '#core/inspect/pages/index-lookup.ts';
import type { PartitionReader, ScannedBatch } from '#core/inspect/pages/partition-reader.ts';
import { type LogPosition, type WalkedBatch, walkBatches } from '#core/inspect/pages/walk-batches.ts';
import { sumSegmentBytes } from '#core/inspect/read/partition-files.ts';
import type { PartitionView } from '#core/inspect/views/log-views.ts';
import type { CapturedPartition } from '#core/snapshot/source/captured-logs.ts';
import type { Recording } from '../../sources/recording.ts';

/** A partition that is read through the Kafka protocol, and so has no index or producer snapshot files. */
export interface FetchedPartition
  extends Pick<PartitionView, 'topic' | 'partition' | 'lastStableOffset' | 'openTransactions'>,
    Pick<CapturedPartition, 'checkpointedLogStart'> {
  readonly reader: PartitionReader;
  /** The download limits of one scan and of the rest of the trace. All partitions share the object. */
  readonly limits: { readonly scanBytes: number; bytesLeft: number };
  /** Set once a scan has failed or has omitted batches because of a limit. */
  isIncomplete: boolean;
}

/** A partition that a trace can search. */
export type TracePartition = CapturedPartition | FetchedPartition;

/** The partitions that a trace can search. */
export interface TraceLogs<Partition = TracePartition> {
  readonly partitions: readonly Partition[];
  /** Returns the `__transaction_state` partitions that can hold a producer's records. If absent, all are searched. */
  findStateLogs?(producerId: number, transactionalId?: string): readonly Partition[];
}

/** The logs and history from which a trace is built. */
export interface TraceSource {
  readonly disk: Disk;
  readonly logs: TraceLogs;
  /** Null if the source has only logs. */
  readonly recorded: Pick<Recording, 'history' | 'frames'> | null;
  readonly task: YieldingTask & Pick<Task, 'setRemaining'>;
}

/** The inputs that a scan of one partition needs. */
export type TraceScanSource = Pick<TraceSource, 'disk' | 'task'>;

/** The current batch of a scan. It is valid until the next is read. */
export interface TraceBatch extends ScannedBatch {
  /** Set for a batch in a file, whose checksum has not been verified. */
  readonly walked?: WalkedBatch;
}

/** Callbacks for the parts of a log that a scan omits. */
interface ScanObserver {
  readonly onCorruption?: () => void;
  readonly onLimit?: () => void;
}

/** Returns true for a partition of a remote cluster. */
export function isFetched(log: TracePartition): log is FetchedPartition {
  return 'reader' in log;
}

/** Yields the batches from the one that contains `offset`, or an earlier one, to the end of the log or a download limit. */
export function scanBatchesFrom(
  source: TraceScanSource,
  log: TracePartition,
  offset: number,
  observer: ScanObserver = {},
): AsyncIterable<TraceBatch> {
  return isFetched(log)
    ? scanFetched(source, log, offset, observer)
    : scanFiles(source, log, offset, observer);
}

/** Describes where a scan from `offset` starts. Scans with equal keys read the same batches. */
export function findScanStart(
  { disk }: TraceScanSource,
  log: TracePartition,
  offset: number,
): { readonly key: string; readonly isLogStart: boolean } {
  if (isFetched(log)) return { key: String(offset), isLogStart: offset <= log.reader.logStartOffset };
  const from = findLogPosition(disk, log, offset);
  return {
    key: `${from?.segment} ${from?.position}`,
    isLogStart: from === undefined || (from.position === 0 && from.segment === log.segments[0]?.baseOffset),
  };
}

/** Returns the first record whose timestamp is at least `timestamp`. */
export function findRecordFrom(
  source: TraceScanSource,
  log: TracePartition,
  timestamp: number,
): Promise<TimestampLookupResult | undefined> {
  if (isFetched(log)) return log.reader.findOffsetByTimestamp(timestamp, source.task);
  return findOffsetByTimestamp(
    { disk: source.disk, files: log },
    { timestamp, fromOffset: 0 },
    beginPartitionSearch(source, log),
  );
}

/** Adds the size of a partition to the expected bytes and returns the task. */
export function beginPartitionSearch({ task }: TraceScanSource, files: CapturedPartition): YieldingTask {
  task.setRemaining(sumSegmentBytes([files]));
  return task;
}

async function* scanFetched(
  { task }: TraceScanSource,
  log: FetchedPartition,
  offset: number,
  { onLimit }: ScanObserver,
): AsyncGenerator<TraceBatch, void> {
  const { limits, reader } = log;
  const floor = Math.max(0, limits.bytesLeft - limits.scanBytes);
  for await (const batch of limits.bytesLeft > 0 ? reader.scan(offset, task).batches : []) {
    yield batch;
    limits.bytesLeft -= batch.head.size;
    if (limits.bytesLeft <= floor) break;
    await task.yieldIfDue(batch.head.size);
  }
  if (limits.bytesLeft > floor) return;
  log.isIncomplete = true;
  onLimit?.();
}

async function* scanFiles(
  { disk, task }: TraceScanSource,
  files: CapturedPartition,
  offset: number,
  { onCorruption = () => undefined }: ScanObserver,
): AsyncGenerator<TraceBatch, void> {
  const from = findLogPosition(disk, files, offset);
  if (from === undefined) return;
  task.setRemaining(countBytesFrom(files, from));
  // Bytes are counted per batch below, so the walk must not count them again.
  const uncounted = { yieldIfDue: () => task.yieldIfDue() };
  const options = { from, depth: 'headers', task: uncounted, usesListedSize: true, onCorruption } as const;
  for await (const walked of walkBatches(disk, files, options)) {
    const { scanner, segment } = walked;
    const { head } = scanner;
    yield {
      head,
      segment,
      walked,
      marker: scanner.tryReadMarker(),
      load: () => loadBatch(walked, uncounted),
    };
    const pause = task.yieldIfDue(head.size);
    if (pause !== undefined) await pause;
  }
}

function countBytesFrom({ segments }: CapturedPartition, { segment, position }: LogPosition): number {
  let bytes = -position;
  for (const { baseOffset, size } of segments) if (baseOffset >= segment) bytes += size;
  return Math.max(0, bytes);
}
