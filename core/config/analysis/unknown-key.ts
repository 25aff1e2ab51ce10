import type { ClientProfile } from '../client/client-profile.ts';
import { CLIENT_PROFILES } from '../client/client-profile.ts';
import { ADMIN_TABLES, CLIENT_TABLES } from '../client/profile-tables.ts';
import type { ConfigTable } from '../definition/config-def.ts';

/**
 * Where a key is valid: in the selected client (`here`), in a `later` or `earlier` client profile, in another client, or in
 * a common serializer or the application (`custom`).
 */
export type KeyOwner = 'here' | 'later' | 'earlier' | 'producer' | 'consumer' | 'admin' | 'custom';

/** The maximum edit distance for a suggestion. */
const MAX_EDIT_DISTANCE = 2;
/** The settings of Spring's and Confluent's serializers, which the client passes on without reading them. */
const SERIALIZER_KEY =
  /^(?:spring\.(?:json|deserializer)\.|schema\.registry\.|basic\.auth\.|(?:key|value)\.subject\.name\.strategy$|specific\.avro\.reader$|auto\.register\.schemas$|use\.latest\.version$)/;

const COMMON_KEYS_4_4 = [
  'bootstrap.resolve.timeout.ms',
  'metadata.cluster.check.enable',
  'sasl.oauthbearer.allow.unverified.audience',
  'sasl.oauthbearer.allow.unverified.issuer',
];
/** The settings that kafka-clients 4.4.0 has and the newest profile lacks. */
const NEWER_KEYS = {
  producer: [
    ...COMMON_KEYS_4_4,
    'buffer.memory.allocation.strategy',
    'client.rack',
    'partitioner.rack.aware',
  ],
  consumer: COMMON_KEYS_4_4,
};

/** Returns true for an application's own key that names a topic, such as `output.topic.name`. */
export function isTopicName(key: string): boolean {
  return /topics?(?:[._-]?names?)?$/i.test(key);
}

/** Returns true if the table defines the key and does not mark it absent. */
export function hasKey(table: ConfigTable, key: string): boolean {
  return Object.hasOwn(table, key) && table[key]?.isAbsent !== true;
}

/** Returns the component that reads a key, or null if it is not a known setting of a Java client. */
export function classifyKey(
  key: string,
  profile: ClientProfile,
  client: keyof typeof CLIENT_TABLES,
): KeyOwner | null {
  if (hasKey(CLIENT_TABLES[client][profile], key)) return 'here';
  const other = client === 'producer' ? 'consumer' : 'producer';
  const profilesWithKey = CLIENT_PROFILES.filter((candidate) =>
    hasKey(CLIENT_TABLES[client][candidate], key),
  );
  if (profilesWithKey.some((candidate) => candidate > profile) || NEWER_KEYS[client].includes(key))
    return 'later';
  if (profilesWithKey.length > 0) return 'earlier';
  if (
    NEWER_KEYS[other].includes(key) ||
    CLIENT_PROFILES.some((candidate) => hasKey(CLIENT_TABLES[other][candidate], key))
  )
    return other;
  if (CLIENT_PROFILES.some((candidate) => hasKey(ADMIN_TABLES[candidate], key))) return 'admin';
  return SERIALIZER_KEY.test(key) || isTopicName(key) ? 'custom' : null;
}

/** Reduces a key to lower-case letters and digits, so that `lingerMs`, `LINGER_MS` and `linger.ms` match. */
const normalizeKey = (key: string): string => key.toLowerCase().replaceAll(/[^a-z0-9]/g, '');

/** Returns the key of a table that is most similar to `key`, or null if none is close. */
export function findNearestKey(key: string, table: ConfigTable): string | null {
  const target = normalizeKey(key);
  const limit = Math.min(MAX_EDIT_DISTANCE, Math.floor(target.length / 3));
  let best: { readonly key: string; readonly distance: number } | undefined;
  for (const known of Object.keys(table).filter((each) => hasKey(table, each))) {
    const normalized = normalizeKey(known);
    // The length difference is a lower bound on the edit distance.
    if (Math.abs(normalized.length - target.length) > limit) continue;
    const distance = editDistance(target, normalized);
    if (distance <= limit && distance < (best?.distance ?? Number.POSITIVE_INFINITY))
      best = { key: known, distance };
  }
  return best?.key ?? null;
}

/** Returns the Levenshtein distance. */
function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const substitution = (row[j - 1] as number) + (a[i - 1] === b[j - 1] ? 0 : 1);
      next.push(Math.min(substitution, (row[j] as number) + 1, (next[j - 1] as number) + 1));
    }
    row = next;
  }
  return row[b.length] as number;
}
