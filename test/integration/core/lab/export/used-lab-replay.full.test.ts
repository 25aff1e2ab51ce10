import { expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
import { findStepIndex, toVisitDraftKey } from '#core/lab-api/views/story-views.ts';
import { listLanes } from '../../../../../renderer/features/story/step-notes.ts';
import { toHeadline } from '../../../../support/headline.ts';
import { USED_TOPIC } from '../../../../support/lab/lab-user.ts';
import { EVERYTHING, ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { startUsedLab } from '../../../../support/lab/used-lab.ts';
import { readReplayPage } from '../../../../support/snapshot/replay-page.ts';
import { fixturePath } from '../../../../support/system/files.ts';

type Replay = Awaited<ReturnType<ReplayLab['read']>>;

const listAbort = (owner: string, by: string) => [
  toHeadline('decided', { client: owner, by, marker: 'ABORT', cause: 'fence' }),
  toHeadline('aborted', { client: owner, by, cause: 'fence', unblocks: 'nothing' }),
];
const listKill = (producer: string) => [
  toHeadline('process', { client: producer, change: 'killed', isOpen: 'true' }),
  toHeadline('process', { client: producer, change: 'restarted', isOpen: 'false' }),
  ...listAbort(producer, producer),
  toHeadline('restarted', { client: producer, abortEpoch: 1 }),
];
const listFencing = (zombie: string, by: string) => [
  toHeadline('process', { client: zombie, change: 'paused', isOpen: 'true' }),
  toHeadline('process', { client: by, change: 'starting', isOpen: 'false' }),
  ...listAbort(zombie, by),
  toHeadline('zombie', { by, client: zombie }),
  toHeadline('process', { client: zombie, change: 'resumed', isOpen: 'false' }),
  toHeadline('fenced', { client: zombie, call: 'write', by, cause: 'newInstance' }),
];
const EARLY_FAULTS = [...listKill('A'), ...listFencing('A', 'B')];

const listFaults = ({ steps }: Replay) =>
  steps.map(({ en }) => en.headline).filter((headline) => !/ready|stored|commit|continued/.test(headline));

function listProducers({ steps }: Replay, headline: string) {
  const scene = steps.find(({ en }) => en.headline.startsWith(headline))?.scene;
  const producers = scene?.diagram === 'system' ? scene.system.clients : [];
  return producers.map(({ id, status, heldEpoch }) => `${id} ${status} ${heldEpoch?.epoch}`);
}

function expectStatesOfTheirTime(replay: Replay): void {
  expect(listProducers(replay, toHeadline('process', { change: 'killed', isOpen: 'false' }))).toEqual([
    'A killed 0',
  ]);
  expect(listProducers(replay, 'Producer A was paused.')).toEqual(['A paused 2']);
}

/** Checks that the preview, a log snapshot and a page have the same steps, and returns the snapshot's replay. */
async function exportAllWays(driver: ReplayLab, input: Parameters<ReplayLab['export']>[0]): Promise<Replay> {
  const plan = await driver.calls['snapshots.plan']({ ...EVERYTHING, ...input });
  const reopened = await driver.open(await driver.export(input));
  const page = readReplayPage(await driver.export({ ...input, format: 'html' }));
  const story = await driver.calls['story.read'](reopened);
  expect(page.steps.map(({ narration }) => narration)).toEqual(
    story?.steps.map(({ narration }) => narration),
  );
  expect(plan.stepCount).toBe(page.steps.length);
  return driver.read(reopened);
}

test('keeps every kill and fencing, and summarises the routine transactions', async () => {
  const driver = await startUsedLab();
  const replay = await exportAllWays(driver, { topics: [USED_TOPIC] });
  expect(listFaults(replay)).toEqual(EARLY_FAULTS);
  expectStatesOfTheirTime(replay);
  expect(replay.steps.length).toBeLessThan(25);
  const ofB = replay.steps.map(({ en }) => en.headline).join('\n');
  const single = ofB.match(/Producer B committed/g)?.length ?? 0;
  expect(ofB).toContain(`${300 - single} more transactions were committed to payments.`);
});

// Filling the history takes most of a minute, and several times as long on a busy machine.
test('keeps the faults that precede the retained events, also when the snapshot is exported again', {
  timeout: 600_000,
}, async () => {
  const driver = await startUsedLab({ transactions: 50 });
  await driver.user.killAndRestart('B');
  await driver.user.commitRoutinely('B', 50);
  const fromMs = driver.sim.lab.clock.nowMs() + 1;
  await driver.sim.settle(sleep(driver.sim.lab.clock, 2));
  const successor = await driver.user.fence('B');
  const { seq } = driver.sim.lab.bus;
  while (driver.sim.lab.history.first <= seq) await driver.user.commitRoutinely(successor, 50);
  const expected = [...EARLY_FAULTS, ...listKill('B'), ...listFencing('B', successor)];
  const copy = await driver.open(await driver.export({ topics: [USED_TOPIC], redact: true }));
  for (const [replay, summaries] of [
    [await driver.read(), 3],
    [await exportAllWays(driver, { run: 'sandbox' }), 3],
    // Without the external application's steps, B's first write directly follows a period that is no longer recorded.
    [await driver.read(await driver.open(await driver.export(copy))), 4],
  ] as const) {
    expect(listFaults(replay)).toEqual(expected);
    expect(replay.steps.map(({ en }) => en.headline).join()).not.toMatch(/ {2}|unknown/);
    expectStatesOfTheirTime(replay);
    const rejection = replay.steps.find(({ en }) => en.headline === EARLY_FAULTS.at(-1));
    expect(listLanes(rejection?.scene)[1]).toMatchObject({
      batches: [{ verdict: 'aborted', processId: 'A' }, { marker: { type: 'ABORT' } }],
      rejectedWrites: [{ processId: 'A', fencing: { by: 'B' } }],
    });
    expect(replay.steps.filter(({ en }) => en.headline === 'The writes to payments continued.')).toHaveLength(
      summaries,
    );
  }
  const readRange = async (range: object) =>
    listFaults(await driver.read(await driver.open(await driver.export(range)))).filter(
      (headline) => !headline.startsWith('Demo: '),
    );
  expect(await readRange({ fromMs })).toEqual(listFencing('B', successor));
  expect(await readRange({ toMs: fromMs })).toEqual([...EARLY_FAULTS, ...listKill('B')]);
});

test('does not draw an offset gap of a later compaction in a step whose history ends before it', async () => {
  const driver = await startUsedLab({ transactions: 2 });
  const { calls, sim } = driver;
  // The excerpt around this kill lacks the appends of the routine transactions.
  await driver.user.commitRoutinely('B', 50);
  await driver.user.killAndRestart('B');
  const listOffsets = ({ steps }: Replay) =>
    [EARLY_FAULTS.at(-1), listKill('B')[0]]
      .flatMap((headline) => listLanes(steps.find(({ en }) => en.headline === headline)?.scene))
      .map(({ batches }) =>
        batches.flatMap(({ baseOffset, lastOffset }) =>
          Array.from({ length: lastOffset - baseOffset + 1 }, (_, index) => baseOffset + index),
        ),
      );
  const before = listOffsets(await driver.read());
  const { seq } = sim.lab.bus;
  const toMs = sim.lab.clock.nowMs();
  await sim.settle(sleep(sim.lab.clock, 1));
  while (sim.lab.history.first <= seq) await driver.user.commitRoutinely('B', 50);
  const configs = { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0' };
  await sim.settle(
    Promise.resolve(calls['topics.configure']({ topic: USED_TOPIC, configs, isConfirmed: true })),
  );
  for (const partition of [0, 1])
    for (const call of ['topics.rollSegment', 'topics.cleanLog'] as const)
      await sim.settle(Promise.resolve(calls[call]({ topic: USED_TOPIC, partition, isConfirmed: true })));
  expect(before.flat()).not.toEqual([]);
  expect(listOffsets(await driver.read())).toEqual(before);
  expect(listOffsets(await exportAllWays(driver, { run: 'sandbox' }))).toEqual(before);
  expect(listOffsets(await exportAllWays(driver, { toMs }))).toEqual(before);
  const copy = await driver.export(await driver.open(await driver.export({ toMs })));
  expect(listOffsets(await driver.read(await driver.open(copy)))).toEqual(before);
});

test('does not let a fault that repeats displace a kill or the position of a note', async () => {
  const driver = await startUsedLab({ transactions: 20 });
  const { bus, startedAtMs, cluster } = driver.sim.lab;
  const note = { seq: bus.seq, text: 'Here' };
  const logEndOffset = cluster.metadata.partition({ topic: USED_TOPIC, partition: 1 })?.logEndOffset;
  const key = toVisitDraftKey('lab', startedAtMs);
  await driver.calls['snapshots.saveDraft']({
    key,
    title: '',
    description: '',
    notes: [note],
    editedAtMs: 0,
    isExported: false,
  });
  await driver.user.commitRoutinely('B', 20);
  const action = { kind: 'delay', delayMs: 1 } as const;
  await driver.calls['faults.add']({ match: { api: 'EndTxn' }, action, when: { kind: 'always' } });
  await driver.user.commitRoutinely('B', 1_000);
  const replay = await driver.read();
  expect(listFaults(replay).slice(0, EARLY_FAULTS.length)).toEqual(EARLY_FAULTS);
  expect(listLanes(replay.steps[findStepIndex(replay, note.seq)]?.scene)[1]).toMatchObject({ logEndOffset });
  expect(replay.steps.length).toBeLessThanOrEqual(STORY_LIMITS.steps);
  expect(driver.sim.lab.excerpts.flatMap(({ events }) => events).length).toBeLessThanOrEqual(8_000);
});

test('places a rejected write at the log end of its time', async () => {
  const driver = await startUsedLab({ transactions: 2 });
  for (const replay of [await driver.read(), await driver.read(await driver.open(await driver.export()))])
    expect(listLanes(replay.steps.at(-1)?.scene)[1]?.rejectedWrites).toMatchObject([{ logEndOffset: 2 }]);
});

test('shows a killed producer as dead in a log snapshot of version 0.3.0', async () => {
  const driver = await ReplayLab.start();
  expectStatesOfTheirTime(await driver.read(await driver.open(fixturePath('snapshots/sandbox-0.3.0.fence'))));
});
