/**
 * Reads an untrusted ZIP file. zip.js parses and validates its structure. Entry data is inflated here in small chunks,
 * because Node's `DecompressionStream` can buffer hundreds of MiB of highly compressed input.
 */

import type { Entry, FileEntry } from '@zip.js/zip.js';
import type { ArchiveCodecs } from '#core/base/archive-codecs.ts';
import { requireNonNull } from '#core/base/assert.ts';
import type { DiskFile } from '#core/base/disk.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import { crc32 } from '#core/protocol/records/checksum.ts';
import { InvalidSnapshotError } from '../invalid-snapshot-error.ts';
import { EntryNames, quoteName, validateEntryName } from './entry-name.ts';
import { zipMessage } from './zip-messages.ts';

/** Limit on all headers together, which zip.js keeps in memory. */
const HEADER_BYTES_MAX = 256 * 1024 * 1024;
/** Compressed bytes per read. Small, because a chunk can inflate to a thousand times its size. */
const CHUNK_SIZE = 16 * 1024;
/** An entry with up to this many compressed bytes is inflated at once. */
const SMALL_ENTRY_BYTES_MAX = 4 * 1024;
const STORED_CHUNK_SIZE = 256 * 1024;
/** The numbers of the compression methods. */
export const METHOD = { stored: 0, deflated: 8 };
/** General purpose flags for traditional, strong and central directory encryption. */
const ENCRYPTION_FLAGS = 0x2041;
const CENTRAL_HEADER = { signature: 0x02014b50, size: 46 };
const UNIX_TYPE = { mask: 0o170000, file: 0o100000, directory: 0o040000 };
const WINDOWS_REPARSE_POINT = 0x400;

/** A validated file in a ZIP archive. */
export interface ZipEntry {
  readonly name: string;
  /** The declared uncompressed size. */
  readonly sizeBytes: number;
  readonly modifiedMs: number;
  readonly crc: number | undefined;
  readonly isDeflated: boolean;
  /** The file position of the compressed data. */
  readonly position: number;
  readonly compressedBytes: number;
}

interface ZipLimits {
  readonly entriesMax: number;
  /** Maximum total uncompressed size. */
  readonly bytesMax: number;
  /** Whether names may be in a code page, as Explorer writes them, or have the backslashes of PowerShell 5.1's Compress-Archive. */
  readonly allowsWindowsNames?: boolean;
  /** Called between entries. Throws to cancel. */
  readonly yieldIfDue: () => Promise<void> | undefined;
}

/** A ZIP file whose headers, entry names and declared sizes have been validated. */
export class ZipReader {
  readonly entries: readonly ZipEntry[];
  readonly #file: DiskFile;
  readonly #codecs: ArchiveCodecs;

  /**
   * Reads and validates all headers.
   * @throws {InvalidSnapshotError} If the file is malformed, ambiguous, unsafe to extract or exceeds a limit.
   */
  static async open(file: DiskFile, codecs: ArchiveCodecs, limits: ZipLimits): Promise<ZipReader> {
    const entries: ZipEntry[] = [];
    const names = new EntryNames();
    let totalBytes = 0;
    for await (const entry of readCentralDirectory(file, limits)) {
      await limits.yieldIfDue();
      totalBytes += entry.uncompressedSize;
      if (totalBytes > limits.bytesMax)
        throw new InvalidSnapshotError(zipMessage('zip.tooLarge', { max: limits.bytesMax }));
      validateEntry(entry);
      if (entry.directory) continue;
      names.add(entry.filename);
      entries.push(await locateEntry(entry));
    }
    for (const { name } of entries) {
      await limits.yieldIfDue();
      names.validateParents(name);
    }
    return new ZipReader(file, codecs, entries);
  }

  private constructor(file: DiskFile, codecs: ArchiveCodecs, entries: readonly ZipEntry[]) {
    this.#file = file;
    this.#codecs = codecs;
    this.entries = entries;
  }

  /**
   * Yields an entry's contents in chunks, never exceeding the declared size. Each is valid until the next is read.
   * @throws {InvalidSnapshotError} If the data is corrupt or does not match the declared size or CRC-32.
   */
  async *read(entry: ZipEntry): AsyncGenerator<Buffer, void> {
    const name = quoteName(entry.name);
    let crc = 0;
    let size = 0;
    for await (const chunk of this.#decompress(entry)) {
      size += chunk.length;
      if (size > entry.sizeBytes) break;
      crc = crc32(chunk, crc);
      yield chunk;
    }
    if (size !== entry.sizeBytes) throw new InvalidSnapshotError(zipMessage('zip.sizeMismatch', { name }));
    if (crc >>> 0 !== entry.crc) throw new InvalidSnapshotError(zipMessage('zip.crcMismatch', { name }));
  }

