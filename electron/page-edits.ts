import type { WebContents } from 'electron';

/** A page that has crashed or hangs must not keep the application from quitting. */
const WAIT_MAX_MS = 3_000;

/** Follows the edits that only the page has, so that quitting does not lose them. */
export class PageEdits {
  /** True while one is on its way to the lab. A page cannot finish an upload while it unloads. */
  isPending = false;
  /** True while one has a mistake. */
  isRejected = false;
  #onEnd: () => void = () => undefined;

  follow(contents: WebContents): void {
    const set = (isPending: boolean): void => {
      this.isPending = isPending;
      if (!isPending) this.#onEnd();
    };
    contents.ipc.on('fencepost:editPending', (_, value: unknown) => set(value === true));
    contents.ipc.on('fencepost:editRejected', (_, value: unknown) => {
      this.isRejected = value === true;
    });
    contents.on('dom-ready', () => set(false));
  }

  /** Resolves when the pending edit is stored or rejected, or after a timeout. */
  wait(): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, WAIT_MAX_MS);
      this.#onEnd = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }
}
