import { expect, type Locator } from '@playwright/test';
import { text } from '#core/course/delivery/at-least-once/text.ts';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { LessonPage } from './pages/lesson-page.ts';

const TAB_STOPS_MAX = 100;

/** Moves the focus to a control with the keyboard and presses Enter. */
async function activate(control: Locator, key: 'Tab' | 'Shift+Tab' = 'Tab'): Promise<void> {
  const { keyboard } = control.page();
  const isFocused = () => control.evaluate((element) => element.matches(':focus'));
  for (let i = 0; i < TAB_STOPS_MAX && !(await isFocused()); i++) await keyboard.press(key);
  await expect(control).toBeFocused();
  await keyboard.press('Enter');
}

test.use({ viewport: { width: 1366, height: 768 } });

for (const colorScheme of ['light', 'dark'] as const) {
  test(`a lesson works with the keyboard alone and passes axe in the ${colorScheme} theme`, {
    tag: '@long',
  }, async ({ page, lab }) => {
    test.slow();
    const [ui, lesson, { keyboard }] = [new LabPage(page), new LessonPage(page), page];
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await ui.open(lab.url);
    await lesson.start('at-least-once');
    await expectNoViolations(page, 'set-up');
    for (const key of ['Space', 'ArrowRight', 'PageDown', 'PageUp']) await keyboard.press(key);
    await expect(lesson.headline).toHaveText(text.en.steps.lostAck);
    await activate(lesson.steps.filter({ hasText: 'Predict' }));
    await expectNoViolations(page, 'question');
    await activate(page.getByRole('button', { name: 'Twice' }));
    await keyboard.press('Space');
    await expect(lesson.headline).toHaveText(text.en.result);
    await expect(page.getByText('Correct prediction', { exact: true })).toBeVisible();
    await expectNoViolations(page, 'result');
    await activate(ui.button('Details'));
    await expectNoViolations(page, 'details');

    await activate(ui.button('Try with my settings'), 'Shift+Tab');
    await keyboard.type('x\n');
    await expect(page.getByRole('alert').filter({ hasText: 'rejects' })).toContainText('enable.idempotence');
    await expectNoViolations(page, 'invalid settings');
    await keyboard.press('ControlOrMeta+a');
    await keyboard.type('true\n');
    await expect(lesson.headline).toContainText(
      '1 after the lost ACK, 1 after the lost request. 1 retry was deduplicated.',
    );
    await expectNoViolations(page, 'edited settings');

    await activate(ui.button('Open in sandbox'));
    await expect(lesson.steps).toHaveCount(0);
    await expect(page.getByRole('main')).toContainText('Producer A is ready to send to c17-');
    await expect(page.getByRole('main')).toContainText('Idempotent');
  });
}

test('finds a lesson by its Korean term and shows its panels as tabs in a narrow window', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.goTo('Course');
  await page.getByRole('searchbox', { name: 'Search scenarios' }).fill('적어도 한 번');
  await expect(page.getByRole('option', { name: /C01/ })).toBeHidden();
  await expectNoViolations(page, 'search');
  await page.getByRole('option', { name: /C17/ }).click();
  await ui.inspector
    .getByRole('button', { name: /^Run C17/ })
    .first()
    .click();
  await new LessonPage(page).skipToResult();
  const { title: name } = text.en.panels.lostRequest;
  const panel = page.getByRole('region', { name, exact: true });
  await expect(panel).toBeVisible();
  await page.setViewportSize({ width: 1024, height: 700 });
  await expect(panel).toBeHidden();
  await page.getByRole('tab', { name }).click();
  await expect(panel).toBeVisible();
  await expectNoViolations(page, 'tabs');
});

for (const [scenario, label] of [
  ['known-retry', 'Retry: order-1'],
  ['producer-id-life', 'InitProducerId'],
] as const) {
  test(`draws the last "${label}" of both diagrams of ${scenario} at the same height`, {
    tag: '@long',
  }, async ({ page, lab }) => {
    const lesson = new LessonPage(page);
    await new LabPage(page).open(lab.url);
    await lesson.start(scenario);
    await lesson.skipToResult();
    const getRow = (index: number) => page.locator('[data-lifelines]').nth(index).getByText(label).last();
    for (const index of [0, 1]) await expect(getRow(index)).toBeInViewport();
    const getTop = async (index: number) => (await getRow(index).boundingBox())?.y ?? Number.NaN;
    await expect.poll(async () => Math.abs((await getTop(0)) - (await getTop(1)))).toBeLessThan(2);
  });
}

