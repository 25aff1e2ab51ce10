import type { WebContents } from 'electron';

/** A page that has crashed or hangs must not keep the application from quitting. */
const WAIT_MAX_MS = 3_000;

/** Follows whether the page has an edit that it has yet to store in the lab. A page cannot finish an upload while it unloads. */
export class PendingEdit {
  exists = false;
  #onEnd: () => void = () => undefined;

  follow(contents: WebContents): void {
    const set = (exists: boolean): void => {
      this.exists = exists;
      if (!exists) this.#onEnd();
    };
    contents.ipc.on('fencepost:editPending', (_, value: unknown) => set(value === true));
    contents.on('dom-ready', () => set(false));
  }

  /** Resolves when the edit is stored or rejected, or after a timeout. */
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
