import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect } from '@playwright/test';
import { test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { LessonPage } from './pages/lesson-page.ts';

test('runs a scenario with a prediction, reruns it under TV1 and exports the result', async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.goTo('Course');

  const claim = page.getByRole('option', { name: /C32/ });
  await claim.click();
  await expect(ui.inspector).toContainText('sends no request');
  await expect(ui.inspector).toContainText('not run');
  await page.keyboard.press('Enter');

  const lesson = new LessonPage(page);
  await lesson.waitForRun();
  await expect(page.getByText('A producer calls beginTransaction(). Its requests')).toBeVisible();
  await lesson.steps.filter({ hasText: 'Predict' }).click();
  await expect(lesson.headline).toContainText('How many requests does beginTransaction() send?');
  await expect(lesson.steps.last()).toBeDisabled();
  await expect(ui.button('Details')).toBeDisabled();
  await expect(page.getByText(/is local|sends no request/)).toHaveCount(0);
  await page.keyboard.press('b');
  await page.keyboard.press('ArrowLeft');
  const question = page.getByRole('region', { name: 'Prediction question' });
  await expect(question.getByRole('button', { name: /BeginTxn/ })).toHaveAttribute('aria-pressed', 'true');
  await expect(question.getByRole('button', { name: /None.*actual result/ })).toBeVisible();
  await lesson.steps.last().click();
  await expect(page.getByText('Kafka has no such request')).toBeVisible();

  await ui.button('Details').click();
  const checks = page.getByRole('table').filter({ hasText: 'expected' });
  await expect(checks.getByRole('row', { name: /logged after the first record/ })).toContainText('Ongoing');
  await expect(page.getByRole('list', { name: 'Result' })).toContainText('confirmed');

  await page.getByRole('radio', { name: '4.3.1 TV1' }).click();
  await lesson.skipToResult();
  await ui.button('Details').click();
  await expect(page.getByRole('list', { name: 'Result' })).toContainText('confirmed');

  const dialog = new ExportDialog(page);
  await dialog.open();
  const archive = await dialog.download();
  expect(archive.suggestedFilename()).toBe('begin-is-local.fence');
  await dialog.close();

  // Open the request that the check refers to, then return to the list, which shows the claim's result.
  await checks.getByRole('button', { name: /^Open: Requests for the first record/ }).click();
  await expect(ui.inspector).toContainText('AddPartitionsToTxn');
  await ui.goTo('Course');
  await page.getByRole('button', { name: 'Back to all scenarios' }).click();
  await expect(claim).toContainText('confirmed');

  // The exported snapshot contains the same results.
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-kept-'));
  const file = path.join(folder, 'begin-is-local.fence');
  await archive.saveAs(file);
  await page.locator('input[type="file"]').setInputFiles(file);
  await ui.button('Snapshot details').click();
  await expect(ui.inspector).toContainText('(4.3.1 TV1)');
  await expect(ui.inspector).toContainText('AddPartitionsToTxn Produce');

  // So does an export of that snapshot.
  await dialog.open();
  await (await dialog.download()).saveAs(path.join(folder, 'copy.fence'));
  await dialog.close();
  await page.locator('input[type="file"]').setInputFiles(path.join(folder, 'copy.fence'));
  await expect(ui.button('Source copy.fence')).toBeVisible();
  await ui.button('Snapshot details').click();
  await expect(ui.inspector).toContainText(/copy\.fence.*AddPartitionsToTxn Produce/s);
  fs.rmSync(folder, { recursive: true, force: true });
});

test('cancels a scenario that is running', { tag: '@long' }, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.goTo('Course');
  await page.getByRole('option', { name: /C15/ }).dblclick();
  await expect(page.getByRole('progressbar')).toBeVisible();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('button', { name: 'Run all' })).toBeEnabled();
  await expect(page.getByRole('option', { name: /C15/ })).toContainText('not run');
});

test("search runs a claim's second scenario, and Next continues the course", { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.goTo('Course');
  await expect(ui.button('Start with claim C01')).toBeEnabled();
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox').fill('killed');
  await page.getByRole('option', { name: /killed mid-transaction/ }).click();
  const lesson = new LessonPage(page);
  await lesson.skipToResult();
  await ui.button('Details').click();
  await ui.button('C39').click();
  await expect(page.getByRole('list', { name: 'Result' })).toContainText('confirmed');
  await expect(page.getByRole('row', { name: /Signal that ended the process/ })).toContainText('SIGKILL');
  await expect(ui.inspector.getByRole('button', { name: /^Run C39/ })).toHaveCount(4);
  await ui.button('Next lesson').click();
  await lesson.waitForRun();
  await lesson.steps.filter({ hasText: 'Predict' }).click();
  await expect(lesson.headline).toContainText('What happens to its epoch?');
  await expect(ui.inspector).toBeHidden();
});
