import { app, type ContextMenuParams, Menu, type MenuItemConstructorOptions } from 'electron';
import type { DesktopLabels } from './labels.ts';

type MenuItems = MenuItemConstructorOptions[];

/** The commands behind the menu items that have no standard role. */
export interface MenuActions {
  readonly choose: (kind: 'file' | 'directory') => void;
  readonly open: (path: string) => void;
  readonly clearRecent: () => void;
  /** Opens a dialog of the page. */
  readonly showDialog: (name: 'about' | 'export' | 'shortcuts') => void;
  readonly saveDiagnostics: () => void;
}

/** Builds the standard desktop menu. Lab commands are in the window instead. */
export function buildApplicationMenu(
  labels: DesktopLabels,
  recentPaths: readonly string[],
  actions: MenuActions,
): Menu {
  const isMac = process.platform === 'darwin';
  const file: MenuItems = [
    {
      id: 'open-file',
      label: labels.openFile,
      accelerator: 'CmdOrCtrl+O',
      click: () => actions.choose('file'),
    },
    {
      id: 'open-directory',
      label: labels.openDirectory,
      accelerator: 'CmdOrCtrl+Shift+O',
      click: () => actions.choose('directory'),
    },
    { id: 'open-recent', label: labels.openRecent, submenu: buildRecentItems(labels, recentPaths, actions) },
    { type: 'separator' },
    { id: 'export', label: labels.export, click: () => actions.showDialog('export') },
    { type: 'separator' },
    isMac ? { role: 'close', label: labels.close } : { role: 'quit', label: labels.quit },
  ];
  const about = { id: 'about', label: labels.about, click: () => actions.showDialog('about') };
  const shortcuts = {
    id: 'shortcuts',
    label: labels.shortcuts,
    click: () => actions.showDialog('shortcuts'),
  };
  const diagnostics = {
    id: 'save-diagnostics',
    label: labels.saveDiagnostics,
    click: actions.saveDiagnostics,
  };
  return Menu.buildFromTemplate([
    ...(isMac ? [{ label: app.name, submenu: [about, ...buildMacItems(labels)] }] : []),
    { label: labels.file, submenu: file },
    { label: labels.edit, submenu: buildEditItems(labels) },
    { label: labels.view, submenu: buildViewItems(labels) },
    { role: 'window', label: labels.window, submenu: buildWindowItems(labels) },
    { role: 'help', label: labels.help, submenu: [shortcuts, diagnostics, ...(isMac ? [] : [about])] },
  ]);
}

/** Builds the menu for a right click in a text field or on selected text. Returns undefined elsewhere. */
export function buildContextMenu(
  labels: DesktopLabels,
  { isEditable, selectionText, editFlags }: ContextMenuParams,
): Menu | undefined {
  const copy = { role: 'copy', label: labels.copy, enabled: editFlags.canCopy } as const;
  if (!isEditable) return selectionText === '' ? undefined : Menu.buildFromTemplate([copy]);
  return Menu.buildFromTemplate([
    { role: 'cut', label: labels.cut, enabled: editFlags.canCut },
    copy,
    { role: 'paste', label: labels.paste, enabled: editFlags.canPaste },
    { role: 'selectAll', label: labels.selectAll, enabled: editFlags.canSelectAll },
  ]);
}

function buildRecentItems(labels: DesktopLabels, paths: readonly string[], actions: MenuActions): MenuItems {
  return [
    // Escape ampersands, because a single `&` in a menu label marks a keyboard mnemonic.
    ...paths.map((path, i) => ({
      id: `recent-${i}`,
      label: path.replaceAll('&', '&&'),
      click: () => actions.open(path),
    })),
    { type: 'separator' },
    { id: 'clear-recent', label: labels.clearRecent, enabled: paths.length > 0, click: actions.clearRecent },
  ];
}

/** Returns the standard items of the macOS application menu. */
function buildMacItems(labels: DesktopLabels): MenuItems {
  return [
    { type: 'separator' },
    { role: 'services', label: labels.services },
    { type: 'separator' },
    { role: 'hide', label: labels.hide },
    { role: 'hideOthers', label: labels.hideOthers },
    { role: 'unhide', label: labels.unhide },
    { type: 'separator' },
    { role: 'quit', label: labels.quit },
  ];
}

function buildEditItems(labels: DesktopLabels): MenuItems {
  return [
    { role: 'undo', label: labels.undo },
    { role: 'redo', label: labels.redo },
    { type: 'separator' },
    { role: 'cut', label: labels.cut },
    { role: 'copy', label: labels.copy },
    { role: 'paste', label: labels.paste },
    { role: 'delete', label: labels.delete },
    { type: 'separator' },
    { role: 'selectAll', label: labels.selectAll },
  ];
}

function buildViewItems(labels: DesktopLabels): MenuItems {
  const developerItems: MenuItems = [
    { type: 'separator' },
    { role: 'reload', label: labels.reload },
    { role: 'toggleDevTools', label: labels.developerTools },
  ];
  return [
    { role: 'resetZoom', label: labels.resetZoom },
    { role: 'zoomIn', label: labels.zoomIn },
    { role: 'zoomOut', label: labels.zoomOut },
    { type: 'separator' },
    { role: 'togglefullscreen', label: labels.fullScreen },
    ...(app.isPackaged ? [] : developerItems),
  ];
}

function buildWindowItems(labels: DesktopLabels): MenuItems {
  return [
    { role: 'minimize', label: labels.minimize },
    { role: 'close', label: labels.close },
  ];
}
