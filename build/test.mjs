/**
 * Installs, builds and tests the project, and ends with `N passed, N failed, N skipped`.
 *
 *   npm test                            static checks and the quick suites
 *   npm run test:full                   the same, plus the long suites
 *   npm run test:full -- --long-only    only the suites that `npm test` leaves out
 */
import { parseArgs } from 'node:util';
import { installIfNeeded, requireNode } from './lib/install.mjs';
import { resolveTool, runCheck, runPlaywright, runVitest } from './lib/test-runners.mjs';
import { formatSummary } from './lib/test-summary.mjs';

requireNode();
const { values: options } = parseArgs({
  options: { full: { type: 'boolean' }, 'long-only': { type: 'boolean' } },
});
installIfNeeded();

const suites = options['long-only'] ? ['long'] : options.full ? ['quick', 'long'] : ['quick'];
// The native compiler is ten times faster. svelte-check and dependency-cruiser need the API of the `typescript` package.
const tsc = resolveTool('@typescript/native', 'tsc');
const STATIC_CHECKS = [
  ['types: renderer', resolveTool('svelte-check'), '--tsconfig=renderer/tsconfig.json', '--fail-on-warnings'],
  ['types: test', tsc, '-p', 'test'],
  ['lint and format', resolveTool('@biomejs/biome', 'biome'), 'ci', '.', '--colors=off'],
  ['types: core', tsc, '-p', 'core'],
  ['types: electron', tsc, '-p', 'electron'],
  [
    'layers',
    resolveTool('dependency-cruiser', 'depcruise'),
    '--config=build/dependency-cruiser.mjs',
    'core',
    'electron',
    'renderer',
  ],
  ['unused code', resolveTool('knip')],
];

const results = [];
const queue = [
  ['build', 'build/build.mjs', '--if-stale'],
  ...(suites.includes('quick') ? STATIC_CHECKS : []),
];

async function drainQueue() {
  while (queue.length > 0) {
    const [name, ...args] = queue.shift();
    results.push(await runCheck(name, args));
  }
}

async function runSerialSuites() {
  const electron = await runPlaywright('test/electron', suites);
  const guide = suites.includes('long') ? await runPlaywright('test/screens', ['long']) : [];
  return [...electron, ...guide];
}

// Two at a time: a type checker needs about 1 GB of memory.
await Promise.all([drainQueue(), drainQueue()]);

if (results.some(({ name, status }) => name === 'build' && status === 'passed')) {
  results.push(...(await runVitest(suites)));
  // Browser tests often wait for the page, so the suites that have only one worker run at the same time.
  const [browser, serial] = await Promise.all([runPlaywright('test/e2e', suites), runSerialSuites()]);
  results.push(...browser, ...serial);
}

console.log(`\n${formatSummary(results)}`);
process.exitCode = results.some(({ status }) => status === 'failed') ? 1 : 0;
