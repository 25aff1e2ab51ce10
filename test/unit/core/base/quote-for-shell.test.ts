import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { quoteForShell } from '#core/base/quote-for-shell.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

/** All C0 and C1 control characters that an argument can hold, a line separator and a bidirectional override. */
const CONTROLS = [...Array.from({ length: 0x9f }, (_, i) => String.fromCharCode(i + 1)), '\u2028', '\u202e']
  .filter((character) => !/[ -~]/.test(character))
  .join('');
const WORDS = ['a\x1b[201~\x15echo ran\n', `${CONTROLS}7`, "주문\t\\'; echo ran; '$HOME\\"];

it('leaves a word without control characters readable', () => {
  expect(['orders-0', '주문 1', "it's"].map(quoteForShell)).toEqual(['orders-0', "'주문 1'", "'it'\\''s'"]);
});

it.each([...WORDS, 'a\0b'])('writes no control character for %j', (word) => {
  expect(quoteForShell(word)).toMatch(/^[ -~가-힣]+$/);
});

it.for(WORDS)('quotes %j so that bash reads it unchanged', (word, context) => {
  requireFeature(context, 'bash');
  expect(execFileSync('/bin/bash', ['-c', `printf %s ${quoteForShell(word)}`], { encoding: 'utf8' })).toBe(
    word,
  );
});

it.for(WORDS)("keeps %j one argument in a shell that may lack $'…'", (word, context) => {
  requireFeature(context, 'shell');
  const script = `set -- ${quoteForShell(word)}; echo $#`;
  expect(execFileSync('/bin/sh', ['-c', script], { encoding: 'utf8' })).toBe('1\n');
});
