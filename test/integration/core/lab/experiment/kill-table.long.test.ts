/** A kill at every moment, and how a restarted producer continues. */
import { expect, test } from 'vitest';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { listQuestions, readKills } from '../../../../support/lab/ask-what-if.ts';
import { ORDER_PATTERN } from '../../../../support/lab/result-scripts.ts';
import { A, giveOrders, ORDERS, startShop } from '../../../../support/lab/shop-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';

const killAt = (transaction: number) => ({ topic: 'shop.orders', settings: [], kill: { ...A, transaction } });

async function press(lab: StepLab, ...names: readonly ('send' | 'commit' | 'abort' | 'kill' | 'restart')[]) {
  for (const name of names) await lab.press(`producers.${name}`, A);
}

test('two records under TV2 have four rows, of which one is the unknown commit', async () => {
  const lab = await startShop();
  await press(lab, 'send', 'send', 'commit');
  const { headline, lines } = await readKills(lab, killAt(0));
  expect(headline).toMatch(/^Wherever A dies, the transaction is all or nothing/);
  expect(lines).toEqual([
    'Before a record is stored | 1 moment | Each once | Each once',
    'While the transaction is Ongoing | 8 moments | Each once | Each once',
    'After PrepareCommit, before A gets the response | 3 moments | Each once | 2 of 2 twice',
    'After commitTransaction() has returned | 4 moments | Each once | Each once',
  ]);
});

test('a later transaction is tried without its fault and its abort, and with the edit between its sends', async () => {
  const lab = await startShop();
  await press(lab, 'send', 'commit');
  await lab.press('faults.add', {
    match: { api: 'Produce' },
    action: { kind: 'error', error: 'INVALID_RECORD' },
  });
  await press(lab, 'send');
  await lab.press('producers.setRecords', { ...A, records: { template: ORDER_PATTERN } });
  await press(lab, 'abort', 'send');
  await giveOrders(lab, ORDERS, 5);
  await press(lab, 'send', 'commit');
  for (const [transaction, twice] of [
    [1, 'Twice'],
    [2, '2 of 2 twice'],
  ] as const) {
    const { rows } = await readKills(lab, killAt(transaction));
    const harms = rows.flatMap(({ outcomes }) => outcomes.filter(({ tone }) => tone === 'fails'));
    expect(harms.map(({ text }) => text.en)).toEqual([twice]);
  }
});

test.each([
  ['true', /new PID/],
  ['false', /was stored\.$/],
])('a plain producer with enable.idempotence=%s loses or duplicates', async (value, ending) => {
  const config = { ...DEFAULT_SETTINGS.config, 'enable.idempotence': value };
  const lab = await startShop({ transactionalId: null, config });
  await press(lab, 'send');
  const { body, lines } = await readKills(lab, killAt(0));
  expect(body).toMatch(ending);
  expect(lines.map((line) => line.replace(/\d+ moments? \| /, ''))).toEqual([
    'Before a record is stored | Missing | Once',
    'After the record is stored | Once | Twice',
  ]);
});

test('acks=0 loses a record that no restart sends again', async () => {
  const lab = await startShop({ transactionalId: null, config: { acks: '0' } });
  await press(lab, 'send');
  const { headline, lines } = await readKills(lab, killAt(0));
  expect([headline, lines[0]]).toEqual([
    'At 1 of 2 moments, a kill of A loses records.',
    'Before a record is stored | 1 moment | Missing | Missing',
  ]);
});

test('tries a Send whose batch lingers', async () => {
  const lab = await startShop({
    transactionalId: null,
    config: { 'linger.ms': '600000', 'delivery.timeout.ms': '900000' },
  });
  await press(lab, 'send');
  await lab.press('producers.flush', A);
  expect((await readKills(lab, killAt(0))).headline).toMatch(/must choose between losing/);
});

test('offers no kill of a producer that stored nothing', async () => {
  const lab = await startShop({ transactionalId: null });
  await lab.press('faults.add', {
    match: { api: 'Produce' },
    action: { kind: 'error', error: 'INVALID_RECORD' },
  });
  await press(lab, 'send');
  expect((await listQuestions(lab)).questions.filter(({ question }) => question.kill)).toEqual([]);
});

test.each([
  [false, /finds it in the log/, ['p-1']],
  [true, /sends those records again/, ['p-1', 'p-1']],
])(
  'after a commit without a response, resendsUnconfirmed=%s says what it does',
  async (resendsUnconfirmed, body, reads) => {
    const template = { key: 'dave', value: 'p-{n}', headers: [] };
    const lab = await StepLab.start({ resendsUnconfirmed, template });
    await press(lab, 'send', 'commit');
    await lab.deliverAll('A EndTxn response');
    await press(lab, 'kill');
    await lab.act('lose');
    await press(lab, 'restart');
    await lab.deliverAll();
    expect((await lab.read()).body).toMatch(body);
    await lab.press('faults.stopStepping', null);
    await press(lab, 'send', 'commit');
    expect((await lab.readLogs()).reads).toEqual(resendsUnconfirmed ? reads : [...reads, 'p-2']);
    await press(lab, 'kill', 'restart');
    expect((await lab.read()).body).not.toMatch(/no response/);
  },
);

test.each([
  [false, /1 record had no ACK\. It continues after/, 'p-3'],
  [true, /1 record had no ACK\. It sends again/, 'p-2'],
])(
  'after a record without an ACK, resendsUnconfirmed=%s says what it does',
  async (resendsUnconfirmed, body, next) => {
    const template = { key: 'dave', value: 'p-{n}', headers: [] };
    const lab = await StepLab.start({ transactionalId: null, resendsUnconfirmed, template });
    await press(lab, 'send');
    await lab.deliverAll();
    await press(lab, 'send', 'kill');
    await lab.act('lose');
    await lab.press('faults.stopStepping', null);
    await press(lab, 'restart');
    expect((await lab.read()).body).toMatch(body);
    await press(lab, 'send');
    expect((await lab.readLogs()).logs[0]).toBe(`p-1 e0, ${next} e0`);
  },
);
