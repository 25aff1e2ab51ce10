/** Identifies, reads and validates auxiliary files. */

import type { Disk, DiskEntry, DiskFile } from '#core/base/disk.ts';
import { describeDiskError, ignoreDiskError, isDiskError } from '#core/base/disk-error.ts';
import type { Message } from '#core/base/message.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import {
  LEADER_EPOCH_FILE,
  matchSegmentFileName,
  PARTITION_METADATA_FILE,
  segmentFileName,
} from '#core/format/file-names.ts';
import { parseEpochCheckpoint, parseOffsetCheckpoint } from '#core/protocol/stored/text-files.ts';
import { AuxiliaryFileError } from '../dump/dump-context.ts';
import { describeNonFile, readText, tryListDirectory, tryStat } from '../read/file-access.ts';
import {
  type AuxiliaryEntries,
  readCheckpointEntries,
  readMetadataEntries,
  readOffsetIndexEntries,
  readProducerSnapshotEntries,
  readTimeIndexEntries,
  readTransactionIndexEntries,
} from './auxiliary-entries.ts';

const OFFSET_CHECKPOINTS = [
  'recovery-point-offset-checkpoint',
  'log-start-offset-checkpoint',
  'replication-offset-checkpoint',
  'cleaner-offset-checkpoint',
];
/** The other files of a log directory that are read. */
const DIRECTORY_FILES = ['meta.properties', '.kafka_cleanshutdown', '.lock'];

type AuxiliaryFileKind =
  | 'index'
  | 'timeindex'
  | 'txnindex'
  | 'snapshot'
  | 'leader-epoch-checkpoint'
  | 'partition.metadata'
  | 'offset-checkpoint';

/** An index, producer snapshot, checkpoint or partition metadata file. */
export interface AuxiliaryFile {
  readonly path: string;
  readonly name: string;
  readonly kind: AuxiliaryFileKind;
  /** The offset in the file name, or 0 if it has none. */
  readonly baseOffset: bigint;
}

/** A corrupt auxiliary file and the reason, which reports contain as English text. */
export interface AuxiliaryFileCorruption<Reason = string> {
  /** File name without the directory. */
  readonly file: string;
  readonly damage: Reason;
}

/** Identifies an auxiliary file by its name. Returns undefined for other files. */
export function identifyAuxiliaryFile(path: string): AuxiliaryFile | undefined {
  const name = path.slice(path.lastIndexOf('/') + 1);
  const parsed = matchSegmentFileName(name);
  if (parsed !== undefined && parsed.kind !== 'log') {
    return { path, name, kind: parsed.kind, baseOffset: parsed.exactOffset };
  }
  if (name === LEADER_EPOCH_FILE || name === PARTITION_METADATA_FILE)
    return { path, name, kind: name, baseOffset: 0n };
  if (OFFSET_CHECKPOINTS.includes(name)) return { path, name, kind: 'offset-checkpoint', baseOffset: 0n };
  return undefined;
}

/** Lazily yields a file's entries, then returns its corruption, if any. I/O errors propagate. */
export function* readAuxiliaryEntries(
  disk: Disk,
  auxiliary: AuxiliaryFile,
  { skipLogComparison = false }: { readonly skipLogComparison?: boolean } = {},
): AuxiliaryEntries {
  using file = disk.open(auxiliary.path, 'read');
  // Without its segment, only an index's own structure is checked.
  const logPath = auxiliary.path.replace(/\.index$/, '.log');
  const needsLog = auxiliary.kind === 'index' && !skipLogComparison && disk.exists(logPath);
  using log = needsLog ? ignoreDiskError(() => disk.open(logPath, 'read')) : undefined;
  try {
    return yield* readEntriesByKind(disk, auxiliary, file, log);
  } catch (error) {
    if (error instanceof AuxiliaryFileError) return error.description;
    throw error;
  }
}

function readEntriesByKind(
  disk: Disk,
  { path, kind, baseOffset }: AuxiliaryFile,
  file: DiskFile,
  log: DiskFile | undefined,
): AuxiliaryEntries {
  switch (kind) {
    case 'index':
      return readOffsetIndexEntries(file, baseOffset, log);
    case 'timeindex':
      return readTimeIndexEntries(file, baseOffset);
    case 'txnindex':
      return readTransactionIndexEntries(file, baseOffset);
    case 'snapshot':
      return readProducerSnapshotEntries(file);
    case 'leader-epoch-checkpoint':
      return readCheckpointEntries(parseEpochCheckpoint(readText(disk, path)));
    case 'offset-checkpoint':
      return readCheckpointEntries(parseOffsetCheckpoint(readText(disk, path)));
    case 'partition.metadata':
      return readMetadataEntries(readText(disk, path));
  }
}

