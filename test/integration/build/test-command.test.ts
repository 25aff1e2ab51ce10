import { expect, test } from 'vitest';
import { resolveTool, runCheck } from '../../../build/lib/test-runners.mjs';
import { formatSummary, formatTimes } from '../../../build/lib/test-summary.mjs';

test('starts tools through Node, without the shell shims that Windows cannot spawn', async () => {
  const tsc = resolveTool('typescript', 'tsc');
  expect(tsc).not.toContain('.bin');
  expect(await runCheck('tsc --version', [tsc, '--version'])).toMatchObject({ status: 'passed' });
});

test('prints one line per skip reason and ends with the totals', () => {
  const summary = formatSummary([
    { name: 'a', status: 'skipped', reason: 'no display' },
    { name: 'b', status: 'passed' },
    { name: 'c', status: 'skipped', reason: 'no display' },
    { name: 'd', status: 'failed' },
  ]);
  expect(summary).toBe('Skipped (2): no display\nFailed: d\n1 passed, 1 failed, 2 skipped');
});

test('repeats the error of a failed test', () => {
  const summary = formatSummary([{ name: 'a', status: 'failed', error: 'Expected: 1\nReceived: 2' }]);
  expect(summary).toBe('Failed: a\n  Expected: 1\n  Received: 2\n0 passed, 1 failed, 0 skipped');
});

test('adds up the time of each file and of the phases', () => {
  const results = [
    { file: 'a', durationMs: 1500 },
    { file: 'b', durationMs: 1000 },
    { file: 'b', durationMs: 1000 },
    {},
  ];
  const phases = [
    { name: 'build', durationMs: 500 },
    { name: 'vitest', durationMs: 3000 },
  ];
  expect(formatTimes(results, phases).replace(/\s+/g, ' ')).toBe(
    'Slowest files 2.0 s b 1.5 s a Phases 0.5 s build 3.0 s vitest 3.5 s total',
  );
});
