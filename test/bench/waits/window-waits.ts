/** The time from a click to the frame that shows its result, in an empty lab and in one that an external program has used. */
import { type Browser, chromium, type Locator, type Page } from '@playwright/test';
import { getLaunchOptions } from '../../support/system/browser.ts';
import type { Bench, Server } from './bench.ts';
import { COMPARED_RECORDS } from './experiment-waits.ts';
import { findBroker } from './lab-calls.ts';
import { TRANSACTION_RECORDS, writeOrderFile, writeOrders } from './orders.ts';

/** The time for which the pointer rests on a control before the click, as a user's does. */
const HOVER_MS = 1000;
const TIMEOUT_MS = 120_000;

/** A CSS selector, and a pattern that the text of one of its elements must match. */
type Result = readonly [selector: string, text: RegExp];

/** The column's heading appears together with the lanes. */
const SANDBOX: Result = ['main', /Producers/];
const ADDED: Result = ['main', /is ready to begin/];
const SENT: Result = ['main', /stored a new record/];

/** One window of a lab. */
class TimedWindow {
  readonly page: Page;
  readonly #bench: Bench;
  readonly #prefix: string;

  constructor(bench: Bench, page: Page, prefix: string) {
    this.#bench = bench;
    this.page = page;
    this.#prefix = prefix;
  }

  label(wait: string): string {
    return `${this.#prefix}: ${wait}`;
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: true }).first();
  }

  area(name: string): Locator {
    return this.page.locator('nav').getByText(name);
  }

  /** Checks on every frame, because Playwright's own retries slow down to two per second. */
  async waitFor([selector, { source }]: Result): Promise<void> {
    await this.page.waitForFunction(
      ({ selector, source }) =>
        Array.from(document.querySelectorAll(selector)).some((each) =>
          new RegExp(source).test(each.textContent ?? ''),
        ),
      { selector, source },
    );
  }

  async click(control: Locator, result: Result): Promise<void> {
    await control.click();
    await this.waitFor(result);
  }

  async timeClick(wait: string, control: Locator, result: Result): Promise<void> {
    await control.hover();
    await this.page.waitForTimeout(HOVER_MS);
    await this.#bench.time(this.label(wait), async () => {
      await this.page.mouse.down();
      await this.page.mouse.up();
      await this.waitFor(result);
    });
  }
}

export async function timeWindow(bench: Bench): Promise<void> {
  const browser = await chromium.launch(getLaunchOptions());
  try {
    for (const isUsed of [false, true])
      await bench.repeat(async () => {
        await visit(bench, browser, isUsed, (ui, lab) => timeSandbox(bench, ui, lab));
        // Run again replaces the lab, so it cannot precede the timed quit.
        if (bench.has('rerun')) await visit(bench, browser, isUsed, (ui) => timeNewRuns(bench, ui, isUsed));
        else bench.skip('Compare and Run again');
      });
  } finally {
    await browser.close();
  }
}

/** Starts a lab, shows its course, and fills the lab if it is to be a used one. */
async function visit(
  bench: Bench,
  browser: Browser,
  isUsed: boolean,
  action: (ui: TimedWindow, lab: Server) => Promise<void>,
): Promise<void> {
  const load = { topicCount: bench.scale(100), transactionCount: bench.scale(1000) };
  const size = `${load.topicCount} topics, ${load.transactionCount * TRANSACTION_RECORDS} records`;
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'en' });
  page.setDefaultTimeout(TIMEOUT_MS);
  const ui = new TimedWindow(bench, page, isUsed ? size : 'empty lab');
  const startMs = performance.now();
  await bench.withServer('lab', async (lab) => {
    await page.goto(lab.address);
    await ui.waitFor(['nav', /Sandbox/]);
    if (isUsed) await writeOrders(bench, await findBroker(lab), load);
    else bench.addTime(ui.label('start, to the first screen'), performance.now() - startMs);
    await action(ui, lab).finally(() => page.close());
  });
}

async function timeSandbox(bench: Bench, ui: TimedWindow, lab: Server): Promise<void> {
  await ui.timeClick('open the sandbox', ui.area('Sandbox'), SANDBOX);
  await ui.timeClick('Add producer', ui.button('Add producer'), ADDED);
  await ui.timeClick('Send', ui.button(/^Send/), SENT);
  await ui.timeClick('Kill', ui.button('Kill'), ['main', /was killed/]);
  await ui.timeClick('Restart', ui.button('Restart'), ['main', /fenced its old epoch/]);
  await ui.timeClick('open Inspect', ui.area('Inspect'), ['[role=grid]', /\d\d:\d\d:\d\d/]);
  await ui.timeClick('open Export', ui.button('Export'), ['[role=dialog], dialog', /payments|orders\./]);
  await ui.page.close();
  await bench.time(ui.label('quit'), lab.quit);
}

async function timeNewRuns(bench: Bench, ui: TimedWindow, isUsed: boolean): Promise<void> {
  const { page } = ui;
  const recordCount = COMPARED_RECORDS[isUsed ? 'large' : 'small'];
  await ui.click(ui.area('Sandbox'), SANDBOX);
  await page.getByRole('tab', { name: 'Compare' }).click();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), ui.button('Open a file…').click()]);
  await chooser.setFiles(writeOrderFile(bench, recordCount));
  await ui.button('Run').click({ trial: true });
  await ui.timeClick(`Compare five codecs on ${recordCount} records`, ui.button('Run'), [
    'main tbody',
    /zstd/,
  ]);

  await ui.click(page.getByRole('tab', { name: 'System' }), SANDBOX);
  await ui.click(ui.button('Add producer'), ADDED);
  await ui.click(ui.button(/^Send/), SENT);
  if (bench.has('what-if')) {
    const answered: Result = ['[aria-label=Answer] h2', /./];
    await ui.timeClick('What if, to the first answer', page.getByRole('tab', { name: 'What if' }), answered);
    await ui.click(page.getByRole('tab', { name: 'System' }), SANDBOX);
  }
  await ui.timeClick('open Run again', ui.button('Run again'), ['[role=dialog], dialog', /What happened/]);
  await page.getByLabel('Stop first before step').click();
  await page.getByRole('option', { name: 'Play to the end' }).click();
  await ui.timeClick('Run again, to its result', ui.button('Start'), ['button', /Show the result/]);
}
