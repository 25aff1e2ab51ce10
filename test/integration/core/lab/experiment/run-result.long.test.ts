/** The last slide of an experiment that was run again, live and in exports. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import { Task } from '#core/base/task.ts';
import { readRunResult } from '#core/lab/experiment/run-result.ts';
import type { RerunOptions } from '#core/lab-api/experiment/experiment-contract.ts';
import type { DeliveryView } from '#core/lab-api/views/delivery-views.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import { STORY_LIMITS } from '#core/lab-api/views/story-views.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { GUARANTEES } from '../../../../../renderer/features/sandbox/producer/producer-form.ts';
import { deleteRecords } from '../../../../support/lab/delete-records.ts';
import { startRerun } from '../../../../support/lab/experiment-user.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import {
  CHANGES,
  ORDER_PATTERN,
  RESULT_TOPIC,
  ResultScripts,
} from '../../../../support/lab/result-scripts.ts';
import { setList } from '../../../../support/lab/set-list.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { readEntries, writeEntries } from '../../../../support/snapshot/edit-archive.ts';
import { readReplayPage } from '../../../../support/snapshot/replay-page.ts';

type Script = (scripts: ResultScripts, lab: ReplayLab) => Promise<unknown>;

const toScripts = ({ call, sim }: ReplayLab) =>
  new ResultScripts({ call, waitFor: (assertion) => sim.waitFor(assertion) });
const think = ({ sim }: ReplayLab, ms = 1_000) => sim.settle(sleep(sim.lab.clock, ms));

async function record(script: Script, { partitions = 1, brokers = 1 as BrokerCount } = {}) {
  const lab = new ReplayLab(await SimLab.start(brokers));
  const replication = { replicationFactor: brokers, minIsr: 1 };
  await lab.call('topics.create', { topic: RESULT_TOPIC, partitions, ...(brokers > 1 && { replication }) });
  await script(toScripts(lab), lab);
  await think(lab);
  return lab;
}

async function runAgain(original: ReplayLab, options: Partial<RerunOptions> = {}) {
  const { sim, play } = await startRerun(original.sim, options);
  const lab = new ReplayLab(sim);
  lab.live = { subject: 'sandbox' };
  await play();
  return lab;
}

/** Returns the last step of a story, with each row as text. */
async function readSlide(lab: ReplayLab, source = lab.live) {
  const story = requireNonNull(await lab.call('story.read', source), 'a story');
  const { narration, figure, seq } = requireNonNull(story.steps.at(-1), 'a step');
  const scene = await lab.call('story.scene', { source: source.source, at: seq, figure });
  const views = scene.diagram === 'delivery' ? scene.panels.flatMap(({ view }) => view ?? []) : [];
  return {
    headline: narration.kind === 'text' ? narration.en.headline : undefined,
    views: JSON.parse(JSON.stringify(views)) as DeliveryView[],
    verdicts: views.map(({ verdict }) =>
      [verdict?.kind, verdict?.count, ...(verdict?.examples ?? []).map(({ key }) => key)].join(' '),
    ),
    logs: views.map(({ lane }) =>
      lane.batches.flatMap(({ marker, records }) => marker?.type ?? records.map(({ key }) => key)).join(' '),
    ),
  };
}

