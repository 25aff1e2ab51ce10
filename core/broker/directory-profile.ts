/**
 * Keeps a data directory with one profile. An older profile would lower the stored `transaction.version`, and a newer one rejects topic
 * configs that an older one accepted.
 */
import type { Disk } from '#core/base/disk.ts';
import { getOwn } from '#core/base/get-own.ts';
import { readClusterState } from '#core/log/directory/cluster-file.ts';
import { directoryMessage } from '#core/log/directory/directory-messages.ts';
import { toLogDirectoryError } from '#core/log/directory/log-directory.ts';
import { LogDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { type ProfileName, VERSION_PROFILES } from './version-profile.ts';

/** Matches the default data directory of an older profile, and its sibling for another broker count. */
const DEFAULT_DIRECTORY = /[\\/]data-kafka-([23]\.x)(-\d-brokers?)?$/;

/**
 * Returns the profile of a data directory, or `requested` if the directory is new or its profile is unknown. Writes nothing.
 * @throws {LogDirectoryError} If the directory is unreadable or has another profile than `requested`.
 */
export function resolveProfile(
  disk: Disk,
  directory: string,
  requested: ProfileName | undefined,
): ProfileName | undefined {
  const stored = readProfile(disk, directory) ?? requested;
  if (stored === undefined || requested === undefined || stored === requested) return stored;
  throw new LogDirectoryError(
    'profile',
    directoryMessage('directory.profile', { directory, stored, requested }),
  );
}

function readProfile(disk: Disk, directory: string): ProfileName | undefined {
  try {
    const state = readClusterState(disk, directory);
    if (state === undefined) return undefined;
    // Releases up to 0.9.0 recorded no profile. They named their default directories after it, and only 4.x stores a level above 0.
    const name =
      state.profile ?? DEFAULT_DIRECTORY.exec(directory)?.[1] ?? (state.transactionVersion ? '4.x' : '');
    return getOwn(VERSION_PROFILES, name)?.name;
  } catch (error) {
    throw toLogDirectoryError(directory, error);
  }
}
