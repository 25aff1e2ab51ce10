/** Entry point of the desktop application. The main process runs the lab and its broker, and opens one window. */
import { app, type BrowserWindow, ipcMain, Menu } from 'electron';
import { parseCommandLine } from './command-line.ts';
import { choosePath, registerDialogHandlers } from './file-dialogs.ts';
import { LabHost } from './lab-host.ts';
import { type DesktopLabels, getLabels } from './labels.ts';
import { buildApplicationMenu } from './menu.ts';
import { registerSecretHandlers } from './secrets.ts';
import { exitAfterDialog, reportStarted, showStartFailure, waitForPageLoad } from './startup.ts';
import { isFromPage, loadPage, OpenRequests, openWindow, registerScheme, secureSession } from './window.ts';

const EXIT_USAGE = 2;

const commandLine = parseCommandLine(process.argv.slice(1), app.isPackaged ? undefined : app.getAppPath());
const requests = new OpenRequests(commandLine.paths);
let mainWindow: BrowserWindow | undefined;

async function openByDialog(
  window: BrowserWindow,
  labels: DesktopLabels,
  kind: 'file' | 'directory',
): Promise<void> {
  const path = await choosePath(window, labels, kind);
  if (path !== null) requests.open([path]);
}

/** Installs the menu and keeps it in the renderer's language. Returns a getter for the current labels. */
function installLocalizedMenu(window: BrowserWindow): () => DesktopLabels {
  let labels = getLabels(app.getLocale());
  const showMenu = (): void => {
    const open = (kind: 'file' | 'directory'): void => void openByDialog(window, labels, kind);
    Menu.setApplicationMenu(buildApplicationMenu(labels, open));
  };
  showMenu();
  ipcMain.on('fencepost:language', (event, language: unknown) => {
    if (!isFromPage(event, window) || (language !== 'en' && language !== 'ko')) return;
    if (getLabels(language) === labels) return;
    labels = getLabels(language);
    showMenu();
  });
  return () => labels;
}

async function start(): Promise<void> {
  await app.whenReady();
  if (commandLine.invalidOption !== undefined) {
    const labels = getLabels(app.getLocale());
    showStartFailure(new Error(labels.invalidOption[commandLine.invalidOption]));
    exitAfterDialog(EXIT_USAGE);
    return;
  }
  const host = await LabHost.start(commandLine);
  if (host === undefined) return;
  secureSession();
  mainWindow = openWindow();
  registerDialogHandlers(mainWindow, installLocalizedMenu(mainWindow));
  registerSecretHandlers(mainWindow);
  requests.serve(mainWindow);
  host.connect(mainWindow.webContents);
  await waitForPageLoad(loadPage(mainWindow));
  reportStarted();
}

/** Focuses the existing window and opens the paths passed to a second instance. */
function handleSecondInstance(paths: readonly string[]): void {
  if (mainWindow?.isMinimized() === true) mainWindow.restore();
  mainWindow?.show();
  mainWindow?.focus();
  requests.open(paths);
}

/** Extracts the paths from a second instance's `additionalData`. */
function extractPaths(additionalData: unknown): readonly string[] {
  const { paths } = (additionalData ?? {}) as { readonly paths?: unknown };
  return Array.isArray(paths) ? paths.filter((path) => typeof path === 'string') : [];
}

// Each instance parses its own arguments, because Chromium reorders the argv that it forwards to the first instance.
if (app.requestSingleInstanceLock({ paths: commandLine.paths })) {
  registerScheme();
  app.on('second-instance', (_event, _argv, _directory, additionalData) =>
    handleSecondInstance(extractPaths(additionalData)),
  );
  // On macOS, fires for files dropped on the application's icon or opened with it.
  app.on('open-file', (event, path) => {
    event.preventDefault();
    requests.open([path]);
  });
  app.on('window-all-closed', () => app.quit());
  start().catch((error: unknown) => {
    showStartFailure(error);
    // `quit` lets the lab shut down cleanly; the status makes `npm start` fall back to the browser.
    app.once('will-quit', () => app.exit(1));
    app.quit();
  });
} else {
  if (commandLine.data !== undefined || commandLine.port !== undefined) {
    process.stderr.write(
      'Fencepost is already running, so --data and --port are ignored. Quit it first to change them.\n',
    );
  }
  app.quit();
}
