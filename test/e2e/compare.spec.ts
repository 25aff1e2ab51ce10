import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const CODECS = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];
const FILE_NAME = '<b>orders.jsonl';
/** Enough for a second batch in each partition. */
const ORDERS = Array.from({ length: 600 }, (_, index) =>
  JSON.stringify({
    orderId: `ORD-${1001 + index}`,
    customer: { name: '김민준', email: `customer${(index * 7919) % 1000}@example.com` },
    items: [{ sku: `SKU-${(index * 31) % 97}`, quantity: 1 + (index % 4) }],
    status: index % 9 === 0 ? 'REFUNDED' : 'PAID',
  }),
);

test('a new user finds the codec that suits a file, and copies the table in six actions', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  const tab = page.getByRole('tabpanel', { name: 'Compare' });
  const table = tab.getByRole('table');
  await page.goto(lab.url);
  await page.getByRole('button', { name: /^Open the sandbox/ }).click();
  await page.getByRole('tab', { name: 'Compare' }).click();
  const chooser = page.waitForEvent('filechooser');
  await ui.button('Open a file…').click();
  await (await chooser).setFiles({
    name: FILE_NAME,
    mimeType: 'text/plain',
    buffer: Buffer.from(ORDERS.join('\n')),
  });
  await ui.button('Run').click();
  await expect(table.getByRole('rowheader')).toHaveText(CODECS, { timeout: 90_000 });
  await ui.button('Copy as Markdown').click();

  await expect(page.getByText('The Markdown was copied.')).toBeVisible();
  const markdown = String(await page.evaluate('navigator.clipboard.readText()'));
  expect(markdown).toMatch(/^\*\*.+ of their uncompressed size/);
  expect(markdown.match(/(?<=^\| )\w+(?= \| \d)/gm)).toEqual(CODECS);
  await expectNoViolations(page, 'result');

  // The result keeps its own inputs when the form changes, and outlasts another tab and a reload.
  const workload = tab.getByRole('figure').getByText(`600 records from ${FILE_NAME}`);
  await tab.getByLabel('Partitions').fill('0');
  await expect(ui.button('Run')).toBeDisabled();
  await ui.button('Requests').click();
  await page.getByRole('tab', { name: 'Batches' }).click();
  await page.getByRole('tab', { name: 'Compare' }).click();
  await expect(table.getByRole('button', { pressed: true })).toHaveText('Requests');
  await expect(workload).toContainText('3 partitions');
  await page.reload();
  await page.getByRole('tab', { name: 'Compare' }).click();
  await expect(workload).toBeVisible();

  // At this pace a comparison takes about a minute.
  await tab.getByLabel('Records per second').fill('10');
  await ui.button('Run').click();
  await ui.button('Cancel').click();
  await expect(tab.getByText('The comparison was cancelled.')).toBeVisible();
  await expect(workload).toContainText('as fast as possible');
  const download = page.waitForEvent('download');
  await ui.button('Save as CSV').click();
  expect(readFileSync(await (await download).path(), 'utf8')).toContain('compression.type,zstd,600,');
});
