import { expect, type Page } from '@playwright/test';
import { test } from './lab-fixture.ts';
import { DEMO_BUTTONS, ProcessCard, TheatrePage } from './pages/theatre-page.ts';

async function openDemo(page: Page, url: string) {
  const theatre = new TheatrePage(page);
  await theatre.open(url);
  return { theatre, narration: page.getByRole('region', { name: 'Fencing demo' }) };
}

/** Presses `key` once for each of the named steps, as soon as that step is offered. */
async function pressThrough(theatre: TheatrePage, key: string, steps: readonly string[]): Promise<void> {
  for (const name of steps) {
    await expect(theatre.step(name)).toBeEnabled();
    await theatre.page.keyboard.press(key);
  }
}

test('kill: the transaction stays open until the restart aborts it', async ({ page, lab }) => {
  const { theatre, narration } = await openDemo(page, lab.url);
  await theatre.step('Start producer A').click();
  await theatre.step('Kill A').click();
  await expect(narration).toContainText('A is dead. Its transaction stays open.');
  await expect(narration).toContainText('read_committed waits at 5');
  await expect(new ProcessCard(page, 'A').region.getByRole('timer')).toBeVisible();

  await theatre.step('Restart A').click();
  await expect(theatre.lane('orders-0').getByRole('gridcell', { name: /ABORT/ })).toBeVisible();
  await expect(narration).toContainText('A holds PID 0, epoch 3. read_committed moved on to offset 8.');

  await page.reload();
  await narration.getByRole('button', { name: /^Back/ }).click();
  await expect(narration).toContainText('A is dead.');
  await theatre.step('Forward to step 3').click();
  await theatre.step('Let A write and commit').click();
  await expect(narration).toContainText('A killed producer cannot become a zombie');
  await expect(theatre.step('Now try Pause')).toBeEnabled();
});

test("pause: the zombie's write is rejected", async ({ page, lab }) => {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  const { theatre } = await openDemo(page, lab.url);
  await pressThrough(theatre, 'Space', DEMO_BUTTONS);

  const lane = theatre.lane('orders-0');
  await expect(lane.getByRole('gridcell', { name: /offset 8, committed/ })).toBeVisible();
  await expect(lane.getByRole('gridcell', { name: /offset 5, aborted/ })).toBeVisible();
  await expect(theatre.refusedCell('orders-0')).toHaveAttribute('aria-selected', 'true');
  await expect(theatre.inspector).toContainText(/EndTxn.*90 PRODUCER_FENCED/);
  await expect(page.getByText('ProducerFencedException').first()).toBeVisible();
  await expect(theatre.timeline).toBeVisible();
  expect(errors).toEqual([]);
});

test('follows the buttons on the process card and confirms a protocol switch', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const { theatre, narration } = await openDemo(page, lab.url);
  const a = new ProcessCard(page, 'A');
  await theatre.step('Start producer A').click();
  await expect(theatre.step('Kill A')).toBeEnabled();
  await a.press('Pause');
  await expect(theatre.step('Start producer B')).toBeEnabled();
  await a.press('Kill');
  await expect(narration).toContainText('A is dead.');
  await theatre.step('Skip to the timeout').click();
  await expect(narration).toContainText('The transaction timed out');

  const tv1 = page.getByRole('radio', { name: 'TV1' });
  await tv1.click();
  await theatre.button('Cancel').click();
  await expect(tv1).not.toBeChecked();
  await expect(narration).toContainText('The transaction timed out');
  await tv1.click();
  await theatre.button('Switch and restart').click();
  await expect(theatre.step('Start producer A')).toBeEnabled();
  await expect(tv1).toBeChecked();
});

test('can be presented at 1280x720 with a remote, under a protocol chosen in the sandbox', {
  tag: '@long',
}, async ({ page, lab }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const { theatre, narration } = await openDemo(page, lab.url);
  await theatre.button('Sandbox').click();
  await theatre.chooseTransactionVersion(1);
  await theatre.button('Demo').click();
  await pressThrough(theatre, 'ArrowRight', DEMO_BUTTONS.slice(0, 4));
  await expect(narration).toContainText('EndTxn v4 left the epoch at 2.');
  await expect(theatre.lane('orders-1')).toBeInViewport({ ratio: 0.99 });

  await theatre.button('Present').click();
  await pressThrough(theatre, 'PageDown', DEMO_BUTTONS.slice(4));
  await expect(theatre.inspector).toContainText('INVALID_PRODUCER_EPOCH');
  await expect(theatre.lane('orders-1')).toBeInViewport({ ratio: 0.99 });
});

test('plays automatically and then offers the other path', { tag: '@long' }, async ({ page, lab }) => {
  const { theatre, narration } = await openDemo(page, lab.url);
  await theatre.button('Play the demo').click();
  await theatre.step('Now try Kill').click({ timeout: 60_000 });
  await pressThrough(theatre, 'Space', ['Kill A']);
  await expect(narration).toContainText('A is dead.');
  await theatre.button('Start over').click();
  await expect(theatre.step('Start producer A')).toBeEnabled();
});
