import type { Disk } from '#core/base/disk.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import { Task } from '#core/base/task.ts';
import type { DiskUsageView } from '#core/lab-api/views/lab-views.ts';
import type { Lab } from '../lab.ts';

/** Implements `lab.diskUsage`. Yields to the event loop, because each partition has several files. */
export async function measureDiskUsage(lab: Lab): Promise<DiskUsageView | null> {
  if (lab.cluster.files === undefined) return null;
  const { disk, clock } = lab.platform;
  const task = new Task({ clock });
  return {
    ...(await measureDirectory(disk, lab.cluster.logs.path, task)),
    otherClusterBytes: lab.copy ? 0 : (await measureDirectory(disk, lab.siblingDirectory, task)).totalBytes,
  };
}

async function measureDirectory(disk: Disk, root: string, task: Task) {
  const sizes = { totalBytes: 0, savedRunBytes: 0 };
  const directories = [root];
  for (const directory of directories) {
    // The brokers can delete a file or a directory whenever the task yields.
    for (const entry of ignoreDiskError(() => disk.list(directory, { followsLinks: false })) ?? []) {
      const path = `${directory}/${entry.name}`;
      if (entry.isDirectory) directories.push(path);
      const bytes = entry.isFile ? (ignoreDiskError(() => disk.stat(path))?.size ?? 0) : 0;
      sizes.totalBytes += bytes;
      if (path.endsWith('.fence')) sizes.savedRunBytes += bytes;
      await task.yieldIfDue();
    }
  }
  return sizes;
}
