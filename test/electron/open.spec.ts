import fs from 'node:fs';
import path from 'node:path';
import { expect } from '@playwright/test';
import { FIXTURES, LOG_DIRECTORY, test } from './desktop-window.ts';

const PARTITION = path.join(LOG_DIRECTORY, 'orders-0');
const CORRUPT_SEGMENT = path.join(
  FIXTURES,
  'corrupt/cut-last-batch/data/cut-last-batch-0/00000000000000000027.log',
);

/** Lists a directory recursively, with sizes and modification times. */
function listFiles(directory: string): readonly string[] {
  return fs.readdirSync(directory, { recursive: true, encoding: 'utf8' }).map((name) => {
    const { size, mtimeMs } = fs.statSync(path.join(directory, name));
    return `${name} ${size} ${mtimeMs}`;
  });
}

test('opens directories and every file type from the menu without modifying them', async ({ desktop }) => {
  const before = listFiles(LOG_DIRECTORY);
  const window = await desktop.start();
  const { page } = window;

  await test.step('opens a log directory', async () => {
    await window.stubOpenDialog(LOG_DIRECTORY);
    await window.clickMenuItem('open-directory');
    await expect(window.sources.selected('data')).toBeVisible();
    expect(await window.readDialogOptions()).toMatchObject({ properties: ['openDirectory'] });
    await expect(page.getByRole('grid', { name: 'Records of orders-0' })).toBeVisible();
  });

  await test.step('opens a partition directory', async () => {
    await window.stubOpenDialog(PARTITION);
    await window.clickMenuItem('open-directory');
    await expect(window.sources.selected('orders-0')).toBeVisible();
  });

  const files = [
    ...['.log', '.index', '.timeindex', '.txnindex'].map((end) => `orders-0/00000000000000000000${end}`),
    'orders-0/00000000000000000024.snapshot',
    'orders-0/leader-epoch-checkpoint',
    'orders-0/partition.metadata',
    'replication-offset-checkpoint',
    'meta.properties',
  ];
  for (const file of files) {
    await test.step(file, async () => {
      const name = path.basename(file);
      await window.stubOpenDialog(path.join(LOG_DIRECTORY, file));
      await window.clickMenuItem('open-file');
      await expect(window.sources.selected(name)).toBeVisible();
      expect(await window.readDialogOptions()).toMatchObject({ properties: ['openFile', 'showHiddenFiles'] });
      if (name.endsWith('.log'))
        await expect(page.getByRole('grid', { name: 'Records of orders-0' })).toBeVisible();
      else await expect(page.getByRole('listbox', { name: /^Fields of / })).toBeVisible();
    });
  }

  await test.step('opens nothing if the dialog is cancelled', async () => {
    await window.stubOpenDialog(null);
    await window.clickMenuItem('open-file');
    await expect.poll(() => window.readDialogOptions()).not.toBeNull();
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await window.sources.expectOpened(['data', 'orders-0', ...files.map((file) => path.basename(file))]);
  });
  expect(listFiles(LOG_DIRECTORY)).toEqual(before);
});

test('opens paths with keyboard shortcuts and from the in-window dialog', async ({ desktop }) => {
  const window = await desktop.start();
  await window.stubOpenDialog(PARTITION);
  await window.pressShortcut('O', 'shift');
  await expect(window.sources.selected('orders-0')).toBeVisible();
  await window.stubOpenDialog(CORRUPT_SEGMENT);
  await window.pressShortcut('O');
  await expect(window.sources.selected(path.basename(CORRUPT_SEGMENT))).toBeVisible();
  // In a narrow window, the inspector covers this button.
  await window.page.getByRole('button', { name: 'Open a directory or file' }).press('Enter');
  await window.stubOpenDialog(LOG_DIRECTORY);
  await window.page.getByRole('button', { name: 'Choose a directory' }).click();
  await expect(window.sources.selected('data')).toBeVisible();
  await expect(window.page.getByRole('dialog')).toHaveCount(0);
});

