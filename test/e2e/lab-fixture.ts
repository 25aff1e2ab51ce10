import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect } from '@playwright/test';
import { WebSocket } from 'ws';
import { requireNonNull } from '#core/base/assert.ts';
import { createSocketTransport } from '#core/host/loopback-host.ts';
import { LabClient } from '#core/lab-api/client.ts';
import type { CallName, InputOf, OutputOf } from '#core/lab-api/contract.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { LabUser } from '../support/lab/lab-user.ts';
import { ROOT, removeRecursively } from '../support/system/files.ts';
import { test as base } from './browser-fixture.ts';

const STARTUP_TIMEOUT_MS = 60_000;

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

/** A lab in browser mode, with its own data directory. */
export class LabFixture {
  readonly dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-e2e-'));
  /** The URL of the UI, including the access token. Each launch has its own. */
  url = '';
  /** Acts on the lab without a page. */
  readonly user = new LabUser({
    platform: createNodePlatform(),
    call: (name, input) => this.call(name, input),
    waitFor: (assertion) => expect(assertion).toPass({ intervals: [20], timeout: STARTUP_TIMEOUT_MS }),
    settle: (promise) => promise,
    relaunch: () => this.quit().then(() => this.launch()),
  });
  readonly #arguments: readonly string[];
  readonly #packageRoot: string;
  #process: ChildProcess | undefined;
  #client: Promise<LabClient> | undefined;

  /** @param packageRoot The checkout or the installed package whose lab is started. */
  constructor(args: readonly string[], packageRoot = ROOT) {
    this.#arguments = args;
    this.#packageRoot = packageRoot;
  }

  get process(): ChildProcess {
    return requireNonNull(this.#process, 'a launched lab');
  }

  async launch(): Promise<void> {
    const options = ['--no-open', '--port', '0', '--ui-port', '0', '--data', this.dataDirectory];
    this.#client = undefined;
    this.#process = spawn(
      process.execPath,
      [path.join(this.#packageRoot, 'dist/cli.cjs'), 'lab', ...options, ...this.#arguments],
      {
        stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      },
    );
    this.url = await waitForUrl(this.#process, STARTUP_TIMEOUT_MS);
  }

  /** Stops the lab as `npm start` does, because on Windows every signal kills it. */
  async quit(): Promise<void> {
    if (this.process.connected) this.process.disconnect();
    await waitForExit(this.process);
  }

  /** Makes a call over a connection of its own. */
  async call<N extends CallName>(name: N, input: InputOf<N>): Promise<OutputOf<N>> {
    this.#client ??= this.#connect();
    return (await this.#client).call(name, input);
  }

  async #connect(): Promise<LabClient> {
    const { host, hash } = new URL(this.url);
    const socket = new WebSocket(`ws://${host}/socket?token=${hash.slice(1)}`);
    await once(socket, 'open');
    return new LabClient(createSocketTransport(socket));
  }
}

/** Playwright's `test` with a `lab` fixture that starts and stops a separate lab for each test. */
export const test = base.extend<{
  lab: LabFixture;
  paths: readonly string[];
  brokerCount: number;
  isUsed: boolean;
  allowsFullScreen: boolean;
}>({
  /** Whether the lab starts in the state that `LabUser.use` leaves. */
  isUsed: [false, { option: true }],
  brokerCount: [1, { option: true }],
  /** Paths passed on the command line for the lab to open. */
  paths: [[], { option: true }],
  /** Chromium cannot resize a window in full screen, and most tests of slides try several sizes. */
  allowsFullScreen: [false, { option: true }],
  page: async ({ page, allowsFullScreen }, use) => {
    if (!allowsFullScreen)
      await page.addInitScript(() => Object.defineProperty(document, 'fullscreenEnabled', { value: false }));
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.stack ?? error.message));
    page.on('console', (message) => {
      if (/inline style violates/.test(message.text())) errors.push(message.text());
    });
    await use(page);
    expect(errors, 'uncaught errors in the page').toEqual([]);
  },
  lab: async ({ paths, brokerCount, isUsed }, use) => {
    const lab = new LabFixture(['--brokers', String(brokerCount), ...paths]);
    try {
      await lab.launch();
      if (isUsed) await lab.user.use();
      await use(lab);
    } finally {
      await lab.quit();
      for (const suffix of ['', '-3-brokers']) removeRecursively(lab.dataDirectory + suffix);
    }
  },
});
