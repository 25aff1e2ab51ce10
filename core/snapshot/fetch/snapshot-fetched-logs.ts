import type { Platform } from '#core/base/platform.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import { DEFAULT_META_PROPERTIES } from '#core/log/directory/meta-properties.ts';
import type { LogCapture } from '#core/log/log-capture.ts';
import { type CapturedPartition, toCapturedPartition } from '../source/captured-logs.ts';
import { isCoordinatorTopic, type LogSnapshot, type SnapshotFile } from '../source/log-snapshot.ts';
import { checkIncompleteTransactions, findPreparedTransactions } from '../source/prepared-transactions.ts';
import { recoverLog } from '../source/recover-log.ts';
import { collectCapturedFiles } from '../source/snapshot-live-logs.ts';
import { downloadLogs } from './download-logs.ts';
import { type DownloadContext, PartitionDownload, type RemotePartition } from './partition-download.ts';

/** Larger segments are archived uncompressed, because compressing is several times slower than fetching. */
const COMPRESSED_FILE_BYTES_MAX = 1024 * 1024;

interface FetchedSnapshotOptions extends DownloadContext, Pick<Platform, 'clock' | 'random'> {
  readonly clusterId: string;
  /** Sorted by topic and partition number. */
  readonly partitions: readonly RemotePartition[];
  /** The expected download size, or −1 if unknown. */
  readonly sizeBytes: number;
}

/** A log snapshot whose segments are in a temporary directory until it is released. Read either `logs` or, once, `files`. */
export interface FetchedSnapshot extends LogSnapshot {
  readonly logs: readonly CapturedPartition[];
}

/**
 * Takes a log snapshot of a remote cluster. The batches are downloaded into `directory`, and log recovery then verifies their CRCs
 * and builds the indexes and producer snapshots. The directory is removed on failure or release.
 * @throws {LabError} If a partition cannot be read.
 * @throws {TaskCancelledError} If cancelled. I/O errors propagate.
 */
export async function snapshotFetchedLogs(options: FetchedSnapshotOptions): Promise<FetchedSnapshot> {
  const { disk, clock, directory, clusterId, task } = options;
  const release = (): void => disk.removeDirectory(directory);
  try {
    task.beginPhase('fetch', options.sizeBytes);
    const downloads = options.partitions.map((partition) => new PartitionDownload(options, partition));
    const { endOffsets, isAtomic } = await downloadLogs(options, downloads);
    const checks: SnapshotCheck[] = [
      { check: isAtomic ? 'fetchedAtomically' : 'fetched', outcome: isAtomic ? 'good' : 'note', params: {} },
    ];
    const captures = new Map<string, LogCapture>();
    task.beginPhase('read');
    for (const download of downloads) {
      const highWatermark = endOffsets.get(download) ?? download.endOffset;
      if (isCoordinatorTopic(download.topicPartition.topic) && highWatermark === 0 && downloads.length > 1)
        continue;
      const capture = await recoverLog(options, { ...download, highWatermark: download.endOffset });
      const partition = partitionName(download.topicPartition);
      captures.set(partition, capture);
      if (capture.logEndOffset < highWatermark)
        checks.push({
          check: 'fetchIncomplete',
          outcome: 'bad',
          params: { partition, offset: capture.logEndOffset, highWatermark },
        });
    }
    const decided = findPreparedTransactions(
      downloads
        .flatMap(({ prepared }) => [...prepared])
        .map(([transactionalId, stored]) => ({
          ...stored,
          transactionalId,
          partitions: stored.partitions.filter((name) =>
            captures.get(name)?.openProducers.includes(stored.producerId),
          ),
        })),
    );
    const logs = [...captures.values()];
    const identity = {
      ...DEFAULT_META_PROPERTIES,
      clusterId: clusterId || DEFAULT_META_PROPERTIES.clusterId,
      directory,
    };
    const { partitions, files, openProducers } = collectCapturedFiles(disk, identity, logs, clock.nowMs());
    return {
      point: 'fetched',
      clusterId,
      partitions,
      files: prepareLargeSegments(options, files, downloads),
      logs: logs.map(toCapturedPartition),
      checks: [
        ...checks,
        ...checkIncompleteTransactions(
          logs.flatMap(({ openProducers }) => openProducers),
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

/**
 * Marks large segments to be archived uncompressed, and deletes each once it has been read. The rest of the archive then
 * reuses its disk space and page cache.
 */
function prepareLargeSegments(
  { disk, directory }: DownloadContext,
  files: readonly SnapshotFile[],
  downloads: readonly PartitionDownload[],
): readonly SnapshotFile[] {
  const checksums = new Map(downloads.flatMap((download) => [...download.checksums]));
  return files.map((file) => {
    const stored = checksums.get(file.path);
    // A changed size means that log recovery truncated the segment, so the checksum from the download no longer
    // applies.
    const isIntact = stored?.uncompressedSize === file.sizeBytes;
    if (!isIntact || file.sizeBytes <= COMPRESSED_FILE_BYTES_MAX) return file;
    return {
      ...file,
      stored,
      *contents() {
        yield* file.contents();
        disk.remove(`${directory}/${file.path}`);
      },
    };
  });
}
