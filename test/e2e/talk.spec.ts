/** Gives a talk with a presentation remote, and hands its runs out after a relaunch. */
import { pathToFileURL } from 'node:url';
import { expect, type Page } from '@playwright/test';
import { toHeadline } from '../support/headline.ts';
import { readReplayPage } from '../support/snapshot/replay-page.ts';
import { test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { DEMO_BUTTONS, LabPage } from './pages/lab-page.ts';
import { PresenterPage } from './pages/presenter-page.ts';
import { RecipePage } from './pages/recipe-page.ts';
import { StepControl } from './pages/step-control.ts';

const FORMATS = { fence: 'Log snapshot', html: 'Web page' };
/** Each export, with a headline that only it has. */
const HANDOUTS = [
  {
    run: 'Demo: with and without fencing',
    topic: null,
    title: 'Demo: with and without fencing',
    headline: /^Without fencing/,
  },
  {
    run: 'Deliver a late write, Kill after the decision',
    topic: 'payments',
    title: 'Deliver a late write',
    headline: toHeadline('fenced', { call: 'write', by: 'B', cause: 'newInstance' }),
  },
  { run: null, topic: 'receipts', title: 'Kill after the decision', headline: /decided to commit/ },
];

test.use({ viewport: { width: 1366, height: 768 }, allowsFullScreen: true });

/** Steps through a replay page and returns its headlines. */
async function readHeadlines(page: Page, path: string): Promise<readonly string[]> {
  await page.goto(pathToFileURL(path).href);
  const headlines: string[] = [];
  for (const index of readReplayPage(path).steps.keys()) {
    await expect(page.getByRole('navigation')).toContainText(`Step ${index + 1} of`);
    headlines.push(String(await page.getByRole('heading', { level: 2 }).first().textContent()).trim());
    await page.keyboard.press('ArrowRight');
  }
  return headlines;
}

test('exports the demo and two recipes of a talk after a relaunch', async ({ page, lab }) => {
  test.slow();
  const ui = new LabPage(page);
  const presenter = new PresenterPage(page);
  const recipe = new RecipePage(page);
  const dialog = new ExportDialog(page);
  await ui.open(lab.url);
  await presenter.open();
  for (const name of [...DEMO_BUTTONS.slice(0, -1), 'Run without fencing']) {
    await expect(ui.step(name)).toBeEnabled();
    await page.keyboard.press('PageDown');
  }
  await ui.button('Deliver a late write').click();
  await recipe.finish();
  await recipe.choose('Kill after the decision');
  await recipe.finish();
  await expect(presenter.main).toBeVisible();
  await page.keyboard.press('Escape');

  await dialog.open();
  await expect(dialog.root).toContainText('Not included: demo-orders');
  await ui.button('Select all').click();
  await dialog.root.getByRole('radio', { name: FORMATS.html }).click();
  await (await dialog.download()).saveAs(test.info().outputPath('talk.html'));
  const viewer = await page.context().newPage();
  const whole = await readHeadlines(viewer, test.info().outputPath('talk.html'));
  expect(whole.flatMap((each) => HANDOUTS.filter(({ headline }) => each.match(headline)))).toEqual(HANDOUTS);

  await lab.quit();
  await lab.launch();
  await page.goto(lab.url);
  await ui.goTo('Demo');
  for (const [index, { run, topic }] of HANDOUTS.entries()) {
    await (run ? dialog.openSavedRun(run) : dialog.open());
    for (const name of topic ? ['payments', 'receipts'] : [])
      await page.getByRole('checkbox', { name }).setChecked(name === topic);
    for (const [format, name] of Object.entries(FORMATS)) {
      await dialog.root.getByRole('radio', { name }).click();
      await (await dialog.download()).saveAs(test.info().outputPath(`${index}.${format}`));
    }
    await dialog.close();
  }

  for (const [index, handout] of HANDOUTS.entries()) {
    const headlines = await readHeadlines(viewer, test.info().outputPath(`${index}.html`));
    expect(HANDOUTS.filter(({ headline }) => headlines.some((each) => each.match(headline)))).toEqual([
      handout,
    ]);
    await page.locator('input[type="file"]').setInputFiles(test.info().outputPath(`${index}.fence`));
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(handout.title);
    const control = new StepControl(page);
    await control.counter.click();
    for (const headline of headlines) await expect(control.list).toContainText(headline);
    await page.keyboard.press('Escape');
  }
});
