import { expect } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('switches to three brokers and shows a failover in every area', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.button('1 broker').click();
  await expectNoViolations(page, 'broker count dialog');
  await ui.button('Restart').click();
  await page.setViewportSize({ width: 1000, height: 640 });
  await expect(ui.button('3 of 3 brokers running')).toBeInViewport({ ratio: 1 });
  await page.setViewportSize({ width: 1366, height: 768 });
  await ui.goTo('Settings');
  await expect(page.getByRole('main')).toContainText(`${lab.dataDirectory}-3-brokers`);
  await ui.button('Reset lab').click();
  await expect(
    page.getByText(`All topics and their records in ${lab.dataDirectory}-3-brokers,`),
  ).toBeVisible();
  await ui.button('Cancel').click();

  await ui.openSandbox();
  const producer = await ui.addProducer({ guarantee: 'Idempotent', topic: 'orders' });
  for (const name of ['Send', 'Flush']) await producer.press(name);
  await page.getByRole('tab', { name: 'Replicas' }).click();
  await ui.broker(1).getByRole('button', { name: 'Kill' }).click();
  await expect(ui.button('2 of 3 brokers running')).toBeVisible();
  await expect(ui.status).toContainText(/Broker 1 was killed.*Broker 1 is not running/s);

  await ui.goTo('Requests');
  await expect(page.getByRole('columnheader', { name: 'Broker' })).toBeVisible();

  await ui.goTo('Doctor');
  await expect(page.getByText(/^orders has out-of-sync replicas/)).toBeVisible();

  await ui.goTo('Logs');
  const replicas = page.getByRole('region', { name: 'Replicas' });
  await expect(replicas).toContainText(/Leader\s*Broker [23].*ISR\s*[23], [23]/);
  await expectNoViolations(page, 'replicas in Logs');
  await replicas.getByRole('button', { name: 'Broker 1' }).click();
  await expect(page.getByRole('banner')).toContainText('broker-1');

  await ui.goTo('Sandbox');
  await page.getByRole('tab', { name: 'Replicas' }).click();
  await ui.broker(2).getByRole('button', { name: 'Kill' }).click();
  const banner = page.getByRole('region', { name: 'Active faults' });
  await expect(banner).toContainText('Only 1 of 3 brokers is running');
  await ui.broker(3).getByRole('button', { name: 'Kill' }).click();
  await expect(banner).toContainText('No broker is running');
  await expect(ui.status).toContainText('No broker is running');
  await banner.getByRole('button', { name: 'Start all brokers' }).click();
  await expect(ui.button('3 of 3 brokers running')).toBeVisible();
});
