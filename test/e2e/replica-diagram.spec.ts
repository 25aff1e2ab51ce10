import path from 'node:path';
import { expect } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { CallGate } from './call-gate.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test('loses an acknowledged record with acks=1 and keeps it with acks=all', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  const diagram = page.getByRole('figure', { name: 'Replica diagram' });
  const dialog = page.getByRole('dialog');
  const getRow = (text: string) =>
    diagram.getByRole('listitem').filter({ has: page.getByText(text, { exact: true }) });
  const hold = diagram.getByRole('button', { name: 'Hold replication' });
  const replicasTab = page.getByRole('tab', { name: 'Replicas' });

  /** Creates a topic and a producer, replicates one record and sends another to the leader alone. Returns the leader's row. */
  async function writeToLeader(topic: string, acks: string) {
    await page.getByRole('tab', { name: 'System' }).click();
    await ui.button('Add topic').click();
    await dialog.getByLabel('name', { exact: true }).fill(topic);
    await dialog.getByLabel('partitions').fill('1');
    await expect(dialog.getByLabel('replication factor')).toHaveValue('3');
    await dialog.getByRole('button', { name: 'Create topic' }).click();
    await expect(dialog).toBeHidden();
    const producer = await ui.addProducer({
      guarantee: 'At least once',
      topic,
      acks,
      requestTimeoutMs: 30_000,
    });
    await replicasTab.click();
    await producer.press('Send');
    await expect(diagram.getByText('HW = LEO 1')).toHaveCount(3);
    await hold.click();
    await expect(page.getByRole('region', { name: 'Active faults' })).toContainText('Replication is held');
    await producer.press('Send');
    await expect(diagram.getByRole('button', { description: /offset 1: not replicated/ })).toHaveCount(1);
    return getRow(
      (await getRow('Leader')
        .getByText(/^Broker \d$/)
        .textContent()) ?? '',
    );
  }

  await page.emulateMedia({ reducedMotion: 'reduce' });
  await ui.open(lab.url);
  await ui.openSandbox();
  await expect(replicasTab).toBeHidden();
  await ui.button('1 broker').click();
  await expect(dialog).toContainText(`${path.basename(lab.dataDirectory)}-3-brokers`);
  await Promise.all([page.waitForEvent('load'), dialog.getByRole('button', { name: 'Restart' }).click()]);
  await ui.openSandbox();

  let leader = await writeToLeader('acks-one', '1');
  await expect(getRow('Producer')).toContainText('2 records acknowledged');
  await leader.getByRole('button', { name: 'Kill' }).click();
  await expect(diagram).toContainText('acknowledged, but not on the new leader');
  await expect(ui.status).toContainText(/lost an acknowledged record.*Replication is held/s);
  await expect(page.getByText('acks=1: loss possible')).toBeVisible();
  await hold.click();
  await expect(ui.status).toContainText('lost an acknowledged record');
  await leader.getByRole('button', { name: 'Start' }).click();
  await expect(diagram).toContainText('acknowledged, then lost');
  await expect(leader.getByText('in ISR', { exact: true })).toBeVisible();
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
    await expectNoViolations(page, colorScheme);
  }
  await leader.getByRole('button', { description: /offset 1: truncated/ }).press('Enter');
  await expect(ui.inspector).toContainText('Produce');

  leader = await writeToLeader('acks-all', 'all');
  await expect(getRow('Producer')).toContainText('Waiting');
  await leader.getByRole('button', { name: 'Kill' }).click();
  await expect(leader).toContainText('killed');
  await hold.click();
  await expect(diagram.getByText('HW = LEO 2')).toHaveCount(2);
  await expect(getRow('Producer')).toContainText('2 records acknowledged');
  await expect(diagram).not.toContainText('lost');
  await expect(ui.status).toContainText('retried, and the broker stored the batch once');
  await page.keyboard.press('l');
  await expect(diagram.getByRole('row', { name: /no response from broker/ })).toHaveCount(1);
});

