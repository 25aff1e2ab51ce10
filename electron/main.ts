/** Fencepost as a desktop application: the main process hosts the broker, its coordinators and the lab; one window shows them. */
import { app, type BrowserWindow, ipcMain, Menu } from 'electron';
import { parseCommandLine } from './command-line.ts';
import { showStartFailure } from './failure.ts';
import { choosePath, serveDialogs } from './file-dialogs.ts';
import { LabHost } from './lab-host.ts';
import { exitAfterDialog, reportStarted } from './launcher.ts';
import { applicationMenu } from './menu.ts';
import { OpenRequests } from './open-requests.ts';
import { pageInTime } from './patience.ts';
import { languageOf, type Words, wordsOf } from './text.ts';
import { isFromPage, loadPage, openWindow, registerScheme, secureSession } from './window.ts';

const EXIT_USAGE = 2;

const commandLine = parseCommandLine(process.argv.slice(1), app.isPackaged ? undefined : app.getAppPath());
const requests = new OpenRequests(commandLine.paths);
let shown: BrowserWindow | undefined;

async function openByDialog(window: BrowserWindow, words: Words, kind: 'file' | 'directory'): Promise<void> {
  const path = await choosePath(window, words, kind);
  if (path !== null) requests.open([path]);
}

/** Menu and dialogs speak the language of the window, from the moment it says which. */
function speak(window: BrowserWindow): () => Words {
  let spoken = languageOf(app.getLocale());
  let words = wordsOf(spoken);
  const showMenu = (): void => {
    const open = (kind: 'file' | 'directory'): void => void openByDialog(window, words, kind);
    Menu.setApplicationMenu(applicationMenu(words, { open }));
  };
  showMenu();
  ipcMain.on('fencepost:language', (event, language: unknown) => {
    if (!isFromPage(event, window) || (language !== 'en' && language !== 'ko')) return;
    if (language === spoken) return;
    spoken = language;
    words = wordsOf(language);
    showMenu();
  });
  return () => words;
}

async function start(): Promise<void> {
  await app.whenReady();
  if (commandLine.invalidOption !== undefined) {
    const words = wordsOf(languageOf(app.getLocale()));
    showStartFailure(new Error(words.invalidOption[commandLine.invalidOption]));
    exitAfterDialog(EXIT_USAGE);
    return;
  }
  const host = await LabHost.start(commandLine);
  if (host === undefined) return;
  secureSession();
  shown = openWindow();
  serveDialogs(shown, speak(shown));
  requests.serve(shown);
  host.connect(shown.webContents);
  await pageInTime(loadPage(shown));
  reportStarted();
}

/** A second start shows the window of the first, with what it asks to open. */
function showAgain(paths: readonly string[]): void {
  if (shown?.isMinimized() === true) shown.restore();
  shown?.show();
  shown?.focus();
  requests.open(paths);
}

/** What another start of ours handed over. */
function pathsOf(handed: unknown): readonly string[] {
  const { paths } = (handed ?? {}) as { readonly paths?: unknown };
  return Array.isArray(paths) ? paths.filter((path) => typeof path === 'string') : [];
}

// Each start reads its own command line: what the first one is told of another's is reordered by Chromium.
if (app.requestSingleInstanceLock({ paths: commandLine.paths })) {
  registerScheme();
  app.on('second-instance', (_event, _argv, _directory, handed) => showAgain(pathsOf(handed)));
  // What is dropped on the application's icon, or opened with it, on macOS.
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
