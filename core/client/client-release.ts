/**
 * The Java client releases that this client can emulate.
 *
 * A major version such as `2.x` means its last release. Only observable behaviour differs: defaults, partitioners,
 * validation order, backoff and the maximum version of each API.
 * @see kafka-clients 2.3.1, 2.4.1, 2.8.2, 3.2.3, 3.3.2, 3.9.1, 4.3.1
 */

import { type ClientProfile, RELEASE_BY_PROFILE } from '#core/config/client/client-profile.ts';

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

/**
 * The producer behaviour that differs between Java client releases.
 * @see Kafka's `KafkaProducer` in each release
 */
export interface ProducerBehavior {
  readonly release: ReleaseNumber;
  /** From 3.3, the default is `BuiltInPartitioner` instead of `DefaultPartitioner` (KIP-794). */
  readonly hasBuiltInPartitioner: boolean;
  /** From 2.4 to 3.9.1, if a record needs a new batch, the producer calls `onNewBatch` and then the partitioner again. */
  readonly callsOnNewBatch: boolean;
  /**
   * Up to 3.2, `send()` checks the transaction state before appending the record. Later releases append first, so the
   * record stays in its batch even if the check fails.
   */
  readonly checksTransactionFirst: boolean;
  /** From 4.0, the client uses transaction protocol V2 (KIP-890) if the cluster enables it. */
  readonly supportsTransactionV2: boolean;
}

/** Returns the producer behaviour of a release. */
export function getProducerBehavior(release: ReleaseNumber): ProducerBehavior {
  return {
    release,
    hasBuiltInPartitioner: release >= 303,
    callsOnNewBatch: release >= 204 && release < 400,
    checksTransactionFirst: release <= 302,
    supportsTransactionV2: release >= 400,
  };
}
