/** Chooses the words of a lesson's page that point to objects in its figure. */
import { splitTerms, type TermId } from '../../../ui/terms/terms.ts';

const PHRASES_MAX = 2;
/** "A" is the article unless it is inside a sentence, or what follows it cannot follow an article. */
const BEFORE_CLIENT_A = /[\p{L}\d,] $/u;
const AFTER_CLIENT_A = /^(?:['’]s\b| (?:is|has|was)\b| ?\p{Script=Hangul})/u;

/** One name of a drawn object. */
export interface FigureObject {
  readonly name: string;
  /** A colour token, without `--`. */
  readonly colour: string | undefined;
  /** Whether it shows an event of this page. */
  readonly isChanged: boolean;
}

/** A piece of a sentence: plain text, a term with a definition, or a phrase that points to an object. */
export interface SentencePart {
  readonly text: string;
  readonly term?: TermId;
  readonly object?: FigureObject;
}

/**
 * Splits a headline and a body at their terms and at the first mention of up to two objects: those that changed, and then those that
 * are mentioned first. The parts add up to the original texts.
 */
export function findPhrases(
  headline: string,
  body: string,
  objects: readonly FigureObject[],
): { readonly headline: readonly SentencePart[]; readonly body: readonly SentencePart[] } {
  const texts: readonly (readonly SentencePart[])[] = [[{ text: headline }], splitTerms(body)];
  const parts = texts.flat();
  const mentions = mergeByName(objects)
    .flatMap((object) =>
      parts
        .map((part, order) => ({
          object,
          part,
          order,
          start: part.term ? -1 : findName(part.text, object.name),
        }))
        .filter(({ start }) => start >= 0)
        .slice(0, 1),
    )
    .map((mention) => ({ ...mention, end: mention.start + mention.object.name.length }))
    .sort((a, b) => a.order - b.order || a.start - b.start || b.end - a.end)
    .filter(
      ({ part, start }, index, all) =>
        !all.slice(0, index).some((other) => other.part === part && other.end > start),
    );
  const chosen = mentions
    .toSorted((a, b) => Number(b.object.isChanged) - Number(a.object.isChanged))
    .slice(0, PHRASES_MAX);
  const split = (part: SentencePart): readonly SentencePart[] => {
    const inPart = mentions.filter((mention) => mention.part === part && chosen.includes(mention));
    const pieces = inPart.flatMap(({ object, start, end }, index) => [
      { text: part.text.slice(inPart[index - 1]?.end ?? 0, start) },
      { text: part.text.slice(start, end), object },
    ]);
    return [...pieces, { ...part, text: part.text.slice(inPart.at(-1)?.end ?? 0) }];
  };
  const [first = [], second = []] = texts.map((each) => each.flatMap(split));
  return { headline: first, body: second };
}

/** Returns one object per name. It has a colour if its objects, or those of them that changed, have only one. */
function mergeByName(objects: readonly FigureObject[]): readonly FigureObject[] {
  return [...new Set(objects.map(({ name }) => name))].map((name) => {
    const named = objects.filter((object) => object.name === name);
    const isChanged = named.some((object) => object.isChanged);
    const colours = new Set(
      named.flatMap((object) => (object.isChanged === isChanged && object.colour) || []),
    );
    return { name, isChanged, colour: colours.size === 1 ? [...colours][0] : undefined };
  });
}

/** Returns the index of a name as a whole word, which a Korean particle may follow, or −1. */
function findName(text: string, name: string): number {
  // A number or a small letter would match by chance.
  if (!/\p{Lu}|\p{L}./u.test(name)) return -1;
  // "Broker 2" has a capital only at the start of a sentence. "브로커 3대" is a count.
  const pattern = new RegExp(
    `(?<![\\p{L}\\d_.-])${RegExp.escape(name)}(?![.-]?\\w|개|대)`,
    name.includes(' ') ? 'giu' : 'gu',
  );
  const isName = ({ index }: { readonly index: number }) =>
    name !== 'A' || BEFORE_CLIENT_A.test(text.slice(0, index)) || AFTER_CLIENT_A.test(text.slice(index + 1));
  return [...text.matchAll(pattern)].find(isName)?.index ?? -1;
}
