/**
 * Reads the block of effective settings that a Java client logs at start-up.
 * @see Kafka's `AbstractConfig.logAll`
 */
import { CLIENT_PROFILES, type ClientProfile } from '../../client/client-profile.ts';
import { CLIENT_TABLES } from '../../client/profile-tables.ts';
import type { PropertyEntry } from '../../definition/parse-properties.ts';
import type { ConfigFinding } from '../config-findings.ts';
import { hasKey } from '../unknown-key.ts';
import type { AnalyzedClientType, ConfigSelection, PastedConfig } from './pasted-config.ts';
import { isAboutKafka, toUnread } from './unread-input.ts';

const HEADER = /(Producer|Consumer|\w)Config values:/;
/** Allows a prefix, such as the container name that Docker Compose adds. */
const SETTING = /(?:^|\s)([a-z][\w.]{0,200}) =(?: (.*))?$/;
/** A time, a log level, a line of a banner or a stack trace, or the logger name that Kafka's own layout prints after a block. */
const LOG_MESSAGE =
  /\d\d:\d\d:\d\d|\b(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR)\b|(?:^|\| )\* |\sat [\w.$/<>]+\(|(?:Exception|Error)(?::|$)|\((?:org|io)\.[\w.$:]+\)$/;
const ASSIGNMENT = /^\s*[\w.-]+\s*[=:]/;
/** These releases log `enable.idempotence = true` but enable it only if it was set explicitly (KAFKA-13598). */
const UNRELIABLE_RELEASE = /^3\.[01]\.0/;

interface Block {
  /** Null for another component, such as the admin client. */
  readonly client: AnalyzedClientType | null;
  /** The line of the header. */
  readonly line: number;
  readonly logged: PropertyEntry[];
}

/** Returns the settings in a start-up log, or undefined if the text has no block of settings. */
export function readClientLog(text: string, selection: ConfigSelection): PastedConfig | undefined {
  if (!HEADER.test(text)) return undefined;
  const lines = text.split(/\r?\n/).map((line) => line.trimEnd());
  const { blocks, unread } = splitLog(lines);
  const isLogged = (type: AnalyzedClientType | undefined) => blocks.some((block) => block.client === type);
  const client = [selection.client, 'producer' as const, 'consumer' as const].find(isLogged);
  const [block, ...others] = blocks.filter((each) => each.client === client);
  if (client === undefined || block === undefined) {
    const unread = blocks.map((other) => toUnread('no-settings', other));
    return { format: 'client-log', client: selection.client ?? 'producer', entries: [], unread };
  }
  const release = /Kafka version ?: (\S+)/.exec(text)?.[1];
  const profile = inferProfile(block, client, release);
  const table = CLIENT_TABLES[client][profile];
  const isDisabledImplicitly = lines[block.line - 2]?.includes('Idempotence will be disabled');
  // Drop the logged values that are defaults, because the client rejects some settings only if they are set explicitly.
  const entries = block.logged.filter(({ key, value }) => {
    // The logged value is the effective one, so it is derived again only to show the conflict that disabled it.
    if (key === 'enable.idempotence') return value === 'true' || !(isDisabledImplicitly || profile === '2.x');
    // A client logs only the keys that it defines, and its release can have some that the table lacks.
    return value !== 'null' && value !== 'hidden' && hasKey(table, key) && value !== table[key]?.default;
  });
  return {
    format: 'client-log',
    client,
    profile,
    entries,
    unread: [
      ...unread,
      ...others.map((other) => toUnread('several-configs', other)),
      ...checkBlock(block, client, profile, release),
    ],
  };
}

/** Assigns each line to a block, skips it as a log message or as unrelated, or reports it as unread. */
function splitLog(lines: readonly string[]) {
  const blocks: Block[] = [];
  const unread: ConfigFinding[] = [];
  let open: Block | undefined;
  for (const [index, text] of lines.entries()) {
    const line = index + 1;
    const name = HEADER.exec(text)?.[1]?.toLowerCase();
    const [, key, logged = ''] = SETTING.exec(text) ?? [];
    if (name !== undefined) {
      open = { client: name === 'producer' || name === 'consumer' ? name : null, line, logged: [] };
      blocks.push(open);
    } else if (open !== undefined && key !== undefined && key > (open.logged.at(-1)?.key ?? '')) {
      // The keys are logged in sorted order, so any other key belongs to another message.
      const items = /^\[(.*)\]$/.exec(logged)?.[1]?.split(', ') ?? [logged];
      open.logged.push({ key, value: items.map((item) => item.replace(/^class /, '')).join(','), line });
      if (/^value\.(?:de)?serializer$/.test(key)) open = undefined;
    } else if (text !== '') {
      open = undefined;
      if (/Failed to construct kafka/i.test(text)) unread.push(toUnread('logged-failure', { line }));
      else if (!LOG_MESSAGE.test(text) && (ASSIGNMENT.test(text) || isAboutKafka(text)))
        unread.push(toUnread('not-understood', { line }));
    }
  }
  return { blocks, unread };
}

/** Returns the profile of the logged release, or else the oldest one that has the most of the logged keys. */
function inferProfile({ logged }: Block, client: AnalyzedClientType, release = ''): ClientProfile {
  const count = (profile: ClientProfile) =>
    logged.filter(({ key }) => hasKey(CLIENT_TABLES[client][profile], key)).length;
  return (
    CLIENT_PROFILES.find((profile) => release.startsWith(profile.slice(0, 2))) ??
    CLIENT_PROFILES.reduce((best, next) => (count(next) > count(best) ? next : best))
  );
}

/** Reports a block that lacks a key of every release since 2.8, or whose `enable.idempotence` may be untrue. */
function checkBlock(
  block: Block,
  client: AnalyzedClientType,
  profile: ClientProfile,
  release: string | undefined,
): readonly ConfigFinding[] {
  const logged = new Map(block.logged.map((entry) => [entry.key, entry]));
  const tables = CLIENT_TABLES[client];
  const missing = Object.keys(tables[profile]).filter(
    (key) => hasKey(tables['2.x'], key) && hasKey(tables[profile], key) && !logged.has(key),
  );
  if (missing.length > 0)
    return [toUnread('log-incomplete', block, { count: String(missing.length), key: missing[0] ?? '' })];
  const idempotence = logged.get('enable.idempotence');
  const isBefore33 = profile === '3.x' && !logged.has('partitioner.ignore.keys');
  const isUnreliable = release === undefined ? isBefore33 : UNRELIABLE_RELEASE.test(release);
  return idempotence?.value === 'true' && isUnreliable ? [toUnread('log-unreliable', idempotence)] : [];
}
