import { existsSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';

/** Joins the words of a command for this platform's shell. cmd.exe still expands `%NAME%` within quotation marks. */
export function formatCommandLine(words: readonly string[]): string {
  return words.map(quoteWord).join(' ');
}

function quoteWord(word: string): string {
  if (process.platform === 'win32')
    return /^[\w./:\\-]+$/.test(word) ? word : `"${word.replaceAll('"', '""')}"`;
  return /^[\w./:=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

/** Returns whether cmd.exe finds a batch file for a program's name. It would report a missing one only as exit status 1. */
export function isBatchFile(program: string, searchPath = process.env['PATH'] ?? ''): boolean {
  const names = /\.(cmd|bat)$/i.test(program) ? [program] : [`${program}.cmd`, `${program}.bat`];
  const directories = ['.', ...searchPath.replaceAll('"', '').split(delimiter)];
  return directories.some((directory) => names.some((name) => existsSync(resolve(directory, name))));
}
