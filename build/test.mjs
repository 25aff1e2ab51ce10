/**
 * Installs, builds and tests the project, and ends with `N passed, N failed, N skipped`. CONTRIBUTING.md explains the tiers.
 *
 *   npm test                                   the quick tests
 *   npm test -- --long                         also the checks and the long tests
 *   npm run test:full                          everything
 *   npm run test:full -- e2e --shard=1/2       only the named phases, or a part of each
 */
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { installIfNeeded, ROOT, requireNode } from './lib/install.mjs';
import { requireVite } from './lib/native-tools.mjs';
import { resolveTool, runCheck, runPlaywright, runVitest } from './lib/test-runners.mjs';
import { formatSummary, formatTimes } from './lib/test-summary.mjs';

requireNode();
const { values: options, positionals } = parseOptions();
/** Each tier includes the earlier ones. */
const TIERS = ['quick', 'long', 'full'];
const tier = TIERS.findLast((name) => options[name]) ?? 'quick';
const shard = options.shard === undefined ? [] : [`--shard=${options.shard}`];

const PHASES = {
  check: async () => [...(await runStaticChecks()), ...(await runVitest(['tidy'], []))],
  build: async () => [await runCheck('build', ['build/build.mjs', '--if-stale'])],
  vitest: () => runVitest(TIERS.slice(0, TIERS.indexOf(tier) + 1), shard),
  e2e: () => runPlaywright('test/e2e', tier, shard),
  electron: () => runPlaywright('test/electron', tier, shard),
  // Its other tests only draw pictures.
  screens: () => runPlaywright('test/screens', tier, shard, 'follows the guide'),
};

function exitWithUsage(problem) {
  console.error(
    `${problem}\nUsage: npm test -- [--long | --full] [--shard=N/M] [PHASE…]. For single files, use npm run test:unit.`,
  );
  process.exit(2);
}

function parseOptions() {
  try {
    return parseArgs({
      options: { long: { type: 'boolean' }, full: { type: 'boolean' }, shard: { type: 'string' } },
      allowPositionals: true,
    });
  } catch (error) {
    return exitWithUsage(error.message);
  }
}

async function runStaticChecks() {
  const tsc = resolveTool('typescript', 'tsc');
  const depcruise = resolveTool('dependency-cruiser', 'depcruise');
  const queue = [
    [
      'types: renderer',
      resolveTool('svelte-check'),
      '--tsconfig=renderer/tsconfig.json',
      '--fail-on-warnings',
    ],
    ['types: exported page', tsc, '-p', 'renderer/replay-page', '--runExternalCode'],
    ['lint and format', resolveTool('@biomejs/biome', 'biome'), 'ci', '.', '--colors=off'],
    ['layers', depcruise, '--config=build/dependency-cruiser.mjs', 'core', 'electron', 'renderer'],
    ['unused code', resolveTool('knip')],
    ...['test', 'core', 'electron'].map((project) => [`types: ${project}`, tsc, '-p', project]),
  ].values();
  const checks = [];
  const drainQueue = async () => {
    for (const [name, ...args] of queue) checks.push(await runCheck(name, args));
  };
  // A type checker needs about 1 GB of memory.
  await Promise.all(Array.from({ length: Math.min(availableParallelism(), 4) }, drainQueue));
  return checks;
}

/** Returns the names of the phases to run, in order. Exits if the arguments name an unknown one. */
function selectPhases() {
  const names = Object.keys(PHASES);
  const unknown = positionals.find((name) => !names.includes(name));
  if (unknown !== undefined)
    exitWithUsage(`There is no phase "${unknown}". Choose from ${names.join(', ')}.`);
  if (positionals.length === 0) return tier !== 'quick' ? names : ['build', 'vitest', 'e2e', 'electron'];
  const needsBuild = positionals.some((name) => name !== 'check');
  return names.filter((name) => positionals.includes(name) || (name === 'build' && needsBuild));
}

const selected = selectPhases();
// Each tool sets the value that it needs.
delete process.env.NODE_ENV;
// For test/support/sample.ts.
process.env.TEST_TIER = tier;
await installIfNeeded();
await requireVite();
if (selected.includes('e2e') || selected.includes('screens')) {
  // It imports Playwright, which may only just have been installed.
  const { installBrowserIfNeeded } = await import('./lib/test-browser.mjs');
  installBrowserIfNeeded();
}
// The tests start the same programs hundreds of times.
process.env.NODE_COMPILE_CACHE = path.join(ROOT, 'node_modules/.cache/compiled');

const results = [];
const phases = [];
for (const name of selected) {
  console.log(`\nPhase ${phases.length + 1} of ${selected.length}: ${name}`);
  const startMs = performance.now();
  results.push(...(await PHASES[name]()));
  phases.push({ name, durationMs: performance.now() - startMs });
  if (name === 'build' && results.at(-1).status === 'failed') break;
}

console.log(`\n${formatTimes(results, phases)}\n\n${formatSummary(results)}`);
process.exitCode = results.some(({ status }) => status === 'failed') ? 1 : 0;
