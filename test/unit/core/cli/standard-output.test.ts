import { expect, test } from 'vitest';
import { escapeForTerminal } from '#core/cli/standard-output.ts';

test('escapes terminal control characters and preserves newlines', () => {
  expect(escapeForTerminal('payload: \u001b]0;owned\u0007\r한국어\nnext \u009b2J \u202etxt\n')).toBe(
    'payload: \\x1b]0;owned\\x07\\x0d한국어\nnext \\x9b2J \\u202etxt\n',
  );
});
