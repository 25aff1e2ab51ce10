/**
 * Times what a user waits for, in the window and on the command line, each on a small and a large input. Prints medians.
 *
 *   npm run bench [-- GROUP… --rounds 3 --seed 1 --scale 1 --checkout DIR]
 *
 * The groups are `window`, `lessons`, `logs` and `experiments`. `--scale` multiplies the sizes of the inputs, and `--checkout` names
 * another built checkout to time.
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { ROOT, removeRecursively } from '../support/system/files.ts';
import { formatLoadAverage, print } from './support/report.ts';
import { Bench } from './waits/bench.ts';
import { timeExperiments, timeLessons } from './waits/experiment-waits.ts';
import { timeLogs } from './waits/log-waits.ts';
import { timeWindow } from './waits/window-waits.ts';

const GROUPS = new Map([
  ['window', timeWindow],
  ['lessons', timeLessons],
  ['logs', timeLogs],
  ['experiments', timeExperiments],
]);

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: 'string', default: '3' },
    seed: { type: 'string', default: '1' },
    scale: { type: 'string', default: '1' },
    checkout: { type: 'string', default: ROOT },
  },
});
const [rounds, seed, scale] = [Number(values.rounds), Number(values.seed), Number(values.scale)];
if (!(Number.isInteger(rounds) && rounds > 0 && Number.isInteger(seed) && scale > 0))
  throw new Error('--rounds must be a positive integer, --seed an integer and --scale a positive number.');
const groups = (positionals.length > 0 ? positionals : [...GROUPS.keys()]).map((name) => {
  const run = GROUPS.get(name);
  if (run === undefined) throw new Error(`${name} is not one of ${[...GROUPS.keys()].join(', ')}.`);
  return { name, run };
});

const directory = mkdtempSync(join(tmpdir(), 'fencepost-waits-'));
const bench = new Bench({ checkout: resolve(values.checkout), directory, rounds, seed, scale });
print(`Medians of ${rounds}, seed ${seed}, scale ${scale}, Node ${process.versions.node}`);
try {
  for (const { name, run } of groups) {
    print(`\n${name} (load average ${formatLoadAverage()})`);
    await run(bench).finally(() => bench.printResults());
  }
} finally {
  removeRecursively(directory);
}
