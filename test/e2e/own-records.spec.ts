import { expect, type Locator, type Page } from '@playwright/test';
import { dumpConsole, dumpKafkaUi } from '../support/topic-dumps.ts';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage, ProcessCard } from './pages/lab-page.ts';
import { RecipePage } from './pages/recipe-page.ts';

test.use({ viewport: { width: 1366, height: 768 } });

const ORDERS = Array.from(
  { length: 20 },
  (_, index) => `{"orderId":"ORD-${1001 + index}","customer":"<b>김서연</b>","amount":9007199254740993}`,
);

/** Pastes without the system's clipboard, which the tests would share. */
async function paste(field: Locator, text: string): Promise<void> {
  await field.evaluate((element, data) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', data);
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

/** Adds producer A, and opens its editor on an empty list. */
async function openListEditor(page: Page, url: string) {
  const ui = new LabPage(page);
  await ui.open(url);
  await ui.openSandbox();
  const a = await ui.addProducer();
  const { editor } = a;
  await a.nextRecord.click();
  await editor.getByRole('radio', { name: 'List' }).click();
  return { ui, a, editor, text: editor.getByLabel('Text of the list'), count: editor.getByRole('status') };
}

test('a pasted list gives the right next order after a second instance, a reload and an edit', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  const [a, b] = [await ui.addProducer(), new ProcessCard(page, 'B')];
  const findCell = (name: RegExp) => page.getByRole('gridcell', { name }).and(page.locator(':not(td)'));
  await a.nextRecord.click();
  await a.editor.getByRole('radio', { name: 'List' }).click();
  await paste(a.editor.getByLabel('Text of the list'), ORDERS.join('\n'));
  await expect(a.editor.getByRole('status')).toHaveText('20 records');
  await a.editor.getByLabel('Key', { exact: true }).click();
  await page.getByRole('option', { name: 'orderId' }).click();
  await expect(a.editor.getByRole('row', { name: /^next ORD-1001/ })).toContainText(String(ORDERS[0]));
  await expectNoViolations(page, 'the editor of a list');

  await a.press('Send');
  await expect(findCell(/ORD-1001/)).toBeVisible();
  await a.press('Commit');
  await a.press('Send');
  await expect(a.nextRecord).toHaveText('next ORD-1003');
  await a.press('Second instance');
  await b.expectState('running');
  await ui.selectClient('B');
  await expect(b.nextRecord, 'the second order was not committed').toHaveText('next ORD-1002');
  await page.reload();
  await expect(b.nextRecord).toHaveText('next ORD-1002');

  await b.nextRecord.click();
  const text = b.editor.getByLabel('Text of the list');
  await expect(text).toHaveValue(ORDERS.join('\n'));
  await text.fill(`${ORDERS[0]}\n{"orderId":`);
  await expect(b.editor.getByRole('alert')).toContainText('Line 2');
  await expect(b.nextRecord).toHaveText('next ORD-1002');
  await text.fill(`${ORDERS[0]}\n{"orderId":"ORD-7"}`);
  await b.press('Send');
  await expect(findCell(/ORD-7/)).toBeVisible();
  await b.press('Rewind list');
  await expect(b.nextRecord).toHaveText('next ORD-1001');

  for (const key of ['first', 'second']) {
    await text.selectText();
    await paste(text, `{"key":"${key}","value":"PAID"}\n{"key":"last","value":"PAID"}`);
    await expect(b.nextRecord, 'another list starts at its top').toHaveText(`next ${key}`);
    await b.press('Send');
    await expect(b.nextRecord).toHaveText('next last');
  }

  const patternMode = b.editor.getByRole('radio', { name: 'Pattern' });
  await patternMode.click();
  await page.keyboard.press('Escape');
  await b.nextRecord.click();
  await expect(text, 'a look at Pattern keeps the list').not.toHaveValue('');
  await patternMode.click();
  await b.editor.getByRole('button', { name: 'Replace the list' }).click();
  await expect(b.nextRecord).toContainText('next x-');
});

test('a corrected file continues with its key, asks before it sends a record again, and is offered later', {
  tag: '@long',
}, async ({ page, lab }) => {
  const { ui, a, editor, text, count } = await openListEditor(page, lab.url);
  const open = (orders: readonly string[]) =>
    editor.locator('input[type="file"]').setInputFiles({
      name: 'orders.jsonl',
      mimeType: 'text/plain',
      buffer: Buffer.from(orders.join('\n')),
    });
  const correct = (index: number) => ORDERS.with(index, String(ORDERS[index]).replace('김서연', '박지호'));
  await open(ORDERS);
  await editor.getByLabel('Key', { exact: true }).click();
  await page.getByRole('option', { name: 'orderId' }).click();
  for (const next of ['ORD-1002', 'ORD-1003', 'ORD-1004']) {
    await a.press('Send');
    await expect(a.nextRecord).toHaveText(`next ${next}`);
  }
  await open(correct(18).slice(0, 19));
  await expect(count).toHaveText('19 records');
  await expect(a.nextRecord).toHaveText('next ORD-1004');

  const question = editor.getByRole('alert').filter({ hasText: 'record 2, which was already sent' });
  await text.fill(correct(1).join('\n'));
  await expect(question).toBeVisible();
  await text.fill(ORDERS.join('\n'));
  await expect(count).toHaveText('20 records');
  await expect(a.nextRecord, 'the edit was undone').toHaveText('next ORD-1004');

  await open(correct(1));
  await expect(question).toBeVisible();
  await expectNoViolations(page, 'the question about sent records');
  await editor.getByRole('button', { name: 'Continue with record 4' }).click();
  await expect(count).toHaveText('20 records');
  await expect(a.nextRecord).toHaveText('next ORD-1004');
  await open(ORDERS.slice(0, 18).map((order) => order.replace('김서연', '이도윤')));
  await editor.getByRole('button', { name: 'Continue with record 4' }).click();
  await expect(editor.getByRole('row', { name: /^next ORD-1004/ })).toContainText('이도윤');
  await open(ORDERS.slice(1));
  await editor.getByRole('button', { name: 'Rewind to the top, with all 19' }).click();
  await expect(editor.getByRole('row', { name: /^next ORD-1002/ })).toContainText('김서연');

  await page.keyboard.press('Escape');
  const b = await ui.addProducer();
  await b.nextRecord.click();
  await b.editor.getByRole('radio', { name: 'List' }).click();
  await b.editor.getByRole('button', { name: 'orders.jsonl (19 records)' }).click();
  await expect(b.nextRecord).toHaveText('next ORD-1002');
});

test('asks before it sends a corrected file without keys again, also under another name', async ({
  page,
  lab,
}) => {
  const { a, editor, count } = await openListEditor(page, lab.url);
  const open = (name: string, text: string) =>
    editor
      .locator('input[type="file"]')
      .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  await open('orders.jsonl', ORDERS.join('\n'));
  await expect(count).toHaveText('20 records');
  await a.press('Send');
  await expect(editor.getByRole('row', { name: /^next/ })).toContainText('ORD-1002');
  await open('orders-fixed.jsonl', ORDERS.join('\n').replaceAll('김서연', '이도윤'));
  await expect(editor.getByRole('button', { name: 'Continue with record 2' })).toBeVisible();
});

test('asks whether a table has a header, and names the fields of a dump that it ignores', {
  tag: '@long',
}, async ({ page, lab }) => {
  const { a, editor, count } = await openListEditor(page, lab.url);
  const open = (name: string, text: string) =>
    editor
      .locator('input[type="file"]')
      .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  await open('accounts.tsv', 'acct-1\t{"owner":"mina"}\nacct-2\t{"owner":"joon"}\n');
  await expect(editor.getByRole('alert')).toContainText('This row can be a record');
  await editor.getByRole('button', { name: 'It is a record' }).click();
  await expect(count).toHaveText('2 records');
  await expect(a.nextRecord).toHaveText('next acct-1');
  await expectNoViolations(page, 'a table without a header');
  await editor.getByLabel('Header row').check();
  await expect(count).toHaveText('1 record');

  await open('dump.json', '{"topic":"prod","partition":7,"offset":0,"key":"ORD-1","payload":"paid"}');
  await expect(a.nextRecord).toHaveText('next ORD-1');
  await expect(editor).toContainText('Ignored fields: topic, partition, offset');

  const stored = ['00042', '00043'].map((key, offset) => {
    return { partition: 0, offset, timestamp: 1_799_000_000_000, key, value: 'paid', headers: [] };
  });
  await open('messages.json', dumpConsole(stored));
  await expect(editor.getByRole('alert')).toContainText('original bytes of the key at offset 0');
  await open('topic-messages.json', dumpKafkaUi(stored, 'json'));
  await expect(a.nextRecord).toHaveText('next 00042');
  await expect(editor).toContainText('sorted by offset');
});

test('a paste replaces the selected part of a list that has Windows line ends', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const { text, count } = await openListEditor(page, lab.url);
  await paste(text, ORDERS.join('\r\n'));
  await expect(count).toHaveText('20 records');
  await text.selectText();
  await paste(text, ORDERS.slice(0, 5).join('\r\n'));
  await expect(count).toHaveText('5 records');

  // The editor inserts a text that is too long for the field by itself.
  await text.press('ControlOrMeta+End');
  await paste(text, `\r\n${ORDERS[0]}`.repeat(1000));
  await expect(count).toHaveText('1,005 records');
});

