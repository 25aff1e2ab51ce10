/** A token type or a single character. Quoted strings have type `word`. */
export type JaasToken = 'end' | 'word' | 'number' | (string & {});

const ESCAPES: { readonly [char: string]: string } = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};
/** Word characters: letters, code points from U+00A0, and the symbols that `JaasConfig` adds. */
const LETTER = /[a-zA-Z\u00a0-\uffff\-_$]/;
const DIGIT = /[0-9.-]/;
const LINE_END = /[\n\r]/;

/**
 * Tokenises a JAAS configuration like `java.io.StreamTokenizer` as configured by Kafka's `JaasConfig`. Recognises words
 * (letters, digits, `.`, `-`, `_`, `$`), quoted strings and numbers, and skips line and block comments. Any other
 * character is its own token.
 */
export class JaasTokenizer {
  /** The text of the last word or quoted string, or null after any other token. */
  word: string | null = null;
  readonly #text: string;
  #position = 0;

  constructor(text: string) {
    this.#text = text;
  }

  next(): JaasToken {
    this.word = null;
    this.#skip();
    const char = this.#text[this.#position];
    if (char === undefined) return 'end';
    if (DIGIT.test(char)) return this.#readNumber();
    if (LETTER.test(char)) return this.#readWord();
    this.#position++;
    return char === '"' || char === "'" ? this.#readQuoted(char) : char;
  }

  /** Skips whitespace and comments. As in `StreamTokenizer`, a single slash also starts a line comment. */
  #skip(): void {
    for (;;) {
      const char = this.#text[this.#position];
      if (char === undefined) return;
      if (char === '/') this.#skipComment();
      else if (char <= ' ') this.#position++;
      else return;
    }
  }

  #skipComment(): void {
    if (this.#text[this.#position + 1] === '*') {
      const end = this.#text.indexOf('*/', this.#position + 2);
      this.#position = end < 0 ? this.#text.length : end + 2;
      return;
    }
    while (this.#position < this.#text.length && !LINE_END.test(this.#text[this.#position] as string))
      this.#position++;
  }

  /** Reads a number. A minus sign not followed by a digit or dot is its own token. */
  #readNumber(): JaasToken {
    const first = this.#text[this.#position] as string;
    this.#position++;
    if (first === '-' && !/[0-9.]/.test(this.#text[this.#position] ?? '')) return '-';
    let dots = first === '.' ? 1 : 0;
    for (; ; this.#position++) {
      const char = this.#text[this.#position] ?? '';
      if (char === '.' && dots === 0) dots++;
      else if (!/[0-9]/.test(char)) return 'number';
    }
  }

  #readWord(): JaasToken {
    const start = this.#position;
    const isWordChar = (char: string): boolean => LETTER.test(char) || DIGIT.test(char);
    while (isWordChar(this.#text[this.#position] ?? ' ')) this.#position++;
    this.word = this.#text.slice(start, this.#position);
    return 'word';
  }

  /** Reads up to the closing quote or the end of the line. */
  #readQuoted(quote: string): JaasToken {
    let text = '';
    for (;;) {
      const char = this.#text[this.#position];
      if (char === undefined || LINE_END.test(char)) break;
      this.#position++;
      if (char === quote) break;
      text += char === '\\' ? this.#readEscape() : char;
    }
    this.word = text;
    return 'word';
  }

  /** Reads an escape sequence, including octal escapes of up to three digits. */
  #readEscape(): string {
    const octal = /^(?:[0-3][0-7]{0,2}|[4-7][0-7]?)/.exec(
      this.#text.slice(this.#position, this.#position + 3),
    )?.[0];
    if (octal !== undefined) {
      this.#position += octal.length;
      return String.fromCharCode(Number.parseInt(octal, 8));
    }
    const char = this.#text[this.#position] ?? '';
    this.#position++;
    return ESCAPES[char] ?? char;
  }
}
