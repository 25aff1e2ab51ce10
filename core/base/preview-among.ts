/**
 * Previews whole contents among their neighbours. An event's envelope is longer than a preview of its ends, so real records would
 * look alike. These previews are only displayed, and never stored.
 */

/** The length up to which a content is examined: bytes of a stored one, and UTF-16 code units of a text. */
export const EXAMINED_MAX = 8192;

/** The characters that a content keeps if its neighbours need no other parts. A shorter content is whole. */
const ENDS = { text: { start: 80, end: 32 }, hex: { start: 64, end: 16 } };
/** The characters that are kept at the start of a content, before a difference, and from it on. All are even, for whole bytes. */
const KEPT = { start: 16, before: 12, after: 16, afterId: 8 };
/** The varying words are found in this many of the first texts, and as many of the last. */
const SAMPLE_SIZE = 8;
const PLACES_MAX = 5;
/** An ellipsis for fewer characters would not even save a word. */
const GAP_MIN = 6;
/** Limits how often contents that still read alike are given further parts. */
const ROUNDS_MAX = 3;

/** A word, with the punctuation within a number, a time or an ID. */
const WORD = /[\p{L}\p{N}]+(?:[-_.:+@/][\p{L}\p{N}]+)*/gu;
/** A time of day, a UUID or a long number. It differs in every record, and tells a reader little. */
const MACHINE_WORD = /\d\d:\d\d:\d\d|[\da-f]{12}/i;

/** A start index and an exclusive end index. */
type Range = readonly [number, number];

/** A position at which the neighbours have different words. */
interface Place {
  /** The text before those words, such as `"status":"`. */
  readonly lead: string;
  /** The length of the start that they share. */
  readonly shared: number;
  readonly isReadable: boolean;
}

interface Content {
  readonly text: string;
  /** Empty if it keeps its ends. */
  readonly ranges: Range[];
  preview: string;
}

/**
 * Returns a preview of each text, in linear time. A long text keeps its ends or, if they lack a difference from the other texts, its
 * first word and the words that differ. `…` replaces the rest. Equal texts get equal previews, and different texts different ones,
 * unless very many differ only in combinations of many parts.
 * @param form `hex` is for bytes, as two digits each.
 */
export function previewAmong(texts: readonly string[], form: keyof typeof ENDS = 'text'): string[] {
  const { start, end } = ENDS[form];
  if (texts.every((text) => text.length <= start + end)) return [...texts];
  const contents = texts.map((text): Content => ({ text, ranges: [], preview: text }));
  const long = contents.filter(({ text }) => text.length > start + end);
  const keep = (content: Content, added: readonly Range[]) => {
    const { text, ranges } = content;
    if (ranges.length === 0 && added.length > 0) ranges.push([0, Math.min(KEPT.start, findWordEnd(text, 0))]);
    ranges.push(...added);
    content.preview = joinRanges(
      text,
      ranges.length > 0
        ? ranges
        : [
            [0, start],
            [text.length - end, text.length],
          ],
    );
  };
  const places = form === 'text' && long.length > 1 ? findPlaces(long.map(({ text }) => text)) : [];
  const readable = places.filter(({ isReadable }) => isReadable).slice(0, PLACES_MAX);
  const found = long.map(({ text }) =>
    readable.map((place) => locate(text, place)).filter((range) => range !== undefined),
  );
  const isInEnds = ({ text }: Content, index: number) =>
    found[index]?.every(([from, to]) => to <= start || from >= text.length - end);
  if (long.every(isInEnds)) {
    for (const content of long) keep(content, []);
    if (listAlike(long).length === 0) return contents.map(({ preview }) => preview);
  }
  for (const [index, content] of long.entries()) keep(content, found[index] ?? []);
  let alike = listAlike(long);
  const id = places.find(({ isReadable }) => !isReadable);
  if (id && alike.length > 0) {
    // Every text gets the ID, because the window compares the words of previews by their index.
    for (const content of long) {
      const range = locate(content.text, id);
      if (range) keep(content, [range]);
    }
    alike = listAlike(long);
  }
  for (let round = 0; round < ROUNDS_MAX && alike.length > 0; round++) {
    for (const group of alike) {
      const model = group[0]?.text ?? '';
      const offsets = group.map(({ text }) => (text === model ? Infinity : countShared(text, model)));
      const first = offsets.reduce((least, offset) => Math.min(least, offset));
      for (const [index, content] of group.entries()) {
        const own = content.text === model ? first : (offsets[index] ?? first);
        keep(content, [surround(first, form), surround(own, form)]);
      }
    }
    alike = listAlike(long);
  }
  return contents.map(({ preview }) => preview);
}

