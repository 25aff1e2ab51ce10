/** Shows snapshots with valid shapes and extreme values in every view. `SNAPSHOT_SEEDS=1-300` selects more of them. */
import { basename } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from '@playwright/test';
import { FIGURE_DIAGRAMS } from '#core/lab-api/views/story-views.ts';
import { createCrowdedEntries } from '../support/snapshot/crowd-archive.ts';
import { writeEntries } from '../support/snapshot/edit-archive.ts';
import { exaggerateArchive } from '../support/snapshot/exaggerate-archive.ts';
import { createFuzzedEntries, listSeeds } from '../support/snapshot/fuzzed-snapshots.ts';
import { readReplayPage } from '../support/snapshot/replay-page.ts';
import { removeRecursively } from '../support/system/files.ts';
import { test } from './lab-fixture.ts';
import { PageProbe } from './page-probe.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { SourceMenu } from './pages/source-menu.ts';

const SEEDS = listSeeds('4-5');
/** A window or a lab that does not respond for this long counts as hanging. */
const STALL_MS_MAX = 5_000;
const REJECTED_SHARE_MAX = 0.1;
const SEED_TIMEOUT_MS = 90_000;
/** The number of steps that draws every diagram of a generated story. */
const STEP_COUNT = FIGURE_DIAGRAMS.length;
const FIGURE_ITEMS = 'figure :is([role="gridcell"], button)';
const ROWS = 'main tbody tr[aria-rowindex]';
/** The elements to click in each tab of Inspect, in order. */
const INSPECTED = {
  Logs: ['main [aria-expanded="false"]:not([aria-haspopup])', 'main .tree-item', ROWS, 'main [role="radio"]'],
  Transactions: [ROWS, 'aside li > button'],
  Groups: [ROWS],
  Requests: [ROWS, 'aside [role="radio"]'],
  Doctor: [],
};

async function showReplay(probe: PageProbe): Promise<void> {
  for (let step = 0; step < STEP_COUNT; step++) {
    await probe.clickSample(FIGURE_ITEMS, 1);
    await probe.clickSample('main nav > button:first-child', 1);
  }
  await probe.press('p');
  for (let step = 1; step < STEP_COUNT; step++) await probe.press('PageDown');
  await probe.press('p');
}

/** Shows every tab of Inspect at the end of the history and at an earlier position. */
async function showInspect(probe: PageProbe, seed: number): Promise<void> {
  const ui = new LabPage(probe.page);
  for (const [tab, selectors] of Object.entries(INSPECTED)) {
    await ui.goTo(tab);
    await probe.settle();
    for (const share of [1, (3 + (seed % 7)) / 10]) {
      await ui.slider.evaluateAll((sliders: HTMLInputElement[], share) => {
        for (const slider of sliders) {
          slider.value = String(Number(slider.min) + (Number(slider.max) - Number(slider.min)) * share);
          slider.dispatchEvent(new Event('input', { bubbles: true }));
        }
      }, share);
      await probe.settle();
      for (const selector of selectors) await probe.clickSample(selector, share === 1 ? 2 : 1);
    }
  }
}

async function showReplayPage(probe: PageProbe, reader: PageProbe, path: string): Promise<void> {
  const dialog = new ExportDialog(probe.page);
  await dialog.open();
  await dialog.root.getByRole('radio', { name: 'Web page' }).click();
  await (await dialog.download()).saveAs(path);
  await dialog.close();
  await reader.page.goto(pathToFileURL(path).href);
  for (let step = Math.min(readReplayPage(path).steps.length, 2 * STEP_COUNT); step > 0; step--) {
    await reader.clickSample(FIGURE_ITEMS, 1);
    await reader.press('PageDown');
  }
}

// Animations would only cost processor time.
test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

test('shows snapshots with extreme values in every view', { tag: '@long' }, async ({ context, lab }) => {
  test.setTimeout(SEEDS.length * SEED_TIMEOUT_MS);
  const reader = await PageProbe.install(await context.newPage());
  const probe = await PageProbe.install(await context.newPage());
  const { page } = probe;
  const sources = new SourceMenu(page);
  await new LabPage(page).open(lab.url);

  /** An extreme header can make a batch unreadable. The log then contradicts the manifest, and no view is reached. */
  let rejectedCount = 0;

  async function showSeed(seed: number): Promise<void> {
    const path = test.info().outputPath(`seed-${seed}.fence`);
    writeEntries(path, await createFuzzedEntries(seed, exaggerateArchive));
    await page.locator('input[type="file"]').setInputFiles(path);
    const rejection = page.getByRole('dialog').getByText(/^Cannot open .+ the manifest declares/);
    await expect(sources.selected(basename(path)).or(rejection)).toBeVisible();
    if (await rejection.isVisible()) {
      process.stdout.write(`seed ${seed}: rejected\n`);
      rejectedCount++;
      return probe.press('Escape');
    }
    await probe.settle();
    await showReplay(probe);
    await showInspect(probe, seed);
    await showReplayPage(probe, reader, `${path}.html`);
    await sources.choose(`Close ${basename(path)}`);
    await probe.press('Escape');
    const reports = [await probe.takeReport(), await reader.takeReport()];
    const stallMs = Math.round(Math.max(...reports.map((report) => report.stallMs)));
    const problems = reports.flatMap((report) => report.problems);
    process.stdout.write(`seed ${seed}: longest stall ${stallMs} ms, ${problems.length} problems\n`);
    expect.soft(problems, `problems of seed ${seed}`).toEqual([]);
    expect.soft(stallMs, `longest stall of seed ${seed} in ms`).toBeLessThan(STALL_MS_MAX);
    if (problems.length === 0) for (const file of [path, `${path}.html`]) removeRecursively(file);
  }

  for (const seed of SEEDS)
    await test.step(`seed ${seed}`, () => showSeed(seed), { timeout: SEED_TIMEOUT_MS });
  expect(rejectedCount).toBeLessThanOrEqual(SEEDS.length * REJECTED_SHARE_MAX);
});

test('draws the system view of a crowded snapshot', async ({ page, lab }) => {
  const probe = await PageProbe.install(page);
  const ui = new LabPage(page);
  await ui.open(lab.url);
  const path = test.info().outputPath('crowded.fence');
  writeEntries(path, await createCrowdedEntries());
  await page.locator('input[type="file"]').setInputFiles(path);
  await expect(ui.clients).toHaveCount(100);
  await probe.settle();
  expect((await probe.takeReport()).problems).toEqual([]);
});
