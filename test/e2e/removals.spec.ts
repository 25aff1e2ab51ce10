import fs from 'node:fs';
import { expect } from '@playwright/test';
import { Kafka, logLevel } from 'kafkajs';
import { EXTERNAL_APP } from '../support/lab/lab-user.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test('names a truncated partition and later removals, and shows the size on disk', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const first = `${EXTERNAL_APP.topic}-0`;
  await lab.user.runExternalApp();
  await lab.quit();
  fs.truncateSync(`${lab.dataDirectory}/${first}/${'0'.repeat(20)}.log`, 70);
  const launched = lab.launch();
  let warnings = '';
  lab.process.stderr?.on('data', (chunk) => (warnings += chunk));
  await launched;
  await expect.poll(() => warnings).toContain(`${first} was truncated by 70 bytes`);
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  const banner = page.getByRole('alert').filter({ hasText: 'removed data' });
  await expect(banner).toContainText(first);
  await expect(page.getByRole('main')).toContainText('beyond the end of the log');
  await banner.getByRole('button', { name: 'Close' }).click();
  await expect(banner).toBeHidden();

  const { bootstrap } = await lab.call('lab.describe', null);
  const admin = new Kafka({ brokers: [bootstrap], logLevel: logLevel.NOTHING }).admin();
  await admin.connect();
  await admin.deleteGroups([EXTERNAL_APP.groupId]).finally(() => admin.disconnect());
  await expect(banner).toContainText(EXTERNAL_APP.groupId);
  await expect(banner).not.toContainText(first);
  await ui.goTo('Settings');
  await expect(page.getByText(/The lab uses \d.* on disk/)).toBeVisible();
});
