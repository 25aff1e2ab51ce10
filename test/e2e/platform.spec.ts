import fs from 'node:fs';
import { expect } from '@playwright/test';
import { StateStore } from '#core/lab/storage/state-store.ts';
import { WINDOW_SETTINGS } from '#core/lab-api/window-settings.ts';
import { CLUSTER_FILE } from '#core/log/directory/cluster-file.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { requireFeature } from '../support/system/system-features.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test('language, theme and area are restored at another origin, as after a restart on a new port', {
  tag: '@long',
}, async ({ page, lab }) => {
  await new LabPage(page).open(lab.url);
  await page.getByRole('button', { name: 'Settings' }).click();
  await page.getByRole('radio', { name: 'Dark' }).click();
  await page.getByRole('main').getByRole('radio', { name: '한국어' }).click();
  const readStored = () =>
    new StateStore(new NodeDisk(), lab.dataDirectory).read('windowSettings', WINDOW_SETTINGS);
  await expect.poll(readStored).toEqual({ theme: 'dark', language: 'ko', area: 'demo' });
  await page.goto(lab.url.replace('127.0.0.1', 'localhost'));
  await expect(page.locator('html')).toHaveAttribute('lang', 'ko');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(page).toHaveTitle('데모 – Fencepost');
});

test('shortcuts work with Korean input on a Mac and leave text fields alone', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'platform', { value: 'MacIntel' }));
  await new LabPage(page).open(lab.url);
  await expect(page.getByRole('banner')).toContainText('⌘ K');
  await page.dispatchEvent('body', 'keydown', { key: 'ㅏ', code: 'KeyK', metaKey: true });
  const isLeftToField = await page
    .getByRole('dialog')
    .getByRole('combobox')
    .evaluate((field) =>
      field.dispatchEvent(
        new KeyboardEvent('keydown', { key: 'ArrowLeft', altKey: true, bubbles: true, cancelable: true }),
      ),
    );
  expect(isLeftToField).toBe(true);
});

test('a banner reports a full disk until it is writable again', { tag: '@long' }, async ({ page, lab }) => {
  // Unlike file permissions, this device also stops root.
  requireFeature(test, 'fullDevice');
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await expect(ui.step('Start producer A')).toBeEnabled();
  const probe = `${lab.dataDirectory}/.fencepost-probe`;
  fs.mkdirSync(probe);
  fs.symlinkSync('/dev/full', `${lab.dataDirectory}/${CLUSTER_FILE}.tmp`);
  await ui.step('Start producer A').click();
  const banner = page.getByText(/the disk is full.*writing resumes without a restart/);
  await expect(banner).toBeVisible();
  fs.rmdirSync(probe);
  await expect(banner).toBeHidden();
});

test('works in half of a screen, in high contrast and from the keyboard', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  await page.setViewportSize({ width: 683, height: 675 });
  await page.emulateMedia({ forcedColors: 'active' });
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  const producer = await ui.addProducer();
  await expect.soft(ui.area('Sandbox')).toHaveCSS('outline-style', 'solid');

  await test.step('the clients below a diagram do not scroll it out of view', async () => {
    await page.getByRole('tab', { name: 'Sequence' }).click();
    await expect(page.getByRole('region', { name: 'Clients' })).toBeVisible();
    await expect(ui.status).toBeInViewport();
    await page.getByRole('tab', { name: 'System' }).click();
  });

  await test.step('Esc closes the editor and keeps what was typed', async () => {
    await producer.nextRecord.click();
    const key = producer.editor.getByLabel('Key', { exact: true });
    await key.fill('주문');
    await key.press('Escape');
    await expect.soft(producer.nextRecord).toHaveText('next 주문');
    await expect.soft(producer.nextRecord).toBeFocused();
  });

  await test.step('a switch that is on has a knob, and Deliver next stays under the pointer', async () => {
    await producer.press('Send');
    await expect(page.getByRole('gridcell').first()).toBeVisible();
    await ui.stepSwitch.click();
    const readColours = (input: Element) =>
      [null, '::after'].map((part) => getComputedStyle(input, part).backgroundColor);
    const [track, knob] = await ui.stepSwitch.evaluate(readColours);
    expect.soft(knob).not.toBe(track);

    const deliver = ui.button('Deliver next');
    const tops = new Set<number | undefined>();
    await producer.press('Commit');
    for (const headline of ['sent EndTxn', 'decided to commit', 'EndTxn response', 'has the COMMIT marker']) {
      await expect(ui.status).toContainText(headline);
      // Playwright scrolls the page when it retries a click on a button that is still busy.
      await expect(deliver).toBeEnabled();
      tops.add((await deliver.boundingBox())?.y);
      await deliver.click();
    }
    expect.soft([...tops]).toHaveLength(1);
    await ui.stepSwitch.click();
  });

  await test.step("the inspector covers neither the selected marker nor the marker's bytes", async () => {
    const marker = page.getByRole('gridcell', { name: /COMMIT/ });
    await marker.click();
    const openHexView = ui.inspector.getByRole('button', { name: 'Open in hex view' });
    await expect(openHexView).toBeVisible();
    await expect(marker).toBeInViewport();
    await openHexView.click();
    for (const width of [683, 960]) {
      await page.setViewportSize({ width, height: 675 });
      await expect.soft(page.getByRole('listbox')).toBeInViewport({ ratio: 0.9 });
      await ui.button('Copy the bytes').click({ trial: true });
    }
  });

  await test.step('a dialog takes the focus from a button with a tooltip', async () => {
    await ui.button('Settings').press('Control+k');
    await page.getByRole('combobox').fill('no-such-key');
    await expect(page.getByRole('option', { name: /no-such-key/, selected: true })).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog', { name: 'Search records' }).getByRole('textbox')).toBeFocused();
  });
});
