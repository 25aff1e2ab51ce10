import { expect, type Locator, type Page } from '@playwright/test';

/** Page object for the source selector in the title bar. */
export class SourceMenu {
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  /** Locates the selector while it shows a source's name. */
  selected(name: string): Locator {
    return this.#page.getByRole('button', { name: `Source ${name}`, exact: true });
  }

  async choose(name: string | RegExp): Promise<void> {
    await this.#page.getByRole('button', { name: /^Source / }).click();
    await this.#page.getByRole('menuitem', { name }).click();
  }

  /** Checks the names of the opened directories, files and snapshots. */
  async expectOpened(names: readonly string[]): Promise<void> {
    await this.#page.getByRole('button', { name: /^Source / }).click();
    await expect(this.#page.getByRole('menuitem', { name: /^Close / })).toHaveCount(names.length);
    for (const name of names)
      await expect(this.#page.getByRole('menuitem', { name: `Close ${name}`, exact: true })).toBeVisible();
    await this.#page.keyboard.press('Escape');
    await expect(this.#page.getByRole('menu')).toHaveCount(0);
  }
}