test('opens paths from the command line and from a second instance', { tag: '@long' }, async ({
  desktop,
}) => {
  const window = await desktop.start({ args: [LOG_DIRECTORY] });
  await expect(window.sources.selected('data')).toBeVisible();

  await test.step("resolves a relative path against the second instance's working directory", async () => {
    const { status } = await desktop.run({ args: ['orders-1'], cwd: LOG_DIRECTORY });
    expect(status).toBe(0);
    await expect(window.sources.selected('orders-1')).toBeVisible();
  });

  await test.step('opens several paths at once', async () => {
    await desktop.run({ args: ['orders-2', 'out-0', 'meta.properties'], cwd: LOG_DIRECTORY });
    await window.sources.expectOpened(['data', 'orders-1', 'orders-2', 'out-0', 'meta.properties']);
  });

  await test.step('handles the macOS open-file event', async () => {
    await window.app.evaluate(({ app }, file) => {
      app.emit('open-file', { preventDefault: () => undefined }, file);
    }, CORRUPT_SEGMENT);
    await expect(window.sources.selected(path.basename(CORRUPT_SEGMENT))).toBeVisible();
  });

  await test.step('shows an error until the next request to open something', async () => {
    const [broken, good] = [
      desktop.path('broken.fence'),
      path.join(FIXTURES, 'snapshots/fencing-replay.fence'),
    ];
    const dialog = window.page.getByRole('dialog');
    fs.writeFileSync(broken, 'x');
    await desktop.run({ args: [broken, LOG_DIRECTORY] });
    await expect(window.page.getByRole('banner', { includeHidden: true }).first()).toContainText('data');
    await expect.soft(dialog).toContainText(/Cannot open broken\.fence.*\. Nothing was imported/);
    await window.labPage.button('Cancel').click();
    await desktop.run({ args: [good] });
    await expect(window.page).toHaveTitle(/^Replay/);
    await expect(dialog).toBeHidden();
  });

  await test.step('keeps open sources and accepts new paths after a reload', async () => {
    await window.page.reload();
    await expect(window.labPage.area('Inspect')).toBeVisible();
    await window.app.evaluate(({ app }, file) => {
      app.emit('open-file', { preventDefault: () => undefined }, file);
    }, PARTITION);
    await expect(window.sources.selected('orders-0')).toBeVisible();
    await window.sources.choose(/^data /);
    await expect(window.sources.selected('data')).toBeVisible();
  });
});

test('opens dropped files and directories in place', { tag: '@long' }, async ({ desktop }) => {
  const window = await desktop.start();
  await window.drop(CORRUPT_SEGMENT);
  await expect(window.sources.selected(path.basename(CORRUPT_SEGMENT))).toBeVisible();
  await expect(
    window.page.getByRole('alert').filter({ hasText: 'Parsing stopped at byte 175' }),
  ).toBeVisible();
  await window.drop(LOG_DIRECTORY);
  await expect(window.sources.selected('data')).toBeVisible();
  await test.step('opens several dropped paths', async () => {
    await window.drop(path.join(LOG_DIRECTORY, 'orders-1'), path.join(LOG_DIRECTORY, 'meta.properties'));
    await window.sources.expectOpened([
      path.basename(CORRUPT_SEGMENT),
      'data',
      'orders-1',
      'meta.properties',
    ]);
  });
});

test('opens a dropped file while the element under the pointer is replaced', async ({ desktop }) => {
  const window = await desktop.start();
  // A live view replaces its elements, and events at a removed element do not reach the window.
  await window.page.evaluate(`{
    const replace = () => {
      document.getElementById('live')?.remove();
      const view = Object.assign(document.createElement('div'), { id: 'live' });
      Object.assign(view.style, { position: 'fixed', inset: 0 });
      document.querySelector('main').append(view);
    };
    replace();
    for (const type of ['dragenter', 'dragover']) addEventListener(type, replace);
  }`);
  await window.drop(CORRUPT_SEGMENT);
  await expect(window.sources.selected(path.basename(CORRUPT_SEGMENT))).toBeVisible();
});

test('searches an opened directory and connects to a cluster', async ({ desktop }) => {
  const window = await desktop.start();
  const { page, sources } = window;
  const bootstrap = String(await page.getByRole('banner').getByText(/:\d+$/).textContent());
  await window.stubOpenDialog(path.join(FIXTURES, 'kafka-directories/framed-values'));
  await window.clickMenuItem('open-directory');
  await page.locator('[data-filter] input').fill('heron');
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').getByText('value: {"ferry":"Heron","cars":120}').dblclick();
  await expect(page.locator('pre', { hasText: '"cars": 120' })).toBeVisible();

  await sources.choose('Connect to a remote cluster');
  await page.getByLabel('bootstrap.servers').fill(bootstrap);
  await page.getByRole('button', { name: 'Connect', exact: true }).click();
  await expect(sources.selected(bootstrap)).toBeVisible();
});
