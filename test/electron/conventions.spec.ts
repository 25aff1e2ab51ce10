import fs from 'node:fs';
import path from 'node:path';
import { expect } from '@playwright/test';
import { type DesktopWindow, LOG_DIRECTORY, test } from './desktop-window.ts';

const readBounds = ({ app }: DesktopWindow) =>
  app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.getBounds());

const listRecent = ({ app }: DesktopWindow) =>
  app.evaluate(({ Menu }) =>
    Menu.getApplicationMenu()
      ?.getMenuItemById('open-recent')
      ?.submenu?.items.map(({ label }) => label)
      .slice(0, -2),
  );

test('remembers the window, the folders of the dialogs and recent paths', { tag: '@long' }, async ({
  desktop,
}) => {
  const first = await desktop.start();
  // A window that does not fit the screen is not restored as it was.
  const area = await first.app.evaluate(({ screen }) => screen.getPrimaryDisplay().workArea);
  const [width, height] = [Math.min(683, area.width), Math.min(660, area.height)];
  const x = area.x + Math.min(30, area.width - width);
  const bounds = { x, y: area.y + Math.min(40, area.height - height), width, height };
  await first.app.evaluate(
    ({ BrowserWindow }, wanted) => BrowserWindow.getAllWindows()[0]?.setBounds(wanted),
    bounds,
  );
  await expect.poll(() => readBounds(first)).toEqual(bounds);

  await test.step('starts in the home folder if the system has no Documents folder', async () => {
    const home = await first.app.evaluate(({ app }) => {
      const getPath = app.getPath.bind(app);
      app.getPath = (name) => {
        if (name === 'documents') throw new Error("Failed to get 'documents' path");
        return getPath(name);
      };
      return getPath('home');
    });
    await first.stubOpenDialog(null);
    await first.clickMenuItem('open-file');
    await expect.poll(() => first.readDialogOptions()).toMatchObject({ defaultPath: home });
  });

  await first.stubOpenDialog(LOG_DIRECTORY);
  await first.clickMenuItem('open-directory');
  await expect.poll(() => listRecent(first)).toEqual([LOG_DIRECTORY.replaceAll('\\', '/')]);
  await first.stubSaveDialog(desktop.path('saved.txt'));
  await first.clickMenuItem('save-diagnostics');
  await expect(() =>
    expect(fs.readFileSync(desktop.path('saved.txt'), 'utf8')).toContain('opened.changed'),
  ).toPass();
  await first.app.close();

  const second = await desktop.start();
  expect(await readBounds(second)).toEqual(bounds);
  await second.stubOpenDialog(null);
  await second.clickMenuItem('open-file');
  await expect
    .poll(() => second.readDialogOptions())
    .toMatchObject({ defaultPath: path.dirname(LOG_DIRECTORY) });
  await second.clickMenuItem('recent-0');
  await expect(second.sources.selected('data')).toBeVisible();
  await second.clickMenuItem('clear-recent');
  expect(await listRecent(second)).toEqual([]);

  await second.clickMenuItem('shortcuts');
  await second.page.getByRole('dialog', { name: 'Keyboard shortcuts' }).getByLabel('Close').click();
  await second.clickMenuItem('export');
  await test.step('a text field has a context menu', async () => {
    const roles = await second.app.evaluateHandle(({ Menu }) => {
      const shown: unknown[] = [];
      Menu.prototype.popup = function () {
        shown.push(...this.items.map(({ role }) => role));
      };
      return shown;
    });
    await second.page.getByRole('textbox', { name: 'Title' }).click({ button: 'right' });
    await expect.poll(() => roles.jsonValue()).toEqual(['cut', 'copy', 'paste', 'selectall']);
    await second.page.keyboard.press('Escape');
  });

  await second.clickMenuItem('about');
  await expect(second.page.getByRole('dialog', { name: 'About Fencepost' })).toContainText(/Electron \d+/);
  await second.stubSaveDialog(null);
  await second.labPage.button('Save diagnostics').click();
  await expect
    .poll(() => second.readDialogOptions())
    .toMatchObject({ defaultPath: desktop.path('fencepost-diagnostics.txt') });
});
