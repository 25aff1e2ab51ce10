import { expect } from '@playwright/test';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { PresenterPage } from './pages/presenter-page.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('the slides of an experiment have the clients of its set-up, and then the one that acts next', async ({
  page,
  lab,
}) => {
  const [ui, presenter] = [new LabPage(page), new PresenterPage(page)];
  const findCard = (name: string) => presenter.main.getByRole('region', { name });
  await ui.open(lab.url);
  await ui.openSandbox();
  const a = await ui.addProducer({ topic: 'orders', transactionalId: 'checkout' });
  const b = await ui.addProducer({ topic: 'audit', transactionalId: 'audit-log' });
  const form = await ui.openClientDialog('consumer');
  await form.getByLabel('Input topic').fill('audit');
  await ui.button('Start').click();
  await expect(ui.status).toContainText('joined');
  for (const producer of [b, a]) {
    await ui.selectClient(producer.id);
    await producer.press('Send');
    await expect(ui.status).toContainText(`from ${producer.id}`);
  }
  await ui.button('Run again').click();
  await Promise.all([page.waitForEvent('load'), ui.button('Start').click()]);
  await expect(ui.status).toContainText('joined');

  await presenter.open();
  for (const name of ['Producer A', 'Producer B', 'Consumer C'])
    await expect.soft(findCard(name)).toBeVisible();
  await presenter.expectLegibleSlide();
  await ui.button('Play this step').click();
  await expect(presenter.main).toContainText(/Step 5 of 5\s*A sends/);
  await expect(presenter.headline).toContainText('from B');
  await expect(findCard('Producer A')).toBeVisible();
  await presenter.expectLegibleSlide();
});
