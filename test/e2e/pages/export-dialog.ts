import { type Download, expect, type Locator, type Page } from '@playwright/test';

/** Page object for the Export dialog. */
export class ExportDialog {
  readonly root: Locator;
  /** The list of what the export includes, and its checks. */
  readonly preview: Locator;
  readonly saveButton: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.root = page.getByRole('dialog', { name: /^Export: / });
    this.preview = this.root.getByRole('region', { name: 'Included' });
    this.saveButton = this.root.getByRole('button', { name: 'Save file' });
  }

  async open(): Promise<void> {
    await this.#page.getByRole('banner').getByRole('button', { name: 'Export', exact: true }).click();
    await expect(this.root).toBeVisible();
  }

  /** Switches to the latest saved run with this title. */
  async chooseSavedRun(title: string): Promise<void> {
    await this.root.getByRole('button', { name: 'Export an earlier run' }).click();
    const run = this.#page.getByRole('button', { name: title }).first();
    const fileName = await run.getAttribute('title');
    await run.click();
    await expect(this.root).toHaveAccessibleName(`Export: ${fileName}`);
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
