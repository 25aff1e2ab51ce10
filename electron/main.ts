/** Entry point of the desktop application. The main process runs the lab and its broker, and opens one window. */
import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import { app, type BrowserWindow, Menu } from 'electron';
import { EXIT_USAGE, findTerminalResponse, parseCommandLine } from './command-line.ts';
import { findDesktopStateCorruption } from './desktop-state.ts';
import { reportUncaughtErrors, saveDiagnostics, serveDiagnostics, showNotice } from './error-dialogs.ts';
import { choosePath, registerDialogHandlers } from './file-dialogs.ts';
import { followPresenting } from './full-screen.ts';
import type { LabHost } from './lab-host.ts';
import { followPageLanguage, getCurrentLabels } from './language.ts';
import { buildApplicationMenu, buildContextMenu, type MenuActions } from './menu.ts';
import { keepChromiumOffline } from './offline.ts';
import { offerPageRecovery } from './page-recovery.ts';
import { PageStart } from './page-start.ts';
import { registerSecretHandlers } from './secrets.ts';
import { acquireInstanceLock, serveLaunches } from './single-instance.ts';
import {
  abandonStart,
  exitWithoutFallback,
  HAS_LAUNCHER,
  reportStarted,
  showStartFailure,
} from './startup.ts';
import { quitOnTermination } from './termination.ts';
import { createWindow, OpenRequests, registerScheme, secureSession, showWindow } from './window.ts';

/** The longest time that the lab's start waits for the page's script to be served. */
const PAGE_HEAD_START_MAX_MS = 1_000;

const appPath = app.isPackaged ? undefined : app.getAppPath();
const commandLine = parseCommandLine(process.argv.slice(1), appPath);
const openRequests = new OpenRequests(commandLine.paths);
/** Undefined until the window is shown. */
let mainWindow: BrowserWindow | undefined;
/** Undefined until the lab has started. */
let recentPaths: LabHost['lab']['recentPaths'] | undefined;

/** Installs the menus and keeps their language up to date. Returns a function that rebuilds the menu bar. */
function installMenu(window: BrowserWindow): () => void {
  const actions: MenuActions = {
    open: (path) => openRequests.open([path]),
    choose: (kind) => void choosePath(window, kind).then((path) => path !== null && actions.open(path)),
    clearRecent: () => recentPaths?.clear(),
    showDialog: (name) => window.webContents.send(`fencepost:menu:${name}`),
    saveDiagnostics: () => void saveDiagnostics(null),
  };
  const showMenu = (): void =>
    Menu.setApplicationMenu(buildApplicationMenu(getCurrentLabels(), recentPaths?.list() ?? [], actions));
  showMenu();
  followPageLanguage(window, showMenu);
  window.webContents.on('context-menu', (_event, target) =>
    buildContextMenu(getCurrentLabels(), target)?.popup({ window }),
  );
  return showMenu;
}

function reportCorruptState(): void {
  const corruption = findDesktopStateCorruption();
  if (corruption === null) return;
  const labels = getCurrentLabels();
  void showNotice(labels.stateCorrupt, labels.stateCorruptDetail(corruption.backup ?? corruption.path));
}

async function start(): Promise<void> {
  registerScheme();
  keepChromiumOffline();
  if (!(await acquireInstanceLock(commandLine.paths))) return exitSecondInstance();
  await app.whenReady();
  if (commandLine.usageError !== undefined) {
    // The terminal already shows the error, and Ctrl-C could not close the dialog.
    if (!HAS_LAUNCHER)
      await showStartFailure(new Error(getCurrentLabels().usageError(commandLine.usageError)));
    exitWithoutFallback(EXIT_USAGE);
    return;
  }
  secureSession((url) => page.reportMissingScript(url));
  const window = createWindow();
  quitOnTermination(window);
  const refreshMenu = installMenu(window);
  registerDialogHandlers(window);
  registerSecretHandlers(window);
  followPresenting(window);
  openRequests.serve(window);
  const page = new PageStart(window);

  // Loading the lab blocks this process, which also serves the page. Do it while the renderer process runs its script.
  await Promise.race([page.delivered, delay(PAGE_HEAD_START_MAX_MS)]);
  const { LabHost } = await import('./lab-host.ts');
  const host = await LabHost.start(commandLine.options, (path) => openRequests.open([path]));
  if (host === undefined) return;
  recentPaths = host.lab.recentPaths;
  recentPaths.onChange = refreshMenu;
  refreshMenu();
  serveDiagnostics(window, (error) => host.lab.remote.selected.createDiagnostics(error));

  host.guardClosing(window);
  try {
    await page.finish(() => {
      showWindow(window);
      mainWindow = window;
      return host.connect(window.webContents);
    });
  } catch (error) {
    // Loading also fails if the user closes the window or quits.
    if (window.isDestroyed() || host.isQuitting) return;
    throw error;
  }
  reportStarted();
  offerPageRecovery(window.webContents, () => host.isQuitting);
  reportCorruptState();
}

/** Focuses the existing window and opens the paths of another launch. */
function handleLaunch(paths: readonly string[]): void {
  if (mainWindow?.isMinimized() === true) mainWindow.restore();
  mainWindow?.show();
  mainWindow?.focus();
  openRequests.open(paths);
}

/**
 * Exits without the single-instance lock, normally after the first instance has received the paths. The status is 2 for a lab option,
 * invalid arguments or a missing path. Unknown switches do not affect the status, because they may be Chromium's.
 */
function exitSecondInstance(): void {
  const { flags, paths, usageError } = commandLine;
  const missing = paths.filter((path) => !existsSync(path));
  for (const path of missing)
    process.stderr.write(`fencepost: cannot find a file or directory named "${path}".\n`);
  const outcome = flags.length > 0 ? `ignores ${flags.join(', ')}` : 'uses its open window';
  const remedy = `${flags.length > 0 ? 'Quit it first to change its options. ' : ''}If it has no window, check the free disk space and the permissions of both folders.`;
  process.stderr.write(
    `Fencepost is already running and ${outcome}, or else it cannot write to its profile folder (${app.getPath('userData')}) or the temporary folder (${tmpdir()}). ${remedy}\n`,
  );
  if (flags.length > 0 || missing.length > 0 || usageError !== undefined) exitWithoutFallback(EXIT_USAGE);
  else app.quit();
}

function runApplication(): void {
  if (commandLine.usageError !== undefined) process.stderr.write(`fencepost: ${commandLine.usageError}\n`);
  serveLaunches(appPath, handleLaunch);
  app.on('window-all-closed', () => app.quit());
  reportUncaughtErrors();
  start().catch(abandonStart);
}

// Standard error can close first, together with the launcher or the terminal.
process.stderr.on('error', () => undefined);
const response = findTerminalResponse(process.argv.slice(1), appPath);
if (response === undefined) runApplication();
else {
  (response.status === 0 ? process.stdout : process.stderr).write(`${response.text}\n`);
  reportStarted();
  // Exit at once, because Chromium crashes next if there is no display.
  app.exit(response.status);
}
