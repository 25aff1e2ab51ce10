import type { Message } from '#core/base/message.ts';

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
  /** Read a log no further than this many bytes. */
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
