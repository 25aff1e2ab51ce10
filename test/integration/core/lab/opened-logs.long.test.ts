import { execFileSync } from 'node:child_process';
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'pathe';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { RunningLab } from '#core/host/running-lab.ts';
import { inspect } from '#core/inspect/inspect.ts';
import { renderPartition } from '#core/inspect/render-text.ts';
import type { PartitionReport } from '#core/inspect/transactions/partition-report.ts';
import type { BatchView, SourcePartitionView } from '#core/inspect/views/log-views.ts';
import type { LabClient } from '#core/lab-api/client.ts';
import type { LogSourceView } from '#core/lab-api/views/log-source-views.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { startLabWithClient } from '../../../support/lab/running-lab.ts';
import { buildTestBatch } from '../../../support/log-harness.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  listRecursively,
  removeRecursively,
} from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

const LOG_DIRS = fixturePath('log-dirs');
const LOG = '00000000000000000000.log';

let running: RunningLab;
let client: LabClient;
let data: string;
let opened: LogSourceView;

beforeAll(async () => {
  ({ running, client } = await startLabWithClient());
});
afterAll(() => running.stop());
beforeEach(async () => {
  data = createTestDirectory();
  copyRecursively(`${LOG_DIRS}/txn-basic/data`, data);
  opened = await client.call('opened.open', { path: data });
});
afterEach(async () => {
  for (const { id } of (await client.call('opened.list', null)).value)
    await client.call('opened.close', { id });
  removeRecursively(data);
});

async function listPartitions(id = opened.id): Promise<readonly SourcePartitionView[]> {
  return (await client.call('logs.partitions', { source: id })).value;
}

function readOrders(offsets: { readonly fromOffset: number; readonly direction: 'up' | 'down' }) {
  const partitionRef = { source: opened.id, topic: 'orders', partition: 0 };
  return client.call('logs.batches', { ...partitionRef, ...offsets, recordsMax: 100 });
}

const recordedReports = (
  JSON.parse(fs.readFileSync(`${LOG_DIRS}/txn-basic/verdicts.json`, 'utf8')) as {
    readonly partitions: readonly PartitionReport[];
  }
).partitions;
const recordedOrders = recordedReports.find(({ topic, partition }) => topic === 'orders' && partition === 0);

/** Returns the name, modification time and content hash of every file under a directory. */
function fingerprint(folder: string): readonly string[] {
  return listRecursively(folder).map((name) => {
    const stat = fs.statSync(`${folder}/${name}`);
    const contents = stat.isDirectory() ? '' : fs.readFileSync(`${folder}/${name}`);
    return `${name} ${stat.mtimeMs} ${crypto.hash('sha1', contents)}`;
  });
}

/** Checks a source for changes without waiting for the next poll. */
async function refresh(id: string): Promise<LogSourceView> {
  const source = running.lab.opened.get(id);
  await source.refresh();
  return source.view();
}

