/** The last slide of an experiment that was run again, live and in exports. */
import { readFileSync } from 'node:fs';
import { assert, describe, expect, it } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import type { RerunOptions } from '#core/lab-api/experiment/experiment-contract.ts';
import type { ResultCell } from '#core/lab-api/experiment/result-figure.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import { STORY_LIMITS } from '#core/lab-api/views/story-limits.ts';
import { DEFAULT_SETTINGS } from '../../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { GUARANTEES } from '../../../../../renderer/features/sandbox/producer/producer-form.ts';
import { deleteRecords } from '../../../../support/lab/delete-records.ts';
import { ask, startRerun } from '../../../../support/lab/experiment-user.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import {
  CHANGES,
  ORDER_PATTERN,
  READER,
  RESULT_TOPIC,
  ResultScripts,
} from '../../../../support/lab/result-scripts.ts';
import { setList } from '../../../../support/lab/set-list.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { readEntries, writeEntries } from '../../../../support/snapshot/edit-archive.ts';
import { readReplayPage } from '../../../../support/snapshot/replay-page.ts';
import { fixturePath } from '../../../../support/system/files.ts';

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

const toText = ({ label, status, mark }: ResultCell) =>
  (status.startsWith('marker') ? status.slice('marker-'.length).toUpperCase() : label) +
  (mark ? `(${mark})` : '');

/** Returns the last step of a story, with each verdict and row as text. */
async function readSlide(lab: ReplayLab, source = lab.live) {
  const { steps } = await lab.read(source);
  const { en, scene } = requireNonNull(steps.at(-1), 'a step');
  assert(scene.diagram === 'results');
  const { panels } = scene;
  return {
    ...en,
    panels,
    verdicts: panels.map(({ verdict }) => `${verdict?.tone}: ${verdict?.text.en}`),
    rows: panels.map(({ rows }) => rows.map(({ name, cells }) => `${name}: ${cells.map(toText).join(' ')}`)),
    outcomes: panels.map(({ producers }) => producers.map(({ outcome }) => outcome)),
  };
}

const readCard = async ({ call }: ReplayLab, process: string) =>
  (await call('producers.list', {})).value.find(({ id }) => id === process);
const AT_LEAST_ONCE = {
  transactionalId: null,
  config: { ...DEFAULT_SETTINGS.config, ...GUARANTEES.atLeastOnce },
};

