/** Identifies, reads and validates auxiliary files. */

import type { Disk, DiskEntry, DiskFile } from '#core/base/disk.ts';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import type { Message } from '#core/base/message.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { LEADER_EPOCH_FILE, matchSegmentFileName, PARTITION_METADATA_FILE } from '#core/format/file-names.ts';
import { parseEpochCheckpoint, parseOffsetCheckpoint } from '#core/protocol/stored/text-files.ts';
import { AuxiliaryFileError } from '../dump/dump-options.ts';
import { describeNonFile, findOpenError } from '../read/file-access.ts';
import { describeInvalidName } from '../read/invalid-names.ts';
import type { AuxiliaryEntries } from './auxiliary-entry.ts';
import {
  readOffsetIndexEntries,
  readProducerSnapshotEntries,
  readTimeIndexEntries,
  readTransactionIndexEntries,
} from './binary-files.ts';
import { readCheckpointEntries, readMetadataEntries } from './text-files.ts';

const OFFSET_CHECKPOINTS = [
  'recovery-point-offset-checkpoint',
  'log-start-offset-checkpoint',
  'replication-offset-checkpoint',
  'cleaner-offset-checkpoint',
];
const TEXT_SIZE_MAX = 67108864;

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
  { shapeOnly = false }: { readonly shapeOnly?: boolean } = {},
): AuxiliaryEntries {
  const file = disk.open(auxiliary.path, 'read');
  try {
    // Omitting the segment checks only the index's own structure.
    if (shapeOnly && auxiliary.kind === 'index')
      return yield* readOffsetIndexEntries(file, auxiliary.baseOffset, undefined);
    return yield* readEntriesByKind(disk, auxiliary, file);
  } catch (error) {
    if (error instanceof AuxiliaryFileError) return error.description;
    throw error;
  } finally {
    file.close();
  }
}

function readEntriesByKind(
  disk: Disk,
  { path, kind, baseOffset }: AuxiliaryFile,
  file: DiskFile,
): AuxiliaryEntries {
  switch (kind) {
    case 'index':
      return readWithSegment(disk, path.replace(/\.index$/, '.log'), (log) =>
        readOffsetIndexEntries(file, baseOffset, log),
      );
    case 'timeindex':
      return readTimeIndexEntries(file, baseOffset);
    case 'txnindex':
      return readTransactionIndexEntries(file, baseOffset);
    case 'snapshot':
      return readProducerSnapshotEntries(file);
    case 'leader-epoch-checkpoint':
      return readCheckpointEntries(parseEpochCheckpoint(readText(file)));
    case 'offset-checkpoint':
      return readCheckpointEntries(parseOffsetCheckpoint(readText(file)));
    case 'partition.metadata':
      return readMetadataEntries(readText(file));
  }
}

/** Reads an index with its segment open. Passes undefined if the segment is missing or unreadable. */
function* readWithSegment(
  disk: Disk,
  logPath: string,
  entries: (log: DiskFile | undefined) => AuxiliaryEntries,
): AuxiliaryEntries {
  const isReadable = disk.exists(logPath) && findOpenError(disk, logPath) === undefined;
  const log = isReadable ? disk.open(logPath, 'read') : undefined;
  try {
    return yield* entries(log);
  } finally {
    log?.close();
  }
}

function readText(file: DiskFile): string {
  const size = file.size();
  if (size > TEXT_SIZE_MAX)
    throw new AuxiliaryFileError(corruptionMessage('lab.side.textTooLarge', { size, most: TEXT_SIZE_MAX }));
  const bytes = Buffer.alloc(size);
  return bytes.toString('utf8', 0, file.read(0, bytes, 0, size));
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
    const damage =
      describeInvalidEntry(disk, directory, entry) ??
      (auxiliary === undefined ? null : findCorruption(disk, auxiliary));
    return damage === null ? [] : [{ file: name, damage }];
  });
}

/** Converts a corruption to the form used in reports. */
export function toReportedCorruption({
  file,
  damage,
}: AuxiliaryFileCorruption<Message>): AuxiliaryFileCorruption {
  return { file, damage: damage.text };
}

/** Lists a directory, or returns an empty array on an I/O error, which partition discovery reports. */
export function tryListDirectory(disk: Disk, directory: string): readonly DiskEntry[] {
  try {
    return disk.list(directory);
  } catch (error) {
    if (isDiskError(error)) return [];
    throw error;
  }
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
  const hasKafkaName = identifyAuxiliaryFile(name) !== undefined || matchSegmentFileName(name) !== undefined;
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
