/** An experiment from a lab that has other topics and earlier records, played from an export of its own topics. */
import { expect, test } from 'vitest';
import type { InputOf } from '#core/lab-api/contract.ts';
import type { RerunOptions } from '#core/lab-api/experiment/experiment-contract.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { GUARANTEES } from '../../../../../renderer/features/sandbox/producer/producer-form.ts';
import { ask, formatPlayed, readLogs, startRerun } from '../../../../support/lab/experiment-user.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { readEntries } from '../../../../support/snapshot/edit-archive.ts';

const [A, B] = [{ process: 'A' }, { process: 'B' }];
const AT_LEAST_ONCE = { config: { ...DEFAULT_SETTINGS.config, ...GUARANTEES.atLeastOnce } };
const LOST_ACK = { match: { api: 'Produce' }, action: { kind: 'loseResponse' } } as const;
const PROCESSOR = {
  topic: 'orders',
  groupId: 'enricher',
  isolation: 'read_committed',
  commitMode: 'auto',
  output: { topic: 'enriched', transactionalId: 'enricher-1' },
} as const;

async function add(lab: StepLab, settings: Partial<InputOf<'producers.start'>> = {}): Promise<void> {
  await lab.press('producers.start', { ...DEFAULT_SETTINGS, topic: 'orders', ...settings });
  await lab.think(2_000);
}

/** Returns the lab after a visit. */
async function revisit(brokers: BrokerCount, visit: (lab: StepLab) => Promise<void>): Promise<StepLab> {
  const sim = await SimLab.start(brokers);
  await visit(new StepLab(sim));
  await sim.relaunch();
  return new StepLab(sim);
}

async function playExport({ sim }: StepLab, topics: string[], options: Partial<RerunOptions> = {}) {
  const driver = new ReplayLab(sim);
  const opened = await driver.open(await driver.export({ topics, includesDeleted: false }));
  const rerun = await startRerun(sim, { ...opened, ...options });
  const startMs = rerun.sim.lab.clock.nowMs();
  const view = await rerun.play();
  const { played } = await ask(sim, { ...opened, ...options });
  return { view, played, sim: rerun.sim, tookMs: rerun.sim.lab.clock.nowMs() - startMs };
}

test('a pattern continues with the same keys as in the original, which decide what a lost ACK repeats', async () => {
  const lab = await revisit(3, async (first) => {
    await first.press('topics.create', { topic: 'orders', partitions: 3 });
    await add(first, { transactionalId: 'order-svc' });
    for (const name of ['send', 'commit'] as const) await first.press(`producers.${name}`, A);
  });
  await add(lab, { ...AT_LEAST_ONCE, recordsPerTransaction: 7 });
  await lab.press('faults.add', LOST_ACK);
  await lab.press('producers.send', B);
  await lab.think(10_000);
  await lab.press('producers.restart', A);
  await lab.think(2_000);
  for (const name of ['send', 'commit'] as const) await lab.press(`producers.${name}`, A);
  const { view, sim } = await playExport(lab, ['orders']);
  expect(view.verdict, formatPlayed(view)).toBe('same');
  const readKeys = async (each: SimLab) =>
    (await each.settle(readLogs(each.lab))).flatMap((line) => / \w-\d /.exec(line)?.[0].trim() ?? []).sort();
  const keys = await readKeys(sim);
  expect(['x-1', ...keys].sort()).toEqual(await readKeys(lab.sim));
  const again = await startRerun(sim);
  await again.play();
  expect(await readKeys(again.sim)).toEqual(keys);
});

test('does not wait for a broker to leave the ISR of a topic that was not exported', async () => {
  const lab = new StepLab(await SimLab.start(3));
  await lab.press('topics.create', { topic: 'payroll', partitions: 1 });
  const replication = { replicationFactor: 1, minIsr: 1 };
  await lab.press('topics.create', { topic: 'orders', partitions: 1, replication });
  await add(lab, AT_LEAST_ONCE);
  const leader = lab.sim.lab.cluster.metadata.partitions('orders')[0]?.replicas[0] ?? 0;
  await lab.press('broker.stop', { nodeId: (leader % 3) + 1 });
  await lab.think(5_000);
  await lab.press('producers.send', A);
  const { view, tookMs } = await playExport(lab, ['orders']);
  expect(view.verdict, formatPlayed(view)).toBe('same');
  expect(tookMs).toBeLessThan(10_000);
});

