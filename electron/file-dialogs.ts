/** Native open and save dialogs, each of which starts in the folder that it last used. */
import { stat } from 'node:fs/promises';
import path from 'node:path';
import {
  app,
  type BrowserWindow,
  dialog,
  type FileFilter,
  ipcMain,
  type SaveDialogOptions,
  shell,
} from 'electron';
import { saveText } from '#core/host/save-text.ts';
import { readDesktopState, writeDesktopState } from './desktop-state.ts';
import type { DesktopLabels } from './labels.ts';
import { getCurrentLabels } from './language.ts';
import { isFromPage } from './window.ts';

type FolderKey = 'openFolder' | 'saveFolder';

/** Shows the open dialog and returns the chosen path, or null if the user cancels. */
export async function choosePath(
  window: BrowserWindow,
  kind: 'file' | 'directory' | 'workingFolder',
): Promise<string | null> {
  const labels = getCurrentLabels();
  const { canceled, filePaths } = await dialog.showOpenDialog(window, {
    defaultPath: await findStartFolder('openFolder'),
    ...(kind !== 'file'
      ? {
          title: kind === 'directory' ? labels.openDirectoryTitle : labels.workingFolderTitle,
          properties: ['openDirectory'],
        }
      : { title: labels.openFileTitle, properties: ['openFile', 'showHiddenFiles'] }),
  });
  return acceptChoice('openFolder', canceled ? undefined : filePaths[0]);
}

/** Shows the save dialog and returns the chosen path, or null if the user cancels. */
export async function chooseSavePath(
  window: BrowserWindow | undefined,
  name: string,
): Promise<string | null> {
  const labels = getCurrentLabels();
  // The renderer is untrusted, so drop any directory from the suggested name.
  const fileName = path.basename(name);
  const options: SaveDialogOptions = {
    title: labels.saveTitle,
    defaultPath: path.join(await findStartFolder('saveFolder'), fileName),
    filters: getFileFilters(labels, path.extname(fileName).slice(1)),
    properties: ['createDirectory', 'showOverwriteConfirmation'],
  };
  const { canceled, filePath } = await (window
    ? dialog.showSaveDialog(window, options)
    : dialog.showSaveDialog(options));
  return acceptChoice('saveFolder', canceled ? undefined : filePath);
}

/** Returns the remembered folder if it still exists, and otherwise Documents or the home folder. */
async function findStartFolder(key: FolderKey): Promise<string> {
  const folder = readDesktopState(key);
  const exists = folder !== undefined && (await stat(folder).catch(() => undefined))?.isDirectory();
  if (exists) return folder;
  try {
    return app.getPath('documents');
  } catch {
    // On Windows, Documents can be missing, or redirected to a drive that is offline.
    return app.getPath('home');
  }
}

/** Remembers the folder of a chosen path and returns the path, or null if there is none. */
function acceptChoice(key: FolderKey, chosen: string | undefined): string | null {
  if (!chosen) return null;
  writeDesktopState(key, path.dirname(chosen));
  return chosen;
}

/** Returns the save dialog's file type filter for an extension. */
function getFileFilters(
  { snapshot, page, log, archive, csv, json }: DesktopLabels,
  extension: string,
): FileFilter[] {
  const names = new Map(
    Object.entries({ fence: snapshot, html: page, log, zip: archive, csv, json, svg: 'SVG' }),
  );
  const name = names.get(extension);
  return name === undefined ? [] : [{ name, extensions: [extension] }];
}

/** Registers the IPC handlers for file dialogs. They accept requests only from the application's page in `window`. */
export function registerDialogHandlers(window: BrowserWindow): void {
  ipcMain.handle('fencepost:choosePath', (event, kind: unknown) => {
    if (!isFromPage(event, window) || (kind !== 'file' && kind !== 'directory' && kind !== 'workingFolder'))
      return null;
    return choosePath(window, kind);
  });
  // The page is untrusted, so it can reveal only a file that the user chose.
  const targets = new Set<string | null>();
  ipcMain.on('fencepost:showInFolder', (event, target: unknown) => {
    if (isFromPage(event, window) && typeof target === 'string' && targets.has(target))
      shell.showItemInFolder(target);
  });
  ipcMain.handle('fencepost:chooseTarget', async (event, name: unknown) => {
    if (!isFromPage(event, window) || typeof name !== 'string') return null;
    const target = await chooseSavePath(window, name);
    targets.add(target);
    return target;
  });
  ipcMain.handle('fencepost:saveText', async (event, name: unknown, kind: unknown, text: unknown) => {
    if (!isFromPage(event, window) || typeof name !== 'string' || typeof text !== 'string') return;
    if (kind !== 'svg' && kind !== 'html' && kind !== 'csv') return;
    const chosen = await chooseSavePath(window, `${name}.${kind}`);
    if (chosen !== null) await saveText(chosen, kind, text);
  });
}
