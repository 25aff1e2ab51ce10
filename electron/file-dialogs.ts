/** Native open and save dialogs. They only return paths; the lab reads and writes the files. */
import path from 'node:path';
import { app, type BrowserWindow, dialog, type FileFilter, ipcMain } from 'electron';
import type { DesktopLabels } from './labels.ts';
import { isFromPage } from './window.ts';

/** Shows the open dialog and returns the chosen path, or null if the user cancels. */
export async function choosePath(
  window: BrowserWindow,
  labels: DesktopLabels,
  kind: 'file' | 'directory',
): Promise<string | null> {
  const { canceled, filePaths } = await dialog.showOpenDialog(
    window,
    kind === 'directory'
      ? { title: labels.openDirectoryTitle, properties: ['openDirectory'] }
      : { title: labels.openFileTitle, properties: ['openFile', 'showHiddenFiles'] },
  );
  return canceled ? null : (filePaths[0] ?? null);
}

/** Shows the save dialog and returns the chosen path, or null if the user cancels. */
async function chooseSavePath(
  window: BrowserWindow,
  labels: DesktopLabels,
  name: string,
): Promise<string | null> {
  // The renderer is untrusted, so drop any directory from the suggested name.
  const fileName = path.basename(name);
  const { canceled, filePath } = await dialog.showSaveDialog(window, {
    title: labels.saveTitle,
    defaultPath: path.join(app.getPath('documents'), fileName),
    filters: getFileFilters(labels, path.extname(fileName).slice(1)),
    properties: ['createDirectory', 'showOverwriteConfirmation'],
  });
  return canceled || filePath === undefined || filePath === '' ? null : filePath;
}

/** Returns the save dialog's file type filter for an extension. */
function getFileFilters(
  { snapshot, log, archive, csv, json }: DesktopLabels,
  extension: string,
): FileFilter[] {
  const names = new Map(Object.entries({ fence: snapshot, log, zip: archive, csv, json }));
  const name = names.get(extension);
  return name === undefined ? [] : [{ name, extensions: [extension] }];
}

/** Registers the IPC handlers for file dialogs. They accept requests only from the application's page in `window`. */
export function registerDialogHandlers(window: BrowserWindow, labels: () => DesktopLabels): void {
  ipcMain.handle('fencepost:choosePath', (event, kind: unknown) => {
    if (!isFromPage(event, window) || (kind !== 'file' && kind !== 'directory')) return null;
    return choosePath(window, labels(), kind);
  });
  ipcMain.handle('fencepost:chooseTarget', (event, name: unknown) => {
    if (!isFromPage(event, window) || typeof name !== 'string') return null;
    return chooseSavePath(window, labels(), name);
  });
}
