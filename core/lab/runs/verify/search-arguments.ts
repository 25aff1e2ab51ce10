import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import { type ApplicationSettings, splitTopicList } from '#core/lab-api/verify-contract.ts';

const QUOTED = /"[^"]*"|'[^']*'/g;
const ARGUMENT = /(?:"[^"]*"|'[^']*'|\S)+/g;
const SHELL_OPERATOR = /^(&&?|\|\|?|;|<|\d?>.*)$/;

/**
 * Splits a command line at unquoted spaces. A backslash is an ordinary character, because Windows paths contain it.
 * @throws {LabError} BAD_INPUT for an unclosed quote or a shell operator.
 */
export function splitArguments(line: string): readonly string[] {
  const words = [...(line.match(ARGUMENT) ?? [])];
  for (const word of words) {
    if (/["']/.test(word.replaceAll(QUOTED, '')))
      throw labError('BAD_INPUT', labMessage('lab.unclosedQuote', { word }));
    if (SHELL_OPERATOR.test(word)) throw labError('BAD_INPUT', labMessage('lab.shellOperator', { word }));
  }
  return words.map((word) => word.replaceAll(QUOTED, (quoted) => quoted.slice(1, -1)));
}

/** Returns the options of `fencepost verify` for the form's values. The command validates them. */
export function toSearchOptions({
  input,
  outputs,
  guarantee,
  key,
  value,
  options,
}: ApplicationSettings): readonly string[] {
  return [
    `--input=${input.trim()}`,
    ...splitTopicList(outputs).map((output) => `--output=${output}`),
    `--guarantee=${guarantee}`,
    ...(key === '' ? [] : [`--key=${key}`]),
    ...(value === '' ? [] : [`--value=${value}`]),
    ...splitArguments(options),
  ];
}
