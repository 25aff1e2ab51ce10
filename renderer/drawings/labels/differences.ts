/** Finds the words in which the texts of a list differ. */
import { countShared } from '#core/base/preview-among.ts';

/** Splits a text into tokens, which alternate between separators and words. The first and the last are separators, and can be empty. */
const WORD = /([\p{L}\p{N}]+)/u;

/** The part of a token that tells a text from some others: its index, and the first and last UTF-16 offset within it. */
export interface Difference {
  readonly token: number;
  readonly first: number;
  readonly last: number;
}

interface Entry {
  readonly tokens: readonly string[];
  readonly differences: Difference[];
}

/** Returns the differences that together tell each text from all the others, the finest first. The texts must be distinct. */
export function findDifferences(texts: readonly string[]): Map<string, readonly Difference[]> {
  const entries = texts.map((text) => ({ text, tokens: text.split(WORD), differences: [] }));
  const groups: Entry[][] = [entries];
  for (const group of groups) {
    if (group.length < 2) continue;
    const token = chooseToken(group);
    const byWord = Map.groupBy(group, ({ tokens }) => tokens[token] ?? '');
    const words = [...byWord.keys()].sort();
    const start = countShared(words[0] ?? '', words.at(-1) ?? '');
    // If one word only continues another, as `**` does `*`, their last characters can read alike.
    const first = start === words[0]?.length ? 0 : start;
    words.forEach((word, index) => {
      const shared = [index - 1, index + 1].map((each) => countShared(word, words[each] ?? ''));
      const members = byWord.get(word) ?? [];
      for (const { differences } of members) differences.unshift({ token, first, last: Math.max(...shared) });
      groups.push(members);
    });
  }
  return new Map(entries.map(({ text, differences }) => [text, differences]));
}

/** Returns the UTF-16 offsets of a difference in a text, which can also be another text of the same shape. */
export function locateDifference(text: string, { token, first, last }: Difference): [number, number] {
  const tokens = text.split(WORD);
  const start = tokens.slice(0, token).join('').length;
  const end = Math.max(0, (tokens[token]?.length ?? 0) - 1);
  return [start + Math.min(first, end), start + Math.min(last, end)];
}

/** Returns the earliest token with the most variants, such as an order's ID rather than its type. */
function chooseToken(group: readonly Entry[]): number {
  let best = { token: 0, count: 1 };
  for (let token = 0; best.count < group.length; token++) {
    const variants = new Set(group.map(({ tokens }) => tokens[token] ?? ''));
    if (variants.size > best.count) best = { token, count: variants.size };
    // After different separators, the same index no longer means the same field.
    const hasDiverged = token % 2 === 0 && variants.size > 1;
    if (hasDiverged || group.every(({ tokens }) => token >= tokens.length)) break;
  }
  return best.token;
}