describe('an opened log directory', () => {
  test('is described with its files and keeps its ID when opened again', async () => {
    expect(opened).toMatchObject({
      kind: 'log-directory',
      path: data,
      partitionCount: recordedReports.length,
      exists: true,
      isCleanlyStopped: true,
    });
    expect(opened.clusterId).toMatch(/^.{22}$/);
    expect(opened.files.map(({ name }) => name)).toContain('replication-offset-checkpoint');
    expect((await client.call('opened.open', { path: `${data}/` })).id).toBe(opened.id);
    const path = `${data}/orders-0`;
    const twice = await Promise.all([1, 2].map(() => client.call('opened.open', { path })));
    expect(new Set(twice.map(({ id }) => id)).size).toBe(1);
  });

  test("has no shutdown status if the broker's top-level files are absent", async () => {
    for (const name of fs.readdirSync(data).filter((entry) => fs.statSync(`${data}/${entry}`).isFile()))
      removeRecursively(`${data}/${name}`);
    fs.copyFileSync(
      `${data}/orders-0/${LOG.replace('log', 'index')}`,
      `${data}/${LOG.replace('log', 'index')}`,
    );
    const view = await refresh(opened.id);
    expect(view).toMatchObject({ kind: 'log-directory', isCleanlyStopped: null });
  });

  test('reports the same offsets as Kafka', async () => {
    await expect.poll(async () => (await listPartitions()).every(({ isLsoKnown }) => isLsoKnown)).toBe(true);
    const views = await listPartitions();
    expect(views).toHaveLength(recordedReports.length);
    for (const [i, expected] of recordedReports.entries()) {
      const { topic, partition, logStartOffset, lastStableOffset, logEndOffset, segments } = expected;
      expect(views[i]).toMatchObject({ topic, partition, logStartOffset, lastStableOffset, logEndOffset });
      expect(views[i]?.segments.map(({ baseOffset }) => baseOffset)).toEqual(segments);
      expect(views[i]).toMatchObject({ isLsoKnown: true, corruptions: [] });
    }
  });

  test('returns records with their transaction status, forwards and backwards', async () => {
    const up = (await readOrders({ fromOffset: 0, direction: 'up' })).value;
    const down = (await readOrders({ fromOffset: 23, direction: 'down' })).value;
    expect(down.map(({ baseOffset }) => baseOffset)).toEqual(
      up.map(({ baseOffset }) => baseOffset).toReversed(),
    );
    const seen = up.map(({ baseOffset, verdict, markerOffset }) => ({ baseOffset, verdict, markerOffset }));
    expect(seen).toEqual(
      recordedOrders?.records.map(({ offset, verdict, markerOffset, kind }) => ({
        baseOffset: offset,
        verdict,
        markerOffset: kind === 'control' ? null : markerOffset,
      })),
    );
  });

  test('resolves transactional IDs once __transaction_state has been read', async () => {
    const readTransactionalIds = async () =>
      (await readOrders({ fromOffset: 0, direction: 'up' })).value.map(
        ({ transactionalId }) => transactionalId,
      );
    await expect.poll(readTransactionalIds).toContain('tx-a');
  });

  test('does not block on a named pipe', async (context) => {
    requireFeature(context, 'specialFiles');
    execFileSync('mkfifo', [`${data}/orders-0/00000000000000000042.index`]);
    fs.mkdirSync(`${data}/pipes-0`);
    execFileSync('mkfifo', [`${data}/pipes-0/${LOG}`]);
    await refresh(opened.id);
    expect((await listPartitions()).find(({ topic }) => topic === 'pipes')).toMatchObject({
      logEndOffset: 0,
    });
    const { value } = await client.call('logs.summary', { source: opened.id, topic: null, partition: 0 });
    expect(value.partitions).toHaveLength(recordedReports.length + 1);
  });

  test('is never written or locked (INV-16)', async () => {
    const before = fingerprint(data);
    fs.chmodSync(data, 0o555);
    try {
      await listPartitions();
      await readOrders({ fromOffset: 0, direction: 'up' });
      await client.call('logs.summary', { source: opened.id, topic: null, partition: 0 });
      await refresh(opened.id);
      expect(fingerprint(data)).toEqual(before);
    } finally {
      fs.chmodSync(data, 0o755);
    }
  });

  test('has an offset summary that adds up to the log end offset (INV-17)', async () => {
    const events: AnyEvent[] = [];
    const unsubscribe = running.lab.bus.subscribe((event) => events.push(event));
    const { value } = await client.call('logs.summary', { source: opened.id, topic: 'orders', partition: 0 });
    unsubscribe();
    const [summary] = value.partitions;
    expect(summary).toMatchObject({ topic: 'orders', partition: 0, logEndOffset: 24, corruptions: [] });
    expect(Object.values(value.counts).reduce((sum, count) => sum + count, 0)).toBe(24);
    expect(value.bytesRead).toBeGreaterThan(0);
    for (const event of events) expect(['inspect.progress', 'opened.changed']).toContain(event.type);
  });

  test('reflects appends and deletion after a refresh', async () => {
    const events: AnyEvent[] = [];
    const unsubscribe = running.lab.bus.subscribe((event) => events.push(event));
    await listPartitions();
    const batch = new RecordBatch(buildTestBatch({ count: 3 }));
    batch.baseOffset = 24;
    fs.appendFileSync(`${data}/orders-0/${LOG}`, batch.bytes);
    const view = await refresh(opened.id);
    expect(view.revision).toBe(opened.revision + 1);
    const changed = (await listPartitions()).find(
      ({ topic, partition }) => topic === 'orders' && partition === 0,
    );
    expect(changed).toMatchObject({ logEndOffset: 27, corruptions: [] });
    removeRecursively(data);
    await expect(
      client.call('logs.batchBytes', {
        source: opened.id,
        topic: 'orders',
        partition: 0,
        segment: 0,
        position: 0,
      }),
    ).rejects.toMatchObject({
      message: `${data} cannot be read: no such file or directory; check the path`,
    });
    expect((await refresh(opened.id)).exists).toBe(false);
    unsubscribe();
    const changes = events.filter(({ type }) => type === 'opened.changed').map(({ data }) => data);
    expect(changes).toContainEqual({ opened: opened.id, what: 'files', revision: 2 });
    expect(changes).toContainEqual({ opened: opened.id, what: 'gone', revision: 3 });
  });

  test('finds the first record at or after a timestamp', async () => {
    const [first, second] = recordedOrders?.records.slice(10, 12) ?? [];
    const partitionRef = { source: opened.id, topic: 'orders', partition: 0 };
    const at = await client.call('logs.offsetForTime', {
      ...partitionRef,
      timestampMs: second?.timestamp ?? 0,
    });
    const expected = recordedOrders?.records.find(
      ({ kind, timestamp }) => kind === 'data' && timestamp >= (second?.timestamp ?? 0),
    );
    expect(at).toEqual({ offset: expected?.offset, timestampMs: expected?.timestamp });
    expect(first?.timestamp).toBeLessThanOrEqual(second?.timestamp ?? 0);
    const never = await client.call('logs.offsetForTime', {
      ...partitionRef,
      timestampMs: 9_000_000_000_000,
    });
    expect(never.offset).toBeNull();
  });
});

