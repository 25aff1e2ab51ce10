/**
 * `fencepost bench start [--rounds N] [--json]`: measures a broker's startup time and idle memory. Each round starts a
 * new process on a new data directory.
 */
import type { ChildProcess } from 'node:child_process';
import { execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import {
  createTemporaryDirectory,
  removeTemporaryDirectory,
} from '#core/platform/node/temporary-directory.ts';

export interface BenchStartOptions {
  readonly rounds: number;
  readonly json: boolean;
}

interface RoundResult {
  readonly readyMs: number;
  readonly idleRssMiB: number;
}

const IDLE_MS = 3000;
const READY_TIMEOUT_MS = 30_000;

/** Runs the rounds and prints the minimum, median and maximum of each metric. Returns the exit status. */
export async function runBenchStart({ rounds, json }: BenchStartOptions): Promise<number> {
  const results: RoundResult[] = [];
  for (let i = 0; i < rounds; i++) results.push(await measureRound());
  const summary = {
    rounds,
    readyMs: computeStats(results.map(({ readyMs }) => readyMs)),
    idleRssMiB: computeStats(results.map(({ idleRssMiB }) => idleRssMiB)),
    machine: `${os.cpus().length} × ${os.cpus()[0]?.model ?? 'unknown'}, Node ${process.versions.node}`,
  };
  process.stdout.write(json ? `${JSON.stringify(summary)}\n` : formatSummary(summary));
  return 0;
}

async function measureRound(): Promise<RoundResult> {
  const data = createTemporaryDirectory('bench');
  const started = performance.now();
  const broker = spawn(
    process.execPath,
    [process.argv[1] as string, 'broker', '--port', '0', '--data', data],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  try {
    await waitUntilReady(broker);
    const readyMs = performance.now() - started;
    await new Promise((resolve) => setTimeout(resolve, IDLE_MS));
    return { readyMs, idleRssMiB: readRssMiB(broker.pid as number) };
  } finally {
    broker.kill('SIGTERM');
    if (broker.exitCode === null) await new Promise((resolve) => broker.once('exit', resolve));
    removeTemporaryDirectory(data);
  }
}

function waitUntilReady(broker: ChildProcess): Promise<void> {
  return new Promise((resolve, reject) => {
    const timeout = setTimeout(
      () => reject(new Error(`the broker was not ready within ${READY_TIMEOUT_MS} ms`)),
      READY_TIMEOUT_MS,
    );
    broker.once('exit', (code) => reject(new Error(`the broker exited with status ${code}`)));
    broker.stdout?.on('data', (chunk: Buffer) => {
      if (!chunk.toString().startsWith('ready ')) return;
      clearTimeout(timeout);
      resolve();
    });
  });
}

/** Returns the resident set size of an OS process, in MiB. */
function readRssMiB(pid: number): number {
  if (process.platform === 'linux') {
    const kilobytes = /VmRSS:\s+([0-9]+) kB/.exec(fs.readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
    return Number(kilobytes) / 1024;
  }
  if (process.platform === 'win32') {
    const row = execFileSync('tasklist', ['/FI', `PID eq ${pid}`, '/FO', 'CSV', '/NH'], { encoding: 'utf8' });
    return Number(row.split('","')[4]?.replace(/[^0-9]/g, '')) / 1024;
  }
  return Number(execFileSync('ps', ['-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' })) / 1024;
}

interface MetricStats {
  readonly min: number;
  readonly median: number;
  readonly max: number;
}

function computeStats(values: readonly number[]): MetricStats {
  const sorted = values.toSorted((a, b) => a - b).map((value) => Math.round(value * 10) / 10);
  return {
    min: sorted[0] ?? Number.NaN,
    median: sorted[Math.floor(sorted.length / 2)] ?? Number.NaN,
    max: sorted.at(-1) ?? Number.NaN,
  };
}

function formatSummary(summary: {
  readonly rounds: number;
  readonly readyMs: MetricStats;
  readonly idleRssMiB: MetricStats;
  readonly machine: string;
}): string {
  const row = (title: string, { min, median, max }: MetricStats): string =>
    `${title.padEnd(34)} ${median} (${min} to ${max})\n`;
  return (
    `${summary.rounds} rounds, ${summary.machine}; median (minimum to maximum)\n` +
    row('process start to ready, ms', summary.readyMs) +
    row('idle resident memory, MiB', summary.idleRssMiB)
  );
}
