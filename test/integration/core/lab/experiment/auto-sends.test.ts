import { expect, test } from 'vitest';
import { DEFAULT_TEMPLATE } from '#core/lab-api/record-template.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { GUARANTEES } from '../../../../../renderer/features/sandbox/producer/producer-form.ts';
import { formatPlayed, readLogs, startRerun } from '../../../../support/lab/experiment-user.ts';
import { A, giveOrders, NOTE, ORDERS, readSteps, startShop } from '../../../../support/lab/shop-lab.ts';
import type { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';

test('runs an auto-send again, and compares the records after it step by step', async () => {
  const lab = await startShop();
  await lab.press('producers.startAuto', A);
  await lab.think(5_000);
  for (const name of ['stopAuto', 'send', 'abort'] as const) await lab.press(`producers.${name}`, A);
  const view = await (await startRerun(lab.sim)).play();
  expect(view).toMatchObject({ omissions: ['autoSend'], verdict: 'same' });
  expect(view.played[2]?.outcome.records).toContainEqual(expect.objectContaining({ isUncounted: true }));
  expect(view.played.at(-1)?.outcome.records.at(-1)).not.toHaveProperty('isUncounted');
});

test.each([
  ['ends', ORDERS.slice(0, 5), ORDERS],
  ['is cut', ORDERS, ORDERS.toSpliced(5, 1)],
])('keeps an auto-send from getting to where its first list %s', async (_, first, edited) => {
  const lab = await startShop({ recordsPerTransaction: 1 });
  await giveOrders(lab, first);
  await lab.press('producers.startAuto', A);
  await lab.think(2_000);
  await giveOrders(lab, edited, 2);
  await lab.think(2_000);
  for (const name of ['killInTransaction', 'restart', 'stopAuto'] as const)
    await lab.press(`producers.${name}`, A);
  const editNumber = readSteps(lab).findLastIndex(({ call }) => call === 'producers.setRecords') + 1;
  for (const pauseMs of [0, 9_000]) {
    const { play } = await startRerun(lab.sim, { transactionVersion: 1 });
    const view = await play((number) => (number === editNumber ? pauseMs : 0));
    expect(view.verdict, formatPlayed(view)).toBe('same');
  }
});

test.each([0, 2])('repeats an auto-send whose first record was deleted, after %i others', async (sent) => {
  const lab = await startShop({ recordsPerTransaction: 2, autoRate: 0.2 });
  if (sent > 0) for (const name of ['send', 'commit'] as const) await lab.press(`producers.${name}`, A);
  await lab.press('producers.startAuto', A);
  await giveOrders(lab, ORDERS.toSpliced(sent, 1), sent);
  await lab.think(12_000);
  await lab.press('producers.stopAuto', A);
  const editNumber = readSteps(lab).length - 1;
  let { sim } = lab;
  // The second round runs the first again, whose list is already cut.
  for (const pauseMs of [9_000, 0]) {
    const rerun = await startRerun(sim);
    const view = await rerun.play((number) => (number === editNumber ? pauseMs : 0));
    expect(view.verdict, formatPlayed(view)).toBe('same');
    sim = rerun.sim;
    const logs = String(await readLogs(sim.lab));
    expect(logs).toContain(`ORD-${1002 + sent}`);
    expect(logs).not.toMatch(new RegExp(`ORD-${1001 + sent}|x-1`));
  }
});

test('waits for an auto-send that finished its list, and counts the records after it', async () => {
  const lab = await startShop({ recordsPerTransaction: 3 });
  await lab.press('producers.startAuto', A);
  await lab.think(9_000);
  for (const name of ['rewindList', 'send', 'commit', 'send', 'abort'] as const)
    await lab.press(`producers.${name}`, A);
  const settings = [{ ...A, key: 'linger.ms', value: '6' }];
  const { sim, play } = await startRerun(lab.sim, { settings });
  const view = await play();
  expect(view.verdict, formatPlayed(view)).toBe('same');
  expect(await readLogs(sim.lab)).toHaveLength((await readLogs(lab.sim.lab)).length);
});

/** `wait` lets 2.5 s pass, `edit` deletes the order after the next, and `drop` the first. */
test.each([
  'startAuto wait wait stopAuto send commit',
  'startAuto wait killInTransaction edit startSecondInstance wait',
  'startAuto wait kill restart wait stopAuto send abort',
  'startAuto wait pause startSecondInstance wait resume wait',
  'sendTombstone commit startAuto stopAuto drop startAuto wait',
  `startAuto ${'wait '.repeat(18)}stopAuto edit startAuto ${'wait '.repeat(5)}rewindList send commit`,
])('sends the same records of a list at any pace (%#)', async (script) => {
  const lab = await startShop({ recordsPerTransaction: 1 });
  const orders = Array.from({ length: 55 }, (_, index) => ({
    ...(index > 2 && { topic: 'shop.refunds' }),
    key: `ORD-${index}`,
    value: `${NOTE}${index}${NOTE}`,
    headers: [],
  }));
  await giveOrders(lab, orders);
  for (const name of script.split(' ')) {
    const position = lab.sim.lab.processes.get('A').listPosition;
    if (name === 'wait') await lab.think(2_500);
    else if (name === 'edit') await giveOrders(lab, orders.toSpliced(position + 1, 1), position);
    else if (name === 'drop') await giveOrders(lab, orders.slice(1));
    else await lab.press(`producers.${name as 'send'}`, A);
  }
  const logs = await readLogs(lab.sim.lab);
  const settings = [{ ...A, key: 'linger.ms', value: '6' }];
  for (const pauseMs of [0, 5_000]) {
    const { sim, play } = await startRerun(lab.sim, { settings });
    const view = await play(() => pauseMs);
    expect(view.verdict, formatPlayed(view)).toBe('same');
    expect(await readLogs(sim.lab)).toEqual(logs);
  }
});

test.each([
  ['list', 'enable.idempotence', 'false', /stored twice/],
  ['list', 'max.request.size', '1000', /not stored/],
  ['pattern', 'enable.idempotence', 'false', /stored twice/],
  ['pattern', 'max.request.size', '10', /not stored/],
])('reports what becomes of an auto-sent %s with another %s', async (kind, key, value, sentence) => {
  const config = { ...DEFAULT_SETTINGS.config, ...GUARANTEES.idempotent };
  const lab = await startShop({ transactionalId: null, recordsPerTransaction: 1, config });
  if (kind === 'pattern')
    await lab.press('producers.setRecords', { ...A, records: { template: DEFAULT_TEMPLATE } });
  else await giveOrders(lab, ORDERS.with(1, { key: 'ORD-0', value: NOTE.repeat(20), headers: [] }));
  await lab.press('producers.startAuto', A);
  await lab.think(2_000);
  await lab.press('faults.add', { match: { api: 'Produce' }, action: { kind: 'loseResponse' } });
  await lab.think(9_000);
  const play = async (change: { key: string; value: string }) =>
    (await startRerun(lab.sim, { settings: [{ ...A, ...change }] })).play();
  expect((await play({ key: 'linger.ms', value: '6' })).verdict).toBe('same');
  const view = await play({ key, value });
  expect(view.verdict, formatPlayed(view)).toBe('differs');
  expect(view.text).toMatch(sentence);
});

test("does not call a run the same that lacks an auto-send's aborted transaction", async () => {
  const lab = await startShop({ recordsPerTransaction: 1 });
  const action = { kind: 'delay', delayMs: 800, phase: 'response' } as const;
  await lab.press('faults.add', { match: { api: 'Produce' }, action, when: { kind: 'always' } });
  await lab.press('producers.startAuto', A);
  await lab.think(2_000);
  for (const name of ['kill', 'restart', 'stopAuto'] as const) await lab.press(`producers.${name}`, A);
  const view = await (await startRerun(lab.sim, { transactionVersion: 1 })).play(() => 2_000);
  expect(view.verdict, formatPlayed(view)).toBe('deviated');
});

test('gives an auto-send its timer back when the run has ended or was stopped', async () => {
  const lab = await startShop({ recordsPerTransaction: 1 });
  await lab.press('producers.startAuto', A);
  await lab.think(2_500);
  await lab.press('topics.create', { topic: 'shop.refunds', partitions: 1 });
  for (const lastNumber of [3, 4]) {
    const { sim, play, player } = await startRerun(lab.sim);
    await play(undefined, lastNumber);
    if (lastNumber === 3) player.stop();
    const { listPosition } = sim.lab.processes.get('A');
    await new StepLab(sim).think(3_500);
    expect(sim.lab.processes.get('A').listPosition).toBe(listPosition + 3);
  }
});

test('waits for the kill that ends an auto-send', async () => {
  const lab = await startShop();
  const action = { kind: 'delay', delayMs: 300, phase: 'response' } as const;
  await lab.press('faults.add', { match: { api: 'Produce' }, action, when: { kind: 'always' } });
  for (const name of ['startAuto', 'killInTransaction', 'restart', 'stopAuto'] as const) {
    await lab.press(`producers.${name}`, A);
    await lab.think(2_000);
  }
  const view = await (await startRerun(lab.sim, { transactionVersion: 1 })).play();
  expect(view.verdict, formatPlayed(view)).toBe('same');
});

const PATTERN = { key: 'ORD-{x}{n}', value: `${NOTE}{n}${NOTE}`, headers: [] };
const HARMLESS = [{ ...A, key: 'linger.ms', value: '6' }];

test.each([
  ['startAuto wait wait stopAuto send commit', PATTERN],
  ['startAuto wait killInTransaction restart wait pause startSecondInstance wait resume wait', PATTERN],
  ['startAuto wait stopAuto sendTombstone commit', { ...PATTERN, value: null }],
])('sends the same records of a pattern at any pace (%#)', async (script, template) => {
  const lab = await startShop({ recordsPerTransaction: 1 });
  await lab.press('producers.setRecords', { ...A, records: { template } });
  for (const name of script.split(' '))
    await (name === 'wait' ? lab.think(2_500) : lab.press(`producers.${name as 'send'}`, A));
  const logs = await readLogs(lab.sim.lab);
  for (const pauseMs of [0, 5_000]) {
    const { sim, play } = await startRerun(lab.sim, { settings: HARMLESS });
    const view = await play(() => pauseMs);
    expect(view.verdict, formatPlayed(view)).toBe('same');
    expect(await readLogs(sim.lab)).toEqual(logs);
  }
});

test.each(['start', 'startSecondInstance'])(
  'repeats what an auto-send sent until %s fenced it',
  async (call) => {
    const lab = await startShop({ recordsPerTransaction: 1 });
    await lab.press('producers.startAuto', A);
    await lab.think(2_000);
    const action = { kind: 'delay', delayMs: 2_300, phase: 'request' } as const;
    await lab.press('faults.add', { match: { api: 'InitProducerId' }, action });
    if (call === 'start')
      await lab.press('producers.start', {
        ...DEFAULT_SETTINGS,
        topic: 'shop.orders',
        transactionalId: 'order-svc',
      });
    else await lab.press('producers.startSecondInstance', A);
    await lab.think(3_200);
    const { sim, play } = await startRerun(lab.sim, { settings: HARMLESS });
    const view = await play();
    expect(view.verdict, formatPlayed(view)).toBe('same');
    expect(await readLogs(sim.lab)).toEqual(await readLogs(lab.sim.lab));
  },
);

test('reports what a kill does to an auto-send without its transactional ID', async () => {
  const lab = await startShop({ recordsPerTransaction: 1 });
  await lab.press('producers.startAuto', A);
  await lab.think(2_000);
  for (const name of ['killInTransaction', 'restart', 'stopAuto'] as const)
    await lab.press(`producers.${name}`, A);
  const settings = [{ ...A, key: 'transactional.id', value: null }];
  const view = await (await startRerun(lab.sim, { settings })).play();
  expect(view.verdict, formatPlayed(view)).toBe('differs');
});

const KEYLESS = Array.from({ length: 400 }, (_, index) => ({
  key: null,
  value: `${NOTE}${index}${NOTE}`,
  headers: [],
}));

/** Sends while replication is held, and kills the leader before it is released. */
async function loseLeader(
  call: 'startAuto' | 'send',
  orders: readonly ListRecord[],
  { recordsPerTransaction = 1, acks = '1', releaseAfterMs = 2_000 } = {},
): Promise<StepLab> {
  const config = { ...DEFAULT_SETTINGS.config, ...GUARANTEES.atLeastOnce, acks };
  const lab = await startShop({ transactionalId: null, recordsPerTransaction, config }, 3);
  await giveOrders(lab, orders);
  for (const name of ['send', 'send'] as const) await lab.press(`producers.${name}`, A);
  const action = { kind: 'hold', phase: 'response' } as const;
  await lab.press('faults.add', {
    match: { api: 'Fetch', fromBroker: true },
    action,
    when: { kind: 'always' },
  });
  await lab.press(`producers.${call}`, A);
  await lab.think(2_000);
  const { leader = 0 } = lab.sim.lab.cluster.metadata.partitions('shop.orders')[0] ?? {};
  await lab.press('broker.crash', { nodeId: leader });
  await lab.think(releaseAfterMs);
  await lab.press('faults.remove', { id: lab.sim.lab.faults.rules[0]?.id ?? 0 });
  await lab.think(9_000);
  return lab;
}

const IN_ONE_PARTITION = ORDERS.map((order) => ({ ...order, partition: 0 }));
const ACKS_ALL = [{ ...A, key: 'acks', value: 'all' }];
const readRows = ({ lab }: SimLab) => lab.recorder.read().steps.flatMap(({ outcome }) => outcome.records);

test.each(['startAuto', 'send'] as const)(
  'does not wait for held replication after a change to acks=all (%s)',
  async (call) => {
    const lab = await loseLeader(call, IN_ONE_PARTITION, { releaseAfterMs: 0 });
    const { sim, play } = await startRerun(lab.sim, { settings: ACKS_ALL });
    const view = await play();
    expect(view.verdict, formatPlayed(view)).toBe('differs');
    expect(view.text).toMatch(/(not|no longer) lost/);
    const listKeys = async (each: SimLab) => (await readLogs(each.lab)).join().match(/ORD-1003/g);
    expect(await listKeys(lab.sim)).toBeNull();
    expect(await listKeys(sim), formatPlayed(view)).toHaveLength(1);
    expect(readRows(sim).filter(({ copies }) => copies > 1)).toEqual([]);
  },
);

test.each(['startAuto', 'send'] as const)(
  'does not count a record as lost that acks=all has yet to acknowledge (%s)',
  async (call) => {
    const lab = await loseLeader(call, IN_ONE_PARTITION);
    const { sim, play } = await startRerun(lab.sim, { settings: ACKS_ALL });
    const view = await play();
    expect(view.verdict, formatPlayed(view)).toBe('differs');
    expect(view.text).toMatch(/(not|no longer) lost/);
    expect(String(await readLogs(lab.sim.lab))).not.toContain('ORD-1003');
    expect(String(await readLogs(sim.lab))).toContain('ORD-1003');
    // Replication stays held after the kill, so a request can time out once.
    expect(readRows(sim).filter(({ status, copies }) => status === 'lost' || copies > 2)).toEqual([]);
  },
);

test.each(['startAuto', 'send'] as const)(
  'does not blame other batches for the partitions of keyless records (%s)',
  async (call) => {
    const lab = await loseLeader(call, KEYLESS, { recordsPerTransaction: 35 });
    const view = await (
      await startRerun(lab.sim, { settings: [{ ...A, key: 'batch.size', value: '2048' }] })
    ).play();
    expect(view.verdict, formatPlayed(view)).toBe('timing');
    expect(view.text).toContain('depends on timing');
  },
);

test('does not blame a second change for the number of lost keyless records', async () => {
  const lab = await loseLeader('startAuto', KEYLESS, { recordsPerTransaction: 35 });
  const settings = [
    { ...A, key: 'batch.size', value: '2048' },
    { ...A, key: 'buffer.memory', value: '67108864' },
  ];
  const view = await (await startRerun(lab.sim, { settings })).play();
  expect(view.verdict, formatPlayed(view)).toBe('timing');
});

test('reports the loss with acks=1 of an auto-send that had waited for replication', async () => {
  const lab = await loseLeader('startAuto', ORDERS, { acks: 'all' });
  const view = await (await startRerun(lab.sim, { settings: [{ ...A, key: 'acks', value: '1' }] })).play();
  expect(view.verdict, formatPlayed(view)).toBe('differs');
  expect(view.text).toMatch(/(is|are) lost/);
});

test('reports that a lost ACK duplicates more auto-sent records if they linger', async () => {
  const config = { ...DEFAULT_SETTINGS.config, ...GUARANTEES.atLeastOnce };
  const lab = await startShop({ transactionalId: null, recordsPerTransaction: 1, autoRate: 20, config });
  await giveOrders(
    lab,
    ORDERS.map((order) => ({ ...order, partition: 0 })),
  );
  await lab.press('faults.add', { match: { api: 'Produce' }, action: { kind: 'loseResponse' } });
  await lab.press('producers.startAuto', A);
  await lab.think(9_000);
  const { sim, play } = await startRerun(lab.sim, { settings: [{ ...A, key: 'linger.ms', value: '120' }] });
  const view = await play();
  expect(view.text, formatPlayed(view)).toMatch(/^With linger.ms=120 for A, .* stored twice/);
  expect((await readLogs(sim.lab)).length).toBeGreaterThan((await readLogs(lab.sim.lab)).length);
});
