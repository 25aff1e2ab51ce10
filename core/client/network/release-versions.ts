/**
 * Maximum versions of the producer and consumer APIs, by API key, as reported by older Java clients. A release without
 * a table uses the nearest earlier one.
 * @see Kafka's `ApiKeys.latestVersion`
 */
import type { ReleaseNumber } from '../client-release.ts';
import type { MaxApiVersions } from './api-versions.ts';

const V2_3: MaxApiVersions = {
  0: 7,
  1: 11,
  2: 5,
  3: 8,
  8: 7,
  9: 5,
  10: 2,
  11: 5,
  12: 3,
  13: 2,
  14: 3,
  18: 2,
  22: 1,
  23: 3,
  24: 1,
  25: 1,
  26: 1,
  28: 2,
};
const V2_4: MaxApiVersions = {
  ...V2_3,
  0: 8,
  3: 9,
  8: 8,
  9: 6,
  10: 3,
  11: 6,
  12: 4,
  13: 4,
  14: 4,
  18: 3,
  22: 2,
};
const V2_8: MaxApiVersions = {
  ...V2_4,
  0: 9,
  1: 12,
  2: 6,
  3: 11,
  9: 7,
  11: 7,
  14: 5,
  22: 4,
  23: 4,
  24: 3,
  25: 3,
  26: 3,
  28: 3,
};
const V3_2: MaxApiVersions = { ...V2_8, 1: 13, 2: 7, 3: 12, 9: 8, 10: 4, 11: 9, 13: 5 };
const V3_9: MaxApiVersions = {
  ...V3_2,
  0: 11,
  1: 17,
  2: 9,
  8: 9,
  9: 9,
  10: 6,
  18: 4,
  22: 5,
  24: 5,
  25: 4,
  26: 4,
  28: 4,
  68: 0,
};

/** Newest first. Releases from 4.0 have no version caps. */
const BY_RELEASE: readonly (readonly [since: ReleaseNumber, newest: MaxApiVersions])[] = [
  [400, {}],
  [309, V3_9],
  [302, V3_2],
  [208, V2_8],
  [204, V2_4],
  [0, V2_3],
];

/** Returns the maximum API versions of a release. Empty for 4.0 and later. */
export function getMaxApiVersions(release: ReleaseNumber): MaxApiVersions {
  return BY_RELEASE.find(([since]) => release >= since)?.[1] ?? {};
}
