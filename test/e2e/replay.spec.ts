import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { CallGate } from './call-gate.ts';
import { test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { PresenterPage } from './pages/presenter-page.ts';
import { StepControl } from './pages/step-control.ts';

const resolve = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url));

test('opens a log snapshot on its replay and steps through it', { tag: '@long' }, async ({ page, lab }) => {
  const ui = new LabPage(page);
  const headline = page.getByRole('region', { name: 'Narration' }).getByRole('heading');
  const notes = page.getByRole('list', { name: 'Author’s notes' });
  await ui.open(lab.url);
  await page
    .locator('input[type="file"]')
    .setInputFiles(resolve('test/fixtures/snapshots/fencing-replay.fence'));

  await test.step('shows the outcome with the rejected write', async () => {
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Who fenced A?');
    await expect(headline).toHaveText('A’s write was rejected. Nothing reached the log.');
    await expectNoViolations(page, 'replay');
    await ui.rejectedCell('demo-orders-0').click();
    await expect(ui.inspector).toContainText('INVALID_PRODUCER_EPOCH');
  });

  await test.step('shows each note with its step or record', async () => {
    await ui.button('Replay').click();
    await expect(headline).toHaveText('The log before producer A started');
    await expect(notes).toHaveCount(0);
    await page.keyboard.press('ArrowRight');
    await expect(headline).toContainText('A started, committed one transaction');
    await expect(notes.getByRole('listitem')).toHaveText([
      /demo-orders-0, offset 5\s*This record is aborted later/,
    ]);
    await ui.button('Next').click();
    await expect(notes).toContainText('Imagine a long GC pause');
  });

  await test.step('does not narrate the end of a step at a position inside it', async () => {
    const paused = /A is paused/;
    await expect(ui.timeline).toHaveCount(0);
    await ui.goTo('Logs');
    await ui.slider.press('ArrowLeft');
    await ui.addNote('Add a note at this position', 'Inside the step');
    await ui.goTo('Replay');
    await expect(headline).toHaveText(/^Partway through step/);
    await new StepControl(page).show(paused);
    await expect(headline).toHaveText(paused);
  });

  await test.step('presents the same step with the same notes', async () => {
    await ui.button('Present').click();
    const presenter = new PresenterPage(page);
    await expect(presenter.headline).toContainText('A is paused');
    await expect(presenter.main).toContainText('Imagine a long GC pause');
    await expect(presenter.main).toContainText('This record is aborted later');
    await page.keyboard.press('Escape');
  });

  await test.step('shows a note that the reader adds', async () => {
    await ui.addNote('Add a note at this position', 'Who aborts it?');
    await expect(notes).toContainText('Who aborts it?');
  });

  await test.step('edits a note at a position that no step has', async () => {
    const note = notes.getByRole('listitem').filter({ hasText: 'Inside the step' });
    await note.getByRole('button', { name: 'Edit note' }).click();
    const field = page.getByRole('dialog', { name: 'Note' }).getByRole('textbox');
    await expect(field).toHaveValue('Inside the step');
    await field.fill('Inside the step, edited');
    await field.press('Escape');
    await expect(note).toHaveText('Inside the step, edited');
  });

  await test.step('shows the same position in the other areas', async () => {
    await ui.goTo('Logs');
    await expect(page.getByRole('row', { name: /open/ }).first()).toBeVisible();
    await ui.button('Go to the end').click();
    await expect(page.getByRole('row', { name: /aborted/ }).first()).toBeVisible();
  });

  await test.step('returns to the replay through its tab', async () => {
    await ui.goTo('Replay');
    await expect(headline).toContainText('rejected');
    await page.keyboard.press('ArrowLeft');
    await expect(headline).not.toContainText('rejected');
  });
});

