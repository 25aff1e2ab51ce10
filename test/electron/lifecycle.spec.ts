import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { isProcessAlive } from '#core/platform/node/process-info.ts';
import { ExportDialog } from '../e2e/pages/export-dialog.ts';
import { ProcessCard } from '../e2e/pages/lab-page.ts';
import { claimDirectory } from '../support/lab/claim-directory.ts';
import { copyRecursively } from '../support/system/files.ts';
import { requireFeature } from '../support/system/system-features.ts';
import { type DesktopWindow, LOG_DIRECTORY, test } from './desktop-window.ts';
import { createLargeDataDirectory } from './large-lab.ts';

const LATE_PAGE = fileURLToPath(new URL('late-page.cjs', import.meta.url));
const LATE_LAB = fileURLToPath(new URL('late-lab.cjs', import.meta.url));
const INTERRUPT = fileURLToPath(new URL('interrupt-start.cjs', import.meta.url));
const DIALOGS = fileURLToPath(new URL('log-dialogs.cjs', import.meta.url));

test('closing the window shuts the broker down cleanly and kills all producers, including paused ones', {
  tag: '@long',
}, async ({ desktop }) => {
  requireFeature(test, 'procfs');
  const { app, labPage } = await desktop.start();
  await labPage.step('Start producer A').click();
  await expect(labPage.step('Pause A')).toBeEnabled();
  await labPage.step('Pause A').click();
  await expect(labPage.step('Start producer B')).toBeEnabled();
  const main = app.process().pid as number;
  const producers = findChildProcesses(main, 'producer.cjs');
  expect(producers.length).toBeGreaterThan(0);

  const closed = app.waitForEvent('close');
  await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
  await closed;
  await expect.poll(() => [main, ...producers].filter(isProcessAlive)).toEqual([]);
  expect(fs.readdirSync(desktop.path('data'))).toContain('.kafka_cleanshutdown');
});

test('Reset lab reloads the window and returns to the demo', async ({ desktop }) => {
  const { labPage } = await desktop.start();
  await labPage.openSandbox();
  await labPage.goTo('Settings');
  await labPage.button('Reset lab').click();
  await labPage.button('Delete and reset').click();
  await expect(labPage.status).toContainText('Add a producer');
});

test("a second instance shows the first instance's window and exits", { tag: '@long' }, async ({
  desktop,
}) => {
  const { app, page } = await desktop.start();
  await app.evaluate(({ app: first, BrowserWindow }) => {
    const [window] = BrowserWindow.getAllWindows();
    window?.hide();
    first.on('second-instance', () => Object.assign(globalThis, { wasStartedAgain: true }));
  });
  expect((await desktop.run()).status).toBe(0);
  const readState = () =>
    app.evaluate(({ BrowserWindow }) => ({
      wasStartedAgain: 'wasStartedAgain' in globalThis,
      windows: BrowserWindow.getAllWindows().map((window) => window.isVisible()),
    }));
  await expect.poll(readState).toEqual({ wasStartedAgain: true, windows: [true] });

  for (const args of [['verify', '--', 'node', 'billing.js'], ['--port=1'], ['--brokers=2']])
    expect
      .soft((await desktop.run({ args })).status, `the status of ${args[0]}, which has no effect`)
      .toBe(2);

  expect((await desktop.run({ args: [desktop.path('typo.fence')] })).status).toBe(2);
  await expect(page.getByRole('dialog')).toContainText('typo.fence');
});

test('shows an error dialog for an invalid data directory and leaves it unchanged', { tag: '@long' }, async ({
  desktop,
}) => {
  fs.mkdirSync(desktop.path('data'));
  fs.writeFileSync(desktop.path('data', 'letter.txt'), 'dear all');
  const diagnostics = desktop.path('diagnostics.txt');
  const { status, output } = await desktop.run({
    before: ['-r', DIALOGS],
    args: [`--test-diagnostics=${diagnostics}`],
  });
  expect(fs.readFileSync(diagnostics, 'utf8')).toMatch(/^Electron .+^LogDirectoryError: .+^ {2}at /ms);
  expect(output).toMatch(/^dialog Fencepost could not start: .+ Use an empty directory\.$/m);
  expect(status).toBe(1);
  expect(fs.readdirSync(desktop.path('data'))).toEqual(['letter.txt']);
});

test('offers to open a Kafka directory read-only instead of using it for the lab', async ({ desktop }) => {
  copyRecursively(LOG_DIRECTORY, desktop.path('data'));
  const { output, status } = await desktop.run({ before: ['-r', DIALOGS] });
  expect(output).toMatch(/^dialog Fencepost could not start: .+ did not create/m);
  expect(status).toBe(1);

  const window = await desktop.start({ before: ['-r', DIALOGS], args: ['--test-button=Open Read-Only'] });
  await expect(window.sources.selected('data')).toBeVisible();
  expect(fs.readdirSync(desktop.path('data'))).toEqual(fs.readdirSync(LOG_DIRECTORY));
});

