import { measureText, type TextStyle } from '../marks/text-width.ts';

/** A character as a reader sees it: the notation of an invisible one, a flag, or a code point with its marks and joined emoji. */
const CHARACTER = /<U\+\w+>|\p{RI}{2}|.(?:[\p{M}\p{EMod}]|\u200d.)*/gsu;
const WORD_CHARACTER = /^[\p{L}\p{N}]/u;
/** More than two inner gaps are not readable. */
const PIECES_MAX = 3;
/** The characters by which an edge grows within a word. A hexadecimal text is one word, which would take all the room. */
const WORD_GROWTH_MAX = 9;

/** The tolerance of a width, so that the room for ten monospace characters holds ten. */
export const ROUNDING = 1e-6;

/** The first character to add at one end of a piece, and the direction in which the piece grows. */
export type Edge = { readonly at: number; readonly step: 1 | -1; readonly endsWithWord: boolean };

/** A choice of a text's characters that never exceeds a width. An ellipsis replaces each run of the other characters. */
export class Excerpt {
  readonly characters: readonly string[];
  readonly #style: TextStyle;
  readonly #kept = new Set<number>();
  #pieceCount = 0;
  /** Pixels. */
  #free: number;

  constructor(text: string, width: number, style: TextStyle) {
    this.characters = text.match(CHARACTER) ?? [];
    this.#style = style;
    this.#free = width - measureText('…', style);
  }

  /** Returns the index of the character that contains a UTF-16 offset, or else that of the last character. */
  locate(offset: number): number {
    let end = 0;
    const index = this.characters.findIndex(({ length }) => {
      end += length;
      return end > offset;
    });
    return index < 0 ? this.characters.length - 1 : index;
  }

  /** Adds a character. Returns false if it does not exist or has no room. */
  keep(at: number): boolean {
    const character = this.characters[at];
    if (character === undefined) return false;
    if (this.#kept.has(at)) return true;
    const sides = [at - 1, at + 1].filter((each) => this.characters[each] !== undefined);
    const joinedCount = sides.filter((each) => this.#kept.has(each)).length;
    const addedGaps = sides.length - joinedCount - 1;
    const cost = measureText(character, this.#style) + addedGaps * measureText('…', this.#style);
    if (cost > this.#free + ROUNDING || this.#pieceCount + 1 - joinedCount > PIECES_MAX) return false;
    this.#kept.add(at);
    this.#free -= cost;
    this.#pieceCount += 1 - joinedCount;
    return true;
  }

  /** Adds characters at the edges in turn, until none of them can grow. */
  grow(edges: readonly Edge[]): void {
    for (let growing = edges, distance = 0; growing.length > 0; distance++)
      growing = growing.filter(({ at: first, step, endsWithWord }) => {
        const at = first + step * distance;
        const isInWord = distance < WORD_GROWTH_MAX && WORD_CHARACTER.test(this.characters[at] ?? '');
        return (isInWord || !endsWithWord) && this.keep(at);
      });
  }

  /** Gives the remaining room to the start of the text. If there can be no further piece, the first piece grows towards it. */
  growStart(): void {
    if (!this.keep(0)) this.grow([{ at: Math.min(...this.#kept) - 1, step: -1, endsWithWord: false }]);
    this.grow([{ at: 0, step: 1, endsWithWord: false }]);
  }

  /** Returns true if the first `count` characters have room. */
  canKeepStart(count: number): boolean {
    const start = this.characters.slice(0, count).join('');
    return this.#kept.has(0) || measureText(start, this.#style) <= this.#free + ROUNDING;
  }

  /** Returns the kept pieces, with an empty one before a leading gap and after a trailing gap. */
  listPieces(): string[] {
    const pieces = [''];
    this.characters.forEach((character, at) => {
      if (this.#kept.has(at)) pieces[pieces.length - 1] += character;
      else if (at === 0 || this.#kept.has(at - 1)) pieces.push('');
    });
    return pieces;
  }

  /** Returns the label, which is empty if no character has room. A gap absorbs the ellipsis of a preview next to it. */
  toString(): string {
    return this.#kept.size === 0 ? '' : this.listPieces().join('…').replace(/…{2,}/g, '…');
  }
}