test('shows ten offsets of a log snapshot without scrolling', async ({ page, lab }, testInfo) => {
  const [ui, dialog] = [new LabPage(page), new ExportDialog(page)];
  const first = await lab.user.startProducer();
  await lab.user.killAndRestart(first);
  await lab.user.commitRoutinely(await lab.user.fence(first), 2);
  await page.setViewportSize({ width: 1366, height: 768 });
  await ui.open(lab.url);
  await ui.openSandbox();
  await dialog.open();
  const file = testInfo.outputPath('run.fence');
  await (await dialog.download()).saveAs(file);
  await dialog.close();
  await page.locator('input[type="file"]').setInputFiles(file);
  await expect(new StepControl(page).root).toBeInViewport({ ratio: 1 });
  const cells = page.getByRole('gridcell', { name: /, offset \d+,/ });
  await expect(cells.nth(9)).toBeAttached();
  for (const cell of await cells.all()) await expect(cell).toBeInViewport({ ratio: 0.99 });
  const listScrollers = (all: Element[]) =>
    all
      .filter((each) => getComputedStyle(each).overflow.includes('auto'))
      .filter((each) => each.scrollHeight > each.clientHeight + 1 || each.scrollWidth > each.clientWidth + 1)
      .map(({ className }) => className);
  await expect.poll(() => page.locator('main *').evaluateAll(listScrollers)).toEqual([]);
});

test('presents a demo of version 0.6.0 without hiding its second partition or its first records', {
  tag: '@long',
}, async ({ page, lab }) => {
  const [ui, presenter] = [new LabPage(page), new PresenterPage(page)];
  await ui.open(lab.url);
  await page.locator('input[type="file"]').setInputFiles(resolve('test/fixtures/snapshots/demo-0.6.0.fence'));
  await expect(page.getByRole('region', { name: 'Narration' })).toContainText('Without fencing');
  await presenter.open();
  const row = presenter.main.getByRole('region', { name: 'The same transactional.id' });
  await expect(row).toContainText(/demo-orders-0\s*\+ 1 more partition/);
  await expect(row.getByRole('list', { name: 'read_committed' }).getByRole('listitem')).toHaveCount(7);
  await presenter.press('PageUp');
  for (let order = 13; order <= 22; order++)
    await expect(page.getByRole('gridcell', { name: `key o-${order}` }).first()).toBeInViewport({
      ratio: 0.99,
    });
});

test(
  'opens a log snapshot without a history on its findings',
  { tag: '@long' },
  async ({ page, lab }, testInfo) => {
    const file = testInfo.outputPath('logs.fence');
    execFileSync(process.execPath, [
      resolve('dist/cli.cjs'),
      'export',
      resolve('test/fixtures/log-dirs/txn-basic/data'),
      '--out',
      file,
    ]);
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await page.locator('input[type="file"]').setInputFiles(file);
    await expect(page.getByRole('article').first()).toContainText('orders-2');
    await ui.goTo('Logs');
    await expect(page.getByRole('note')).toContainText('orders-2');
  },
);

test('keeps an error inside the inspector when it occurs after a response', { tag: '@long' }, async ({
  context,
  lab,
}) => {
  // The `page` fixture fails on uncaught errors.
  const page = await context.newPage();
  const ui = new LabPage(page);
  const gate = await CallGate.install(page);
  await ui.open(lab.url);
  await page
    .locator('input[type="file"]')
    .setInputFiles(resolve('test/fixtures/snapshots/fencing-replay.fence'));
  gate.hold('rejectedWrites.find');
  await ui.rejectedCell('demo-orders-0').click();
  await expect.poll(() => gate.heldCount).toBe(1);
  await page.evaluate(() => {
    const { entries } = Object;
    // Only the inspector lists the inputs of the broker's checks.
    Object.entries = (value: object) => {
      if ('currentEpoch' in value) throw new Error('cannot render');
      return entries(value);
    };
  });
  gate.release();
  await expect(page.getByRole('alert')).toHaveText(/This panel could not be displayed/);
  await expect(ui.inspector.getByRole('alert')).toBeVisible();
});
