/** Extracts an untrusted ZIP or tar archive of Kafka log directories. The limits are those of a log snapshot. */
import type { ArchiveCodecs, ArchiveEntry } from '#core/base/archive-codecs.ts';
import type { Disk, DiskFile } from '#core/base/disk.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import type { Message } from '#core/base/message.ts';
import { type Task, TaskCancelledError } from '#core/base/task.ts';
import { resolveLogPath } from '#core/inspect/read/nested-log-directory.ts';
import { baseName, dirName } from '#core/inspect/read/partition-files.ts';
import { createSourceDisk } from '#core/inspect/read/source-disk.ts';
import { LOCK_FILE } from '#core/log/directory/log-directory.ts';
import { InvalidSnapshotError } from '../invalid-snapshot-error.ts';
import { snapshotMessage } from '../snapshot-messages.ts';
import { quoteName, validateEntryName } from '../zip/entry-name.ts';
import { zipMessage } from '../zip/zip-messages.ts';
import { ZipReader } from '../zip/zip-reader.ts';
import { ENTRIES_MAX, FREE_SPACE_FACTOR, getExtractedBytesMax } from './entries.ts';

const ROOT_NAME = 'archive';
const CHUNK_SIZE = 64 * 1024;
const ZEROS = Buffer.alloc(CHUNK_SIZE);
/** A tar archive has no index. One with more entries is read twice, because counting them is far faster than creating their files. */
const UNCOUNTED_ENTRIES_MAX = 5_000;
const MAGIC = { zip: 0x504b, gzip: 0x1f8b };
/** The prefix of the files in which macOS archives extended attributes. */
const APPLE_DOUBLE_PREFIX = '._';

/** An archive to extract. */
export interface LogArchive {
  readonly disk: Disk;
  readonly codecs: ArchiveCodecs;
  readonly path: string;
  readonly task: Task;
  /** The limit on the bytes written. The default depends on the archive's size. */
  readonly extractedBytesMax?: number;
}

/**
 * Extracts an archive below `folder`, which the caller removes. Returns the root of its contents, and the path to open in it.
 * @throws {InvalidSnapshotError} If the archive is malformed, unsafe or too large.
 * @throws {NotALogError} If it holds the directories of different clusters.
 * @throws {TaskCancelledError} If cancelled. I/O errors propagate.
 */
export async function extractLogs(
  archive: LogArchive,
  folder: string,
): Promise<{ readonly root: string; readonly path: string }> {
  const { disk, task } = archive;
  const root = `${folder}/${ROOT_NAME}`;
  disk.makeDirectory(root);
  using file = disk.open(archive.path, 'read');
  const writer = new EntryWriter(
    archive,
    root,
    archive.extractedBytesMax ?? getExtractedBytesMax(file.size()),
  );
  const isZip = readMagic(file) === MAGIC.zip;
  await (isZip ? extractZip : extractTar)(archive, file, writer);
  return { root, path: await resolveLogPath(createSourceDisk(disk, root), root, task) };
}

/** Returns a message about files that were extracted to the temporary `folder`, with the archive's name in place of that folder. */
export function nameArchiveIn(message: Message, folder: string, name: string): Message {
  // A message can also begin with the root's own name.
  const rename = (text: string) =>
    text
      .replace(new RegExp(`^${ROOT_NAME}(?= |$)`), () => name)
      .replaceAll(`${folder}/${ROOT_NAME}`, () => name)
      .replaceAll(folder, () => name);
  const params = Object.entries(message.params).map(([key, value]) => {
    if (typeof value === 'number') return [key, value];
    return [key, typeof value === 'string' ? rename(value) : nameArchiveIn(value, folder, name)];
  });
  return { key: message.key, params: Object.fromEntries(params), text: rename(message.text) };
}

function readMagic(file: DiskFile): number {
  const magic = Buffer.alloc(2);
  file.read(0, magic, 0, magic.length);
  return magic.readUInt16BE();
}

async function extractZip({ codecs, task }: LogArchive, file: DiskFile, writer: EntryWriter): Promise<void> {
  // The writer limits the size, because it does not count zeros.
  const limits = { entriesMax: ENTRIES_MAX, bytesMax: Infinity, yieldIfDue: async () => task.yieldIfDue() };
  const reader = await ZipReader.open(file, codecs, { ...limits, allowsWindowsNames: true });
  task.beginPhase('read', file.size());
  for (const entry of reader.entries) {
    await writer.write({ ...entry, type: 'file', chunks: reader.read(entry) });
    task.advance(entry.compressedBytes);
  }
}

