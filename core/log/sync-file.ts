import type { Disk } from '#core/base/disk.ts';

/**
 * Fsyncs a file through a dedicated handle, which other code cannot close during the call. A missing file is ignored.
 */
export async function syncFile(disk: Disk, path: string): Promise<void> {
  if (!disk.exists(path)) return;
  using file = disk.open(path, 'write');
  await file.sync();
}
