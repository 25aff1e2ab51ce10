/**
 * The application window, configured according to Electron's security checklist. The page is served from a custom
 * scheme and sandboxed without Node. Navigation, new windows, network access and all permissions except
 * `PERMISSIONS` are denied.
 */

import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  app,
  BrowserWindow,
  type IpcMainEvent,
  type IpcMainInvokeEvent,
  ipcMain,
  nativeImage,
  protocol,
  type Session,
  screen,
  session,
} from 'electron';
import { getRendererDirectory } from '#core/host/entries.ts';
import { getAssetHeaders } from '#core/host/static-files.ts';
import { readDesktopState, writeDesktopState } from './desktop-state.ts';
import { fitWindowBounds } from './window-bounds.ts';

/** The preload script, next to this bundle. A sandboxed renderer requires a single CommonJS file. */
const PRELOAD_PATH = join(dirname(fileURLToPath(import.meta.url)), 'preload.cjs');
const SCHEME = 'fencepost';
const ORIGIN = `${SCHEME}://window`;
/** The address of the application's page. */
export const PAGE_URL = `${ORIGIN}/index.html?host=electron`;
const BACKGROUND_COLOR = '#14181d';
/** The copy buttons need the first permission, and the presenter view the second. */
const PERMISSIONS = new Set(['clipboard-sanitized-write', 'screen-wake-lock']);

/** Returns whether an IPC message came from the top-level frame of the application's page in `window`. */
export function isFromPage(
  { sender, senderFrame }: IpcMainEvent | IpcMainInvokeEvent,
  window: BrowserWindow,
): boolean {
  const isAppOrigin = senderFrame?.url.startsWith(`${ORIGIN}/`) ?? false;
  return isAppOrigin && senderFrame?.parent === null && sender === window.webContents;
}

/**
 * Registers the scheme as standard and secure, so that the page has an origin and a CSP. Call before the application is
 * ready.
 */
export function registerScheme(): void {
  protocol.registerSchemesAsPrivileged([
    { scheme: SCHEME, privileges: { standard: true, secure: true, supportFetchAPI: false } },
  ]);
}

/**
 * Serves the page and blocks all other requests and permissions. Call once, after the application is ready.
 * @param onMissingScript Receives the URL of a script that cannot be read.
 */
export function secureSession(onMissingScript: (url: string) => void): void {
  const { defaultSession } = session;
  servePage(defaultSession, onMissingScript);
  defaultSession.setPermissionRequestHandler((_contents, permission, callback) =>
    callback(PERMISSIONS.has(permission)),
  );
  defaultSession.setPermissionCheckHandler((_contents, permission) => PERMISSIONS.has(permission));
  defaultSession.webRequest.onBeforeRequest((details, callback) => {
    callback({ cancel: !details.url.startsWith(`${ORIGIN}/`) && !details.url.startsWith('devtools:') });
  });
}

function servePage({ protocol: schemes }: Session, onMissingScript: (url: string) => void): void {
  const directory = getRendererDirectory();
  schemes.handle(SCHEME, async (request) => {
    const { pathname } = new URL(request.url);
    const headers = getAssetHeaders(pathname);
    const bytes = headers && (await readFile(join(directory, pathname)).catch(() => undefined));
    if (bytes === undefined && pathname.endsWith('.js')) onMissingScript(request.url);
    if (headers === undefined || bytes === undefined) return new Response('Not found', { status: 404 });
    return new Response(new Uint8Array(bytes), { headers });
  });
}

/** Creates a hidden window where it was last closed. */
export function createWindow(): BrowserWindow {
  const saved = readDesktopState('window');
  const workAreas = screen.getAllDisplays().map(({ workArea }) => workArea);
  const bounds = fitWindowBounds(saved?.bounds, screen.getPrimaryDisplay().workArea, workAreas);
  const icon = nativeImage.createFromPath(join(getRendererDirectory(), 'icon.png'));
  if (!app.isPackaged) app.dock?.setIcon(icon);
  const window = new BrowserWindow({
    ...bounds,
    // X11 drops an icon that exceeds its request size.
    icon: icon.resize({ width: 128 }),
    show: false,
    title: 'Fencepost',
    backgroundColor: BACKGROUND_COLOR,
    webPreferences: {
      preload: PRELOAD_PATH,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      webSecurity: true,
      webviewTag: false,
      spellcheck: false,
    },
  });
  // Set the bounds again: on Windows, the constructor scales them wrongly on a display whose scale factor differs from
  // the primary display's.
  window.setBounds(bounds);
  const { webContents } = window;
  // WebRTC bypasses `webRequest` and the Content Security Policy. Its TCP connections fail in `keepChromiumOffline`'s resolver.
  webContents.setWebRTCIPHandlingPolicy('disable_non_proxied_udp');
  webContents.setWindowOpenHandler(() => ({ action: 'deny' }));
  webContents.on('will-navigate', (event, url) => {
    // Block all navigation except a reload, which the page performs after the lab is reset.
    if (url !== webContents.getURL()) event.preventDefault();
  });
  webContents.on('will-attach-webview', (event) => event.preventDefault());
  return window;
}

/** Shows the window for the first time, maximised if it was closed that way, and saves its state when it closes. */
export function showWindow(window: BrowserWindow): void {
  // Not done in `createWindow`, because `maximize` also shows the window.
  if (readDesktopState('window')?.isMaximized) window.maximize();
  window.show();
  window.on('close', () =>
    writeDesktopState('window', { bounds: window.getNormalBounds(), isMaximized: window.isMaximized() }),
  );
}

/** Queues paths from the command line, a second instance, the OS or the menu until the renderer collects them. */
export class OpenRequests {
  #pending: readonly string[];
  #window: BrowserWindow | undefined;

  constructor(paths: readonly string[]) {
    this.#pending = paths;
  }

  /** Queues absolute paths to open in order, and notifies the renderer. */
  open(paths: readonly string[]): void {
    if (paths.length === 0) return;
    this.#pending = [...this.#pending, ...paths];
    this.#window?.webContents.send('fencepost:open');
  }

  /** Registers the IPC handler that the renderer calls to drain the queue, at start-up and after each notification. */
  serve(window: BrowserWindow): void {
    this.#window = window;
    ipcMain.handle('fencepost:takePaths', (event) => {
      if (!isFromPage(event, window)) return [];
      const taken = this.#pending;
      this.#pending = [];
      return taken;
    });
  }
}
