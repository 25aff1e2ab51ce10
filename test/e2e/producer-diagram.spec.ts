import { expect } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { LessonPage } from './pages/lesson-page.ts';

test('the producer diagram opens requests and stored batches, and has a table', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  const lesson = new LessonPage(page);
  await ui.open(lab.url);
  await lesson.start('batch-size-bound');
  await lesson.skipToResult();
  const diagram = page.getByRole('figure', { name: 'Producer diagram' });
  const request = diagram.getByRole('button', { name: /did not fit 3 records/ });
  await expect(request).toBeVisible();
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await expectNoViolations(page, colorScheme);
  }

  await request.click();
  await expect(ui.inspector).toContainText(/Produce\b/);
  await diagram.getByRole('button', { name: 'record4' }).click();
  await expect(ui.inspector).toContainText('record4');
  await page.keyboard.press('l');
  await expect(diagram.getByRole('row', { name: /20,072 B/ })).toContainText('offset 4');
});

test('explains why an unsent record of a temporary cluster cannot be inspected', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await new LessonPage(page).start('sticky-fills-batches');
  await page.keyboard.press('PageDown');
  await page.getByRole('figure', { name: 'Producer diagram' }).getByTitle(/^key=/).last().click();
  await expect(page.getByText(/still in the producer’s buffer/)).toBeVisible();
  await expect(ui.inspector).toBeHidden();
});
