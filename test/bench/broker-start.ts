/**
 * Measures a broker's start-up time and idle memory. Each round starts a new process on a new data directory. Run after
 * `npm run build`:
 *
 *   node test/bench/broker-start.ts [--rounds 5]
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { getBuiltPath } from '#core/host/entries.ts';
import {
  createTemporaryDirectory,
  removeTemporaryDirectory,
} from '#core/platform/node/temporary-directory.ts';
import { print, quantile } from './support/report.ts';

interface RoundResult {
  readonly readyMs: number;
  readonly idleRssMiB: number;
}

/** The time between startup and the memory measurement. */
const IDLE_WAIT_MS = 3000;

/** Starts the built broker, because compiling the sources would dominate the result. */
async function measureRound(): Promise<RoundResult> {
  const directory = createTemporaryDirectory('bench');
  const startedMs = performance.now();
  const child = spawn(
    process.execPath,
    [getBuiltPath('cli.cjs'), 'broker', '--port', '0', '--data', directory],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  const exited = once(child, 'exit');
  try {
    // The broker's only output is its `ready` line.
    const isReady = await Promise.race([
      once(child.stdout, 'data').then(() => true),
      exited.then(() => false),
    ]);
    if (!isReady) throw new Error('The broker did not start.');
    const readyMs = performance.now() - startedMs;
    await delay(IDLE_WAIT_MS);
    return { readyMs, idleRssMiB: readRssMiB(child.pid ?? -1) };
  } finally {
    child.kill('SIGKILL');
    await exited.finally(() => removeTemporaryDirectory(directory));
  }
}

/** Returns the resident set size of an OS process, in MiB. */
function readRssMiB(osPid: number): number {
  if (process.platform === 'linux') {
    const kilobytes = /VmRSS:\s+([0-9]+) kB/.exec(fs.readFileSync(`/proc/${osPid}/status`, 'utf8'))?.[1];
    return Number(kilobytes) / 1024;
  }
  if (process.platform === 'win32') {
    const row = execFileSync('tasklist', ['/FI', `PID eq ${osPid}`, '/FO', 'CSV', '/NH'], {
      encoding: 'utf8',
    });
    return Number(row.split('","')[4]?.replace(/[^0-9]/g, '')) / 1024;
  }
  return Number(execFileSync('ps', ['-o', 'rss=', '-p', String(osPid)], { encoding: 'utf8' })) / 1024;
}

function printRow(title: string, values: readonly number[]): void {
  const [min, median, max] = [0, 0.5, 1].map((share) => quantile(values, share).toFixed(1));
  print(`${title.padEnd(34)} ${median} (${min} to ${max})`);
}

const { values: args } = parseArgs({ options: { rounds: { type: 'string', default: '5' } } });
const results: RoundResult[] = [];
for (let i = 0; i < Number(args.rounds); i++) results.push(await measureRound());
print(`${os.cpus().length} × ${os.cpus()[0]?.model ?? 'unknown'}, Node ${process.versions.node}`);
print(`Median (minimum to maximum) of ${results.length} rounds:`);
printRow(
  'process start to ready, ms',
  results.map(({ readyMs }) => readyMs),
);
printRow(
  'idle resident memory, MiB',
  results.map(({ idleRssMiB }) => idleRssMiB),
);