describe('the result', () => {
  it('shows the duplicates of a zombie that has another transactional.id, and stays last and unchanged', async () => {
    const lab = await runAgain(await record((user) => user.fenceZombie()), { settings: CHANGES.otherId });
    const slide = await readSlide(lab);
    expect(slide.headline).toMatch(/transactional\.id.*differs/);
    expect(slide.verdicts).toEqual(['repeated 0', 'repeated 2 ORD-3 ORD-4']);
    expect(slide.logs).toEqual([
      'ORD-1 ORD-2 COMMIT ORD-3 ORD-4 ABORT ORD-3 ORD-4 COMMIT',
      'ORD-1 ORD-2 COMMIT ORD-3 ORD-4 ORD-3 ORD-4 COMMIT COMMIT',
    ]);
    expect(slide.views.map(({ producers }) => producers.map(({ outcome }) => outcome))).toEqual([
      ['fenced', 'committed'],
      ['committed', 'committed'],
    ]);
    await lab.expectSameWhenReopened();

    for (let count = 0; count < STORY_LIMITS.steps; count++)
      await toScripts(lab).press('B', 'send', count % 2 ? 'commit' : 'abort');
    await lab.call('experiments.stop', null);
    expect(await readSlide(lab)).toEqual(slide);
    expect(await readSlide(lab, await lab.open(await lab.export()))).toEqual(slide);
    await lab.relaunch();
    const [run] = (await requireNonNull(lab.sim.lab.savedRuns, 'the saved runs').list()).runs;
    expect(await readSlide(lab, await lab.open(requireNonNull(run, 'a saved run').path))).toEqual(slide);
  });

  it('shows that read_committed waits for a zombie that is no longer fenced', async () => {
    const original = await record((user) => user.fenceZombie({}, 'send'));
    const { verdicts, views } = await readSlide(await runAgain(original, { settings: CHANGES.otherId }));
    expect(verdicts).toEqual(['received 4', 'received 2']);
    expect(views.map(({ producers }) => producers[0]?.outcome)).toEqual(['writeRejected', 'open']);
    expect(views.map(({ lane }) => lane.consumers[0]?.blockingLso)).toEqual([undefined, 3]);
  });

  it('shows a retry that is stored twice, and once with idempotence', async () => {
    const lab = await runAgain(await record((user) => user.loseAck()), { settings: CHANGES.idempotence });
    const { verdicts, logs, views } = await readSlide(lab);
    expect(verdicts).toEqual(['repeated 2 ORD-3 ORD-4', 'repeated 0']);
    expect(logs).toEqual(['ORD-1 ORD-2 ORD-3 ORD-4 ORD-3 ORD-4', 'ORD-1 ORD-2 ORD-3 ORD-4']);
    expect(views.map(({ producers }) => producers[0]?.writes?.isIdempotent)).toEqual([false, true]);
  });

  it('shows the commit of a late EndTxn, which transaction version 2 prevents', async () => {
    const lab = await runAgain(await record((user) => user.delayEndTxn()), { transactionVersion: 2 });
    const { verdicts, views } = await readSlide(lab);
    expect(verdicts).toEqual(['endedLate 2 ORD-3 ORD-4', 'endedLate 0']);
    expect(views.map(({ producers }) => producers[0]?.outcome)).toEqual(['committed', 'open']);
  });

  it('shows a record that a failover lost', async () => {
    const script: Script = async (user, lab) => {
      const config = { ...DEFAULT_SETTINGS.config, ...GUARANTEES.atLeastOnce, acks: '1' };
      await user.press(await user.start({ transactionalId: null, config }), 'send');
      await think(lab);
      const [topic] = await lab.call('topics.list', {});
      const { leader = 0, replicas = [] } = topic?.replication?.partitions[0] ?? {};
      const followers = replicas.filter((nodeId) => nodeId !== leader);
      for (const nodeId of followers) await lab.call('broker.pause', { nodeId });
      await think(lab);
      await user.press('A', 'send');
      await lab.call('broker.crash', { nodeId: leader });
      for (const nodeId of followers) await lab.call('broker.resume', { nodeId });
      await think(lab, 20_000);
    };
    const { verdicts } = await readSlide(await runAgain(await record(script, { brokers: 3 })));
    expect(verdicts).toEqual(['lost 2 ORD-3 ORD-4', 'lost 2 ORD-3 ORD-4']);
  });

  it('accuses no producer whose records are equal', async () => {
    const template = { key: 'ping', value: 'same', headers: [] };
    const original = await record(async (user, lab) => {
      const first = await user.start({ transactionalId: 'order-svc', template });
      await user.press(await user.start({ transactionalId: null, template }), 'send', 'send');
      await user.press(first, 'send', 'commit');
      const second = await user.replace(first);
      await user.press(second, 'send', 'commit');
      await setList(lab.call, second, Array(2).fill({ key: 'a', value: '1', headers: [] }));
      await user.press(second, 'send', 'commit');
    });
    const { verdicts, views } = await readSlide(await runAgain(original));
    expect(verdicts).toEqual(['received 10', 'received 10']);
    expect(views.flatMap(({ received }) => received?.filter(({ isRepeat }) => isRepeat))).toEqual([]);
    expect(views.map(({ omitted }) => omitted.producers)).toEqual([1, 1]);
  });

  it('counts 5,000 records, and the other partitions that differ', async () => {
    const original = await record((user) => user.fenceZombie({ recordsPerTransaction: 1700 }), {
      partitions: 3,
    });
    const lab = await runAgain(original, { settings: CHANGES.otherId });
    const { views } = await readSlide(lab);
    const view = requireNonNull(views[1], 'this run');
    const lanes = (await lab.call('lanes.list', { topics: [RESULT_TOPIC], recordsMax: 1 })).value;
    expect(view.result?.otherCount).toBe(2);
    expect(view.verdict).toMatchObject({ kind: 'repeated', isLowerBound: true });
    expect(view.omitted.received + (view.received?.length ?? 0)).toBe(
      (lanes[view.lane.partition]?.logEndOffset ?? 0) - 3,
    );
    expect(JSON.stringify(views).length).toBeLessThan(50_000);
  });

  it('leaves out the earlier records of a used lab', async () => {
    const original = await record((user) => user.fenceZombie(), { partitions: 3 });
    await original.relaunch();
    await original.call('producers.restart', { process: 'B' });
    await think(original);
    await toScripts(original).press('B', 'send', 'send', 'commit');
    await original.user.runExternalApp();
    const { verdicts, views, logs } = await readSlide(await runAgain(original));
    expect(verdicts).toEqual(['repeated 0', 'repeated 0']);
    expect(logs[0]).toMatch(/^(ORD-[5-8] )+COMMIT$/);
    expect(views.map(({ result, omitted }) => [result?.otherCount, omitted.received])).toEqual([
      [0, 0],
      [0, 0],
    ]);
  });

  it('is read from a log snapshot, also without its logs', async () => {
    const lab = await record((user) =>
      user.fenceZombie({ template: { ...ORDER_PATTERN, value: 'item-{n}' } }),
    );
    const read = async (ref: { source?: string }) =>
      readRunResult(
        await lab.sim.lab.getSource(ref),
        lab.sim.lab.recorder.read(),
        new Task({ clock: lab.sim.lab.clock }),
      );
    const live = await read({});
    expect(await read(await lab.open(await lab.export()))).toEqual(live);
    const { topics } = await read(await lab.open(await lab.export({ parts: ['timeline'] })));
    expect(topics).toMatchObject([{ receivedCount: 4, producers: live.topics[0]?.producers }]);
  });
});

