import { spawn } from 'node:child_process';
import fs from 'node:fs';
import { expect } from '@playwright/test';
import { formatCommandLine } from '#core/host/command-line.ts';
import { getBuiltPath } from '#core/host/entries.ts';
import { sendExternally } from '../support/lab/external-client.ts';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { SEARCH_TIMEOUT_MS, VerifyPage } from './pages/verify-page.ts';

for (const [example, api] of [
  ['faulty', 'OffsetCommit'],
  ['correct', 'TxnOffsetCommit'],
] as const) {
  test(`the sandbox lists the ${example} example as one application and holds its ${api}`, async ({
    page,
    lab,
  }) => {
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
      await ui.selectClient('Processor [A-Z]');
      await ui.showOptions();
      await expect(ui.clients.filter({ hasText: 'billing' })).toHaveText([
        /producer-billing.*consumer-billing/s,
      ]);
      await expect(page.getByText(String(application.pid), { exact: true })).toBeVisible();
      await ui.button('Hold next offset commit').click();
      await expect(page.getByText(/The next offset commit from \S+ \([A-Z]\) will be held/)).toBeVisible();
      await sendOrder();
      await expect(page.getByRole('article')).toHaveAccessibleName(new RegExp(`^${api},`));
    } finally {
      application.kill();
    }
  });
}

test('explains the faulty example, and keeps its results until they are saved', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  test.setTimeout(SEARCH_TIMEOUT_MS);
  const ui = new LabPage(page);
  const verify = new VerifyPage(page);
  await ui.open(lab.url);
  await ui.goTo('Verify');
  await verify.press('Run the faulty example');
  await verify.waitForDuplicate();
  await verify.stop();
  await page.reload();
  await expect(verify.main.getByRole('region', { name: 'Cause' })).toContainText('OffsetCommit');
  await expect(verify.cell('twice')).toBeVisible();
  await expect(verify.trial.getByRole('figure')).toContainText('instance-2');
  await expectNoViolations(page, 'a violation');
  await verify.trial.getByRole('tab', { name: 'Sequence' }).click();
  await expect(verify.trial.getByRole('figure')).toContainText('EndTxn');
  await verify.trial.getByRole('tab', { name: 'Application output' }).click();
  await expect(verify.trial.getByRole('textbox')).toHaveValue(/instance-2 +billed/);

  await verify.trial.getByRole('tab', { name: 'What happened' }).click();
  const marked = verify.trial.getByLabel(/part of the violation/);
  await verify.trial.getByRole('button', { name: 'has more output' }).click();
  await expect(marked).not.toHaveCount(0);
  // A scroll event arrives a frame after the scroll, so the lane must not depend on it for its own moves.
  await verify.trial.evaluate((panel) =>
    panel.addEventListener('scroll', (event) => event.stopPropagation(), { capture: true }),
  );
  // In a narrow window, the end of even a short log is beyond the duplicate.
  await page.setViewportSize({ width: 1024, height: 900 });
  const isAnyCentred = (cells: Element[]) =>
    cells.some((cell) => {
      const { x, y, width, height } = cell.getBoundingClientRect();
      const lane = cell.closest('.scroller')?.getBoundingClientRect() ?? new DOMRect();
      const isShown = document.elementsFromPoint(x + width / 2, y + height / 2).includes(cell);
      // A copy near the start of the log cannot reach the exact centre.
      return isShown && Math.abs(x - lane.x - lane.width / 2) < width;
    });
  await expect.poll(() => marked.evaluateAll(isAnyCentred)).toBe(true);
  await verify.trial.getByRole('button', { name: 'writes output' }).first().click();
  await expect(marked).toHaveCount(0);

  await verify.press('Open the lesson');
  await expect(ui.area('Course')).toHaveAttribute('aria-current', 'page');
  await ui.goTo('Verify');
  await expect(verify.trial.getByRole('figure')).toBeVisible();
  await ui.goTo('Sandbox');
  await expect(ui.button('Add producer')).toBeEnabled();
  await ui.goTo('Verify');
  await verify.press('Run again');
  await verify.press('Cancel');
  await expect(verify.trial.getByRole('figure')).toBeVisible();

  await verify.press('Run again');
  const [download] = await Promise.all([page.waitForEvent('download'), verify.press('Save and start')]);
  const zip = fs.readFileSync(await download.path());
  for (const name of ['report.html', 'failure-1.fence']) expect(zip.includes(name), name).toBe(true);
  await expect(verify.headline).toContainText('Searching');
  await verify.stop();
  await expect(verify.headline).toContainText('inconclusive');
});

test('reports a missing folder and a missing command, and keeps the form', async ({ page, lab }) => {
  const ui = new LabPage(page);
  const verify = new VerifyPage(page);
  const command = page.getByRole('textbox', { name: 'Command' });
  await ui.open(lab.url);
  await ui.goTo('Verify');
  await command.fill('no-such-program');
  await page.getByLabel('Working folder').fill(`${lab.dataDirectory}-missing`);
  await verify.press('Start search');
  await expect(verify.main).toContainText('is not a folder');
  await page.getByLabel('Working folder').fill(lab.dataDirectory);
  await verify.press('Start search');
  await expect(verify.main).toContainText(/not found/);
  await verify.press('Change application');
  await expect(command).toHaveValue('no-such-program');
});

test('remembers the form of a consumer with a database, and asks before each new reset command', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  const verify = new VerifyPage(page);
  const field = (name: string) => page.getByRole('textbox', { name, exact: true });
  const dialog = page.getByRole('dialog');
  await ui.open(lab.url);
  await ui.goTo('Verify');
  await page.getByRole('radio', { name: 'Consumes and stores' }).click();
  await expect(field('Output topics')).toBeHidden();
  await field('Command').fill('no-such-program');
  await field('Working folder').fill(lab.dataDirectory);
  await field('Read command').fill('echo rows');
  await field('Reset command').fill('echo first');
  await expect(page.getByRole('region', { name: 'Equivalent command line' })).toContainText(
    formatCommandLine(['--read', 'echo rows', '--reset', 'echo first']),
  );
  await expectNoViolations(page, 'the form');
  await verify.press('Start search');
  await expect(dialog).toContainText('echo first');
  await verify.press('Allow and start');
  await expect(verify.main).toContainText(/not found/);

  await page.reload();
  await verify.press('Change application');
  await expect(field('Reset command')).toHaveValue('echo first');
  await verify.press('Start search');
  await verify.press('Change application');
  await field('Reset command').clear();
  await page.getByText('More options').click();
  await field('Other options').fill('--reset="echo second"');
  await verify.press('Start search');
  await expect(dialog).toContainText('echo second');
});