test('an edit with a mistake is still in the editor after it was closed', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const { ui, a, editor, text } = await openListEditor(page, lab.url);
  const { nextRecord } = a;
  const reminder = ui.client('A').getByText('Your last edit is not stored');
  // Editing the pattern must not discard the list.
  await text.fill('{"orderId":1}\n{"orderId":');
  await editor.getByRole('radio', { name: 'Pattern' }).click();
  await editor.getByLabel('Key', { exact: true }).fill('ORD-{n}');
  await page.keyboard.press('Escape');
  await expect(reminder).toBeVisible();
  await nextRecord.click();
  await expect(text).toHaveValue('{"orderId":1}\n{"orderId":');
  await text.fill('');
  await editor.getByRole('radio', { name: 'Pattern' }).click();
  await editor.getByRole('button', { name: 'Headers and partition' }).click();
  await editor.getByLabel('Headers').fill('source: checkout');
  await editor.getByLabel('Value').fill(ORDERS[0] ?? '');
  await editor.getByRole('radio', { name: 'List' }).click();
  await page.keyboard.press('Escape');
  await expect(reminder).toBeVisible();
  await ui.button('Start afresh').click();
  await expect(page.getByRole('dialog')).toContainText('has a mistake');
  await page.keyboard.press('Escape');
  await nextRecord.click();
  await expect(editor.getByLabel('Value')).toHaveValue(ORDERS[0] ?? '');
  await expect(editor.getByLabel('Headers')).toHaveValue('source: checkout');

  await editor.getByRole('radio', { name: 'List' }).click();
  const list = ORDERS.slice(0, 3).join('\n');
  await text.fill(list);
  await expect(editor.getByRole('status')).toHaveText('3 records');
  const unfinished = `${list}\n{"orderId":"ORD-2000","customer":`;
  await text.fill(unfinished);
  await expect(editor.getByRole('alert')).toContainText('unchanged');
  await text.press('Escape');
  await expect(editor).toBeHidden();
  await expect(reminder).toBeVisible();

  await nextRecord.click();
  await expect(text).toHaveValue(unfinished);
  await expect(editor.getByRole('alert')).toContainText('unchanged');
  // Emptying the field gives up the edit.
  await text.fill('');
  await expect(editor).toContainText('keeps its list');
  await text.press('Escape');
  await expect(reminder).toBeHidden();
  await nextRecord.click();
  await expect(text).toHaveValue(list);

  // An edit that was left behind does not replace the list that another instance has got since.
  await text.fill(unfinished);
  await a.press('Second instance');
  const b = new ProcessCard(page, 'B');
  await b.expectState('running');
  await ui.selectClient('B');
  await b.nextRecord.click();
  await b.editor.getByLabel('Text of the list').fill(ORDERS.join('\n'));
  await expect(b.editor.getByRole('status')).toHaveText('20 records');
  await ui.selectClient('A');
  await nextRecord.click();
  await expect(text).toHaveValue(ORDERS.join('\n'));
});

