/** Simulated runs, the stored base of a changed run, and the notes that a new run inherits. */
import { expect, test } from 'vitest';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { readRunText } from '#core/lab/notes/drafts.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { ask, formatPlayed, startRerun } from '../../../../support/lab/experiment-user.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { READER } from '../../../../support/lab/result-scripts.ts';
import { setList } from '../../../../support/lab/set-list.ts';
import { A, B, giveOrders, ORDERS, readSteps, startShop } from '../../../../support/lab/shop-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { readEntries } from '../../../../support/snapshot/edit-archive.ts';

const OTHER_ID = [{ ...B, key: 'transactional.id', value: 'other' }];

/** B sends again what the paused A has not committed, and A then tries to commit. */
async function fenceZombie(lab: StepLab): Promise<void> {
  for (const name of ['send', 'commit', 'send', 'pause', 'startSecondInstance'] as const)
    await lab.press(`producers.${name}`, A);
  for (const name of ['send', 'commit'] as const) await lab.press(`producers.${name}`, B);
  for (const name of ['resume', 'commit'] as const) await lab.press(`producers.${name}`, A);
}

test.each(['gzip', 'snappy', 'lz4', 'zstd'])('gives large %s batches no simulated time', async (codec) => {
  const config = { ...DEFAULT_SETTINGS.config, 'batch.size': '900000', 'request.timeout.ms': '100' };
  const lab = await startShop({ recordsPerTransaction: 1_000, config });
  const random = new SeededRandom(1);
  const orders = Array.from({ length: 3_000 }, (_, index) => ({
    key: `ORD-${index}`,
    value: JSON.stringify({ order: index, signature: random.nextBytes(400).toString('hex') }),
    headers: [],
  }));
  await giveOrders(lab, orders);
  await lab.press('consumers.start', {
    ...{ topic: 'shop.orders', groupId: 'billing', output: null },
    ...{ isolation: 'read_committed', commitMode: 'auto' },
  });
  for (const name of ['send', 'commit', 'send', 'abort', 'send', 'commit'] as const)
    await lab.press(`producers.${name}`, A);
  await lab.think(5_000);
  const settings = [{ ...A, key: 'compression.type', value: codec }];
  const [first, second] = [await ask(lab.sim, { settings }), await ask(lab.sim, { settings })];
  expect(first.text, formatPlayed(first)).toMatch(
    /the result is the same. billing receives each of 2,000 records once.$/,
  );
  expect(second.played).toEqual(first.played);
});

test('fires the timeout of a long pause, and shortens an idle night', async () => {
  const lab = await startShop({ transactionTimeoutMs: 120_000 });
  await lab.press('producers.send', A);
  await lab.think(150_000);
  await lab.press('producers.commit', A);
  lab.sim.passTime(12 * 3_600_000);
  for (const name of ['kill', 'restart', 'send', 'commit'] as const) await lab.press(`producers.${name}`, A);
  expect((await ask(lab.sim)).verdict).toBe('same');
  const answer = await ask(lab.sim, { settings: [{ ...A, key: 'transaction.timeout.ms', value: '600000' }] });
  expect([answer.verdict, answer.text]).toEqual([
    'differs',
    expect.stringMatching(/A is not fenced|not aborted/),
  ]);
});

test('changes a client of an earlier visit', async () => {
  const { sim } = await startShop();
  for (const name of ['send', 'commit'] as const) await new StepLab(sim).press(`producers.${name}`, A);
  await sim.relaunch();
  const lab = new StepLab(sim);
  await lab.press('producers.restart', A);
  await lab.think(3_000);
  await fenceZombie(lab);
  const { verdict, text } = await ask(sim, { settings: OTHER_ID });
  expect([verdict, text]).toEqual(['differs', expect.stringContaining('ORD-1003 is stored twice')]);
  const harmless = await ask(sim, { settings: [{ ...A, key: 'linger.ms', value: '6' }] });
  expect(harmless.verdict).toBe('same');
});

test('stores the corrected base with a changed run, and replaces its changes', async () => {
  const lab = await startShop();
  await lab.press('topics.create', { topic: 'mistake', partitions: 1 });
  await fenceZombie(lab);
  const first = await startRerun(lab.sim, { unticked: [3], settings: OTHER_ID });
  const { end } = await first.play();
  const driver = new ReplayLab(first.sim);
  const opened = await driver.open(await driver.export());
  const view = await driver.call('experiments.read', opened);
  const { experiment, changes } = ('experiment' in view && view.experiment.base) || expect.unreachable();
  expect([experiment.steps.length, changes.settings]).toEqual([readSteps(lab).length - 1, OTHER_ID]);

  const again = await (await startRerun(first.sim, { ...opened, ...changes })).play();
  expect([again.verdict, again.end?.headline]).toEqual(['differs', end?.headline]);
  const replaced = await ask(first.sim, { ...opened, transactionVersion: 1 });
  expect(replaced.text).toMatch(/^With TV1, /);
  expect(replaced.text).not.toContain('twice');
});

