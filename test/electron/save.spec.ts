import fs from 'node:fs';
import path from 'node:path';
import { expect } from '@playwright/test';
import { ExportDialog } from '../e2e/pages/export-dialog.ts';
import { claimDirectory } from '../support/lab/claim-directory.ts';
import { copyRecursively } from '../support/system/files.ts';
import { requireFeature } from '../support/system/system-features.ts';
import { LOG_DIRECTORY, test } from './desktop-window.ts';

/** Returns a directory that the current user cannot write to, even as root. */
function getUnwritableDirectory(folder: string): string {
  if (process.getuid?.() === 0) return '/sys/kernel';
  fs.mkdirSync(folder, { mode: 0o500 });
  return folder;
}

test('exports a snapshot to the chosen path and reopens it', { tag: '@long' }, async ({ desktop }) => {
  requireFeature(test, 'permissions');
  const window = await desktop.start();
  const { page, labPage } = window;
  const archivePath = desktop.path('zombie.fence');
  const dialog = new ExportDialog(page);
  const exportTo = async (file: string | null): Promise<void> => {
    await dialog.close();
    await dialog.open();
    await window.stubSaveDialog(file);
    await dialog.saveButton.click();
    await expect.poll(() => window.readDialogOptions()).not.toBeNull();
  };
  await labPage.step('Start producer A').click();
  await expect(labPage.step('Pause A')).toBeEnabled();
  await dialog.open();

  await test.step('writes nothing if the dialog is cancelled', async () => {
    const before = fs.readdirSync(desktop.folder);
    await exportTo(null);
    expect(await window.readDialogOptions()).toMatchObject({
      filters: [{ name: 'Log snapshot', extensions: ['fence'] }],
      properties: ['createDirectory', 'showOverwriteConfirmation'],
    });
    await expect(page.getByText(/^Saved .*\.fence /)).toHaveCount(0);
    expect(fs.readdirSync(desktop.folder)).toEqual(before);
  });

  await test.step('writes the archive', async () => {
    await exportTo(archivePath);
    await expect(page.getByText(/^Saved zombie\.fence /)).toBeVisible();
    await expect(page.getByText(`to ${archivePath}`)).toBeVisible();
    expect(fs.readFileSync(archivePath).subarray(0, 2).toString()).toBe('PK');
  });

  await test.step('shows that file, and no other, in its folder', async () => {
    const shown = await window.app.evaluateHandle(({ shell }) => {
      const paths: string[] = [];
      shell.showItemInFolder = (file) => void paths.push(file);
      return paths;
    });
    await page.evaluate((other) => globalThis.window.fencepost?.showInFolder(other), desktop.folder);
    await labPage.button('Show in folder').click();
    await expect.poll(() => shown.jsonValue()).toEqual([archivePath]);
  });

  await test.step('overwrites an existing file that the user confirmed', async () => {
    fs.writeFileSync(archivePath, 'something else, and longer than nothing');
    await exportTo(archivePath);
    await expect.poll(() => fs.readFileSync(archivePath).subarray(0, 2).toString()).toBe('PK');
  });

  await test.step('reports an unwritable path and leaves no partial file', async () => {
    const forbidden = getUnwritableDirectory(desktop.path('forbidden'));
    await exportTo(path.join(forbidden, 'zombie.fence'));
    const alert = page.getByRole('dialog').getByRole('alert');
    await expect(alert).toContainText('Cannot write zombie.fence: permission denied');
    await expect(alert).toContainText('check the owner and permissions');
    await exportTo(desktop.path('gone', 'zombie.fence'));
    await expect(alert).toContainText('no such file or directory');
    fs.mkdirSync(desktop.path('folder.fence'));
    await exportTo(desktop.path('folder.fence'));
    await expect(alert).toContainText('Cannot write folder.fence: it is a directory');
    await dialog.close();
    await page.getByRole('radio', { name: '한국어' }).click();
    await labPage.button('내보내기').click();
    await labPage.button('저장').click();
    await expect(alert).toContainText('디렉터리입니다');
    await page.keyboard.press('Escape');
    await page.getByRole('radio', { name: 'EN' }).click();
    expect(fs.readdirSync(desktop.folder).filter((name) => name.includes('.partial'))).toEqual([]);
    expect(fs.existsSync(path.join(forbidden, 'zombie.fence.partial'))).toBe(false);
  });

  await test.step('opens the archive from a second instance and from the source menu', async () => {
    await desktop.run({ args: [archivePath] });
    await expect(window.sources.selected('zombie.fence')).toBeVisible();
    await labPage.button('Snapshot details').click();
    await expect(labPage.inspector).toContainText('a running lab');
    await window.stubOpenDialog(archivePath);
    await window.sources.choose('Open a log snapshot');
    await expect(window.sources.selected('zombie.fence (2)')).toBeVisible();
  });
});

test('saves records, a segment and a partition to the chosen paths', async ({ desktop }) => {
  const data = desktop.path('data');
  copyRecursively(LOG_DIRECTORY, data);
  claimDirectory(data);
  const window = await desktop.start({ data });
  const { page, labPage } = window;
  await labPage.goTo('Logs');
  await labPage.partition('orders-0').click();
  const log = '00000000000000000000.log';
  const before = fs.readFileSync(path.join(data, 'orders-0', log));
  const save = async (choice: string | RegExp, file: string | null): Promise<void> => {
    await window.stubSaveDialog(file);
    await page.getByRole('button', { name: 'Save as a file' }).click();
    await page.getByRole('button', { name: choice }).click();
    await expect.poll(() => window.readDialogOptions()).not.toBeNull();
  };
  const saveAndRead = async (choice: string | RegExp, name: string): Promise<Buffer> => {
    const file = desktop.path(name);
    await save(choice, file);
    await expect(page.getByText(new RegExp(`^Saved ${name} `))).toBeVisible();
    return fs.readFileSync(file);
  };

  const csv = (await saveAndRead('Records as CSV', 'r.csv')).toString().trim().split('\r\n');
  expect(csv).toHaveLength(1 + 24);
  expect(csv[0]).toMatch(/^offset,timestamp,verdict,/);
  const json = JSON.parse((await saveAndRead('Records as JSON', 'r.json')).toString());
  expect(json).toHaveLength(24);
  expect((await saveAndRead(/^Segment /, 's.log')).equals(before)).toBe(true);
  expect((await saveAndRead('Partition’s Kafka files as ZIP', 'p.zip')).subarray(0, 2).toString()).toBe('PK');

  await test.step('shows no error if the dialog is cancelled', async () => {
    await save('Records as CSV', null);
    await expect(page.getByText(/was not saved|Cannot write/)).toHaveCount(0);
  });
  await test.step('reports a missing target directory', async () => {
    await save('Records as CSV', desktop.path('gone', 'r.csv'));
    await expect(page.getByText('Cannot write r.csv: no such file or directory')).toBeVisible();
  });
  expect(fs.readdirSync(desktop.folder).sort()).toEqual([
    'data',
    'p.zip',
    'r.csv',
    'r.json',
    's.log',
    'user',
  ]);
});
