/** Follows an experiment in a used lab through a relaunch, into a replay page, and through a kill of the lab. */
import { pathToFileURL } from 'node:url';
import { expect, type Page } from '@playwright/test';
import { partitionName } from '#core/base/topic-partition.ts';
import { listLanes } from '../../renderer/features/story/step-notes.ts';
import { toHeadline } from '../support/headline.ts';
import { readReplayPage } from '../support/snapshot/replay-page.ts';
import { test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { StepControl } from './pages/step-control.ts';

test.use({ isUsed: true, viewport: { width: 1366, height: 768 } });

/** Steps through a replay page, checks that each lane shows its last offset without scrolling sideways, and returns the headlines. */
async function readPage(page: Page, path: string): Promise<readonly string[]> {
  await page.goto(pathToFileURL(path).href);
  const headlines: string[] = [];
  for (const [index, { scene }] of readReplayPage(path).steps.entries()) {
    await expect(page.getByRole('navigation')).toContainText(`Step ${index + 1} of`);
    headlines.push(...(await page.getByRole('heading', { level: 2 }).allTextContents()));
    for (const lane of listLanes(scene).filter(({ logEndOffset }) => logEndOffset > 0)) {
      const name = `${partitionName(lane)}, offset ${lane.logEndOffset - 1},`;
      await expect(page.getByRole('gridcell', { name })).toBeInViewport({ ratio: 0.5 });
    }
    await page.keyboard.press('ArrowRight');
  }
  return headlines;
}

test(
  'keeps an experiment over a relaunch, and reports one that a kill has lost',
  { tag: '@long' },
  async ({ page, lab }, testInfo) => {
    const ui = new LabPage(page);
    const relaunch = async () => {
      await lab.quit();
      await lab.launch();
      await page.goto(lab.url);
      await ui.goTo('Sandbox');
    };
    await relaunch();
    await expect(ui.clients.getByText('stopped')).toHaveCount(2);

    const dialog = new ExportDialog(page);
    await dialog.openSavedRun('The broker rejected A’s write');
    const summary = await dialog.root.getByText(/topics, \d+ steps/).textContent();
    await dialog.root.getByText('Web page', { exact: true }).click();
    const path = testInfo.outputPath('run.html');
    await (await dialog.download()).saveAs(path);
    expect(summary).toContain(`${readReplayPage(path).steps.length} steps`);
    for (const width of [390, 1366]) {
      await page.setViewportSize({ width, height: 1400 });
      expect(await readPage(page, path)).toEqual(
        expect.arrayContaining([
          toHeadline('process', { change: 'killed', isOpen: 'true' }),
          toHeadline('zombie', { by: 'B' }),
          toHeadline('fenced', { call: 'write', by: 'B', cause: 'newInstance' }),
        ]),
      );
    }

    await lab.user.commitRoutinely(await lab.user.startProducer('late'), 1);
    lab.process.kill('SIGKILL');
    await relaunch();
    await expect(page.getByText('The last steps of the previous run cannot be replayed')).toBeVisible();
    await expect(ui.clients.getByText('stopped')).toHaveCount(3);
    await expect(ui.button('Open that run')).toBeHidden();
    await page.keyboard.press('s');
    await page.getByRole('menuitem', { name: /^The broker rejected A’s write/ }).click();
    const control = new StepControl(page);
    await control.counter.click();
    await expect(
      control.list.getByText(toHeadline('process', { change: 'killed', isOpen: 'false' })),
    ).toBeVisible();
  },
);
