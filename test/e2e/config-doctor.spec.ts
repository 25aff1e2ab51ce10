import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test('the config doctor reports disabled idempotence, misspelled keys and an invalid producer config', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.goTo('Doctor');
  await page.getByRole('tab', { name: 'Configuration' }).click();

  const properties = page.getByRole('textbox', { name: 'producer.properties' });
  await properties.fill('bootstrap.servers=localhost:9092\nacks=1\n');
  await expect(
    page.getByText('The client silently disables idempotence because it conflicts with acks.'),
  ).toBeVisible();

  await properties.fill('bootstrap.servers=localhost:9092\nacks=1\nlinger=5\n');
  await expect(page.getByRole('listitem').filter({ hasText: 'Did you mean linger.ms?' })).toContainText(
    'Line 3',
  );
  await expect(page.getByRole('heading', { name: /^No verdict/ })).toBeVisible();
  await expect(page.getByText('Set the logger org.apache.kafka to INFO')).toBeVisible();

  await properties.fill('bootstrap.servers=localhost:9092\nacks=1\nenable.idempotence=true\n');
  await expect(
    page.getByText(/ConfigException: Must set acks to all in order to use the idempotent producer/),
  ).toBeVisible();

  // The first text exceeds the limit of the call, and the second that of the WebSocket.
  for (const length of [300_000, 1_100_000]) {
    await properties.fill(`#${'x'.repeat(length)}`);
    await expect(page.getByText('The text is too long.')).toBeVisible();
    await properties.fill(`#${'x'.repeat(90_000)}\nacks=all`);
    await expect(page.getByRole('heading', { name: /starts with these settings/ })).toBeVisible();
  }

  await properties.fill('bootstrap.servers=localhost:9092\ntransactional.id=null\n');
  await expect(page.getByRole('row', { name: /^transactional\.id/ })).toContainText('"null"');

  await properties.fill('spring.kafka.producer.acks=all\n');
  await expect(page.getByRole('row', { name: /^bootstrap\.servers/ })).toContainText('Spring default');
  await expect(page.getByRole('row', { name: /^acks/ })).toContainText('set in your config');
  await properties.fill('spring.kafka.producer.transaction-id-prefix=till-\n');
  await expect(page.getByText('It is transactional.')).toBeVisible();
  await expect(page.getByText('is set explicitly')).toBeHidden();

  await properties.fill(readFileSync('test/fixtures/client-configs/profiles.yml', 'utf8'));
  await expect(page.getByText('Active Spring profiles: local.')).toBeVisible();
  await page.getByLabel('Spring profile').click();
  await page.getByRole('option', { name: 'loadtest' }).click();
  await expect(page.getByText('Active Spring profiles: loadtest.')).toBeVisible();
  await expect(page.getByText('The broker sends no ACK')).toBeVisible();
});

test('the config doctor checks a consumer config and keeps both inputs when switching client type', async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.goTo('Doctor');
  await page.getByRole('tab', { name: 'Configuration' }).click();

  await page.getByRole('radio', { name: 'Consumer' }).click();
  const properties = page.getByRole('textbox', { name: 'consumer.properties' });
  await expect(
    page.getByText(/ConfigException: session\.timeout\.ms cannot be set when group\.protocol=CONSUMER/),
  ).toBeVisible();
  await properties.fill('bootstrap.servers=localhost:9092\ngroup.id=g\n');
  await expect(page.getByText('kafka-clients 4.3.1 starts with these settings')).toBeVisible();
  await expect(page.getByText('Every 5000 ms, poll() commits')).toBeVisible();

  await page.getByRole('radio', { name: 'Producer' }).click();
  await expect(page.getByRole('textbox', { name: 'producer.properties' })).toHaveValue(/acks=1/);
  await page.getByRole('radio', { name: 'Consumer' }).click();
  await expect(properties).toHaveValue(/group\.id=g/);
});

test('the config doctor hides the previous result if the input cannot be analysed', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.goTo('Doctor');
  await page.getByRole('tab', { name: 'Configuration' }).click();
  const result = page.getByText('starts with these settings');
  await expect(result).toBeVisible();
  await page.getByRole('textbox', { name: 'producer.properties' }).fill('a '.repeat(132_000));
  await expect(page.getByRole('main').getByRole('alert')).toBeVisible();
  await expect(result).toBeHidden();
});
