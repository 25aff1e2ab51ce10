import type { Disk, DiskFile } from '#core/base/disk.ts';
import type { Message } from '#core/base/message.ts';
import { describeNonFile } from '../read/file-access.ts';
import type { DumpErrors } from './dump-errors.ts';

/** How keys and values are shown: as text, or as the records of an internal topic. */
export type DumpDecoder = 'text' | 'offsets' | 'transaction-log';

/** The options of `kafka-dump-log`. `--deep-iteration` and `--print-data-log` are always on. */
export interface DumpOptions {
  readonly decoder: DumpDecoder;
  /** Print only keys and payloads. Control records become empty lines. */
  readonly skipRecordMetadata: boolean;
  /** Run only the broker's startup sanity check on an index, without printing entries. */
  readonly indexSanityCheck: boolean;
  /** Compare an index with its log, and print no entries. */
  readonly verifyIndexOnly: boolean;
  /** The largest batch an offset index may point to, in bytes. */
  readonly maxMessageSize: number;
  /** Maximum bytes to read from each `.log`. */
  readonly maxBytes: number;
}

/** Kafka's defaults. */
export const DUMP_DEFAULTS: DumpOptions = {
  decoder: 'text',
  skipRecordMetadata: false,
  indexSanityCheck: false,
  verifyIndexOnly: false,
  maxMessageSize: 5 * 1024 * 1024,
  maxBytes: 2147483647,
};

/** A file to be dumped. */
export interface DumpFile {
  /** The path as printed on stdout. */
  readonly shown: string;
  /** The path as printed in error reports. As in Kafka, `.` and `..` are not resolved. */
  readonly absolute: string;
  readonly directory: string;
  readonly name: string;
}

/** The destination of a dump, normally stdout and stderr. */
export interface DumpOutput {
  /** Writes to stdout without appending a newline. */
  print(text: string): void;
  /** Writes a newline if the current line is unfinished. */
  endLine(): void;
  /** Writes a line to stderr. */
  printError(line: string): void;
  /** True if the buffer is full and the caller should await `drain`. */
  readonly isFull: boolean;
  /** Flushes the buffer and resolves when the stream can accept more. */
  drain(): Promise<void>;
}

/** The file being dumped, and the settings and results shared by all files of a dump. */
export interface DumpContext {
  readonly disk: Disk;
  readonly source: DumpFile;
  readonly options: DumpOptions;
  readonly output: DumpOutput;
  readonly errors: DumpErrors;
}

/** Aborts a dump at a point where `kafka-dump-log` throws an exception. */
export class DumpFailure extends Error {
  override readonly name: string = 'DumpFailure';
}

/** Thrown if an auxiliary file is too large or shrinks while it is read. */
export class AuxiliaryFileError extends DumpFailure {
  readonly description: Message;

  constructor(description: Message) {
    super(description.text);
    this.description = description;
  }
}

/** Thrown when a path is a directory, pipe or device instead of a regular file. */
export class NotAFileError extends DumpFailure {
  override readonly name = 'NotAFileError';
}

/**
 * Opens a file, passes it to `use` and closes it.
 * @throws {DumpFailure} If the file does not exist.
 */
export async function withFile<T>(disk: Disk, path: string, use: (file: DiskFile) => Promise<T>): Promise<T> {
  const stat = disk.stat(path);
  if (stat === undefined) throw new DumpFailure(`${path} does not exist`);
  if (!stat.isFile) throw new NotAFileError(`cannot be read: ${describeNonFile(disk, path).text}`);
  using file = disk.open(path, 'read');
  return await use(file);
}

/** Returns the path of a file. */
export function getPath({ directory, name }: DumpFile): string {
  return `${directory}/${name}`;
}

/** Returns the path of the same segment's file with another suffix. */
export function getSiblingPath({ directory, name }: DumpFile, suffix: string): string {
  return `${directory}/${getStem(name)}${suffix}`;
}

/** Returns the part of a file name before the first dot. */
function getStem(name: string): string {
  const dot = name.indexOf('.');
  return dot < 0 ? name : name.slice(0, dot);
}

/**
 * Parses the base offset from a file name.
 * @throws {DumpFailure} If it is not a number.
 */
export function parseBaseOffset(name: string): bigint {
  const stem = getStem(name);
  if (!/^[+-]?[0-9]{1,20}$/.test(stem)) {
    throw new DumpFailure(
      `its name does not begin with an offset; expected a name such as 00000000000000000000${name.slice(stem.length)}`,
    );
  }
  return BigInt.asIntN(64, BigInt(stem.replace('+', '')));
}
