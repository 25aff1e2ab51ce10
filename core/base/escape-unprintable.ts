/** C0 and C1 control characters, line and paragraph separators, and bidirectional controls. */
const UNPRINTABLE = /[\p{Cc}\u2028\u2029\p{Bidi_Control}]/gu;

/**
 * Escapes control characters, so that text from files is safe to print to a terminal. The output of `JSON.stringify` keeps its
 * value: it has no C0 characters, which become `\xNN`, and all others become `\uNNNN`.
 */
export function escapeUnprintable(text: string): string {
  return text.replace(UNPRINTABLE, escapeCharacter);
}

/** Like `escapeUnprintable`, but keeps newlines and tabs. */
export function escapeForTerminal(text: string): string {
  return text.replace(UNPRINTABLE, (character) =>
    character === '\n' || character === '\t' ? character : escapeCharacter(character),
  );
}

function escapeCharacter(character: string): string {
  const code = character.charCodeAt(0);
  const hex = code.toString(16);
  return code < 0x20 ? `\\x${hex.padStart(2, '0')}` : `\\u${hex.padStart(4, '0')}`;
}
