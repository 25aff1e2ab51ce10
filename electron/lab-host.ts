/** Runs the lab in Electron's main process and stops it before the application quits. */

import {
  app,
  type BrowserWindow,
  MessageChannelMain,
  type MessagePortMain,
  type WebContents,
} from 'electron';
import { formatTruncation } from '#core/host/format-truncation.ts';
import type { RunningLab } from '#core/host/running-lab.ts';
import {
  getChosenDataDirectory,
  getDefaultDataDirectory,
  type StartLabOptions,
  startUserLab,
} from '#core/host/start-lab.ts';
import type { LabTransport } from '#core/lab-api/transport.ts';
import { showMessageBox, showNotice } from './error-dialogs.ts';
import { getCurrentLabels } from './language.ts';
import { PageEdits } from './page-edits.ts';
import { announceQuit } from './single-instance.ts';
import { exitWithoutFallback, monitorStartup, showStartFailure } from './startup.ts';
import { terminationSignal } from './termination.ts';

/** A kind of work that quitting would delete. Each value is also the key of its confirmation dialog's label. */
type UnsavedWork = 'unsavedSearch' | 'unsavedCopy' | 'unsavedEdit';

export class LabHost {
  readonly #running: RunningLab;
  readonly #pageEdits = new PageEdits();
  #isQuitting = false;
  #isStopped = false;

  /**
   * Starts the lab. On failure, shows the reason, exits the application and returns undefined.
   * @param openReadOnly Called if the user opens a rejected data directory read-only. The lab then uses the per-user directory.
   */
  static async start(
    options: StartLabOptions,
    openReadOnly: (path: string) => void,
    { data } = { data: getChosenDataDirectory(options.data) },
  ): Promise<LabHost | undefined> {
    try {
      return new LabHost(
        await monitorStartup(data ?? getDefaultDataDirectory(options.profile), (onRecovering) =>
          startUserLab({ ...options, data, onRecovering }),
        ),
      );
    } catch (error) {
      const readOnlyPath = await showStartFailure(error, { ...options, data });
      if (readOnlyPath !== undefined) {
        openReadOnly(readOnlyPath);
        return LabHost.start(options, openReadOnly, { data: undefined });
      }
      exitWithoutFallback(1);
      return undefined;
    }
  }

  private constructor(running: RunningLab) {
    this.#running = running;
    const { truncations, cluster } = running.lab;
    for (const { data, nodeId } of truncations)
      process.stderr.write(`fencepost: warning: ${formatTruncation(data, cluster.logs.path, nodeId)}\n`);
    app.on('before-quit', (event) => {
      if (this.#isStopped) return;
      event.preventDefault();
      void this.#quit();
    });
  }

  /** True from a request to quit, unless the user cancels it. */
  get isQuitting(): boolean {
    return this.#isQuitting;
  }

  get lab(): RunningLab['lab'] {
    return this.#running.lab;
  }

  /** Connects a loaded page to the lab through a MessagePort, and again after every reload. Resolves at the page's first call. */
  connect(contents: WebContents): Promise<void> {
    return new Promise((resolve) => {
      let disconnect: () => void = () => undefined;
      const sendPort = (): void => {
        disconnect();
        const { port1, port2 } = new MessageChannelMain();
        port1.once('message', () => resolve());
        disconnect = this.#running.serveWindow(createPortTransport(port1));
        contents.postMessage('fencepost:port', null, [port2]);
      };
      sendPort();
      contents.on('dom-ready', sendPort);
      contents.once('destroyed', () => disconnect());
    });
  }

  /** Keeps the window open while it stores an edit or the user decides about unsaved results, because closing it quits the application. */
  guardClosing(window: BrowserWindow): void {
    this.#pageEdits.follow(window.webContents);
    window.on('close', (event) => {
      if (this.#isStopped || (this.#listUnsaved().length === 0 && !this.#pageEdits.isPending)) return;
      event.preventDefault();
      app.quit();
    });
  }

  #listUnsaved(): readonly UnsavedWork[] {
    const unsaved: UnsavedWork[] = [];
    if (this.lab.searches?.hasOwnUnsavedResults) unsaved.push('unsavedSearch');
    if (this.lab.savedRuns?.listLostTopics().length) unsaved.push('unsavedCopy');
    if (this.#pageEdits.isRejected) unsaved.push('unsavedEdit');
    return unsaved;
  }

  async #quit(): Promise<void> {
    if (this.#isQuitting) return;
    this.#isQuitting = true;
    if (this.#pageEdits.isPending) await this.#pageEdits.wait();
    for (const work of this.#listUnsaved()) {
      if (await confirmDiscarding(work)) continue;
      this.#isQuitting = false;
      return;
    }
    announceQuit();
    const stopping = terminationSignal.aborted
      ? this.#running.terminate((line) => process.stderr.write(`fencepost: ${line}\n`))
      : this.#running.stop().then(() => {
          const { lostRun, lostRunDetail } = getCurrentLabels();
          return this.#running.isRunSaved ? undefined : showNotice(lostRun, lostRunDetail);
        });
    await stopping.finally(() => {
      this.#isStopped = true;
      app.quit();
    });
  }
}

async function confirmDiscarding(work: UnsavedWork): Promise<boolean> {
  if (terminationSignal.aborted) return true;
  const labels = getCurrentLabels();
  const { response } = await showMessageBox({
    type: 'warning',
    message: labels[work],
    detail: labels[`${work}Detail`],
    buttons: [labels.cancel, labels.discardAndQuit],
    cancelId: 0,
    signal: terminationSignal,
  });
  return response !== 0 || terminationSignal.aborted;
}

/** Creates the lab's transport over a window's MessagePort. */
function createPortTransport(port: MessagePortMain): LabTransport {
  return {
    send: (message) => port.postMessage(message),
    onMessage: (listener) => {
      port.on('message', (event) => listener(event.data));
      port.start();
    },
    onClose: (listener) => {
      port.once('close', listener);
    },
    close: () => port.close(),
  };
}
