import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import kafkajs from 'kafkajs';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

const TOPICS = Array.from({ length: 12 }, (_, index) => `orders-${10 + index}`);

test('a lab with many topics loads a lane when it is scrolled to, and all of them for an image', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  const brokers = [await ui.readBootstrap()];
  const producer = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING }).producer();
  await producer.connect();
  for (const [number, topic] of TOPICS.entries()) {
    const messages = Array.from({ length: 200 }, (_, index) => ({ key: `t${number}k${index}`, value: 'v' }));
    await producer.send({ topic, messages });
  }
  await producer.disconnect();
  await page.reload();

  const lane = (topic: string) => page.locator(`[data-node="partition:${topic}-0"]`);
  await expect(lane('orders-10').getByRole('gridcell', { name: 't0k199' })).toBeVisible();
  await expect(lane('orders-21')).toContainText('Loading');

  await ui.button('Copy or save as image').click();
  const [download] = await Promise.all([page.waitForEvent('download'), ui.button('Save as SVG').click()]);
  expect(readFileSync(await download.path(), 'utf8')).not.toContain('Loading');

  await page.reload();
  await ui.button('Present').click();
  await expect(lane('orders-21')).toContainText('Loading');
  // Safari and Firefox accept a write only during the click.
  await page.evaluate(`navigator.clipboard.write = async ([item]) => {
    if (window.event?.type !== 'click') throw new Error('too late');
    await item.getType('image/png');
    window.copiedText = document.body.textContent;
  }`);
  await ui.button('Copy image').click();
  await expect(page.getByText('The image was copied.')).toBeVisible();
  expect(await page.evaluate('copiedText')).not.toContain('Loading');
  await page.keyboard.press('Escape');

  await page.reload();
  await lane('orders-21').scrollIntoViewIfNeeded();
  await expect(lane('orders-21').getByRole('gridcell', { name: 't11k199' })).toBeVisible();
});
