import { expect } from '@playwright/test';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { LessonPage } from './pages/lesson-page.ts';

test('the key tester shows the partition that the Java client chooses for a key', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  const lesson = new LessonPage(page);
  await lesson.start('record-keys');
  await lesson.steps.last().click();
  await page.getByText('Try your own keys').click();
  const row = page.getByRole('row', { name: /^Java / });
  await expect(row.getByRole('cell').first()).toContainText('1');
  await page.getByRole('spinbutton', { name: 'Current partition count' }).fill('12');
  await page.getByRole('spinbutton', { name: 'New partition count' }).fill('');
  await expect(row.getByRole('cell').first()).toHaveText('4');
});
