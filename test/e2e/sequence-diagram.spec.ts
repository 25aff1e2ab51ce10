import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test('draws a lost ACK and a held EndTxn, and opens their marks', { tag: '@long' }, async ({ page, lab }) => {
  const ui = new LabPage(page);
  const diagram = page.getByRole('figure', { name: 'Sequence diagram' });
  const mark = (name: string | RegExp) => diagram.getByRole('button', { name }).last();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await ui.open(lab.url);
  await ui.openSandbox();
  const producer = await ui.addProducer();
  await ui.showOptions();
  await page.getByRole('tab', { name: 'Sequence' }).click();
  await producer.press('Lose next ACK');
  await producer.press('Send');
  await expect(mark('ACK lost')).toBeVisible();
  await expect(mark('Duplicate sequence 0: not appended')).toBeInViewport();
  await expect(diagram).toContainText('Stored once');

  await ui.stepSwitch.click();
  await producer.button('Commit').click();
  await mark(/^Deliver$/).click();
  await expect(mark(/EndTxn: COMMIT.*Delivered/)).toBeVisible();
  await ui.stepSwitch.click();
  await expect(mark('CompleteCommit')).toBeInViewport();
  await mark('CompleteCommit').click();
  await expect(ui.inspector).toContainText('__transaction_state');
  await mark('ACK lost').press('Enter');
  await expect(ui.inspector).toContainText('Produce');
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
    await expectNoViolations(page, colorScheme);
  }

  // The lost ACK must be well above the visible rows.
  await page.setViewportSize({ width: 1440, height: 700 });
  await diagram.hover();
  await page.mouse.wheel(0, 10_000);
  await page.getByRole('button', { name: 'Crash broker' }).click();
  await page.getByRole('button', { name: /^Start (the )?broker/ }).click();
  await expect(mark('The broker started')).toBeInViewport();
  await expect(mark('ACK lost')).not.toBeInViewport();

  const save = async (part: string) => {
    await diagram.getByRole('button', { name: 'Copy or save as image' }).click();
    await page.getByRole('radio', { name: part }).click();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save as SVG' }).click();
    const svg = readFileSync(await (await download).path(), 'utf8');
    return ['InitProducerId', 'ACK lost', 'The broker started'].filter((text) => svg.includes(text));
  };
  expect(await save('Visible rows')).toEqual(['The broker started']);
  expect(await save('To selection')).toEqual(['ACK lost', 'The broker started']);
  expect(await save('All rows')).toHaveLength(3);

  await page.keyboard.press('l');
  await expect(diagram.getByRole('row', { name: /ACK lost/ })).toHaveCount(1);
});
