import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, type Page } from '@playwright/test';
import packageJson from '../../package.json' with { type: 'json' };
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { SourceMenu } from './pages/source-menu.ts';

const SAMPLE = fileURLToPath(new URL('../../dist/sample', import.meta.url));

async function saveDiagnostics(page: Page): Promise<string> {
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save diagnostics' }).click();
  return fs.readFileSync(await (await download).path(), 'utf8');
}

test('opens the sample from an empty state without modifying it', { tag: '@long' }, async ({ page, lab }) => {
  const listFiles = () =>
    ['', ...fs.readdirSync(SAMPLE, { recursive: true, encoding: 'utf8' })].map((name) => [
      name,
      fs.statSync(path.join(SAMPLE, name)).ctimeMs,
    ]);
  const before = listFiles();
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.goTo('Transactions');
  await ui.button('Open the sample logs').click();
  await expect(page.getByText('6 transactional IDs')).toBeVisible();
  await ui.goTo('Logs');
  await expect(page.getByRole('grid', { name: 'Records of orders-0' })).toBeVisible();
  await ui.partition('orders-2').click();
  await expect(page.getByRole('grid', { name: 'Records of orders-2' })).toContainText(/committed.+open/s);
  await new SourceMenu(page).choose('Close sample');
  await new SourceMenu(page).choose('Open a directory or file');
  await expect(page.getByRole('dialog')).not.toContainText('Recent');
  expect(listFiles()).toEqual(before);
});

test('reopens a recent path, forgets a missing one and clears the list', async ({ page, lab }, testInfo) => {
  const [kept = '', gone = ''] = ['orders-0', 'orders-1'].map((name) => testInfo.outputPath(name));
  const sources = new SourceMenu(page);
  const dialog = page.getByRole('dialog');
  await page.goto(lab.url);
  for (const copy of [kept, gone]) {
    await fs.promises.cp(path.join(SAMPLE, path.basename(copy)), copy, { recursive: true });
    await sources.choose('Open a directory or file');
    await dialog.getByRole('textbox').fill(copy);
    await page.keyboard.press('Enter');
    await sources.choose(`Close ${path.basename(copy)}`);
  }
  await fs.promises.rm(gone, { recursive: true });
  await sources.choose(/^orders-1 /);
  await expect(dialog).toContainText('does not exist');
  const recent = dialog.getByRole('region', { name: 'Recent' });
  await expect(recent.getByRole('button')).toHaveText([/Clear recent files/, /orders-0$/]);
  await expectNoViolations(page, 'open dialog');
  await recent.getByRole('button', { name: 'orders-0' }).click();
  await sources.choose('Close orders-0');
  await sources.choose('Clear recent files');
  await sources.choose('Open a directory or file');
  await expect(dialog).not.toContainText('Recent');
});

test('Settings shows About and saves diagnostics', async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.goTo('Settings');
  expect(await saveDiagnostics(page)).toContain(`Fencepost ${packageJson.version}\nNode `);
  await ui.button('About Fencepost').click();
  for (const fact of [
    packageJson.version,
    process.versions.node,
    'Kafka 4.3.1',
    'Apache-2.0',
    lab.dataDirectory,
  ])
    await expect(page.getByRole('dialog')).toContainText(fact);
  await ui.button('Third-party notices').click();
  const notices = path.join(SAMPLE, '../THIRD-PARTY-NOTICES.txt');
  if (fs.existsSync(notices)) await expect(page.getByRole('textbox')).toHaveValue(/svelte/);
  else await expect(page.getByRole('dialog')).toContainText('does not include the third-party notices');
  await expectNoViolations(page, 'About');
});

test('replaces corrupt settings in localStorage with defaults and keeps them aside', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  for (const corrupt of ['{"theme":', '{"language":"xx"}', '{"inspectorWidth":null}']) {
    await expect(ui.step('Start producer A')).toBeEnabled();
    await page.evaluate((value) => localStorage.setItem('fencepost.window', value), corrupt);
    await page.reload();
    await expect(page.getByText('The saved panel layout could not be read')).toBeVisible();
    expect(await page.evaluate(() => localStorage.getItem('fencepost.window.corrupt'))).toBe(corrupt);
  }
});

test('reports errors in the page and recovers from a failure to render', { tag: '@long' }, async ({
  context,
  lab,
}) => {
  // The `page` fixture fails on uncaught errors.
  const page = await context.newPage();
  const ui = new LabPage(page);
  await ui.open(lab.url);
  const alert = page.getByRole('alert').filter({ hasText: 'internal error' });

  await page.evaluate(() => void Promise.reject(new Error('cannot parse "hunter2"')));
  await expect(alert).toBeVisible();
  expect(await saveDiagnostics(page)).toContain('Error: cannot parse …\n');
  await alert.getByRole('button', { name: 'Close' }).click();

  // The fault starts with the input, because an earlier update of the page would otherwise trigger it.
  const failRenderAfter = (input: 'click' | 'keydown') =>
    page.evaluate((type) => {
      const { importNode } = Document.prototype;
      const failNextRender = () => {
        Document.prototype.importNode = () => {
          Document.prototype.importNode = importNode;
          throw new Error('cannot render');
        };
      };
      document.addEventListener(type, failNextRender, { capture: true, once: true });
    }, input);

  // An error in a screen leaves the rest of the window usable.
  const panelError = page.getByRole('alert').filter({ hasText: 'This panel could not be displayed' });
  for (const recovery of [panelError.getByRole('button', { name: 'Retry' }), ui.area('Inspect')]) {
    await ui.openSandbox();
    await failRenderAfter('click');
    await ui.goTo('Settings');
    await expect(panelError).toBeVisible();
    expect(await saveDiagnostics(page)).toContain('Error: cannot render');
    await expect(alert).toHaveCount(0);
    await recovery.click();
    await expect(panelError).toHaveCount(0);
  }

  // The list of shortcuts is outside every panel.
  await failRenderAfter('keydown');
  await page.keyboard.press('?');
  await expect(alert).toBeVisible();
  await expect(ui.area('Inspect')).toHaveCount(0);
  expect(await saveDiagnostics(page)).toMatch(/^Fencepost .+Error: cannot render\n {2}at /s);
  await ui.button('Reload window').click();
  await ui.passStartScreen();
  await expect(ui.step('Start producer A')).toBeEnabled();
});
