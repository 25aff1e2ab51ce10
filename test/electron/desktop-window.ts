import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { _electron, test as base, type ElectronApplication, expect, type Page } from '@playwright/test';
import type { MessageBoxOptions } from 'electron';
import { findInstalledElectron, hasDisplay } from '../../build/lib/electron.mjs';
import { prepareApplication } from '../../build/old-electron/lowered-build.mjs';
import { LabPage } from '../e2e/pages/lab-page.ts';
import { SourceMenu } from '../e2e/pages/source-menu.ts';
import { createUserEnvironment } from '../support/system/user-environment.ts';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));
/** The folder with the package.json and the dist/ under test. */
export const APPLICATION = await prepareApplication();
const WAIT_FOR_PLAYWRIGHT = fileURLToPath(new URL('wait-for-playwright.cjs', import.meta.url));

declare global {
  /** Loads a built-in module inside `app.evaluate`, which has no `require`. Set by wait-for-playwright.cjs. */
  var requireInMain: typeof process.getBuiltinModule;
}

/** Creates a home directory, and returns the environment in which the application uses it. */
export function createDesktopEnvironment(home: string): { [name: string]: string } {
  // Windows derives these folders from USERPROFILE, and `app.getPath` throws for one that does not exist.
  for (const folder of ['Documents', 'Downloads', 'AppData/Local', 'AppData/Roaming'])
    fs.mkdirSync(path.join(home, folder), { recursive: true });
  // Terminals inside Electron-based editors can set this variable, which turns Electron into plain Node.
  const { ELECTRON_RUN_AS_NODE: _, ...inherited } = process.env as { [name: string]: string };
  return {
    // X11 looks for this file in the home directory.
    XAUTHORITY: path.join(os.homedir(), '.Xauthority'),
    ...inherited,
    ...createUserEnvironment(home),
    // Electron 38 and later prefer Wayland, even under xvfb-run. There, a window cannot position or focus itself.
    ...(inherited['DISPLAY'] && { XDG_SESSION_TYPE: 'x11' }),
  };
}

export const FIXTURES = path.join(ROOT, 'test/fixtures');
/** A log directory written by Apache Kafka. */
export const LOG_DIRECTORY = path.join(FIXTURES, 'log-dirs/txn-basic/data');

export interface StartOptions {
  /** Electron's own arguments, such as `-r` with a script to preload. */
  readonly before?: readonly string[];
  /** The application's command-line arguments. */
  readonly args?: readonly string[];
  /** The value of FENCEPOST_DATA. If empty, the lab uses the per-user folder, which is inside the test's folder. */
  readonly data?: string;
  /** Name of the user data directory. Instances with the same one share a single-instance lock. */
  readonly user?: string;
  /** The working directory of an instance that runs without Playwright. */
  readonly cwd?: string;
}

/** The result of running the application without Playwright. */
export interface AppExit {
  readonly status: number | null;
  readonly output: string;
}

interface OpenMessageBox {
  readonly message: string;
  readonly buttons: readonly string[];
  close(response: number): void;
}

type StubbedGlobal = { readonly boxes: ReadonlySet<OpenMessageBox> };

/** Page object for the desktop application. Only the native dialogs are stubbed. */
export class DesktopWindow {
  readonly app: ElectronApplication;
  readonly page: Page;
  readonly labPage: LabPage;

  constructor(app: ElectronApplication, page: Page) {
    this.app = app;
    this.page = page;
    this.labPage = new LabPage(page);
  }

  /** Stubs the open dialog to return `file`, or to be cancelled if null. */
  async stubOpenDialog(file: string | null): Promise<void> {
    await this.app.evaluate(({ dialog }, chosen) => {
      const result = { canceled: chosen === null, filePaths: chosen === null ? [] : [chosen] };
      Object.assign(globalThis, { dialogOptions: null });
      dialog.showOpenDialog = ((_window: unknown, options: unknown) => {
        Object.assign(globalThis, { dialogOptions: options });
        return Promise.resolve(result);
      }) as unknown as typeof dialog.showOpenDialog;
    }, file);
  }

  /** Stubs the save dialog to return `file`, or to be cancelled if null. */
  async stubSaveDialog(file: string | null): Promise<void> {
    await this.app.evaluate(({ dialog }, chosen) => {
      const result = { canceled: chosen === null, filePath: chosen ?? '' };
      Object.assign(globalThis, { dialogOptions: null });
      dialog.showSaveDialog = ((_window: unknown, options: unknown) => {
        Object.assign(globalThis, { dialogOptions: options });
        return Promise.resolve(result);
      }) as unknown as typeof dialog.showSaveDialog;
    }, file);
  }

  /** Returns the options of the last dialog, or null if none has opened since it was stubbed. */
  readDialogOptions(): Promise<{ readonly [option: string]: unknown } | null> {
    return this.app.evaluate(() => (globalThis as { dialogOptions?: never }).dialogOptions ?? null);
  }

  /** Keeps message boxes open, without showing them, until `answerMessageBox` or their signal closes them. */
  async stubMessageBoxes(): Promise<void> {
    await this.app.evaluate(({ dialog }) => {
      const boxes = new Set<OpenMessageBox>();
      Object.assign(globalThis, { boxes });
      dialog.showMessageBox = (...args: unknown[]) =>
        new Promise((resolve) => {
          const { message, buttons = [], cancelId = 0, signal } = args.at(-1) as MessageBoxOptions;
          const close = (response: number): void => {
            boxes.delete(box);
            resolve({ response, checkboxChecked: false });
          };
          const box = { message, buttons, close };
          boxes.add(box);
          signal?.addEventListener('abort', () => close(cancelId));
        });
    });
  }

