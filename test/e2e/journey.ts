import { expect } from '@playwright/test';
import { ExportDialog } from './pages/export-dialog.ts';
import type { LabPage } from './pages/lab-page.ts';

/**
 * Goes a new user's way with every default: spawns a producer, kills it in a transaction, fences it, reads the ABORT marker, and finds
 * the same marker in an exported log snapshot.
 *
 * @param saveAndOpen Saves the file from the open dialog, closes the dialog and opens the file.
 */
export async function followJourney(
  ui: LabPage,
  saveAndOpen: (dialog: ExportDialog) => Promise<void>,
): Promise<void> {
  const findCell = (name: RegExp) => ui.lane('payments-0').getByRole('gridcell', { name });
  await ui.openSandbox();
  const first = await ui.addProducer();
  await first.press('Send');
  await expect(findCell(/offset 0, open/)).toBeVisible();
  await first.press('Kill');
  await first.expectState('killed');
  await first.press('Restart');
  await expect(findCell(/offset 0, aborted/)).toBeVisible();
  await findCell(/offset 1, ABORT marker/).click();
  await expect(ui.inspector).toContainText('A fenced its previous instance');

  await ui.selectClient(first.id);
  await ui.startSecondInstance(first);
  await ui.selectClient(first.id);
  await first.expectState('zombie');
  await first.press('Send');
  await expect(ui.status).toContainText('The broker rejected A’s write');

  const dialog = new ExportDialog(ui.page);
  await dialog.open();
  await saveAndOpen(dialog);
  await expect(ui.button('Snapshot details')).toBeVisible();
  await ui.goTo('Logs');
  await ui.partition('payments-0').click();
  await ui.page.getByRole('grid', { name: 'Records of payments-0' }).getByText('ABORT marker').click();
  await expect(ui.inspector).toContainText('Ongoing → PrepareAbort → CompleteAbort');
}
