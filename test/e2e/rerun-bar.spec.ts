import { expect } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { CallGate } from './call-gate.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { PresenterPage } from './pages/presenter-page.ts';
import { RecipePage } from './pages/recipe-page.ts';
import { WhatIfPage } from './pages/what-if-page.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('the bar plays an experiment, keeps a press while it waits, and reports a difference', async ({
  page,
  lab,
}) => {
  const gate = await CallGate.install(page);
  const [ui, guide] = [new LabPage(page), new RecipePage(page)];
  const { bar, next } = guide;
  await ui.open(lab.url);
  await ui.openSandbox();
  const a = await ui.addProducer();
  for (const key of ['x-1', 'x-2', 'x-3']) {
    await a.press('Send');
    await expect(page.getByRole('gridcell', { name: key })).toBeVisible();
  }
  await a.press('Commit');
  await expect(page.getByRole('gridcell', { name: 'COMMIT' }).first()).toBeVisible();
  await a.press('Send');
  await expect(page.getByRole('gridcell', { name: 'x-4' })).toBeVisible();
  await ui.button('Run again').click();
  await Promise.all([page.waitForEvent('load'), ui.button('Start').click()]);

  await test.step('rings the step’s control, which also performs it', async () => {
    await expect(bar).toContainText('Step 2 of 6');
    await expect(a.button('Send')).toHaveAttribute('aria-current', 'step');
    await expectNoViolations(page, 'the bar of an experiment');
    await a.press('Send');
    await expect(bar).toContainText('Step 3 of 6');
    await page.reload();
    await expect(bar).toContainText('Step 3 of 6');
  });

  await test.step('stops only after confirmation', async () => {
    for (const stop of [
      () => ui.button('Close the experiment').click(),
      () =>
        ui
          .button('Things to try')
          .click()
          .then(() => page.getByRole('button', { name: /^Fence a zombie/ }).click()),
    ]) {
      await stop();
      await ui.button('Keep playing').click();
      await expect(page.getByRole('dialog')).toBeHidden();
    }
  });

  await test.step('keeps its size, its focus and one further press while it waits', async () => {
    await guide.hasStep();
    const box = await bar.boundingBox();
    gate.hold('experiments.next');
    await next.dblclick();
    await expect(bar).toContainText('Waiting for the result');
    await expect(async () => {
      await page.keyboard.press('Space');
      await expect(bar).toContainText('then going on', { timeout: 100 });
    }).toPass();
    expect(await bar.boundingBox()).toEqual(box);
    gate.release();
    await expect(bar).toContainText('Step 5 of 6');
    await guide.hasStep();
    await expect(next).toBeFocused();
    expect(gate.calls.filter((name) => name === 'experiments.next')).toHaveLength(2);
  });

  await test.step('goes on after the user’s own command', async () => {
    await a.press('Kill');
    await guide.press('Play this step');
    await expect(bar).toContainText(/Step 6 of 6.*Step 5: /s);
    await guide.press('Play this step');
    await guide.expectStatus('missed');
    await guide.showResults();
    await expectNoViolations(page, 'the result');
    await page.getByRole('tab', { name: 'System' }).click();
    await ui.button('Close the experiment').click();
    await expect(bar).toBeHidden();
  });
});

test('a run without one of its sends names no wrong record, and cannot lose its later steps unnoticed', {
  tag: '@long',
}, async ({ page, lab }) => {
  const [ui, guide] = [new LabPage(page), new RecipePage(page)];
  const dialog = page.getByRole('dialog');
  const steps = dialog.getByRole('checkbox');
  await ui.open(lab.url);
  await ui.openSandbox();
  const a = await ui.addProducer();
  for (const key of ['x-1', 'x-2']) {
    await a.press('Send');
    await expect(page.getByRole('gridcell', { name: key })).toBeVisible();
  }
  await ui.button('Run again').click();
  await steps.nth(1).uncheck();
  await expect(steps.nth(1)).toHaveAccessibleName(/^2 A sends/);
  await expect.soft(steps.last()).toHaveAccessibleName(/^3 A sends 1 record/);
  await Promise.all([page.waitForEvent('load'), ui.button('Start').click()]);
  await expect.soft(guide.bar).toContainText(/Step 2 of 2\s*A sends x-1/);
  await expect.soft(page.getByRole('button', { name: /^Source / })).toContainText('Temporary lab');

  await ui.button('Run again').click();
  await expect(dialog.getByRole('region', { name: 'Not repeated' })).toContainText('from step 2 on');
});

test('a pattern is left out with its only send, and the end gets no tick', async ({ page, lab }) => {
  const [ui, guide] = [new LabPage(page), new RecipePage(page)];
  await lab.user.commitRoutinely(await lab.user.startProducer('till'), 1);
  const template = { key: 'card', value: 'SECRET-4111', headers: [] };
  await lab.call('producers.setRecords', { process: 'A', records: { template } });
  await lab.call('producers.send', { process: 'A' });
  await ui.open(lab.url);
  await ui.openSandbox();
  await ui.button('Run again').click();
  await page.getByRole('dialog').getByRole('checkbox').last().uncheck();
  await expect(page.getByRole('row', { name: /Change what A sends.*left out/ })).toBeVisible();
  await Promise.all([page.waitForEvent('load'), ui.button('Start').click()]);
  await guide.finish();
  await guide.expectStatus('ended');
  expect(JSON.stringify(await lab.call('experiments.read', {}))).not.toContain('SECRET');
});

test('the bar reports a new timeout at once, and the last slide follows with the same key', async ({
  page,
  lab,
}) => {
  const [ui, guide, presenter] = [new LabPage(page), new RecipePage(page), new PresenterPage(page)];
  await ui.open(lab.url);
  await ui.openSandbox();
  const a = await ui.addProducer();
  await a.press('Send');
  await a.press('Commit');
  await expect(page.getByRole('gridcell', { name: 'COMMIT marker' })).toBeVisible();
  await new WhatIfPage(page).open();
  await ui.button('Change something else…').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Configure' }).click();
  await page.getByLabel('transaction.timeout.ms').fill('8000');
  for (const name of ['Apply', 'Ask', 'Play it live']) await ui.button(name).click();
  await Promise.all([page.waitForEvent('load'), ui.button('Start').click()]);
  await guide.hasStep();
  await presenter.open();
  await expect(presenter.main).toBeVisible();
  await guide.press('Play this step');
  await expect(guide.bar).toContainText(/Step 3 of 3.*depends on timing/s, { timeout: 30_000 });
  await presenter.toggleLanguage();
  await guide.press('이 단계 실행');
  await guide.showResults();
  await page.keyboard.press('ArrowLeft');
  await guide.expectStatus('missed');
});
