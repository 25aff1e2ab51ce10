import type { Disk } from '#core/base/disk.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import { readTopicId } from '#core/format/partition-metadata.ts';
import { createSourceDisk } from '#core/inspect/read/source-disk.ts';
import { CLUSTER_COPY_FILE } from '#core/log/directory/cluster-file.ts';
import { tryReadClusterState } from './directory-files.ts';

/**
 * Like `createSourceDisk`, but does not list the logs of a topic that was deleted while their broker was down. The broker removes them
 * when it starts, and until then they would pass for an existing topic.
 */
export function createLogsDisk(hostDisk: Disk, sourcePath: string): Disk {
  const disk = createSourceDisk(hostDisk, sourcePath);
  return {
    ...disk,
    list(path) {
      const entries = disk.list(path);
      if (!entries.some(({ name }) => name === CLUSTER_COPY_FILE)) return entries;
      const deleted = new Set(ignoreDiskError(() => tryReadClusterState(disk, path))?.deletedTopicIds);
      const isDeleted = (name: string) =>
        deleted.has(ignoreDiskError(() => readTopicId(disk, `${path}/${name}`)) ?? '');
      return deleted.size === 0 ? entries : entries.filter(({ name }) => !isDeleted(name));
    },
  };
}
