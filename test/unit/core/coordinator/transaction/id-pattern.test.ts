import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { compilePattern, findPatternError } from '#core/coordinator/transaction/id-pattern.ts';

const RECORDED = JSON.parse(
  fs.readFileSync(new URL('../../../../fixtures/coordinator/list-patterns.json', import.meta.url), 'utf8'),
) as { id: string; patterns: [string, 'match' | 'none' | 'invalid'][] };

function evaluatePattern(pattern: string, id: string): string {
  const matches = compilePattern(pattern);
  if (matches === undefined) return 'invalid';
  return matches(id) ? 'match' : 'none';
}

const PROBLEMS = JSON.parse(
  fs.readFileSync(new URL('../../../../fixtures/coordinator/pattern-problems.json', import.meta.url), 'utf8'),
) as [string, string | null][];

test.each(PROBLEMS)('validates %j with the same message as RE2/J', (pattern, problem) => {
  expect(findPatternError(pattern) ?? null).toBe(problem);
});

test.each(RECORDED.patterns)('evaluates %j as Kafka does: %s', (pattern, expected) => {
  expect(evaluatePattern(pattern, RECORDED.id)).toBe(expected);
});

describe('transactional ID patterns', () => {
  test.each([
    ['or.ers', 'orders', 'match'],
    ['orders|payments', 'payments', 'match'],
    ['orders|payments', 'payments-2', 'none'],
    ['(?:orders)-\\d{1,3}?', 'orders-12', 'match'],
    ['orders-\\d{2,}', 'orders-1', 'none'],
    ['[^a-c]x', 'dx', 'match'],
    ['[]x]+', ']x', 'match'],
    ['[\\w.-]+', 'a.b-c_1', 'match'],
    ['[[:digit:][:upper:]]+', 'A1B2', 'match'],
    ['[[:nope:]]', 'a', 'invalid'],
    ['[\\A]', 'A', 'invalid'],
    ['[a', 'a', 'invalid'],
    ['a\\.b', 'a.b', 'match'],
    ['a\\.b', 'axb', 'none'],
    ['a/b\\/c', 'a/b/c', 'match'],
    ['a}b{c', 'a}b{c', 'match'],
    ['^orders$', 'orders', 'match'],
    ['.', '\n', 'none'],
    ['(?s).', '\n', 'match'],
    ['(?m)^a$\\n^b$', 'a\nb', 'match'],
    ['\\x41\\x{1F600}\\101', 'A😀A', 'match'],
    ['\\p{Greek}+\\P{Greek}\\p{^Greek}', 'αβxy', 'match'],
    ['\\p{Nope}', 'a', 'invalid'],
    ['\\Qa.b', 'a.b', 'match'],
    ['\\Q(\\E+', '((', 'match'],
    ['a\\', 'a', 'invalid'],
    ['a\\8', 'a', 'invalid'],
    ['(?!a)b', 'b', 'invalid'],
    ['(?<=a)b', 'b', 'invalid'],
    ['|a', 'a', 'match'],
    ['a|*', 'a', 'invalid'],
    ['(+)', 'a', 'invalid'],
    [')', ')', 'invalid'],
    ['\\s\\S', ' a', 'match'],
    ['é+', 'éé', 'match'],
  ])('evaluates %j against %j as %s', (pattern, id, expected) => {
    expect(evaluatePattern(pattern, id)).toBe(expected);
  });
});

test('evaluates a pattern that would cause catastrophic backtracking', () => {
  expect(evaluatePattern('(a+)+b', 'a'.repeat(249))).toBe('none');
});
