import { expect } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { LessonPage } from './pages/lesson-page.ts';

test('the producer diagram opens requests and stored batches', async ({ page, lab }) => {
  const ui = new LabPage(page);
  const lesson = new LessonPage(page);
  await ui.open(lab.url);
  await lesson.start('batch-size');
  await lesson.skipToExperiment();
  const diagram = page.getByRole('figure', { name: 'Producer diagram' });
  const request = diagram
    .getByRole('listitem')
    .filter({ hasText: /record1….*record2….*record3…/s })
    .getByRole('button', { name: /did not fit/ });
  await expect(request).toBeVisible();
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await expectNoViolations(page, colorScheme);
  }

  await request.click();
  await expect(ui.inspector).toContainText(/Produce\b/);
  await diagram.getByRole('button', { name: 'record4…', exact: true }).click();
  await expect(ui.inspector).toContainText('record4');
});

test("the sandbox's producer diagram has a table", async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  await (await ui.addProducer({ guarantee: 'Idempotent' })).press('Send');
  await page.getByRole('tab', { name: 'Batches' }).click();
  const diagram = page.getByRole('figure', { name: 'Producer diagram' });
  await expect(diagram).toBeVisible();
  await page.keyboard.press('l');
  await expect(diagram.getByRole('row', { name: /offset 0/ })).toBeVisible();
});

test('the producer diagram shows or counts every record', { tag: '@long' }, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  const producer = await ui.addProducer({ guarantee: 'Idempotent', recordCount: 20 });
  await page.getByRole('tab', { name: 'Batches' }).click();
  const diagram = page.getByRole('figure', { name: 'Producer diagram' });
  const countRecords = async () => {
    const texts = await diagram.locator('.record, [data-omitted]').allInnerTexts();
    return texts.reduce((sum, text) => sum + Number(/^\+ (\d+)/.exec(text)?.[1] ?? 1), 0);
  };
  for (const total of [20, 40, 60, 80]) {
    await producer.press('Send');
    await expect(diagram).toContainText(`${total} sent`);
    await expect.poll(countRecords).toBe(total);
  }
  await diagram
    .getByRole('button', { name: /earlier/ })
    .first()
    .click();
  await expect(diagram.getByRole('row', { name: /offsets? 0/ })).toHaveCount(2);
});
