import { expect, type Locator, type Page } from '@playwright/test';

/** The What if tab of the sandbox or of a log snapshot, in either language. */
export class WhatIfPage {
  readonly questions: Locator;
  readonly answer: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.questions = page.getByRole('region', { name: /^(Questions|질문)$/ });
    this.answer = page.getByRole('region', { name: /^(Answer|답)$/ });
  }

  async open(): Promise<void> {
    await this.#page.getByRole('tab', { name: /^(What if|만약에)$/ }).click();
  }

  /** Selects a question, and waits for its answer. */
  async select(name: RegExp): Promise<void> {
    const row = this.questions.getByRole('button', { name });
    await row.click();
    await expect(row).toHaveAttribute('aria-current', 'true');
    await expect(this.answer.getByRole('heading')).toBeVisible({ timeout: 90_000 });
  }

  async keep(name: RegExp): Promise<void> {
    await this.select(name);
    await this.answer.getByRole('checkbox').check();
  }

  /** Opens the Run again dialog on a question. */
  async play(name: RegExp): Promise<void> {
    await this.select(name);
    await this.answer.getByRole('button', { name: /^(Play it live|실제로 실행)$/ }).click();
  }
}
