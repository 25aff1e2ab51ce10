import { expect, type Locator, type Page } from '@playwright/test';
import { LESSONS } from '#core/course/lessons/all-lessons.ts';
import type { LessonId } from '#core/lab-api/course-outline.ts';

/** A lesson starts brokers and processes, which can take this long on a busy machine. */
const RUN_TIMEOUT_MS = 60_000;

/** Page object for a lesson, in either language. */
export class LessonPage {
  readonly headline: Locator;
  /** The buttons that open each page. */
  readonly steps: Locator;
  readonly figures: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.headline = page.getByRole('heading', { level: 1 });
    this.steps = page
      .getByRole('navigation', { name: /^(Pages of the lesson|레슨 페이지)$/ })
      .getByRole('button');
    this.figures = page.getByRole('main').getByRole('figure');
  }

  /** Starts a lesson from the palette, and waits for its first page. */
  async start(id: LessonId): Promise<void> {
    const language = (await this.#page.locator('html').getAttribute('lang')) === 'ko' ? 'ko' : 'en';
    const question = LESSONS.find((lesson) => lesson.id === id)?.text[language].question ?? id;
    await this.#page.keyboard.press('ControlOrMeta+k');
    await this.#page.getByRole('dialog').getByRole('combobox').fill(id);
    await this.#page.getByRole('option', { name: question }).click();
    await expect(this.headline).toHaveText(question);
    await this.waitForPage();
  }

  /** Waits until the lesson has run and the page's figures, if it has any, are up to date. */
  async waitForPage(): Promise<void> {
    await expect(this.steps.first()).toBeVisible({ timeout: RUN_TIMEOUT_MS });
    await expect(this.#page.locator('main section[aria-busy="true"]')).toHaveCount(0);
  }

  /** Waits until the page shows a number of figures, all up to date. */
  async waitForFigures(count = 1): Promise<void> {
    await expect(this.figures).toHaveCount(count, { timeout: RUN_TIMEOUT_MS });
    await this.waitForPage();
  }

  /** Opens the page with the control, skipping the prediction. */
  async skipToExperiment(): Promise<void> {
    await this.steps.nth(-2).click();
    await this.waitForFigures();
  }

  /** Chooses an option other than the initial one, and returns the panel of its run. */
  async tryOption(name: string): Promise<Locator> {
    await this.#page.getByRole('radio', { name, exact: true }).click();
    const panel = this.#page.getByRole('region', {
      name: new RegExp(`: ${name.replaceAll(/[()]/g, '\\$&')}$`),
    });
    await expect(panel).toBeVisible({ timeout: RUN_TIMEOUT_MS });
    await this.waitForFigures(2);
    return panel;
  }
}
