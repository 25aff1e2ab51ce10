/** Opens replay pages that the command line exports, as a reader without Fencepost or a network does. */
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { expect, type Page } from '@playwright/test';
import { listLanes } from '../../renderer/features/story/step-notes.ts';
import { REPLAY_DATA, readReplayPage } from '../support/snapshot/replay-page.ts';
import { removeRecursively } from '../support/system/files.ts';
import { expectNoViolations } from './accessibility.ts';
import { test } from './browser-fixture.ts';
import { StepControl } from './pages/step-control.ts';

const CLI = fileURLToPath(new URL('../../dist/cli.cjs', import.meta.url));
const PAGE_BYTES_MAX = 600_000;
const MARKUP = `</script><!--<script>document.title="ran"</script><img src="//x.example" onerror="document.title='ran'">`;
/** The fields whose text a client or an author chooses. */
const TEXT_FIELDS =
  /^(title|description|text|writtenBy|topic|partition|key|value|keys|clientId|transactionalId|producer|process|writer|by|fenced)$/;

let folder: string;
let problems: string[] = [];
const inFolder = (name: string) => path.join(folder, name);
const getFixture = (name: string) => fileURLToPath(new URL(`../fixtures/${name}`, import.meta.url));

async function run(...args: readonly string[]): Promise<string> {
  return (await promisify(execFile)(process.execPath, [CLI, ...args])).stdout;
}

const open = (page: Page, name: string) => page.goto(pathToFileURL(inFolder(name)).href);

test.describe.configure({ mode: 'default' });
test.use({ offline: true, viewport: { width: 1366, height: 768 } });

test.beforeAll(async () => {
  folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-page-'));
  await run('demo', '--out', inFolder('demo.html'));
});
test.afterAll(() => removeRecursively(folder));

test.beforeEach(({ page }) => {
  problems = [];
  // Chromium reports each violation of the content security policy on the console.
  page.on('console', (message) => problems.push(message.text()));
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('request', (request) => {
    if (!/^(data:|file:.*\.html$)/.test(request.url())) problems.push(request.url());
  });
});
test.afterEach(() => expect(problems, 'errors and requests').toEqual([]));

test('replays the demo', { tag: '@quick' }, async ({ page }) => {
  expect(fs.statSync(inFolder('demo.html')).size).toBeLessThanOrEqual(PAGE_BYTES_MAX);
  await open(page, 'demo.html');
  const { length } = readReplayPage(inFolder('demo.html')).steps;
  await expect(page.getByRole('navigation')).toContainText('Step 1 of');
  for (let step = 2; step <= length; step++) {
    await page.keyboard.press('ArrowRight');
    await expect(page.getByRole('navigation')).toContainText(`Step ${step} of ${length}`);
    // A message that the build left out would appear as its key.
    await expect(page.getByRole('main')).not.toContainText(/\b(caption|demo|page|replay|term)\.\w/);
  }
  // A step is captured only after both consumers have caught up.
  for (const step of readReplayPage(inFolder('demo.html')).steps.slice(-3))
    for (const { consumers, logEndOffset } of listLanes(step.scene))
      expect(consumers).toMatchObject([{ position: logEndOffset }, { position: logEndOffset }]);
  await expect(page.getByRole('figure')).toHaveAttribute('data-stage');
  await expect(page.getByRole('gridcell', { name: /offset 0, committed, key o-1/ })).toBeInViewport({
    ratio: 0.99,
  });
  await page.getByRole('gridcell', { name: /rejected with/ }).click();
  const details = page.getByRole('region', { name: 'Details', exact: true });
  await expect(details).toContainText('B fenced A');
  await expect(details).toContainText('INVALID_PRODUCER_EPOCH');
  await page
    .getByRole('gridcell', { name: /, aborted,/ })
    .first()
    .click();
  await expect(details).toContainText('read_committed consumers skip this record');
  await expect(page.getByRole('heading', { level: 2 })).toBeInViewport({ ratio: 1 });
  await expectNoViolations(page, 'the last step');

  await new StepControl(page).points.getByText('A writes').click();
  await expect(details).toContainText('This record’s transaction is open');
});

test('opens the terms and the list of steps by keyboard', { tag: '@long' }, async ({ page }) => {
  const control = new StepControl(page);
  const terms = page.getByRole('button', { name: 'Terms' });
  await open(page, 'demo.html');
  await terms.press('Enter');
  await expect(page.getByText('Producer epoch', { exact: true })).toBeInViewport();
  await expectNoViolations(page, 'the terms');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(terms).toBeFocused();

  await control.counter.press('Enter');
  await expectNoViolations(page, 'the steps');
  for (const key of ['End', 'Enter']) await page.keyboard.press(key);
  await expect(page.getByRole('heading', { level: 2 })).toContainText('A’s write was rejected');
  await expect(control.counter).toBeFocused();
  await page.getByRole('button', { name: 'Replay' }).press('Enter');
  await expect(control.counter).toContainText('Step 1 of');
});