/**
 * Returns the corrupt, unreadable or invalidly named auxiliary files in a directory. Returns an empty array if the
 * directory cannot be listed.
 */
export function findCorruptAuxiliaryFiles(
  disk: Disk,
  directory: string,
): readonly AuxiliaryFileCorruption<Message>[] {
  return tryListDirectory(disk, directory).flatMap((entry) => {
    const { name } = entry;
    const auxiliary = entry.isFile ? identifyAuxiliaryFile(`${directory}/${name}`) : undefined;
    const reason =
      describeInvalidEntry(disk, directory, entry) ??
      (auxiliary === undefined ? null : findCorruption(disk, auxiliary));
    return reason === null ? [] : [{ file: name, damage: reason }];
  });
}

/** Converts a corruption to the form used in reports. */
export function toReportedCorruption({
  file,
  damage,
}: AuxiliaryFileCorruption<Message>): AuxiliaryFileCorruption {
  return { file, damage: damage.text };
}

/**
 * Returns the reason why an entry that looks like a Kafka file has an invalid name or file type, otherwise undefined.
 */
export function describeInvalidEntry(
  disk: Disk,
  directory: string,
  { name, isFile }: DiskEntry,
): Message | undefined {
  if (isFile) return describeInvalidName(name);
  // A linked `.log` is listed as a segment, and reported as unreadable.
  if (matchSegmentFileName(name)?.kind === 'log' && tryStat(disk, `${directory}/${name}`)?.isLink)
    return undefined;
  const hasKafkaName =
    DIRECTORY_FILES.includes(name) ||
    identifyAuxiliaryFile(name) !== undefined ||
    matchSegmentFileName(name) !== undefined;
  return hasKafkaName
    ? corruptionMessage('lab.side.cannotRead', { reason: describeNonFile(disk, `${directory}/${name}`) })
    : undefined;
}

function findCorruption(disk: Disk, auxiliary: AuxiliaryFile): Message | null {
  try {
    const entries = readAuxiliaryEntries(disk, auxiliary);
    for (;;) {
      const { done, value } = entries.next();
      if (done === true) return value;
    }
  } catch (error) {
    return describeAuxiliaryReadError(error);
  }
}

/**
 * Describes an I/O error on an auxiliary file. Returns null for ENOENT, since a running broker deletes files. Rethrows
 * non-I/O errors.
 */
export function describeAuxiliaryReadError(error: unknown): Message | null {
  if (!isDiskError(error)) throw error;
  return error.code === 'ENOENT'
    ? null
    : corruptionMessage('lab.side.cannotRead', { reason: describeDiskError(error) });
}

/** Suffixes for which Kafka parses the text before the first dot as an offset. */
const SEGMENT_SUFFIX = /\.(log|index|timeindex|txnindex|snapshot|cleaned|swap)$/;
const OFFSET_DIGITS = 20;

/**
 * Describes how Kafka handles a file with a segment suffix but no valid 20-digit offset. Returns undefined for other
 * names. Verified against Kafka 4.3.1.
 * @see Kafka's `LogLoader.loadSegmentFiles`, `LogFileUtils.offsetFromFileName`
 */
export function describeInvalidName(name: string): Message | undefined {
  const kind = SEGMENT_SUFFIX.exec(name)?.[1];
  if (kind === undefined || matchSegmentFileName(name) !== undefined) return undefined;
  const offset = parseJavaLong(name.slice(0, name.indexOf('.')));
  if (offset === undefined) return corruptionMessage('lab.side.noOffset');
  // Kafka accepts any numeric name for producer snapshots, and deletes or renames the cleaner's temporary files.
  if (kind === 'snapshot' || kind === 'cleaned' || kind === 'swap') return undefined;
  if (kind !== 'log') return corruptionMessage('lab.side.notTwentyDigits', { digits: OFFSET_DIGITS });
  const canonical = formatCanonicalName(offset);
  return canonical === name
    ? corruptionMessage('lab.side.beforeOffsets', { offset: String(offset) })
    : corruptionMessage('lab.side.otherName', { offset: String(offset), file: canonical });
}

/** Parses like Java's `Long.parseLong`, for ASCII digits only. Returns undefined if invalid. */
function parseJavaLong(text: string): bigint | undefined {
  if (!/^[+-]?[0-9]+$/.test(text)) return undefined;
  const value = BigInt(text.replace('+', ''));
  return BigInt.asIntN(64, value) === value ? value : undefined;
}

function formatCanonicalName(offset: bigint): string {
  return offset < 0n ? `-${segmentFileName(-offset, 'log')}` : segmentFileName(offset, 'log');
}
