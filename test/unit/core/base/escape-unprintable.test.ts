import { expect, test } from 'vitest';
import { escapeForTerminal, escapeUnprintable } from '#core/base/escape-unprintable.ts';

test('escapes terminal control characters and preserves newlines and tabs', () => {
  expect(escapeForTerminal('payload: \u001b]0;owned\u0007\r한국어\nnext\t\u009b2J \u202etxt\n')).toBe(
    'payload: \\x1b]0;owned\\x07\\x0d한국어\nnext\t\\u009b2J \\u202etxt\n',
  );
});

test('preserves the value of JSON for every UTF-16 code unit, also after a backslash', () => {
  const text = Array.from({ length: 0x10000 }, (_, code) => `\\${String.fromCharCode(code)}`).join('');
  const escaped = escapeForTerminal(JSON.stringify(text));
  expect(escaped).not.toMatch(/[\p{Cc}\u202e]/u);
  expect(JSON.parse(escaped)).toBe(text);
});

test('escapes the same characters in a line and in a whole output', () => {
  const line = Array.from({ length: 0x10000 }, (_, code) => String.fromCharCode(code))
    .join('')
    .replace(/[\t\n]/g, '');
  expect(escapeForTerminal(line)).toBe(escapeUnprintable(line));
});