test.describe('on a Korean phone in dark mode', () => {
  test.use({ viewport: { width: 390, height: 844 }, locale: 'ko-KR', colorScheme: 'dark', hasTouch: true });

  test('fits the screen and switches its language and theme', { tag: '@long' }, async ({ page }) => {
    await open(page, 'demo.html');
    const next = page.getByRole('button', { name: '다음' });
    await next.tap();
    while (await next.isVisible()) await next.tap();
    await expect(page.getByRole('gridcell', { name: /거부/ })).toBeInViewport();
    await expect(page.getByRole('gridcell', { name: /오프셋 0,/ })).toBeInViewport({ ratio: 0.99 });
    await expect(page.getByRole('button', { name: '이전 오프셋' })).toHaveCount(0);
    // The embedded font need not have the words of a date that the browser formats.
    await expect(page.getByText(/\d{4}-\d\d-\d\d에/)).toBeVisible();
    await page.getByRole('button', { name: '에포크', exact: true }).first().tap();
    await expect(page.getByRole('dialog', { name: '용어' }).locator('[aria-current]')).toBeInViewport();
    await page.getByRole('heading', { level: 1 }).tap();
    await expect(page.getByRole('dialog')).toBeHidden();
    await expect(page.locator('html')).toHaveJSProperty('scrollWidth', 390);
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    await expectNoViolations(page, 'the last step');

    await page.getByRole('gridcell', { name: /거부/ }).tap();
    await page.getByRole('definition').last().scrollIntoViewIfNeeded();
    await page.getByRole('button', { name: '이전', exact: true }).tap();
    await expect(page.getByRole('heading', { level: 2 })).toBeInViewport();
    await next.tap();

    await page.getByRole('button', { name: 'English' }).tap();
    await page.getByRole('button', { name: 'Dark theme' }).tap();
    await expect(page.getByRole('heading', { level: 2 })).toContainText('A’s write was rejected');
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
  });
});

test('shows every received order of the run without fencing', { tag: '@long' }, async ({ page }) => {
  await run('demo', '--without-fencing', '--out', inFolder('compared.html'));
  await open(page, 'compared.html');
  await new StepControl(page).show(-1);
  const orders = page.getByRole('list', { name: 'read_committed' }).getByRole('listitem');
  await expect(orders).toHaveCount(5 + 8);
  await expect(orders.last()).toBeInViewport({ ratio: 0.99 });
});

test('shows markup as text, also in a sandboxed frame', { tag: '@long' }, async ({ page }) => {
  const replay = readReplayPage(inFolder('demo.html'));
  const notes = [{ text: '', seq: Number.MAX_SAFE_INTEGER }];
  const addMarkup = (key: string, value: unknown): unknown => {
    if (!TEXT_FIELDS.test(key)) return value;
    if (Array.isArray(value)) return value.map((item) => addMarkup(key, item));
    return typeof value === 'string' ? MARKUP : value;
  };
  const data = JSON.stringify({ ...replay, notes }, addMarkup).replaceAll('<', '\\u003c');
  const html = fs.readFileSync(inFolder('demo.html'), 'utf8');
  fs.writeFileSync(
    inFolder('markup.html'),
    html.replace(REPLAY_DATA, () => data),
  );
  fs.writeFileSync(
    inFolder('frame.html'),
    '<iframe sandbox="allow-scripts" src="markup.html" width="1000" height="700"></iframe>',
  );
  await open(page, 'frame.html');
  const frame = page.frameLocator('iframe');
  const next = frame.getByRole('button', { name: 'Next' });
  await next.click();
  while (await next.isVisible()) await next.click();
  await frame
    .getByRole('gridcell', { name: /, committed,/ })
    .first()
    .click();
  for (const name of ['Details', 'Notes'])
    await expect(frame.getByRole('region', { name, exact: true })).toContainText(MARKUP);
  await expect(frame.getByRole('heading', { level: 1 })).toHaveText(MARKUP);
  await expect(frame.locator('title').first()).toHaveJSProperty('text', MARKUP);
  await expect(frame.locator('img')).toHaveCount(0);

  await test.step('block a script that reaches the document anyway', async () => {
    fs.writeFileSync(
      inFolder('injected.html'),
      html.replace('</body>', '<script>document.title="ran"</script></body>'),
    );
    await open(page, 'injected.html');
    await expect(page).toHaveTitle(/^How Kafka fences/);
    await expect.poll(() => problems).toEqual([expect.stringContaining('Content Security Policy')]);
    problems.length = 0;
  });
});

test('shows the partitions of a log directory, which has no history', { tag: '@long' }, async ({ page }) => {
  const out = await run(
    'export',
    getFixture('log-dirs/txn-basic/data'),
    '--topic',
    'orders',
    '--out',
    inFolder('logs.html'),
  );
  expect(out).toContain('no history to replay');
  await open(page, 'logs.html');
  await expect(page.getByRole('main')).toContainText('This source has no history');
  await expect(page.getByRole('grid')).toHaveCount(3);
  await expect(page.getByRole('navigation')).toHaveCount(0);

  await page.setViewportSize({ width: 390, height: 2000 });
  for (const { partition, logEndOffset } of listLanes(readReplayPage(inFolder('logs.html')).steps[0]?.scene))
    for (let offset = 0; offset < logEndOffset; offset++) {
      const name = `orders-${partition}, offset ${offset},`;
      await expect(page.getByRole('gridcell', { name })).toBeInViewport({ ratio: 0.9 });
    }
});

test('replays a copy of a log snapshot, with every message of its diagrams', async ({ page }) => {
  await run('export', getFixture('snapshots/failover-retry.fence'), '--out', inFolder('copy.fence'));
  await run('export', inFolder('copy.fence'), '--out', inFolder('copy.html'));
  await open(page, 'copy.html');
  const { steps } = readReplayPage(inFolder('copy.html'));
  expect(steps.map(({ scene }) => scene.diagram)).toContain('sequence');
  for (const _ of steps) {
    await expect(page.getByRole('figure')).toBeVisible();
    // A message that the build left out would appear as its key.
    expect(await page.getByRole('main').ariaSnapshot()).not.toMatch(
      /\b(sequence|replica|lane|status|story)\.\w/,
    );
    await page.keyboard.press('PageDown');
  }
});
