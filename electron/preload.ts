/**
 * Passes the lab's MessagePort to the page and exposes the desktop-only features: paths of dropped files, native
 * dialogs, the keychain, menu commands, diagnostics, full screen, the menu language and the edits that quitting would lose.
 * No Electron API is exposed directly.
 */
import { contextBridge, ipcRenderer, webUtils } from 'electron';

ipcRenderer.on('fencepost:port', (event) => {
  window.postMessage('fencepost:port', window.location.origin, event.ports);
});

contextBridge.exposeInMainWorld('fencepost', {
  pathOf: (file: File): string => webUtils.getPathForFile(file),
  choosePath: (kind: string): Promise<unknown> => ipcRenderer.invoke('fencepost:choosePath', kind),
  chooseTarget: (name: string): Promise<unknown> => ipcRenderer.invoke('fencepost:chooseTarget', name),
  showInFolder: (path: string): void => ipcRenderer.send('fencepost:showInFolder', path),
  saveText: (name: string, kind: string, text: string): Promise<unknown> =>
    ipcRenderer.invoke('fencepost:saveText', name, kind, text),
  encrypt: (text: string): Promise<unknown> => ipcRenderer.invoke('fencepost:encrypt', text),
  decrypt: (base64: string): Promise<unknown> => ipcRenderer.invoke('fencepost:decrypt', base64),
  onOpen: (listener: (path: string) => void): void => {
    const drainPaths = async (): Promise<void> => {
      for (const path of await ipcRenderer.invoke('fencepost:takePaths')) listener(path);
    };
    ipcRenderer.on('fencepost:open', () => void drainPaths());
    void drainPaths();
  },
  onMenu: (item: string, listener: () => void): void =>
    void ipcRenderer.on(`fencepost:menu:${item}`, () => listener()),
  saveDiagnostics: (error: string | null): Promise<unknown> =>
    ipcRenderer.invoke('fencepost:saveDiagnostics', error),
  setPresenting: (isPresenting: boolean): void => ipcRenderer.send('fencepost:presenting', isPresenting),
  onLeaveFullScreen: (listener: () => void): void =>
    void ipcRenderer.on('fencepost:leaveFullScreen', () => listener()),
  setEditPending: (isPending: boolean): void => ipcRenderer.send('fencepost:editPending', isPending),
  setEditRejected: (isRejected: boolean): void => ipcRenderer.send('fencepost:editRejected', isRejected),
  setLanguage: (language: string): void => ipcRenderer.send('fencepost:language', language),
});
