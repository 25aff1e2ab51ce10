/**
 * The Java client releases that this client can emulate.
 *
 * A major version such as `2.x` means its last release. Only observable behaviour differs: defaults, partitioners,
 * validation order, backoff and the maximum version of each API.
 * @see kafka-clients 2.3.1, 2.4.1, 2.8.2, 3.2.3, 3.3.2, 3.9.1, 4.3.1
 */
import type { ClientProfile } from '#core/config/client/client-profile.ts';
import { RELEASE_BY_PROFILE } from '#core/config/client/client-profile.ts';

/** A release encoded as major * 100 + minor, so 2.8 is 208. */
export type ReleaseNumber = number;

const OLDEST_RELEASE: ReleaseNumber = 200;
/** The release that is emulated by default. */
export const LATEST_RELEASE: ReleaseNumber = 403;

/**
 * Parses a version such as `2.8`, `2.8.2` or `2.x`. `undefined` selects the latest release.
 * @throws {RangeError} If the version is malformed or outside 2.0 to 4.3.
 */
export function parseClientRelease(version: string | undefined): ReleaseNumber {
  if (version === undefined) return LATEST_RELEASE;
  const match = /^(\d)\.(\d{1,2})(?:\.\d+)?$/.exec(RELEASE_BY_PROFILE[version as ClientProfile] ?? version);
  const release = match === null ? 0 : Number(match[1]) * 100 + Number(match[2]);
  if (release >= OLDEST_RELEASE && release <= LATEST_RELEASE) return release;
  throw new RangeError(
    `There is no client version ${version}: use 2.x, 3.x, 4.x, or a release from 2.0 to 4.3.`,
  );
}

/** Returns the configuration profile (major version) of a release. */
export function toClientProfile(release: ReleaseNumber): ClientProfile {
  if (release < 300) return '2.x';
  return release < 400 ? '3.x' : '4.x';
}
