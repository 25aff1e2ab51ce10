import { parse } from 'valibot';
import { expect, test } from 'vitest';
import {
  findOption,
  splitArguments,
  toReplayOptions,
  toSearchOptions,
} from '#core/lab/runs/verify/search-arguments.ts';
import { DEFAULT_APPLICATION, SAVED_FORM, SHAPES } from '#core/lab-api/verify-contract.ts';

test.each([
  ['  node   app.js ', ['node', 'app.js']],
  [
    '"C:\\Program Files\\java.exe" -cp lib\\*;. App',
    ['C:\\Program Files\\java.exe', '-cp', 'lib\\*;.', 'App'],
  ],
  [`app --name="it's mine" '{"a": 1}' "" "&&"`, ['app', "--name=it's mine", '{"a": 1}', '', '&&']],
])('splits %s', (line, expected) => {
  expect(splitArguments(line)).toEqual(expected);
});

test.each([
  ['node "my app.js', 'is not closed'],
  ['make && ./app', 'needs a shell'],
  ['./app 2>errors.txt', 'needs a shell'],
])('rejects %s', (line, reason) => {
  expect(() => splitArguments(line)).toThrow(reason);
});

const FILLED = {
  ...DEFAULT_APPLICATION,
  inputs: 'a:2, b',
  outputs: 'c',
  deadLetters: 'd',
  send: 'post {id}',
  read: 'list',
  reset: 'clear',
  key: '',
  value: '-{n}',
  options: '--seed 7',
};

test.each([
  ['processor', '--input|a:2|--input|b|--output|c|--value|-{n}|--dead-letter|d'],
  ['sink', '--input|a:2|--input|b|--value|-{n}|--read|list|--reset|clear|--dead-letter|d'],
  ['service', '--send|post {id}|--output|c'],
  ['storingService', '--send|post {id}|--read|list|--reset|clear'],
] as const)('passes only the non-empty fields of a %s', (shape, expected) => {
  expect(toSearchOptions({ ...FILLED, shape }).join('|')).toBe(
    `${expected}|--guarantee|exactly-once|--seed|7`,
  );
});

test.each([
  ['--reset "rm -r db"', 'rm -r db'],
  [`--seed 1 --re'set'="rm -r db"`, 'rm -r db'],
  ['--seed 1', undefined],
])('finds the reset command in the options %s', (options, expected) => {
  expect(findOption(toSearchOptions({ ...FILLED, options }), '--reset')).toBe(expected);
});

test.each([
  ['--settle 5 -- node other.js', '--'],
  ['settle 5', 'settle'],
  ['--settle 5 10', '10'],
  ['--settle=5 10', '10'],
  ['--allow-restart yes', 'yes'],
  ['--fail-fast yes', 'yes'],
  ['--help', '--help'],
])('rejects the options %s, which would not search the command in the form', (options, word) => {
  expect(() => toSearchOptions({ ...FILLED, options })).toThrow(`"${word}" is not a search option`);
});

test('repeats the commands and the wait for a replay, but not the workload', () => {
  const options = toSearchOptions({
    ...FILLED,
    shape: 'sink',
    options: '--settle=5 --allow-restart --fail-fast --database db:5432 --budget 9',
  });
  expect(toReplayOptions(options)).toEqual([
    '--settle',
    '5',
    '--allow-restart',
    '--database',
    'db:5432',
    '--read',
    'list',
    '--reset',
    'clear',
  ]);
});

test.each(SHAPES)('passes the database of a %s', (shape) => {
  expect(findOption(toSearchOptions({ ...FILLED, shape, database: ' db:5432 ' }), '--database')).toBe(
    'db:5432',
  );
});

test('loads a form that was saved without a database field', () => {
  const { database: _, ...application } = FILLED;
  expect(parse(SAVED_FORM, { application, allowedReset: null }).application).toEqual(FILLED);
});