async function extractTar({ codecs, task }: LogArchive, file: DiskFile, writer: EntryWriter): Promise<void> {
  task.beginPhase('read', file.size());
  async function* readChunks(progress: Task): AsyncGenerator<Buffer, void> {
    for (let position = 0; ; position += CHUNK_SIZE) {
      const chunk = Buffer.allocUnsafe(CHUNK_SIZE);
      const length = file.read(position, chunk, 0, CHUNK_SIZE);
      if (length === 0) return;
      yield chunk.subarray(0, length);
      await progress.yieldIfDue(length);
    }
  }
  const readEntries = (progress: Task) =>
    codecs.readTar(readChunks(progress), readMagic(file) === MAGIC.gzip);
  try {
    let count = 0;
    for await (const entry of readEntries(task)) {
      if (++count === UNCOUNTED_ENTRIES_MAX) await checkEntryCount(readEntries(task.withoutProgress()));
      await writer.write(entry);
    }
  } catch (error) {
    if (error instanceof InvalidSnapshotError || error instanceof TaskCancelledError || isDiskError(error))
      throw error;
    throw new InvalidSnapshotError(zipMessage('zip.malformedTar', { reason: (error as Error).message }));
  }
}

async function checkEntryCount(entries: AsyncIterable<ArchiveEntry>): Promise<void> {
  let count = 0;
  for await (const _ of entries)
    if (++count > ENTRIES_MAX)
      throw new InvalidSnapshotError(zipMessage('zip.tooManyEntries', { max: ENTRIES_MAX }));
}

/** Writes the entries of one archive within its limits. It creates only regular files and directories. */
class EntryWriter {
  readonly #archive: LogArchive;
  readonly #root: string;
  readonly #bytesMax: number;
  readonly #directories = new Set<string>();
  #writtenBytes = 0;

  constructor(archive: LogArchive, root: string, bytesMax: number) {
    this.#archive = archive;
    this.#root = root;
    this.#bytesMax = bytesMax;
  }

  async write({ name: storedName, type, sizeBytes, chunks }: ArchiveEntry): Promise<void> {
    const { disk, task } = this.#archive;
    await task.yieldIfDue();
    if (this.#directories.size > ENTRIES_MAX)
      throw new InvalidSnapshotError(zipMessage('zip.tooManyEntries', { max: ENTRIES_MAX }));
    if (type === 'directory') return;
    // `tar cf logs.tar .` starts every name with `./`.
    const name = storedName.replace(/^\.\//, '');
    validateEntryName(name);
    if (type !== 'file')
      throw new InvalidSnapshotError(
        zipMessage(type === 'link' ? 'zip.link' : 'zip.specialTarEntry', { name: quoteName(name) }),
      );
    // A lock file names an OS process of another machine.
    if (baseName(name) === LOCK_FILE || baseName(name).startsWith(APPLE_DOUBLE_PREFIX)) return;
    const needed = Math.ceil(sizeBytes * FREE_SPACE_FACTOR);
    const free = disk.statVolume(this.#root).usableBytes;
    if (needed > free) throw new InvalidSnapshotError(snapshotMessage('snapshot.noSpace', { needed, free }));
    this.#addParents(name);
    const path = `${this.#root}/${name}`;
    disk.makeDirectory(dirName(path));
    if (disk.exists(path)) {
      const key = this.#directories.has(name) ? 'zip.fileAndDirectory' : 'zip.duplicate';
      throw new InvalidSnapshotError(zipMessage(key, { name: quoteName(name) }));
    }
    using file = disk.open(path, 'write');
    await this.#writeSparse(file, chunks);
  }

  /** Counts the directories of an entry. The disk decides whether one is already a file, because it may ignore case. */
  #addParents(name: string): void {
    const components = name.split('/');
    for (let length = 1; length < components.length; length++) {
      const parent = components.slice(0, length).join('/');
      if (!this.#directories.has(parent) && this.#archive.disk.stat(`${this.#root}/${parent}`)?.isFile)
        throw new InvalidSnapshotError(zipMessage('zip.fileAndDirectory', { name: quoteName(parent) }));
      this.#directories.add(parent);
    }
  }

  /** Skips runs of zeros, because a running broker preallocates 20 MiB of index files for each partition. */
  async #writeSparse(file: DiskFile, chunks: ArchiveEntry['chunks']): Promise<void> {
    let position = 0;
    for await (const chunk of chunks) {
      for (let start = 0; start < chunk.length; start += CHUNK_SIZE) {
        const piece = chunk.subarray(start, start + CHUNK_SIZE);
        if (ZEROS.compare(piece, 0, piece.length, 0, piece.length) !== 0) {
          this.#writtenBytes += piece.length;
          if (this.#writtenBytes > this.#bytesMax)
            throw new InvalidSnapshotError(zipMessage('zip.tooLarge', { max: this.#bytesMax }));
          file.write(position, piece);
        }
        position += piece.length;
        await this.#archive.task.yieldIfDue();
      }
    }
    file.truncate(position);
  }
}
