import { expect, type Locator, type Page } from '@playwright/test';

/** The longest wait for trials, each of which starts a broker and real processes. */
export const SEARCH_TIMEOUT_MS = 240_000;

/** Page object for the Verify area, in English. */
export class VerifyPage {
  readonly main: Locator;
  readonly headline: Locator;
  readonly trial: Locator;

  constructor(page: Page) {
    this.main = page.getByRole('main');
    this.headline = this.main.getByRole('heading', { level: 2 }).first();
    this.trial = this.main.getByRole('region', { name: 'Selected trial' });
  }

  press(name: string): Promise<void> {
    return this.main.page().getByRole('button', { name, exact: true }).click();
  }

  /** Locates the first cell of the grid that has a result. */
  cell(result: string): Locator {
    return this.main.getByRole('button', { name: `: ${result}` }).first();
  }

  /** Waits until the search has found and explained a duplicate. */
  async waitForDuplicate(): Promise<void> {
    await expect(this.headline).toContainText('twice', { timeout: SEARCH_TIMEOUT_MS });
  }

  async stop(): Promise<void> {
    await this.press('Stop');
    await expect(this.main.getByRole('button', { name: 'Run again' })).toBeVisible();
  }
}
