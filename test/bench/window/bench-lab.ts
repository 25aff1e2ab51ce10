import { type ChildProcess, fork, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { chromium, type Page, type ViewportSize } from '@playwright/test';
import WebSocket from 'ws';
import type { CallName, InputOf, OutputOf } from '#core/lab-api/contract.ts';
import { waitForUrl } from '../../e2e/lab-fixture.ts';
import { getLaunchOptions } from '../../support/system/browser.ts';
import { formatMs, quantile } from './report.ts';

const CLI = fileURLToPath(new URL('../../../dist/cli.cjs', import.meta.url));
const PINGER = fileURLToPath(new URL('./pinger.ts', import.meta.url));

/** A built lab in its own process, with one window. */
export interface BenchLab {
  readonly page: Page;
  readonly osPid: number;
  readonly socketUrl: string;
  /** Formats the lab's response latencies since the previous call. */
  readonly collectLatencies: () => Promise<string>;
}

/** Starts a lab and a browser, runs a benchmark once the demo is shown, and stops both. */
export async function withBenchLab(
  { dataDirectory, viewport }: { readonly dataDirectory: string; readonly viewport: ViewportSize },
  run: (lab: BenchLab) => Promise<void>,
): Promise<void> {
  const browser = await chromium.launch({
    ...(await getLaunchOptions()),
    args: ['--no-sandbox'],
    // A benchmark drags the scrollbar.
    ignoreDefaultArgs: ['--hide-scrollbars'],
  });
  const options = ['--no-open', '--port', '0', '--ui-port', '0', '--data', dataDirectory];
  const lab = spawn(process.execPath, [CLI, 'lab', ...options], { stdio: ['ignore', 'pipe', 'pipe'] });
  const exited = once(lab, 'exit');
  try {
    const url = await waitForUrl(lab, 60_000);
    const { host, hash } = new URL(url);
    const socketUrl = `ws://${host}/socket?token=${encodeURIComponent(hash.slice(1))}`;
    const pinger = fork(PINGER, [socketUrl]);
    lab.once('exit', () => pinger.kill());
    const page = await browser.newPage({ viewport, locale: 'en' });
    // tsx wraps named functions in `__name`, so code evaluated in the page needs it.
    await page.addInitScript('globalThis.__name = (fn) => fn');
    await page.goto(url);
    await page.getByRole('button', { name: 'Demo', exact: true }).click();
    await page.getByRole('button', { name: 'Start producer A' }).waitFor();
    await run({ page, osPid: lab.pid ?? 0, socketUrl, collectLatencies: () => collectLatencies(pinger) });
  } finally {
    await browser.close();
    lab.kill('SIGTERM');
    await exited;
  }
}

/** Makes one call on its own connection to the lab. */
export async function callLab<N extends CallName>(
  socketUrl: string,
  name: N,
  input: InputOf<N>,
): Promise<OutputOf<N>> {
  const socket = new WebSocket(socketUrl);
  await once(socket, 'open');
  socket.send(JSON.stringify({ kind: 'call', id: 1, name, input }));
  const [data] = await once(socket, 'message');
  socket.close();
  const response = JSON.parse(String(data));
  if (!response.ok) throw new Error(`${name} failed: ${data}`);
  return response.value;
}

async function collectLatencies(pinger: ChildProcess): Promise<string> {
  const response = once(pinger, 'message') as Promise<[readonly number[]]>;
  pinger.send('take');
  const [latencies] = await response;
  const [p50, p99, slowest] = [0.5, 0.99, 1].map((share) => formatMs(quantile(latencies, share)));
  return `lab latency p50 ${p50}, p99 ${p99}, slowest ${slowest} (${latencies.length})`;
}
