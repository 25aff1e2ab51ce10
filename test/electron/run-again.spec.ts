/** A speaker prepares a talk in the sandbox, removes its wrong clicks, and gives it again on later days. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, type Page } from '@playwright/test';
import { isProcessAlive } from '#core/platform/node/process-info.ts';
import { ExportDialog } from '../e2e/pages/export-dialog.ts';
import { PresenterPage } from '../e2e/pages/presenter-page.ts';
import { RecipePage } from '../e2e/pages/recipe-page.ts';
import { WhatIfPage } from '../e2e/pages/what-if-page.ts';
import { type DesktopWindow, test } from './desktop-window.ts';

const TITLE = 'Why order-svc was fenced';
const ORDERS = Array.from({ length: 20 }, (_, index) =>
  JSON.stringify({
    schema: 'https://schemas.shop.example/orders/order-placed/v3',
    source: { service: 'checkout', region: 'ap-northeast-2', channel: 'mobile' },
    orderId: `ORD-${1001 + index}`,
    customer: '김서연',
    items: [{ sku: 'TEA-GREEN-100', quantity: index + 1, unitPrice: 12_900 }],
    currency: 'KRW',
  }),
);
/** The number of records, markers and rejected writes in the picture before each step, and after the last. */
const CELL_COUNTS = [0, 1, 2, 3, 3, 4, 5, 6, 6, 7];

/** Records a zombie's run with two wrong clicks: a rolled segment, and an extra consumer. */
async function prepareTalk({ page, labPage }: DesktopWindow): Promise<void> {
  await labPage.openSandbox();
  const a = await labPage.addProducer({
    name: 'order-svc',
    transactionalId: 'order-svc',
    topic: 'shop.orders',
  });
  await a.nextRecord.click();
  await a.editor.getByRole('radio', { name: 'List' }).click();
  await a.editor.getByLabel('Text of the list').fill(ORDERS.join('\n'));
  await a.editor.getByLabel('Key', { exact: true }).click();
  await page.getByRole('option', { name: 'orderId' }).click();
  await expect(a.nextRecord).toHaveText('next ORD-1001');
  await a.nextRecord.click();
  const expectCell = (name: RegExp) => expect(page.getByRole('gridcell', { name }).first()).toBeVisible();
  await a.press('Send');
  await a.press('Commit');
  await expectCell(/COMMIT/);
  await labPage.button('Roll segment').first().click();
  await a.press('Send');
  await expectCell(/ORD-1002/);
  await a.press('Pause');
  const b = await labPage.startSecondInstance(a);
  await b.press('Send');
  await b.press('Commit');
  await labPage.button('Add consumer').click();
  await expect(labPage.client('C')).toContainText('ORD-1002');
  await labPage.selectClient('A');
  await a.press('Resume');
  await a.press('Send');
  await expectCell(/rejected/);
}

/** Starts the experiment of the source on screen, and waits for its first step. */
async function runAgain(page: Page, unticked: readonly RegExp[] = []): Promise<void> {
  await page
    .getByRole('button', { name: /^(Run again|다시 실행)$/ })
    .first()
    .click();
  const dialog = page.getByRole('dialog');
  for (const name of unticked) await dialog.getByRole('checkbox', { name }).uncheck();
  await Promise.all([
    page.waitForEvent('load'),
    dialog.getByRole('button', { name: /^(Start|시작)$/ }).click(),
  ]);
  await new RecipePage(page).hasStep();
}

/** Plays the talk without its wrong clicks, exports that run, and quits. */
async function correctTalk(window: DesktopWindow, file: string): Promise<void> {
  const { page } = window;
  await runAgain(page, [/Roll/, /Consumer C/]);
  await new RecipePage(page).finish();
  await window.labPage.button('Export this run').click();
  const dialog = new ExportDialog(page);
  await dialog.root.getByRole('textbox', { name: 'Title' }).fill(TITLE);
  await window.stubSaveDialog(file);
  await dialog.saveButton.click();
  await expect(dialog.root.getByText(/^Saved talk\.fence /)).toBeVisible();
  await window.app.close();
}

async function startSavedTalk({ page }: DesktopWindow): Promise<void> {
  await page.getByRole('button', { name: /^(Source|소스) / }).click();
  await page
    .getByRole('menuitem', { name: new RegExp(`^${TITLE}`) })
    .last()
    .click();
  await expect(page.getByRole('heading', { name: TITLE })).toBeVisible();
  await runAgain(page);
}

/** Presents with Space alone. Returns the words of each slide, and the keys, statuses and numbers of its cells, which are the same in both languages. */
async function giveTalk(page: Page): Promise<{ words: string[]; cells: string[][] }> {
  const [presenter, bar] = [new PresenterPage(page), new RecipePage(page)];
  const cells = presenter.main.getByRole('gridcell');
  const slides = { words: [] as string[], cells: [] as string[][] };
  async function readSlide(): Promise<void> {
    slides.words.push((await presenter.main.locator('header').first().textContent()) ?? '');
    slides.cells.push(
      await cells.evaluateAll((all) =>
        all.map(
          ({ dataset, ariaLabel }) =>
            `${dataset['names']} ${dataset['colour']} ${ariaLabel?.match(/\d+/g)?.sort()}`,
        ),
      ),
    );
    await presenter.expectLegibleSlide();
  }
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await presenter.open();
  for (const count of CELL_COUNTS) {
    await bar.hasStep();
    await expect(bar.next).not.toHaveAttribute('aria-busy');
    await expect(cells).toHaveCount(count);
    await readSlide();
    if (slides.words.length < CELL_COUNTS.length) await page.keyboard.press('Space');
  }
  await bar.expectStatus('ended');
  await bar.showResults();
  await readSlide();
  return slides;
}

