import { type ChildProcess, spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { test as base, expect } from '@playwright/test';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const STARTUP_TIMEOUT_MS = 60_000;

/** A running lab in browser mode. */
export interface LabFixture {
  /** The URL of the UI, including the access token. */
  readonly url: string;
  readonly process: ChildProcess;
  readonly dataDirectory: string;
}

/** Resolves with the URL in the first `open http…` line that `child` prints. Rejects on timeout or exit. */
export function waitForUrl(child: ChildProcess, timeoutMs: number): Promise<string> {
  return new Promise((resolve, reject) => {
    let output = '';
    const timer = setTimeout(
      () => reject(new Error(`no address within ${timeoutMs} ms:\n${output}`)),
      timeoutMs,
    );
    const read = (chunk: Buffer): void => {
      output += chunk.toString();
      const address = /^open (http:\/\/127\.0\.0\.1:\S+)$/m.exec(output)?.[1];
      if (address === undefined) return;
      clearTimeout(timer);
      resolve(address);
    };
    child.stdout?.on('data', read);
    child.stderr?.on('data', read);
    child.once('exit', (code) => reject(new Error(`ended with ${code}:\n${output}`)));
  });
}

function waitForExit(child: ChildProcess): Promise<void> {
  return new Promise((resolve) => {
    if (child.exitCode !== null || child.signalCode !== null) resolve();
    else child.once('exit', () => resolve());
  });
}

/** Playwright's `test` with a `lab` fixture that starts and stops a separate lab for each test. */
export const test = base.extend<{ lab: LabFixture; paths: readonly string[]; brokerCount: number }>({
  brokerCount: [1, { option: true }],
  /** Paths passed on the command line for the lab to open. */
  paths: [[], { option: true }],
  page: async ({ page }, use) => {
    const errors: Error[] = [];
    page.on('pageerror', (error) => errors.push(error));
    await use(page);
    expect(errors, 'uncaught errors in the page').toEqual([]);
  },
  lab: async ({ paths, brokerCount }, use) => {
    const dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-e2e-'));
    const child = spawn(
      process.execPath,
      [
        path.join(ROOT, 'dist/cli.cjs'),
        'lab',
        '--no-open',
        '--port',
        '0',
        '--ui-port',
        '0',
        '--brokers',
        String(brokerCount),
        '--data',
        dataDirectory,
        ...paths,
      ],
      { stdio: ['ignore', 'pipe', 'pipe'] },
    );
    const url = await waitForUrl(child, STARTUP_TIMEOUT_MS);
    await use({ url, process: child, dataDirectory });
    child.kill('SIGTERM');
    await waitForExit(child);
    for (const suffix of ['', '-3-brokers'])
      fs.rmSync(dataDirectory + suffix, { recursive: true, force: true });
  },
});
