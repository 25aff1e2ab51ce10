/** The command `npm run simulate`. See CONTRIBUTING.md. */

import { writeFileSync } from 'node:fs';
import { Command, InvalidArgumentError } from 'commander';
import { formatFailure, simulate } from './simulation.ts';

const PROGRESS_INTERVAL = 50;

function parseSeeds(text: string): { readonly first: number; readonly last: number } {
  const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(text) ?? [];
  if (!(Number(first) <= Number(last)))
    throw new InvalidArgumentError('Use a number or an ascending range, such as 7 or 1-200.');
  return { first: Number(first), last: Number(last) };
}

const { seeds, trace } = new Command('npm run simulate --')
  .description('Run brokers and clients with simulated faults and check the delivery guarantees.')
  .requiredOption('--seeds <seeds>', 'a seed or an inclusive range, such as 7 or 1-200', parseSeeds)
  .option('--trace <file>', 'write every fault and broker event of the last seed to a file')
  .parse()
  .opts<{ seeds: ReturnType<typeof parseSeeds>; trace?: string }>();

const totals = new Map<string, number>();
const lines: string[] = [];
const cpuAtStart = process.cpuUsage();
let failedCount = 0;
for (let seed = seeds.first; seed <= seeds.last; seed++) {
  const isTraced = trace !== undefined && seed === seeds.last;
  const { violations, counts } = await simulate(
    seed,
    isTraced ? (line) => lines.push(`${line}\n`) : undefined,
  );
  for (const [name, count] of counts) totals.set(name, (totals.get(name) ?? 0) + count);
  if (seed % PROGRESS_INTERVAL === 0) process.stdout.write(`Finished seed ${seed}.\n`);
  if (violations.length === 0) continue;
  failedCount++;
  process.stdout.write(`${formatFailure(seed, violations)}\n\n`);
}
if (trace !== undefined) writeFileSync(trace, lines.join(''));

const seedCount = seeds.last - seeds.first + 1;
const { user, system } = process.cpuUsage(cpuAtStart);
for (const name of [...totals.keys()].sort())
  process.stdout.write(`${`${totals.get(name)}`.padStart(9)}  ${name}\n`);
process.stdout.write(
  `${failedCount} of ${seedCount} seeds failed; ${((user + system) / 1e6 / seedCount).toFixed(2)} CPU-seconds per seed\n`,
);
process.exitCode = failedCount === 0 ? 0 : 1;
