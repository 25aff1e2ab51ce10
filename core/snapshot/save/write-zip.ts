import type { ArchiveCodecs } from '#core/base/archive-codecs.ts';
import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import type { SnapshotFile } from '../source/log-snapshot.ts';
import { ZipWriter } from '../zip/zip-writer.ts';
import { assertSafeOutputPath, openPartial } from './output-path.ts';

/** Writes files to a temporary ZIP file and renames it to `path`. On error, removes the temporary file and rethrows. */
export async function writeZip(
  target: {
    readonly disk: Disk;
    readonly packing: ArchiveCodecs;
    readonly path: string;
    readonly task: Task;
  },
  files: readonly SnapshotFile[],
): Promise<void> {
  const { disk, packing, path, task } = target;
  assertSafeOutputPath(disk, path, 'zip');
  const partial = `${path}.partial`;
  try {
    const file = openPartial(disk, partial);
    try {
      const zip = await ZipWriter.create(file, packing);
      task.beginPhase(
        'logs',
        files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
      );
      for (const { path: name, modifiedMs, sizeBytes, contents } of files) {
        await zip.add({ name, modifiedMs, contents: contents() });
        task.advance(sizeBytes);
        await task.yieldIfDue();
      }
      await zip.finish();
    } finally {
      file.close();
    }
    disk.rename(partial, path);
  } catch (error) {
    disk.remove(partial);
    throw error;
  }
}
