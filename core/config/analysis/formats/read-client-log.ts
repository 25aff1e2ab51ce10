import { getOwn } from '#core/base/get-own.ts';
import { CLIENT_PROFILES, type ClientProfile } from '../../client/client-profile.ts';
import { CLIENT_TABLES } from '../../client/profile-tables.ts';
import type { PropertyEntry } from '../../definition/parse-properties.ts';
import { hasKey } from '../unknown-key.ts';
import type { AnalyzedClientType, PastedConfig } from './pasted-config.ts';

const HEADER = /(Producer|Consumer)Config values:/;
const OTHER_HEADER = /\wConfig values:/;
/** An empty line or an ellipsis, as in a log that was copied from a web page or shortened. */
const BLANK_OR_ELLIPSIS = /^[\s.…]*$/;
/** Allows a prefix, such as the container name that Docker Compose adds. */
const SETTING = /(?:^|\s)([a-z][a-z0-9.]*) =(?: (.*))?$/;
/**
 * Matches Java's notation for list and class values, which identifies a log excerpt that lacks its header
 * line.
 */
const LOGGED_VALUE = /\b(?:bootstrap\.servers = \[.*\]\s*$|serializer = class )/m;
/**
 * A logged config with at least this many settings is assumed to be complete, so missing keys indicate an
 * older client version.
 */
const COMPLETE_KEYS_MIN = 50;

/**
 * Reads the blocks of effective settings that Java clients log at start-up.
 * @see Kafka's `AbstractConfig.logAll`
 */
export function readClientLog(text: string, selected: ClientProfile): readonly PastedConfig[] {
  const lines = text.split(/\r?\n/);
  const starts = lines.flatMap((line, index) => (HEADER.test(line) ? [index + 1] : []));
  if (starts.length === 0 && OTHER_HEADER.test(text)) return [{ format: 'unsupported', entries: [] }];
  if (starts.length === 0 && LOGGED_VALUE.test(text))
    starts.push(lines.findIndex((line) => SETTING.test(line)));
  const major = /Kafka version ?: (\d)\./.exec(text)?.[1];
  return starts.flatMap((start) => {
    const logged = readBlock(lines, start);
    if (logged.length === 0) return [];
    const isConsumer =
      lines[start - 1]?.includes('ConsumerConfig') || logged.some(({ key }) => key === 'group.id');
    const client = isConsumer ? 'consumer' : 'producer';
    const profile =
      CLIENT_PROFILES.find((name) => name === `${major}.x`) ?? inferProfile(logged, client, selected);
    const isDisabledImplicitly = lines[start - 2]?.includes('Idempotence will be disabled');
    // Drop the logged values that are defaults, because the client rejects some settings only if they are set
    // explicitly.
    const entries = logged.filter(({ key, value }) => {
      if (value === 'null' || value === 'hidden' || (key === 'enable.idempotence' && isDisabledImplicitly))
        return false;
      const definition = getOwn(CLIENT_TABLES[client][profile], key);
      return definition !== undefined && !definition.isAbsent && value !== definition.default;
    });
    return { format: 'client-log', client, profile, entries };
  });
}

function readBlock(lines: readonly string[], start: number): readonly PropertyEntry[] {
  const entries: PropertyEntry[] = [];
  let hasGap = false;
  for (let index = start; index < lines.length; index++) {
    if (BLANK_OR_ELLIPSIS.test(lines[index] ?? '')) {
      hasGap = true;
      continue;
    }
    const [, key, logged = ''] = SETTING.exec(lines[index]?.trimEnd() ?? '') ?? [];
    // The client logs its keys in sorted order, so an out-of-order key after skipped lines belongs to another
    // log message.
    if (key === undefined || (hasGap && key <= (entries.at(-1)?.key ?? ''))) break;
    const items = /^\[(.*)\]$/.exec(logged)?.[1]?.split(', ') ?? [logged];
    entries.push({ key, value: items.map((item) => item.replace(/^class /, '')).join(','), line: index + 1 });
  }
  return entries;
}

/** Returns the profile whose keys best match the logged ones, preferring the selected one. */
function inferProfile(
  logged: readonly PropertyEntry[],
  client: AnalyzedClientType,
  selected: ClientProfile,
): ClientProfile {
  const countDifferences = (profile: ClientProfile): number => {
    const table = CLIENT_TABLES[client][profile];
    const shared = logged.filter(({ key }) => hasKey(table, key)).length;
    const missing = Object.keys(table).filter((key) => hasKey(table, key)).length - shared;
    return logged.length - shared + (logged.length < COMPLETE_KEYS_MIN ? 0 : missing);
  };
  return CLIENT_PROFILES.reduce(
    (best, next) => (countDifferences(next) < countDifferences(best) ? next : best),
    selected,
  );
}
