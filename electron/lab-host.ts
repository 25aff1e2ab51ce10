/** Runs the lab in Electron's main process and stops it before the application quits. */
import { app, MessageChannelMain, type WebContents } from 'electron';
import { serveWindow } from '#core/host/serve-window.ts';
import type { RunningLab } from '#core/host/start-lab.ts';
import { getChosenDataDirectory, getDefaultDataDirectory, startUserLab } from '#core/host/user-lab.ts';
import type { CommandLine } from './command-line.ts';
import { showStartFailure } from './failure.ts';
import { exitAfterDialog } from './launcher.ts';
import { createPortTransport } from './port-transport.ts';
import { StartupMonitor } from './startup-timeout.ts';

export class LabHost {
  readonly #running: RunningLab;
  #isStopped = false;

  /** Starts the lab. On failure, shows the reason, exits the application and returns undefined. */
  static async start({ data: dataOption, port }: CommandLine): Promise<LabHost | undefined> {
    const data = getChosenDataDirectory(dataOption);
    try {
      const monitor = new StartupMonitor(data ?? getDefaultDataDirectory());
      const lab = startUserLab({ data, port, onRecovering: (recovering) => monitor.setProgress(recovering) });
      return new LabHost(await monitor.waitFor(lab));
    } catch (error) {
      showStartFailure(error, { data, port });
      exitAfterDialog(1);
      return undefined;
    }
  }

  private constructor(running: RunningLab) {
    this.#running = running;
    app.on('before-quit', (event) => {
      if (this.#isStopped) return;
      event.preventDefault();
      void running.stop().finally(() => {
        this.#isStopped = true;
        app.quit();
      });
    });
  }

  /** Connects a page to the lab through a new MessagePort on every load. */
  connect(contents: WebContents): void {
    let disconnect: () => void = () => undefined;
    contents.on('did-finish-load', () => {
      disconnect();
      const { port1, port2 } = new MessageChannelMain();
      disconnect = serveWindow(this.#running, createPortTransport(port1));
      contents.postMessage('fencepost:port', null, [port2]);
    });
    contents.once('destroyed', () => disconnect());
  }
}
