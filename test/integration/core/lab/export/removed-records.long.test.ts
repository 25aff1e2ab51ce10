/** A replay keeps what the broker removed by itself, and loses only the contents of what a user deleted. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { RECIPES } from '../../../../../renderer/features/sandbox/recipes/recipes.ts';
import { deleteRecords } from '../../../../support/lab/delete-records.ts';
import { EVERYTHING, ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { RecipeUser } from '../../../../support/recipes/recipe-user.ts';
import { getLines, readEntries, setLines, writeEntries } from '../../../../support/snapshot/edit-archive.ts';
import { runCli } from '../../../../support/system/cli.ts';
import { copyRecursively, createTestDirectory, toNativePath } from '../../../../support/system/files.ts';

const findMarks = (contents: unknown) =>
  [...new Set(String(contents).match(/MARK-(\d|id|refund|old|new|again)/g))].sort();
const searchSnapshot = async (path: string) =>
  findMarks(Buffer.concat([...(await readEntries(path)).values()]));

async function runRecipe(driver: ReplayLab, id: string): Promise<RecipeUser> {
  const recipe = requireNonNull(
    RECIPES.find((each) => each.id === id),
    id,
  );
  const user = await RecipeUser.start(new StepLab(driver.sim), recipe);
  await user.pressNext();
  return user;
}

/** Writes one transaction with one batch. */
async function write({ sim }: ReplayLab, topic: string, transactionalId: string, values: readonly string[]) {
  const config = {
    'bootstrap.servers': sim.lab.cluster.bootstrap,
    'transactional.id': transactionalId,
    'linger.ms': '20',
  };
  const producer = new KafkaProducer({ platform: sim.lab.platform, config });
  await sim.settle(producer.initTransactions());
  producer.beginTransaction();
  await sim.settle(
    Promise.all(values.map((value) => producer.send({ topic, partition: 0, value: `${value} ` }))),
  );
  await sim.settle(producer.commitTransaction().then(() => producer.close()));
}

async function startWithRecords(): Promise<ReplayLab> {
  const driver = new ReplayLab(await SimLab.start(1, { savesInBackground: true }));
  await write(driver, 'orders', 'till', ['MARK-0', 'MARK-1', 'MARK-2', 'MARK-3']);
  return driver;
}

