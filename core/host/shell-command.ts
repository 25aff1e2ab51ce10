/**
 * Fills the placeholders of a user's shell command, so that the program receives each value whole whether or not the user quoted it.
 * A value with special characters enters the command as an environment variable, whose contents the shell does not parse.
 */
import { getOwn } from '#core/base/get-own.ts';
import { fillPlaceholders } from '#core/verify/verify-host.ts';

/** A value that needs no quotes in any shell, such as an ID, an ordinary path or a list of addresses. */
const PLAIN = /^([\p{L}\p{N}_.:/~-]*|[\d.:,]+)$/u;
/** A placeholder and the rest of its path. A batch file can remove only quotes that enclose a whole argument. */
const PLACEHOLDER = /\{([\w-]+)\}((?:[\w./\\-]*[\w./-])?)/g;
/** A here-document, to its delimiter or to the end of the text. */
const HERE_DOCUMENT = /^<<-?\s*['"\\]?([a-z_]\w*)[^\n]*(?=\n).*?(\n\t*\1(?=\n)|$)/is;

/** Returns the line for this platform's shell, with `args` appended, and the environment variables that it needs. */
export function prepareShellCommand(
  command: string,
  placeholders: { readonly [name: string]: string },
  args: readonly string[],
): { readonly line: string; readonly env: NodeJS.ProcessEnv } {
  const named = Object.fromEntries(args.map((arg, index) => [`argument-${index}`, arg]));
  const values = { ...placeholders, ...named };
  const template = fillPlaceholders(
    [command, ...Object.keys(named).map((name) => `{${name}}`)].join(' '),
    Object.fromEntries(Object.entries(values).filter(([, value]) => PLAIN.test(value))),
  );
  const env: NodeJS.ProcessEnv = {};
  const line = template.replaceAll(PLACEHOLDER, (match, name: string, rest: string, position: number) => {
    const value = getOwn(values, name);
    if (value === undefined) return match;
    const variable = `FENCEPOST_${name.toUpperCase().replaceAll('-', '_')}`;
    env[variable] = value;
    const before = template.slice(0, position);
    if (process.platform === 'win32')
      return isQuotedForCmd(before) ? `%${variable}%${rest}` : `"%${variable}%${rest}"`;
    const quote = findOpenQuote(before);
    return `${quote === undefined ? value : `${quote}"$${variable}"${quote}`}${rest}`;
  });
  return { line, env };
}

/** Returns whether a text ends within quotes. cmd.exe takes `\"` for an ordinary quote, but the program takes it for an inner one. */
function isQuotedForCmd(text: string): boolean {
  return text.split('"').length % 2 === 0 || /\\"(?!\s)[^"]*$/.test(text);
}

/** Returns the quote that is open at the end of a POSIX shell's text, '' for none, or undefined within a here-document. */
function findOpenQuote(text: string): string | undefined {
  // The characters that end the open quotes, command substitutions, subshells and comment.
  const ends: string[] = [];
  for (let at = 0; at < text.length; at++) {
    const [character, previous, end] = [text.charAt(at), text.charAt(at - 1), ends.at(-1)];
    if (character === end) ends.pop();
    else if (end === "'" || end === '\n') continue;
    else if (character === '\\') at++;
    else if (character === '`') ends.push(character);
    else if (character === '(' && (end !== '"' || previous === '$')) ends.push(')');
    else if (end === '"') continue;
    else if (character === "'" || character === '"') ends.push(character);
    else if (character === '#' && previous.trim() === '') ends.push('\n');
    else {
      const document = HERE_DOCUMENT.exec(text.slice(at));
      if (document?.[2] === '') return undefined;
      at += (document?.[0].length ?? 1) - 1;
    }
  }
  return /['"]/.exec(ends.at(-1) ?? '')?.[0] ?? '';
}
