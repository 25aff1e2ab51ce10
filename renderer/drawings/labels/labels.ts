/**
 * The rule that shortens keys, values and names. Two equal labels read as a duplicate, so different texts that are shown together get
 * different labels.
 *
 * 1. A text that fits is whole.
 * 2. Otherwise a key or a value keeps its start, and a name also keeps its last word.
 * 3. If neighbours would then read alike, a text keeps the words in which they differ, and its start gets the remaining room.
 */
import { countShared } from '#core/base/preview-among.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import { measureText, type TextStyle } from '../marks/text-width.ts';
import { type Difference, findDifferences, locateDifference } from './differences.ts';
import { type Edge, Excerpt, ROUNDING } from './excerpt.ts';

/** A function that returns a text's label of at most `width` pixels, or an empty string if nothing fits. */
export type FitLabel = (text: string, width: number, style: TextStyle) => string;

/** The style in which a width is a number of monospace characters. */
export const COLUMNS: TextStyle = { size: 1 / 0.6 };

/** A shorter start before the differing words means nothing. */
const START_CHARACTERS_MIN = 6;

/** The labels of the texts in one list, lane or column. The texts are compared only when one of them does not fit. */
export class Labels {
  readonly #texts: readonly string[];
  readonly #isName: boolean;
  #compared: ReturnType<typeof compare> | undefined;

  /** @param kind `name` is for topics, transactional IDs, client IDs and groups, and `content` for keys and values. */
  constructor(texts: readonly string[], kind: 'content' | 'name') {
    this.#texts = texts;
    this.#isName = kind === 'name';
  }

  /** Whether the list has different texts. */
  get hasVariants(): boolean {
    return this.#texts.some((text) => text !== this.#texts[0]);
  }

  /**
   * Returns the best label that fits. A text that is not in the list keeps the same words as the most similar one that is, so a
   * scrolling table can choose its words once, from its first rows.
   */
  readonly fit: FitLabel = (text, width, style) => this.shorten(text, width, style).label;

  /** Like `fit` in a list of topics, for a name such as `orders-0`. The partition's number is kept. */
  readonly fitPartition: FitLabel = (name, width, style) =>
    this.within(parsePartitionName(name)?.topic ?? name)(name, width, style);

  /** Returns a function that fits a phrase, such as `owns orders-0`, by shortening a name in it before the other words. */
  within(name: string): FitLabel {
    return (phrase, width, style) => {
      const room = Math.max(width / 3, width - measureText(phrase.replace(name, ''), style));
      return fitText(
        phrase.replace(name, () => this.fit(name, room, style)),
        width,
        style,
      );
    };
  }

