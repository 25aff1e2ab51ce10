import { vi } from 'vitest';
import type { Disk } from '#core/base/disk.ts';
import { createDiskError } from '#core/base/disk-error.ts';

/** Makes the disk full for the files of saved runs, until the returned mock is restored. */
export function failSavingRuns(disk: Disk) {
  const open = disk.open.bind(disk);
  return vi.spyOn(disk, 'open').mockImplementation((path, mode) => {
    if (path.endsWith('.fence.tmp')) throw createDiskError('ENOSPC', path);
    return open(path, mode);
  });
}