test('keeps each note with its step, in a run that lacks an earlier one', async () => {
  const lab = await startShop();
  await lab.press('topics.create', { topic: 'mistake', partitions: 1 });
  await fenceZombie(lab);
  const readNoted = async (driver: ReplayLab, notes: readonly object[]) => {
    const { steps } = await driver.read({ subject: 'sandbox' });
    return notes.map(
      (note) => steps.find(({ seq }) => 'seq' in note && seq >= Number(note.seq))?.en.headline,
    );
  };
  const original = new ReplayLab(lab.sim);
  const { steps } = await original.read({ subject: 'sandbox' });
  const notes = steps
    .filter(({ en }) => /fenc|commit/i.test(en.headline))
    .map(({ seq, en }) => ({ seq, text: `Say: ${en.headline}` }));
  expect(notes.length).toBeGreaterThan(2);
  const { sim, play } = await startRerun(lab.sim, { unticked: [3], notes });
  await play();
  const kept = readRunText(sim.lab, 'sandbox', sim.lab.demo).notes;
  expect(kept.map(({ text }) => text)).toEqual(notes.map(({ text }) => text));
  expect(await readNoted(new ReplayLab(sim), kept)).toEqual(await readNoted(original, notes));
});

test('does not call a record lost that queues behind a held request', async () => {
  const lab = await startShop({ transactionalId: null, config: { ...DEFAULT_SETTINGS.config, acks: '0' } });
  await lab.press('producers.send', A);
  await lab.press('faults.startStepping', A);
  for (const _ of [1, 2, 3]) await lab.press('producers.send', A);
  expect((await ask(lab.sim)).text).toMatch(
    /^A read_committed .* Also, ORD-1002, ORD-1003 and ORD-1004 are not stored/,
  );
});

test('knows the records of a producer that shared its transactional ID only without the change', async () => {
  const lab = await startShop();
  await lab.press('producers.send', A);
  await lab.press('producers.start', {
    ...DEFAULT_SETTINGS,
    topic: 'shop.orders',
    transactionalId: 'order-svc',
  });
  await lab.sim.settle(setList(new ReplayLab(lab.sim).call, 'B', ORDERS));
  for (const name of ['send', 'commit'] as const) await lab.press(`producers.${name}`, B);
  await lab.press('producers.commit', A);
  const { verdict, text } = await (await startRerun(lab.sim, { settings: OTHER_ID })).play();
  expect([verdict, text]).toEqual(['differs', expect.stringContaining('ORD-1001 is stored twice')]);
});

test.each([
  ['an unticked send', { unticked: [3] }, 0],
  ['a change', { settings: [{ ...B, key: 'transactional.id', value: null }] }, 1],
])('does not give another topic the note of a commit that %s makes impossible', async (_, options, count) => {
  const lab = await startShop();
  await lab.press('producers.start', { ...DEFAULT_SETTINGS, topic: 'salaries', transactionalId: 'hr' });
  for (const client of [B, A]) await lab.press('producers.send', client);
  await lab.press('producers.commit', B);
  const { sim, play } = await startRerun(lab.sim, {
    ...options,
    notes: [{ seq: lab.sim.lab.history.last, text: 'SALARY' }],
  });
  await play();
  const story = { ...readRunText(sim.lab, 'sandbox', sim.lab.demo), subject: 'sandbox' } as const;
  expect(story.notes).toHaveLength(count);
  const entries = await readEntries(await new ReplayLab(sim).export({ story, topics: ['shop.orders'] }));
  expect([...entries.values()].join()).not.toContain('SALARY');
});

test.each([
  [['billing'], 'audit', /the result is the same/],
  [['billing', 'billing'], 'audit', /for B, audit receives ORD-1001/],
  [['billing', 'shipping'], 'shipping', /for B, billing no longer receives ORD-1001/],
])('names the right group if B of %j moves to %s', async (groupIds, value, headline) => {
  const lab = await startShop();
  for (const groupId of groupIds) await lab.press('consumers.start', { ...READER, groupId });
  await lab.think(10_000);
  for (const name of ['send', 'commit'] as const) await lab.press(`producers.${name}`, A);
  expect((await ask(lab.sim, { settings: [{ ...B, key: 'group.id', value }] })).text).toMatch(headline);
});

test('does not accuse a group whose only member was killed', async () => {
  const lab = await startShop();
  await lab.press('consumers.start', READER);
  await lab.think(5_000);
  await lab.press('producers.kill', B);
  for (const name of ['send', 'commit'] as const) await lab.press(`producers.${name}`, A);
  expect(await ask(lab.sim)).toMatchObject({
    slide: { panels: [{ verdict: { tone: 'plain', text: { en: 'billing has not received ORD-1001' } } }] },
  });
});

test('does not call it a fix if a lost record is now not stored', async () => {
  const config = { ...DEFAULT_SETTINGS.config, acks: '0', retries: '0' };
  const lab = await startShop({ transactionalId: null, config });
  await lab.press('faults.add', { match: { api: 'Produce' }, action: { kind: 'loseRequest' } });
  await lab.press('producers.send', A);
  const { text } = await ask(lab.sim, { settings: [{ ...A, key: 'acks', value: 'all' }] });
  expect(text).toMatch(/^With acks=all for A, ORD-1001 is not stored. Also, ORD-1001 is not lost./);
});

test('counts the findings that a slide has no room for', async () => {
  const lab = await startShop();
  for (const groupId of ['billing', 'shipping', 'audit', 'loyalty', 'search'])
    await lab.press('consumers.start', { ...READER, groupId, isolation: 'read_uncommitted' });
  await lab.think(5_000);
  for (const name of ['send', 'abort'] as const) await lab.press(`producers.${name}`, A);
  const { text } = await ask(lab.sim);
  expect(text.match(/receives the aborted ORD-1001/g)).toHaveLength(3);
  expect(text).toContain('2 more findings are not shown.');
});
