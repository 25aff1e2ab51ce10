/** Presents every lesson in both languages on the smallest projector. */
import { expect, type Page } from '@playwright/test';
import { LESSONS } from '#core/course/lessons/all-lessons.ts';
import { CHAPTER_IDS, CHAPTER_LESSONS } from '#core/lab-api/course-outline.ts';
import type { LessonView } from '#core/lab-api/views/lesson-views.ts';
import { expectToAddUp } from './adds-up.ts';
import { type LabFixture, test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { LessonPage } from './pages/lesson-page.ts';
import { PresenterPage } from './pages/presenter-page.ts';

const viewport = { width: 1280, height: 720 };
/** The lessons whose slides are also checked on a large screen, in the dark theme. */
const LARGE_SCREEN_LESSONS = ['duplicates', 'linger-time', 'leader-failure'];

test.use({ viewport, contextOptions: { reducedMotion: 'reduce' } });

/** Checks the comparison with each option, and returns to the initial one. */
async function compareOptions(presenter: PresenterPage, { control, text }: LessonView): Promise<void> {
  const { main } = presenter;
  for (const option of [...control.options.filter((each) => each !== control.initial), control.initial]) {
    const runCount = option === control.initial ? 1 : 2;
    await main.getByRole('radio').nth(control.options.indexOf(option)).click();
    await expect(main.locator('footer').getByRole('status')).toBeHidden({ timeout: 60_000 });
    await expect(main.getByRole('status')).toHaveCount(runCount);
    await expect(main.locator('.verdict')).toHaveCount(text.en.verdicts ? runCount : 0);
    if (runCount > 1) await presenter.expectLegibleSlide();
  }
}

/** Goes through the slides in English, and back in Korean. */
async function present(
  page: Page,
  lab: LabFixture,
  presenter: PresenterPage,
  lesson: LessonView,
): Promise<void> {
  const { main, headline } = presenter;
  const count = Number((await main.getByText(/^Step 1 of/).textContent())?.split(' ').at(-1));
  const { source, steps } = await lab.call('lessons.run', {
    lesson: lesson.id,
    choice: lesson.control.initial,
  });
  for (const [key, text] of [
    ['PageDown', lesson.text.en],
    ['PageUp', lesson.text.ko],
  ] as const) {
    const summaryParts = [];
    for (let slide = 0; slide < count; slide++) {
      if (slide > 0) await page.keyboard.press(key);
      await presenter.expectLegibleSlide();
      if (LARGE_SCREEN_LESSONS.includes(lesson.id)) {
        await presenter.expectLegibleText();
        await page.setViewportSize(viewport);
      }
      const title = await headline.textContent();
      if (title === text.experiment[0]) {
        await expectToAddUp(main, lab, { source, at: steps.at(-1)?.seq });
        await compareOptions(presenter, lesson);
      }
      if (title === text.takeaway[0]) summaryParts.push(...(await main.locator('code, table').all()));
    }
    expect(summaryParts).toHaveLength(lesson.code.length + (text.table ? 1 : 0));
    await presenter.toggleLanguage();
  }
}

for (const chapter of CHAPTER_IDS)
  test(`the slides of the chapter ${chapter} are complete and legible`, async ({ page, lab }) => {
    test.slow();
    const presenter = new PresenterPage(page);
    await new LabPage(page).open(lab.url);
    for (const lesson of LESSONS.filter(({ id }) => CHAPTER_LESSONS[chapter].some((each) => each === id))) {
      await new LessonPage(page).start(lesson.id);
      await presenter.open();
      await present(page, lab, presenter, lesson);
      await page.keyboard.press('p');
    }
  });