  /** Like `fit`, but also reports whether the label has all that tells the text from the others. */
  shorten(text: string, width: number, style: TextStyle): { label: string; isDistinct: boolean } {
    if (measureText(text, style) <= width + ROUNDING) return { label: text, isDistinct: true };
    this.#compared ??= compare(this.#texts);
    const { differences, sharedMax } = this.#compared;
    const model = differences.has(text) ? text : findSimilar(text, differences.keys());
    const occursInOther = ([start = '', ...rest]: readonly string[]) => {
      const pieces = [trimWord(start), ...rest];
      return [...differences.keys()].some((other) => other !== model && hasPieces(other, pieces));
    };

    const plain = new Excerpt(text, width, style);
    plain.grow([...this.#keepEnd(plain), { at: 0, step: 1, endsWithWord: false }]);
    const [start = '', end = ''] = plain.listPieces();
    // Records are hard to compare if only some of them keep their start.
    const readsAlike = this.#isName ? occursInOther([start, end]) : trimWord(start).length <= sharedMax;
    const all = (readsAlike && differences.get(model)) || [];
    if (all.length === 0) return { label: String(plain), isDistinct: true };
    // The start of a record that is not stored yet lacks the words that its neighbours have after a gap.
    const isBeyond = (difference: Difference) => locateDifference(model, difference)[0] > model.indexOf('…');
    if (text !== model && isStartOnly(text) && model.includes('…') && all.some(isBeyond))
      return { label: String(plain), isDistinct: false };

    // The finest differences often suffice, such as an order's ID without its type.
    const keep = (each: string, count: number) =>
      this.#keepDifferences(new Excerpt(each, width, style), each, all.slice(0, count));
    const isUnique = (count: number) => !occursInOther(keep(model, count).excerpt.listPieces());
    const count = all.findIndex((_, index) => isUnique(index + 1)) + 1;
    const { excerpt, isComplete } = keep(text, count || all.length);
    return { label: String(excerpt), isDistinct: count > 0 || isComplete };
  }

  #keepDifferences(excerpt: Excerpt, text: string, differences: readonly Difference[]) {
    let isComplete = true;
    const edges = differences.flatMap((difference): Edge[] => {
      const [first = 0, last = 0] = locateDifference(text, difference).map((each) => excerpt.locate(each));
      let at = last;
      while (at >= first && excerpt.keep(at)) at--;
      isComplete &&= at < first;
      if (at === last) return [];
      return [
        { at, step: -1, endsWithWord: true },
        { at: last + 1, step: 1, endsWithWord: true },
      ];
    });
    excerpt.grow([...edges, ...this.#keepEnd(excerpt)]);
    if (edges.length === 0 || excerpt.canKeepStart(START_CHARACTERS_MIN)) excerpt.growStart();
    return { excerpt, isComplete };
  }

  /** Keeps the last character of a name, and returns the edge at which its last word grows. */
  #keepEnd(excerpt: Excerpt): Edge[] {
    const last = excerpt.characters.length - 1;
    return this.#isName && excerpt.keep(last) ? [{ at: last - 1, step: -1, endsWithWord: true }] : [];
  }
}

/** Shortens a key, a value or ordinary words that have no neighbours. */
export const fitText = new Labels([], 'content').fit;

/** Shorten a name and a partition's name that have no neighbours. */
export const { fit: fitName, fitPartition } = new Labels([], 'name');

/** Returns the differences of each text, and the longest start that two texts share, in UTF-16 code units. */
function compare(texts: readonly string[]) {
  const toStart = (text: string) => text.replace(/…$/, '');
  // A request has a shorter preview of a record than the log, which does not make it another text.
  const starts = new Set(texts.flatMap((text) => /^([^…]+)…./su.exec(text)?.[1] ?? []));
  const distinct = [...new Set(texts)]
    .filter((text) => !(isStartOnly(text) && [...starts].some((start) => text.startsWith(start))))
    .sort((a, b) => (toStart(a) < toStart(b) ? -1 : 1))
    .filter((text, index, all) => !(text.endsWith('…') && all[index + 1]?.startsWith(toStart(text))));
  const sharedMax = distinct
    .slice(1)
    .reduce((most, text, index) => Math.max(most, countShared(text, distinct[index] ?? '')), -1);
  return { differences: findDifferences(distinct), sharedMax };
}

/** Returns true for a preview that has only the start of its text, as those of events do. */
function isStartOnly(text: string): boolean {
  return /^[^…]{32,}…$/u.test(text);
}

/** Removes the last word of a label's start. It may be cut, and a difference within it is then easily overlooked. */
function trimWord(start: string): string {
  return start.replace(/[\p{L}\p{N}]+$/u, '');
}

/** Returns the text that shares the longest start with another. */
function findSimilar(text: string, others: Iterable<string>): string {
  let best = { other: text, shared: 0 };
  for (const other of others) {
    const shared = countShared(text, other);
    if (shared > best.shared) best = { other, shared };
  }
  return best.other;
}

/** Returns true if a text starts with the first piece, has the others in order, and ends with the last. */
function hasPieces(text: string, [start = '', ...pieces]: readonly string[]): boolean {
  if (!text.startsWith(start) || !text.endsWith(pieces.at(-1) ?? '')) return false;
  let from = start.length;
  return pieces.every((piece) => {
    const at = text.indexOf(piece, from);
    from = at + piece.length;
    return at >= 0;
  });
}
