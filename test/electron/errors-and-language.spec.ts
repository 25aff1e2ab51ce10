import fs from 'node:fs';
import path from 'node:path';
import { expect } from '@playwright/test';
import { requireFeature } from '../support/system/system-features.ts';
import { FIXTURES, test } from './desktop-window.ts';

/** Creates a file that even root cannot open: a symbolic link to itself. */
function makeUnreadable(file: string): string {
  fs.symlinkSync(path.basename(file), file);
  return file;
}

/** On macOS, the application menu comes first and has the Quit item. */
const FILE_MENU =
  process.platform === 'darwin'
    ? { index: 1, lastItem: { en: 'Close Window', ko: '창 닫기' } }
    : { index: 0, lastItem: { en: 'Quit Fencepost', ko: 'Fencepost 종료' } };

const LANGUAGES = [
  {
    language: 'EN',
    cancel: 'Cancel',
    dialog: 'Open read-only',
    missing: (file: string) => `${file} does not exist.`,
    notALog: 'letter.txt is not a Kafka log file. Expected a 20-digit offset',
    noPartition: 'empty contains no partitions. Expected directories such as orders-0',
    unreadable: (file: string) => `${file} cannot be read: it is a circular symbolic link`,
    packMissing: 'Cannot open gone.fence: no such file or directory',
    packRefused: 'Cannot open letter.fence:',
  },
  {
    language: '한국어',
    cancel: '취소',
    dialog: '읽기 전용으로 열기',
    missing: () => /nothing\S* 경로가 없습니다\./,
    notALog: /letter\.txt 파일은 Kafka 로그 파일이 아닙니다\./,
    noPartition: /empty\S+ 파티션이 없습니다/,
    unreadable: () => /000\.log 경로를 읽을 수 없습니다: .*링크/,
    packMissing: /gone\.fence 파일을 열지 못했습니다/,
    packRefused: /letter\.fence 파일을 열지 못했습니다/,
  },
] as const;

test('shows a localised error for a path that cannot be opened and stays usable', async ({ desktop }) => {
  requireFeature(test, 'symlinks');
  const letter = desktop.path('letter.txt');
  fs.writeFileSync(letter, 'dear all');
  fs.copyFileSync(letter, desktop.path('letter.fence'));
  fs.mkdirSync(desktop.path('empty'));
  const unreadable = makeUnreadable(desktop.path('00000000000000000000.log'));
  const missing = desktop.path('nothing');
  const window = await desktop.start({ args: [missing] });
  const { page } = window;

  for (const messages of LANGUAGES) {
    await test.step(messages.language, async () => {
      const dialog = page.getByRole('dialog', { name: messages.dialog });
      const dismiss = async (): Promise<void> => {
        await dialog.getByRole('button', { name: messages.cancel }).click();
        await expect(dialog).toHaveCount(0);
      };
      if (messages.language !== 'EN') {
        await page.getByRole('radio', { name: messages.language }).click();
        await window.stubOpenDialog(missing);
        await window.clickMenuItem('open-directory');
      }
      await expect(dialog).toContainText(messages.missing(missing));
      await expect(dialog.getByRole('textbox')).toHaveValue(missing);
      await dismiss();
      for (const [file, expected] of [
        [letter, messages.notALog],
        [desktop.path('empty'), messages.noPartition],
        [unreadable, messages.unreadable(unreadable)],
      ] as const) {
        await window.drop(file);
        await expect(dialog).toContainText(expected);
        await dismiss();
      }
      for (const [name, expected] of [
        ['gone.fence', messages.packMissing],
        ['letter.fence', messages.packRefused],
      ] as const) {
        await window.stubOpenDialog(desktop.path(name));
        await window.clickMenuItem('open-file');
        await expect(dialog).toContainText(expected);
        await dismiss();
      }
    });
  }

  await test.step('opens the valid path when dropped together with an invalid one', async () => {
    const good = path.join(FIXTURES, 'log-dirs/plain/data');
    await window.drop(letter, good);
    const dialog = page.getByRole('dialog', { name: '읽기 전용으로 열기' });
    await expect(dialog).toContainText('letter.txt');
    await dialog.getByRole('button', { name: '취소' }).click();
    await expect(page.getByRole('button', { name: '소스 data' })).toBeVisible();
  });
});

test("the menu and native dialogs follow the window's language", { tag: '@long' }, async ({ desktop }) => {
  const window = await desktop.start();
  const { app, page } = window;
  const labels = (): Promise<readonly (readonly string[])[]> =>
    app.evaluate(({ Menu }) =>
      (Menu.getApplicationMenu()?.items ?? []).map(({ label, submenu }) => [
        label,
        ...(submenu?.items ?? []).filter(({ type }) => type !== 'separator').map((item) => item.label),
      ]),
    );
  expect((await labels())[FILE_MENU.index]).toEqual([
    'File',
    'Open File…',
    'Open Directory…',
    'Open Recent',
    'Export…',
    FILE_MENU.lastItem.en,
  ]);
  const appName = await app.evaluate((electron) => electron.app.name);
  const english = (await labels()).flat().filter((label) => label !== appName);

  await page.getByRole('radio', { name: '한국어' }).click();
  await expect
    .poll(async () => (await labels())[FILE_MENU.index])
    .toEqual(['파일', '파일 열기…', '디렉터리 열기…', '최근 항목 열기', '내보내기…', FILE_MENU.lastItem.ko]);
  expect((await labels()).flat().filter((label) => english.includes(label))).toEqual([]);
  const keys = await app.evaluate(({ Menu }) =>
    ['open-file', 'open-directory'].map((id) => Menu.getApplicationMenu()?.getMenuItemById(id)?.accelerator),
  );
  expect(keys).toEqual(['CmdOrCtrl+O', 'CmdOrCtrl+Shift+O']);

  await window.stubOpenDialog(null);
  await window.pressShortcut('O');
  await expect
    .poll(async () => (await window.readDialogOptions())?.['title'])
    .toBe('Kafka 파일이나 로그 스냅샷을 읽기 전용으로 열기');
  await page.getByRole('banner').getByRole('button', { name: '내보내기' }).click();
  await window.stubSaveDialog(null);
  await page.getByRole('button', { name: '저장', exact: true }).click();
  await expect
    .poll(() => window.readDialogOptions())
    .toMatchObject({
      title: '다른 이름으로 저장',
      filters: [{ name: '로그 스냅샷', extensions: ['fence'] }],
    });

  await test.step('keeps the language after a restart', async () => {
    await app.close();
    const restarted = await desktop.start();
    const file = () =>
      restarted.app.evaluate(
        ({ Menu }, index) => Menu.getApplicationMenu()?.items[index]?.label,
        FILE_MENU.index,
      );
    await expect.poll(file).toBe('파일');
  });
});

test('copies a report to the system clipboard', async ({ desktop }) => {
  const folder = path.join(FIXTURES, 'corrupt/cut-last-batch/data/cut-last-batch-0');
  const { app, page } = await desktop.start({ args: [path.join(folder, '00000000000000000027.log')] });
  await app.evaluate(({ BrowserWindow, clipboard }) => {
    clipboard.clear();
    BrowserWindow.getAllWindows()[0]?.focus();
  });
  await page.getByRole('button', { name: 'Copy this report' }).click();
  await expect.poll(() => app.evaluate(({ clipboard }) => clipboard.readText())).toContain('byte 175');
});
