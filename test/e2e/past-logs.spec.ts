/** Checks the table of Logs and its jump to a time at each step of a random run. `LOG_SEEDS=1-20` runs more seeds. */
import { expect, type Page } from '@playwright/test';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { type LogState, LogWorkload, listLogSeeds, ORDERS } from '../support/lab/log-workload.ts';
import { type LabFixture, test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { SourceMenu } from './pages/source-menu.ts';

// The table renders only the visible rows.
test.use({ viewport: { width: 1366, height: 3000 } });

const CAUSES: Record<string, string> = {
  compaction: 'compaction',
  retention: 'retention',
  deleteRecords: 'DeleteRecords',
};

const REMOVED = /(compaction|retention|DeleteRecords).*order-.*/s;

const listCauses = (workload: LogWorkload, offset: number) =>
  workload.removals
    .get(offset)
    ?.map((cause) => CAUSES[cause])
    .join('|');
const findTable = (page: Page) => page.getByRole('grid', { name: /^Records of/ });

async function readLog(lab: LabFixture): Promise<LogState> {
  const findPartition = async () => {
    const { seq, value } = await lab.call('logs.partitions', {});
    return { seq, ...value.find(({ topic }) => topic === ORDERS.topic) };
  };
  const { seq, logStartOffset = 0, logEndOffset = 0 } = await findPartition();
  const page = { ...ORDERS, fromOffset: 0, direction: 'up', recordsMax: 2000 } as const;
  const { value: batches } = await lab.call('logs.batches', page);
  // A marker or a background compaction can follow a step.
  if ((await findPartition()).seq !== seq) return readLog(lab);
  const offsets = batches.flatMap(({ records }) => records.map(({ offset }) => offset));
  return { seq, logStartOffset, logEndOffset, offsets };
}

/** Returns the rows of the table, with the offsets that each covers. */
async function readRows(page: Page) {
  const rows = await findTable(page).locator('tbody tr[aria-rowindex]').allInnerTexts();
  return rows.map((text) => {
    const [, first = '', last = first] = /^\s*(\d+)(?:\.\.(\d+))?/.exec(text) ?? [];
    return { first: Number(first), last: Number(last), text };
  });
}

async function expectRows(page: Page, workload: LogWorkload, held: readonly number[]): Promise<void> {
  await expect(async () => {
    const rows = await readRows(page);
    for (const [offset, { key }] of workload.written) {
      const text = rows.find(({ first, last }) => first <= offset && offset <= last)?.text;
      if (!held.includes(offset)) expect(text ?? 'unknown').toMatch(/compacted away|deleted|unknown/);
      else if (workload.remaining.includes(offset)) expect(text?.replace(REMOVED, '')).toContain(key);
      else
        expect(text).toMatch(RegExp(`(${listCauses(workload, offset)}).*${key}|unknown.*later removed`, 's'));
    }
  }).toPass({ timeout: 30_000 });
}

async function expectRemovalExplained(ui: LabPage, workload: LogWorkload, held: readonly number[]) {
  const rows = await readRows(ui.page);
  const row = rows.findLast(({ first, text }) => held.includes(first) && REMOVED.test(text));
  if (row === undefined) return;
  await findTable(ui.page)
    .getByRole('row', { name: RegExp(`^${row.first} `) })
    .click();
  await expect(ui.inspector).toContainText(
    RegExp(`later removed by [^.]*(${listCauses(workload, row.first)})`),
  );
}

async function expectGapDetails(ui: LabPage): Promise<void> {
  const gap = findTable(ui.page)
    .getByRole('row', { name: /compacted away/ })
    .first();
  if (!(await gap.isVisible())) return;
  await gap.dblclick();
  await expect(ui.page.getByRole('grid', { name: 'Offset gaps' })).toContainText('compacted away');
  await ui.showInLogs('Records');
}

async function expectJump(page: Page, workload: LogWorkload, held: readonly number[], timeMs: number) {
  const field = page.getByRole('searchbox', { name: 'Jump to an offset or a time' });
  await field.fill(`@${timeMs}`);
  await field.press('Enter');
  await expect(async () => {
    const notice = await page.locator('[data-jump]').innerText();
    // A saved run omits the contents of deleted records, which then have no row of their own.
    const [row] = await findTable(page).getByRole('row', { selected: true }).allInnerTexts();
    const selected =
      row ?? /@(\d+)/.exec((await new LabPage(page).inspector.allInnerTexts()).join())?.[1] ?? '';
    const unknown = /offset (\d+)/i.exec(notice.replace('an offset', ''))?.[1];
    const offset = notice.includes('No record has') ? null : Number.parseInt(selected, 10);
    workload.checkJump(held, timeMs, { offset, unknownOffset: unknown ? Number(unknown) : undefined });
  }).toPass({ timeout: 30_000 });
  await field.fill('');
}

/** Returns the records at each position whose log equals one that the workload has seen. The slider has its own stops. */
async function listHeld(lab: LabFixture, { held }: LogWorkload): Promise<LogWorkload['held']> {
  const states = new Map<number, string>();
  for (let at = Math.min(...held.keys()), last = (await readLog(lab)).seq; at <= last; at++) {
    const log = (await lab.call('logs.partitions', { at })).value.find(({ topic }) => topic === ORDERS.topic);
    states.set(at, `${log?.logStartOffset} ${log?.logEndOffset} ${log?.sizeBytes}`);
  }
  const known = new Map([...held].map(([at, offsets]) => [states.get(at), offsets]));
  return new Map(
    [...states].flatMap(([at, state]) => (known.has(state) ? [[at, known.get(state) ?? []]] : [])),
  );
}

async function expectEveryStep(ui: LabPage, workload: LogWorkload, heldAt: LogWorkload['held']) {
  await ui.goTo('Logs');
  await ui.partition('orders-0').click();
  const checked = new Set<readonly number[]>();
  for (let seq = Infinity; seq > Math.min(...heldAt.keys());) {
    const before = await ui.readPosition();
    await ui.slider.press('ArrowLeft');
    await expect(ui.slider).not.toHaveAttribute('aria-valuetext', before);
    await expect(findTable(ui.page).and(ui.page.locator('[aria-busy]')), 'the table has loaded').toHaveCount(
      0,
    );
    seq = Number(await ui.slider.inputValue());
    const held = heldAt.get(seq);
    if (held === undefined) continue;
    checked.add(held);
    await expectRows(ui.page, workload, held);
    if (held.length === 0) continue;
    for (const timeMs of workload.pickTimes(held, 1)) await expectJump(ui.page, workload, held, timeMs);
    await expectRemovalExplained(ui, workload, held);
    await expectGapDetails(ui);
  }
  expect(checked.size).toBeGreaterThan(3);
}

for (const seed of listLogSeeds('3'))
  test(`shows each step of random run ${seed}, live and in its saved run`, { tag: '@long' }, async ({
    page,
    lab,
  }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    const workload = new LogWorkload(
      {
        platform: createNodePlatform(),
        bootstrap: await ui.readBootstrap(),
        call: (name, input) => lab.call(name, input),
        readLog: () => readLog(lab),
      },
      seed,
    );
    await workload.run({ steps: 8, keyCount: 5 });
    const heldAt = await listHeld(lab, workload);
    await expectEveryStep(ui, workload, heldAt);
    await lab.quit();
    await lab.launch();
    await ui.open(lab.url);
    await new SourceMenu(page).choose(/^(?!Close|Delete|Rename|Open|Run again).*orders/);
    await expectEveryStep(ui, workload, heldAt);
  });

test('finishes loading a log that begins with an offset gap after a step that changed no offset', async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  const confirmed = { ...ORDERS, isConfirmed: true };
  const configs = { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0' };
  await lab.call('topics.create', { topic: ORDERS.topic, partitions: 1, configs });
  await ui.open(lab.url);
  const producer = new KafkaProducer({
    platform: createNodePlatform(),
    config: { 'bootstrap.servers': await ui.readBootstrap() },
  });
  for (const key of 'abac') await producer.send({ ...ORDERS, key, value: 'paid' });
  await lab.call('topics.rollSegment', confirmed);
  await lab.call('topics.cleanLog', confirmed);
  await producer.send({ ...ORDERS, key: 'd', value: 'paid' });
  await producer.close();
  const { seq } = await readLog(lab);
  await lab.call('topics.cleanLog', confirmed);
  await ui.goTo('Logs');
  await ui.partition('orders-0').click();
  const gap = findTable(page).getByRole('row', { name: /^0 .*compacted away/ });
  await expect(gap).toBeVisible();
  await ui.rewindTo(seq);
  await expect(findTable(page)).not.toHaveAttribute('aria-busy');
  await expect(gap).toBeVisible();
});
