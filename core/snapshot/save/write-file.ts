import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { assertSafeOutputPath, type OutputKind, openPartial } from './output-path.ts';

/**
 * Writes chunks to a temporary file, renames it to `path` and returns its size in bytes. On error, removes the
 * temporary file and rethrows.
 */
export async function writeFile(
  disk: Disk,
  path: string,
  contents: {
    readonly pieces: Iterable<Buffer> | AsyncIterable<Buffer>;
    readonly kind: OutputKind;
    readonly task: Task;
  },
): Promise<number> {
  assertSafeOutputPath(disk, path, contents.kind);
  const partial = `${path}.partial`;
  let size = 0;
  try {
    const file = openPartial(disk, partial);
    try {
      for await (const chunk of contents.pieces) {
        contents.task.throwIfCancelled();
        file.write(size, chunk);
        size += chunk.length;
        const pause = contents.task.yieldIfDue();
        if (pause !== undefined) await pause;
      }
    } finally {
      file.close();
    }
    disk.rename(partial, path);
  } catch (error) {
    disk.remove(partial);
    throw error;
  }
  return size;
}
