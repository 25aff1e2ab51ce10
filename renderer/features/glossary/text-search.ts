/** Ranks texts in English and Korean by the words of a query. A term matches in any of its spellings. */
import { findTerms, SPELLINGS } from '../../ui/terms/terms.ts';

/** A part of a searched text. */
export interface Passage {
  readonly text: string;
  /** The score of one mention. */
  readonly weight: number;
}

/** The pattern of a whole stack trace would overflow the stack of the regular expression compiler. */
const QUERY_CHARACTERS_MAX = 100;
/** Words of a question that do not identify its subject. */
const STOP_WORD =
  /^(why|how|what|when|do|does|can|may|my|is|are|be|an|the|at|in|of|to|for|kafka|카프카|어떻게|언제|(뭔가|있나|하나|되나|인가)요|[\w은는이가을를의에만도왜수])$/i;
/** A result with less than this share of the best score only mentions the subject. */
const SCORE_SHARE_MIN = 0.7;
/** The weight of mentions at which a word reaches half of its highest score, like BM25's k1. */
const HALF_SCORE_WEIGHT = 3;

/** Ignores case and separators, which vary: `enable-auto-commit` is `enable.auto.commit`, and `데드레터` is `데드 레터`. */
export function normalise(text: string): string {
  return text
    .normalize()
    .toLowerCase()
    .replaceAll(/[ ._-]/g, '');
}

/** Removes what Java adds to the name of a setting or an API, as in `ACKS_CONFIG` and `EndTxnRequest`. */
export function removeJavaSuffixes(query: string): string {
  return query.replaceAll(/_CONFIG\b|(?<=[a-z])(?:Request|Response)\b/g, '');
}

function toSource(text: string): string {
  return [...normalise(text)].slice(0, QUERY_CHARACTERS_MAX).map(RegExp.escape).join('[ ._-]?');
}

/** Matches at the start of a word, so that `LSO` does not find `also`. */
function compile(source: string): RegExp {
  return new RegExp(`(?<![a-z])${source}`, 'i');
}

/** Returns a pattern that finds a query at the start of a word, with any separators. */
export function createPattern(query: string): RegExp {
  return compile(toSource(query));
}

/** Returns the source of a pattern for each term and each other significant word of a query, in order. */
function listWords(query: string, occurs: (text: string) => boolean): readonly string[] {
  const listOthers = (text: string) =>
    (text.match(/\w(?:[\w.-]*\w)?|\p{Script=Hangul}+/gu) ?? [])
      .filter((word) => !STOP_WORD.test(word))
      .map((word) => toSource(listStems(word).find(occurs) ?? word));
  // An unknown class name can consist of known words.
  const text = query.replaceAll(/[a-z]+/gi, (name) =>
    occurs(name) ? name : name.replaceAll(/(?<=[a-z])[A-Z]/g, ' $&'),
  );
  const [first] = findTerms(text);
  if (first === undefined) return listOthers(text);
  const rest = text.slice(first.index + first.match.length).replace(/^\p{Script=Hangul}{1,2}(?= )/u, '');
  return [
    ...listOthers(text.slice(0, first.index)),
    `(?:${SPELLINGS[first.term].map(toSource).join('|')})`,
    ...listWords(rest, occurs),
  ];
}

/** Returns a word without its English ending, or with less and less of what may be a Korean particle or ending. */
function listStems(word: string): readonly string[] {
  if (/\w/.test(word)) return [word.replace(/(?<=[a-z]{4})(?:s|ed|ing)$/, '')];
  const stem = word.replace(/(?<=..)[이가은는을를의에]$/, '');
  return [0, 1, 2, 3].map((count) => stem.slice(0, Math.max(2, stem.length - count)));
}

/**
 * Returns the items that have most of a query's words, best first. Rare words count more, and so do words that follow each other as they
 * do in the query.
 */
export function searchTexts<T extends { readonly passages: readonly Passage[] }>(
  items: readonly T[],
  query: string,
): readonly T[] {
  const weigh = (pattern: RegExp) =>
    items.map(({ passages }) =>
      passages.reduce((sum, { text, weight }) => sum + weight * (text.split(pattern).length - 1), 0),
    );
  const allText = items.flatMap(({ passages }) => passages.map(({ text }) => text)).join('\n');
  const words = listWords(removeJavaSuffixes(query.slice(0, QUERY_CHARACTERS_MAX).normalize()), (text) =>
    createPattern(text).test(allText),
  );
  const pairs = words.slice(1).map((word, index) => `${words[index]}[^ ]{0,2} ?${word}`);
  const weights = [...words, ...pairs].map((source) => weigh(compile(source)));
  const scores = weights.map((ofItems) => {
    const rarity = Math.log(1 + items.length / (ofItems.filter(Boolean).length || 1));
    return ofItems.map((weight) => (rarity * weight) / (weight + HALF_SCORE_WEIGHT));
  });
  const found = items.flatMap((item, index) => {
    const own = scores.map((each) => each[index] ?? 0);
    const matched = words.filter((_, word) => own[word] || (word > 0 && own[words.length + word - 1]));
    return matched.length > words.length / 2 ? { item, score: own.reduce((a, b) => a + b) } : [];
  });
  return keepBest(found, SCORE_SHARE_MIN);
}

/** Returns the items that have at least a share of the best score, best first. */
export function keepBest<T>(scored: readonly { item: T; score: number }[], shareMin: number): readonly T[] {
  const best = Math.max(...scored.map(({ score }) => score));
  return scored
    .filter(({ score }) => score >= best * shareMin)
    .sort((a, b) => b.score - a.score)
    .map(({ item }) => item);
}
