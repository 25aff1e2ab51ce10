/**
 * `fencepost bench start [--rounds N] [--json]`: measures a broker's startup time and idle memory. Each round starts a
 * new process on a new data directory.
 */

import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import { BrokerHost } from '#core/host/broker-host.ts';
import { Watchdog } from '#core/host/watchdog.ts';
import type { BrokerDirectory } from '#core/lab/brokers/broker-launcher.ts';
import type { SummaryStats } from '#core/lab-api/views/experiment-views.ts';
import { EXIT_OK, printLine } from './command.ts';

/** Options of `fencepost bench start`. */
export interface BenchStartOptions {
  readonly rounds: number;
  readonly json: boolean;
}

interface RoundResult {
  readonly readyMs: number;
  readonly idleRssMiB: number;
}

/** The time between startup and the memory measurement. */
const IDLE_WAIT_MS = 3000;

/** Runs the rounds and prints the minimum, median and maximum of each metric. Returns the exit status. */
export async function runBenchStart({ rounds, json }: BenchStartOptions): Promise<number> {
  const results: RoundResult[] = [];
  const watchdog = new Watchdog();
  const brokers = new BrokerHost(watchdog);
  try {
    await watchdog.ensureStarted();
    for (let i = 0; i < rounds; i++) results.push(await measureRound(brokers.createDirectory()));
  } finally {
    await brokers.close();
    watchdog.close();
  }
  const summary = {
    rounds,
    readyMs: computeStats(results.map(({ readyMs }) => readyMs)),
    idleRssMiB: computeStats(results.map(({ idleRssMiB }) => idleRssMiB)),
    machine: `${os.cpus().length} × ${os.cpus()[0]?.model ?? 'unknown'}, Node ${process.versions.node}`,
  };
  const lines = [
    `${rounds} rounds, ${summary.machine}; median (minimum to maximum)`,
    formatRow('process start to ready, ms', summary.readyMs),
    formatRow('idle resident memory, MiB', summary.idleRssMiB),
  ];
  printLine(json ? JSON.stringify(summary) : lines.join('\n'));
  return EXIT_OK;
}

async function measureRound(directory: BrokerDirectory): Promise<RoundResult> {
  const startedMs = performance.now();
  const { osPid } = await directory.start({ port: 0, transactionVersion: 2 });
  const readyMs = performance.now() - startedMs;
  await delay(IDLE_WAIT_MS);
  const idleRssMiB = readRssMiB(osPid);
  await directory.remove();
  return { readyMs, idleRssMiB };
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

function computeStats(values: readonly number[]): SummaryStats {
  const sorted = values.toSorted((a, b) => a - b).map((value) => Math.round(value * 10) / 10);
  return {
    min: sorted[0] ?? Number.NaN,
    median: sorted[Math.floor(sorted.length / 2)] ?? Number.NaN,
    max: sorted.at(-1) ?? Number.NaN,
  };
}

function formatRow(title: string, { min, median, max }: SummaryStats): string {
  return `${title.padEnd(34)} ${median} (${min} to ${max})`;
}
