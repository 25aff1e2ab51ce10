/** A layer rule that names a moved or deleted path would pass without guarding anything. */
import { expect, it } from 'vitest';
import cruiser from '../../build/dependency-cruiser.mjs';
import { VIEW_FILES } from '../../build/layers.mjs';
import { readTrackedFiles } from './tracked-files.ts';

const INNERMOST_GROUP = /\((?:\?!)?([^()]*)\)/;

/** Returns a pattern for each combination of alternatives. A negative lookahead counts as a path that must exist. */
function expand(pattern: string): string[] {
  const group = INNERMOST_GROUP.exec(pattern);
  if (group === null) return pattern.split('|');
  return (group[1] ?? '').split('|').flatMap((part) => expand(pattern.replace(group[0], () => part)));
}

function findUnmatched(patterns: readonly string[]): string[] {
  const files = readTrackedFiles();
  return [...new Set(patterns.flatMap(expand))]
    .filter((pattern) => /^\^(core|electron|renderer)\\?\//.test(pattern))
    .filter((pattern) => !files.some(({ path }) => path.match(pattern)));
}

it('finds the stale alternative of a pattern', () => {
  expect(findUnmatched(['^core/(base/|lab/(views|moved)/)'])).toEqual(['^core/lab/moved/']);
});

it('matches a file with every path in a layer rule', () => {
  const patterns = (cruiser.forbidden ?? [])
    .flatMap((rule) => ('to' in rule ? [rule.from, rule.to] : []))
    .flatMap(({ path = [], pathNot = [] }) => [path, pathNot].flat());
  expect(patterns).toContain('^core/history/');
  expect(findUnmatched([...patterns, VIEW_FILES.source])).toEqual([]);
});
