import { spawn } from 'node:child_process';
import { expect } from '@playwright/test';
import { getBuiltPath } from '#core/host/entries.ts';
import { sendExternally } from '../support/lab/external-client.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

for (const [example, api] of [
  ['faulty', 'OffsetCommit'],
  ['correct', 'TxnOffsetCommit'],
] as const) {
  test(`the sandbox lists the ${example} example as one application and holds its ${api}`, {
    tag: '@long',
  }, async ({ page, lab }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    const bootstrap = await ui.readBootstrap();
    const sendOrder = () => sendExternally(Number(bootstrap.split(':')[1]), 'orders');
    await sendOrder();
    const application = spawn(process.execPath, [getBuiltPath('example.cjs'), example], {
      env: { ...process.env, KAFKA_BOOTSTRAP_SERVERS: bootstrap },
      stdio: 'ignore',
    });
    try {
      const rows = ui.clients.filter({ hasText: 'billing' });
      await expect(rows).toHaveText([/consumer-.* → producer-.*Application/s]);
      await rows.click();
      await expect(page.getByText(String(application.pid), { exact: true })).toBeVisible();
      await ui.button('Hold next offset commit').click();
      await expect(page.getByText(/The next offset commit from \S+ will be held/)).toBeVisible();
      await sendOrder();
      await expect(page.getByLabel('Active faults')).toContainText(`The ${api} request from`);
    } finally {
      application.kill();
    }
  });
}