/** Returns the values that each step of a source draws. */
async function listDrawnValues(driver: ReplayLab, source: ReplayLab['live']) {
  const { steps } = await driver.read(source);
  return steps.map(({ en, scene }) => [en.headline, JSON.stringify(scene).match(/"value":"[^"]*"/g)]);
}

test.each([
  ['compaction', 1],
  ['failover', 3],
] as const)(
  'draws the records that the recipe %s removed, beside a deletion in another topic',
  async (id, brokerCount) => {
    const driver = new ReplayLab(await SimLab.start(brokerCount));
    await write(driver, 'orders', 'till', ['MARK-0', 'MARK-1']);
    await driver.sim.settle(deleteRecords(driver.sim.lab, 'orders', [1]));
    const { recorded: run } = (await runRecipe(driver, id)).run;
    const opened = await driver.open(await driver.export({ run, topics: run.topics }));
    const { steps } = await driver.read(opened);
    expect(JSON.stringify(steps)).toMatch(
      id === 'compaction' ? /"removedBy":\["compaction"\]/ : /truncated/i,
    );
    const live = await listDrawnValues(driver, { subject: 'sandbox' });
    const exported = await listDrawnValues(driver, opened);
    expect(live).toEqual(expect.arrayContaining(exported));
    expect(String(exported.at(-1))).toContain(id === 'compaction' ? '"v1"' : '"item-1"');
  },
);

test('keeps the steps of deleted records, and draws neither their values nor a tombstone', async () => {
  const driver = await startWithRecords();
  const before = await driver.read({ subject: 'sandbox' });
  await driver.sim.settle(deleteRecords(driver.sim.lab, 'orders', [2]));
  expect(await driver.calls['snapshots.listTopics']({})).toMatchObject([{ counts: { records: 2 } }]);
  for (const [parts, marks] of [
    [undefined, ['MARK-2', 'MARK-3']],
    [['timeline'], []],
  ] as const) {
    const { steps } = await driver.read(await driver.open(await driver.export({ parts })));
    expect(steps.map(({ en }) => en.headline)).toEqual(before.steps.map(({ en }) => en.headline));
    expect(findMarks(JSON.stringify(steps))).toEqual(marks);
    const lanes = steps.flatMap(({ scene }) => (scene.diagram === 'system' ? scene.lanes : []));
    const records = lanes.flatMap(({ batches }) =>
      batches.flatMap((batch) => (batch.marker ? [] : batch.records)),
    );
    expect(records.filter(({ value }) => value === null)).toEqual([]);
  }
});

test('omits a fetch of a batch whose first records were deleted in an earlier visit', async () => {
  const driver = await startWithRecords();
  const { sim } = driver;
  await sim.settle(deleteRecords(sim.lab, 'orders', [2]));
  await driver.relaunch();
  const config = {
    'bootstrap.servers': sim.lab.cluster.bootstrap,
    'group.id': 'billing',
    'auto.offset.reset': 'earliest',
  };
  const consumer = new KafkaConsumer({ platform: sim.lab.platform, config });
  consumer.subscribe(['orders']);
  await sim.waitFor(async () => expect(await consumer.poll(200)).toHaveLength(2));
  await sim.settle(consumer.close());
  expect(await searchSnapshot(await driver.export())).toEqual(['MARK-2', 'MARK-3']);
});

test('finds the deletions in a log snapshot from before they had an event', async () => {
  const driver = await startWithRecords();
  const entries = await readEntries(await driver.export({ parts: ['timeline', 'frames'] }));
  const lines = getLines(entries, 'timeline.ndjson');
  const { last } = driver.sim.lab.history;
  await driver.sim.settle(deleteRecords(driver.sim.lab, 'orders', [2]));
  const later = driver.sim.lab.journal.since(last).filter(({ type }) => type !== 'log.recordsDeleted');
  setLines(entries, 'timeline.ndjson', [...lines, ...later.map((event) => JSON.stringify(event))]);
  const path = join(driver.folder, 'old.fence');
  writeEntries(path, entries);
  expect(await searchSnapshot(path)).toHaveLength(4);
  expect(await searchSnapshot(await driver.export(await driver.open(path)))).toEqual(['MARK-2', 'MARK-3']);
});

test('leaves out what was deleted between the last background save and a kill', async () => {
  const driver = await startWithRecords();
  const { sim } = driver;
  await write(driver, 'refunds', 'MARK-id', ['MARK-refund']);
  await sim.settle(
    requireNonNull(sim.lab.savedRuns, 'saved runs').saveInBackground(new AbortController().signal),
  );
  await sim.settle(deleteRecords(sim.lab, 'orders', [2]));
  await sim.settle(sim.lab.cluster.admin.deleteTopics(['refunds']));
  const directory = createTestDirectory({ prefersMemory: true });
  copyRecursively(sim.lab.directory, directory, (name) => !name.includes('.lock'));
  const next = new ReplayLab(await SimLab.start(1, { directory }));
  const { runs } = await next.calls['snapshots.listSavedRuns'](null);
  const saved = await next.open(runs[0]?.path ?? '');
  expect(await searchSnapshot(await next.export({ ...saved, includesDeleted: false }))).toEqual([
    'MARK-2',
    'MARK-3',
  ]);
  expect(await searchSnapshot(await next.export(saved))).toEqual([
    'MARK-2',
    'MARK-3',
    'MARK-id',
    'MARK-refund',
  ]);
});

test('omits deleted data on the command line, except from a segment’s copy', async () => {
  const driver = await startWithRecords();
  const { sim, folder } = driver;
  await write(driver, 'refunds', 'MARK-old', ['MARK-refund']);
  await sim.settle(sim.lab.cluster.admin.deleteTopics(['refunds']));
  await new StepLab(sim).think(10);
  await write(driver, 'refunds', 'MARK-new', ['MARK-again']);
  await sim.settle(deleteRecords(sim.lab, 'orders', [2]));
  const whole = await driver.export();
  await sim.settle(sim.lab.stop());
  const run = async (source: string, name: string, ...options: string[]) => {
    const out = join(folder, name);
    const { status, out: stdout, err } = await runCli('export', source, '--out', out, '--force', ...options);
    expect([status, err]).toEqual([0, '']);
    return {
      marks: name.endsWith('.fence') ? await searchSnapshot(out) : findMarks(readFileSync(out)),
      stdout,
    };
  };
  const remaining = ['MARK-2', 'MARK-3', 'MARK-again', 'MARK-new'];
  for (const source of [sim.lab.directory, whole]) {
    const { marks, stdout } = await run(source, 'out.fence');
    expect(marks).toEqual(remaining);
    expect(stdout).toMatch(/1 deleted topic is omitted/);
    expect(stdout).toMatch(/1 partition stored deleted records/);
  }
  const { directory } = sim.lab;
  expect((await run(directory, 'out.fence', '--include-deleted-topics')).marks).toEqual([
    ...remaining,
    'MARK-old',
  ]);
  expect((await run(directory, 'out.fence', '--transactional-id', 'MARK-old')).marks).toEqual(['MARK-old']);
  const byName = ['--topic', 'refunds', '--include-deleted-topics'];
  expect((await run(directory, 'out.fence', ...byName)).marks).toEqual([
    'MARK-again',
    'MARK-new',
    'MARK-old',
  ]);
  const partition = ['--partition', 'orders-0'];
  expect((await run(directory, 'out.csv', ...partition, '--format', 'csv')).marks).toEqual([
    'MARK-2',
    'MARK-3',
  ]);
  expect((await run(directory, 'out.log', ...partition, '--segment', '0')).marks).toHaveLength(4);
});

test('omits deleted topics from every folder of three brokers, also of one that was down', async () => {
  const driver = new ReplayLab(await SimLab.start(3));
  const { sim } = driver;
  await write(driver, 'orders', 'till', ['MARK-0']);
  await write(driver, 'refunds', 'MARK-old', ['MARK-refund']);
  await write(driver, 'returns', 'MARK-id', ['MARK-1']);
  await new StepLab(sim).press('broker.stop', { nodeId: 3 });
  await sim.settle(sim.lab.cluster.admin.deleteTopics(['refunds', 'returns']));
  await new StepLab(sim).think(10);
  await write(driver, 'refunds', 'MARK-new', ['MARK-again']);
  await sim.settle(sim.lab.stop());
  const { directory } = sim.lab;
  const copy = createTestDirectory({ prefersMemory: true });
  copyRecursively(join(directory, 'broker-2'), copy, (name) => !name.includes('.lock'));
  const out = join(driver.folder, 'out.fence');
  const remaining = ['MARK-0', 'MARK-again', 'MARK-new'];
  for (const [source, marks] of [
    [directory, remaining],
    [copy, remaining],
    [join(directory, 'broker-3'), ['MARK-0']],
  ] as const) {
    const { out: stdout } = await runCli('export', source, '--out', out, '--force');
    expect(await searchSnapshot(out), source).toEqual(marks);
    expect(stdout).not.toMatch(/not filtered|is unknown/);
    expect(String((await readEntries(out)).get('logs/fencepost.json'))).toMatch(/"orders".*"createdAtMs"/);
  }
  const other = new ReplayLab(await SimLab.start(1));
  const { id } = await other.calls['opened.open']({ path: toNativePath(directory) });
  expect(await searchSnapshot(await other.export({ source: id, includesDeleted: false }))).toEqual(remaining);
});

test('finds the deleted topics of an adopted copy, whose broker defaults are unknown', async () => {
  const driver = await startWithRecords();
  const { sim } = driver;
  await write(driver, 'refunds', 'MARK-old', ['MARK-refund']);
  await sim.settle(sim.lab.cluster.admin.deleteTopics(['refunds']));
  await sim.settle(sim.lab.stop());
  const path = join(sim.lab.directory, 'fencepost.json');
  writeFileSync(
    path,
    JSON.stringify({ ...JSON.parse(readFileSync(path, 'utf8')), hasUnknownDefaults: true }),
  );
  const out = join(driver.folder, 'out.fence');
  await runCli('export', sim.lab.directory, '--out', out);
  expect(await searchSnapshot(out)).toEqual(['MARK-0', 'MARK-1', 'MARK-2', 'MARK-3']);
});

test('exports a deleted topic by its name only on request', async () => {
  const driver = await startWithRecords();
  await driver.sim.settle(driver.sim.lab.cluster.admin.deleteTopics(['orders']));
  await expect(driver.export({ topics: ['orders'] })).rejects.toThrow(/orders has been deleted/);
  expect(
    await searchSnapshot(await driver.export({ topics: ['orders'], includesDeleted: true })),
  ).toHaveLength(4);
});

test('reports that it cannot tell the IDs of a topic without a creation time from earlier ones', async () => {
  const driver = await startWithRecords();
  const listNotes = async (topics: readonly string[]) => {
    const { checks } = await driver.calls['snapshots.plan']({ ...EVERYTHING, topics });
    return checks.map(({ check }) => check).filter((check) => /ByName|Unfiltered/.test(check));
  };
  expect([await listNotes([]), await listNotes(['orders'])]).toEqual([[], []]);
  await driver.sim.settle(driver.sim.lab.stop());
  const path = join(driver.sim.lab.directory, 'fencepost.json');
  writeFileSync(path, readFileSync(path, 'utf8').replaceAll(/"createdAtMs":\d+,/g, ''));
  await driver.relaunch();
  expect([await listNotes([]), await listNotes(['orders'])]).toEqual([
    ['internalTopicsUnfiltered'],
    ['selectedByName'],
  ]);
});
