import { type BrowserWindow, ipcMain } from 'electron';
import { isFromPage } from './window.ts';

/**
 * Keeps `window` in full screen while its page presents, and then restores its earlier state. The page cannot use the Fullscreen API,
 * because Electron then consumes Esc, and does not report that the user left full screen through the menu.
 */
export function followPresenting(window: BrowserWindow): void {
  let isPresenting = false;
  let wasFullScreen = false;
  /** On macOS, the event of an exit follows an animation, by which time the next presentation may have begun. */
  let pendingExits = 0;

  function setPresenting(value: boolean): void {
    if (value === isPresenting || window.isDestroyed()) return;
    isPresenting = value;
    if (value) wasFullScreen = pendingExits === 0 && window.isFullScreen();
    if (wasFullScreen) return;
    if (!value) pendingExits++;
    window.setFullScreen(value);
  }

  ipcMain.on('fencepost:presenting', (event, value: unknown) => {
    if (isFromPage(event, window)) setPresenting(value === true);
  });
  window.webContents.on('render-process-gone', () => setPresenting(false));
  window.on('leave-full-screen', () => {
    if (pendingExits > 0) {
      pendingExits--;
    } else if (isPresenting) {
      isPresenting = false;
      window.webContents.send('fencepost:leaveFullScreen');
    }
  });
}
