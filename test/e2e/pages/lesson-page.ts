import { expect, type Locator, type Page } from '@playwright/test';

/** Benchmarks take this long on a busy machine. */
const RUN_TIMEOUT_MS = 150_000;

/** Page object for a lesson, in either language. */
export class LessonPage {
  readonly headline: Locator;
  /** The buttons of the stepper. */
  readonly steps: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.headline = page.getByRole('heading', { level: 1 });
    this.steps = page.getByRole('navigation', { name: /^(Steps|단계)$/ }).getByRole('button');
  }

  /** Starts a scenario from the palette with the keyboard, and waits for its run to end. */
  async start(scenario: string): Promise<void> {
    await this.#page.keyboard.press('ControlOrMeta+k');
    await this.#page.getByRole('combobox').fill(scenario);
    // The record search quotes any query, even before the scenarios have loaded.
    const entries = this.#page
      .getByRole('dialog')
      .getByRole('option')
      .filter({ hasNotText: `“${scenario}”` });
    await expect(entries.first()).toContainText(scenario);
    await this.#page.keyboard.press('Enter');
    await this.waitForRun();
  }

  async waitForRun(): Promise<void> {
    await expect(this.steps.first()).toHaveAttribute('aria-current', 'step');
    await expect(this.steps.nth(1)).toBeEnabled({ timeout: RUN_TIMEOUT_MS });
  }

  /** Runs the lesson again with another option of its parameter, and waits for the result. Requires English. */
  async tryOption(name: string): Promise<void> {
    await this.#page.getByRole('button', { name: 'Try with my settings' }).click();
    await this.#page.getByRole('radio', { name, exact: true }).click();
    await this.#page.getByRole('button', { name: 'Run with these settings' }).click();
    await expect(this.#page.getByRole('button', { name: 'Restore settings' })).toBeVisible();
    await expect(this.steps.last()).toHaveAttribute('aria-current', 'step', { timeout: RUN_TIMEOUT_MS });
  }

  /** Steps from the set-up to the result, skipping any question. */
  async skipToResult(): Promise<void> {
    await this.waitForRun();
    for (let left = (await this.steps.count()) - 1; left > 0; left--)
      await this.#page.keyboard.press('PageDown');
    await expect(this.steps.last()).toHaveAttribute('aria-current', 'step');
  }
}