describe('corruption in an opened log', () => {
  const partitionRef = { topic: 'orders', partition: 0 };
  let batches: readonly BatchView[];

  beforeEach(async () => {
    batches = (await readOrders({ fromOffset: 0, direction: 'up' })).value;
  });

  function corruptBatch(index: number, within: number): BatchView {
    const batch = batches[index] as BatchView;
    const bytes = fs.readFileSync(`${data}/orders-0/${LOG}`);
    bytes[batch.position + within] = (bytes[batch.position + within] as number) ^ 1;
    fs.writeFileSync(`${data}/orders-0/${LOG}`, bytes);
    return batch;
  }

  test('reports a CRC mismatch and returns the batches before and after it', async () => {
    const { id } = opened;
    const { segment, position, baseOffset } = corruptBatch(5, 70);
    const next = batches[6] as BatchView;
    await refresh(id);
    const shown = (await readOrders({ fromOffset: 0, direction: 'up' })).value;
    expect(shown.map((batch) => batch.baseOffset)).toEqual(
      batches.map((batch) => batch.baseOffset).filter((offset) => offset !== baseOffset),
    );
    const bytes = await client.call('logs.batchBytes', { source: id, ...partitionRef, segment, position });
    expect(bytes.error).toMatchObject({
      expected: { key: 'lab.corruption.checksum' },
      found: { key: 'lab.corruption.checksums', params: { stored: expect.stringContaining('0x') } },
    });
    expect(await client.call('logs.nextBatch', { source: id, ...partitionRef, segment, position })).toEqual({
      segment,
      position: next.position,
      baseOffset: next.baseOffset,
    });
    const { value } = await client.call('logs.summary', { source: id, ...partitionRef });
    expect(value.partitions[0]?.corruptions).toMatchObject([
      { kind: 'crc', position, nextPosition: next.position, uncleanStart: 'truncates' },
    ]);
    expect(value.counts.corrupt).toBe(1);
    const view = (await listPartitions()).find(
      ({ topic, partition }) => topic === 'orders' && partition === 0,
    );
    expect(view?.corruptions).toEqual(value.partitions[0]?.corruptions);
  });

  test.each([
    ['within its header', 40, 'lab.corruption.cutFieldWithout', 'maxTimestamp'],
    ['before its format version', 9, 'lab.corruption.cutFieldWithout', 'batchLength'],
    ['within its records', 66, 'lab.corruption.bytes', undefined],
  ] as const)(
    'shows the remaining fields of a batch truncated %s and reports the missing part',
    async (_, size, key, field) => {
      const { id } = opened;
      const { segment, position } = batches.at(-1) as BatchView;
      fs.truncateSync(`${data}/orders-0/${LOG}`, position + size);
      await refresh(id);
      const { fields, error } = await client.call('logs.batchBytes', {
        source: id,
        ...partitionRef,
        segment,
        position,
      });
      expect(fields.length).toBeGreaterThan(1);
      expect(fields.reduce((sum, entry) => sum + entry.size, 0)).toBe(size);
      expect(error?.found.key).toBe(key);
      if (field !== undefined) expect(error?.found.params['field']).toBe(field);
      const view = (await listPartitions()).find(
        ({ topic, partition }) => topic === 'orders' && partition === 0,
      );
      expect(view?.corruptions).toMatchObject([
        { kind: 'cut', position, messages: { found: { key: 'lab.corruption.bytes' } } },
      ]);
    },
  );

  test('continues with the segment after a truncated one, in the API and the CLI report', async () => {
    const source = `${LOG_DIRS}/rolled/data`;
    copyRecursively(source, data);
    const { id } = await client.call('opened.open', { path: data });
    await refresh(id);
    const partition = (await listPartitions(id)).find(({ segments }) => segments.length > 1);
    const { topic = '', partition: number = 0, segments = [] } = partition ?? {};
    const [first, second] = segments;
    const file = `${data}/${topic}-${number}/${String(first?.baseOffset).padStart(20, '0')}.log`;
    fs.truncateSync(file, fs.statSync(file).size - 3);
    await refresh(id);
    const segment = first?.baseOffset ?? -1;
    const from = { source: id, topic, partition: number, segment, position: fs.statSync(file).size - 1 };
    expect(await client.call('logs.nextBatch', from)).toEqual({
      segment: second?.baseOffset,
      position: 0,
      baseOffset: second?.baseOffset,
    });
    for await (const report of inspect(createNodePlatform().disk, `${data}/${topic}-${number}`)) {
      expect(report.damage).toContain('byte');
      expect(report.behindDamage).toMatchObject({ segment: second?.baseOffset, position: 0 });
      expect(report.behindDamage?.records[0]?.offset).toBe(second?.baseOffset);
      expect([...renderPartition(report)].join('\n')).toContain(
        `reading resumes at offset ${second?.baseOffset}`,
      );
    }
  });

  test('detects a corrupt last batch on refresh', async () => {
    const { position } = corruptBatch(batches.length - 1, 70);
    const again = await refresh(opened.id);
    expect(again.revision).toBeGreaterThan(opened.revision);
    const view = (await listPartitions()).find(
      ({ topic, partition }) => topic === 'orders' && partition === 0,
    );
    expect(view?.corruptions).toMatchObject([{ kind: 'crc', position, cleanStart: 'readers-fail' }]);
  });
});

