/**
 * Translatable messages that the lab sends to the renderer as a key with parameters.
 *
 * Lower layers report errors in English and do not depend on the UI. At the API boundary, the English text is matched
 * against these templates to find its key, as in gettext. A test scans the sources to check that every thrown message
 * has a template.
 */
import { type Message, verbatim } from '#core/base/message.ts';
import {
  DAMAGE_SENTENCES,
  DECODE_SENTENCES,
  SIDE_SENTENCES,
  UNREADABLE_SENTENCES,
} from './messages/damage-sentences.ts';
import { PACK_SENTENCES } from './messages/pack-sentences.ts';

const TABLES = {
  damage: { ...DAMAGE_SENTENCES, ...DECODE_SENTENCES },
  side: SIDE_SENTENCES,
  bytes: { ...DAMAGE_SENTENCES, ...DECODE_SENTENCES, ...SIDE_SENTENCES },
  pack: { ...PACK_SENTENCES, ...UNREADABLE_SENTENCES },
} as const;

/** Selects the table of templates to match against. */
export type MessageCategory = keyof typeof TABLES;

/** All English message templates, by key. */
export const LAB_MESSAGES = {
  ...TABLES.damage,
  ...TABLES.side,
  ...TABLES.pack,
} as const;

export type LabMessageKey = keyof typeof LAB_MESSAGES;

interface CompiledTemplate {
  readonly key: LabMessageKey;
  readonly pattern: RegExp;
  readonly literals: number;
}

const templateCache = new Map<MessageCategory, readonly CompiledTemplate[]>();
/** The position suffix of a decoding error. The renderer receives the position separately. */
const POSITION_SUFFIX = / \(byte -?[0-9]+\)$/;
/** The parameter that holds a nested message. */
const REASON = 'reason';

/** Returns a category's compiled templates, the most specific (most literal characters) first. */
function getTemplates(category: MessageCategory): readonly CompiledTemplate[] {
  const cached = templateCache.get(category);
  if (cached !== undefined) return cached;
  const compiled = Object.entries(TABLES[category])
    .map(([key, text]) => ({
      key: key as LabMessageKey,
      pattern: new RegExp(
        `^${text.replaceAll(/[.*+?^$()|[\]\\]/g, '\\$&').replaceAll(/\{(\w+)\}/g, '(?<$1>.+?)')}$`,
        's',
      ),
      literals: text.replaceAll(/\{\w+\}/g, '').length,
    }))
    .sort((a, b) => b.literals - a.literals);
  templateCache.set(category, compiled);
  return compiled;
}

/** Converts English text to a translatable message. Text that matches no template is passed on untranslated. */
export function parseMessage(english: string, category: MessageCategory): Message {
  const text = english.replace(POSITION_SUFFIX, '');
  for (const { key, pattern } of getTemplates(category)) {
    const groups = pattern.exec(text)?.groups;
    if (groups === undefined && !pattern.test(text)) continue;
    const { [REASON]: reason, ...params } = groups ?? {};
    return {
      key,
      text,
      params: reason === undefined ? params : { ...params, [REASON]: parseReason(reason) },
    };
  }
  return verbatim(text);
}

/** Parses a nested message, retrying without a trailing period that may belong to the outer message. */
function parseReason(reason: string): Message {
  const message = parseMessage(reason, 'pack');
  return message.key === 'verbatim' ? parseMessage(reason.replace(/\.$/, ''), 'pack') : message;
}