describe('the result', () => {
  it('shows the duplicates of a zombie that has another transactional.id, and stays last and unchanged', async () => {
    const lab = await runAgain(await record((user) => user.fenceZombie()), { settings: CHANGES.otherId });
    const slide = await readSlide(lab);
    expect([slide.headline, slide.body, slide.verdicts, slide.rows]).toMatchInlineSnapshot(`
      [
        "With transactional.id=order-svc-b for B, ORD-3 and ORD-4 are stored twice.",
        "Also, A is not fenced. Also, A no longer gets PRODUCER_FENCED.",
        [
          "holds: A read_committed consumer would receive each of 4 records once",
          "fails: ORD-3 and ORD-4 are stored twice",
        ],
        [
          [
            "shop.orders-0: ORD-1 ORD-2 COMMIT ORD-3 ORD-4 ABORT ORD-3 ORD-4 COMMIT",
            "shop.orders: ORD-1 ORD-2 ORD-3 ORD-4",
          ],
          [
            "shop.orders-0: ORD-1 ORD-2 COMMIT ORD-3 ORD-4 ORD-3(again) ORD-4(again) COMMIT COMMIT",
            "shop.orders: ORD-1 ORD-2 ORD-3 ORD-4 ORD-3(again) ORD-4(again)",
          ],
        ],
      ]
    `);
    expect(slide.outcomes).toEqual([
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
    const slide = await readSlide(await runAgain(original, { settings: CHANGES.otherId }));
    expect([slide.headline, slide.verdicts, slide.rows[1]]).toMatchInlineSnapshot(`
      [
        "With transactional.id=order-svc-b for B, ORD-3 and ORD-4 are waiting behind the last stable offset.",
        [
          "plain: A read_committed consumer would receive each of 4 records once",
          "plain: ORD-3 and ORD-4 are waiting behind the last stable offset",
        ],
        [
          "shop.orders-0: ORD-2 COMMIT ORD-3 ORD-4 ORD-3(waiting) ORD-4(waiting) COMMIT ORD-5 ORD-6",
          "shop.orders: ORD-1 ORD-2",
        ],
      ]
    `);
    expect(slide.outcomes.map(([first]) => first)).toEqual(['writeRejected', 'open']);
  });

  it('shows a retry that is stored twice, and once with idempotence', async () => {
    const lab = await runAgain(await record((user) => user.loseAck()), { settings: CHANGES.idempotence });
    const { headline, verdicts, rows, panels } = await readSlide(lab);
    expect([headline, verdicts, rows]).toMatchInlineSnapshot(`
      [
        "With enable.idempotence=true for A, ORD-3 and ORD-4 are not stored twice.",
        [
          "fails: ORD-3 and ORD-4 are stored twice",
          "holds: A read_committed consumer would receive each of 4 records once",
        ],
        [
          [
            "shop.orders-0: ORD-1 ORD-2 ORD-3 ORD-4 ORD-3(again) ORD-4(again)",
            "shop.orders: ORD-1 ORD-2 ORD-3 ORD-4 ORD-3(again) ORD-4(again)",
          ],
          [
            "shop.orders-0: ORD-1 ORD-2 ORD-3 ORD-4",
            "shop.orders: ORD-1 ORD-2 ORD-3 ORD-4",
          ],
        ],
      ]
    `);
    expect(panels.map(({ producers }) => producers[0]?.writes?.isIdempotent)).toEqual([false, true]);
  });

  it('shows the commit of a late EndTxn, which transaction version 2 prevents', async () => {
    const lab = await runAgain(await record((user) => user.delayEndTxn()), { transactionVersion: 2 });
    const { headline, verdicts, rows, outcomes } = await readSlide(lab);
    expect([headline, verdicts, rows]).toMatchInlineSnapshot(`
      [
        "With TV2, ORD-3 and ORD-4 are not committed by the late EndTxn of an earlier transaction.",
        [
          "fails: ORD-3 and ORD-4 are committed by the late EndTxn of an earlier transaction",
          "holds: A read_committed consumer would receive each of 2 records once",
        ],
        [
          [
            "shop.orders-0: ORD-1 ORD-2 COMMIT ORD-3 ORD-4 COMMIT(late)",
            "shop.orders: ORD-1 ORD-2 ORD-3 ORD-4",
          ],
          [
            "shop.orders-0: ORD-1 ORD-2 COMMIT ORD-3 ORD-4",
            "shop.orders: ORD-1 ORD-2",
          ],
        ],
      ]
    `);
    expect(outcomes).toEqual([['committed'], ['open']]);
  });

  it('shows a record that a failover lost, and that acks=all keeps', async () => {
    const script: Script = async (user, lab) => {
      const config = { ...AT_LEAST_ONCE.config, acks: '1' };
      await user.press(await user.start({ ...AT_LEAST_ONCE, config }), 'send');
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
    const settings = [{ process: 'A', key: 'acks', value: 'all' }];
    const { headline, verdicts, rows } = await readSlide(
      await runAgain(await record(script, { brokers: 3 }), { settings }),
    );
    expect([headline, verdicts, rows]).toMatchInlineSnapshot(`
      [
        "With acks=all for A, ORD-3 and ORD-4 are not lost.",
        [
          "fails: ORD-3 and ORD-4 are lost",
          "holds: A read_committed consumer would receive each of 4 records once",
        ],
        [
          [
            "shop.orders-0: ORD-1 ORD-2",
            "shop.orders: ORD-3(lost) ORD-4(lost)",
            "shop.orders: ORD-1 ORD-2",
          ],
          [
            "shop.orders-0: ORD-1 ORD-2 ORD-3 ORD-4",
            "shop.orders: ORD-1 ORD-2 ORD-3 ORD-4",
          ],
        ],
      ]
    `);
  });

  it('shows the aborted records that read_uncommitted receives, as the consumer’s card does', async () => {
    const original = await record((user) => user.abortBesideConsumer());
    const settings = [{ process: 'B', key: 'isolation.level', value: 'read_uncommitted' }];
    const lab = await runAgain(original, { settings });
    const { headline, verdicts, rows } = await readSlide(lab);
    expect([headline, verdicts, rows]).toMatchInlineSnapshot(`
      [
        "With isolation.level=read_uncommitted for B, billing receives the aborted ORD-1 and ORD-2.",
        [
          "holds: billing receives each of 2 records once",
          "fails: billing receives the aborted ORD-1 and ORD-2",
        ],
        [
          [
            "shop.orders-0: ORD-1 ORD-2 ABORT ORD-3 ORD-4 COMMIT",
            "billing: ORD-3 ORD-4",
          ],
          [
            "shop.orders-0: ORD-1 ORD-2 ABORT ORD-3 ORD-4 COMMIT",
            "billing: ORD-1 ORD-2 ORD-3 ORD-4",
          ],
        ],
      ]
    `);
    expect((await readCard(lab, 'B'))?.consumption?.receivedCount).toBe(4);
  });

  it('shows what a consumer receives again after it was killed before its commit', async () => {
    const original = await record(async (user, lab) => {
      await user.press(await user.start({ transactionalId: 'order-svc' }), 'send', 'commit');
      await lab.call('consumers.start', READER);
      await think(lab, 5_000);
      for (const name of ['kill', 'restart'] as const) await lab.call(`producers.${name}`, { process: 'B' });
      await think(lab, 60_000);
    });
    const { headline, body, verdicts, rows } = await readSlide(await runAgain(original));
    expect([headline, body, verdicts, rows]).toMatchInlineSnapshot(`
      [
        "billing receives ORD-1 and ORD-2 twice.",
        "The errors and the numbers of records are the same as in the original run.",
        [
          "fails: billing receives ORD-1 and ORD-2 twice",
        ],
        [
          [
            "shop.orders-0: ORD-1 ORD-2 COMMIT",
            "billing: ORD-1 ORD-2 ORD-1(again) ORD-2(again)",
          ],
        ],
      ]
    `);
  });

  it('shows a retry that later requests overtake, and the order with one request in flight', async () => {
    const original = await record(async (user, lab) => {
      const config = { ...AT_LEAST_ONCE.config, 'batch.size': '1' };
      await user.press(await user.start({ ...AT_LEAST_ONCE, config, recordsPerTransaction: 3 }), 'send');
      const action = { kind: 'error', error: 'NOT_ENOUGH_REPLICAS' } as const;
      await lab.call('faults.add', { match: { api: 'Produce' }, action });
      await user.press('A', 'send');
    });
    const settings = [{ process: 'A', key: 'max.in.flight.requests.per.connection', value: '1' }];
    const { headline, verdicts, rows } = await readSlide(await runAgain(original, { settings }));
    expect([headline, verdicts, rows]).toMatchInlineSnapshot(`
      [
        "With max.in.flight.requests.per.connection=1 for A, the records are in order.",
        [
          "fails: ORD-4 is out of order",
          "holds: A read_committed consumer would receive each of 6 records once",
        ],
        [
          [
            "shop.orders-0: ORD-1 ORD-2 ORD-3 ORD-5 ORD-4(late) ORD-6",
            "shop.orders: ORD-1 ORD-2 ORD-3 ORD-5 ORD-4 ORD-6",
          ],
          [
            "shop.orders-0: ORD-1 ORD-2 ORD-3 ORD-4 ORD-5 ORD-6",
            "shop.orders: ORD-1 ORD-2 ORD-3 ORD-4 ORD-5 ORD-6",
          ],
        ],
      ]
    `);
  });

  it('shows a key that added partitions send to a second one', async () => {
    const original = await record(async (user, lab) => {
      const template = { ...ORDER_PATTERN, key: 'customer-8' };
      await user.press(await user.start({ ...AT_LEAST_ONCE, template }), 'send');
      await lab.call('topics.grow', { topic: RESULT_TOPIC, partitions: 5 });
      for (const name of ['kill', 'restart'] as const) await lab.call(`producers.${name}`, { process: 'A' });
      await think(lab);
      await user.press('A', 'send');
    });
    const { headline, verdicts, rows } = await readSlide(await runAgain(original));
    expect([headline, verdicts, rows]).toMatchInlineSnapshot(`
      [
        "customer-8 is in more than one partition.",
        [
          "fails: customer-8 is in more than one partition",
        ],
        [
          [
            "shop.orders-0: customer-8 customer-8",
            "shop.orders-4: customer-8(split) customer-8(split)",
            "shop.orders: customer-8 customer-8 customer-8 customer-8",
          ],
        ],
      ]
    `);
  });

  it('shows that a processor with another transactional.id does not fence the first', async () => {
    const original = await record(async (user, lab) => {
      await user.press(await user.start({ transactionalId: 'order-svc' }), 'send', 'commit');
      const output = { topic: 'shop.invoices', transactionalId: 'invoicer' };
      await lab.call('consumers.start', { ...READER, groupId: 'invoicer', output });
      await think(lab, 5_000);
      await lab.call('producers.pause', { process: 'B' });
      await user.replace('B');
      await think(lab, 15_000);
      await user.press('C', 'commit');
    });
    const settings = [{ process: 'C', key: 'transactional.id', value: 'other' }];
    const { headline, body, verdicts, rows } = await readSlide(await runAgain(original, { settings }));
    expect([headline, body, verdicts, rows]).toMatchInlineSnapshot(`
      [
        "With transactional.id=other for C, B is not fenced.",
        "Also, ORD-1 and ORD-2 are not committed in shop.invoices. “C commits” cannot be performed.",
        [
          "holds: A read_committed consumer would receive each of 2 records once in shop.invoices",
          "plain: A read_committed consumer would receive no record in shop.invoices",
        ],
        [
          [
            "shop.invoices-0: ORD-1 ORD-2 ABORT ORD-1 ORD-2 COMMIT",
            "shop.invoices: ORD-1 ORD-2",
          ],
          [
            "shop.invoices-0: ORD-1 ORD-2",
            "shop.invoices: ",
          ],
        ],
      ]
    `);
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
    const { verdicts, rows } = await readSlide(await runAgain(original));
    expect(verdicts).toEqual(['holds: A read_committed consumer would receive each of 10 records once']);
    expect(String(rows)).not.toContain('(');
  });

  it('counts 5,000 records in all partitions, and draws a few', async () => {
    const original = await record((user) => user.fenceZombie({ recordsPerTransaction: 1700 }), {
      partitions: 5,
    });
    const { verdicts, panels } = await readSlide(await runAgain(original, { settings: CHANGES.otherId }));
    expect(verdicts).toEqual([
      'holds: A read_committed consumer would receive each of 3,400 records once',
      'fails: 1,700 records are stored twice',
    ]);
    const { earlierCount = 0, cells = [], laterCount = 0 } = panels[1]?.rows.at(-1) ?? {};
    expect([earlierCount + cells.length + laterCount, panels[1]?.omittedPartitions]).toEqual([5100, 2]);
    expect(JSON.stringify(panels).length).toBeLessThan(50_000);
  });

  it('leaves out the earlier records of a used lab, and says what else is missing', async () => {
    const original = await record((user) => user.fenceZombie(), { partitions: 3 });
    await original.relaunch();
    await original.call('producers.restart', { process: 'B' });
    await think(original);
    await toScripts(original).press('B', 'send', 'send', 'commit');
    await original.user.runExternalApp();
    const lab = await runAgain(original);
    const { verdicts, rows } = await readSlide(lab);
    expect(verdicts).toEqual(['holds: A read_committed consumer would receive each of 4 records once']);
    expect(
      String(rows)
        .match(/ORD-\d/g)
        ?.sort()[0],
    ).toBe('ORD-5');
    expect(lab.sim.lab.rerun?.resultStep?.figure).toMatchObject({
      results: {
        footnote: { en: expect.stringMatching(/external programs.*earlier data|earlier data.*external/) },
      },
    });
  });

  it('of version 0.10.0 keeps its text and its logs', async () => {
    const lab = await ReplayLab.start();
    const opened = await lab.open(fixturePath('releases/0.10.0/result.fence'));
    expect(await lab.read(opened)).toMatchObject({ isPartial: false });
    const slide = await readSlide(lab, opened);
    expect([slide.headline, slide.verdicts, slide.rows]).toMatchInlineSnapshot(`
      [
        "With another transactional.id for B, the result differs.",
        [
          "plain: A read_committed consumer would receive 4 records",
          "fails: Stored twice: ORD-3, ORD-4",
        ],
        [
          [
            "shop.orders-0: ORD-1 ORD-2 COMMIT ORD-3 ORD-4 ABORT ORD-3 ORD-4 COMMIT",
            "shop.orders-0: ORD-1 ORD-2 ORD-3 ORD-4",
          ],
          [
            "shop.orders-0: ORD-1 ORD-2 COMMIT ORD-3 ORD-4 ORD-3(again) ORD-4(again) COMMIT COMMIT",
            "shop.orders-0: ORD-1 ORD-2 ORD-3 ORD-4 ORD-3(again) ORD-4(again)",
          ],
        ],
      ]
    `);
    expect(await readSlide(lab, await lab.open(await lab.export(opened)))).toEqual(slide);
    expect((await ask(lab.sim, opened)).verdict).toBe('same');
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
    const hasResult = readReplayPage(page).steps.some(({ scene }) => scene.diagram === 'results');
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

  it('lacks records that were deleted', async () => {
    const original = await recordTwoTopics();
    const lab = await runAgain(original, { settings });
    expect((await exportBoth(lab, {})).text).toMatch(/SECRET-3/);
    await lab.sim.settle(deleteRecords(lab.sim.lab, SECRET.topic, [-1, -1]));
    expect((await exportBoth(lab, {})).text.match(/SECRET-\d/)?.[0]).toBeUndefined();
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
    const [row] = story.steps.at(-1).figure.results.panels[0].rows;
    row.cells = Array(1000).fill(row.cells[0]);
    writeEntries(path, entries.set('story.json', Buffer.from(JSON.stringify(story))));
    const opened = await lab.call('story.read', await lab.open(path));
    expect(opened).toMatchObject({ isPartial: true, steps: { length: story.steps.length - 1 } });
  });
});