/** Returns the number of UTF-16 code units at the start that two texts share. */
export function countShared(a: string, b: string): number {
  let count = 0;
  while (count < a.length && a.charCodeAt(count) === b.charCodeAt(count)) count++;
  return count;
}

/** Returns the groups of different texts that have one preview. */
function listAlike(contents: readonly Content[]): Content[][] {
  if (contents.length < 2 || new Set(contents.map(({ preview }) => preview)).size === contents.length)
    return [];
  return [...Map.groupBy(contents, ({ preview }) => preview).values()].filter((group) =>
    group.some(({ text }) => text !== group[0]?.text),
  );
}

/** Returns the places at which a sample of the texts differs. Those that most texts have come first, in the order of the text. */
function findPlaces(texts: readonly string[]): Place[] {
  const sample = new Set([...texts.slice(0, SAMPLE_SIZE), ...texts.slice(-SAMPLE_SIZE)]);
  const words = Map.groupBy(sample.size < 2 ? [] : [...sample].flatMap(listWords), ([lead]) => lead);
  return [...words]
    .filter(([, found]) => found.some(([, word]) => word !== found[0]?.[1]))
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([lead, found]) => ({
      lead,
      shared: Math.min(...found.map(([, word]) => countShared(word, found[0]?.[1] ?? ''))),
      isReadable: !found.every(([, word]) => MACHINE_WORD.test(word)),
    }));
}

/** Returns the first word after each lead, which is the previous word with the separators around it. */
function listWords(text: string): [lead: string, word: string][] {
  const words = new Map<string, string>();
  let leadStart: number | undefined;
  for (const { 0: word, index } of text.slice(0, EXAMINED_MAX).matchAll(WORD)) {
    const lead = text.slice(leadStart ?? index, index);
    if (lead !== '' && !words.has(lead)) words.set(lead, word);
    leadStart = Math.max(0, index - 1);
  }
  return [...words];
}

/** Returns the range of a text's word at a place, with the end of its lead and the character that closes it. */
function locate(text: string, { lead, shared, isReadable }: Place): Range | undefined {
  const leadStart = text.indexOf(lead);
  if (leadStart < 0) return undefined;
  const at = leadStart + lead.length;
  const from = shared > KEPT.before ? at + shared - KEPT.before : Math.max(leadStart, at - KEPT.before);
  const to = at + shared + (isReadable ? KEPT.after : KEPT.afterId);
  return [from, Math.min(to, findWordEnd(text, at) + 1)];
}

/** Returns the end of the first word from an index on. A very long word counts as several. */
function findWordEnd(text: string, from: number): number {
  WORD.lastIndex = 0;
  const end = WORD.test(text.slice(from, from + 256)) ? WORD.lastIndex : 256;
  WORD.lastIndex = 0;
  return from + end;
}

function surround(offset: number, form: keyof typeof ENDS): Range {
  const [at, before] = form === 'hex' ? [offset - (offset % 2), 4] : [offset, KEPT.before];
  return [Math.max(0, at - before), at + KEPT.after];
}

/** Sorts the ranges, and joins their characters. */
function joinRanges(text: string, ranges: Range[]): string {
  // Never cut before the second half of a surrogate pair.
  const align = (at: number) => ((text.charCodeAt(at) & 0xfc00) === 0xdc00 ? at + 1 : at);
  if (ranges.some(([from], index) => from < (ranges[index - 1]?.[0] ?? 0)))
    ranges.sort((a, b) => a[0] - b[0]);
  let joined = '';
  let [start, end] = [0, 0];
  for (const [from, to] of ranges) {
    if (from >= end + GAP_MIN) {
      joined += `${text.slice(start, end)}…`;
      start = align(from);
    }
    end = Math.max(end, align(to));
  }
  return joined + (text.length < end + GAP_MIN ? text.slice(start) : `${text.slice(start, end)}…`);
}
