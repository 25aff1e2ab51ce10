import { expect } from '@playwright/test';
import { formatCommandLine } from '#core/host/command-line.ts';
import { getBuiltPath } from '#core/host/entries.ts';
import { SEARCH_TIMEOUT_MS, VerifyPage } from '../e2e/pages/verify-page.ts';
import { test } from './desktop-window.ts';

const UNSAVED = 'The results of your fault search are not saved';

test('closing or quitting needs confirmation while search results are unsaved', async ({ desktop }) => {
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
