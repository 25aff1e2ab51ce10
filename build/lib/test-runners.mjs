/** Runs static checks, Vitest and Playwright, and returns their results in the shape that `formatSummary` takes. */
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from './install.mjs';

const PLAYWRIGHT_STATUSES = { expected: 'passed', skipped: 'skipped' };

/**
 * Returns the JavaScript entry point of a package's command. The shims in `node_modules/.bin` are `.cmd` files on Windows,
 * which Node cannot start without a shell.
 */
export function resolveTool(packageName, command = packageName) {
  const directory = path.join(ROOT, 'node_modules', packageName);
  const { bin } = JSON.parse(fs.readFileSync(path.join(directory, 'package.json'), 'utf8'));
  return path.join(directory, typeof bin === 'string' ? bin : bin[command]);
}

/** Runs a Node program as one test, which passes on exit status 0. Prints the program's output only if it fails. */
export async function runCheck(name, args) {
  const startMs = performance.now();
  const { code, output } = await runNode(args, 'pipe', { NO_COLOR: '1' });
  const seconds = ((performance.now() - startMs) / 1000).toFixed(1);
  console.log(code === 0 ? `ok     ${name} (${seconds} s)` : `FAILED ${name} (${seconds} s)\n${output}`);
  return { name, status: code === 0 ? 'passed' : 'failed' };
}

/** Runs the Vitest projects with these names. Child processes start from the bundles, so the build must be current. */
export function runVitest(projects, options) {
  const reporters = ['--reporter=dot', '--reporter=./build/lib/vitest-reporter.mjs'];
  return runWithReport({
    name: `vitest-${projects.at(-1)}`,
    args: [
      resolveTool('vitest'),
      'run',
      ...reporters,
      ...projects.map((name) => `--project=${name}`),
      ...options,
    ],
    reportVariable: 'TEST_REPORT',
    env: { FENCEPOST_BUNDLES: path.join(ROOT, 'dist') },
    toResults: (report) => report,
  });
}

/**
 * Runs the Playwright tests in `folder` up to a tier. A test is in the full tier unless it is tagged `@quick` or `@long`, so that a new
 * one does not lengthen CI by default.
 *
 * @param title A pattern that the titles must also match.
 */
export function runPlaywright(folder, tier, options, title = '') {
  const tags = { quick: '@quick', long: '@(quick|long)', full: '' }[tier];
  const filter = [`--grep=${title}.*${tags}`, ...(tier === 'quick' ? listQuickFiles(folder) : [])];
  return runWithReport({
    name: folder,
    args: [
      resolveTool('@playwright/test', 'playwright'),
      'test',
      '-c',
      folder,
      '--reporter=list,json',
      ...filter,
      ...options,
    ],
    reportVariable: 'PLAYWRIGHT_JSON_OUTPUT_NAME',
    toResults: (report) => collectPlaywrightResults(report, folder),
  });
}

/** To find the tag itself, Playwright would compile every file and its imports, which takes longer than the quick tests. */
function listQuickFiles(folder) {
  return fs
    .readdirSync(path.join(ROOT, folder), { recursive: true })
    .filter(
      (file) =>
        file.endsWith('.spec.ts') && fs.readFileSync(path.join(ROOT, folder, file)).includes('@quick'),
    )
    .map((file) => `/${path.basename(file)}`);
}

function collectPlaywrightResults({ specs = [], suites = [] }, folder, prefix = folder) {
  return [
    ...specs.flatMap(({ title, file, tests }) =>
      tests.map(({ status, annotations, results }) => ({
        name: `${prefix} › ${title}`,
        file: `${folder}/${file}`,
        durationMs: results[0]?.duration,
        status: PLAYWRIGHT_STATUSES[status] ?? 'failed',
        reason: annotations.find(({ type }) => type === 'skip')?.description,
        error: results[0]?.error?.message,
      })),
    ),
    ...suites.flatMap((suite) => collectPlaywrightResults(suite, folder, `${prefix} › ${suite.title}`)),
  ];
}

async function runWithReport({ name, args, env, reportVariable, toResults }) {
  const file = path.join(ROOT, 'test-results', `${path.basename(name)}.json`);
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, '');
  const { code } = await runNode(args, 'inherit', { ...env, [reportVariable]: file });
  const report = fs.readFileSync(file, 'utf8');
  const results = report === '' ? [] : toResults(JSON.parse(report));
  const isConsistent = code === 0 ? results.length > 0 : results.some(({ status }) => status === 'failed');
  if (isConsistent) return results;
  // A crash fails the run even if no test failed.
  const failure = `${name} exited with status ${code} after ${results.length} tests`;
  return [...results, { name: failure, status: 'failed' }];
}

function runNode(args, stdio, env) {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, args, { cwd: ROOT, stdio, env: { ...process.env, ...env } });
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => (output += chunk));
    child.on('error', (error) => resolve({ code: 1, output: String(error) }));
    child.on('close', (code) => resolve({ code: code ?? 1, output }));
  });
}
