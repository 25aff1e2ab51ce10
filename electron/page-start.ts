/** Distinguishes a page that starts slowly from one that cannot start. */
import { setTimeout as delay } from 'node:timers/promises';
import { app, type BrowserWindow } from 'electron';
import { getCurrentLabels } from './language.ts';
import { offerToWait, PageStartError } from './startup.ts';
import { PAGE_URL } from './window.ts';

/** On a first start, a virus scanner can delay every file. */
const LOAD_TIMEOUT_SECONDS = 120;
/** A loaded page makes its first call as soon as it receives the port. */
const CONNECT_TIMEOUT_SECONDS = 30;
const SECOND_MS = 1_000;

/** The first load of the window's page, which the constructor begins. */
export class PageStart {
  /** Resolves once the page's script has been sent to the renderer process, or loading has ended. */
  readonly delivered: Promise<void>;
  readonly #loaded: Promise<void>;
  readonly #failed: Promise<never>;
  #fail: ((error: PageStartError) => void) | undefined;
  #consoleError: string | undefined;

  constructor(window: BrowserWindow) {
    const contents = window.webContents;
    const { webRequest } = contents.session;
    const script = new Promise<void>((resolve) =>
      webRequest.onCompleted(({ resourceType }) => resourceType === 'script' && resolve()),
    );
    contents.on('console-message', ({ message }) => {
      if (message.startsWith('Uncaught')) this.#consoleError ??= message;
    });
    this.#loaded = new Promise((resolve) => contents.once('dom-ready', () => resolve()));
    this.#failed = new Promise((_resolve, reject) => {
      contents.once('preload-error', (_event, _path, error) =>
        reject(new PageStartError('preload', String(error))),
      );
      contents.once('render-process-gone', (_event, { reason }) =>
        reject(new PageStartError('crashed', reason)),
      );
      this.#fail = reject;
      Promise.race([window.loadURL(PAGE_URL), this.#loaded]).catch((error: unknown) => {
        // A crash also fails the load, before `render-process-gone` reports the real cause.
        if (contents.isDestroyed() || !contents.isCrashed())
          reject(new PageStartError('unreadable', String(error)));
      });
    });
    const stopListening = (): void => webRequest.onCompleted(null);
    this.delivered = Promise.race([script, this.#loaded, this.#failed]).then(stopListening, stopListening);
  }

  /** Fails the start, unless it has finished. `webRequest` does not always report such a script. */
  reportMissingScript(url: string): void {
    this.#fail?.(new PageStartError('unreadable', url));
  }

  /**
   * Waits until the page has loaded, and then for the first call, with which `connect` resolves.
   * @throws {PageStartError} As soon as the page fails, or after a timeout.
   */
  async finish(connect: () => Promise<void>): Promise<void> {
    const labels = getCurrentLabels();
    const isLoaded = await offerToWait(this.#waitFor(this.#loaded, LOAD_TIMEOUT_SECONDS), {
      message: labels.slowPage,
      getDetail: () => labels.slowPageDetail,
      quit: () => app.quit(),
    });
    if (!isLoaded) throw new PageStartError('timedOut');
    if (!(await this.#waitFor(connect(), CONNECT_TIMEOUT_SECONDS)))
      throw new PageStartError('notConnected', this.#consoleError);
  }

  /** Returns false on timeout. Counts single seconds, to leave out the time in which this process is blocked or suspended. */
  async #waitFor(step: Promise<void>, seconds: number): Promise<boolean> {
    const done = step.then(() => true);
    for (let second = 0; second < seconds; second++)
      if (await Promise.race([this.#failed, done, delay(SECOND_MS, false)])) return true;
    return false;
  }
}
