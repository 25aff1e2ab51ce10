import type { ServedApi } from './handler.ts';
import { SERVED_APIS } from './handlers/index.ts';
import type { ApiVersionRange } from './services.ts';
import type { VersionProfile } from './version-profile.ts';

/** Returns the APIs and version ranges available in the profile's Kafka release. */
export function getServedApis({ maxVersions }: VersionProfile): readonly ServedApi[] {
  if (maxVersions === undefined) return SERVED_APIS;
  return SERVED_APIS.flatMap((served) => {
    const [min, max] = served.versions;
    const cap = maxVersions[served.api.key];
    return cap === undefined || cap < min
      ? []
      : [{ ...served, versions: [min, Math.min(max, cap)] as const }];
  });
}

/** Returns the version ranges to list in ApiVersions. */
export function getAdvertisedRanges(apis: readonly ServedApi[]): ApiVersionRange[] {
  return apis
    .filter(({ isAdvertised }) => isAdvertised)
    .map(({ api, advertisedMin, versions }) => ({
      apiKey: api.key,
      minVersion: advertisedMin,
      maxVersion: versions[1],
    }));
}
