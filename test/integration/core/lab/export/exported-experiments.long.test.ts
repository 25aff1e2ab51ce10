/** A log snapshot has the part of its experiment that its selection allows, and that part can be played. */
import { join } from 'pathe';
import { assert, describe, expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { EXPERIMENT_LIMITS, type Experiment } from '#core/lab-api/experiment/experiment.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { RECIPES } from '../../../../../renderer/features/sandbox/recipes/recipes.ts';
import { deleteRecords } from '../../../../support/lab/delete-records.ts';
import { ask, formatPlayed, startRerun } from '../../../../support/lab/experiment-user.ts';
import { EVERYTHING, ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { setList } from '../../../../support/lab/set-list.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { RecipeUser } from '../../../../support/recipes/recipe-user.ts';
import { type Entries, readEntries, writeEntries } from '../../../../support/snapshot/edit-archive.ts';
import { copyRecursively, createTestDirectory, fixturePath } from '../../../../support/system/files.ts';

const ENTRY = 'experiment.json';
const NOTE = 'Leave the parcel with the neighbour if nobody opens the door. '.repeat(2);
const toOrder = (id: string) => ({
  key: id,
  value: JSON.stringify({ note: NOTE, id, footer: NOTE }),
  headers: [],
});
const toOrders = (prefix: string, length: number) =>
  Array.from({ length }, (_, n) => toOrder(`${prefix}-${n}`));

async function start(savesInBackground = false) {
  const driver = new ReplayLab(await SimLab.start(1, { savesInBackground }));
  const lab = new StepLab(driver.sim);
  const add = async (topic: string, settings: Partial<InputOf<'producers.start'>> = {}) => {
    const all = { ...DEFAULT_SETTINGS, topic, transactionalId: `${topic}-svc`, ...settings };
    const { id } = await driver.call('producers.start', all);
    await lab.think(1000);
    return id;
  };
  const commit = async (process: string) => {
    await lab.press('producers.send', { process });
    await lab.press('producers.commit', { process });
  };
  return { driver, lab, add, commit };
}

async function read(driver: ReplayLab, path: string) {
  const opened = await driver.open(path);
  const view = await driver.calls['experiments.read'](opened);
  await driver.calls['opened.close']({ id: opened.source });
  return view;
}

/** Plays a file's experiment, expects the same outcomes, and returns it. */
async function expectToRepeat(driver: ReplayLab, path: string): Promise<Experiment> {
  const { play, player } = await startRerun(driver.sim, await driver.open(path));
  const view = await play();
  expect(view.verdict, formatPlayed(view)).toBe('same');
  return player.plan.experiment;
}

async function listTombstones({ sim }: ReplayLab): Promise<string[]> {
  const config = { 'bootstrap.servers': sim.lab.cluster.bootstrap, 'auto.offset.reset': 'earliest' };
  const consumer = new KafkaConsumer({ platform: sim.lab.platform, config });
  consumer.assign(sim.lab.cluster.metadata.partitions('orders').map(({ topicPartition }) => topicPartition));
  const records = await sim.settle(consumer.poll(1_000));
  await sim.settle(consumer.close());
  return records.flatMap(({ key, value }) => (value === null ? String(key) : []));
}

async function readText(path: string): Promise<string> {
  return [...(await readEntries(path)).values()].join('\n');
}

test('keeps the steps and every list that they sent from, also in an export of the file', async () => {
  const { driver, add, commit } = await start();
  const process = await add('orders', { config: { 'ssl.key.password': 'hunter2' } });
  await setList(driver.call, process, toOrders('DRAFT', 4));
  await commit(await add('refunds'));
  for (const prefix of ['FIRST', 'SECOND']) {
    await setList(driver.call, process, toOrders(prefix, 5));
    await commit(process);
    await commit(process);
  }
  expect(await driver.call('snapshots.plan', EVERYTHING)).toMatchObject({
    experiment: 'whole',
    unsentRecordCount: 3,
  });
  const path = await driver.export({ unsentRecords: 'final' });
  const text = await readText(path);
  expect(text).toContain('fencepost rerun');
  expect(text).not.toMatch(/DRAFT|hunter2/);
  const experiment = await expectToRepeat(driver, path);
  expect(experiment.omissions).toEqual([]);
  const opened = await driver.open(path);
  expect(await read(driver, await driver.export(opened))).toEqual(await read(driver, path));
  expect(await driver.call('snapshots.plan', { ...EVERYTHING, ...opened })).toMatchObject({
    unsentRecordCount: 3,
  });
});

test('counts the unsent records of an edited list once', async () => {
  const { driver, lab, add, commit } = await start();
  const process = await add('orders', { recordsPerTransaction: 2 });
  const orders = toOrders('ORD', 9);
  await setList(driver.call, process, [...orders, ...toOrders('PRIVATE', 1)]);
  await commit(process);
  await lab.press('producers.send', { process });
  await setList(driver.call, process, orders, { position: 4 });
  await lab.press('producers.commit', { process });
  await commit(process);
  expect(await driver.call('snapshots.plan', EVERYTHING)).toMatchObject({ unsentRecordCount: 3 });
  const path = await driver.export();
  for (const each of [path, await driver.export(await driver.open(path))])
    expect(await readText(each)).not.toContain('PRIVATE');
  await expectToRepeat(driver, path);
  await lab.press('producers.rewindList', { process });
  expect(await driver.call('snapshots.plan', EVERYTHING)).toMatchObject({ unsentRecordCount: 3 });
});

describe('an unsent record that was deleted from its list', () => {
  const orders = toOrders('ORD', 9);
  const withPrivate = (index: number) => orders.toSpliced(index, 0, toOrder('PRIVATE'));

  /** Returns a producer that has committed its first two records, which an earlier instance had sent too. */
  async function sendTwice(records: readonly ListRecord[]) {
    const started = await start();
    const { driver, lab, add, commit } = started;
    const process = await add('orders', { recordsPerTransaction: 2 });
    await setList(driver.call, process, records);
    for (const call of ['producers.send', 'producers.kill', 'producers.restart'] as const)
      await lab.press(call, { process });
    await commit(process);
    return { ...started, process };
  }

  async function expectToOmit(driver: ReplayLab): Promise<void> {
    const path = await driver.export();
    expect(await readText(path)).not.toContain('PRIVATE');
    await expectToRepeat(driver, path);
    await expectToRepeat(driver, await driver.export(await driver.open(path)));
  }

  test('is not exported after a resend, even with a time range that ends before the edit', async () => {
    const { driver, lab, commit, process } = await sendTwice(withPrivate(2));
    const toMs = driver.sim.lab.clock.nowMs();
    await lab.think(1000);
    await setList(driver.call, process, orders, { position: 2 });
    await commit(process);
    await expectToOmit(driver);
    for (const range of [{ toMs }, { fromMs: toMs - 500, toMs }])
      expect(await readText(await driver.export(range))).not.toContain('PRIVATE');
  });

  test('is not exported after an auto-send that continued through an earlier edit', async () => {
    const { driver, lab, add } = await start();
    const process = await add('orders', { recordsPerTransaction: 1 });
    await setList(driver.call, process, withPrivate(8));
    await lab.press('producers.startAuto', { process });
    await lab.think(2500);
    await setList(driver.call, process, [...withPrivate(8), toOrder('LAST')], { position: 1 });
    await lab.think(1500);
    await lab.press('producers.stopAuto', { process });
    await setList(driver.call, process, toOrders('OTHER', 2));
    await expectToOmit(driver);
  });

  test('is not exported if an edit has moved it before the position of another instance', async () => {
    const { driver, lab, commit, process } = await sendTwice(withPrivate(4));
    await lab.press('producers.send', { process });
    await lab.press('producers.startSecondInstance', { process });
    await lab.think(1000);
    const shorter = withPrivate(4).toSpliced(2, 2);
    await setList(driver.call, 'B', shorter, { position: 2 });
    await setList(driver.call, 'A', shorter.slice(0, -1), { position: 4 });
    await lab.press('producers.sendTombstone', { process: 'B' });
    await setList(driver.call, 'B', orders, { position: 2 });
    await commit('B');
    await expectToOmit(driver);
  });

  test('is exported without its value if a tombstone had its key', async () => {
    const { driver, lab, add } = await start();
    const process = await add('orders');
    await setList(driver.call, process, [{ ...toOrder('PRIVATE'), key: 'customer-7' }]);
    await lab.press('producers.sendTombstone', { process });
    await setList(driver.call, process, orders);
    await expectToOmit(driver);
  });

  test('does not give its key to a tombstone if it was skipped', async () => {
    const { driver, lab, commit, process } = await sendTwice(orders);
    await setList(driver.call, process, orders.with(1, toOrder('PRIVATE')), { position: 2 });
    await lab.press('producers.sendTombstone', { process });
    await commit(process);
    await expectToOmit(driver);
  });

  test('gives its key to a tombstone if only its value was skipped', async () => {
    const { driver, lab, commit, process } = await sendTwice(orders);
    const corrected = orders.map((order) => ({ ...order, value: 'PRIVATE' }));
    await setList(driver.call, process, [toOrder('PRIVATE'), ...corrected.slice(0, 2), ...orders.slice(2)], {
      position: 3,
    });
    await lab.press('producers.sendTombstone', { process });
    await commit(process);
    await expectToOmit(driver);
    expect(await listTombstones(driver)).toEqual([orders[1]?.key]);
  });

  test('is not exported from the list of an earlier visit', async () => {
    const { driver, process } = await sendTwice(withPrivate(4));
    await driver.relaunch();
    const lab = new StepLab(driver.sim);
    for (const call of ['producers.restart', 'producers.send', 'producers.commit'] as const)
      await lab.press(call, { process });
    await setList(driver.call, process, toOrders('OTHER', 2));
    await expectToOmit(driver);
  });

  test('does not keep the own run of a restored producer from repeating', async () => {
    const { driver, add } = await start();
    const process = await add('orders');
    await setList(driver.call, process, withPrivate(0));
    await driver.relaunch();
    const lab = new StepLab(driver.sim);
    await lab.press('producers.restart', { process });
    await setList(driver.call, process, orders);
    await lab.press('producers.send', { process });
    const view = await (await startRerun(driver.sim)).play();
    expect(view.verdict, formatPlayed(view)).toBe('same');
    await expectToOmit(driver);
  });

  test.each([
    ['the lab', 'same'],
    ['its saved run', 'same'],
    ['an export', 'incomplete'],
  ])('gives a run of %s that sends further the verdict %s', async (source, verdict) => {
    const { driver, process } = await sendTwice(withPrivate(8));
    await setList(driver.call, process, orders, { position: 2 });
    let path = source === 'an export' ? await driver.export() : undefined;
    if (source === 'its saved run') {
      await driver.relaunch();
      path = (await driver.call('snapshots.listSavedRuns', null)).runs[0]?.path;
    }
    // Without the kill and the restart, the second Send takes the third and fourth records.
    const answer = await ask(driver.sim, { ...(path && (await driver.open(path))), unticked: [4, 5] });
    expect(answer.verdict, formatPlayed(answer)).toBe(verdict);
    expect(answer.text === labMessage('lab.rerun.cutList').text).toBe(verdict === 'incomplete');
  });
});

test('makes one step of the edits before a send, and none of those after the last', async () => {
  const { driver, lab, add, commit } = await start();
  const process = await add('orders');
  for (const length of [3, 4, 5]) {
    await setList(driver.call, process, toOrders('ORD', length));
    await lab.press('topics.create', { topic: `audit-${length}`, partitions: 1 });
  }
  await lab.press('producers.setRecords', { process, count: 2 });
  await commit(process);
  await setList(driver.call, process, toOrders('ORD', 6), { position: 2 });
  const { steps } = driver.sim.lab.recorder.read();
  expect(steps.slice(4).map(({ call }) => call)).toEqual([
    'producers.setRecords',
    'producers.send',
    'producers.commit',
  ]);
  expect(steps[4]).toMatchObject({ input: { records: { list: { count: 5 } }, count: 2 }, sentCount: 2 });
});

test('records why a file has no experiment', async () => {
  const { driver, add, commit } = await start();
  expect(await read(driver, await driver.export())).toEqual({ missing: 'empty' });
  await commit(await add('orders'));
  const older = fixturePath('releases/0.9.0/snapshot.fence');
  expect(await read(driver, older)).toEqual({ missing: 'older' });
  for (const [input, missing] of [
    [{ redact: true }, 'redacted'],
    [{ parts: ['logs'] }, 'unexported'],
    [{ parts: ['timeline'] }, 'unexported'],
    [{ fromMs: driver.sim.lab.clock.nowMs() - 500 }, 'unexported'],
    [await driver.open(older), 'older'],
  ] as const) {
    const path = await driver.export(input);
    expect(await read(driver, path)).toEqual({ missing });
    expect(await readText(path)).not.toContain(ENTRY);
  }
});

test('leaves out the clients of an unticked topic, with their faults and their part in other steps', async () => {
  const { driver, lab, add, commit } = await start();
  const secret = await add('secret', { template: toOrder('secret-{n}') });
  const own = await add('orders', { template: toOrder('ORD-{n}') });
  const action = { kind: 'error', error: 'NOT_ENOUGH_REPLICAS' } as const;
  await lab.press('faults.add', { match: { api: 'Produce' }, action });
  await lab.press('producers.send', { process: secret });
  await lab.press('faults.add', { match: { transactionalId: 'secret-svc', api: 'InitProducerId' }, action });
  await lab.press('producers.send', { process: own });
  await lab.press('producers.startSecondInstance', { process: own });
  await lab.think(1000);
  await commit('C');
  await lab.press('sandbox.unload', { processes: [secret, own] });
  const selection = { topics: ['orders'], includesDeleted: false };
  expect(await driver.call('snapshots.plan', { ...EVERYTHING, ...selection })).toMatchObject({
    experiment: 'partial',
  });
  const path = await driver.export(selection);
  expect(await readText(path)).not.toContain('secret');
  const { steps, omissions } = await expectToRepeat(driver, path);
  expect(omissions).toEqual(['unexported']);
  expect(steps.flatMap(({ started }) => started)).toEqual(['B', 'C']);
  expect(steps.at(-1)?.input).toEqual({ processes: ['B'] });
});

test('ends before a step that is left out but affects the others', async () => {
  const { driver, lab, add, commit } = await start();
  const own = await add('orders');
  await commit(own);
  await add('secret', { transactionalId: 'orders-svc' });
  await lab.press('producers.send', { process: own });
  const { steps } = await expectToRepeat(driver, await driver.export({ topics: ['orders'] }));
  expect(steps.map(({ call }) => call)).toEqual(['producers.start', 'producers.send', 'producers.commit']);
});

test('keeps what an auto-send did during the steps that are left out', async () => {
  const { driver, lab, add, commit } = await start();
  const process = await add('orders', { template: toOrder('ORD-{n}') });
  await lab.press('producers.startAuto', { process });
  await commit(await add('secret'));
  await lab.press('producers.setRecords', { process, records: { template: toOrder('UNSENT') } });
  await lab.press('producers.setRecords', { process, records: { template: toOrder('ORDER-{n}') } });
  await lab.think(2000);
  await lab.press('producers.stopAuto', { process });
  await expectToRepeat(driver, await driver.export({ topics: ['orders'] }));
});

test('has no pattern, list or label of a deleted record', async () => {
  const { driver, lab, add, commit } = await start();
  await lab.press('topics.create', { topic: 'orders', partitions: 1 });
  await commit(await add('orders', { template: toOrder('GONE-{n}') }));
  const listed = await add('orders', { transactionalId: 'listed' });
  await setList(driver.call, listed, toOrders('GONE', 2));
  await commit(listed);
  await commit(await add('orders', { transactionalId: 'plain' }));
  await driver.sim.settle(deleteRecords(driver.sim.lab, 'orders', [6]));
  await commit(await add('orders', { transactionalId: 'later', template: toOrder('ORD-{n}') }));
  const path = await driver.export();
  expect(await readText(path)).not.toMatch(/GONE|"C-1"/);
  const { steps } = await expectToRepeat(driver, path);
  expect(steps.flatMap(({ started }) => started)).toEqual(['C', 'D']);
});

test('gives each recipe its own steps and transaction version', async () => {
  const { driver, lab } = await start();
  const recipes = RECIPES.filter(({ isTransactional }) => isTransactional).slice(0, 3);
  for (const [index, recipe] of recipes.entries()) {
    await lab.press('lab.setTransactionVersion', { transactionVersion: index === 1 ? 1 : 2 });
    const user = await RecipeUser.start(lab, recipe);
    await user.pressNext();
    await lab.think(1000);
    await user.leave();
  }
  const run = requireNonNull(driver.sim.lab.recipes[1], 'a recipe');
  const experiment = await expectToRepeat(driver, await driver.export({ run, topics: run.topics }));
  expect(experiment).toMatchObject({ transactionVersion: 1, omissions: [] });
  expect(experiment.steps[0]?.call).toBe('sandbox.load');
  expect(experiment.steps.map(({ call }) => call)).not.toContain('lab.setTransactionVersion');
  expect(new Set(experiment.steps.flatMap(({ topics }) => topics.map(({ name }) => name)))).toEqual(
    new Set(run.topics),
  );
});

test.each(['quit', 'kill'])(
  'keeps a visit that replaced its topic and its list runnable after a %s',
  async (ending) => {
    const { driver, lab, add, commit } = await start(true);
    const { sim } = driver;
    for (const prefix of ['FIRST', 'SECOND']) {
      const process = await add('orders');
      await setList(driver.call, process, toOrders(prefix, 3));
      await commit(process);
      if (prefix === 'FIRST') await lab.press('topics.delete', { topic: 'orders' });
    }
    const { length } = sim.lab.recorder.read().steps;
    let next = driver;
    if (ending === 'quit') await driver.relaunch();
    else {
      await sim.settleExport(
        requireNonNull(sim.lab.savedRuns, 'saved runs').saveInBackground(new AbortController().signal),
      );
      const directory = createTestDirectory({ prefersMemory: true });
      copyRecursively(sim.lab.directory, directory, (name) => !name.includes('.lock'));
      next = new ReplayLab(await SimLab.start(1, { directory }));
    }
    const { runs } = await next.calls['snapshots.listSavedRuns'](null);
    const path = runs[0]?.path ?? '';
    const { steps, omissions } = await expectToRepeat(next, path);
    expect([steps.length, omissions]).toEqual([length, []]);
    const narrowed = await next.export({ ...(await next.open(path)), includesDeleted: false });
    expect(await readText(narrowed)).not.toContain('FIRST');
    expect((await expectToRepeat(next, narrowed)).omissions).toEqual(['unexported']);
  },
);

test('gives the exercise of a rehearsal the last list, although nothing was sent from it', async () => {
  const { driver, add, commit } = await start();
  const process = await add('orders');
  await setList(driver.call, process, toOrders('PRIVATE', 3).with(0, toOrder('ORD-0')));
  await commit(process);
  await setList(driver.call, process, toOrders('ORD', 3), { position: 1 });
  const expectLastList = async (source = {}) => {
    const { sim, play } = await startRerun(driver.sim, source);
    await play();
    const text = await readText(await new ReplayLab(sim).export({ unsentRecords: 'final' }));
    expect([text.includes('ORD-2'), text.includes('PRIVATE')]).toEqual([true, false]);
  };
  await expectLastList();
  await driver.relaunch();
  await expectLastList(
    await driver.open((await driver.call('snapshots.listSavedRuns', null)).runs[0]?.path ?? ''),
  );
});

test('has no records of a list that only an earlier visit sent, and counts what it has', async () => {
  const { driver, lab, add, commit } = await start();
  const process = await add('orders', { recordsPerTransaction: 2 });
  await setList(driver.call, process, toOrders('ORD', 9));
  await commit(process);
  await lab.press('producers.send', { process });
  await driver.relaunch();
  const expectList = async (keys: readonly string[]) => {
    const path = await driver.export();
    const lists = [...(await readEntries(path))].filter(([name]) => name.startsWith('records/'));
    expect([...new Set(lists.join().match(/ORD-\d/g))]).toEqual(keys);
    expect(await driver.call('snapshots.plan', EVERYTHING)).toMatchObject({
      sentRecordCount: keys.length,
      unsentRecordCount: 9 - keys.length,
    });
    return path;
  };
  await expectList([]);
  const next = new StepLab(driver.sim);
  await next.press('producers.restart', { process });
  await next.think(1000);
  for (const name of ['producers.send', 'producers.commit'] as const) await next.press(name, { process });
  await expectToRepeat(driver, await expectList(['ORD-2', 'ORD-3']));
});

test('has no pattern that was typed while an auto-send was paused', async () => {
  const { driver, lab, add } = await start();
  const process = await add('orders', { template: toOrder('ORD-{n}') });
  await lab.press('producers.send', { process });
  await lab.press('faults.add', { match: { api: 'EndTxn' }, action: { kind: 'loseRequest' } });
  await lab.press('producers.startAuto', { process });
  await lab.think(1500);
  await lab.press('producers.pause', { process });
  await lab.press('producers.setRecords', { process, records: { template: toOrder('PRIVATE') } });
  await lab.press('transactions.skipToTimeout', { transactionalId: 'orders-svc' });
  await lab.think(1000);
  expect(await readText(await driver.export())).not.toContain('PRIVATE');
});

test('exports a question or a changed run that sends an unsent pattern only on request', async () => {
  const { driver, lab, add, commit } = await start();
  const process = await add('orders', { template: toOrder('PRIVATE') });
  await lab.press('producers.setRecords', { process, records: { template: toOrder('ORD-{n}') } });
  await commit(process);
  const omitted = { call: 'producers.setRecords', process, ordinal: 0 };
  const story = {
    title: '',
    description: '',
    notes: [],
    questions: [{ topic: 'orders', settings: [], omitted }],
  };
  const path = await driver.export({ story });
  expect(await readText(path)).not.toContain('PRIVATE');
  expect((await driver.calls['snapshots.open']({ path, upload: null })).checks).toContainEqual(
    expect.objectContaining({ check: 'questionsOmitted', params: { count: 1 } }),
  );
  const { sim, play } = await startRerun(driver.sim, { omitted });
  await play();
  const changed = new ReplayLab(sim);
  await expect(changed.export()).rejects.toThrow('--include-unsent-records');
  const whole = await changed.export({ unsentRecords: 'final' });
  expect(await readText(whole)).toContain('PRIVATE');

  // Version 0.11.0 did not store the topics.
  const entries = await readEntries(whole);
  const { unsentTopics, ...stored } = JSON.parse(String(entries.get(ENTRY)));
  writeEntries(whole, entries.set(ENTRY, Buffer.from(JSON.stringify(stored))));
  await expect(changed.export(await changed.open(whole))).rejects.toThrow('--include-unsent-records');

  // The saved run has the same logs if its steps are too large to be stored.
  const headers = Array(70).fill({ key: 'trace', value: 'x'.repeat(65_000) });
  for (const name of ['first', 'second']) {
    const records = { template: { ...toOrder(name), headers } };
    await changed.call('producers.setRecords', { process, records });
    await changed.call('producers.send', { process }).catch(() => undefined);
  }
  const saved = await changed.open(await changed.export({ unsentRecords: 'all' }));
  expect(await changed.call('experiments.read', saved)).toMatchObject({ missing: 'tooLarge' });
  await expect(changed.export(saved)).rejects.toThrow('--include-unsent-records');
});

test('lists which saved runs have steps to run again', async () => {
  const { driver, add, commit } = await start();
  await commit(await add('orders'));
  await driver.relaunch();
  const { platform, cluster } = driver.sim.lab;
  const external = new KafkaProducer({ platform, config: { 'bootstrap.servers': cluster.bootstrap } });
  await driver.sim.settle(external.send({ topic: 'orders', value: 'paid' }).then(() => external.close()));
  await driver.relaunch();
  const { runs } = await driver.call('snapshots.listSavedRuns', null);
  expect(runs.map(({ hasExperiment }) => hasExperiment)).toEqual([false, true]);
});

test('has room for the largest number of ordinary steps, and writes none that a reader would reject', async () => {
  const { driver, add } = await start();
  const process = await add('orders', { transactionalId: null });
  const press = (name: 'producers.send' | 'producers.flush') => driver.call(name, { process });
  for (let n = 0; n < EXPERIMENT_LIMITS.steps / 3; n++) {
    await driver.call('producers.setRecords', { process, records: { template: toOrder(`ORD-${n}`) } });
    await press('producers.send');
    await press('producers.flush');
  }
  const view = await read(driver, await driver.export());
  assert('experiment' in view);
  expect(view.experiment.omissions).toEqual(['laterSteps']);
  // The recording ends with an edit whose send it lacks.
  expect(view.experiment.steps).toHaveLength(driver.sim.lab.recorder.read().steps.length - 1);

  const large = await start();
  for (const topic of ['a', 'b']) await large.add(topic);
  const headers = Array.from({ length: 70 }, () => ({ key: 'trace', value: 'x'.repeat(65_000) }));
  for (const process of ['A', 'B']) {
    const template = { ...toOrder(process), headers };
    await large.lab.press('producers.setRecords', { process, records: { template } });
    await large.lab.press('producers.send', { process }).catch(() => undefined);
  }
  const entries = await readEntries(await large.driver.export());
  expect(JSON.parse(String(entries.get('pack.json'))).missingExperiment).toBe('tooLarge');
  expect(entries.has(ENTRY)).toBe(false);
});

describe('an edited file', () => {
  const replace = (from: string | RegExp, to: string) => (entries: Entries) =>
    entries.set(ENTRY, Buffer.from(String(entries.get(ENTRY)).replace(from, to)));
  const append = (count: number, call: string, input: object) => (entries: Entries) => {
    const { steps, ...rest } = JSON.parse(String(entries.get(ENTRY)));
    const added = Array(count).fill({ ...steps[0], started: [], call, input });
    entries.set(ENTRY, Buffer.from(JSON.stringify({ ...rest, steps: [...steps, ...added] })));
  };
  const editList = (edit: (text: string) => string | undefined) => (entries: Entries) => {
    const name = [...entries.keys()].find((each) => each.startsWith('records/')) ?? '';
    const text = edit(String(entries.get(name)));
    if (text === undefined) entries.delete(name);
    else entries.set(name, Buffer.from(text));
  };
  const withPattern = (template: object, call: string, count: number) => (entries: Entries) => {
    const records = { template: { key: null, value: null, headers: [], ...template } };
    append(1, 'producers.setRecords', { process: 'A', records, count: 10_000 })(entries);
    append(count, call, { process: 'A' })(entries);
  };
  const headers = Array(100).fill({ key: 'trace', value: 'x'.repeat(9_000) });
  const withSteps = (text: string) => replace('"steps":[', `"steps":[${text}`);
  const EDITS = {
    invalid: {
      'an unknown action': replace('producers.send', 'verify.start'),
      'a property of every object as an action': replace('producers.send', '__proto__'),
      'steps that are only inherited': replace(/^.*$/s, '{"__proto__":$&}'),
      'a path as a topic': replace(/"orders"/g, '"../../orders"'),
      'a path as a list': replace(/"id":"\w+"/, '"id":"../pack.json"'),
      'a later revision': replace('"revision":1', '"revision":2'),
      'a truncated entry': replace(/.{9}$/s, ''),
      'a missing list': editList(() => undefined),
      'a short list': editList((text) => text.replace(/.*\n/, '')),
      'a list with a gap': editList((text) => text.replace(/.*\n/, 'null\n')),
      'a corrupt list': editList((text) => text.slice(1)),
      'a list with an undeclared topic': editList((text) => text.replace('{', '{"topic":"other",')),
    },
    tooLarge: {
      'a million steps': withSteps('{"call":"broker.stop"},'.repeat(1_000_000)),
      'a million empty steps': withSteps('0,'.repeat(1_000_000)),
      'a thousand steps': withSteps('0,'.repeat(1000)),
      'deep nesting': withSteps(`${'['.repeat(50_000)}${']'.repeat(50_000)},`),
      partitions: append(3, 'topics.create', { topic: 'wide', partitions: 1000 }),
      clients: append(1, 'sandbox.load', { topics: [], producers: Array(101).fill(DEFAULT_SETTINGS) }),
      records(entries: Entries) {
        append(1, 'producers.setRecords', { process: 'A', count: 10_000 })(entries);
        append(21, 'producers.send', { process: 'A' })(entries);
      },
      'large values': withPattern({ value: '주'.repeat(20_000) }, 'producers.send', 2),
      'large headers': withPattern({ headers }, 'producers.send', 1),
      'an auto-send of large headers': withPattern({ headers }, 'producers.startAuto', 1),
    },
  };

  test('has no experiment, but its logs open and can be exported', async () => {
    const { driver, add, commit } = await start();
    const process = await add('orders');
    await setList(driver.call, process, toOrders('ORD', 3));
    await commit(process);
    const original = await readEntries(await driver.export({ unsentRecords: 'final' }));
    const path = join(driver.folder, 'edited.fence');
    for (const [missing, edits] of Object.entries(EDITS))
      for (const [name, edit] of Object.entries(edits)) {
        const entries = new Map(original);
        edit(entries);
        writeEntries(path, entries);
        const opened = await driver.open(path);
        expect(await driver.calls['experiments.read'](opened), name).toEqual({ missing });
        const { value } = await driver.calls['logs.partitions'](opened);
        expect(value.map(({ topic }) => topic)).toContain('orders');
        if (!name.includes('list'))
          expect(await read(driver, await driver.export(opened)), name).toEqual({ missing });
        await driver.calls['opened.close']({ id: opened.source });
      }
  });
});