test('passes over the roll of a segment that only had earlier records', async () => {
  const lab = await revisit(1, async (first) => {
    await add(first);
    await first.press('producers.send', A);
  });
  await lab.press('topics.rollSegment', { topic: 'orders', partition: 0, isConfirmed: true });
  await add(lab);
  const { view } = await playExport(lab, ['orders']);
  expect(view.verdict, formatPlayed(view)).toBe('same');
});

test('does not blame a change for what a processor made of earlier records', async () => {
  const lab = await revisit(1, async (first) => {
    await add(first);
    await first.press('producers.send', A);
  });
  await lab.press('consumers.start', PROCESSOR);
  await lab.think(6_000);
  for (const settings of [[], [{ ...B, key: 'transactional.id', value: 'other' }]]) {
    const { view } = await playExport(lab, ['orders', 'enriched'], { settings });
    expect(view.verdict, formatPlayed(view)).toBe(settings.length > 0 ? 'timing' : 'deviated');
    expect(view.omissions).toEqual(['earlierData']);
  }
});

test('finds the difference of a processor that had already read the earlier records', async () => {
  const lab = await revisit(1, async (first) => {
    await add(first);
    await first.press('consumers.start', PROCESSOR);
    await first.press('producers.send', A);
    await first.think(6_000);
  });
  for (const client of [A, B]) await lab.press('producers.restart', client);
  await lab.think(60_000);
  await lab.press('producers.send', A);
  await lab.think(2_000);
  const topics = ['orders', 'enriched'];
  expect((await playExport(lab, topics)).view.verdict).toBe('same');
  const settings = [{ ...B, key: 'transactional.id', value: null }];
  expect((await playExport(lab, topics, { settings })).view.verdict).toBe('differs');
});

test.each([
  ['all its steps', [1, 2, 3]],
  ['only its first step', [1]],
])('the new run exports nothing of a topic after unticking %s', async (_, unticked) => {
  const lab = new StepLab(await SimLab.start(1));
  const template = { key: 'secret-{n}', value: 'secret', headers: [] };
  await add(lab, { ...AT_LEAST_ONCE, topic: 'secret', template });
  await lab.press('faults.add', LOST_ACK);
  await lab.press('producers.send', A);
  await lab.think(10_000);
  await add(lab);
  await lab.press('producers.send', B);
  const { sim, play } = await startRerun(lab.sim, { unticked });
  await play();
  const text = [...(await readEntries(await new ReplayLab(sim).export())).values()].join('\n');
  expect(text.includes('secret')).toBe(false);
  expect(text.includes('quotedTopics')).toBe(true);
});

test('keeps the steps after a retry that came while the user worked on another topic', async () => {
  const lab = new StepLab(await SimLab.start(1));
  await add(lab, AT_LEAST_ONCE);
  await lab.press('faults.add', LOST_ACK);
  await lab.press('producers.send', A);
  await lab.press('topics.create', { topic: 'payroll', partitions: 1 });
  await lab.think(10_000);
  await lab.press('producers.send', A);
  const { view } = await playExport(lab, ['orders']);
  expect(view, formatPlayed(view)).toMatchObject({ stepCount: 4, verdict: 'same' });
  const settings = [{ ...A, key: 'enable.idempotence', value: 'true' }];
  const { played } = await playExport(lab, ['orders'], { settings });
  expect(played.map(({ status }) => status)).toEqual(['same', 'same', 'differs', 'same']);
});

test('finds the first difference although a client of another topic was at work', async () => {
  const lab = new StepLab(await SimLab.start(1));
  await add(lab, { topic: 'payroll' });
  await lab.press('faults.add', {
    match: { api: 'Produce', topic: 'payroll' },
    action: { kind: 'error', error: 'NOT_ENOUGH_REPLICAS' },
    when: { kind: 'always' },
  });
  await lab.press('producers.send', A);
  await add(lab, AT_LEAST_ONCE);
  await lab.press('faults.add', { ...LOST_ACK, match: { api: 'Produce', topic: 'orders' } });
  await lab.press('producers.send', B);
  await lab.think(4_000);
  await lab.press('producers.send', B);
  const settings = [{ ...B, key: 'enable.idempotence', value: 'true' }];
  const { played } = await playExport(lab, ['orders'], { settings });
  expect(played.map(({ status }) => status)).toEqual(['same', 'same', 'differs', 'same']);
});
