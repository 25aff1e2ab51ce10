/**
 * Measures the packaged application on an idle machine: start-up, idle CPU and memory, and the main process's event-loop delay with eight
 * producers. Exits with status 1 if a target is missed. Run after `npm run package -- dir`:
 *
 *   npx tsx test/bench/packaged-app.ts [--starts 5] [--seconds 15]
 */

import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Page } from '@playwright/test';
import { LabPage } from '../e2e/pages/lab-page.ts';
import { connectToLab, PackagedApp } from '../package/packaged-app.ts';
import { readPssMiB } from './window/memory-watch.ts';
import { formatLoadAverage, formatMs, print, quantile } from './window/report.ts';
import { createSandboxLoad, TOPIC } from './window/sandbox-load.ts';

const FIRST_BUTTON = 'main button:enabled';
const SETTLE_MS = 5_000;
/** The default resolution of Node's `monitorEventLoopDelay`. */
const PROBE_INTERVAL_MS = 10;
/** A size-prefixed ApiVersions v0 request without a client ID. */
const API_VERSIONS = Buffer.from('0000000a' + '0012' + '0000' + '00000000' + 'ffff', 'hex');

const { values: args } = parseArgs({
  options: { starts: { type: 'string', default: '5' }, seconds: { type: 'string', default: '15' } },
});
const durationMs = Number(args.seconds) * 1000;
const home = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-bench-'));

function report(label: string, value: number, target: number, unit: string, detail: string): void {
  const isMet = value <= target;
  if (!isMet) process.exitCode = 1;
  print(
    `${label}: ${value.toFixed(1)} ${unit}, target ${target} ${unit} ${isMet ? 'met' : 'MISSED'} (${detail})`,
  );
}

/** Starts the application and passes on its page and the time from launch until its first screen was shown. */
async function withApp(run: (page: Page, startMs: number) => Promise<unknown>): Promise<void> {
  const launchedAtMs = Date.now();
  const app = new PackagedApp(home);
  try {
    const startMs = (await app.waitForElement(FIRST_BUTTON)) - launchedAtMs;
    await run(await app.connect(), startMs);
    await app.quit();
  } finally {
    await app.kill();
  }
}

/** Adds up Chromium's processes, which are all that run while the lab is idle. */
async function measureIdleUse(page: Page): Promise<void> {
  const session = await page.context().browser()?.newBrowserCDPSession();
  const readCpuMs = async (): Promise<number> => {
    const info = await session?.send('SystemInfo.getProcessInfo');
    return info?.processInfo.reduce((sum, { cpuTime }) => sum + cpuTime * 1000, 0) ?? Number.NaN;
  };
  await sleep(SETTLE_MS);
  const beforeMs = await readCpuMs();
  await sleep(durationMs);
  report(
    'idle CPU',
    (100 * ((await readCpuMs()) - beforeMs)) / durationMs,
    1,
    '%',
    'of one core, all processes',
  );
  if (process.platform !== 'linux') return;
  const { processInfo = [] } = (await session?.send('SystemInfo.getProcessInfo')) ?? {};
  const sizesMiB = processInfo.map(({ id, type }) => [type, readPssMiB(id)] as const);
  const detail = sizesMiB.map(([type, size]) => `${type} ${size}`).join(', ');
  print(`idle memory: ${sizesMiB.reduce((sum, [, size]) => sum + size, 0)} MiB PSS (${detail})`);
}

/**
 * Times requests to the broker, which runs on the main event loop; the fuses rule out measuring inside the process. Requests are
 * sent at a fixed rate, so a stall counts for its whole length, and the result is an upper bound of the delay.
 */
async function probeBroker(port: number): Promise<number[]> {
  const socket = net.connect({ host: '127.0.0.1', port, noDelay: true });
  socket.write(API_VERSIONS);
  const [first] = (await once(socket, 'data')) as [Buffer];
  const sentAtMs: number[] = [];
  const delaysMs: number[] = [];
  let receivedBytes = 0;
  socket.on('data', (chunk) => {
    // All responses have the same length.
    for (receivedBytes += chunk.length; receivedBytes >= first.length; receivedBytes -= first.length)
      delaysMs.push(performance.now() - (sentAtMs.shift() ?? Number.NaN));
  });
  const timer = setInterval(() => {
    sentAtMs.push(performance.now());
    socket.write(API_VERSIONS);
  }, PROBE_INTERVAL_MS);
  await sleep(durationMs);
  clearInterval(timer);
  while (sentAtMs.length > 0) await once(socket, 'data');
  socket.destroy();
  return delaysMs;
}

async function measureEventLoopDelay(page: Page): Promise<void> {
  const ui = new LabPage(page);
  const callLab = await connectToLab(page);
  const countRecords = async (): Promise<number> => {
    const { value: lanes } = await callLab('lanes.list', { topics: [TOPIC], recordsMax: 1 });
    return lanes.reduce((sum, { consumers }) => sum + Number(consumers[0]?.deliveredCount), 0);
  };
  await ui.openSandbox();
  await callLab('sandbox.load', createSandboxLoad(2, 3));
  await sleep(SETTLE_MS);
  const port = Number((await ui.readBootstrap()).split(':')[1]);
  const recordsBefore = await countRecords();
  const delaysMs = await probeBroker(port);
  const records = (await countRecords()) - recordsBefore;
  const detail = `p50 ${formatMs(quantile(delaysMs, 0.5))}, max ${formatMs(quantile(delaysMs, 1))}, ${records} records`;
  report('event-loop delay p99 with 8 producers', quantile(delaysMs, 0.99), 20, 'ms', detail);
}

try {
  const startsMs: number[] = [];
  for (let i = 0; i < Number(args.starts); i++)
    await withApp(async (_page, startMs) => startsMs.push(startMs));
  report('median start', quantile(startsMs, 0.5), 1_500, 'ms', startsMs.map(Math.round).join(', '));
  await withApp(async (page) => {
    await measureIdleUse(page);
    await measureEventLoopDelay(page);
  });
  print(`load average ${formatLoadAverage()}`);
} finally {
  fs.rmSync(home, { recursive: true, force: true });
}
