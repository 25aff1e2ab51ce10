/**
 * Takes a consistent log snapshot of a running broker. The end positions and in-memory state of all logs are captured
 * in one event-loop tick. The files are then copied up to those positions while producers keep writing. The result
 * equals the directory that a clean shutdown at that instant would have left.
 */
import { type Clock, sleep } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import { comparePartitions, parsePartitionName, partitionName } from '#core/base/topic-partition.ts';
import {
  LEADER_EPOCH_FILE,
  PARTITION_METADATA_FILE,
  parseSegmentFileName,
  segmentFileName,
} from '#core/format/file-names.ts';
import { formatPartitionMetadata } from '#core/format/partition-metadata.ts';
import type { PreparedTransactionView, SnapshotPartitionView } from '#core/lab-api/views/snapshot-views.ts';
import { formatCheckpoint } from '#core/log/directory/checkpoint-file.ts';
import { CLEAN_SHUTDOWN_FILE, CLEAN_SHUTDOWN_TEXT } from '#core/log/directory/log-directory.ts';
import {
  formatMetaProperties,
  META_PROPERTIES_FILE,
  type MetaProperties,
} from '#core/log/directory/meta-properties.ts';
import type { LogCapture, SegmentCapture } from '#core/log/log-capture.ts';
import type { LiveLogs } from './captured-logs.ts';
import { createCheckpointFiles, createClusterFile, tryReadClusterState } from './directory-files.ts';
import {
  createMemoryFile,
  isCoordinatorTopic,
  type LogSnapshot,
  type PartitionFilter,
  referenceFileIfExists,
  referenceFilePrefix,
  type SnapshotFile,
  sumSizeBytes,
} from './log-snapshot.ts';
import { checkIncompleteTransactions } from './prepared-transactions.ts';

export interface LiveSnapshotOptions {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly logs: LiveLogs;
  readonly partitionFilter: PartitionFilter;
  /** Returns the transactions that are currently in PrepareCommit or PrepareAbort. */
  readonly listPreparedTransactions: () => readonly PreparedTransactionView[];
}

/**
 * Maximum wait for a moment when no transaction is in PrepareCommit or PrepareAbort. Markers are written within one or
 * two event-loop ticks, so such moments are frequent even under load.
 */
const MARKER_WAIT_MS_MAX = 500;
const MARKER_POLL_MS = 1;

/**
 * Captures the logs, preferably while no transaction is waiting for its markers. The files are retained until the
 * snapshot is released.
 */
export async function snapshotLiveLogs(source: LiveSnapshotOptions): Promise<LogSnapshot> {
  const { logs, clock, disk, partitionFilter } = source;
  const release = await logs.hold();
  try {
    const deadlineMs = clock.monotonicMs() + MARKER_WAIT_MS_MAX;
    while (source.listPreparedTransactions().length > 0 && clock.monotonicMs() < deadlineMs) {
      await sleep(clock, MARKER_POLL_MS);
    }
    // Do not await between the check above and the capture of the last log.
    const nowMs = clock.nowMs();
    const decided = source
      .listPreparedTransactions()
      .map((transaction) => restrictToSelection(transaction, partitionFilter));
    const logStates = [...logs.partitions()]
      .filter(({ topicPartition }) => partitionFilter(topicPartition))
      .map((log) => log.capture())
      .filter((logState) => !isCoordinatorTopic(logState.topicPartition.topic) || logState.logEndOffset > 0);
    // The capture is complete. Write buffered index entries, so that the files contain at least the captured sizes.
    for (const { topicPartition } of logStates) logs.get(topicPartition)?.storeQuietly();
    logStates.sort((a, b) => comparePartitions(a.topicPartition, b.topicPartition));
    const { partitions, files, openProducers } = collectCapturedFiles(disk, logs, logStates, nowMs);
    return {
      point: 'turn',
      clusterId: logs.clusterId,
      partitions,
      files: [
        ...createClusterFile(tryReadClusterState(disk, logs.directory), { partitionFilter, nowMs }),
        ...files,
      ],
      checks: [
        {
          check: 'oneTurn',
          outcome: 'good',
          params: {
            partitions: partitions.length,
            sizeBytes: sumSizeBytes(partitions),
          },
        },
        ...checkIncompleteTransactions(
          logStates.flatMap(({ openProducers }) => openProducers),
          decided,
        ),
      ],
      decided,
      openProducers,
      assertUnchanged: () => undefined,
      release,
    };
  } catch (error) {
    release();
    throw error;
  }
}

/** Returns the files that a clean shutdown would leave in a log directory with the captured logs. */
export function collectCapturedFiles(
  disk: Disk,
  logs: MetaProperties & { readonly directory: string },
  logStates: readonly LogCapture[],
  nowMs: number,
): Pick<LogSnapshot, 'partitions' | 'files' | 'openProducers'> {
  const partitions = logStates.map(toManifestPartition);
  const checkpointed = logStates.map((logState) => ({
    ...toManifestPartition(logState),
    firstSegmentOffset: logState.segments[0]?.baseOffset ?? logState.logStartOffset,
  }));
  const files = [
    ...createIdentityFiles(logs, nowMs),
    ...createCheckpointFiles(disk, logs.directory, checkpointed, nowMs),
    ...logStates.flatMap((logState) => collectPartitionFiles(disk, logState, nowMs)),
  ];
  const openProducers = new Map(
    logStates.map((log) => [partitionName(log.topicPartition), log.openProducers]),
  );
  return { partitions, files, openProducers };
}