test('marks reprocessed records, draws compared lanes to one scale and hides rows under the headers', {
  tag: '@long',
}, async ({ page, lab }) => {
  const lesson = new LessonPage(page);
  await new LabPage(page).open(lab.url);
  await lesson.start('consume-process-produce');
  await lesson.skipToResult();
  await expect(page.getByRole('gridcell', { name: /duplicate$/ })).toHaveCount(2);
  // Offset 6 starts a batch in both lanes, so the two cells have the same inset.
  const cells = page.getByRole('gridcell', { name: /offset 6,/ });
  expect((await cells.first().boundingBox())?.x).toBe((await cells.last().boundingBox())?.x);

  await page.getByRole('tab', { name: 'Sequence' }).first().click();
  const diagram = page.locator('[data-lifelines]').first();
  await expect(diagram.locator('.item').first()).toHaveCSS('opacity', '0');
  await diagram.evaluate((element) => element.scrollBy(0, -50));
  await expect(diagram.locator('.item').first()).toHaveCSS('opacity', '1');
});

for (const [scenario, option, headline, drawn] of [
  ['coordinator-survives', 'ABORT', 'o-1 COMMIT o-2 o-3 ABORT', 'WriteTxnMarkers rejected'],
  ['zombie-is-fenced', 'billing', 'a total of 5 records', 'waits at LSO 0'],
  ['idempotence-cost', '262144', 'The median throughput cost', 'Bar: median'],
] as const) {
  test(`runs ${scenario} with the option ${option}`, { tag: '@long' }, async ({ page, lab }) => {
    test.slow();
    const lesson = new LessonPage(page);
    await new LabPage(page).open(lab.url);
    await lesson.start(scenario);
    await lesson.tryOption(option);
    await expect(lesson.headline).toContainText(headline);
    await expect(page.getByRole('main')).toContainText(drawn);
  });
}

test('keeps the lifeline headers apart next to the inspector', { tag: '@long' }, async ({ page, lab }) => {
  const [ui, lesson] = [new LabPage(page), new LessonPage(page)];
  await ui.open(lab.url);
  await lesson.start('zombie-after-failover');
  await lesson.skipToResult();
  await page.getByRole('tab', { name: 'Sequence' }).click();
  await expect(page.getByRole('heading', { name: 'Requests and responses' })).toBeVisible();
  await page.getByRole('button', { name: /90 PRODUCER_FENCED/ }).click();
  await expect(ui.inspector).toContainText('EndTxn');
  const [, producer, consumer] = await page
    .locator('[data-lifelines] .head')
    .evaluateAll((heads) => heads.map((head) => head.getBoundingClientRect()));
  expect(consumer?.left).toBeGreaterThan(producer?.right ?? Infinity);
});

test('opens the requests and logs of a lesson that ran on a temporary cluster', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const [ui, lesson] = [new LabPage(page), new LessonPage(page)];
  const diagram = page.getByRole('figure', { name: 'Replica diagram' });
  const source = page.getByRole('banner').getByRole('button', { name: /^Source/ });
  await ui.open(lab.url);
  await lesson.start('acks-and-leader-failure');
  for (const key of ['PageDown', 'PageDown']) await page.keyboard.press(key);
  // The sandbox has one broker, so it cannot continue a replication lesson.
  await expect(ui.button('Open in sandbox')).toBeHidden();
  // A later record takes this offset, so only the request still has record D.
  await diagram.getByRole('button', { name: /offset 3: not replicated/ }).click();
  await expect(ui.inspector).toContainText(/Produce v\d+.*c44-leader/s);
  await diagram
    .getByRole('button', { name: /offset 1: replicated/ })
    .first()
    .click();
  await expect(ui.inspector).toContainText('c44-leader-0');
  await ui.inspector.getByRole('button', { name: 'Open in hex view' }).click();
  await expect(page.getByRole('main')).toContainText('partitionLeaderEpoch');
  await expect(source).toContainText('Temporary cluster');
  await ui.goTo('Requests');
  // Requests stays at the lesson's step, which precedes the second topic.
  await expect(page.getByRole('main')).toContainText('c44-leader');
  await expect(page.getByRole('main')).not.toContainText('c44-all');
  await ui.button('Go to the end').click();
  await expect(page.getByRole('main')).toContainText('c44-all');

  await ui.goTo('Doctor');
  await expect(page.getByRole('main')).toContainText('Problems ruled out');
  await expect(source).toContainText('Temporary cluster');
  const dialog = new ExportDialog(page);
  await dialog.open();
  await expect(dialog.preview).toContainText('2 partitions');
  await dialog.download();
  await dialog.close();
  await expect(source).toContainText('Temporary cluster');
  await ui.goTo('Settings');
  await expect(source).toContainText('This lab');
  await ui.goTo('Course');
  await expect(diagram).toBeVisible();
  await expect(source).toContainText('Temporary cluster');
  await lesson.start('failover-retry');
  await lesson.skipToResult();
  await dialog.open();
  await dialog.download();
  await dialog.close();
  await page.getByRole('button', { name: 'Back to all scenarios' }).click();
  await expect(source).toContainText('This lab');
});
