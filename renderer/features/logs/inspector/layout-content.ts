import { formatText, revealInvisible } from '#core/format/record-content.ts';
import type { ContentView } from '#core/inspect/views/record-views.ts';

const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\}|\[\]|[{}[\],:]|\s+/g;
/** Keeps the output of deeply nested JSON proportional to its input. */
const INDENT_LEVELS_MAX = 16;
const HEX_DIGITS_PER_LINE = 16;

/**
 * Lays out a whole key or value as indented JSON, as text with visible control characters and preserved line breaks, or as hex with 8 bytes per
 * line.
 */
export function layoutContent({ form, text }: Pick<ContentView, 'form' | 'text'>): string {
  if (form === 'hex') {
    const lines = text.match(new RegExp(`.{1,${HEX_DIGITS_PER_LINE}}`, 'g')) ?? [];
    return lines.map((line) => (line.match(/../g) ?? []).join(' ')).join('\n');
  }
  const json = indentJson(text);
  return json === undefined ? formatText(text).replaceAll('¶', '¶\n') : revealInvisible(json);
}

/** Indents a JSON object or array. Changes only whitespace, because parsing would round 64-bit numbers and drop duplicate keys. */
function indentJson(text: string): string | undefined {
  try {
    if (!(JSON.parse(text) instanceof Object)) return undefined;
  } catch {
    return undefined;
  }
  let depth = 0;
  const breakLine = (level: number) => `\n${'  '.repeat(Math.min(level, INDENT_LEVELS_MAX))}`;
  return text.replaceAll(JSON_TOKEN, (token) => {
    if (token === '{' || token === '[') return token + breakLine(++depth);
    if (token === '}' || token === ']') return breakLine(--depth) + token;
    if (token === ',') return token + breakLine(depth);
    return token === ':' ? ': ' : token.trim();
  });
}
