import { expect, type Page } from '@playwright/test';
import { test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { DEMO_BUTTONS, LabPage, ProcessCard } from './pages/lab-page.ts';
import { PresenterPage } from './pages/presenter-page.ts';

async function openDemo(page: Page, url: string) {
  const ui = new LabPage(page);
  await ui.open(url);
  return { ui, narration: page.getByRole('region', { name: 'Fencing demo' }) };
}

/** Presses `key` once for each of the named steps, as soon as that step is offered. */
async function pressThrough(ui: LabPage, key: string, steps: readonly string[]): Promise<void> {
  for (const name of steps) {
    await expect(ui.step(name)).toBeEnabled();
    await ui.page.keyboard.press(key);
  }
}

test('kill: the transaction stays open until the restart aborts it', { tag: '@quick' }, async ({
  page,
  lab,
}) => {
  const { ui, narration } = await openDemo(page, lab.url);
  await ui.step('Start producer A').click();
  await ui.button('Details').click();
  await expect(narration).toContainText('Under TV1, commits leave it unchanged.');
  await ui.step('Kill A').click();
  // The second click of a double click arrives after the button has changed.
  await expect(ui.step('Restart A')).toBeEnabled();
  await ui.step('Restart A').dispatchEvent('click', { detail: 2 });
  expect(await ui.step('Restart A').isEnabled()).toBe(true);
  await expect(narration).toContainText('A was killed. Its transaction stays open.');
  await expect(narration).toContainText('it waits at offset 3');
  await ui.button('More actions').click();
  await expect(page.getByRole('timer')).toBeVisible();
  await page.keyboard.press('Escape');

  await ui.step('Restart A').click();
  await expect(ui.lane('demo-orders-0').getByRole('gridcell', { name: /ABORT/ })).toBeVisible();
  await expect(narration).toContainText(
    'A holds PID 0, epoch 3. The read_committed consumer skips aborted records, and is now at offset 6.',
  );
  await ui.button('Details').click();
  await expect(page.getByRole('region', { name: 'Coordinator' })).toContainText(
    /^\s*Coordinator\s+current epoch 3/,
  );
  await expect(new ProcessCard(page, 'A').region).toContainText('last transaction aborted');

  await page.reload();
  await narration.getByRole('button', { name: /^Step 2 of/ }).click();
  await expect(narration).toContainText('A was killed.');
  await ui.step('Forward to step 3').click();
  await ui.step('Let A write and commit').click();
  await expect(narration).toContainText('A killed producer sends nothing more');
  await expect(ui.step('Try pausing A')).toBeEnabled();
});

test("the demo's selection follows into Inspect, but not into the sandbox", async ({ page, lab }) => {
  const { ui } = await openDemo(page, lab.url);
  await ui.step('Start producer A').click();
  for (const stops of [[], ['Requests']]) {
    await ui
      .lane('demo-orders-0')
      .getByRole('gridcell', { name: /offset 3/ })
      .click();
    for (const stop of stops) await ui.goTo(stop);
    await expect(ui.inspector).toBeVisible();
    await ui.openSandbox();
    await expect(ui.inspector).toBeHidden();
    await ui.goTo('Demo');
  }
});

test('Inspect opens the topic that was on screen, and Course closes the details', async ({ page, lab }) => {
  const { ui } = await openDemo(page, lab.url);
  await ui.step('Start producer A').click();
  await expect(ui.step('Kill A')).toBeEnabled();
  await ui.goTo('Logs');
  await expect(ui.inspector).toContainText('demo-orders-0');
  await lab.user.commitRoutinely(await lab.user.startProducer(), 1);
  await ui.openSandbox();
  await page.getByRole('gridcell', { name: /COMMIT/ }).click();
  await expect(ui.inspector).toBeVisible();
  await ui.goTo('Course');
  await expect(ui.inspector).toBeHidden();
  await ui.openSandbox();
  await ui.goTo('Logs');
  await expect(ui.inspector).toContainText('payments-');
});

test.describe('in a used lab', () => {
  test.use({ isUsed: true });

  test("pause: the zombie's write is rejected, and a rehearsal changes no key", { tag: '@long' }, async ({
    page,
    lab,
  }) => {
    const { ui, narration } = await openDemo(page, lab.url);
    await ui.goTo('Demo');
    await pressThrough(ui, 'Space', DEMO_BUTTONS.slice(0, -2));
    const third = page.getByRole('button', { name: /^C .*47/ });
    await expect(third).toBeEnabled();
    await page.keyboard.press('c');
    await expect(third).toHaveAttribute('aria-pressed', 'true');
    await pressThrough(ui, 'Space', DEMO_BUTTONS.slice(-2, -1));
    await ui.step('Inspect the rejection').click();

    const lane = ui.lane('demo-orders-0');
    await expect(lane.getByRole('gridcell', { name: /offset 6, committed/ })).toBeVisible();
    await expect(lane.getByRole('gridcell', { name: /offset 3, aborted/ })).toBeVisible();
    await expect(ui.rejectedCell('demo-orders-0')).toHaveAttribute('aria-selected', 'true');
    await expect(ui.inspector).toContainText(/EndTxn.*90 PRODUCER_FENCED/);
    const main = page.getByRole('main');
    await expect(main).not.toContainText('read_uncommitted');
    await ui.button('Details').click();
    await expect(main).toContainText('read_uncommitted');
    await expect(main.getByText('ProducerFencedException').first()).toBeVisible();
    await ui.button('Details').click();

    await page.keyboard.press('Escape');
    await expect(ui.inspector).toBeHidden();
    await page.keyboard.press('PageDown');
    await expect(main.getByRole('list', { name: 'read_committed' })).toHaveText([
      /^\s*o-1\s*o-2\s*o-3\s*o-4\s*o-5\s*$/,
      /^\s*o-1\s*o-2\s*o-3\s*o-4\s*o-3\s*again\s*o-4\s*again\s*o-5\s*o-5\s*again/,
    ]);
    await expect(main.locator('.lane .edge'), 'Both logs are whole').toHaveCount(0);
    await expect(ui.step('Inspect the first run’s rejection')).toBeVisible();
    for (const _ of [1, 2]) await page.keyboard.press('PageDown');
    expect(await ui.step('Try killing A').isEnabled(), 'Next keeps a finished run').toBe(true);
    await expect(ui.inspector).toBeHidden();
    await expect(ui.button('Deliver a late write')).toBeVisible();

    await ui.step('Try killing A').click();
    await expect(ui.step('Restart A')).toBeEnabled();
    await ui.button('Start over').click();
    await pressThrough(ui, 'PageDown', DEMO_BUTTONS.slice(0, 2));
    await expect(narration).toContainText('A is paused.');
    const dialog = new ExportDialog(page);
    await dialog.openSavedRun('Demo: with and without fencing');
    await expect(dialog.root).toContainText(/demo-orders.*demo-unfenced.*8 steps/s);
  });
});

test('follows actions outside the script and confirms a protocol switch', async ({ page, lab }) => {
  const { ui, narration } = await openDemo(page, lab.url);
  await ui.step('Start producer A').click();
  await expect(ui.step('Kill A')).toBeEnabled();
  await ui.improvise('Pause');
  await expect(ui.step('Start producer B')).toBeEnabled();
  await ui.improvise('Kill');
  await expect(narration).toContainText('A was killed.');
  await ui.step('Skip to the timeout').click();
  await expect(narration).toContainText('The transaction timed out');

  const tv1 = page.getByRole('radio', { name: 'TV1' });
  await tv1.click();
  await ui.button('Cancel').click();
  await expect(tv1).not.toBeChecked();
  await expect(narration).toContainText('The transaction timed out');
  await tv1.click();
  await ui.button('Switch and restart').click();
  await expect(ui.step('Start producer A')).toBeEnabled();
  await expect(tv1).toBeChecked();
});

test('fits 1280x720 and follows a remote, in both languages, under a protocol chosen in the sandbox', async ({
  page,
  lab,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const { ui, narration } = await openDemo(page, lab.url);
  await ui.goTo('Sandbox');
  await ui.chooseTransactionVersion(1);
  await ui.goTo('Demo');
  await pressThrough(ui, 'ArrowRight', DEMO_BUTTONS.slice(0, 4));
  await expect(narration).toContainText('The commit left the epoch at 2.');
  await expect(ui.lane('demo-orders-0')).toBeInViewport({ ratio: 0.99 });

  await pressThrough(ui, 'PageDown', DEMO_BUTTONS.slice(4, -1));
  await ui.step('Inspect the rejection').click();
  await expect(ui.inspector).toContainText('INVALID_PRODUCER_EPOCH');
  await expect(ui.lane('demo-orders-0')).toBeInViewport({ ratio: 0.99 });

  await page.getByRole('radio', { name: '한국어' }).click();
  await expect(page.getByRole('region', { name: 'Fencing demo' })).toBeHidden();
  await expect(ui.lane('demo-orders-0')).toBeInViewport({ ratio: 0.99 });
  await page.setViewportSize({ width: 1366, height: 768 });
  await expect(ui.lane('demo-orders-0')).toBeInViewport({ ratio: 0.99 });

  // The clicked language switch has the focus, but the arrow keys still change the step.
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByRole('heading', { level: 1 })).toContainText('좀비');

  await page.setViewportSize({ width: 1024, height: 768 });
  await ui.button('자세히').click();
  const header = page.getByRole('region', { name: /^A의 출력/ });
  await header.getByText(/^OS /).scrollIntoViewIfNeeded();
  const isCovered = (number: Element) => {
    const { right, top, height } = number.getBoundingClientRect();
    return (
      number.scrollWidth > number.clientWidth ||
      document.elementFromPoint(right - 2, top + height / 2) !== number
    );
  };
  await expect.poll(() => header.getByText(/^OS /).evaluate(isCovered)).toBe(false);
});

test('a remote runs both paths, one step per press, despite held keys and stray clicks', async ({
  page,
  lab,
}) => {
  const { ui } = await openDemo(page, lab.url);
  const { main, headline } = new PresenterPage(page);
  /** Holds a key until `next` is offered, and beyond. A further `down` is a repeat. */
  const hold = async (key: string, next: string) => {
    await page.keyboard.down(key);
    await expect(ui.step(next)).toBeEnabled();
    await page.keyboard.down(key);
    await page.keyboard.up(key);
    expect(await ui.step(next).isEnabled()).toBe(true);
  };
  await expect(ui.step('Start producer A')).toBeEnabled();
  await hold('F5', 'Start producer A');
  await hold('PageDown', 'Kill A');
  await hold('.', 'Restart A');
  await ui
    .lane('demo-orders-0')
    .getByRole('gridcell', { name: /offset 3/ })
    .click();
  // B chooses the demo's other path, so the inspector must not offer it.
  await expect(ui.inspector.getByRole('button', { name: 'Open in hex view' })).toHaveText('Open in hex view');
  await hold('Escape', 'Restart A');
  await expect(main).toBeVisible();
  await hold('ArrowRight', 'Let A write and commit');
  await hold('ArrowLeft', 'Forward to step 3');
  await hold('ArrowDown', 'Let A write and commit');
  await hold('PageDown', 'Inspect the ABORT marker');
  await hold('PageDown', 'Try pausing A');
  await expect(ui.inspector).toContainText('ABORT');

  await ui.step('Try pausing A').click();
  await expect(ui.step('Start producer B')).toBeEnabled();
  for (const next of DEMO_BUTTONS.slice(3, -1)) await hold('PageDown', next);
  await expect(main.locator('header')).toContainText('What will the broker do with A’s batch?');
  await expect(main.getByRole('button', { name: /INVALID_PRODUCER_EPOCH/ })).toBeEnabled();
  await ui.step('Let A send').focus();
  await hold('Enter', 'Inspect the rejection');
  await expect(headline).toContainText('rejected');
  await expect(main).toContainText('had already seen epoch 4');
  await expect(ui.inspector).toBeHidden();
});

test('scrolls the screen rather than a strip of the last figure at 200 %', async ({ page, lab }) => {
  const { ui } = await openDemo(page, lab.url);
  await ui.playDemo();
  await ui.step('Run without fencing').click();
  const figure = page.getByRole('figure');
  await expect(figure).toContainText('Delivered twice');
  await page.setViewportSize({ width: 683, height: 384 });
  await expect.poll(() => figure.evaluate((each) => each.scrollHeight - each.clientHeight)).toBe(0);
});
