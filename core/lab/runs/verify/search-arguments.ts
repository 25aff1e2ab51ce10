import { labError } from '#core/lab-api/lab-error.ts';
import { listReplayOptions } from '#core/lab-api/replay-options.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { type ApplicationSettings, SHAPE_FIELDS, splitTopicList } from '#core/lab-api/verify-contract.ts';

const QUOTED = /"[^"]*"|'[^']*'/g;
const ARGUMENT = /(?:"[^"]*"|'[^']*'|\S)+/g;
const SHELL_OPERATOR = /^(&&?|\|\|?|;|<|\d?>.*)$/;
const TOPIC_OPTIONS = { inputs: '--input', outputs: '--output', deadLetters: '--dead-letter' };
const NOT_SEARCH_OPTIONS = ['--', '--help', '-h'];
const OPTIONS_WITHOUT_VALUE = ['--allow-restart', '--keep-trials', '--json', '--fail-fast', '--verbose'];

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
export function toSearchOptions(settings: ApplicationSettings): readonly string[] {
  const fields = SHAPE_FIELDS[settings.shape].flatMap((name) => {
    const value = settings[name];
    if (name === 'inputs' || name === 'outputs' || name === 'deadLetters')
      return splitTopicList(value).flatMap((topic) => [TOPIC_OPTIONS[name], topic]);
    return value.trim() === '' ? [] : [`--${name}`, value];
  });
  const database = settings.database.trim();
  if (database !== '') fields.push('--database', database);
  return [...fields, '--guarantee', settings.guarantee, ...splitOptions(settings.options)];
}

/**
 * Splits the options that the user typed.
 * @throws {LabError} BAD_INPUT for a word that would replace the application's command, or end the process without a search.
 */
function splitOptions(line: string): readonly string[] {
  const words = splitArguments(line);
  const takesValue = (word = '') => /^--[^=]+$/.test(word) && !OPTIONS_WITHOUT_VALUE.includes(word);
  const word = words.find(
    (each, index) =>
      NOT_SEARCH_OPTIONS.includes(each) || !(each.startsWith('-') || takesValue(words[index - 1])),
  );
  if (word !== undefined) throw labError('BAD_INPUT', labMessage('lab.notSearchOption', { word }));
  return words;
}

/** Returns the last value of an option, whether it is written as `--name value` or as `--name=value`. */
export function findOption(options: readonly string[], name: string): string | undefined {
  const index = options.findLastIndex((word) => word === name || word.startsWith(`${name}=`));
  return options[index] === name ? options[index + 1] : options[index]?.slice(name.length + 1);
}

/** Returns those of a search's options that `--replay` needs again. */
export function toReplayOptions(options: readonly string[]): readonly string[] {
  return listReplayOptions((name) => {
    const option = `--${name}`;
    return OPTIONS_WITHOUT_VALUE.includes(option) ? options.includes(option) : findOption(options, option);
  });
}
