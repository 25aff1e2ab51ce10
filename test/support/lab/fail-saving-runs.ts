import { vi } from 'vitest';
import type { Disk } from '#core/base/disk.ts';
import { createDiskError } from '#core/base/disk-error.ts';

/** Makes the disk full for the files of saved runs, until the returned mock is restored. */
export function failSavingRuns(disk: Disk) {
  const replace = disk.replace.bind(disk);
  return vi.spyOn(disk, 'replace').mockImplementation((path, contents) => {
    if (path.endsWith('.fence')) throw createDiskError('ENOSPC', path);
    replace(path, contents);
  });
}