function restrictToSelection(
  transaction: PreparedTransactionView,
  partitionFilter: PartitionFilter,
): PreparedTransactionView {
  const isSelected = (name: string): boolean => {
    const partition = parsePartitionName(name);
    return partition !== undefined && partitionFilter(partition);
  };
  return { ...transaction, partitions: transaction.partitions.filter(isSelected) };
}

/** Returns the manifest's entry for a captured log. */
export function toManifestPartition(logState: LogCapture): SnapshotPartitionView {
  return {
    ...logState.topicPartition,
    isInternal: isCoordinatorTopic(logState.topicPartition.topic),
    logStartOffset: logState.logStartOffset,
    lastStableOffset: logState.lastStableOffset,
    highWatermark: logState.highWatermark,
    logEndOffset: logState.logEndOffset,
    sizeBytes: sumSizeBytes(logState.segments),
  };
}

function createIdentityFiles(logs: MetaProperties, nowMs: number): readonly SnapshotFile[] {
  const { clusterId, nodeId, directoryId } = logs;
  return [
    createMemoryFile(META_PROPERTIES_FILE, formatMetaProperties({ clusterId, nodeId, directoryId }), nowMs),
    createMemoryFile(CLEAN_SHUTDOWN_FILE, CLEAN_SHUTDOWN_TEXT, nowMs),
  ];
}

/** Returns the files that a clean shutdown would leave in the directory of a captured log. */
export function collectPartitionFiles(
  disk: Disk,
  logState: LogCapture,
  nowMs: number,
): readonly SnapshotFile[] {
  const folder = partitionName(logState.topicPartition);
  const epochs = logState.epochs.map(({ epoch, startOffset }) => `${epoch} ${startOffset}`);
  return [
    ...logState.segments.flatMap((segment) => collectSegmentFiles(disk, logState, segment)),
    ...collectProducerSnapshots(disk, logState),
    // Kafka writes no producer snapshot for a log that was never appended to.
    ...(logState.logEndOffset === 0
      ? []
      : [
          createMemoryFile(
            `${folder}/${segmentFileName(logState.logEndOffset, 'snapshot')}`,
            logState.producerSnapshot,
            nowMs,
          ),
        ]),
    createMemoryFile(`${folder}/${LEADER_EPOCH_FILE}`, formatCheckpoint(epochs), nowMs),
    createMemoryFile(
      `${folder}/${PARTITION_METADATA_FILE}`,
      formatPartitionMetadata(logState.topicId),
      nowMs,
    ),
  ];
}

function collectSegmentFiles(
  disk: Disk,
  logState: LogCapture,
  segment: SegmentCapture,
): readonly SnapshotFile[] {
  const folder = partitionName(logState.topicPartition);
  const file = (
    kind: 'log' | 'index' | 'timeindex' | 'txnindex',
    sizeBytes: number | undefined,
    end?: Buffer,
  ): readonly SnapshotFile[] => {
    const name = segmentFileName(segment.baseOffset, kind);
    const from = `${logState.directory}/${name}`;
    const size = sizeBytes ?? disk.stat(from)?.size;
    return size === undefined
      ? []
      : [referenceFilePrefix(disk, from, { path: `${folder}/${name}`, sizeBytes: size, end })];
  };
  const { active } = segment;
  const log = file('log', segment.sizeBytes);
  if (active === undefined) {
    const sealed = (['index', 'timeindex', 'txnindex'] as const).flatMap((kind) => file(kind, undefined));
    return [...log, ...sealed];
  }
  // A crashed broker or a full disk cannot store the latest entries. A broker rebuilds missing indexes, but would trust short ones.
  const isStored = (kind: 'index' | 'timeindex', sizeBytes: number) =>
    sizeBytes === 0 || sumSizeBytes(file(kind, undefined)) >= sizeBytes;
  const hasIndexes = isStored('index', active.indexBytes) && isStored('timeindex', active.timeIndexBytes);
  return [
    ...log,
    ...(hasIndexes
      ? [
          ...file('index', active.indexBytes),
          ...file('timeindex', active.timeIndexBytes, active.finalTimeIndexEntry),
        ]
      : []),
    ...(active.transactionIndexBytes === 0 ? [] : file('txnindex', active.transactionIndexBytes)),
  ];
}

/** Returns the producer snapshots at segment base offsets, from which recovery starts. These files are immutable. */
function collectProducerSnapshots(disk: Disk, logState: LogCapture): readonly SnapshotFile[] {
  const baseOffsets = new Set(logState.segments.map(({ baseOffset }) => baseOffset));
  return disk.list(logState.directory).flatMap(({ name }) => {
    const parsed = parseSegmentFileName(name);
    if (parsed?.kind !== 'snapshot' || parsed.temporary !== '') return [];
    if (parsed.baseOffset >= logState.logEndOffset || !baseOffsets.has(parsed.baseOffset)) return [];
    const from = `${logState.directory}/${name}`;
    return referenceFileIfExists(disk, from, `${partitionName(logState.topicPartition)}/${name}`);
  });
}
