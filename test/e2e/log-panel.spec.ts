import { expect, type Locator } from '@playwright/test';
import kafkajs from 'kafkajs';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test.use({ viewport: { width: 1366, height: 768 } });

/** Counts the rows that are neither clipped nor covered. */
function countVisible(rows: Locator): Promise<number> {
  return rows.evaluateAll(
    (elements) =>
      elements.filter((element) => {
        const { left, top, bottom } = element.getBoundingClientRect();
        return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + 20, y)));
      }).length,
  );
}

test.describe('in a used lab', () => {
  test.use({ isUsed: true });

  test('a marker’s bytes are two clicks from the sandbox, and each view has ten rows', async ({
    page,
    lab,
  }) => {
    const ui = new LabPage(page);
    const rows = page.getByRole('grid', { name: /^Records of / }).getByRole('row', { name: /^\d/ });
    await ui.open(lab.url);
    await ui.openSandbox();
    await page
      .getByRole('gridcell', { name: /COMMIT/ })
      .last()
      .click();
    await ui.inspector.getByRole('button', { name: 'Open in hex view' }).click();
    await expect.poll(() => countVisible(ui.hexView.getByRole('option'))).toBeGreaterThanOrEqual(10);
    await expect(rows).toHaveCount(0);
    await expectNoViolations(page, 'a marker’s bytes');

    await ui.showInLogs('Records');
    await expect.poll(() => countVisible(rows)).toBeGreaterThanOrEqual(10);
    await expect(page.getByRole('row', { selected: true, name: /COMMIT marker/ })).toBeVisible();
    await expect.poll(() => countVisible(page.getByRole('row', { selected: true }))).toBe(1);

    await test.step('the map chooses between a file and the marker', async () => {
      const map = page.getByRole('group', { name: /^Segments of / });
      await map.getByRole('button', { name: 'leader-epoch-checkpoint' }).click();
      await expect(ui.hexView).toContainText('of leader-epoch-checkpoint');
      await map.locator('[aria-current="true"]').click();
      await expect(ui.hexView).toContainText('batch at offset');
    });
  });
});

test('follows a tombstone through compaction and retention', { tag: '@long' }, async ({ page, lab }) => {
  const ui = new LabPage(page);
  const topic = 'members';
  const log = { topic, partition: 0, isConfirmed: true };
  const configure = (configs: Record<string, string>) =>
    lab.call('topics.configure', { topic, configs, isConfirmed: true });
  await ui.open(lab.url);
  await lab.call('topics.create', { topic, partitions: 1 });
  const brokers = [await ui.readBootstrap()];
  const producer = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING }).producer();
  await producer.connect();
  for (const value of ['joined', null]) await producer.send({ topic, messages: [{ key: 'm1', value }] });
  await producer.disconnect();
  await ui.openSandbox();
  await expect(ui.client('A')).toContainText('left');
  await page.getByRole('gridcell', { name: 'members-0, offset 1,' }).click();
  await expect(ui.inspector).toContainText('This topic is not compacted');
  await configure({ 'cleanup.policy': 'compact', 'delete.retention.ms': '86400000' });
  await expect(ui.inspector).toContainText('no removal time yet');

  const startMs = Date.now();
  await lab.call('topics.rollSegment', log);
  await lab.call('topics.cleanLog', log);
  await expect(ui.inspector).toContainText('its delete horizon');
  const horizon = /tombstone after (.+?),/.exec((await ui.inspector.textContent()) ?? '')?.[1] ?? '';
  expect(Date.parse(horizon) - 86_400_000).toBeGreaterThan(startMs - 1000);
  expect(Date.parse(horizon) - 86_400_000).toBeLessThanOrEqual(Date.now());
  await configure({ 'delete.retention.ms': '1' });
  await lab.call('topics.cleanLog', log);
  await expect(ui.status).toContainText('Everything is already compacted');
  await expect(ui.status).toContainText(`The tombstone at offset 1 can be removed after ${horizon}`);

  await configure({ 'cleanup.policy': 'compact,delete', 'retention.ms': '1' });
  await lab.call('topics.cleanLog', log);
  await expect(page.getByRole('main')).toContainText('records deleted');
  await expect(ui.status).not.toContainText('tombstone');
  await ui.goTo('Logs');
  await ui.partition('members-0').click();
  await expect(page.getByText('This partition’s records were deleted')).toBeVisible();
});

test('a jump selects one record, or reports that compaction removed it', async ({ page, lab }) => {
  const ui = new LabPage(page);
  const topic = 'prices';
  await ui.open(lab.url);
  await lab.call('topics.create', { topic, partitions: 1 });
  await lab.call('topics.configure', { topic, configs: { 'cleanup.policy': 'compact' }, isConfirmed: true });
  const brokers = [await ui.readBootstrap()];
  const producer = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING }).producer();
  await producer.connect();
  // Compaction removes offset 0 with its batch, and offset 2 from inside a batch.
  for (const keys of [['apple'], ['pear', 'plum', 'fig'], ['apple', 'plum']])
    await producer.send({ topic, messages: keys.map((key) => ({ key, value: '100' })) });
  await producer.disconnect();
  for (const call of ['topics.rollSegment', 'topics.cleanLog'] as const)
    await lab.call(call, { topic, partition: 0, isConfirmed: true });
  const grid = page.getByRole('grid', { name: 'Records of prices-0' });
  const selected = grid.getByRole('row', { selected: true });
  const field = page.getByRole('searchbox', { name: 'Jump to an offset or a time' });
  const jump = (offset: string) => field.fill(offset).then(() => field.press('Enter'));

  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill('@prices-0:2');
  await page.getByRole('option', { name: /prices-0/ }).click();
  await expect(page.getByText('prices-0 @2', { exact: true })).toBeVisible();
  await expect(selected).toHaveCount(0);
  await expect(ui.inspector).toBeHidden();

  await jump('3');
  await expect(selected).toHaveText([/fig/]);
  await expect(grid.getByRole('row', { name: /^2 offset gap/ })).toContainText('compacted away');
  for (const offset of ['2', '0']) {
    await jump(offset);
    await expect(page.locator('[data-jump]').getByText('There is no record at this offset')).toBeVisible();
    await expect(selected).toHaveCount(0);
  }

  await page.locator('[data-filter] input').fill('key:grape');
  await expect(page.getByText('0 matches in 4 loaded rows')).toBeVisible();

  await page.getByRole('radio', { name: '한국어' }).click();
  await expect(page.locator('[data-jump]')).toContainText('이 오프셋에는 레코드가 없습니다');
});
