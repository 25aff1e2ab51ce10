/**
 * Draws lessons for review, in English (light) and Korean (dark). `LESSONS` lists scenario IDs or chapters, or is `all`.
 * `PAGES=result` draws only the last page.
 */
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { CATALOGUE } from '#core/course/catalogue.ts';
import { test } from '../e2e/lab-fixture.ts';
import { LabPage } from '../e2e/pages/lab-page.ts';
import { LessonPage } from '../e2e/pages/lesson-page.ts';

const FOLDER = fileURLToPath(new URL('../../test-results/lessons', import.meta.url));
const SELECTED = process.env['LESSONS']?.split(',') ?? [];
const LOOKS = [
  { language: 'en', label: /^(EN|English)$/, colorScheme: 'light' },
  { language: 'ko', label: '한국어', colorScheme: 'dark' },
] as const;
/** Time for a diagram to load and settle. */
const DRAW_MS = 300;

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const { id, chapter } of CATALOGUE) {
  if (!SELECTED.some((name) => [id, chapter, 'all'].includes(name))) continue;
  test(`draws the lesson ${id}`, async ({ page, lab }) => {
    const lesson = new LessonPage(page);
    await new LabPage(page).open(lab.url);
    await lesson.start(id);
    const steps = await lesson.steps.all();
    for (const { language, label, colorScheme } of LOOKS) {
      await page.emulateMedia({ colorScheme });
      await page.getByRole('radio', { name: label }).click();
      for (const [i, step] of steps.entries()) {
        if (await step.isDisabled()) await page.keyboard.press('a');
        await step.dispatchEvent('click');
        const name = i === steps.length - 1 ? 'result' : i + 1;
        if (process.env['PAGES'] === 'result' && name !== 'result') continue;
        await page.waitForTimeout(DRAW_MS);
        await page.screenshot({ path: `${FOLDER}/${id}-${language}-${name}.png` });
      }
    }
    expect(await page.pageErrors()).toEqual([]);
  });
}
