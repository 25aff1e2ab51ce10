/**
 * View types for log sources: external Kafka files opened read-only. Records use `BatchView`, like the lab's own logs,
 * so the same components display both.
 */
import type { SourceFileView } from '#core/inspect/views/log-views.ts';
import type { SnapshotArchiveView } from './snapshot-views.ts';

/**
 * Progress of the background integrity check, which reads every batch. `too-large`: the source exceeds the size limit,
 * so only log ends and file structure were checked. `failed`: a partition could not be read.
 */
export type IntegrityCheckView = {
  readonly state: 'running' | 'done' | 'too-large' | 'failed';
  readonly doneBytes: number;
  readonly totalBytes: number;
};

/** An open log directory, partition directory or file. `revision` increases whenever its files change. */
export type LogSourceView = {
  /** `o1`, `o2` …: unique in the lab. */
  readonly id: string;
  readonly path: string;
  readonly name: string;
  readonly kind: 'log-directory' | 'partition' | 'file';
  readonly revision: number;
  /** False if the path no longer exists. Data that was already loaded is kept. */
  readonly exists: boolean;
  readonly partitionCount: number;
  /** The number of producer IDs whose transactional ID has been loaded so far. */
  readonly knownProducerCount: number;
  readonly sizeBytes: number;
  /** Top-level files such as checkpoints, or the opened file itself. */
  readonly files: readonly SourceFileView[];
  /** The folders that have segments but are not read as partitions, relative to `path`. */
  readonly skippedFolders: readonly string[];
  /** Whether the broker shut down cleanly. Null if the source is not a log directory. */
  readonly isCleanlyStopped: boolean | null;
  /** From meta.properties; null without one. */
  readonly clusterId: string | null;
  /** The log snapshot that was extracted to `path`, if any. */
  readonly archive: SnapshotArchiveView | null;
  /** True if `path` is a temporary copy, extracted from a log snapshot or an archive called `name`. */
  readonly isExtracted: boolean;
  /** The log snapshot or archive that was opened, otherwise `path`. */
  readonly filePath: string;
  readonly check: IntegrityCheckView;
};

/** Returns true if a file is named like an archive of log directories that can be opened. */
export function isLogArchiveName(name: string): boolean {
  return /\.(zip|tar|tar\.gz|tgz)$/i.test(name);
}
