/** Checks the data of replay pages. `ReplayLab.expectSameWhenReopened` compares their steps with the lab's, and test/e2e opens them. */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { FIGURE_BYTES_MAX, LANES_MAX } from '#core/lab/export/write-replay.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { listLanes } from '../../../../../renderer/features/story/step-notes.ts';
import { EVERYTHING, ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { SequenceLab } from '../../../../support/lab/sequence-lab.ts';
import { buildTestBatch, START_MS } from '../../../../support/log-harness.ts';
import { readReplayPage } from '../../../../support/snapshot/replay-page.ts';
import { fixturePath, toNativePath } from '../../../../support/system/files.ts';

const MARKUP = '</script><!--<script>alert(1)</script>$&';

type Input = Partial<InputOf<'snapshots.export'>>;

async function startSandbox() {
  const sandbox = await SequenceLab.start();
  return { sandbox, driver: new ReplayLab(sandbox.sim) };
}

async function exportPage(driver: ReplayLab, input: Input = {}) {
  const path = await driver.export({ format: 'html', ...input });
  const replay = readReplayPage(path);
  return {
    ...replay,
    path,
    text: readFileSync(path, 'utf8'),
    lanes: replay.steps.flatMap(({ scene }) => listLanes(scene)),
  };
}

test('keeps markup as text, and omits what is redacted or not selected', async () => {
  const { sandbox, driver } = await startSandbox();
  await sandbox.sim.settle(sandbox.sim.lab.createTopic('hidden', 1));
  await sandbox.send(await sandbox.startProducer({ topic: 'hidden' }), 'other');
  await sandbox.send(await sandbox.startProducer({}), MARKUP, 'SECRET');
  const story = { title: MARKUP, description: MARKUP, notes: [{ text: MARKUP, seq: 1 }] };

  const page = await exportPage(driver, { story });
  expect(page).toMatchObject(story);
  expect(page.lanes.at(-1)?.batches[0]?.records[0]?.value).toBe(MARKUP);
  expect(page.text).toMatch(/hidden.*SECRET/);
  expect((await exportPage(driver, { topics: ['payments'] })).text).not.toContain('hidden');
  const redacted = await exportPage(driver, { redact: true });
  expect(redacted.text).not.toMatch(/SECRET|alert/);
  expect(redacted.lanes.map(({ logEndOffset }) => logEndOffset)).toEqual([0, 1, 0, 2]);
  expect(await driver.calls['opened.list'](null)).toMatchObject({ value: [] });
});

test('ends with the records of the topics that no step draws', async () => {
  const { sandbox, driver } = await startSandbox();
  await sandbox.sim.settle(sandbox.sim.lab.createTopic('earlier', 1));
  await sandbox.send(await sandbox.startProducer({ topic: 'earlier' }), 'old');
  expect((await exportPage(driver)).omittedPartitions).toBe(0);
  await driver.relaunch();
  await sandbox.send(await sandbox.startProducer({}), 'new');
  const { omittedPartitions, lanes } = await exportPage(driver);
  expect([omittedPartitions, lanes.at(-1)]).toMatchObject([
    0,
    { topic: 'earlier', batches: [{ records: [{ value: 'old' }] }] },
  ]);
});

test('reports the notes that it omits', async () => {
  const { sandbox, driver } = await startSandbox();
  const notes = [{ text: 'Elsewhere', topic: 'hidden', partition: 0, offset: 0 }];
  const expectReport = async () => {
    const { checks } = await driver.calls['snapshots.export']({
      ...EVERYTHING,
      topics: ['payments'],
      story: { title: '', description: '', notes },
      format: 'html',
      path: null,
    });
    expect(checks).toContainEqual({ check: 'notesOmitted', outcome: 'note', params: { count: 1 } });
  };
  const producer = await sandbox.startProducer({});
  await expectReport();
  await sandbox.send(producer, 'order');
  await expectReport();
});

test('marks the page of a redacted log snapshot as redacted', async () => {
  const { sandbox, driver } = await startSandbox();
  await sandbox.send(await sandbox.startProducer({}), 'order');
  const redacted = await driver.open(await driver.export({ redact: true }));
  expect((await exportPage(driver, redacted)).isRedacted).toBe(true);
});

test('names the built-in broker for its runs, also after they were exported twice', async () => {
  const { sandbox, driver } = await startSandbox();
  await sandbox.send(await sandbox.startProducer({}), 'order');
  const first = await driver.open(await driver.export());
  const second = await driver.open(await driver.export({ ...first, redact: true }));
  const older = await driver.open(fixturePath('snapshots/demo-0.6.0.fence'));
  for (const input of [{}, first, second, older])
    expect((await exportPage(driver, input)).isFromBuiltInBroker).toBe(true);
});

test('names the built-in broker for a run that was saved after the brokers had stopped', async () => {
  const { sandbox, driver } = await startSandbox();
  await sandbox.send(await sandbox.startProducer({}), 'order');
  await driver.relaunch();
  const { lastVisit } = await driver.calls['snapshots.listSavedRuns'](null);
  const saved = await driver.open(lastVisit?.path ?? '');
  for (const input of [saved, await driver.open(await driver.export(saved))])
    expect((await exportPage(driver, input)).isFromBuiltInBroker).toBe(true);
});

test('does not name the built-in broker for logs without a run', async () => {
  const { sandbox, driver } = await startSandbox();
  await sandbox.send(await sandbox.startProducer({}), 'order');
  // The broker may have been started on logs that Apache Kafka wrote.
  await driver.relaunch();
  const { id: source } = await driver.calls['opened.open']({ path: fixturePath('log-dirs/txn-basic/data') });
  for (const input of [
    { parts: ['logs' as const] },
    { source },
    await driver.open(await driver.export({ source })),
  ])
    expect((await exportPage(driver, input)).isFromBuiltInBroker).toBe(false);
});

test("gives the step of a note in a log snapshot's README", async () => {
  const driver = await ReplayLab.playDemo('pause', 2);
  const { steps } = await driver.read();
  const { seq } = requireNonNull(steps[2], 'a third step');
  const path = await driver.export({ story: { title: '', description: '', notes: [{ text: 'Look', seq }] } });
  const { directory } = await driver.calls['snapshots.open']({ path: toNativePath(path), upload: null });
  expect(readFileSync(join(directory, '../README.md'), 'utf8')).toContain(
    `On step 3 of ${steps.length}, at \`seq\` ${seq} of the timeline:\n\n> Look`,
  );
});

test('keeps every step within the size limit, by drawing fewer records', async () => {
  const { sandbox, driver } = await startSandbox();
  const producer = await sandbox.startProducer({ config: { 'batch.size': '4000000' } });
  const headers = Array.from({ length: 16 }, (_, index) => ({ key: `h${index}`, value: '<'.repeat(80) }));
  const records = Array.from({ length: 200 }, () => ({ partition: null, key: null, value: 'v', headers }));
  await sandbox.sim.settle(producer.command({ kind: 'send', count: records.length, records }));
  for (let count = 0; count < 5; count++) {
    await sandbox.sim.settle(producer.pause());
    await sandbox.sim.settle(producer.resume());
  }
  const { steps } = requireNonNull(await driver.calls['story.read']({}), 'a story');
  const page = await exportPage(driver);
  const lastOffsets = page.steps.map(
    ({ scene }) => listLanes(scene)[0]?.batches.at(-1)?.records.at(-1)?.offset,
  );
  expect(lastOffsets.slice(1)).toEqual(steps.slice(1).map(() => 199));
  expect(page.steps.map(({ seq }) => seq)).toEqual(steps.map(({ seq }) => seq));
  expect(statSync(page.path).size).toBeLessThan(FIGURE_BYTES_MAX + 1_000);
});

test('draws the partitions of a log directory, redacted or not', async () => {
  const driver = await ReplayLab.start();
  const { id: source } = await driver.calls['opened.open']({ path: fixturePath('log-dirs/txn-basic/data') });
  const [page, redacted] = [
    await exportPage(driver, { source }),
    await exportPage(driver, { source, redact: true }),
  ];
  const listStatuses = ({ lanes }: typeof page) =>
    lanes.map(({ topic, lastStableOffset, batches }) => [
      topic,
      lastStableOffset,
      batches.map(({ verdict }) => verdict),
    ]);
  expect(page.steps).toMatchObject([{ narration: null }]);
  expect(listStatuses(page).flat(2)).toEqual(
    expect.arrayContaining(['orders', 'out', 'committed', 'aborted', 'open']),
  );
  expect(listStatuses(redacted)).toEqual(listStatuses(page));
  const values = page.lanes.flatMap(({ batches }) =>
    batches.flatMap(({ records }) => records.map(({ value }) => value)),
  );
  expect(
    values.filter((value) => value !== null && redacted.text.includes(`"value":${JSON.stringify(value)}`)),
  ).toEqual([]);
});

test('draws a time range of a long log, and a limited number of partitions', async () => {
  const driver = await ReplayLab.start();
  const directory = join(driver.folder, 'logs');
  for (let partition = 0; partition < LANES_MAX + 2; partition++) {
    mkdirSync(join(directory, `orders-${partition}`), { recursive: true });
    const batches = Array.from({ length: partition === 0 ? 500 : 1 }, (_, offset) => {
      const batch = buildTestBatch({ count: 1, timestamp: START_MS + offset });
      batch.writeBigInt64BE(BigInt(offset));
      return batch;
    });
    writeFileSync(join(directory, `orders-${partition}`, `${'0'.repeat(20)}.log`), Buffer.concat(batches));
  }
  const { id: source } = await driver.calls['opened.open']({ path: directory });
  const readRange = async (input: Input) => {
    const { lanes, omittedPartitions } = await exportPage(driver, { source, ...input });
    expect([lanes.length, omittedPartitions]).toEqual([LANES_MAX, 2]);
    return [lanes[0]?.fromOffset, lanes[0]?.untilOffset];
  };
  expect(await readRange({})).toEqual([300, 500]);
  expect(await readRange({ fromMs: START_MS + 10 })).toEqual([10, 210]);
  expect(await readRange({ toMs: START_MS + 249 })).toEqual([50, 250]);
  expect(await readRange({ fromMs: START_MS + 10, toMs: START_MS + 12 })).toEqual([10, 13]);
  expect(await readRange({ fromMs: START_MS + 500 })).toEqual([500, 500]);
});

test('leaves an existing file unchanged if the export is cancelled', async () => {
  const { sandbox, driver } = await startSandbox();
  await sandbox.send(await sandbox.startProducer({}), 'order');
  const path = join(driver.folder, 'earlier.html');
  writeFileSync(path, 'earlier');
  const abort = new AbortController();
  const exporting = driver.calls['snapshots.export'](
    { ...EVERYTHING, format: 'html', path },
    { signal: abort.signal, onProgress: ({ phase }) => phase === 'read' && abort.abort() },
  );
  await expect(exporting).rejects.toMatchObject({ failure: { code: 'CANCELLED' } });
  expect([readdirSync(driver.folder), readFileSync(path, 'utf8')]).toEqual([['earlier.html'], 'earlier']);
});

test('exports a topic that is named like a Windows device, in both formats and as a saved run', async () => {
  const { sandbox, driver } = await startSandbox();
  await sandbox.sim.settle(sandbox.sim.lab.createTopic('aux.events', 1));
  await sandbox.send(await sandbox.startProducer({ topic: 'aux.events' }), 'kept');
  const lane = { topic: 'aux.events', batches: [{ records: [{ value: 'kept' }] }] };
  expect((await exportPage(driver)).lanes.at(-1)).toMatchObject(lane);
  const source = await driver.open(await driver.export());
  const lanes = await driver.calls['lanes.list']({ ...source, topics: ['aux.events'], recordsMax: 1 });
  expect(lanes.value).toMatchObject([lane]);
  await driver.relaunch();
  expect(await driver.sim.lab.savedRuns?.list()).toMatchObject({ runs: [{}], notices: [] });
});
