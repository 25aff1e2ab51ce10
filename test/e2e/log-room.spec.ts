/** The logs of a fencing by hand stay visible, on a slide with Controls open and in half of a screen. */
import { expect } from '@playwright/test';
import { getLaunchOptions } from '../support/system/browser.ts';
import { expectToAddUp } from './adds-up.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { CONTROLS_TEXT_SIZE_MIN, PresenterPage } from './pages/presenter-page.ts';

const SCREENS = [
  { width: 1280, height: 720, isPresented: true },
  { width: 1366, height: 768, isPresented: true },
  { width: 1920, height: 1080, isPresented: true },
  { width: 683, height: 768, isPresented: false },
];
/** The buttons that are pressed before and after the second instance starts, and the offsets that version 0.6.0 presented. */
const RUNS = [
  { hasConsumer: true, first: ['Send', 'Send'], second: [], offsetsMin: 4 },
  {
    hasConsumer: false,
    first: ['Send', 'Send', 'Commit', 'Send', 'Send'],
    second: ['Send', 'Send', 'Commit'],
    offsetsMin: 10,
  },
];

// A scrollbar takes width from the logs.
test.use({ launchOptions: { ...getLaunchOptions(), ignoreDefaultArgs: ['--hide-scrollbars'] } });

/** Runs in the page. Returns the names of the cells that are neither cut off at a side nor covered by a count of omitted offsets. */
function listWholeCells(cells: Element[]): string[] {
  return cells.flatMap((cell) => {
    const { left, right } = cell.getBoundingClientRect();
    const view = cell.closest('.scroller')?.getBoundingClientRect();
    const isCovered = [...(cell.closest('.lane')?.querySelectorAll('.edge') ?? [])]
      .map((edge) => edge.getBoundingClientRect())
      .some((edge) => edge.left < right - 1 && edge.right > left + 1);
    return view && left >= view.left - 1 && right <= view.right + 1 && !isCovered
      ? (cell.ariaLabel ?? '')
      : [];
  });
}

for (const { isPresented, ...size } of SCREENS)
  for (const { hasConsumer, first, second, offsetsMin } of RUNS)
    test(`shows a fencing at ${size.width}×${size.height} ${hasConsumer ? 'with' : 'without'} a consumer`, {
      tag: size.width === 1280 && hasConsumer ? '@long' : [],
    }, async ({ page, lab }) => {
      const ui = new LabPage(page);
      const presenter = new PresenterPage(page);
      await page.setViewportSize(size);
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await ui.open(lab.url);
      await ui.openSandbox();
      const zombie = await ui.addProducer();
      if (hasConsumer) {
        await ui.button('Add consumer').click();
        await expect(ui.client('B')).toContainText('owns 2 partitions');
        await ui.selectClient(zombie.id);
      }
      for (const name of first) await zombie.press(name);
      const successor = await ui.startSecondInstance(zombie);
      for (const name of second) await successor.press(name);
      await ui.selectClient(zombie.id);
      await zombie.press('Send');
      await expect(ui.rejectedCell('payments-0')).toBeAttached();
      if (isPresented) await presenter.open();

      const figure = (isPresented ? presenter.main : page).getByRole('figure');
      const countWhole = async (pattern: RegExp) =>
        (await figure.getByRole('gridcell').evaluateAll(listWholeCells)).filter((name) => pattern.test(name))
          .length;
      await expect.poll(() => countWhole(/, aborted,/), 'aborted records').toBe(2);
      await expect.poll(() => countWhole(/ABORT/), 'ABORT markers').toBe(2);
      await expect.poll(() => countWhole(/rejected with 47/), 'rejected writes').toBe(1);
      await expect
        .poll(() => countWhole(/^payments-\d, offset/), 'offsets')
        .toBeGreaterThanOrEqual(offsetsMin);
      await expect(figure.getByRole('gridcell', { name: /rejected with 47/ })).toBeInViewport({ ratio: 0.9 });
      await expectToAddUp(figure, lab);
      if (!isPresented) return;
      await presenter.expectLegibleSlide(CONTROLS_TEXT_SIZE_MIN);

      await ui.button('Details').click();
      await expect(presenter.main.getByLabel('Details', { exact: true })).toContainText('Select a record');
      if (!hasConsumer) return zombie.button('Kill').click({ trial: true });
      await expect
        .poll(() => countWhole(/^payments-\d, offset/), 'offsets beside Details')
        .toBeGreaterThanOrEqual(offsetsMin);
      for (const cell of await figure.getByRole('gridcell', { name: /ABORT|rejected with 47/ }).all())
        await cell.click({ trial: true });
      for (let count = 0; count < 8; count++) await successor.press('Send');
    });
