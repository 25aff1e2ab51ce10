import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { type Browser, chromium, expect, type Page } from '@playwright/test';
import WebSocket from 'ws';

const START_TIMEOUT_MS = 60_000;
const POLL_INTERVAL_MS = 100;

/** A desktop application that Playwright did not launch, driven through its DevTools port. */
export class DevToolsApp {
  readonly process: ChildProcess;
  readonly #closed: Promise<unknown>;
  #stderr = '';
  #browser: Browser | undefined;

  /** @param child Started with `--remote-debugging-port=0`, and with a pipe for its standard error. */
  constructor(child: ChildProcess) {
    this.process = child;
    child.stderr?.on('data', (chunk) => {
      this.#stderr += chunk;
    });
    this.#closed = once(child, 'exit');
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
