import { app, type BrowserWindow, type Event, powerMonitor } from 'electron';
import { waitForTermination } from '#core/host/termination.ts';

const controller = new AbortController();

/** Aborted when the terminal, the launcher or the OS ends the application. The user may then be unable to answer a dialog. */
export const terminationSignal = controller.signal;

/**
 * Quits in the normal way, which saves the run, when the application is ended from outside. Call it once Electron is ready, to replace
 * its own signal handlers, which let a second signal kill the process.
 */
export function quitOnTermination(window: BrowserWindow): void {
  const quit = (event?: Event): void => {
    event?.preventDefault();
    controller.abort();
    app.quit();
  };
  void waitForTermination().then(() => quit());
  // Electron emits no before-quit when the system shuts down. The first event is for Windows, the second for Linux and macOS.
  window.on('query-session-end', quit);
  powerMonitor.on('shutdown', quit);
}
