import { followJourney } from './journey.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test(
  'spawns, kills and fences a producer, and exports its marker',
  { tag: '@quick' },
  async ({ page, lab }, testInfo) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await followJourney(ui, async (dialog) => {
      const file = testInfo.outputPath('run.fence');
      await (await dialog.download()).saveAs(file);
      await dialog.close();
      await page.locator('input[type="file"]').setInputFiles(file);
    });
  },
);