test('typing turns an auto-send off, and is stored without leaving the field', {
  tag: '@long',
}, async ({ page, lab }) => {
  const { ui, editor, text, count } = await openListEditor(page, lab.url);
  const orders = Array.from({ length: 500 }, (_, index) => `{"orderId":"ORD-${index}"}`);
  await paste(text, orders.join('\r\n'));
  await expect(count).toHaveText('500 records');
  await ui.pressOption('Auto-send');
  const stopAll = ui.button('Stop all auto-sending');
  await expect(stopAll).toBeVisible();

  await text.fill([...orders, '{"orderId":"ORD-"}'].join('\n'));
  await expect(count).toHaveText('501 records');
  await expect(stopAll).toBeHidden();
  await editor.getByRole('button', { name: 'Turn it on again' }).click();
  await expect(stopAll).toBeVisible();
  await expect(editor).not.toContainText('turned auto-send off');

  // A resume would send the record that is being overtyped.
  const a = new ProcessCard(page, 'A');
  await a.press('Pause');
  await a.expectState('paused');
  await text.fill([...orders, '{"orderId":"ORD-7"}'].join('\n'));
  await expect(stopAll).toBeHidden();
  await a.press('Resume');
  await editor.getByRole('button', { name: 'Turn it on again' }).click();
  await expect(stopAll).toBeVisible();

  // The second instance sends the records that are edited on the card of the first.
  await page.keyboard.press('Escape');
  await expect(editor).toBeHidden();
  await a.press('Second instance');
  // A commit that arrives while the coordinator aborts its transaction gets INVALID_TXN_STATE, as on Kafka.
  await a.expectState('(fenced|fatal error)');
  await ui.selectClient('A');
  await a.nextRecord.click();
  await expect(count).toHaveText('501 records');
  await text.fill(orders.join('\n'));
  await expect(count).toHaveText('500 records');
  await expect(stopAll).toBeHidden();
  await text.fill(`${orders.join('\n')}\n{"orderId":`);
  await editor.getByRole('button', { name: 'Turn it on again' }).click();
  await expect(page.getByText(/^Line 501/), 'in the editor, and as the button’s error').toHaveCount(2);
  await expect(stopAll).toBeHidden();

  // A restart would continue the auto-send of an instance that is no longer running.
  await text.fill(orders.join('\n'));
  await editor.getByRole('button', { name: 'Turn it on again' }).click();
  await expect(editor).not.toContainText('turned auto-send off');
  await a.press('Kill');
  await ui.selectClient('B');
  const b = new ProcessCard(page, 'B');
  await b.nextRecord.click();
  await expect(b.editor.getByRole('status')).toHaveText('500 records');
  await b.editor.getByLabel('Text of the list').fill(orders.slice(0, -1).join('\n'));
  await expect(b.editor.getByRole('status')).toHaveText('499 records');
  await ui.selectClient('A');
  await a.press('Restart');
  await a.expectState('running');
  await expect(stopAll).toBeHidden();
});