describe('opening a single file', () => {
  test('treats a .log file as a partition with one segment', async () => {
    const entry = await client.call('opened.open', { path: `${data}/orders-0/${LOG}` });
    expect(entry).toMatchObject({ kind: 'file', partitionCount: 1, name: LOG });
    expect(await listPartitions(entry.id)).toMatchObject([
      { topic: 'orders', partition: 0, logEndOffset: 24 },
    ]);
  });

  test.each([
    ['orders-0/00000000000000000000.txnindex', 'bytes.txnindex.producerId'],
    ['orders-0/00000000000000000024.snapshot', 'bytes.snapshot.producerId'],
    ['orders-0/leader-epoch-checkpoint', 'bytes.epochs.entry'],
    ['recovery-point-offset-checkpoint', 'bytes.checkpoint.entry'],
    ['meta.properties', 'bytes.properties.entry'],
  ])('annotates %s for the hex view', async (name, messageKey) => {
    const { id } = await client.call('opened.open', { path: `${data}/${name}` });
    const file = path.basename(name);
    const bytes = await client.call('logs.fileBytes', {
      source: id,
      topic: null,
      partition: 0,
      file,
      position: 0,
    });
    expect(bytes.fields.map((field) => field.description.key)).toContain(messageKey);
    expect(bytes.error).toBeNull();
  });

  test('rejects a non-Kafka file with a hint, and rejects a relative path', async () => {
    fs.writeFileSync(`${data}/invoices.txt`, 'nothing');
    await expect(client.call('opened.open', { path: `${data}/invoices.txt` })).rejects.toMatchObject({
      failure: {
        code: 'NOT_A_LOG',
        message: expect.stringMatching(/is not a Kafka log file\. Expected a 20-digit offset/),
      },
    });
    await expect(client.call('opened.open', { path: 'orders-0' })).rejects.toMatchObject({
      failure: { code: 'BAD_INPUT' },
    });
  });

  test.each(['../meta.properties', '..', 'orders-0/x', 'passwd'])(
    'rejects the name %s, which is not a file of the partition',
    async (file) => {
      const request = { source: opened.id, topic: 'orders', partition: 0, file, position: 0 };
      await expect(client.call('logs.fileBytes', request)).rejects.toThrow();
    },
  );
});

