/**
 * A data directory holds the logs for one broker count. The logs for another count are in a sibling
 * directory, because Kafka rejects a log directory that contains an unknown folder.
 */
import type { Disk } from '#core/base/disk.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import { BROKER_COUNTS, type BrokerCount } from '#core/lab-api/views/lab-views.ts';
import { directoryMessage } from '#core/log/directory/directory-messages.ts';
import { lockDirectory } from '#core/log/directory/log-directory.ts';
import { LogDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { META_PROPERTIES_FILE } from '#core/log/directory/meta-properties.ts';
import { tryReadClusterState } from '#core/snapshot/source/directory-files.ts';

/** Returns the broker count that a directory was created with, or undefined if it is new or unreadable. */
export function readBrokerCount(disk: Disk, directory: string): BrokerCount | undefined {
  return ignoreDiskError(() => {
    if (disk.exists(`${directory}/${META_PROPERTIES_FILE}`)) return 1;
    const count = tryReadClusterState(disk, directory)?.members?.brokers.length;
    return BROKER_COUNTS.find((offered) => offered === count);
  });
}

/** Returns the directory in which `brokerCount` brokers run: the data directory or its sibling. */
export function getClusterDirectory(disk: Disk, dataDirectory: string, brokerCount: BrokerCount): string {
  if ((readBrokerCount(disk, dataDirectory) ?? brokerCount) === brokerCount) return dataDirectory;
  return getSiblingDirectory(dataDirectory, brokerCount);
}

/** Returns the data directories whose brokers can run in `directory`. */
export function listDataDirectories(directory: string): readonly string[] {
  const suffixes = BROKER_COUNTS.map((count) => getSiblingDirectory('', count));
  return [
    directory,
    ...suffixes.flatMap((end) => (directory.endsWith(end) ? directory.slice(0, -end.length) : [])),
  ];
}

function getSiblingDirectory(dataDirectory: string, brokerCount: BrokerCount): string {
  return `${dataDirectory}-${brokerCount === 1 ? '1-broker' : `${brokerCount}-brokers`}`;
}

/**
 * Checks that no sibling is a link, unless the data directory is one too. The user did not name the sibling, and the lab deletes saved
 * runs in it even while the brokers run in the data directory.
 * @throws {LogDirectoryError}
 */
export function rejectLinkedSiblings(disk: Disk, dataDirectory: string): void {
  const isLink = (path: string) => ignoreDiskError(() => disk.stat(path, { followsLinks: false }))?.isLink;
  const path = BROKER_COUNTS.map((count) => getSiblingDirectory(dataDirectory, count)).find(isLink);
  if (path !== undefined && !isLink(dataDirectory))
    throw new LogDirectoryError('unsafe', directoryMessage('directory.symbolicLink', { path }));
}

/**
 * Like `getClusterDirectory`. If the brokers run elsewhere, the data directory is locked until `release` is called, because the
 * lab keeps its settings there.
 * @param directory Replaces the result of `getClusterDirectory`.
 * @throws {LogDirectoryError} If another lab or broker uses the data directory.
 */
export function claimClusterDirectory(
  disk: Disk,
  dataDirectory: string,
  brokerCount: BrokerCount,
  directory = getClusterDirectory(disk, dataDirectory, brokerCount),
): { readonly directory: string; release(): void } {
  const lock = directory === dataDirectory ? undefined : lockDirectory(disk, dataDirectory);
  return { directory, release: () => lock?.release() };
}
