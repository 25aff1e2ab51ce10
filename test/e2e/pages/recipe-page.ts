import { expect, type Locator, type Page } from '@playwright/test';

/** A step can wait for a retry, an election or the start of three brokers. */
const STEP_TIMEOUT_MS = 40_000;

/** Page object for the bar of a recipe or an experiment, in the sandbox or in the presenter view above it, and in either language. */
export class RecipePage {
  readonly bar: Locator;
  /** The button of the step. */
  readonly next: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.bar = page
      .getByRole('status', { name: /^(Recipe|Experiment|추천 실습 안내|실험 안내)$/ })
      .locator('..');
    this.next = this.bar.locator('[name="recipeStep"]');
  }

  async choose(name: string): Promise<void> {
    await this.#page
      .getByRole('button', { name: /^(Things to try|추천 실습)$/ })
      .last()
      .click();
    await this.#page
      .getByRole('dialog')
      .getByRole('button', { name: new RegExp(`^${name}`) })
      .click();
    await expect(this.#page.getByRole('dialog')).toBeHidden();
  }

  /** Waits for the next step or the end, and returns true for a step. */
  async hasStep(): Promise<boolean> {
    const end = this.bar.and(
      this.#page.locator('[data-status="reached"], [data-status="ended"], [data-status="missed"]'),
    );
    const step = this.next.and(this.#page.locator(':not([aria-busy])'));
    await expect(step.or(end).first()).toBeVisible({ timeout: STEP_TIMEOUT_MS });
    return !(await end.isVisible());
  }

  /** Presses a remote's Next for each of the named steps. */
  async press(...labels: string[]): Promise<void> {
    for (const label of labels) {
      await expect(this.next).toContainText(label);
      await this.hasStep();
      await this.#page.keyboard.press('PageDown');
    }
  }

  /** Presses a remote's Next until the result. @param onStop Runs before each press, and at the result. */
  async finish(onStop?: () => Promise<unknown>): Promise<void> {
    while (await this.hasStep()) {
      await onStop?.();
      await this.#page.keyboard.press('PageDown');
    }
    await expect(this.bar).toHaveAttribute('data-status', /reached|ended/, { timeout: STEP_TIMEOUT_MS });
    await onStop?.();
  }

  /** Presses Space after an experiment's last step, and waits for its result. */
  async showResults(): Promise<void> {
    await expect(this.next).toContainText(/Show the result|결과 보기/);
    await expect(this.next).not.toHaveAttribute('aria-busy');
    await this.#page.keyboard.press('Space');
    await expect(
      this.#page.getByRole('region', { name: /^(This run|As you ran it|이번 실행|원래 설정)$/ }),
    ).toBeVisible();
  }

  async expectStatus(status: 'running' | 'reached' | 'ended' | 'missed'): Promise<void> {
    await expect(this.bar).toHaveAttribute('data-status', status, { timeout: STEP_TIMEOUT_MS });
  }
}