test('shows a dialog and exits when the page or the lab times out during start-up', async ({ desktop }) => {
  const page = await desktop.run({ before: ['-r', DIALOGS, '-r', LATE_PAGE] });
  expect(page.output).toMatch(/^dialog Fencepost could not start: The window did not load: .+ timed out/m);
  expect(fs.readdirSync(desktop.path('data'))).toContain('.kafka_cleanshutdown');

  const lab = await desktop.run({ before: ['-r', DIALOGS, '-r', LATE_LAB], data: desktop.path('data-2') });
  expect(lab.output).toContain('dialog The lab has not started yet: Wait | Quit Fencepost');
  // On macOS, a dialog without a parent would block the start that it waits for.
  expect(lab.output).toContain('visible parent of The lab has not started yet');
  expect(lab.status).toBe(1);
});

test('shows one dialog if the page crashes while the lab starts', async ({ desktop }) => {
  const { output } = await desktop.run({
    before: ['-r', DIALOGS, '-r', INTERRUPT],
    args: ['--test-interrupt=crash'],
  });
  expect(output).toMatch(
    /^dialog Fencepost could not start: The window did not load: the renderer process ended/m,
  );
  expect(output).not.toContain('The window has crashed');
  expect(fs.readdirSync(desktop.path('data'))).toContain('.kafka_cleanshutdown');
});

test('keeps the saved window state after quitting while the lab starts', async ({ desktop }) => {
  await (await desktop.start()).app.close();
  const file = desktop.path('user', 'fencepost-desktop.json');
  const maximized = fs.readFileSync(file, 'utf8').replace(/(?<="isMaximized": ?)false/, 'true');
  expect(maximized).toContain('true');
  fs.writeFileSync(file, maximized);
  await desktop.run({ before: ['-r', INTERRUPT], args: ['--test-interrupt=quit'] });
  expect(fs.readFileSync(file, 'utf8')).toBe(maximized);
});

/** Runs an action that quits the application and waits until all of its processes have exited. */
async function expectQuit({ app }: DesktopWindow, action: () => Promise<void>): Promise<void> {
  const main = app.process().pid as number;
  const processes = [main, ...findChildProcesses(main)];
  const closed = app.waitForEvent('close');
  await action();
  await closed;
  await expect.poll(() => processes.filter(isProcessAlive)).toEqual([]);
}

test('keeps an edit that is typed just before the window is closed, or asks first', async ({ desktop }) => {
  const first = await desktop.start();
  await first.labPage.openSandbox();
  const a = await first.labPage.addProducer();
  await a.nextRecord.click();
  const question = 'Your last edit of the records is not stored';
  await first.stubMessageBoxes();
  const count = a.editor.getByLabel('Records per Send');
  await count.fill('');
  await first.app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
  await first.answerMessageBox(question, 'Cancel');
  await count.fill('1');
  await a.editor.getByRole('radio', { name: 'List' }).click();
  await a.editor.getByLabel('Text of the list').fill('{"key":"ORD-7","value":"PAID"}');
  await expectQuit(first, () =>
    first.app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close()),
  );
  const second = await desktop.start();
  const { labPage, page } = second;
  await labPage.openSandbox();
  const restored = new ProcessCard(page, 'A');
  await restored.press('Restart');
  await expect(restored.nextRecord).toHaveText('next ORD-7');

  await second.stubMessageBoxes();
  await restored.nextRecord.click();
  const text = restored.editor.getByLabel('Text of the list');
  await expect(text).toHaveValue(/ORD-7/);
  await text.fill('{"key":"ORD-8","value":');
  await second.app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
  await second.answerMessageBox(question, 'Cancel');
  await text.press('Escape');
  await expect(page.getByText('Your last edit is not stored')).toBeVisible();
  await second.app.evaluate((electron) => electron.app.quit());
  await Promise.all([
    second.app.waitForEvent('close'),
    second.answerMessageBox(question, 'Discard and Quit'),
  ]);
});

test('quitting during a snapshot export removes the partial file and shuts the broker down cleanly', {
  tag: '@long',
}, async ({ desktop }) => {
  requireFeature(test, 'procfs');
  createLargeDataDirectory(desktop.path('data'), { bytes: 32 << 20, valueBytes: 512 << 10 });
  claimDirectory(desktop.path('data'));
  const window = await desktop.start();
  const archivePath = desktop.path('out', 'large.fence');
  fs.mkdirSync(desktop.path('out'));
  const dialog = new ExportDialog(window.page);
  await window.labPage.goTo('Logs');
  await dialog.open();
  await window.stubSaveDialog(archivePath);
  // The main process quits as soon as it opens the file, so the export cannot finish first.
  await window.app.evaluate(({ app }, partial) => {
    const mainFs = requireInMain('node:fs');
    const { openSync } = mainFs;
    mainFs.openSync = (file, ...rest) => {
      const fd = openSync(file, ...rest);
      if (file === partial) setImmediate(() => app.quit());
      return fd;
    };
  }, `${archivePath}.partial`);
  const button = dialog.saveButton;
  await expect(button).toBeEnabled();
  // Deferred, so that the call returns before the page closes.
  await expectQuit(window, () =>
    button.evaluate((element: HTMLElement) => void setTimeout(() => element.click())),
  );
  expect(fs.readdirSync(desktop.path('out'))).toEqual([]);
  expect(fs.readdirSync(desktop.path('data'))).toContain('.kafka_cleanshutdown');
});

