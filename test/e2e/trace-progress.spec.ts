import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect } from '@playwright/test';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { buildTestBatch } from '../support/log-harness.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

const BATCHES = 1_200_000;
const INDEX_EVERY = 1_000;
const BATCHES_PER_WRITE = 10_000;

/** Writes `long-0`, about 100 MB of small batches. The first and second-to-last belong to one open transaction. */
function writeLongTransaction(parent: string): number {
  const folder = path.join(parent, 'long-0');
  fs.mkdirSync(folder);
  const plain = new RecordBatch(buildTestBatch());
  const transactional = new RecordBatch(buildTestBatch({ producerId: 7, isTransactional: true }));
  const log = fs.openSync(path.join(folder, '00000000000000000000.log'), 'w');
  const index: Buffer[] = [];
  let position = 0;
  for (let from = 0; from < BATCHES; from += BATCHES_PER_WRITE) {
    const parts: Buffer[] = [];
    for (let offset = from; offset < from + BATCHES_PER_WRITE; offset++) {
      const batch = offset === 0 || offset === BATCHES - 2 ? transactional : plain;
      batch.baseOffset = offset;
      parts.push(Buffer.from(batch.batchBytes));
      if (offset > 0 && offset % INDEX_EVERY === 0) {
        const entry = Buffer.alloc(8);
        entry.writeInt32BE(offset, 0);
        entry.writeInt32BE(position, 4);
        index.push(entry);
      }
      position += batch.size;
    }
    fs.writeSync(log, Buffer.concat(parts));
  }
  fs.closeSync(log);
  fs.writeFileSync(path.join(folder, '00000000000000000000.index'), Buffer.concat(index));
  return BATCHES;
}

test('the trace of a long transaction shows progress and can be cancelled', {
  tag: '@long',
}, async ({ page, lab }) => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-long-'));
  const end = writeLongTransaction(folder);
  const sent: string[] = [];
  page.on('websocket', (socket) => socket.on('framesent', ({ payload }) => sent.push(String(payload))));
  const listIds = (part: string): number[] =>
    sent.filter((frame) => frame.includes(part)).map((frame) => JSON.parse(frame).id);
  const countCancels = (): number =>
    listIds('"kind":"cancel"').filter((id) => listIds('"trace.read"').includes(id)).length;
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.goTo('Logs');
  await page.getByRole('button', { name: 'Open a directory or file' }).click();
  const field = page.getByRole('textbox', { name: 'path on this machine' });
  await field.fill(folder);
  await field.press('Enter');
  const locateRow = (offset: number) => page.getByRole('row', { name: new RegExp(`^${offset} `) });
  const cancel = page.getByRole('button', { name: 'Cancel', exact: true });
  const retry = page.getByRole('button', { name: 'Refresh' });

  await test.step('show progress and cancel with the button', async () => {
    await locateRow(end - 2).click();
    await page.keyboard.press('x');
    await expect(page.getByRole('status').filter({ hasText: /Reading the logs.* of .*MiB/ })).toBeVisible();
    await cancel.click();
    await expect(page.getByText('The trace was cancelled')).toBeVisible();
    expect(countCancels()).toBe(1);
  });

  await test.step('cancel with Escape', async () => {
    await retry.click();
    await expect(cancel).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(locateRow(end - 1)).toBeVisible();
    await expect.poll(countCancels).toBe(2);
  });

  await test.step('cancel by navigating away, then trace a non-transactional record', async () => {
    await locateRow(end - 2).click();
    await page.keyboard.press('x');
    await expect(cancel).toBeVisible();
    await ui.goTo('Logs');
    await expect.poll(countCancels).toBe(3);
    await locateRow(end - 1).click();
    await page.keyboard.press('x');
    await expect(
      page.getByRole('button', { name: /outside of any transaction|long-0: 1 record/ }).first(),
    ).toBeVisible();
    await expect(cancel).toBeHidden();
  });

  fs.rmSync(folder, { recursive: true, force: true });
});
