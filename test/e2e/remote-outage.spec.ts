import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import kafkajs from 'kafkajs';
import { removeRecursively } from '../support/system/files.ts';
import { expectNoViolations } from './accessibility.ts';
import { test as base } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { SourceMenu } from './pages/source-menu.ts';

const CLI = fileURLToPath(new URL('../../dist/cli.cjs', import.meta.url));

interface ClusterFixture {
  readonly bootstrap: string;
  /** Runs `--control-stdin` commands, such as `kill 2`. */
  control(...commands: string[]): Promise<void>;
}

/** Adds three brokers with the topic `orders`. Broker 1 is the only replica of partition 0, and broker 2 of partitions 1 and 2. */
const test = base.extend<{ cluster: ClusterFixture }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern
  cluster: async ({}, use) => {
    const data = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-e2e-'));
    const options = ['--brokers', '3', '--control-stdin', '--port', '0', '--data', data];
    const child = spawn(process.execPath, [CLI, 'broker', ...options], { stdio: ['pipe', 'pipe', 'ignore'] });
    const exited = once(child, 'exit');
    const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    try {
      const bootstrap = /127\.0\.0\.1:\d+/.exec((await lines.next()).value ?? '')?.[0] ?? '';
      await writeOrders(bootstrap);
      await use({
        bootstrap,
        async control(...commands) {
          for (const command of commands) {
            child.stdin.write(`${command}\n`);
            expect((await lines.next()).value).toBe('ok');
          }
        },
      });
    } finally {
      child.kill('SIGKILL');
      await exited;
      removeRecursively(data);
    }
  },
});

async function writeOrders(bootstrap: string): Promise<void> {
  const kafka = new kafkajs.Kafka({ brokers: [bootstrap], logLevel: kafkajs.logLevel.NOTHING });
  const [admin, producer] = [kafka.admin(), kafka.producer()];
  await Promise.all([admin.connect(), producer.connect()]);
  const replicaAssignment = [1, 2, 2].map((nodeId, partition) => ({ partition, replicas: [nodeId] }));
  await admin.createTopics({ topics: [{ topic: 'orders', replicaAssignment }] });
  const messages = replicaAssignment.map(({ partition }) => ({ partition, value: `order-${partition}` }));
  await producer.send({ topic: 'orders', messages });
  await Promise.all([admin.disconnect(), producer.disconnect()]);
}

test('names the partitions that a search skipped, and shows their records once they are back', {
  tag: '@long',
}, async ({ page, lab, cluster }) => {
  const ui = new LabPage(page);
  const dialog = page.getByRole('dialog');
  const offline = page.getByText('This partition has no reachable leader');
  await ui.open(lab.url);
  await new SourceMenu(page).connect(cluster.bootstrap);
  await ui.goTo('Logs');
  await expect(ui.inspector).toContainText('order-0');

  await test.step('search while one broker is down', async () => {
    await cluster.control('kill 2');
    await expect(page.getByText('Some values may be out of date')).toBeVisible();
    await page.getByRole('searchbox', { name: 'filter' }).fill('order-');
    await page.keyboard.press('Enter');
    await expect.soft(dialog.getByRole('alert')).toContainText('orders-1, orders-2');
    await expect.soft(dialog).toContainText('1 record contains “order-” in the data that could be read.');
    await expectNoViolations(page, 'incomplete search');
    await page.keyboard.press('Escape');
  });

  await test.step('open a partition that has no leader', async () => {
    await ui.partition('orders-1').click();
    await expect.soft(offline).toBeVisible();
    await cluster.control('start 2');
    await expect(page.getByRole('row', { name: /order-1/ })).toBeVisible();
    await ui.showInLogs('Hex view');
    await expect(ui.hexView).toContainText('orders-1');
  });

  await test.step('open a partition while all brokers are down', async () => {
    await cluster.control('kill 1', 'kill 2', 'kill 3');
    await expect(page.getByText(`Cannot connect to any broker of ${cluster.bootstrap}`)).toBeVisible();
    await ui.partition('orders-2').click();
    await expect(offline).toBeVisible();
    await cluster.control('start 1', 'start 2', 'start 3');
    await expect(page.getByRole('row', { name: /order-2/ })).toBeVisible();
    await expect(page.getByRole('alert')).toHaveCount(0);
  });
});

test('discards the diagnosis when an outage begins or ends', async ({ page, lab, cluster }) => {
  const ui = new LabPage(page);
  const ruledOut = page.locator('dt:has-text("Problems ruled out") + dd', { hasText: 'Offline partition' });
  const banner = page.getByRole('status').filter({ hasText: 'Some values may be out of date' });
  await ui.open(lab.url);
  await new SourceMenu(page).connect(cluster.bootstrap);
  await ui.goTo('Doctor');
  await expect(ruledOut).toBeVisible();

  await cluster.control('kill 1', 'kill 2', 'kill 3');
  await expect(banner).toBeVisible();
  // Count without retrying, because the periodic refresh eventually replaces a stale result too.
  expect(await ruledOut.count()).toBe(0);
  await expect(page.getByText('No check could be completed')).toBeVisible({ timeout: 60_000 });
  await expect(page.getByText('Cannot connect to any broker')).toHaveCount(1);
  await ui.goTo('Groups');
  await expect(page.getByText('This data could not be read')).toBeVisible();
  await ui.goTo('Doctor');

  await cluster.control('start 1', 'start 2', 'start 3');
  await expect(banner).toBeHidden();
  expect(await page.getByText('Cannot connect to any broker').count()).toBe(0);
});

for (const ending of ['the user skips it', 'the cluster goes down'])
  test(`shows the cleanup of an unresponsive cluster until ${ending}, and names what remains`, async ({
    page,
    lab,
    cluster,
  }) => {
    const ui = new LabPage(page);
    const sources = new SourceMenu(page);
    await ui.open(lab.url);
    await sources.connect(cluster.bootstrap);
    await ui.goTo('Demo');
    await ui.button('Enable writing…').click();
    await ui.button('Enable writing').click();
    await ui.step('Start producer A').click();
    await expect(ui.step('Pause A')).toBeEnabled();
    await cluster.control('pause 1', 'pause 2', 'pause 3');
    await ui.goTo('Doctor');
    // Opening Doctor shows no progress if Logs has already loaded a diagnosis.
    await ui.button('Check again').click();
    await expect(page.getByRole('status').filter({ hasText: 'State diagnosis' })).toBeVisible();
    await ui.goTo('Demo');

    await sources.choose(/^Disconnect/);

    await expect(page.getByRole('main')).toContainText('Cleaning up the remote cluster');
    await expect(page.getByRole('main')).toBeFocused();
    await expect(ui.step('Pause A')).toBeHidden();
    expect(await page.getByText('is read-only').count()).toBe(0);
    if (ending === 'the user skips it') await ui.button('Skip cleanup').click();
    else await cluster.control('kill 1', 'kill 2', 'kill 3');
    await expect(sources.selected('This lab')).toBeVisible();
    const notice = page.getByRole('alert').filter({ hasText: cluster.bootstrap });
    await expect(notice).toContainText(/demo-orders.*demo-order-service/);
    await notice.getByRole('button', { name: 'Close' }).click();
    await expect(notice).toBeHidden();
  });
