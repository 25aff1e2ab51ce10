import { expect } from '@playwright/test';
import { followJourney } from '../e2e/journey.ts';
import { expectSavedRun } from '../e2e/npm-start.ts';
import { test } from './desktop-window.ts';

test('spawns, kills and fences a producer, exports its marker, and saves the run on quitting', {
  tag: '@quick',
}, async ({ desktop }) => {
  const window = await desktop.start();
  const file = desktop.path('run.fence');
  await window.stubSaveDialog(file);
  await followJourney(window.labPage, async (dialog) => {
    await dialog.saveButton.click();
    await expect(dialog.root).toContainText('Saved run.fence');
    await dialog.close();
    await window.drop(file);
  });
  await window.app.close();
  expectSavedRun(desktop.path('data'));
});
