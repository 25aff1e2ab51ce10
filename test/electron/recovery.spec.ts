import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { type DesktopWindow, test } from './desktop-window.ts';

const DIALOGS = fileURLToPath(new URL('log-dialogs.cjs', import.meta.url));
const CRASHED = 'The window has crashed';
const HUNG = 'The window is not responding';
const INTERNAL_ERROR = 'Fencepost encountered an internal error';

/** Runs a script in the page through the main process, because Playwright cannot use a page that has crashed once. */
function runInPage({ app }: DesktopWindow, script: string): Promise<unknown> {
  return app.evaluate(({ webContents }, code) => {
    const [contents] = webContents.getAllWebContents();
    return contents?.isCrashed() || contents?.isLoading() ? '' : contents?.executeJavaScript(code);
  }, script);
}

function emitOnPage({ app }: DesktopWindow, event: 'responsive' | 'unresponsive'): Promise<unknown> {
  return app.evaluate(({ webContents }, name) => webContents.getAllWebContents()[0]?.emit(name), event);
}

const readRendererPid = ({ app }: DesktopWindow) =>
  app.evaluate(({ webContents }) => webContents.getAllWebContents()[0]?.getOSProcessId() ?? 0);

test('the broker and producers outlive a page that crashes or hangs', { tag: '@long' }, async ({
  desktop,
}) => {
  const window = await desktop.start();
  const { labPage } = window;
  await window.stubMessageBoxes();
  await labPage.openSandbox();
  await labPage.addProducer({ guarantee: 'Idempotent', topic: 'orders', key: 'o-1' });
  await labPage.pressOption('Auto-send');
  const readLog = () => fs.readFileSync(desktop.path('data', 'orders-0', '00000000000000000000.log'));
  await expect(() => expect(readLog().length).toBeGreaterThan(0)).toPass();
  const before = readLog();
  const expectConnected = () =>
    expect.poll(() => runInPage(window, 'document.body.innerText')).toMatch(/127\.0\.0\.1:\d+/);

  await test.step('reloads after a crash only when the user chooses to', async () => {
    for (let crash = 0; crash < 2; crash++) {
      process.kill(await readRendererPid(window), 'SIGKILL');
      await expect.poll(() => window.listMessageBoxes()).toEqual([CRASHED]);
      const { length } = readLog();
      await expect.poll(() => readLog().length).toBeGreaterThan(length);
      expect(await runInPage(window, '"running"')).toBe('');
      await window.answerMessageBox(CRASHED, 'Reload');
      await expectConnected();
    }
  });

  await test.step('closes the dialog when the page responds again', async () => {
    await emitOnPage(window, 'unresponsive');
    expect(await window.listMessageBoxes()).toEqual([HUNG]);
    await emitOnPage(window, 'responsive');
    expect(await window.listMessageBoxes()).toEqual([]);
  });

  await test.step('replaces a page that is in an endless loop', async () => {
    const hungPid = await readRendererPid(window);
    await runInPage(window, 'setTimeout(() => { for (;;); })');
    // Chromium does not report hangs while a debugger, such as Playwright, is attached.
    await emitOnPage(window, 'unresponsive');
    await window.answerMessageBox(HUNG, 'Reload');
    await expect.poll(async () => [0, hungPid].includes(await readRendererPid(window))).toBe(false);
    await expectConnected();
    expect(await window.listMessageBoxes()).toEqual([]);
  });

  await window.app.close();
  expect(readLog().subarray(0, before.length)).toEqual(before);
  expect(fs.readdirSync(desktop.path('data'))).toContain('.kafka_cleanshutdown');
});

test('reports each uncaught error of the main process once and saves diagnostics', { tag: '@long' }, async ({
  desktop,
}) => {
  const window = await desktop.start();
  const diagnostics = desktop.path('diagnostics.txt');
  await window.stubMessageBoxes();
  await window.stubSaveDialog(diagnostics);
  const throwInMain = () =>
    window.app.evaluate(() => {
      setImmediate(() => {
        throw new TypeError('cannot use password=hunter2');
      });
      return new Promise((resolve) => setImmediate(resolve));
    });
  await throwInMain();
  await window.answerMessageBox(INTERNAL_ERROR, 'Save Diagnostics…');
  await window.answerMessageBox(INTERNAL_ERROR, 'Continue');
  expect(fs.readFileSync(diagnostics, 'utf8')).toContain('TypeError: cannot use password…\n  at ');
  await throwInMain();
  expect(await window.listMessageBoxes()).toEqual([]);

  await window.stubSaveDialog(desktop.path('missing', 'diagnostics.txt'));
  await window.app.evaluate(() => void Promise.reject(new Error('rejected')));
  await window.answerMessageBox(INTERNAL_ERROR, 'Save Diagnostics…');
  await window.answerMessageBox('The diagnostics could not be saved', 'Continue');
  const closed = window.app.waitForEvent('close');
  await window.answerMessageBox(INTERNAL_ERROR, 'Quit Fencepost');
  await closed;
  expect(fs.readdirSync(desktop.path('data'))).toContain('.kafka_cleanshutdown');
});

test('starts with defaults and warns if the settings files are corrupt', { tag: '@long' }, async ({
  desktop,
}) => {
  await (await desktop.start()).app.close();
  const wrongShape = '{"window":{"bounds":"wide"}}';
  fs.writeFileSync(desktop.path('user', 'fencepost-desktop.json'), wrongShape);
  fs.writeFileSync(desktop.path('data', 'fencepost-lab.json'), '{"connections":');

  const { app, page, labPage } = await desktop.start({ before: ['-r', DIALOGS] });

  await expect(labPage.step('Start producer A')).toBeEnabled();
  await expect(page.getByRole('alert').filter({ hasText: 'fencepost-lab.corrupt.json' })).toBeVisible();
  await expect
    .poll(() => app.evaluate(() => (globalThis as { lastMessage?: string }).lastMessage))
    .toBe('The saved window settings could not be read');
  expect(fs.readFileSync(desktop.path('user', 'fencepost-desktop.corrupt.json'), 'utf8')).toBe(wrongShape);
});
