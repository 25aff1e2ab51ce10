/** Tests that compare the window with the results of a third-party producer. Each client library supplies an adapter. */

import { expect, type Page } from '@playwright/test';
import { toHeadline } from '../support/headline.ts';
import { expectNoViolations } from './accessibility.ts';
import { test as base } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

/** The settings that an adapter must apply. It also uses `transactional.id=pay-1` and writes to `pay-0`. */
export interface ExternalProducerOptions {
  readonly bootstrap: string;
  readonly clientId: string;
  readonly requestTimeoutMs: number;
}

/** An initialised producer with a begun transaction. Errors are rejections with the library's own message. */
export interface ExternalProducer {
  /** Resolves with the acknowledged offset. */
  send(key: string): Promise<number>;
  commit(): Promise<unknown>;
  close(): Promise<unknown>;
}

type Connect = (options: ExternalProducerOptions) => Promise<ExternalProducer>;

/** Opens the sandbox. The returned `start` connects a producer and opens its card. */
async function openSandbox(page: Page, url: string, connect: Connect) {
  const ui = new LabPage(page);
  await ui.open(url);
  await ui.openSandbox();
  const bootstrap = await page
    .getByText(/^127\.0\.0\.1:\d+$/)
    .first()
    .textContent();
  const producers: ExternalProducer[] = [];
  return {
    ui,
    cell: (name: string) => ui.lane('pay-0').getByRole('gridcell', { name }),
    async connect(requestTimeoutMs = 100_000) {
      const producer = await connect({ bootstrap: String(bootstrap), clientId: 'pay', requestTimeoutMs });
      producers.push(producer);
      return producer;
    },
    async start(label: string, requestTimeoutMs?: number) {
      const producer = await this.connect(requestTimeoutMs);
      await ui.selectClient(label);
      await ui.showOptions();
      return producer;
    },
    async inject(fault: string) {
      await ui.button(fault).click();
      await expect(ui.button(fault)).toHaveAttribute('aria-pressed', 'true');
    },
    close: () => Promise.all(producers.map((producer) => producer.close())),
  };
}

/** @param software The text that the window must show for the library. */
export function defineExternalClientTests(software: string, connect: Connect): void {
  const test = base.extend<{ sandbox: Awaited<ReturnType<typeof openSandbox>> }>({
    sandbox: async ({ page, lab }, use) => {
      const sandbox = await openSandbox(page, lab.url, connect);
      await use(sandbox);
      await sandbox.close();
    },
  });

  test('a retry after a lost ACK is stored once, at the acknowledged offset', { tag: '@long' }, async ({
    page,
    sandbox,
  }) => {
    const producer = await sandbox.start('A', 5_000);
    await expect(sandbox.ui.client('A')).toContainText(software);
    await sandbox.inject('Lose next ACK');
    const offset = await producer.send('k');
    await producer.commit();
    await expect(sandbox.cell('key k')).toHaveAccessibleName(
      `pay-0, offset ${offset}, committed, key k, A epoch 0`,
    );
    await page.getByRole('tab', { name: 'Sequence' }).click();
    await expect(page.getByRole('main')).toContainText('ACK lost');
    await expect(page.getByRole('main')).toContainText(`The batch was already at offset ${offset}.`);
    await producer.close();
    await expect(sandbox.ui.clients).toHaveText(/left/);
  });

  test('a fault belongs to the card on which it was added', async ({ page, sandbox }) => {
    await sandbox.start('A');
    await sandbox.inject('Lose next ACK');
    await expect(page.getByText('The next ACK to pay (A) will be lost.')).toBeVisible();
    await sandbox.start('B');
    await expect(sandbox.ui.button('Lose next ACK')).toHaveAttribute('aria-pressed', 'false');
  });

  test('a commit returns only after its waiting EndTxn is delivered', async ({ sandbox }) => {
    const producer = await sandbox.start('A');
    const offset = await producer.send('k');
    await sandbox.ui.stepSwitch.click();
    await expect(sandbox.ui.stepSwitch).toBeChecked();
    const commit = producer.commit();
    await expect(sandbox.ui.message('EndTxn COMMIT')).toBeVisible();
    await expect(sandbox.cell(`offset ${offset}, open`)).toBeVisible();
    expect(await Promise.race([commit, 'pending'])).toBe('pending');
    for (const name of ['EndTxn COMMIT', 'EndTxn response'])
      await sandbox.ui.message(name).getByRole('button', { name: 'Deliver' }).click();
    await commit;
    await sandbox.ui.stepSwitch.click();
    await expect(sandbox.cell(`offset ${offset}, committed`)).toBeVisible();
  });

  test('fencing names both instances of one client.id', async ({ page, sandbox }) => {
    const { ui } = sandbox;
    const zombie = await sandbox.connect();
    const aborted = await zombie.send('old');
    const successor = await sandbox.connect();
    await expect(ui.status).toContainText(toHeadline('zombie', { by: 'B' }));
    const committed = await successor.send('new');
    await successor.commit();
    await expect(ui.client('A')).toContainText('zombie');
    await expect(zombie.send('late')).rejects.toThrow(/epoch/i);
    await expect(sandbox.cell(`offset ${aborted}, aborted, key old, A`)).toBeVisible();
    await expect(sandbox.cell(`offset ${committed}, committed, key new, B`)).toBeVisible();
    await expect(ui.clients).toHaveText([/Producer A.*fenced/s, /Producer B.*\bconnected/s]);
    await expect(ui.status).toContainText(
      toHeadline('fenced', { call: 'write', by: 'B', cause: 'newInstance' }),
    );
    await expect(ui.selectedClient).toContainText('Producer A');
    await expectNoViolations(page, 'external client');
    await ui.rejectedCell('pay-0').click();
    await expect(ui.inspector).toContainText('B fenced A');
    await page.getByRole('tab', { name: 'Sequence' }).click();
    await expect(page.getByRole('figure', { name: 'Sequence diagram' })).toContainText('B fenced A');
    await ui.goTo('Transactions');
    await page.getByRole('row', { name: 'A, B' }).click();
    await expect(page.getByRole('list', { name: 'Epoch history' })).toContainText('B fenced A');
  });
}
