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

  /** Connects the window to the lab's own broker as a remote cluster, and returns its address. */
  async connectToLabBroker(): Promise<string> {
    const bootstrap = (await this.#page.getByRole('banner').getByText(/:\d+$/).textContent()) ?? '';
    await this.connect(bootstrap);
    return bootstrap;
  }

  async connect(bootstrap: string): Promise<void> {
    await this.choose('Connect to a remote cluster');
    const address = this.#page.getByRole('dialog').getByLabel('bootstrap.servers');
    await address.fill(bootstrap);
    await address.press('Enter');
    await expect(this.selected(bootstrap)).toBeVisible();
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