describe("the lab's live logs", () => {
  test('have an offset summary', async () => {
    await client.call('topics.create', { topic: 'counted', partitions: 1 });
    await running.lab.writeSeedRecords('counted', [
      { partition: 0, key: 'a', value: '1' },
      { partition: 0, key: 'b', value: '2' },
    ]);
    const { value } = await client.call('logs.summary', { topic: 'counted', partition: 0 });
    expect(value.partitions).toMatchObject([
      { topic: 'counted', logEndOffset: 2, highWatermark: 2, lastStableOffset: 2, counts: { plain: 2 } },
    ]);
  });

  test('cancels an offset summary through the signal of its call', async () => {
    const summary = client.call(
      'logs.summary',
      { topic: null, partition: 0 },
      { signal: AbortSignal.abort() },
    );
    await expect(summary).rejects.toMatchObject({ failure: { code: 'CANCELLED' } });
  });
});

describe('an opened directory as the source of other areas', () => {
  const everything = { topics: [], transactionalIds: [], fromMs: null, toMs: null, scenario: null };

  test('lists its transactions, their records and the time of its newest record', async () => {
    const source = opened.id;
    const transactions = (await client.call('transactions.list', { source })).value ?? [];
    expect(transactions).toHaveLength(6);
    const open = transactions.find(({ state }) => state === 'Ongoing');
    expect(open?.partitions).toContain('orders-2');
    const records = await client.call('transactions.records', {
      source,
      transactionalId: open?.transactionalId ?? '',
    });
    expect(records.value.at(-1)?.value?.startedAtMs).toBe(open?.startedAtMs);
    const ageMs = Number(await client.call('opened.time', { id: source })) - Number(open?.startedAtMs);
    expect(ageMs).toBeGreaterThanOrEqual(0);
    expect(ageMs).toBeLessThan(Number(open?.timeoutMs));
  });

  test('reports missing internal topics as null rather than as empty lists', async () => {
    const { id: source } = await client.call('opened.open', { path: `${data}/orders-0` });
    expect((await client.call('transactions.list', { source })).value).toBeNull();
    expect(await client.call('groups.list', { source })).toBeNull();
  });

  test('exports its own logs, but never into itself', async ({ onTestFinished }) => {
    const request = { ...everything, source: opened.id, path: `${data}.fence` };
    onTestFinished(() => removeRecursively(request.path));
    await expect(client.call('snapshots.export', { ...request, path: `${data}/a.fence` })).rejects.toThrow(
      'open read-only',
    );
    await client.call('snapshots.export', request);
    const archive = await client.call('snapshots.open', { path: request.path, upload: null });
    expect((await client.call('snapshots.plan', request)).partitions).toMatchObject(
      archive.partitions.map(({ topic, partition }) => ({ topic, partition })),
    );
    const groups = await client.call('groups.list', { source: archive.archiveId });
    expect(groups?.length).toBeGreaterThan(0);
    expect(groups).toEqual(await client.call('groups.list', { source: opened.id }));
  });
});

test('opens the only log directory in a folder, also without meta.properties', async () => {
  const open = () => client.call('opened.open', { path: `${data}/parent` });
  const copyTo = (name: string) => copyRecursively(`${data}/orders-0`, `${data}/parent/${name}/orders-0`);
  fs.mkdirSync(`${data}/parent/logs/archive-1`, { recursive: true });
  copyTo('kafka-logs');
  expect(await open()).toMatchObject({ name: 'kafka-logs' });
  copyTo('logs');
  await expect(open()).rejects.toThrow('parent contains 2 log directories');
  fs.copyFileSync(`${data}/meta.properties`, `${data}/parent/logs/meta.properties`);
  expect(await open()).toMatchObject({ name: 'logs' });
});

test('attributes a stored COMMIT marker to the producer and leaves the cause of an ABORT unknown', async () => {
  const { value } = await readOrders({ fromOffset: 0, direction: 'up' });
  const causes = value.flatMap(({ marker }) => (marker ? `${marker.type} ${marker.cause}` : []));
  expect(new Set(causes)).toEqual(new Set(['COMMIT commit', 'ABORT null']));
});