  async *#decompress({
    name,
    isDeflated,
    position,
    compressedBytes,
  }: ZipEntry): AsyncGenerator<Buffer, void> {
    const isSmall = isDeflated && compressedBytes <= SMALL_ENTRY_BYTES_MAX;
    const inflater = isDeflated && !isSmall ? this.#codecs.inflater() : undefined;
    const chunkSize = isDeflated ? CHUNK_SIZE : STORED_CHUNK_SIZE;
    const buffer = Buffer.allocUnsafe(Math.min(chunkSize, compressedBytes));
    const reject = (error: Error): never => {
      throw new InvalidSnapshotError(
        zipMessage('zip.corruptData', { name: quoteName(name), reason: error.message }),
      );
    };
    const inflate = async (bytes: Buffer) => this.#codecs.inflate(bytes);
    if (isSmall) return yield await inflate(readBytes(this.#file, position, compressedBytes)).catch(reject);
    try {
      for (let done = 0; done < compressedBytes; done += chunkSize) {
        const length = Math.min(chunkSize, compressedBytes - done);
        const chunk = buffer.subarray(0, this.#file.read(position + done, buffer, 0, length));
        yield inflater === undefined ? chunk : await inflater.push(chunk).catch(reject);
      }
      if (inflater !== undefined) yield await inflater.end().catch(reject);
    } finally {
      inflater?.close();
    }
  }
}

function readBytes(file: DiskFile, position: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  return bytes.subarray(0, file.read(position, bytes, 0, length));
}

/**
 * Rejects a central directory with too many entries, if one starts at `start`. zip.js needs seconds and a gigabyte of memory to reach the
 * limit, and the count in the end record can be false.
 */
async function checkEntryCount(
  file: DiskFile,
  start: number,
  { entriesMax: max, yieldIfDue }: ZipLimits,
): Promise<void> {
  for (let count = 0, position = start; count <= max; count++) {
    const header = readBytes(file, position, CENTRAL_HEADER.size);
    if (header.length < CENTRAL_HEADER.size || header.readUInt32LE() !== CENTRAL_HEADER.signature) return;
    // The name, the extra field and the comment follow the header.
    position += header.length + header.readUInt16LE(28) + header.readUInt16LE(30) + header.readUInt16LE(32);
    await yieldIfDue();
  }
  throw new InvalidSnapshotError(zipMessage('zip.tooManyEntries', { max }));
}

async function* readCentralDirectory(file: DiskFile, limits: ZipLimits): AsyncGenerator<Entry, void> {
  const zip = await import('@zip.js/zip.js/lib/zip-core-custom.js');
  const size = file.size();
  let headerBytes = 0;
  class HeaderReader extends zip.Reader<DiskFile> {
    override size = size;

    override async readUint8Array(position: number, length: number): Promise<Uint8Array> {
      const available = Math.max(0, Math.min(length, size - position));
      headerBytes += available;
      if (headerBytes > HEADER_BYTES_MAX) throw new InvalidSnapshotError(zipMessage('zip.headersTooLarge'));
      // zip.js reads the whole central directory at once.
      if (available > limits.entriesMax * CENTRAL_HEADER.size) await checkEntryCount(file, position, limits);
      return new Uint8Array(readBytes(file, position, available));
    }
  }
  const reader = new zip.ZipReader(new HeaderReader(file), {
    strictness: 'strict',
    ...(limits.allowsWindowsNames
      ? { normalizeFilename: (name) => name.replaceAll('\\', '/') }
      : { filenameEncoding: 'utf-8' }),
    // `validateEntryName` is stricter and reports the reason.
    filenameValidation: 'tolerant',
  });
  try {
    yield* reader.getEntriesGenerator();
  } catch (error) {
    if (error instanceof TaskCancelledError) throw error;
    if (error instanceof Error && [zip.ERR_BAD_FORMAT, zip.ERR_EOCDR_NOT_FOUND].includes(error.message))
      throw new InvalidSnapshotError(zipMessage('zip.notZip'));
    rethrowParseError(error);
  }
}

/** Rethrows an error from zip.js as `InvalidSnapshotError`. I/O errors are unchanged. */
function rethrowParseError(error: unknown): never {
  if (!(error instanceof Error) || error instanceof InvalidSnapshotError || isDiskError(error)) throw error;
  const reason = 'reason' in error ? String(error.reason) : error.message;
  throw new InvalidSnapshotError(zipMessage('zip.malformed', { reason }));
}

function validateEntry(entry: Entry): void {
  const { filename, directory, externalFileAttributes: attributes, compressionMethod: method } = entry;
  const name = quoteName(filename);
  validateEntryName(directory ? filename.replace(/\/$/, '') : filename);
  if (entry.symlink || (attributes & WINDOWS_REPARSE_POINT) !== 0)
    throw new InvalidSnapshotError(zipMessage('zip.link', { name }));
  const type = (attributes >>> 16) & UNIX_TYPE.mask;
  if (![0, UNIX_TYPE.file, UNIX_TYPE.directory].includes(type) || (directory && entry.uncompressedSize > 0))
    throw new InvalidSnapshotError(zipMessage('zip.specialFile', { name }));
  if (((entry.rawBitFlag ?? 0) & ENCRYPTION_FLAGS) !== 0)
    throw new InvalidSnapshotError(zipMessage('zip.encrypted', { name }));
  if (method !== METHOD.stored && method !== METHOD.deflated)
    throw new InvalidSnapshotError(zipMessage('zip.unsupportedMethod', { name, method }));
}

/** Finds an entry's data, checking that its local header matches the central directory and that it overlaps no other. */
async function locateEntry(entry: FileEntry): Promise<ZipEntry> {
  await entry.getData(new WritableStream(), { checkOverlappingEntryOnly: true }).catch(rethrowParseError);
  const local = requireNonNull(entry.localDirectory, 'local header');
  for (const { extraField, rawExtraField } of [entry, local]) {
    // Detect repeated extra fields. zip.js keeps one per type, but another tool could read different sizes from a
    // second ZIP64 field.
    const parsedBytes = [...(extraField?.values() ?? [])].reduce((sum, { data }) => sum + 4 + data.length, 0);
    if (parsedBytes !== rawExtraField.length)
      throw new InvalidSnapshotError(zipMessage('zip.extraField', { name: quoteName(entry.filename) }));
  }
  return {
    name: entry.filename,
    sizeBytes: entry.uncompressedSize,
    modifiedMs: entry.lastModDate.getTime(),
    crc: entry.crc32,
    isDeflated: entry.compressionMethod === METHOD.deflated,
    position: local.dataOffset,
    compressedBytes: entry.compressedSize,
  };
}
