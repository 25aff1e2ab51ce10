import { expect } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { RecipePage } from './pages/recipe-page.ts';
import { SourceMenu } from './pages/source-menu.ts';

test('runs the demo and the sandbox on a remote cluster once writing is enabled', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  const dialog = page.getByRole('dialog');
  await ui.open(lab.url);
  // The lab's own broker serves as the remote cluster, and its demo as another application.
  await ui.step('Start producer A').click();
  await expect(ui.step('Pause A')).toBeEnabled();
  await new SourceMenu(page).connectToLabBroker();
  await expect(page.getByRole('switch', { name: 'Enable writing' })).toBeVisible();
  await ui.goTo('Demo');
  await ui.button('Enable writing…').click();
  await expectNoViolations(page, 'confirmation');
  await ui.button('Enable writing').click();

  await ui.playDemo(async (step) => {
    if (step !== 1) return;
    await ui.button('More actions').click();
    await expect(ui.button('Skip to the timeout')).toBeDisabled();
    await page.keyboard.press('Escape');
  });
  await expect(ui.inspector).toContainText('47 INVALID_PRODUCER_EPOCH');

  await ui.openSandbox();
  await ui.openClientDialog('producer');
  await dialog.getByLabel('transactional.id', { exact: true }).fill('demo-order-service');
  await expect(dialog).toContainText('Using it fences its current producer');
  await expect(ui.button('Start the producer')).toBeDisabled();
  await dialog.getByRole('checkbox').check();
  await expect(ui.button('Start the producer')).toBeEnabled();
  await expectNoViolations(page, 'fencing warning');
  await ui.button('Cancel').click();

  const producer = await ui.addProducer();
  await producer.press('Send');
  await expect(ui.status).toContainText('stored a new record from A');
  await ui.showOptions();
  await expect(ui.button('Lose next ACK')).toBeDisabled();
  await expect(ui.stepSwitch).toBeDisabled();
  await expect(page.getByRole('button', { name: /^Skip/ })).toBeDisabled();
  await expectNoViolations(page, 'sandbox');
  await producer.press('Commit');
  await expect(ui.status).toContainText('A committed its transaction');
  await ui.button('Add consumer').click();
  await expect(ui.client('B')).toContainText('1 received');
  await expect(ui.button('Roll segment')).toHaveCount(0);
});

test('runs the recipes that need no built-in broker on a remote cluster', async ({ page, lab }) => {
  const [ui, recipe] = [new LabPage(page), new RecipePage(page)];
  await ui.open(lab.url);
  await new SourceMenu(page).connectToLabBroker();
  await expect(page.getByRole('switch', { name: 'Enable writing' })).toBeVisible();
  await ui.goTo('Sandbox');
  for (const name of ['Enable writing…', 'Enable writing']) await ui.button(name).click();
  for (const name of ['Fence a zombie', 'Block and unblock the LSO', 'Watch a sticky batch fill']) {
    await recipe.choose(name);
    await recipe.finish();
  }
});
