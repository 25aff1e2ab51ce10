/**
 * Message formatting with a subset of ICU MessageFormat:
 *
 *   {name}             the value unchanged
 *   {count, number}    with thousands separators
 *   {count, plural, =0 {none} one {# record} other {# records}}
 *   {outcome, select, commit {…} other {…}}
 *   {name:이/가}       the value followed by the matching Korean particle
 *
 * Counts have thousands separators; offsets and IDs do not.
 */
import { selectParticle } from './particle.ts';
import type { MessageParams } from './use-text.svelte.ts';

const grouped = new Intl.NumberFormat('en-US');
const plurals = new Intl.PluralRules('en-US');

/** Formats a count with thousands separators: 1,234. */
export function formatCount(count: number): string {
  return grouped.format(count);
}

/**
 * Formats an offset, ID or timestamp without separators. Values beyond 2^53 have lost precision and are prefixed with
 * `≈`.
 */
export function formatId(value: number): string {
  return Number.isSafeInteger(value) || !Number.isInteger(value) ? String(value) : `≈${BigInt(value)}`;
}

/** Returns the index of the brace that closes the one at `open`, or the text's length if there is none. */
function findClosingBrace(text: string, open: number): number {
  let depth = 0;
  for (let at = open; at < text.length; at++) {
    if (text[at] === '{') depth++;
    else if (text[at] === '}' && --depth === 0) return at;
  }
  return text.length;
}

/** Parses `one {a} other {b}` into a map from selector to text. */
function parseBranches(text: string): Map<string, string> {
  const branches = new Map<string, string>();
  let at = 0;
  while (at < text.length) {
    const open = text.indexOf('{', at);
    if (open < 0) break;
    const close = findClosingBrace(text, open);
    branches.set(text.slice(at, open).trim(), text.slice(open + 1, close));
    at = close + 1;
  }
  return branches;
}

function selectBranch(kind: string, value: string | number, branches: Map<string, string>): string {
  const other = branches.get('other') ?? '';
  if (kind === 'select') return branches.get(String(value)) ?? other;
  const count = Number(value);
  const branch = branches.get(`=${count}`) ?? branches.get(plurals.select(count)) ?? other;
  return branch.replaceAll('#', formatCount(count));
}

function formatPlaceholder(body: string, params: MessageParams): string {
  const comma = body.indexOf(',');
  if (comma < 0) {
    const [name = '', pair] = body.split(':');
    const param = params[name.trim()] ?? `{${name}}`;
    const value = typeof param === 'number' ? formatId(param) : String(param);
    return pair === undefined ? value : value + selectParticle(value, pair);
  }
  const value = params[body.slice(0, comma).trim()] ?? '';
  const rest = body.slice(comma + 1);
  const second = rest.indexOf(',');
  const kind = (second < 0 ? rest : rest.slice(0, second)).trim();
  if (kind === 'number') return formatCount(Number(value));
  return formatMessage(selectBranch(kind, value, parseBranches(rest.slice(second + 1))), params);
}

/** Fills in a message's placeholders. A missing parameter is left as `{name}`. */
export function formatMessage(message: string, params: MessageParams = {}): string {
  let text = '';
  let at = 0;
  while (at < message.length) {
    const open = message.indexOf('{', at);
    if (open < 0) break;
    const close = findClosingBrace(message, open);
    text += message.slice(at, open) + formatPlaceholder(message.slice(open + 1, close), params);
    at = close + 1;
  }
  return text + message.slice(at);
}
