import { type Download, expect, type Locator, type Page } from '@playwright/test';
import { SourceMenu } from './source-menu.ts';

/** Page object for the Export dialog. */
export class ExportDialog {
  readonly root: Locator;
  readonly topics: Locator;
  readonly saveButton: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.root = page.getByRole('dialog', { name: /^Export: / });
    this.topics = this.root.getByRole('region', { name: 'Topics' });
    this.saveButton = this.root.getByRole('button', { name: 'Save', exact: true });
  }

  async open(): Promise<void> {
    await this.#page.getByRole('banner').getByRole('button', { name: 'Export', exact: true }).click();
    await expect(this.root).toBeVisible();
  }

  /** Opens the dialog with its notes, options, names and checks. */
  async openExpanded(): Promise<void> {
    await this.open();
    await this.expand();
  }

  async expand(): Promise<void> {
    await this.root.getByText('More options').click();
  }

  /** Opens the dialog on the saved run whose name starts with `title`. */
  async openSavedRun(title: string): Promise<void> {
    await new SourceMenu(this.#page).choose(new RegExp(`^${title}`));
    await expect(this.#page.getByRole('button', { name: `Source ${title}` })).toBeVisible();
    await this.open();
  }

  async expectTicked(topics: readonly string[]): Promise<void> {
    await expect(this.topics.locator(':checked + span')).toHaveText(topics);
  }

  /** Saves the file as a browser download. */
  async download(): Promise<Download> {
    const [download] = await Promise.all([this.#page.waitForEvent('download'), this.saveButton.click()]);
    await expect(this.root.getByText(`Saved ${download.suggestedFilename()} (`)).toBeVisible();
    return download;
  }

  async close(): Promise<void> {
    await this.root.getByRole('button', { name: 'Close' }).click();
    await expect(this.root).toBeHidden();
  }
}