test('quitting during an offset summary kills the scan process', async ({ desktop }) => {
  requireFeature(test, 'procfs');
  createLargeDataDirectory(desktop.path('opened'), { bytes: 1 << 20, valueBytes: 40 });
  const window = await desktop.start();
  const { page, app } = window;
  // The scan process is paused from the start, so the scan is still in progress when the application quits.
  await app.evaluate(() => {
    const childProcess = requireInMain('node:child_process');
    const { fork } = childProcess;
    childProcess.fork = ((...args: Parameters<typeof fork>) => {
      const child = fork(...args);
      child.kill('SIGSTOP');
      return child;
    }) as typeof fork;
  });
  await window.drop(desktop.path('opened'));
  await expect(page.getByRole('grid', { name: 'Records of orders-0' })).toBeVisible();
  await page.getByRole('radio', { name: 'Offset summary' }).click();
  await page.getByRole('button', { name: 'Scan all offsets' }).click();
  const findScanProcesses = (): readonly number[] =>
    findChildProcesses(app.process().pid as number, 'scan.cjs');
  await expect.poll(() => findScanProcesses().length).toBe(1);
  const [scan] = findScanProcesses();
  await expect(page.getByRole('progressbar').last()).toBeVisible();
  await expectQuit(window, () => app.evaluate(({ app: electron }) => electron.quit()));
  expect(isProcessAlive(scan as number)).toBe(false);
});

test('handles a data directory or port that is already in use', { tag: '@long' }, async ({ desktop }) => {
  const first = await desktop.start();
  const port = async ({ page }: DesktopWindow): Promise<string | undefined> =>
    /127\.0\.0\.1:(\d+)/.exec((await page.getByRole('banner').textContent()) ?? '')?.[1];

  await test.step('names the process that locks the data directory', async () => {
    const { status, output } = await desktop.run({
      before: ['-r', DIALOGS],
      user: 'other',
      data: desktop.path('data'),
    });
    expect(output).toMatch(
      /^dialog Fencepost could not start: .+data is in use by process \d+\. Stop that process or use another directory\.$/m,
    );
    expect(status).toBe(1);
  });

  await test.step('falls back to another port and displays it', async () => {
    const second = await desktop.start({ user: 'other', data: desktop.path('data-2') });
    expect(await port(second)).toMatch(/^\d+$/);
    expect(await port(second)).not.toBe(await port(first));
    await expect(second.page.getByRole('alert')).toContainText('Port 9092 is in use');
  });
});

test('uses the per-user data folder, a temporary one while that is locked, or --data', async ({
  desktop,
}) => {
  const first = await desktop.start({ data: '' });
  await expect(first.page.getByRole('banner')).toContainText('127.0.0.1:');
  const second = await desktop.start({ data: '', user: 'second' });
  await expect(second.page.getByRole('alert').filter({ hasText: 'Temporary lab' })).toContainText(
    `Another Fencepost instance is using ${desktop.folder}`,
  );
  const third = await desktop.start({
    user: 'third',
    args: ['--data', desktop.path('chosen'), '--port', '0'],
  });
  await third.app.close();
  expect(fs.readdirSync(desktop.path('chosen'))).toContain('.kafka_cleanshutdown');
});

test('emulates an older release in a data folder of its own', async ({ desktop }) => {
  const { page } = await desktop.start({ data: '', args: ['--profile', '2.x'] });
  await expect(page.getByRole('banner')).toContainText('127.0.0.1:');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  expect(fs.readdirSync(desktop.path('user', 'home'), { recursive: true })).toContainEqual(
    expect.stringMatching(/data-kafka-2\.x$/),
  );
});

/** Returns the IDs of the child processes whose command line contains `program`. */
function findChildProcesses(parent: number, program = '.cjs'): readonly number[] {
  return fs
    .readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(Number)
    .filter((pid) => {
      try {
        const stat = fs.readFileSync(`/proc/${pid}/stat`, 'utf8');
        const ppid = Number(stat.slice(stat.lastIndexOf(')') + 2).split(' ')[1]);
        return ppid === parent && fs.readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes(program);
      } catch {
        return false;
      }
    });
}
