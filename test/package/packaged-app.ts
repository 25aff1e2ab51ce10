/** Drives the packaged application. Its fuses disable the Node inspector that `_electron` needs, so this uses the DevTools port. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Browser, chromium, expect, type Page } from '@playwright/test';
import WebSocket from 'ws';
import type { CallName, InputOf, OutputOf } from '#core/lab-api/contract.ts';
import { createDesktopEnvironment } from '../electron/desktop-window.ts';

const RELEASE = fileURLToPath(new URL('../../release', import.meta.url));
const START_TIMEOUT_MS = 60_000;
const POLL_INTERVAL_MS = 100;

/** Returns the executable in FENCEPOST_APP, such as an installed one, or else the unpacked one in release/. */
export function findPackagedExecutable(): string {
  const arch = process.arch === 'x64' ? '' : `-${process.arch}`;
  const unpacked: Partial<Record<NodeJS.Platform, string>> = {
    darwin: `mac${arch}/Fencepost.app/Contents/MacOS/Fencepost`,
    win32: `win${arch}-unpacked/Fencepost.exe`,
  };
  const executable =
    process.env['FENCEPOST_APP'] ||
    path.join(RELEASE, unpacked[process.platform] ?? `linux${arch}-unpacked/fencepost`);
  if (!fs.existsSync(executable))
    throw new Error(`${executable} does not exist. Run "npm run package" first.`);
  return fs.realpathSync(executable);
}

/** One run of the packaged application. */
export class PackagedApp {
  readonly process: ChildProcess;
  readonly #closed: Promise<unknown>;
  #stderr = '';
  #browser: Browser | undefined;

  /** Starts the application with `home` as the user's home directory. */
  constructor(home: string, args: readonly string[] = [], executable = findPackagedExecutable()) {
    const options = [
      '--remote-debugging-port=0',
      '--lang=en-US',
      `--user-data-dir=${path.join(home, 'user')}`,
    ];
    // Chromium's sandbox does not run as root.
    if (process.getuid?.() === 0) options.push('--no-sandbox');
    // The application must not need an installed Node. On Windows it needs taskkill.
    const PATH = process.platform === 'win32' ? `${process.env['SystemRoot']}\\System32` : home;
    const env = { ...createDesktopEnvironment(home), PATH };
    for (const profile of ['.profile', '.zlogin']) fs.writeFileSync(path.join(home, profile), 'PATH=$HOME');
    this.process = spawn(executable, [...options, ...args], {
      env,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    this.process.stderr?.on('data', (chunk) => {
      this.#stderr += chunk;
    });
    this.#closed = once(this.process, 'exit');
  }

  /** Waits until the page has started to load, and returns its DevTools WebSocket URL. */
  async #waitForPageUrl(): Promise<string> {
    let url = '';
    await expect(async () => {
      expect(this.#stderr).toContain('DevTools listening on');
      const response = await fetch(`http://${/ws:\/\/([^/]+)/.exec(this.#stderr)?.[1]}/json/list`);
      const [target] = (await response.json()) as { title: string; webSocketDebuggerUrl: string }[];
      expect(target?.title, this.#stderr).toMatch(/Fencepost$/);
      url = target?.webSocketDebuggerUrl ?? '';
    }).toPass({ timeout: START_TIMEOUT_MS, intervals: [POLL_INTERVAL_MS] });
    return url;
  }

  /**
   * Waits for the first frame that shows an element, and returns its time in ms since the epoch. Playwright is not used, because
   * attaching it slows the start.
   */
  async waitForElement(selector: string): Promise<number> {
    const expression = `new Promise(function poll(resolve) {
      const isShown = document.querySelector(${JSON.stringify(selector)});
      requestAnimationFrame(() => (isShown ? resolve(Date.now()) : poll(resolve)));
    })`;
    const socket = new WebSocket(await this.#waitForPageUrl());
    const signal = AbortSignal.timeout(START_TIMEOUT_MS);
    await once(socket, 'open', { signal });
    socket.send(
      JSON.stringify({ id: 1, method: 'Runtime.evaluate', params: { expression, awaitPromise: true } }),
    );
    const [response] = await once(socket, 'message', { signal });
    socket.close();
    return JSON.parse(String(response)).result.result.value;
  }

  /** Waits for the window and returns its page. */
  async connect(): Promise<Page> {
    // Playwright can hang if it attaches while the page is loading.
    await this.waitForElement('nav');
    const { host } = new URL(await this.#waitForPageUrl());
    this.#browser = await chromium.connectOverCDP(`http://${host}`, { noDefaults: true });
    return this.#browser.contexts()[0]?.pages()[0] as Page;
  }

  /** Quits as the menu does, and returns the exit status. */
  async quit(): Promise<number | null> {
    const session = await this.#browser?.newBrowserCDPSession();
    // The connection closes before the response.
    session?.send('Browser.close').catch(() => undefined);
    await this.#closed;
    return this.process.exitCode;
  }

  /** Kills the application if it is still running. */
  async kill(): Promise<void> {
    this.process.kill('SIGKILL');
    await this.#closed;
  }
}

/**
 * Reloads the page and returns a function that calls the lab through the page's MessagePort. It replaces the native save dialog,
 * which cannot be stubbed in a packaged application.
 */
export async function connectToLab(page: Page) {
  await page.addInitScript(
    `addEventListener('message', ({ ports }) => { globalThis.labPort ??= ports[0]; })`,
  );
  await page.reload();
  await page.waitForSelector('nav');
  // Far above the IDs of the page's own calls.
  let lastId = 1e9;
  return async <N extends CallName>(name: N, input: InputOf<N>): Promise<OutputOf<N>> => {
    const response = await page.evaluate(
      (json) =>
        new Promise<{ readonly ok: boolean; readonly value: unknown }>((resolve) => {
          const { labPort } = globalThis as unknown as { labPort: MessagePort };
          const call = JSON.parse(json);
          labPort.addEventListener('message', ({ data }) => {
            if (data.kind === 'response' && data.id === call.id) resolve(data);
          });
          labPort.postMessage(call);
        }),
      JSON.stringify({ kind: 'call', id: ++lastId, name, input }),
    );
    if (!response.ok) throw new Error(`${name} failed: ${JSON.stringify(response)}`);
    return response.value as OutputOf<N>;
  };
}
