import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { SourceMenu } from './pages/source-menu.ts';

test.use({ paths: [fileURLToPath(new URL('../fixtures/log-dirs/txn-basic/data', import.meta.url))] });

test('every area follows the selected source, also after a reload', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const [ui, sources] = [new LabPage(page), new SourceMenu(page)];
  await page.goto(lab.url);
  await expect(sources.selected('data')).toBeVisible();
  await ui.goTo('Groups');
  await expect(page.getByRole('grid', { name: 'Consumer groups' })).toContainText('orders');
  await ui.goTo('Transactions');
  await expect(ui.inspector).toContainText('The transaction was still open at');
  await page.reload();
  await expect(page.getByText('6 transactional IDs')).toBeVisible();
  await expect(page.getByRole('timer')).toHaveCount(0);

  await page.keyboard.press('s');
  await expect(page.getByRole('menuitem', { name: /^This lab/ })).toBeFocused();
  await expectNoViolations(page, 'source menu');
  await page.keyboard.press('Enter');
  await expect(page.getByText('No transaction yet')).toBeVisible();

  await sources.choose(/^data /);
  await ui.goTo('Demo');
  await expect(ui.step('Start producer A')).toBeEnabled();
});

test('Course, Demo and Sandbox return to the lab, and the Source menu returns to the file', async ({
  page,
  lab,
}) => {
  const [ui, sources] = [new LabPage(page), new SourceMenu(page)];
  await page.goto(lab.url);
  await expect(sources.selected('data')).toBeVisible();
  await page
    .locator('input[type="file"]')
    .setInputFiles(fileURLToPath(new URL('../fixtures/snapshots/fencing-replay.fence', import.meta.url)));
  const replay = page.getByRole('heading', { name: 'Who fenced A?' });
  await expect(replay).toBeVisible();
  await page.reload();
  await expect(replay).toBeVisible();

  async function search(area: string): Promise<void> {
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('option', { name: new RegExp(`^${area} \\d`) }).click();
  }
  for (const [index, area] of ['Course', 'Demo', 'Sandbox'].entries()) {
    for (const enter of [
      () => ui.goTo(area),
      () => page.keyboard.press(`${index + 1}`),
      () => search(area),
    ]) {
      await enter();
      await expect(sources.selected('This lab')).toBeVisible();
      await expect(ui.area(area)).toHaveAttribute('aria-current', 'page');
      await sources.choose(/^fencing-replay/);
      await expect(replay).toBeVisible();
    }
  }

  await test.step('only a log snapshot has the Replay tab', async () => {
    await sources.choose('Close fencing-replay');
    await expect(page).toHaveTitle(/^Sandbox/);
    await ui.goTo('Inspect');
    await expect(page).toHaveTitle(/^Logs/);
    await expect(page.getByRole('tab', { name: 'Replay' })).toHaveCount(0);
    await ui.goTo('Course');
    await sources.choose(/^data /);
    await expect(page).toHaveTitle(/^Logs/);
  });
});

test('the connection dialog cancels, reports errors and saves no secret in a browser', {
  tag: '@long',
}, async ({ page, lab }) => {
  const sources = new SourceMenu(page);
  await page.goto(lab.url);
  await sources.choose('Close data');
  const bootstrap = (await page.getByRole('banner').getByText(/:\d+$/).textContent()) ?? '';
  await sources.choose('Connect to a remote cluster');
  const dialog = page.getByRole('dialog');
  const address = dialog.getByLabel('bootstrap.servers');
  await expect(address).toBeFocused();

  const silent = net
    .createServer((socket) => socket.on('error', () => undefined).resume())
    .listen(0, '127.0.0.1');
  await once(silent, 'listening');
  await address.fill(`127.0.0.1:${(silent.address() as net.AddressInfo).port}`);
  await Promise.all([once(silent, 'connection'), address.press('Enter')]);
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await expect(dialog).toContainText('was cancelled');
  silent.close();

  await dialog.getByRole('radio', { name: 'Paste properties' }).click();
  const pasted = dialog.getByRole('textbox', { name: 'client.properties' });
  await pasted.fill('security.protocol=SASL_SSL\nsasl.mechanism=GSSAPI');
  await address.press('Enter');
  await expect(dialog.getByRole('alert')).toContainText('Kerberos');
  await expectNoViolations(page, 'connection dialog');

  await pasted.fill('bootstrap.servers=overridden:1\nsecurity.protocol=PLAINTEXT\nssl.key.password=hunter2');
  await address.fill(bootstrap);
  await dialog.getByLabel('Save as').fill('staging');
  await expect(dialog).toContainText('passwords and pasted properties are not saved');
  let reloads = 0;
  page.on('request', (request) => (reloads += Number(request.isNavigationRequest())));
  await address.press('Enter');
  await expect(sources.selected(bootstrap)).toBeVisible();
  expect(reloads).toBe(1);
  await expect(page.getByRole('switch', { name: 'Enable writing' })).not.toBeChecked();
  const stored = fs.readFileSync(`${lab.dataDirectory}/fencepost-lab.json`, 'utf8');
  expect(stored).toContain('staging');
  expect(stored + (await page.evaluate(() => JSON.stringify([localStorage, history.state])))).not.toContain(
    'hunter2',
  );

  await test.step('Course returns to the lab, and the cluster stays in the menu', async () => {
    const ui = new LabPage(page);
    await ui.goTo('Course');
    await expect(sources.selected('This lab')).toBeVisible();
    await expect(page).toHaveTitle(/^Course/);
    await sources.choose(new RegExp(`^${bootstrap}`));
    await expect(sources.selected(bootstrap)).toBeVisible();
    await expect(page).toHaveTitle(/^Logs/);
  });

  await sources.choose('Disconnect from');
  await expect(sources.selected('This lab')).toBeVisible();
});
