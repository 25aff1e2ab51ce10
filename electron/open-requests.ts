/** Queues paths from the command line, a second instance, the OS or the menu until the renderer collects them. */
import { type BrowserWindow, ipcMain } from 'electron';
import { isFromPage } from './window.ts';

export class OpenRequests {
  #pending: readonly string[];
  #window: BrowserWindow | undefined;

  constructor(paths: readonly string[]) {
    this.#pending = paths;
  }

  /** Queues absolute paths to open in order, and notifies the renderer. */
  open(paths: readonly string[]): void {
    if (paths.length === 0) return;
    this.#pending = [...this.#pending, ...paths];
    this.#window?.webContents.send('fencepost:open');
  }

  /** Registers the IPC handler that the renderer calls to drain the queue, at start-up and after each notification. */
  serve(window: BrowserWindow): void {
    this.#window = window;
    ipcMain.handle('fencepost:takePaths', (event) => {
      if (!isFromPage(event, window)) return [];
      const taken = this.#pending;
      this.#pending = [];
      return taken;
    });
  }
}
