import { expect } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { SourceMenu } from './pages/source-menu.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('leads from a marker of the sample to its records, index entry and state records', async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  const link = (name: string) => ui.inspector.getByRole('button', { name });
  await ui.open(lab.url);
  await new SourceMenu(page).choose('Open the sample logs');
  await ui.partition('orders-0').click();
  await page.getByRole('grid', { name: 'Records of orders-0' }).getByText('ABORT marker').click();
  await expect(ui.inspector).toContainText('4 in 2 segments');
  await expect(link('Ongoing → PrepareAbort → CompleteAbort')).toBeInViewport();

  await link('offsets 6..11, LSO 12').click();
  await expect(page.getByRole('option', { name: /firstOffset int64 6$/ })).toBeVisible();
  await expectNoViolations(page, 'index entry');
  await link('3 records, offsets 6..9').click();
  await expect(ui.inspector).toContainText('Record at offset 6');
  await ui.expectTransactionOneClickAway();
});
