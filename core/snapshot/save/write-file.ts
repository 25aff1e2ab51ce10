import type { ArchiveCodecs } from '#core/base/archive-codecs.ts';
import type { Disk, DiskFile } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { dirName } from '#core/inspect/read/partition-files.ts';
import { type SnapshotFile, sumSizeBytes } from '../source/log-snapshot.ts';
import { ZipWriter } from '../zip/zip-writer.ts';
import { assertSafeOutputPath, type OutputKind } from './output-path.ts';

/** A ZIP file to read or write, and the task that does so. */
export interface ArchiveFile {
  readonly disk: Disk;
  readonly codecs: ArchiveCodecs;
  readonly path: string;
  readonly task: Task;
}

/**
 * Writes a temporary file, syncs it, renames it to `path` and returns the result of `write`, so that a power loss leaves either the
 * earlier file or the whole new one. On error, removes the temporary file.
 * @throws {UnsafeOutputPathError} If `path` may not be written.
 */
export async function writeAtomically<T>(
  disk: Disk,
  path: string,
  kind: OutputKind,
  write: (file: DiskFile) => Promise<T>,
): Promise<T> {
  assertSafeOutputPath(disk, path, kind);
  const partial = findUnusedPartialPath(disk, path);
  try {
    const file = disk.open(partial, 'write');
    let result: T;
    try {
      result = await write(file);
      await file.sync();
    } finally {
      file.close();
    }
    disk.rename(partial, path);
    // The export is complete even if its folder cannot be synced, as on some network drives.
    await disk.syncDirectory(dirName(path)).catch(() => undefined);
    return result;
  } catch (error) {
    disk.remove(partial);
    throw error;
  }
}

/** Returns the temporary name of an export. An existing file of that name is not ours: browsers also use the suffix. */
function findUnusedPartialPath(disk: Disk, path: string): string {
  let partial = `${path}.partial`;
  for (let n = 2; disk.stat(partial, { followsLinks: false }) !== undefined; n++)
    partial = `${path}.${n}.partial`;
  return partial;
}

/** Writes chunks to a file atomically and returns its size in bytes. */
export function writeFile(
  disk: Disk,
  path: string,
  contents: {
    readonly chunks: Iterable<Buffer> | AsyncIterable<Buffer>;
    readonly kind: OutputKind;
    readonly task: Task;
  },
): Promise<number> {
  return writeAtomically(disk, path, contents.kind, async (file) => {
    let size = 0;
    for await (const chunk of contents.chunks) {
      file.write(size, chunk);
      size += chunk.length;
      await contents.task.yieldIfDue();
    }
    return size;
  });
}

/** Writes files to a ZIP file atomically. */
export function writeZip(
  { disk, codecs, path, task }: ArchiveFile,
  files: readonly SnapshotFile[],
): Promise<void> {
  return writeAtomically(disk, path, 'zip', async (file) => {
    const zip = await ZipWriter.create(file, codecs);
    task.beginPhase('logs', sumSizeBytes(files));
    for (const { path: name, modifiedMs, contents } of files) {
      await zip.add({ name, modifiedMs, contents: trackProgress(contents(), task) });
      await task.yieldIfDue();
    }
    await zip.finish();
  });
}

/** Passes chunks through, counts their bytes as the task's progress and yields to the event loop between them. */
export async function* trackProgress(chunks: Iterable<Buffer>, task: Task): AsyncGenerator<Buffer, void> {
  for (const chunk of chunks) {
    task.advance(chunk.length);
    yield chunk;
    await task.yieldIfDue();
  }
}