test.describe('on three brokers', () => {
  test.use({ brokerCount: 3, viewport: { width: 1366, height: 768 } });

  test('does not truncate labels while the inspector is open, and reports a lost marker', async ({
    page,
    lab,
  }) => {
    const ui = new LabPage(page);
    const diagram = page.getByRole('figure', { name: 'Replica diagram' });
    await ui.open(lab.url);
    await ui.openSandbox();
    await ui.button('Add topic').click();
    await page.getByRole('dialog').getByLabel('name', { exact: true }).fill('pay');
    await page.getByRole('dialog').getByLabel('partitions').fill('1');
    await ui.button('Create topic').click();
    const producer = await ui.addProducer({ topic: 'pay' });
    await page.getByRole('tab', { name: 'Replicas' }).click();
    for (const end of ['Commit', 'Abort', 'Commit'])
      for (const action of ['Send', end]) await producer.press(action);
    const marker = diagram.getByRole('button', { description: /^COMMIT, offset 5: replicated/ }).first();
    await marker.click();
    await expect(ui.inspector).toContainText('pay-0 @5');
    const listCut = (elements: Element[]) =>
      elements.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.textContent);
    expect(await diagram.locator('li *, p').evaluateAll(listCut)).toEqual([]);
    for (const label of [marker, diagram.getByText('HW = LEO 6').first(), diagram.getByText('Broker 1')])
      await expect(label).toBeInViewport({ ratio: 1 });

    // The marker is written after PrepareCommit is replicated, and then reaches only the leader.
    await producer.press('Send');
    await expect(diagram.getByText('HW = LEO 7')).toHaveCount(3);
    await ui.stepSwitch.click();
    await producer.button('Commit').click();
    await ui.button('Deliver next').click();
    await expect(page.getByText('2 messages wait')).toBeVisible();
    await ui.button('Hold replication').click();
    await ui.stepSwitch.click();
    const leader = diagram.getByRole('listitem').filter({ hasText: 'LEO 8' });
    await leader.getByRole('button', { name: 'Kill' }).click();
    await expect(page.getByRole('tabpanel')).toContainText('Leader epoch 1');
    await ui.button('Hold replication').click();
    await expect(diagram.getByText('HW = LEO 8')).toHaveCount(2);
    await page.getByRole('tab', { name: 'Sequence' }).click();
    const markers = page.getByRole('button', { name: /WriteTxnMarkers: COMMIT.*offset 7/ });
    await markers.last().click();
    await expect(ui.inspector).toContainText('pay-0 @7');
    await markers.first().click();
    await expect(page.getByText(/^This marker cannot be opened/)).toBeVisible();
    await expect(ui.inspector).toBeHidden();
  });

  test("scrolls the label of an earlier leader epoch out of view, and keeps a killed broker's LEO in view", async ({
    page,
    lab,
  }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await expect(ui.button('3 of 3 brokers running')).toBeVisible();
    await ui.openSandbox();
    const producer = await ui.addProducer({ guarantee: 'Idempotent', key: 'o-1' });
    await page.getByRole('tab', { name: 'Replicas' }).click();
    const diagram = page.getByRole('figure', { name: 'Replica diagram' });
    const leader = diagram.getByRole('listitem').filter({ has: page.getByText('Leader', { exact: true }) });
    await producer.editRecord('Value', 'a long record value {n}');
    for (let count = 1; count <= 6; count++) {
      if (count === 2) await leader.getByRole('button', { name: 'Kill' }).click();
      await producer.press('Send');
      await expect(diagram).toContainText(new RegExp(`${count} records? acknowledged`));
    }
    const [earlier, current] = await leader
      .getByText(/^leader epoch/)
      .evaluateAll((labels) => labels.map((label) => label.getBoundingClientRect()));
    expect(current?.left).toBeGreaterThanOrEqual(earlier?.right ?? Infinity);
    const killed = diagram.getByRole('listitem').filter({ hasText: 'killed' });
    const end = killed.getByText('Log ends earlier (LEO 1)');
    await expect(end).toBeInViewport({ ratio: 1 });
    // A trial click fails if the row's header covers the label.
    await end.click({ trial: true, position: { x: 2, y: 2 } });

    for (const count of [2, 3]) {
      await leader.getByRole('button', { name: 'Kill' }).click();
      await expect(killed).toHaveCount(count);
    }
    await expect(page.getByRole('tabpanel').getByRole('combobox').first()).toContainText('(offline)');
  });

  test('shows the unknown state if the connection is lost while the timeline moves and an event has arrived', async ({
    page,
    lab,
  }) => {
    const gate = await CallGate.install(page);
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    const producer = await ui.addProducer({ guarantee: 'Idempotent' });
    await page.getByRole('tab', { name: 'Replicas' }).click();
    await producer.press('Send');
    await expect(page.getByRole('figure', { name: 'Replica diagram' }).getByText('HW = LEO 1')).toHaveCount(
      3,
    );

    gate.hold('');
    const sentCount = gate.sent.length;
    /** Lists the diagram's loads: true for a past position, and false for the present. */
    const listLoads = () =>
      gate.sent
        .slice(sentCount)
        .filter((call) => call.includes('"diagrams.replicas"'))
        .map((call) => call.includes('"at"'));
    await page.getByRole('slider').press('Home');
    await expect.poll(listLoads).toContain(true);
    await lab.call('topics.create', { topic: 'other', partitions: 1 });
    await expect.poll(listLoads).toContain(false);
    await gate.disconnect();
    await expect(page.getByRole('main')).toContainText('This data could not be read.');
  });
});
