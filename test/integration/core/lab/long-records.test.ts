/** Records that differ only beyond their stored previews have one label in every view, and in an exported page. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { InputOf } from '#core/lab-api/contract.ts';
import { Neighbours } from '../../../../renderer/drawings/labels/neighbours.ts';
import { formatAppendedRecord } from '../../../../renderer/drawings/producer/batch-labels.ts';
import { formatMermaid } from '../../../../renderer/drawings/sequence/sequence-mermaid.ts';
import { createTranslator } from '../../../../renderer/i18n/messages.svelte.ts';
import { deleteRecords } from '../../../support/lab/delete-records.ts';
import { ReplayLab } from '../../../support/lab/replay-lab.ts';
import { createProducerSettings } from '../../../support/lab/running-lab.ts';
import { createEvent, STATUSES } from '../../../support/long-events.ts';

const TOPIC = 'orders';
const SCOPE = { clientIds: [], topics: [TOPIC] };
/** The last one repeats the second. */
const SENT = [...STATUSES, 'PAID'];
const toPreview = (status: string) => `{"specversion…"status":"${status}"…`;

async function start(key: string | null, partitions = 1) {
  const driver = await ReplayLab.start();
  const { sim, calls } = driver;
  await sim.settle(sim.lab.createTopic(TOPIC, partitions));
  const settings = createProducerSettings({ topic: TOPIC, transactionalId: null });
  const { process, ready } = await sim.settle(sim.lab.processes.start(settings, { workspace: 'sandbox' }));
  await sim.settle(ready);
  for (const [index, status] of SENT.entries()) {
    const value = createEvent(status, 2000, STATUSES.indexOf(status));
    const records = [{ partition: index % partitions, key, value }];
    await sim.settle(process.command({ kind: 'send', count: 1, records }));
  }
  const call = <T>(result: T | Promise<T>) => sim.settle(Promise.resolve(result));
  return { driver, sim, calls, call };
}

test('the table, the lanes, Batches and a consumer show the words that differ', async () => {
  const { sim, calls, call } = await start(null);
  const readPage = async (fromOffset: number, recordsMax: number) =>
    (
      await call(
        calls['logs.batches']({ topic: TOPIC, partition: 0, fromOffset, direction: 'up', recordsMax }),
      )
    ).value.flatMap(({ records }) => records.map(({ value }) => value));
  expect(await readPage(0, 300)).toEqual(SENT.map(toPreview));
  expect(await readPage(2, 1)).toEqual([toPreview('SHIPPED')]);

  const { value: lanes } = await call(calls['lanes.list']({ topics: [TOPIC], recordsMax: 200 }));
  const records = lanes.flatMap(({ batches }) => batches.flatMap((batch) => batch.records));
  const labels = new Neighbours(lanes).getRecords(TOPIC);
  const words = SENT.map((status) => `…${status}…`);
  expect(records.map((record) => labels.format({ ...record, partition: 0 }, 11))).toEqual(words);

  const batches = await call(calls['diagrams.producer'](SCOPE));
  expect(batches?.records.map(({ record }) => formatAppendedRecord(record, batches, 11))).toEqual(words);

  const consumer = {
    topic: TOPIC,
    groupId: 'readers',
    isolation: 'read_committed',
    commitMode: 'auto',
  } as const;
  await call(calls['consumers.start']({ ...consumer, output: null }));
  await sim.waitFor(async () => {
    const received = (await calls['diagrams.system']({}))?.clients.at(-1)?.consumption?.records;
    expect(received?.map(({ value }) => value)).toEqual(SENT.map(toPreview));
  });
});

test('the lanes of a topic are compared again only when one of them changes', async () => {
  const { sim, calls, call } = await start(null, 2);
  const readRecords = async () =>
    (await call(calls['lanes.list']({ topics: [TOPIC], recordsMax: 200 }))).value.flatMap(({ batches }) =>
      batches.flatMap(({ records }) => records),
    );
  const [first] = await readRecords();
  expect((await readRecords())[0]).toBe(first);
  const records = [{ partition: 1, key: null, value: createEvent('RETURNED', 2000, 0) }];
  await call(sim.lab.processes.all()[0]?.command({ kind: 'send', count: 1, records }));
  expect((await readRecords()).at(-1)?.value).toBe(toPreview('RETURNED'));
});

test('the records of all partitions are neighbours, and the diagrams survive a crash', async () => {
  const { calls, call } = await start('ORD-1002', 5);
  const readArrows = async () => {
    const view = await call(
      calls['diagrams.sequence']({ ...SCOPE, expanded: [{ fromSeq: 0, toSeq: 10_000 }] }),
    );
    return formatMermaid(view, createTranslator(() => 'en').t)
      .replace(/#(\d+);/g, (_, code) => String.fromCodePoint(Number(code)))
      .match(/(?<=Produce: ).*?(?=<br)/g);
  };
  const arrows = SENT.map((status) => `ORD-1002=${toPreview(status)}`);
  expect(await readArrows()).toEqual(arrows);
  await call(calls['broker.crash'](null));
  expect(await readArrows()).toEqual(arrows);
});

test('an exported page has the words, except those of deleted or redacted records', async () => {
  const { driver, sim } = await start(null);
  driver.live = { subject: 'sandbox' };
  const readStatuses = async (input: Partial<InputOf<'snapshots.export'>> = {}) => {
    const page = readFileSync(await driver.export({ format: 'html', ...input }), 'utf8');
    return STATUSES.filter((status) => page.includes(status));
  };
  expect(await readStatuses()).toEqual(STATUSES);
  expect(await readStatuses({ redact: true })).toEqual([]);
  await sim.settle(deleteRecords(sim.lab, TOPIC, [1]));
  expect(await readStatuses()).toEqual(STATUSES.slice(1));
});
