/**
 * Opens a data directory: validates it, locks it, and reads its IDs, checkpoints and clean shutdown file before
 * modifying any of them.
 * @see Kafka's `LogManager`, `MetaPropertiesEnsemble`, `CleanShutdownFileHandler`
 */

import type { Disk } from '#core/base/disk.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import type { Random } from '#core/base/random.ts';
import { readSmallFile } from '#core/base/read-small-file.ts';
import {
  CheckpointError,
  CLEANER_CHECKPOINT,
  HIGH_WATERMARK_CHECKPOINT,
  LOG_START_CHECKPOINT,
  RECOVERY_POINT_CHECKPOINT,
  readOffsetCheckpoint,
} from './checkpoint-file.ts';
import { directoryMessage } from './directory-messages.ts';
import { LogDirectoryError } from './log-directory-error.ts';
import type { MetaProperties } from './meta-properties.ts';
import {
  generateMetaProperties,
  META_PROPERTIES_FILE,
  parseMetaProperties,
  writeMetaProperties,
} from './meta-properties.ts';

/** The lock file, which identifies the OS process that is using the directory. */
export const LOCK_FILE = '.lock';
export const CLEAN_SHUTDOWN_FILE = '.kafka_cleanshutdown';
/** Contents of the clean shutdown file. Broker epochs are not stored, so it has −1. */
export const CLEAN_SHUTDOWN_TEXT = '{"version":0,"brokerEpoch":-1}';
const SYSTEM_FILES = new Set([
  'lost+found',
  'desktop.ini',
  'thumbs.db',
  '$recycle.bin',
  'system volume information',
]);
/** The offset checkpoint files of a data directory. */
export const CHECKPOINT_FILES = [
  RECOVERY_POINT_CHECKPOINT,
  LOG_START_CHECKPOINT,
  HIGH_WATERMARK_CHECKPOINT,
  CLEANER_CHECKPOINT,
];

/** The checkpointed offsets, by partition name. */
export interface Checkpoints {
  readonly recoveryPoints: ReadonlyMap<string, number>;
  readonly logStarts: ReadonlyMap<string, number>;
  readonly highWatermarks: ReadonlyMap<string, number>;
  /** The first dirty offsets, where the log cleaner resumes. */
  readonly cleanerOffsets: ReadonlyMap<string, number>;
}

export interface OpenedDirectory {
  readonly meta: MetaProperties;
  readonly checkpoints: Checkpoints;
  readonly hadCleanShutdown: boolean;
  readonly lock: { release(): void };
}

/**
 * Locks and opens a data directory, initializing a missing or empty one with new IDs. Deletes the clean shutdown file
 * so that a later crash is detected.
 * @throws {LogDirectoryError} If it is locked, unreadable or not a log directory. Its data is unchanged in that case.
 */
export function openDirectory(
  disk: Disk,
  directory: string,
  init: { readonly random: Random; readonly nodeId: number; readonly clusterId?: string | undefined },
): OpenedDirectory {
  try {
    const isNew = needsInitialization(disk, directory);
    if (isNew) disk.makeDirectory(directory, { isPrivate: true });
    const lock = lockDirectory(disk, directory);
    try {
      const { random, nodeId, clusterId } = init;
      const meta = isNew ? generateMetaProperties(random, nodeId, clusterId) : readMeta(disk, directory);
      if (clusterId !== undefined && (meta.clusterId !== clusterId || meta.nodeId !== nodeId))
        throw new LogDirectoryError(
          'unreadable',
          directoryMessage('directory.otherBroker', { directory, nodeId }),
        );
      const checkpoints = readCheckpoints(disk, directory);
      const hadCleanShutdown = disk.exists(`${directory}/${CLEAN_SHUTDOWN_FILE}`);
      if (isNew) writeMetaProperties(disk, directory, meta);
      createCheckpoints(disk, directory);
      disk.remove(`${directory}/${CLEAN_SHUTDOWN_FILE}`);
      return { meta, checkpoints, hadCleanShutdown, lock };
    } catch (error) {
      lock.release();
      throw error;
    }
  } catch (error) {
    throw toLogDirectoryError(directory, error);
  }
}

/** Writes the clean shutdown file. */
export function markCleanShutdown(disk: Disk, directory: string): void {
  disk.replace(`${directory}/${CLEAN_SHUTDOWN_FILE}`, CLEAN_SHUTDOWN_TEXT);
}

/** Wraps an I/O or checkpoint error in a `LogDirectoryError`. Returns other errors unchanged. */
export function toLogDirectoryError(path: string, error: unknown): unknown {
  if (!(error instanceof CheckpointError || isDiskError(error))) return error;
  return new LogDirectoryError(
    'unreadable',
    directoryMessage('directory.unreadable', { path, reason: error.message }),
    { cause: error },
  );
}

/**
 * Returns true for a missing or empty directory and false for a log directory.
 * @throws {LogDirectoryError} For any other path.
 */
export function needsInitialization(disk: Disk, directory: string): boolean {
  const stat = disk.stat(directory);
  if (stat === undefined) return true;
  if (!stat.isDirectory)
    throw new LogDirectoryError(
      'notALogDirectory',
      directoryMessage('directory.notADirectory', { directory }),
    );
  const entries = disk.list(directory);
  if (entries.some((entry) => entry.name === META_PROPERTIES_FILE)) return false;
  // Ignore hidden files and files that the operating system creates.
  const contents = entries.filter(
    ({ name }) => !name.startsWith('.') && !SYSTEM_FILES.has(name.toLowerCase()),
  );
  if (contents.length === 0) return true;
  throw new LogDirectoryError('notALogDirectory', directoryMessage('directory.notKafka', { directory }));
}

/**
 * Acquires the lock file of a directory.
 * @throws {LogDirectoryError} If another broker holds it.
 */
export function lockDirectory(disk: Disk, directory: string): { release(): void } {
  try {
    return disk.lock(`${directory}/${LOCK_FILE}`);
  } catch (error) {
    if (!isDiskError(error) || error.code !== 'ELOCKED') throw error;
    const message =
      'holder' in error
        ? directoryMessage('directory.lockedBy', { directory, holder: String(error.holder) })
        : directoryMessage('directory.locked', { directory });
    throw new LogDirectoryError('locked', message, { cause: error });
  }
}

function readMeta(disk: Disk, directory: string): MetaProperties {
  const path = `${directory}/${META_PROPERTIES_FILE}`;
  const meta = parseMetaProperties(readSmallFile(disk, path).toString('utf8'));
  if (typeof meta !== 'string') return meta;
  throw new LogDirectoryError(
    'unreadable',
    directoryMessage('directory.invalidMetadata', { path, reason: meta }),
  );
}

function readCheckpoints(disk: Disk, directory: string): Checkpoints {
  return {
    recoveryPoints: readOffsetCheckpoint(disk, `${directory}/${RECOVERY_POINT_CHECKPOINT}`),
    logStarts: readOffsetCheckpoint(disk, `${directory}/${LOG_START_CHECKPOINT}`),
    highWatermarks: readOffsetCheckpoint(disk, `${directory}/${HIGH_WATERMARK_CHECKPOINT}`),
    cleanerOffsets: readOffsetCheckpoint(disk, `${directory}/${CLEANER_CHECKPOINT}`),
  };
}

/** Creates any missing checkpoint files as empty files. */
function createCheckpoints(disk: Disk, directory: string): void {
  for (const name of CHECKPOINT_FILES) {
    if (!disk.exists(`${directory}/${name}`)) disk.open(`${directory}/${name}`, 'write').close();
  }
}