  /** Returns the messages of the open message boxes. */
  listMessageBoxes(): Promise<readonly string[]> {
    return this.app.evaluate(() =>
      [...(globalThis as unknown as StubbedGlobal).boxes].map(({ message }) => message),
    );
  }

  /** Waits until `message` is the only open message box, and clicks one of its buttons. */
  async answerMessageBox(message: string, button: string): Promise<void> {
    await expect.poll(() => this.listMessageBoxes()).toEqual([message]);
    await this.app.evaluate((_electron, label) => {
      const [box] = (globalThis as unknown as StubbedGlobal).boxes;
      if (!box?.buttons.includes(label)) throw new Error(`There is no button ${label}`);
      box.close(box.buttons.indexOf(label));
    }, button);
  }

  /** Clicks an item in the application menu. */
  async clickMenuItem(id: string): Promise<void> {
    await this.app.evaluate(({ Menu, BrowserWindow }, wanted) => {
      const [window] = BrowserWindow.getAllWindows();
      Menu.getApplicationMenu()?.getMenuItemById(wanted)?.click(undefined, window, window?.webContents);
    }, id);
  }

  /**
   * Presses a key with Command on macOS and Control elsewhere. The native key events reach the menu's accelerators unless the page
   * handles them.
   */
  async pressShortcut(keyCode: string, ...others: readonly 'shift'[]): Promise<void> {
    const modifiers = [process.platform === 'darwin' ? 'meta' : 'control', ...others] as const;
    await this.app.evaluate(
      ({ BrowserWindow }, keys) => {
        const [window] = BrowserWindow.getAllWindows();
        for (const type of ['keyDown', 'keyUp'] as const)
          window?.webContents.sendInputEvent({ type, keyCode: keys.keyCode, modifiers: [...keys.modifiers] });
      },
      { keyCode, modifiers },
    );
  }

  /** Drops real files, with their paths, on the window. */
  async drop(...files: readonly string[]): Promise<void> {
    const debug = await this.page.context().newCDPSession(this.page);
    const data = { items: [], files: [...files], dragOperationsMask: 1 };
    const send = (type: 'dragEnter' | 'drop') =>
      debug.send('Input.dispatchDragEvent', { type, x: 600, y: 400, data });
    const dropOverlay = this.page.getByText(
      /^(Drop a file or folder to open it read-only\.|파일이나 폴더를 여기에 놓으면 읽기 전용으로 엽니다\.)/,
    );
    await send('dragEnter');
    await expect(dropOverlay).toBeVisible();
    await send('drop');
    await expect(dropOverlay).toBeHidden();
    await debug.detach();
  }

  get sources(): SourceMenu {
    return new SourceMenu(this.page);
  }
}

/** Launches instances of the application that share a temporary user profile. */
export class Desktop {
  readonly folder: string;
  readonly #apps: ElectronApplication[] = [];
  readonly #children: ChildProcess[] = [];

  constructor() {
    this.folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-electron-'));
  }

  /** Returns a path in this test's temporary directory. */
  path(...parts: readonly string[]): string {
    return path.join(this.folder, ...parts);
  }

  async start(options: StartOptions = {}): Promise<DesktopWindow> {
    const app = await _electron.launch({
      executablePath: findInstalledElectron() as string,
      args: ['-r', WAIT_FOR_PLAYWRIGHT, ...this.#arguments(options)],
      env: this.#environment(options),
    });
    this.#apps.push(app);
    const page = await app.firstWindow();
    const window = new DesktopWindow(app, page);
    // Arguments can open a source or a dialog in place of the start screen.
    if (options.args === undefined) await window.labPage.passStartScreen();
    else
      await window.page
        .getByRole('main', { includeHidden: true })
        .getByRole('heading', { level: 1, includeHidden: true })
        .waitFor({ state: 'attached' });
    return window;
  }

  /** Starts the application without Playwright. */
  spawn(options: StartOptions): ChildProcess {
    const sandbox = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
    const args = [...sandbox, ...this.#arguments(options)];
    const child = spawn(findInstalledElectron() as string, args, {
      env: this.#environment(options),
      cwd: options.cwd,
    });
    this.#children.push(child);
    return child;
  }

  /** Runs the application without Playwright and resolves when it exits. */
  run(options: StartOptions = {}): Promise<AppExit> {
    const child = this.spawn(options);
    let output = '';
    child.stdout?.on('data', (chunk) => {
      output += chunk;
    });
    return new Promise((resolve) => child.once('close', (status) => resolve({ status, output })));
  }

  async end(): Promise<void> {
    for (const child of this.#children) if (child.kill('SIGKILL')) await once(child, 'exit');
    for (const app of this.#apps) await app.close().catch(() => undefined);
    // On Windows, Chromium's helper processes keep the profile's files locked until they have exited.
    await fs.promises.rm(this.folder, { recursive: true, force: true, maxRetries: 10 });
  }

  #arguments({ before = [], args = [], user = 'user' }: StartOptions): string[] {
    return [...before, APPLICATION, '--lang=en-US', `--user-data-dir=${this.path(user)}`, ...args];
  }

  #environment({ data = this.path('data') }: StartOptions): { [key: string]: string } {
    return { ...createDesktopEnvironment(this.path('user', 'home')), FENCEPOST_DATA: data };
  }
}

/** Adds the `desktop` fixture, which closes its instances after the test. Skips the test if Electron cannot run. */
export const test = base.extend<{ desktop: Desktop }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the fixture's dependencies from this pattern
  desktop: async ({}, use) => {
    test.skip(
      !findInstalledElectron(),
      'no Electron binary: run "npm start" once, or set ELECTRON_OVERRIDE_DIST_PATH',
    );
    test.skip(!hasDisplay(), 'no display: run under xvfb-run');
    const desktop = new Desktop();
    await use(desktop);
    await desktop.end();
  },
});
