import { escapeUnprintable } from './escape-unprintable.ts';

/**
 * Returns a word that a POSIX shell reads as one literal argument. It is quoted only if it has to be.
 *
 * A terminal acts on pasted control characters even within quotes, so a word that has any is written as `$'…'` with octal escapes.
 * bash and zsh decode those. An older shell, such as dash, passes them on as text.
 */
export function quoteForShell(word: string): string {
  if (/^[\w.,:/@=+-]+$/.test(word)) return word;
  if (isPrintable(word)) return `'${word.replaceAll("'", "'\\''")}'`;
  // A quote is not escaped as `\'`, because that would end the word in an older shell.
  const characters = Array.from(word, (each) =>
    isPrintable(each) && !/['\\]/.test(each) ? each : toOctal(each),
  );
  return `$'${characters.join('')}'`;
}

function isPrintable(text: string): boolean {
  return escapeUnprintable(text) === text;
}

function toOctal(character: string): string {
  const bytes = new TextEncoder().encode(character);
  return Array.from(bytes, (byte) => `\\${byte.toString(8).padStart(3, '0')}`).join('');
}
