import { join } from 'pathe';
import { describe, expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import { messageOptions } from '#core/base/format-message.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { RECENT_DRAFTS_MAX } from '#core/lab/notes/drafts.ts';
import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
import { listLanes } from '../../../../../renderer/features/story/step-notes.ts';
import { toHeadline } from '../../../../support/headline.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { SequenceLab } from '../../../../support/lab/sequence-lab.ts';
import { readWindow } from '../../../../support/lab/window-queries.ts';
import { getLines, readEntries, writeEntries } from '../../../../support/snapshot/edit-archive.ts';
import { fixturePath } from '../../../../support/system/files.ts';

const TEXT = { title: 'Fencing', description: 'Why A’s write fails', notes: [] };

const listHeadlines = ({ steps }: Awaited<ReturnType<ReplayLab['read']>>) =>
  steps.map(({ en }) => en.headline);

const listLastLanes = ({ steps }: Awaited<ReturnType<ReplayLab['read']>>) =>
  listLanes(steps.at(-1)?.scene).map(partitionName);

/** Returns the views that the Inspect area and the sandbox show at a position. */
async function readViews({ calls }: ReplayLab, ref: Parameters<typeof readWindow>[1]) {
  const {
    partitions,
    pages,
    lanes,
    transactions,
    transactionRecords,
    groups,
    lags,
    processes,
    requests,
    system,
  } = await readWindow(calls, ref);
  return {
    partitions,
    pages,
    lanes,
    transactions,
    transactionRecords,
    groups,
    lags,
    processes,
    requests,
    system,
  };
}

async function startSandbox() {
  const sandbox = await SequenceLab.start();
  return { sandbox, driver: new ReplayLab(sandbox.sim) };
}

describe('a reopened log snapshot', () => {
  test('replays the demo, and answers the other queries at each step as the lab does', async () => {
    const driver = await ReplayLab.playDemo('pause', 1);
    const { steps } = await driver.expectSameWhenReopened();
    expect(steps.at(-1)).toMatchObject({
      en: { headline: 'A’s write was rejected. Nothing reached the log.' },
      scene: {
        diagram: 'fencing',
        producers: [{ fencing: { cause: 'newInstance' } }, {}],
        lanes: [{ rejectedWrites: [{ errorCode: 47 }] }],
      },
    });
    const reopened = await driver.open(await driver.export());
    for (const { seq: at } of steps)
      expect(await readViews(driver, { ...reopened, at })).toEqual(await readViews(driver, { at }));
  });

  test('does not blame the broker’s expiration for an ID that the lab removed', async () => {
    const driver = await ReplayLab.playDemo('kill', 2);
    await driver.sim.settle(Promise.resolve(driver.calls['demo.reset'](null)));
    const source = await driver.open(await driver.export({ parts: ['logs'] }));
    const { findings } = await driver.sim.settle(
      Promise.resolve(driver.calls['doctor.diagnose']({ ...source, verifiesFiles: false })),
    );
    expect(findings.map(({ observation }) => observation.text)).toEqual([
      expect.stringContaining('the lab also removes the IDs of its earlier runs'),
    ]);
  });

  test('replays a lesson in both languages', async () => {
    const { steps, subject } = await (await ReplayLab.runLesson('duplicates')).expectSameWhenReopened();
    expect(subject).toBe('lesson');
    expect(steps.filter(({ en, ko }) => en.body === '' || !/[가-힣]/.test(ko.body))).toEqual([]);
  });

  test('replays a random sandbox run, including its groups', async () => {
    const driver = await ReplayLab.exploreSandbox(1);
    const at = (await driver.expectSameWhenReopened()).steps.at(-1)?.seq;
    const { groups, lags, system } = await readViews(driver, { at });
    expect(groups).not.toEqual([]);
    expect(await readViews(driver, { ...(await driver.open(await driver.export())), at })).toMatchObject({
      groups,
      lags,
      system,
    });
  });

  test('continues from its baseline if it begins in the middle of a run, also when it is exported again', async () => {
    const driver = await ReplayLab.playDemo('pause', 2);
    const live = await driver.read();
    const zombie = live.steps.at(-2);
    const path = await driver.export({ fromMs: zombie?.scene.atMs ?? null });
    const first = await driver.open(path);
    const second = await driver.open(await driver.export(first));
    const summarize = ({ steps }: typeof live) =>
      steps.slice(-2).map(
        ({ en, scene }) =>
          scene.diagram === 'fencing' && {
            en,
            // The cause of a marker that precedes the baseline is unknown.
            lanes: scene.lanes.map((lane) => ({
              ...lane,
              batches: lane.batches.map((batch) => ({ ...batch, marker: batch.marker?.type })),
            })),
            epochs: scene.transaction?.epochHistory.map(({ epoch, cause, processId, holders }) => [
              epoch,
              cause,
              processId,
              holders,
            ]),
            producers: scene.producers.map(({ id, state, fencing, clientState }) => ({
              id,
              state,
              fencing,
              clientState,
            })),
          },
      );
    for (const ref of [first, second]) {
      const reopened = await driver.read(ref);
      expect(reopened.isPartial).toBe(true);
      expect(summarize(reopened)).toEqual(summarize(live));
      await expect(
        driver.calls['lanes.list']({ ...ref, at: 1, topics: [], recordsMax: 1 }),
      ).rejects.toMatchObject({ failure: { code: 'EVICTED' } });
    }
  });

  test('does not take the records of an earlier position from a later topic with the same name', async () => {
    const { sandbox, driver } = await startSandbox();
    const { sim } = sandbox;
    await sandbox.send(await sandbox.startProducer({}), 'first');
    const [at, toMs] = [sim.lab.bus.seq, sim.lab.clock.nowMs()];
    await sim.settle(sleep(sim.lab.clock, 10));
    await sim.settle(Promise.resolve(driver.calls['topics.delete']({ topic: 'payments' })));
    await sim.settle(sim.lab.createTopic('payments', 1));
    await sandbox.send(await sandbox.startProducer({}), 'second');
    const { pages } = await readViews(driver, { ...(await driver.open(await driver.export({ toMs }))), at });
    expect(pages).toMatchObject([[{ records: [{ key: 'first' }] }]]);
  });

  test('derives the steps of a snapshot from an earlier version', async () => {
    const driver = await ReplayLab.start();
    const replay = await driver.read(await driver.open(fixturePath('snapshots/zombie-is-fenced.fence')));
    const expected = [
      toHeadline('zombie', { by: 'B' }),
      toHeadline('fenced', { call: 'write', by: 'B', cause: 'newInstance' }),
    ];
    expect(listHeadlines(replay).filter((headline) => expected.includes(headline))).toEqual(expected);
    expect(replay.steps.at(-1)?.scene).toMatchObject({ diagram: 'system' });
  });

  test('skips and reports the invalid parts of a story', async () => {
    messageOptions.isStrict = false;
    const driver = await ReplayLab.playDemo('kill', 2);
    const entries = await readEntries(await driver.export({ story: TEXT }));
    const story = JSON.parse(String(entries.get('story.json')));
    const [step] = story.steps;
    const openWith = async (changes: object) => {
      const path = join(driver.folder, 'edited.fence');
      writeEntries(path, entries.set('story.json', Buffer.from(JSON.stringify({ ...story, ...changes }))));
      const { archiveId: source, checks } = await driver.calls['snapshots.open']({ path, upload: null });
      const { title, steps } = await driver.read({ source });
      return {
        title,
        stepCount: steps.length,
        skipped: checks.find(({ check }) => check === 'itemsSkipped')?.params['count'],
      };
    };
    const withNarration = (narration: object) => ({
      ...step,
      narration: { ...step.narration, ...narration },
    });
    const oddValues = {
      kind: 'moment',
      name: 'process',
      condition: null,
      values: { role: 'constructor', change: '__proto__' },
    };
    const steps = [
      withNarration(oddValues),
      withNarration({ situation: 'constructor' }),
      { ...step, seq: -1 },
      null,
    ];
    expect(await openWith({ steps })).toEqual({ title: TEXT.title, stepCount: 1, skipped: 3 });
    expect(await openWith({ steps: Array(STORY_LIMITS.steps + 2).fill(step) })).toMatchObject({
      stepCount: STORY_LIMITS.steps,
      skipped: 2,
    });
    expect(await openWith({ title: 'x'.repeat(STORY_LIMITS.title + 1) })).toMatchObject({
      title: '',
      skipped: 1,
    });
  });
});

describe('the captions of the demo', () => {
  const ASKS_THE_READER = /\?|\b(Kill|Press|Start over)\b|까요|세요|볼 수 있/;
  const listTexts = ({ steps }: Awaited<ReturnType<ReplayLab['read']>>) =>
    steps.flatMap(({ en, ko }) => [en, ko].flatMap(Object.values)).join('\n');

  test('report a kill action first, name who sent the orders again, and mention nothing that did not happen', async () => {
    const replay = await (await ReplayLab.playDemo('kill', 2)).read();
    expect(listHeadlines(replay)).toEqual([
      'The log before producer A started',
      'A started, committed one transaction and opened a second.',
      'A was killed. Its transaction stays open.',
      'A restarted with the same transactional.id, which fenced its old epoch.',
      'A sent the aborted orders again and committed them.',
    ]);
    expect(replay.steps.at(-1)).toMatchObject({
      en: { body: expect.stringMatching(/^The application sent them again.*Kafka never resends/) },
      ko: { body: expect.stringMatching(/애플리케이션이 직접 새 트랜잭션으로/) },
    });
    expect(listTexts(replay)).not.toMatch(ASKS_THE_READER);
    expect(listTexts(replay)).not.toMatch(/zombie|좀비|TV[12]|exactly once/);
  });

  test('are the same for a log snapshot of an earlier version', async () => {
    const driver = await ReplayLab.start();
    const replay = await driver.read(await driver.open(fixturePath('snapshots/fencing-replay.fence')));
    expect(listHeadlines(replay).slice(3, 6)).toEqual([
      'B started with the same transactional.id, which aborted the open transaction.',
      'B sent the aborted orders again and committed them.',
      'A resumed with its old epoch. It is now a zombie.',
    ]);
    expect(listTexts(replay)).not.toMatch(ASKS_THE_READER);
  });
});

describe('an export', () => {
  test('keeps excluded topics and contents out of the story and the baseline', async () => {
    const { sandbox, driver } = await startSandbox();
    const { sim, calls } = sandbox;
    await sim.settle(sim.lab.createTopic('hidden', 1));
    const [shown, hidden] = [
      await sandbox.startProducer({}),
      await sandbox.startProducer({ topic: 'hidden' }),
    ];
    const template = { key: 'MARKER', value: 'MARKER', headers: [] };
    await calls['producers.setRecords']({ process: shown.id, records: { template } });
    await calls['producers.startAuto']({ process: shown.id });
    await sim.settle(sleep(sim.lab.clock, 1_500));
    const fromMs = sim.lab.clock.nowMs();
    await sandbox.send(hidden, 'secret');
    await sandbox.send(shown, 'MARKER');
    const notes = ['payments', 'hidden'].map((topic) => ({
      text: `About ${topic}`,
      topic,
      partition: 0,
      offset: 0,
    }));
    const readText = async (input: Parameters<ReplayLab['export']>[0]) => {
      const entries = await readEntries(
        await driver.export({ fromMs, story: { ...TEXT, notes }, unsentRecords: 'final', ...input }),
      );
      return ['story.json', 'baseline.ndjson']
        .map((name) => String(requireNonNull(entries.get(name), name)))
        .join();
    };
    expect(await readText({})).toMatch(/hidden.*MARKER/s);
    expect(await readText({ topics: ['payments'] })).toContain('About payments');
    expect(await readText({ topics: ['payments'] })).not.toContain('hidden');
    expect(await readText({ parts: ['timeline'] })).not.toContain('MARKER');
    expect(await readText({ redact: true })).not.toContain('MARKER');
  });

  test('keeps the text of a snapshot that it exports again, even without the timeline', async () => {
    const { driver } = await startSandbox();
    const first = await driver.open(await driver.export({ story: TEXT }));
    const second = await driver.open(await driver.export({ ...first, parts: ['logs'] }));
    expect(await driver.read(second)).toMatchObject({ ...TEXT, steps: [] });
  });
});

describe('an export of one run', () => {
  /** Rehearses the demo before and after the sandbox's first record. */
  async function rehearse() {
    const { sandbox, driver } = await startSandbox();
    await driver.user.playDemo('kill');
    const rehearsedSeq = sandbox.sim.lab.bus.seq;
    const producer = await sandbox.startProducer({});
    await sandbox.send(producer, 'first');
    await driver.user.playDemo('kill');
    await sandbox.send(producer, 'second');
    return { driver, rehearsedSeq };
  }

  async function reopen(driver: ReplayLab, run: 'demo' | 'sandbox') {
    driver.live = { subject: run };
    const path = await driver.export({ run, originMs: 1234 });
    const archive = await driver.calls['snapshots.open']({ path, upload: null });
    const events = getLines(await readEntries(path), 'timeline.ndjson').map((line) => JSON.parse(line));
    const replay = await driver.read({ source: archive.archiveId });
    const live = await driver.read();
    expect(replay).toMatchObject({ isPartial: false, steps: live.steps.map(({ en }) => ({ en })) });
    return {
      archive,
      topics: [...new Set(archive.partitions.flatMap(({ topic, isInternal }) => (isInternal ? [] : topic)))],
      started: events.flatMap(({ type, data }) => (type === 'process.started' ? data.name : [])),
      firstSeq: events[0].seq,
      scenes: [replay, live].map(({ steps }) => steps.map(({ scene }) => scene)),
    };
  }

  test('of the sandbox has no rehearsal of the demo', async () => {
    const { driver, rehearsedSeq } = await rehearse();
    const { topics, started, firstSeq, scenes } = await reopen(driver, 'sandbox');
    expect({ topics, started }).toEqual({ topics: ['payments'], started: ['service'] });
    expect(firstSeq).toBeGreaterThan(rehearsedSeq * 0.9);
    expect(scenes[0]?.map(listLanes)).toEqual(scenes[1]?.map(listLanes));
  });

  test('of the demo has only its latest run, and keeps the origin of its times when it is exported again', async () => {
    const { driver } = await rehearse();
    const { topics, started, scenes, archive } = await reopen(driver, 'demo');
    expect({ topics, started }).toEqual({
      topics: ['demo-orders'],
      started: ['order-service', 'order-service'],
    });
    expect(scenes[0]).toEqual(scenes[1]);
    const path = await driver.export({ source: archive.archiveId });
    const copy = await driver.calls['snapshots.open']({ path, upload: null });
    expect([archive, copy].map(({ timeline }) => timeline.originMs)).toEqual([1234, 1234]);
  });
});

test('keeps recent drafts, and older ones with unexported notes until they are deleted', async () => {
  const { calls } = await ReplayLab.start();
  const save = (key: string, isExported: boolean) =>
    calls['snapshots.saveDraft']({
      ...TEXT,
      notes: [{ text: 'Note', seq: 1 }],
      key,
      editedAtMs: 0,
      isExported,
    });
  const listOlder = async () => (await calls['snapshots.listDrafts'](null)).slice(RECENT_DRAFTS_MAX);
  await save('unexported', false);
  for (let count = 0; count <= RECENT_DRAFTS_MAX; count++) await save(String(count), true);
  expect(await listOlder()).toMatchObject([{ key: 'unexported' }]);
  await calls['snapshots.deleteDraft']({ key: 'unexported' });
  expect(await listOlder()).toEqual([]);
});

describe("the sandbox's story", () => {
  test('narrates a lost ACK, a fencing and the rejected write', async () => {
    const { sandbox, driver } = await startSandbox();
    const plain = await sandbox.startProducer({ config: { 'enable.idempotence': 'false' } });
    await sandbox.addFault('Produce', { kind: 'loseResponse' });
    await sandbox.send(plain, 'twice');
    const zombie = await sandbox.startProducer({ transactionalId: 'shop' });
    await sandbox.run(zombie, 'begin');
    await sandbox.send(zombie, 'open');
    await sandbox.sim.settle(zombie.pause());
    await sandbox.startProducer({ transactionalId: 'shop' });
    await sandbox.sim.settle(zombie.resume());
    await sandbox.send(zombie, 'late').catch(() => undefined);
    const replay = await driver.read();
    expect(replay.steps.at(-3)?.en.body).toContain(
      'raised the epoch to 1 to abort the open transaction, then to 2 for C, and now rejects',
    );
    expect(replay.steps.at(-1)?.scene).toMatchObject({
      system: {
        clients: [{ heldEpoch: null }, { heldEpoch: { epoch: 0 } }, { heldEpoch: { epoch: 2 } }],
        transactions: [{ producerEpoch: 2 }],
      },
    });
    expect(listHeadlines(replay)).toEqual([
      toHeadline('ready', { topic: 'payments' }),
      toHeadline('stored', { count: 1 }),
      toHeadline('ackLost'),
      toHeadline('duplicated', { evidence: 'certain' }),
      toHeadline('readyToBegin', { client: 'B' }),
      toHeadline('stored', { count: 1, client: 'B' }),
      toHeadline('process', { client: 'B', change: 'paused', isOpen: 'true' }),
      toHeadline('process', { client: 'C', change: 'starting', isOpen: 'false' }),
      toHeadline('decided', { client: 'B', by: 'C', marker: 'ABORT', cause: 'fence' }),
      toHeadline('aborted', { client: 'B', by: 'C', cause: 'fence', unblocks: 'nothing' }),
      toHeadline('zombie', { by: 'C', client: 'B' }),
      toHeadline('process', { client: 'B', change: 'resumed', isOpen: 'false' }),
      toHeadline('fenced', { client: 'B', call: 'write', by: 'C', cause: 'newInstance' }),
    ]);
  });

  test('draws every partition of a transaction, except those of a topic that an export excludes', async () => {
    const { sandbox, driver } = await startSandbox();
    const { sim } = sandbox;
    await sim.settle(sim.lab.createTopic('wide', 8));
    const producer = new KafkaProducer({
      platform: sim.lab.platform,
      config: { 'bootstrap.servers': sim.lab.cluster.bootstrap, 'transactional.id': 'shop' },
    });
    await sim.settle(producer.initTransactions());
    producer.beginTransaction();
    for (const [topic, partition] of [
      ['wide', 2],
      ['wide', 6],
      ['payments', 0],
    ] as const)
      await sim.settle(producer.send({ topic, partition, key: null, value: 'v' }));
    expect(listLastLanes(await driver.read())).toEqual(['wide-2', 'wide-6', 'payments-0']);
    expect(listHeadlines(await driver.read()).slice(1)).toEqual([
      toHeadline('stored', { count: 2 }),
      toHeadline('stored', { count: 3 }),
    ]);
    const narrowed = await driver.open(await driver.export({ topics: ['payments'] }));
    expect(listLastLanes(await driver.read(narrowed))).toEqual(['payments-0']);
    await sim.settle(producer.commitTransaction().finally(() => producer.close()));
    expect(listLastLanes(await driver.read())).toEqual(['wide-2', 'wide-6', 'payments-0']);
  });

  test('draws the input of a processor above its output', async () => {
    const { sandbox, driver } = await startSandbox();
    const { sim } = sandbox;
    await sim.settle(sim.lab.createTopic('orders', 1));
    await sandbox.send(await sandbox.startProducer({ topic: 'orders' }), 'order');
    const output = { topic: 'payments', transactionalId: 'processor' };
    const input = {
      topic: 'orders',
      groupId: 'processors',
      isolation: 'read_committed',
      commitMode: 'auto',
    } as const;
    await sim.settle(Promise.resolve(driver.calls['consumers.start']({ ...input, output })));
    await sim.waitFor(async () =>
      expect(listLastLanes(await driver.read())).toEqual(['orders-0', 'payments-0']),
    );
  });

  test('calls no removed producer a zombie', async () => {
    const { sandbox, driver } = await startSandbox();
    const { sim } = sandbox;
    await sim.settle(sim.lab.processes.remove(await sandbox.startProducer({ transactionalId: 'shop' })));
    await sandbox.startProducer({ transactionalId: 'shop' });
    expect(listHeadlines(await driver.read()).slice(1)).toEqual([
      toHeadline('process', { change: 'killed', isOpen: 'false' }),
      'Producer B replaced A, whose epoch is fenced.',
    ]);
  });

  test('calls no killed producer a zombie, and repeats no write when its topic is deleted', async () => {
    const { sandbox, driver } = await startSandbox();
    const killed = await sandbox.startProducer({ transactionalId: 'shop' });
    await sandbox.sim.settle(sandbox.sim.lab.createTopic('other', 1));
    await sandbox.send(await sandbox.startProducer({ topic: 'other' }), 'order');
    await sandbox.sim.settle(killed.kill());
    await sandbox.startProducer({ transactionalId: 'shop' });
    await sandbox.sim.settle(Promise.resolve(driver.calls['topics.delete']({ topic: 'other' })));
    expect(listHeadlines(await driver.read()).slice(2)).toEqual([
      toHeadline('stored', { count: 1, client: 'B' }),
      toHeadline('process', { change: 'killed', isOpen: 'false' }),
      'Producer C replaced A, whose epoch is fenced.',
      'The topic other was deleted.',
    ]);
  });
});
