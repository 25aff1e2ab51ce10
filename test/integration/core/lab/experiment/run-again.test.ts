/** The recording of an experiment, and its playback. */

import { parse } from 'valibot';
import { expect, test, vi } from 'vitest';
import { UNRECORDED_COMMANDS } from '#core/lab/calls/record-calls.ts';
import { labContract } from '#core/lab-api/contract.ts';
import { EXPERIMENT, EXPERIMENT_LIMITS } from '#core/lab-api/experiment/experiment.ts';
import { STEP_INPUTS } from '#core/lab-api/experiment/step-inputs.ts';
import { sandboxContract } from '#core/lab-api/sandbox-contract.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { GUARANTEES } from '../../../../../renderer/features/sandbox/producer/producer-form.ts';
import { ask, formatPlayed, readLogs, startRerun } from '../../../../support/lab/experiment-user.ts';
import {
  A,
  B,
  findFirst,
  giveOrders,
  NOTE,
  ORDERS,
  readSteps,
  startShop,
} from '../../../../support/lab/shop-lab.ts';
import type { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';

async function playZombie(lab: StepLab): Promise<void> {
  for (const name of ['send', 'commit', 'send', 'pause'] as const) await lab.press(`producers.${name}`, A);
  await lab.press('producers.startSecondInstance', A);
  for (const name of ['send', 'commit'] as const) await lab.press(`producers.${name}`, B);
  for (const name of ['resume', 'send'] as const) await lab.press(`producers.${name}`, A);
}

test('records every command on the cluster, unless it is listed as left out', () => {
  const isOnCluster = (name: string) => name in sandboxContract || /^(lab|doctor|transactions)\./.test(name);
  const commands = Object.entries(labContract).flatMap(([name, { kind }]) =>
    kind === 'command' && isOnCluster(name) ? name : [],
  );
  expect(commands.length).toBeGreaterThan(40);
  expect(commands.filter((name) => name in STEP_INPUTS === name in UNRECORDED_COMMANDS)).toEqual([]);
});

test('records a zombie by letters, without the commands that the lab refused or that did nothing', async () => {
  const lab = await startShop();
  await expect(lab.calls['producers.commit'](A)).rejects.toThrow();
  await lab.press('faults.release', { frame: 999, outcome: 'released' });
  await lab.press('producers.setRecords', { ...A, count: 2 });
  await playZombie(lab);
  const { steps } = parse(EXPERIMENT, JSON.parse(JSON.stringify(lab.sim.lab.recorder.read())));
  const lines = steps.map(({ call, outcome: { records, errors, fenced } }) =>
    [
      call,
      ...records.flatMap((row) => (row.count > 0 ? `${row.labels} ${row.status}` : [])),
      ...errors.map(({ name }) => name),
      ...fenced,
    ].join(' '),
  );
  expect(lines).toEqual(
    [
      'producers.start',
      'producers.setRecords',
      'producers.send ORD-1001,ORD-1002 open',
      'producers.commit ORD-1001,ORD-1002 committed',
      'producers.send ORD-1003,ORD-1004 open',
      'producers.pause',
      'producers.startSecondInstance ORD-1003,ORD-1004 aborted A',
      'producers.send ORD-1003,ORD-1004 open',
      'producers.commit ORD-1003,ORD-1004 committed',
      'producers.resume',
      'producers.send INVALID_PRODUCER_EPOCH',
    ].map((line) => expect.stringMatching(line.replace(/ORD-(\d+),ORD-(\d+)/, 'ORD-($1|$2),ORD-($1|$2)'))),
  );
});

test('a changed run has the same records, and repeats with its stored changes', async () => {
  const lab = await startShop();
  await playZombie(lab);
  const settings = [{ ...B, key: 'transactional.id', value: 'other' }];
  const answer = await ask(lab.sim, { settings });
  expect(answer.verdict).toBe('differs');
  expect(findFirst(answer)).toMatchObject({
    number: 7,
    step: { outcome: { fenced: ['A'] } },
    outcome: { fenced: [] },
  });
  const changed = await startRerun(lab.sim, { settings });
  const view = await changed.play();
  expect(view.verdict, formatPlayed(view)).toBe('differs');
  expect(answer.text).toContain(view.end?.headline.en);
  const logs = await changed.sim.settle(readLogs(changed.sim.lab));
  expect(logs.filter((line) => line.includes('ORD-1002'))).toHaveLength(2);
  const again = await startRerun(changed.sim, changed.sim.lab.rerun?.readBase()?.changes);
  expect((await again.play()).verdict).toBe('differs');
  expect(await again.sim.settle(readLogs(again.sim.lab))).toEqual(logs);
});

test.each([
  ['Z', 'linger.ms', '5', /no client Z.*A/],
  ['A', 'bootstrap.servers', 'elsewhere:9092', /not a setting/],
  ['A', 'acks', '1', /would not start/],
  ['A', 'transaction.timeout.ms', 'long', /not valid/],
])('refuses to give %s the setting %s=%s', async (process, key, value, message) => {
  const lab = await startShop();
  await expect(startRerun(lab.sim, { settings: [{ process, key, value }] })).rejects.toThrow(message);
});

test('repeats a timeout that fired while the user was thinking, without waiting for it', async () => {
  const lab = await startShop({ transactionTimeoutMs: 60_000 });
  await lab.press('producers.send', A);
  await lab.think(75_000);
  await lab.press('producers.commit', A);
  expect(readSteps(lab)[3]).toMatchObject({ call: 'transactions.skipToTimeout', origin: 'timer' });
  const { sim, play } = await startRerun(lab.sim);
  const startMs = sim.lab.clock.nowMs();
  const view = await play();
  expect(view.verdict, formatPlayed(view)).toBe('same');
  expect(view.played[4]?.outcome.errors).toHaveLength(1);
  expect(sim.lab.clock.nowMs() - startMs).toBeLessThan(10_000);

  const slow = await (await startRerun(lab.sim)).play((number) => (number === 4 ? 75_000 : 0));
  expect(slow).toMatchObject({ newTimeout: null, verdict: 'same' });
});

test('says that a run went differently after a timeout that only the speaker caused', async () => {
  const lab = await startShop({ transactionTimeoutMs: 60_000 });
  for (const name of ['send', 'commit'] as const) await lab.press(`producers.${name}`, A);
  const view = await (await startRerun(lab.sim)).play((number) => (number === 4 ? 75_000 : 0));
  expect(view.newTimeout).toMatchObject({ number: 4, step: { call: 'transactions.skipToTimeout' } });
  expect(view.verdict, formatPlayed(view)).toBe('deviated');
});

test('counts a command of the user as the next step if it equals it, and as a change if not', async () => {
  const lab = await startShop();
  for (const name of ['send', 'commit'] as const) await lab.press(`producers.${name}`, A);
  const { sim, player, play } = await startRerun(lab.sim, { firstStop: 3 });
  const user = new StepLab(sim);
  await user.press('topics.create', { topic: 'aside', partitions: 1 });
  await user.press('producers.send', A);
  expect(player.describe()).toMatchObject({ next: { number: 4 }, addedCount: 1 });
  expect((await play()).verdict).toBe('same');
});

test('drops the steps that cannot be performed without an unticked one', async () => {
  const lab = await startShop();
  await playZombie(lab);
  const view = await (await startRerun(lab.sim, { unticked: [7] })).play();
  expect(view.verdict, formatPlayed(view)).toBe('same');
  expect(view.played.map(({ step }) => step.call).slice(5)).toEqual(
    ['pause', 'resume', 'send'].map((name) => `producers.${name}`),
  );
});

test('creates the topics and clients of an earlier visit first, and says that their data is missing', async () => {
  const { sim } = await startShop({}, 3);
  const first = new StepLab(sim);
  await first.press('topics.create', { topic: 'unused', partitions: 1 });
  await first.press('topics.create', { topic: 'late', partitions: 1 });
  for (const name of ['send', 'commit'] as const) await first.press(`producers.${name}`, A);
  await sim.relaunch();
  const lab = new StepLab(sim);
  await lab.press('producers.restart', A);
  await lab.think(3_000);
  for (const name of ['send', 'commit'] as const) await lab.press(`producers.${name}`, A);
  await lab.press('topics.grow', { topic: 'late', partitions: 2 });
  const { steps, omissions } = sim.lab.recorder.read();
  expect(steps.flatMap(({ origin, call }) => (origin ? call : []))).toEqual([
    'topics.create',
    'topics.create',
    'clients.restore',
  ]);
  expect(omissions).toEqual(['earlierData']);
  const rerun = await startRerun(sim);
  const view = await rerun.play();
  expect(view.verdict, formatPlayed(view)).toBe('same');
  expect(await rerun.sim.settle(readLogs(rerun.sim.lab))).toEqual([
    'A running ',
    expect.stringMatching(/ORD-1002 committed 0/),
  ]);
  const findReplicas = ({ lab }: SimLab) => lab.cluster.metadata.partitions('late')[0]?.replicas;
  expect(findReplicas(rerun.sim)).toEqual(findReplicas(sim));
});

test('makes one step of the pauses in typing, also in the middle of a list', async () => {
  const lab = await startShop({ recordsPerTransaction: 1 });
  for (const name of ['send', 'commit'] as const) await lab.press(`producers.${name}`, A);
  for (let length = 1; length <= EXPERIMENT_LIMITS.lists; length++) {
    const refund = { topic: 'shop.refunds', key: NOTE.slice(0, length), value: '', headers: [] };
    await giveOrders(lab, [...ORDERS.slice(0, 1), refund], 1);
  }
  await lab.press('producers.send', A);
  const view = await (await startRerun(lab.sim)).play();
  // One of them creates the topic of the refund.
  expect(view).toMatchObject({ omissions: [], stepCount: 7, verdict: 'same' });
});

test('stops recording at its limit and says so, and begins again after Start afresh', async () => {
  const lab = await startShop();
  for (let count = 0; count < EXPERIMENT_LIMITS.steps; count++) await lab.calls['producers.rewindList'](A);
  const { steps, omissions } = parse(EXPERIMENT, lab.sim.lab.recorder.read());
  expect(steps.length).toBeGreaterThan(EXPERIMENT_LIMITS.steps - 20);
  expect(omissions).toEqual(['laterSteps']);
  await lab.sim.startAfresh(await lab.sim.startAfresh());
  expect(await lab.calls['experiments.read']({})).toEqual({ missing: 'empty' });
  await lab.press('producers.start', DEFAULT_SETTINGS);
  expect(readSteps(lab)).toMatchObject([{ started: ['A'] }]);
});

test('takes an error and its exception for one, also if a step begins between them', async () => {
  const lab = await startShop();
  await lab.press('faults.add', {
    match: { api: 'Produce' },
    action: { kind: 'error', error: 'INVALID_RECORD' },
  });
  lab.sim.lab.bus.subscribe(({ type, data }) => {
    if (type === 'frame.exchanged' && data.api === 'Produce') void lab.calls['producers.rewindList'](A);
  });
  await lab.press('producers.send', A);
  const names = readSteps(lab).flatMap(({ outcome }) => outcome.errors.map(({ name }) => name));
  expect(names).toEqual(['INVALID_RECORD', 'InvalidRecordException']);
  const view = await (await startRerun(lab.sim)).play();
  expect(view.verdict, formatPlayed(view)).toBe('same');
});

test('kills the clients and skips the other steps once the logs are too large', async () => {
  const lab = await startShop();
  for (const name of ['startAuto', 'kill', 'restart'] as const) await lab.press(`producers.${name}`, A);
  const { sim, play } = await startRerun(lab.sim, { firstStop: 4 });
  const { metadata } = sim.lab.cluster;
  const listPartitions = metadata.partitions.bind(metadata);
  vi.spyOn(metadata, 'partitions').mockImplementation((topic) =>
    listPartitions(topic).map((each) => ({ ...each, sizeBytes: 2 ** 30 })),
  );
  const view = await play(() => 1_000);
  expect(view.played.slice(3).map(({ reason }) => reason?.text)).toEqual(
    Array(2).fill(expect.stringContaining('1 GiB')),
  );
  expect(sim.lab.processes.get('A').state).toBe('dead');
  expect(view.verdict).toBe('deviated');
});

test.each([4, 5])('sends keyless records to the same partitions again (seed %i)', async (seed) => {
  const lab = await startShop({ recordsPerTransaction: 60 }, 1, seed);
  const template = { key: null, value: `${NOTE}{n}${NOTE}`, headers: [] };
  await lab.press('producers.setRecords', { ...A, records: { template } });
  await playZombie(lab);
  const { sim, play } = await startRerun(lab.sim);
  expect((await play()).verdict).toBe('same');
  expect(await readLogs(sim.lab)).toEqual(await readLogs(lab.sim.lab));
});

test('ends the linger of a stepped batch at the next delivery, however fast the broker is', async () => {
  const config = { ...DEFAULT_SETTINGS.config, ...GUARANTEES.atLeastOnce };
  const lab = await StepLab.start({ transactionalId: null, config });
  for (const _ of [1, 2]) await lab.send();
  await lab.act('deliver');
  await lab.send();
  await lab.deliverAll();
  const counts = readSteps(lab).flatMap(({ outcome }) => outcome.records.map(({ count }) => count));
  expect(counts).toEqual([1, 1, 1]);
});