/** Returns the user's own logs and client settings. */
function readOwnLab(data: string): { logs: string[]; clients: unknown } {
  const names = fs.readdirSync(data, { recursive: true, encoding: 'utf8' }).sort();
  const read = (pattern: RegExp, encoding: BufferEncoding) =>
    names
      .filter((name) => pattern.test(name))
      .map((name) => fs.readFileSync(path.join(data, name), encoding));
  const [settings = ''] = read(/fencepost-clients\.json$/, 'utf8');
  return { logs: read(/shop\.orders.*\.log$/, 'hex'), clients: JSON.parse(settings).clients };
}

/** Kills the application while the zombie is paused. Returns the IDs of its OS processes, including the clients'. */
async function killMidTalk(window: DesktopWindow): Promise<readonly number[]> {
  const { app, page, labPage } = window;
  const osPids = await app.evaluate((electron) => electron.app.getAppMetrics().map(({ pid }) => pid));
  await new RecipePage(page).press(...Array<string>(6).fill('Play this step'));
  await new RecipePage(page).hasStep();
  await expect(labPage.client('A')).toHaveAccessibleName(/paused/);
  for (const label of ['A', 'B']) {
    await labPage.selectClient(label);
    await labPage.pressOption('Output and details');
    await expect(labPage.inspector).toContainText(`Producer ${label}`);
    osPids.push(Number(/OS process\s*(\d+)/.exec((await labPage.inspector.textContent()) ?? '')?.[1]));
  }
  expect(osPids.slice(-2).filter(isProcessAlive)).toHaveLength(2);
  expect(listTemporaryDirectories(osPids)).not.toEqual([]);
  app.process().kill('SIGKILL');
  return osPids;
}

function listTemporaryDirectories(owners: readonly number[]): string[] {
  return fs.readdirSync(os.tmpdir()).filter((name) => owners.some((owner) => name.includes(`-pid${owner}-`)));
}

test('a corrected talk can be given with Space on the next day', async ({ desktop }) => {
  const first = await desktop.start();
  await prepareTalk(first);
  await correctTalk(first, desktop.path('talk.fence'));
  const window = await desktop.start();
  await startSavedTalk(window);
  const { words } = await giveTalk(window.page);
  expect(words.at(-2)).toMatch(/rejected/);
  expect(words.at(-1)).toMatch(/same as in the original run/);
});

test('a changed talk ends on what followed, which a child process has worked out', async ({ desktop }) => {
  const window = await desktop.start();
  const { page, labPage } = window;
  await prepareTalk(window);
  const whatIf = new WhatIfPage(page);
  await whatIf.open();
  await whatIf.play(/read_uncommitted\?/);
  await Promise.all([page.waitForEvent('load'), labPage.button('Start').click()]);
  const bar = new RecipePage(page);
  await bar.finish();
  await bar.showResults();
  await expect(whatIf.answer).toContainText(
    /With isolation.level=read_uncommitted for C, \S+ receives ORD-1002 twice/,
  );
});

for (const brokerCount of [1, 3])
  test(`a talk with ${brokerCount === 1 ? 'one broker' : 'three brokers'} has the same slides each time, and leaves the speaker’s lab alone`, async ({
    desktop,
  }) => {
    const file = desktop.path('talk.fence');
    const data = desktop.path(brokerCount === 1 ? 'data' : 'data-3-brokers');
    const first = await desktop.start();
    if (brokerCount === 3) {
      await first.labPage.button('1 broker').click();
      await first.labPage.button('Restart').click();
      await expect(first.labPage.button('3 of 3 brokers running')).toBeVisible();
    }
    await prepareTalk(first);
    await correctTalk(first, file);
    const ownLab = readOwnLab(data);
    expect(ownLab.logs).toHaveLength(3 * brokerCount);
    expect(ownLab.clients).toHaveLength(3);

    const window = await desktop.start();
    await startSavedTalk(window);
    const slides = await giveTalk(window.page);
    await window.page.keyboard.press('Escape');
    const presenter = new PresenterPage(window.page);
    await presenter.toggleLanguage();
    await window.page.emulateMedia({ colorScheme: 'dark' });
    await startSavedTalk(window);
    const korean = await giveTalk(window.page);
    expect(korean.cells).toEqual(slides.cells);
    expect(korean.words.filter((words) => !/[가-힣]/.test(words))).toEqual([]);
    await window.page.keyboard.press('Escape');
    await presenter.toggleLanguage();

    await startSavedTalk(window);
    const osPids = await killMidTalk(window);
    await expect.poll(() => osPids.filter(isProcessAlive)).toEqual([]);
    const next = await desktop.start();
    await next.labPage.openSandbox();
    await expect(next.labPage.clients).toHaveCount(3);
    await expect.poll(() => listTemporaryDirectories(osPids)).toEqual([]);
    await next.app.close();
    expect(readOwnLab(data)).toEqual(ownLab);

    const { page } = await desktop.start({ user: 'colleague', data: desktop.path('other'), args: [file] });
    await expect(page.getByRole('heading', { name: TITLE })).toBeVisible();
    await runAgain(page);
    expect(await giveTalk(page)).toEqual(slides);
  });
