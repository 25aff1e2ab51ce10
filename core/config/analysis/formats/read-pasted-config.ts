import type { ClientProfile } from '../../client/client-profile.ts';
import {
  type PropertyEntry,
  parseProperties,
  startsWithBom,
  stripBom,
} from '../../definition/parse-properties.ts';
import { classifyKey } from '../unknown-key.ts';
import type { AnalyzedClientType, ConfigSelection, PastedConfig } from './pasted-config.ts';
import { readClientLog } from './read-client-log.ts';
import { readSpringConfig } from './read-spring-config.ts';
import { findOtherForm, findUnreadEntries, toUnread } from './unread-input.ts';

/** Detects the format of a text, and returns the settings of one client and all that was not read. */
export function readPastedConfig(
  text: string,
  profile: ClientProfile,
  selection: ConfigSelection,
): PastedConfig {
  const source = stripBom(text);
  const config =
    readClientLog(source, selection) ??
    readSpringConfig(source, selection) ??
    readProperties(text, selection);
  const unread = [...config.unread, ...findUnreadEntries(config, config.profile ?? profile)];
  const isUnsupported =
    config.format === 'properties' &&
    unread.length > 0 &&
    (unread.length >= config.entries.length || findOtherForm(source) !== null);
  return { ...config, format: isUnsupported ? 'unsupported' : config.format, unread };
}

function readProperties(text: string, selection: ConfigSelection): PastedConfig {
  const { entries: parsed, malformedLine: line } = parseProperties(text);
  // After a byte order mark, Java reads a comment or a blank line as a key, which the client ignores.
  const entries = parsed.filter(({ key }) => !(startsWithBom(key) && /^([#!]|$)/.test(stripBom(key))));
  const client = selection.client ?? inferClient(entries);
  const unread = line === null ? [] : [toUnread('malformed-escape', { line })];
  if (line === null && entries.length === 0) unread.push(toUnread('no-settings', { line }));
  return { format: 'properties', client, entries, unread };
}

/** Returns the client type that recognises more of the keys, or the producer if there is a tie. */
function inferClient(entries: readonly PropertyEntry[]): AnalyzedClientType {
  const count = (client: AnalyzedClientType) =>
    entries.filter(({ key }) => ['here', 'later'].includes(classifyKey(key, '4.x', client) ?? '')).length;
  return count('consumer') > count('producer') ? 'consumer' : 'producer';
}
