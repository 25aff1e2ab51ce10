import { BROKER_CONFIG } from '../broker/broker-config.ts';
import type { ClientProfile } from '../client/client-profile.ts';
import { CLIENT_PROFILES } from '../client/client-profile.ts';
import { ADMIN_TABLES, CLIENT_TABLES } from '../client/profile-tables.ts';
import type { ConfigTable } from '../definition/config-def.ts';
import type { ConfigKey } from '../definition/config-key.ts';

/** The diagnosis of a key that a client does not recognise. */
export type UnknownKey = {
  /**
   * Where the key is valid: in a `later` or `earlier` client profile, or in another component. `custom` means
   * that it is not a known Kafka setting, although a plugin may read it.
   */
  readonly reason: 'later' | 'earlier' | 'producer' | 'consumer' | 'admin' | 'broker' | 'custom';
  /** The most similar valid key, or null if none is close. */
  readonly nearest: string | null;
};

/** The maximum edit distance for a suggestion. */
const MAX_EDIT_DISTANCE = 2;

export interface UnknownKeyOptions {
  readonly suggestNearest?: boolean;
  readonly client?: 'producer' | 'consumer';
}

/**
 * Classifies a key that the client does not recognise in `profile`, and optionally suggests a similar key.
 */
export function diagnoseUnknownKey(
  key: string,
  profile: ClientProfile,
  { suggestNearest = true, client = 'producer' }: UnknownKeyOptions = {},
): UnknownKey {
  return {
    reason: classifyKey(key, profile, client),
    nearest: suggestNearest ? findNearestKey(key, CLIENT_TABLES[client][profile]) : null,
  };
}

/** Returns true if the table defines the key and does not mark it absent. */
export function hasKey(table: ConfigTable, key: string): boolean {
  return Object.hasOwn(table, key) && table[key]?.isAbsent !== true;
}

/** Returns the definition of a producer or consumer key in any profile. */
export function findDefinition(key: string): ConfigKey | undefined {
  const tables = [...Object.values(CLIENT_TABLES.producer), ...Object.values(CLIENT_TABLES.consumer)];
  return tables.find((table) => hasKey(table, key))?.[key];
}

function classifyKey(
  key: string,
  profile: ClientProfile,
  client: keyof typeof CLIENT_TABLES,
): UnknownKey['reason'] {
  const other = client === 'producer' ? 'consumer' : 'producer';
  const profilesWithKey = CLIENT_PROFILES.filter((candidate) =>
    hasKey(CLIENT_TABLES[client][candidate], key),
  );
  if (profilesWithKey.some((candidate) => candidate > profile)) return 'later';
  if (profilesWithKey.length > 0) return 'earlier';
  if (CLIENT_PROFILES.some((candidate) => hasKey(CLIENT_TABLES[other][candidate], key))) return other;
  if (CLIENT_PROFILES.some((candidate) => hasKey(ADMIN_TABLES[candidate], key))) return 'admin';
  return hasKey(BROKER_CONFIG, key) ? 'broker' : 'custom';
}

/** Reduces a key to lower-case letters and digits, so that `lingerMs`, `LINGER_MS` and `linger.ms` match. */
const normalizeKey = (key: string): string => key.toLowerCase().replaceAll(/[^a-z0-9]/g, '');

/** Caches each table's normalised keys, because one input can contain thousands of unknown keys. */
const NORMALIZED_KEYS = new Map<
  ConfigTable,
  readonly { readonly key: string; readonly normalized: string }[]
>();

function getNormalizedKeys(
  table: ConfigTable,
): readonly { readonly key: string; readonly normalized: string }[] {
  let known = NORMALIZED_KEYS.get(table);
  if (known === undefined) {
    const keys = Object.keys(table).filter((key) => hasKey(table, key));
    known = keys.map((key) => ({ key, normalized: normalizeKey(key) }));
    NORMALIZED_KEYS.set(table, known);
  }
  return known;
}

function findNearestKey(key: string, table: ConfigTable): string | null {
  const keys = getNormalizedKeys(table);
  // Match keys with a framework prefix, such as spring.kafka.producer.acks.
  const [prefixed] = keys
    .filter((candidate) => key.endsWith(candidate.key) && key.at(-candidate.key.length - 1) === '.')
    .sort((a, b) => b.key.length - a.key.length);
  if (prefixed !== undefined) return prefixed.key;
  const target = normalizeKey(key);
  const limit = Math.min(MAX_EDIT_DISTANCE, Math.floor(target.length / 3));
  let best: { readonly key: string; readonly distance: number } | undefined;
  for (const { key: known, normalized } of keys) {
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
