import { expect } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { CONTROLS_TEXT_SIZE_MIN, PresenterPage } from './pages/presenter-page.ts';

const QUESTION = 'Ask the room: can a read_committed consumer see this record yet?';
const LONG_NOTE =
  'The record is in the log, but the last stable offset stays before it until the coordinator writes a marker. '.repeat(
    30,
  );

test.use({ viewport: { width: 1366, height: 768 } });

test('a slide of the sandbox shows the notes of its own step', async ({ page, lab }) => {
  const [ui, presenter] = [new LabPage(page), new PresenterPage(page)];
  const notes = presenter.main.getByRole('list', { name: 'Author’s notes' });
  await ui.open(lab.url);
  await ui.openSandbox();
  const a = await ui.addProducer();
  await a.press('Send');
  await expect(ui.status).toContainText('stored');
  await ui.addNote('Add a note at this position', QUESTION);
  await presenter.open();
  await expect(notes).toHaveText(QUESTION);
  await presenter.expectLegibleSlide(CONTROLS_TEXT_SIZE_MIN);
  await a.press('Commit');
  await expect(presenter.headline).toContainText('committed');
  await expect(notes).toHaveCount(0);
  await page.keyboard.press('PageUp');
  await page.keyboard.press('PageUp');
  await expect(notes).toHaveText(QUESTION);
  await presenter.expectLegibleSlide();
});

test('a long note scrolls, and leaves room for the figure and the bar of an experiment', async ({
  page,
  lab,
}) => {
  const [ui, presenter] = [new LabPage(page), new PresenterPage(page)];
  const notes = presenter.main.getByRole('list', { name: 'Author’s notes' });
  await ui.open(lab.url);
  await ui.openSandbox();
  const a = await ui.addProducer();
  await a.press('Send');
  await a.press('Commit');
  await expect(ui.status).toContainText('committed');
  await ui.button('Run again').click();
  await Promise.all([page.waitForEvent('load'), ui.button('Start').click()]);
  await ui.button('Play this step').click();
  await expect(ui.status).toContainText('stored');
  await ui.addNote('Add a note at this position', LONG_NOTE);
  await presenter.open();
  await expect(notes).toBeInViewport({ ratio: 1 });
  await expect(presenter.main.getByRole('figure')).toBeInViewport({ ratio: 1 });
  await expectNoViolations(page, 'a slide with a long note');
});