describe('an export', () => {
  const SECRET = {
    topic: 'SECRET.topic',
    transactionalId: 'SECRET-id',
    template: { ...ORDER_PATTERN, key: 'SECRET-{n}' },
  };

  /** Returns the story of a log snapshot and a page, and whether they end with the result. */
  async function exportBoth(lab: ReplayLab, input: Parameters<ReplayLab['export']>[0]) {
    const story = String((await readEntries(await lab.export(input))).get('story.json'));
    const page = await lab.export({ ...input, format: 'html' });
    const hasResult = readReplayPage(page).steps.some(({ scene }) => scene.diagram === 'delivery');
    expect(story.includes('"results"')).toBe(hasResult);
    return { text: story + readFileSync(page, 'utf8'), hasResult };
  }

  const settings = CHANGES.otherId.map((change) => ({ ...change, process: 'C' }));
  const recordTwoTopics = () =>
    record(async (user, lab) => {
      await user.press(await user.start(), 'send');
      await think(lab);
      await user.fenceZombie(SECRET);
    });

  it('has the result only with every topic that it quotes, and not when redacted', async () => {
    const lab = await runAgain(await recordTwoTopics(), { settings });
    const reopened = await lab.open(await lab.export());
    for (const source of [{}, reopened]) {
      expect(await exportBoth(lab, { ...source, topics: [SECRET.topic] })).toMatchObject({ hasResult: true });
      expect(
        (await exportBoth(lab, { ...source, topics: [RESULT_TOPIC] })).text.match(/SECRET/)?.[0],
      ).toBeUndefined();
      expect(
        (await exportBoth(lab, { ...source, redact: true })).text.match(/SECRET-\d|parcel/)?.[0],
      ).toBeUndefined();
    }
  });

  it('lacks records that were deleted, in either run', async () => {
    const original = await recordTwoTopics();
    const lab = await runAgain(original, { settings });
    expect((await exportBoth(lab, {})).text).toMatch(/SECRET-3/);
    await lab.sim.settle(deleteRecords(lab.sim.lab, SECRET.topic, [-1, -1]));
    expect((await exportBoth(lab, {})).text.match(/SECRET-\d/)?.[0]).toBeUndefined();
    await original.sim.settle(deleteRecords(original.sim.lab, SECRET.topic, [-1, -1]));
    const again = await runAgain(original, { settings });
    expect(await exportBoth(again, {})).toMatchObject({ hasResult: false });
  });

  it('lacks the result of a topic that was deleted and created again', async () => {
    const lab = await runAgain(await record((user) => user.fenceZombie()), { settings: CHANGES.otherId });
    for (const process of ['A', 'B']) {
      await lab.call('producers.kill', { process });
      await lab.call('producers.dismiss', { process });
    }
    await lab.call('topics.delete', { topic: RESULT_TOPIC });
    await lab.call('topics.create', { topic: RESULT_TOPIC, partitions: 1 });
    await toScripts(lab).press(await toScripts(lab).start({ template: SECRET.template }), 'send');
    expect((await exportBoth(lab, { topics: [RESULT_TOPIC] })).text.match(/ORD-\d/)?.[0]).toBeUndefined();
    expect(await exportBoth(lab, {})).toMatchObject({ hasResult: true });
  });

  it('is opened without a result that exceeds its limits', async () => {
    const lab = await runAgain(await record((user) => user.loseAck()));
    const path = await lab.export();
    const entries = await readEntries(path);
    const story = JSON.parse(String(entries.get('story.json')));
    const [partition] = story.steps.at(-1).figure.results.runs[0].partitions;
    partition.batches = Array(1000).fill(partition.batches[0]);
    writeEntries(path, entries.set('story.json', Buffer.from(JSON.stringify(story))));
    const opened = await lab.call('story.read', await lab.open(path));
    expect(opened).toMatchObject({ isPartial: true, steps: { length: story.steps.length - 1 } });
  });
});