test('a replaced pattern comes back, and a corrected count leaves no reminder', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const { ui, a, editor, text } = await openListEditor(page, lab.url);
  const choose = (name: string) => editor.getByRole('radio', { name }).click();
  const count = editor.getByLabel('Records per Send');
  await choose('Pattern');
  await editor.getByLabel('Value').fill(ORDERS[0] ?? '');
  await count.fill('0');
  for (const name of ['List', 'Pattern']) await choose(name);
  await expect(editor.getByRole('alert')).toBeVisible();
  await count.fill('2');
  await page.keyboard.press('Escape');
  await expect(a.nextRecord).toContainText('1 more');
  await a.nextRecord.click();
  await expect(editor.getByLabel('Value')).toHaveValue(ORDERS[0] ?? '');

  await choose('List');
  await text.fill(ORDERS.join('\n'));
  await expect(editor.getByRole('status')).toHaveText('20 records');
  await page.keyboard.press('Escape');
  await expect(ui.client('A').getByText('Your last edit is not stored')).toBeHidden();
  await a.nextRecord.click();
  await choose('Pattern');
  await editor.getByRole('button', { name: 'Replace the list' }).click();
  await expect(editor.getByLabel('Value')).toHaveValue(ORDERS[0] ?? '');
});

test('an edit with a mistake outlasts a reload and another lab, but not its producer', {
  tag: '@long',
}, async ({ page, lab }) => {
  const { ui, a, text } = await openListEditor(page, lab.url);
  const reminder = ui.client('A').getByText('Your last edit is not stored');
  const pressAndReload = (name: string) => Promise.all([page.waitForEvent('load'), ui.button(name).click()]);
  const typeMistake = async (mistake: string) => {
    await text.fill(mistake);
    await expect(a.editor.getByRole('alert')).toBeVisible();
  };
  const unfinished = `${ORDERS[0]}\n{"orderId":`;
  await typeMistake(unfinished);
  await page.reload();
  await expect(reminder).toBeVisible();

  await ui.button('Run again').click();
  await pressAndReload('Start');
  await new RecipePage(page).next.click();
  await a.nextRecord.click();
  await a.editor.getByRole('radio', { name: 'List' }).click();
  await expect(text, 'this is another lab’s producer').toHaveValue('');
  await typeMistake(`${ORDERS[1]}\n{`);
  await ui.button('Return to my lab').click();
  await expect(page.getByRole('dialog', { name: 'Return to my lab' })).toContainText('has a mistake');
  await pressAndReload('Return');
  await ui.openSandbox();
  await expect(reminder).toBeVisible();
  await a.press('Restart');
  await a.nextRecord.click();
  await expect(text).toHaveValue(unfinished);

  await text.press('Escape');
  for (const name of ['Edit topic', 'Delete topic…']) await ui.button(name).click();
  await expect(page.getByRole('dialog')).toContainText('has a mistake');
  await page.keyboard.press('Escape');
  await ui.button('Start afresh').click();
  await pressAndReload('Delete and start afresh');
  await ui.openSandbox();
  await ui.addProducer();
  await expect(a.nextRecord).toBeVisible();
  await expect(reminder).toBeHidden();
  expect(await page.evaluate(() => JSON.stringify(sessionStorage))).not.toContain('ORD-');
});

test('the next recipe keeps a producer whose records were edited, also just before a reload', {
  tag: '@long',
}, async ({ page, lab }) => {
  const [ui, guide, a] = [new LabPage(page), new RecipePage(page), new ProcessCard(page, 'A')];
  const reminder = ui.client('A').getByText('Your last edit is not stored');
  const text = a.editor.getByLabel('Text of the list');
  const unfinished = `${ORDERS[0]}\n{"orderId":`;
  await ui.open(lab.url);
  await ui.openSandbox();
  await guide.choose('Fence a zombie');
  await a.nextRecord.click();
  await a.editor.getByRole('radio', { name: 'List' }).click();
  await text.fill(unfinished);
  await page.reload();
  await expect(reminder).toBeVisible();
  await guide.choose('Cause a duplicate');
  await new ProcessCard(page, 'B').expectState('running');
  await ui.selectClient('A');
  await a.nextRecord.click();
  await expect(text).toHaveValue(unfinished);
});
