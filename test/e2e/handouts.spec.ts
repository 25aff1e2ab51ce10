/** Each kind of exported page, on a laptop and on a phone. `HANDOUT_PICTURES=1` saves pictures in each test's output folder. */
import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, type Page } from '@playwright/test';
import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
import { readReplayPage } from '../support/snapshot/replay-page.ts';
import { fixturePath, repositoryPath } from '../support/system/files.ts';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { ChallengePage } from './pages/challenge-page.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { LessonPage } from './pages/lesson-page.ts';
import { RecipePage } from './pages/recipe-page.ts';
import { StepControl } from './pages/step-control.ts';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 844 };
const RECIPE_BYTES_MAX = 600_000;
const CHECKED_STEPS_MAX = 16;

const getPath = () => test.info().outputPath('report.html');
const run = (...args: string[]) =>
  spawnSync(process.execPath, [repositoryPath('dist/cli.cjs'), ...args]).status;

async function exportPage(page: Page): Promise<void> {
  const dialog = new ExportDialog(page);
  await dialog.open();
  await dialog.root.getByRole('radio', { name: 'Web page' }).click();
  await (await dialog.download()).saveAs(getPath());
  await dialog.close();
}

/** Runs in the page. Returns the parts that overlap, leave the screen or are cut off. */
function findLayoutProblems(): string[] {
  const select = (selector: string) => [...document.querySelectorAll(selector)];
  const overlaps = ['h1, h1 + * button, header.page > p, main > *', 'nav .button, nav .track span'].flatMap(
    (selector) =>
      select(selector).filter((one, index, all) =>
        all.slice(0, index).some((other) => {
          const [a, b] = [one.getBoundingClientRect(), other.getBoundingClientRect()];
          return a.left + 1 < b.right && b.left + 1 < a.right && a.top + 1 < b.bottom && b.top + 1 < a.bottom;
        }),
      ),
  );
  const wide = select('html, figure, nav .button, nav .track span').filter(
    (each) => each.scrollWidth > each.clientWidth + 1,
  );
  const tall = select('figure, [data-scroller]').filter((each) => each.scrollHeight > each.clientHeight + 2);
  return Object.entries({ overlaps, wide, tall }).flatMap(([problem, elements]) =>
    elements.map(({ tagName, textContent }) => `${problem}: ${tagName} ${textContent?.slice(0, 40)}`),
  );
}

/** Reads the page in English on a laptop, and in Korean and dark on a phone. Its turning point is one click away on both. */
async function expectHandout(page: Page, title: string | RegExp, turningPoint?: string): Promise<void> {
  const control = new StepControl(page);
  const { length } = readReplayPage(getPath()).steps;
  const requests: string[] = [];
  await page.goto('about:blank');
  page.on('request', (request) => requests.push(request.url()));
  for (const size of [LAPTOP, PHONE]) {
    await page.setViewportSize(size);
    await page.emulateMedia({ colorScheme: size === PHONE ? 'dark' : 'light' });
    await page.goto(pathToFileURL(getPath()).href);
    await expect.soft(page.getByRole('heading', { level: 1 })).toHaveText(title);
    if (turningPoint)
      await expect.soft(control.points.getByText(turningPoint, { exact: true })).toBeInViewport();
    if (size === PHONE) await page.getByRole('button', { name: '한국어' }).click();
    if (length > CHECKED_STEPS_MAX) await control.show(-CHECKED_STEPS_MAX);
    for (let step = Math.min(length, CHECKED_STEPS_MAX); step > 0; step--) {
      await expect(page.getByRole('figure')).toBeVisible();
      await expect
        .configure({ soft: true, timeout: 500 })
        .poll(() => page.evaluate(findLayoutProblems), `step ${length - step + 1} at ${size.width} px`)
        .toEqual([]);
      await page.keyboard.press('PageDown');
    }
    if (process.env['HANDOUT_PICTURES'])
      await page.screenshot({ path: test.info().outputPath(`${size.width}.png`), fullPage: true });
    await expectNoViolations(page, `${size.width} px`);
  }
  expect(requests.filter((url) => !/^(data:|file:.*\.html$)/.test(url))).toEqual([]);
}

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: 'reduce' } });

test.describe('the page of', () => {
  test.slow();

  test('the demo', async ({ page }) => {
    expect(run('demo', '--out', getPath())).toBe(0);
    await expectHandout(page, /^How Kafka fences/, 'Rejected');
  });

  test('a log directory', async ({ page }) => {
    expect(run('export', fixturePath('log-dirs/txn-basic/data'), '--out', getPath())).toBe(0);
    await expectHandout(page, /^Kafka partitions: .*orders/);
  });

  test('a trial', async ({ page }) => {
    expect(run('export', fixturePath('snapshots/verify-0.2.0.fence'), '--out', getPath())).toBe(0);
    await expectHandout(page, readReplayPage(getPath()).title, 'Outcome');
  });

  test('a recipe', async ({ page, lab }) => {
    const [ui, recipe] = [new LabPage(page), new RecipePage(page)];
    await ui.open(lab.url);
    await ui.openSandbox();
    await recipe.choose('Fence a zombie');
    await recipe.finish();
    await exportPage(page);
    await expectHandout(page, 'Fence a zombie', 'Rejected');
    await expect(page).toHaveTitle(/좀비/);
    expect(statSync(getPath()).size).toBeLessThan(RECIPE_BYTES_MAX);
  });

  test('two recipes', async ({ page, lab }) => {
    const [ui, recipe, control] = [new LabPage(page), new RecipePage(page), new StepControl(page)];
    const names = ['Cause a duplicate', 'Deliver a late write'];
    await ui.open(lab.url);
    await ui.openSandbox();
    for (const name of names) {
      await recipe.choose(name);
      await recipe.finish();
    }
    await exportPage(page);
    await expectHandout(page, names.join(', '), 'Duplicate');
    await page.reload();
    await control.counter.click();
    await expect(control.list.getByRole('heading')).toHaveText(names);
  });

  test('a lesson', async ({ page, lab }) => {
    const lesson = new LessonPage(page);
    await new LabPage(page).open(lab.url);
    await lesson.start('zombie-producer');
    await exportPage(page);
    await expectHandout(page, /zombie|producer/i, 'Outcome');
  });

  test('a challenge', async ({ page, lab }) => {
    const game = new ChallengePage(page, 'lost-ack');
    await page.goto(lab.url);
    await game.open();
    await game.play(['lose-response', 'deliver']);
    await game.button('challenge.toFix').click();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      game.button('challenge.export').click(),
    ]);
    await download.saveAs(getPath());
    await expectHandout(page, game.challenge.text.en.title, 'Outcome');
  });

  test('the longest run', async ({ page, lab }) => {
    const ui = new LabPage(page);
    const producer = await lab.user.fence(await lab.user.startProducer());
    for (let step = 0; step < STORY_LIMITS.steps; step += 2) {
      await lab.call('producers.pause', { process: producer });
      await lab.call('producers.resume', { process: producer });
    }
    await lab.user.commitRoutinely(producer, 12);
    await ui.open(lab.url);
    await ui.openSandbox();
    await exportPage(page);
    expect(readReplayPage(getPath()).steps.length).toBeGreaterThan(STORY_LIMITS.steps - 10);
    await expectHandout(page, /^The broker rejected A’s write/, 'Rejected');
  });
});
