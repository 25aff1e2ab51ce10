/** C0 and C1 control characters, line and paragraph separators, and bidirectional controls. */
const UNPRINTABLE = /[\p{Cc}\u2028\u2029\p{Bidi_Control}]/gu;
/** The same without line feeds and tabs. It scans a command's whole output, where Unicode properties would be slower. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are the characters to escape.
const UNPRINTABLE_IN_LINES = /[\0-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g;

/**
 * Escapes control characters, so that text from files is safe to print to a terminal. The output of `JSON.stringify` keeps its
 * value: it has no C0 characters, which become `\xNN`, and all others become `\uNNNN`.
 */
export function escapeUnprintable(text: string): string {
  return text.replace(UNPRINTABLE, escapeCharacter);
}

/** Like `escapeUnprintable`, but keeps newlines and tabs. */
export function escapeForTerminal(text: string): string {
  return text.replace(UNPRINTABLE_IN_LINES, escapeCharacter);
}

function escapeCharacter(character: string): string {
  const code = character.charCodeAt(0);
  const hex = code.toString(16);
  return code < 0x20 ? `\\x${hex.padStart(2, '0')}` : `\\u${hex.padStart(4, '0')}`;
}
