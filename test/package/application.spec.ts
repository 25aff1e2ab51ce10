import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { test as base, expect } from '@playwright/test';
import { LabPage } from '../e2e/pages/lab-page.ts';
import { LessonPage } from '../e2e/pages/lesson-page.ts';
import { SourceMenu } from '../e2e/pages/source-menu.ts';
import { SEARCH_TIMEOUT_MS, VerifyPage } from '../e2e/pages/verify-page.ts';
import { LOG_DIRECTORY } from '../electron/desktop-window.ts';
import { connectToLab, PackagedApp } from './packaged-app.ts';

interface Fixtures {
  /** A temporary home directory. Its name has a space and Korean, as many users' do. */
  readonly home: string;
  /** Starts the application, which is killed after the test. */
  readonly launch: (...args: string[]) => PackagedApp;
  /** Starts the application and waits for its window. */
  readonly start: (...args: string[]) => Promise<{ readonly app: PackagedApp; readonly ui: LabPage }>;
}

const test = base.extend<Fixtures>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the fixture's dependencies from this pattern
  home: async ({}, use) => {
    const home = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost 사용자-'));
    await use(home);
    await fs.promises.rm(home, { recursive: true, force: true, maxRetries: 10 });
  },
  launch: async ({ home }, use) => {
    const apps: PackagedApp[] = [];
    await use((...args) => {
      const app = new PackagedApp(home, args);
      apps.push(app);
      return app;
    });
    for (const app of apps) await app.kill();
  },
  start: ({ launch }, use) =>
    use(async (...args) => {
      const app = launch(...args);
      const ui = new LabPage(await app.connect());
      await ui.passStartScreen();
      return { app, ui };
    }),
});

test('plays the pause demo and the kill demo', async ({ start }) => {
  const { ui } = await start();
  await ui.playDemo();
  await expect(ui.rejectedCell('demo-orders-0')).toBeVisible();

  for (const step of ['Try killing A', 'Restart A', 'Let A write and commit']) await ui.step(step).click();
  await expect(ui.lane('demo-orders-0').getByRole('gridcell', { name: /ABORT/ })).toBeVisible();
  await expect(ui.step('Try pausing A')).toBeEnabled();
});

test('searches both bundled examples for faults', async ({ start }) => {
  test.setTimeout(SEARCH_TIMEOUT_MS);
  const { app, ui } = await start();
  const verify = new VerifyPage(ui.page);
  await ui.goTo('Verify');
  await verify.press('Run the faulty example');
  await verify.waitForDuplicate();
  await verify.stop();
  await expect(verify.trial.getByRole('figure')).toBeVisible();

  for (const name of ['Change application', 'Run the correct example', 'Discard and start'])
    await verify.press(name);
  await expect(verify.cell('no violation')).toBeVisible({ timeout: SEARCH_TIMEOUT_MS });
  await expect(verify.main).toContainText(', 0 with a violation');
  expect(await app.quit()).toBe(0);
});

test('produces with gzip, snappy, lz4 and zstd', async ({ start }) => {
  const { ui } = await start();
  const lesson = new LessonPage(ui.page);
  await lesson.start('compression');
  await lesson.skipToExperiment();
  // The lesson starts with lz4. Uncompressed, the batch has over 11,000 bytes.
  for (const codec of ['gzip', 'snappy', 'zstd'])
    await expect(await lesson.tryOption(codec)).toContainText(/a batch of \d,\d{3} bytes/);
});

test("opens and scans Kafka's partition directory from the command line", async ({ start }) => {
  const { page } = (await start(path.join(LOG_DIRECTORY, 'orders-0'))).ui;
  await expect(page.getByRole('grid', { name: /^Records of / })).toBeVisible();
  await page.getByRole('radio', { name: 'Offset summary' }).click();
  await page.getByRole('button', { name: 'Scan all offsets' }).click();
  await expect(page.getByText('24 offsets from 0 to 23')).toBeVisible();
});

test('exports a snapshot, quits, and reopens with its data and the snapshot', async ({
  home,
  launch,
  start,
}) => {
  const snapshot = path.join(home, 'kept.fence');
  const first = await start();
  const callLab = await connectToLab(first.ui.page);
  await first.ui.openSandbox();
  const producer = await first.ui.addProducer({ recordCount: 3 });
  for (const action of ['Send', 'Commit']) await producer.press(action);
  const findCommitted = (ui: LabPage) =>
    ui.page
      .getByRole('grid', { name: /^payments-/ })
      .getByRole('gridcell', { name: /offset \d+, committed/ });
  await expect(findCommitted(first.ui)).toHaveCount(3);
  const selection = { topics: [], transactionalIds: [], fromMs: null, toMs: null };
  await callLab('snapshots.export', { ...selection, path: snapshot, scenario: null });
  expect(await first.app.quit()).toBe(0);

  const { ui } = await start();
  await ui.openSandbox();
  await expect(findCommitted(ui)).toHaveCount(3);

  // Double-clicking a .fence file starts a second instance with its path.
  launch(snapshot);
  await expect(new SourceMenu(ui.page).selected('kept.fence')).toBeVisible();
  await ui.button('Snapshot details').click();
  await expect(ui.inspector).toContainText('a running lab');
});

test("Chromium requests no URL and resolves no name, even for a text field's spell checker", async ({
  home,
  start,
}) => {
  const netLog = path.join(home, 'net-log.json');
  const { app, ui } = await start(`--log-net-log=${netLog}`);
  await ui.openSandbox();
  await ui.addProducer({ name: 'mispeled' });
  await app.quit();
  const { events } = JSON.parse(fs.readFileSync(netLog, 'utf8')) as {
    readonly events: readonly { readonly params?: { readonly url?: string; readonly host?: string } }[];
  };
  expect(new Set(events.flatMap(({ params }) => params?.url ?? params?.host ?? []))).toEqual(new Set());
});
