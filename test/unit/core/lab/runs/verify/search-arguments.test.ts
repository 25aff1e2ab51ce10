import { expect, test } from 'vitest';
import { splitArguments, toSearchOptions } from '#core/lab/runs/verify/search-arguments.ts';
import { DEFAULT_APPLICATION } from '#core/lab-api/verify-contract.ts';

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

test('repeats --output, omits an empty template and keeps a value that looks like an option', () => {
  const settings = { ...DEFAULT_APPLICATION, outputs: 'a:2, b', key: '', value: '-{n}', options: '--seed 7' };
  expect(toSearchOptions(settings).join(' ')).toBe(
    '--input=orders:3 --output=a:2 --output=b --guarantee=exactly-once --value=-{n} --seed 7',
  );
});
