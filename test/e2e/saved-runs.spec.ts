import { copyFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test('does not take another file of the same name for the previous run', async ({ page, lab }) => {
  await lab.user.commitRoutinely(await lab.user.startProducer('own-run'), 1);
  await lab.quit();
  await lab.launch();
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.goTo('Sandbox');
  const path = test.info().outputPath('fencepost-run-1.fence');
  copyFileSync(new URL('../fixtures/snapshots/zombie-is-fenced.fence', import.meta.url), path);
  await lab.call('snapshots.open', { path, upload: null });
  await page.reload();
  await ui.button('Replay the previous run').click();
  await expect(page.getByRole('main')).toContainText('own-run');
});
