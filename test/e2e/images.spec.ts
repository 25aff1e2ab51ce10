import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import kafkajs from 'kafkajs';
import sharp from 'sharp';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

async function choose(diagram: Locator, item: string): Promise<void> {
  await diagram.getByRole('button', { name: 'Copy or save as image' }).press('Enter');
  await diagram.page().getByRole('button', { name: item }).press('Enter');
}

async function saveSvg(diagram: Locator): Promise<string> {
  const download = diagram.page().waitForEvent('download');
  await choose(diagram, 'Save as SVG');
  return readFileSync(await (await download).path(), 'utf8');
}

/** Returns the number of pixels that clearly differ. The blur removes differences in anti-aliasing. */
async function countDifferences(expected: Buffer, actual: Buffer): Promise<number> {
  const { width, height } = await sharp(actual).metadata();
  const read = (png: Buffer) =>
    sharp(png)
      .extract({ left: 0, top: 0, width, height: height - 1 })
      .greyscale()
      .blur(1.5)
      .raw()
      .toBuffer();
  const [a, b] = await Promise.all([read(expected), read(actual)]);
  return a.filter((value, index) => Math.abs(value - (b[index] ?? 0)) > 60).length;
}

/** Opens an SVG file in a page of its own, which has none of the application's styles and fonts. */
async function render(page: Page, svg: string): Promise<Buffer> {
  const viewer = await page.context().newPage();
  await viewer.goto(`data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}`);
  await viewer.evaluate('document.fonts.ready');
  return viewer
    .locator('svg')
    .screenshot()
    .finally(() => viewer.close());
}

test('saves and copies diagrams as they are on screen, with the parts that are scrolled away', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  const diagram = page.getByRole('tabpanel');
  const violations: string[] = [];
  page.on('console', (message) => {
    if (message.text().includes('Content Security Policy')) violations.push(message.text());
  });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await ui.open(lab.url);
  await ui.openSandbox();
  const producer = await ui.addProducer({ guarantee: 'Idempotent', key: '<a>&주문', recordCount: 60 });
  await producer.press('Send');

  await expect(diagram.getByRole('gridcell', { name: 'offset 59,' })).toBeInViewport();
  const form = await ui.openClientDialog('consumer');
  await form.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(diagram.getByText(/: committed offset 60/)).toBeVisible();
  // The card's last change: it gives its reason only after the consumer has been idle for a while.
  await expect(diagram.getByText('Nothing is left to fetch')).toBeVisible();
  await ui.selectClient('A');

  // A diagram that starts between two pixels is rounded differently from its image.
  await ui.status.evaluate(({ style }) => style.setProperty('height', '80px'));
  for (const tab of ['System', 'Batches', 'Sequence']) {
    await test.step(`the SVG of ${tab} matches the screen`, async () => {
      await page.getByRole('tab', { name: tab }).click();
      await expect(diagram).toContainText('주문');
      const svg = await saveSvg(page.getByRole('region', { name: 'Views' }));
      expect(svg).not.toMatch(/foreignObject|var\(--|<a>/);
      // In an image, a client's card shrinks by the height of its controls.
      await diagram
        .locator('[data-node] > :has(> .controls)')
        .evaluateAll((all) => all.map(({ style }) => style.setProperty('display', 'none')));
      const controls = diagram.locator('[data-no-image], .link:not([data-omitted] > *)');
      await controls.evaluateAll((all) => all.map(({ style }) => style.setProperty('opacity', '0')));
      await page.keyboard.press('Escape');
      expect(await countDifferences(await diagram.screenshot(), await render(page, svg))).toBeLessThan(10);
      expect(svg).toContain("@font-face{font-family:'IBM Plex Sans KR'");
    });
  }

  await test.step('copies PNG and Mermaid', async () => {
    await choose(diagram, 'Copy as PNG');
    await expect(page.getByText('The image was copied.')).toBeVisible();
    const width = await page.evaluate<number>(
      `navigator.clipboard.read().then(([item]) => item.getType('image/png')).then(createImageBitmap).then((png) => png.width)`,
    );
    expect(width).toBe(2 * Math.ceil((await diagram.boundingBox())?.width ?? 0));
    await choose(diagram, 'Copy as Mermaid');
    await expect
      .poll(() => page.evaluate('navigator.clipboard.readText()'))
      .toMatch(/^sequenceDiagram\n.+P0->>P1: Produce: #60;a#62;#38;주문=/s);
    await diagram.getByRole('button', { name: 'Copy or save as image' }).click();
    await expectNoViolations(page, 'image menu');
    await page.keyboard.press('Escape');
  });

  await test.step('outside the system view, a lane includes the records that are not rendered', async () => {
    await ui.goTo('Demo');
    await ui.step('Start producer A').click();
    await expect(ui.step('Kill A')).toBeEnabled();
    const client = new kafkajs.Kafka({
      brokers: [await ui.readBootstrap()],
      connectionTimeout: 30_000,
      logLevel: kafkajs.logLevel.NOTHING,
    }).producer();
    const messages = Array.from({ length: 60 }, (_, i) => ({ key: `k${i + 1}`, value: '', partition: 0 }));
    await client.connect();
    await client.send({ topic: 'demo-orders', messages });
    await client.disconnect();
    await ui.button('Details').click();
    const lanes = page.getByRole('region', { name: 'demo-orders', exact: true });
    await lanes.scrollIntoViewIfNeeded();
    await expect(lanes.getByText('k60').first()).toBeVisible();
    await expect(lanes.getByText('k1', { exact: true })).toHaveCount(0);
    const svg = await saveSvg(lanes);
    expect(new Set(svg.match(/>k\d+</g)).size).toBe(60);
    // librsvg rejects malformed XML.
    expect((await sharp(Buffer.from(svg)).metadata()).width).toBeGreaterThan(3000);
    await expect(lanes.getByText('k60').first()).toBeInViewport();
  });
  expect(violations).toEqual([]);
});

test('does not count a log’s scrolled-out records as omitted in an image of Sequence', async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  const producer = await ui.addProducer({ guarantee: 'Idempotent', key: 'a-key-that-fills-its-cell' });
  await page.getByRole('tab', { name: 'Sequence' }).click();
  const log = page.locator('.logs .tail').filter({ hasText: 'a-key' });
  for (let count = 1; count <= 12; count++) {
    await producer.press('Send');
    await expect(log.locator('.cell')).toHaveCount(count);
  }
  await expect(log).toContainText(/\+ \d+ earlier/);
  const svg = await saveSvg(page.getByRole('region', { name: 'Views' }));
  expect(svg.match(/\+ \d+ earlier/g)).toBeNull();
  expect(svg.match(/>a-key/g)?.length).toBeGreaterThanOrEqual(12);
});
