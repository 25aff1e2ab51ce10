import { expect } from '@playwright/test';
import { formatCommandLine } from '#core/host/command-line.ts';
import { getBuiltPath } from '#core/host/entries.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { SEARCH_TIMEOUT_MS, VerifyPage } from '../e2e/pages/verify-page.ts';
import { fillBeyondLimit } from '../support/lab/fill-beyond-limit.ts';
import { readEntries } from '../support/snapshot/edit-archive.ts';
import { fixturePath } from '../support/system/files.ts';
import { test } from './desktop-window.ts';

const UNSAVED = 'The results of your fault search are not saved';

test('closing or quitting needs confirmation while search results are unsaved', { tag: '@long' }, async ({
  desktop,
}) => {
  test.setTimeout(SEARCH_TIMEOUT_MS);
  const window = await desktop.start();
  const { app, labPage } = window;
  const verify = new VerifyPage(labPage.page);
  await window.stubMessageBoxes();
  await labPage.goTo('Verify');
  await verify.main
    .getByRole('textbox', { name: 'Command' })
    .fill(formatCommandLine([process.execPath, getBuiltPath('example.cjs'), 'faulty']));
  await verify.main.getByLabel('Working folder').fill(desktop.path());
  await verify.press('Start search');
  await expect(verify.main.getByRole('table')).toContainText('EndTxn', { timeout: SEARCH_TIMEOUT_MS });

  await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
  await window.answerMessageBox(UNSAVED, 'Cancel');
  await verify.stop();

  await app.evaluate((electron) => electron.app.quit());
  await Promise.all([app.waitForEvent('close'), window.answerMessageBox(UNSAVED, 'Discard and Quit')]);
});

test('leaving or closing a copy needs confirmation if its changed logs cannot be saved', {
  tag: '@long',
}, async ({ desktop }) => {
  const window = await desktop.start();
  const { app, page, labPage } = window;
  await window.stubMessageBoxes();
  await window.drop(fixturePath('snapshots/zombie-is-fenced.fence'));
  await labPage.button('Continue in the sandbox').click();
  await labPage.button('Continue on a copy').click();
  await expect(labPage.button('Return to my lab')).toBeVisible();
  const [bootstrap = ''] =
    /127\.0\.0\.1:\d+/.exec((await page.getByRole('banner').textContent()) ?? '') ?? [];
  await fillBeyondLimit(createNodePlatform(), bootstrap, 'load');

  await labPage.button('Return to my lab').click();
  const dialog = page.getByRole('dialog', { name: 'This run could not be saved' });
  await expect(dialog).toContainText(/\(load\) are too large.*Cancel and then Export/s);
  await dialog.getByRole('button', { name: 'Cancel' }).click();

  const question = 'Some logs in this temporary lab are too large to save';
  await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
  await window.answerMessageBox(question, 'Cancel');
  await app.evaluate((electron) => electron.app.quit());
  await Promise.all([app.waitForEvent('close'), window.answerMessageBox(question, 'Discard and Quit')]);
});

test('keeps an oversized copy without a question when the system shuts down', async ({ desktop }) => {
  const window = await desktop.start();
  const { app, labPage } = window;
  await window.drop(fixturePath('snapshots/zombie-is-fenced.fence'));
  await labPage.button('Continue in the sandbox').click();
  await labPage.button('Continue on a copy').click();
  await expect(labPage.button('Return to my lab')).toBeVisible();
  await fillBeyondLimit(createNodePlatform(), await labPage.readBootstrap(), 'load');
  const closed = app.waitForEvent('close');
  await app.evaluate(({ powerMonitor }) => void powerMonitor.emit('shutdown'));
  await closed;
  const entries = await readEntries(desktop.path('data/fencepost-kept-copy.fence'));
  expect([...entries.keys()].join()).toContain('logs/load-0/');
});

test('quitting says so if the run cannot be saved', async ({ desktop }) => {
  const window = await desktop.start();
  const { app, labPage } = window;
  await window.stubMessageBoxes();
  await app.evaluate(() => {
    const fs = process.getBuiltinModule('node:fs');
    const { openSync } = fs;
    fs.openSync = (path, ...rest) => {
      if (!String(path).endsWith('.fence.tmp')) return openSync(path, ...rest);
      throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC', syscall: 'open' });
    };
  });
  await labPage.openSandbox();
  await labPage.addProducer();
  await app.evaluate((electron) => electron.app.quit());
  await Promise.all([
    app.waitForEvent('close'),
    window.answerMessageBox('This run could not be saved', 'Continue'),
  ]);
});
