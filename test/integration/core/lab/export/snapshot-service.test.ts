import { existsSync, readdirSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { TaskControl, TaskProgress } from '#core/base/task.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { RunningLab } from '#core/host/running-lab.ts';
import type { LabClient } from '#core/lab-api/client.ts';
import type {
  ExportedFileView,
  ExportScope,
  SnapshotArchiveView,
} from '#core/lab-api/views/snapshot-views.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { startLabWithClient } from '../../../../support/lab/running-lab.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  removeRecursively,
} from '../../../../support/system/files.ts';

const EVERYTHING = { topics: [], transactionalIds: [], fromMs: null, toMs: null };

describe('the snapshot service', () => {
  const folder = createTestDirectory();
  let running: RunningLab;
  let client: LabClient;

  async function readTimeline(source: string) {
    return (await client.call('timeline.read', { source, sinceSeq: 0 })).value;
  }

  beforeAll(async () => {
    ({ running, client } = await startLabWithClient());
    await client.call('topics.create', { topic: 'orders', partitions: 1 });
    await client.call('topics.create', { topic: 'other', partitions: 1 });
    const records = ['a', 'b', 'c'].map((key) => ({ partition: 0, key, value: `value, "${key}"` }));
    await running.lab.writeSeedRecords('orders', records);
    await running.lab.writeSeedRecords('other', records);
  });
  afterAll(async () => {
    await running.stop();
    removeRecursively(folder);
  });

  function exportTo(
    path: string | null,
    topics: readonly string[] = [],
    control?: TaskControl,
  ): Promise<ExportedFileView> {
    return client.call('snapshots.export', { ...EVERYTHING, topics, path, scenario: null }, control);
  }

  async function withArchive<T>(path: string, use: (archive: SnapshotArchiveView) => Promise<T>): Promise<T> {
    const archive = await client.call('snapshots.open', { path, upload: null });
    try {
      return await use(archive);
    } finally {
      await client.call('opened.close', { id: archive.archiveId });
    }
  }

  it('rejects an output path that is inside a log directory or would overwrite another kind of file', async () => {
    const liveSegment = join(running.lab.directory, 'orders-0', '00000000000000000000.log');
    const expectRejected = async (path: string, part: ExportScope, key: string): Promise<void> => {
      const before = existsSync(path) ? readFileSync(path) : null;
      const request = { topic: 'orders', partition: 0, part, path };
      await expect(client.call('snapshots.save', request)).rejects.toMatchObject({
        failure: {
          code: 'UNSAFE_OUTPUT_PATH',
          localizable: {
            message: { key: 'lab.exportFailed', params: { reason: { key } } },
            hint: { key: 'hint.otherLocation' },
          },
        },
      });
      expect(existsSync(path) ? readFileSync(path) : null).toEqual(before);
    };
    await expectRejected(liveSegment, { kind: 'segment', baseOffset: 0 }, 'snapshot.insideLogDirectory');
    await expectRejected(
      join(running.lab.directory, 'new.zip'),
      { kind: 'partition' },
      'snapshot.insideLogDirectory',
    );
    await expect(exportTo(liveSegment)).rejects.toMatchObject({
      failure: { code: 'UNSAFE_OUTPUT_PATH' },
    });
    const saved = join(folder, 'saved.log');
    writeFileSync(saved, 'a log, perhaps');
    await expectRejected(saved, { kind: 'segment', baseOffset: 0 }, 'snapshot.segmentExists');
    await expectRejected(saved, { kind: 'partition' }, 'snapshot.otherFileExists');
  });

  it('lists the contents of a planned export', async () => {
    const plan = await client.call('snapshots.plan', { ...EVERYTHING, topics: ['orders'] });
    expect(plan.partitions.filter(({ isInternal }) => !isInternal)).toEqual([
      expect.objectContaining({ topic: 'orders', partition: 0, logEndOffset: 3 }),
    ]);
    expect(plan.checks.map(({ check }) => check)).toEqual(['oneTurn']);
  });

  it('keeps the topic filter of a snapshot that is exported again', async () => {
    const original = join(folder, 'original.fence');
    const path = join(folder, 'copy.fence');
    await exportTo(original, ['orders']);
    await withArchive(original, ({ archiveId: source }) =>
      client.call('snapshots.export', { ...EVERYTHING, source, path, scenario: null }),
    );
    expect(await withArchive(path, async ({ selection }) => selection.topics)).toEqual(['orders']);
  });

  it('reports an unknown topic and writes no archive', async () => {
    const plan = await client.call('snapshots.plan', { ...EVERYTHING, topics: ['nowhere'] });
    expect(plan.checks[0]).toEqual({ check: 'unknownTopic', outcome: 'bad', params: { topic: 'nowhere' } });
    const path = join(folder, 'nowhere.fence');
    await expect(exportTo(path, ['nowhere'])).rejects.toMatchObject({
      failure: { code: 'UNKNOWN_SELECTION' },
    });
    expect(existsSync(path)).toBe(false);
  });

  it.each([
    [['logs'], ['README.md', 'SHA256SUMS', 'logs', 'pack.json']],
    [
      ['timeline', 'frames'],
      ['README.md', 'SHA256SUMS', 'frames.pcap', 'logs', 'pack.json', 'timeline.ndjson'],
    ],
    [['frames'], ['README.md', 'SHA256SUMS', 'frames.pcap', 'logs', 'pack.json']],
    [['scenario'], ['README.md', 'SHA256SUMS', 'logs', 'pack.json', 'scenario.json', 'verdicts.ndjson']],
  ] as const)(
    'writes a valid archive that contains and lists only the selected parts %s',
    async (parts, files) => {
      const path = join(folder, `${parts.join('-')}.fence`);
      const scenario = { id: 'a-run', definition: {}, verdicts: [{ ok: true }] };
      const request = { ...EVERYTHING, parts, path, scenario };
      await client.call('snapshots.export', request);
      await withArchive(path, async (archive) => {
        expect(archive.selection.parts).toEqual(parts);
        const extracted = readdirSync(join(archive.directory, '..'));
        expect(extracted.filter((name) => name !== '.fencepost-temporary').sort()).toEqual(files);
        const has = (part: string): boolean => (parts as readonly string[]).includes(part);
        expect(archive.partitions.length > 0).toBe(has('logs'));
        expect(archive.timeline.events > 0).toBe(has('timeline'));
        expect(archive.frames.count > 0).toBe(has('frames'));
        expect(archive.scenario?.id ?? null).toBe(has('scenario') ? 'a-run' : null);
        const readme = readFileSync(join(archive.directory, '../README.md'), 'utf8');
        expect(readme.includes('`timeline.ndjson` |')).toBe(has('timeline'));
        expect(readme.includes('tshark')).toBe(has('frames'));
        expect(readme.includes('kafka-dump-log.sh')).toBe(has('logs'));
      });
    },
  );

  it('rejects an export with no parts selected', async () => {
    const path = join(folder, 'nothing.fence');
    const request = { ...EVERYTHING, parts: [], path, scenario: null };
    await expect(client.call('snapshots.export', request)).rejects.toMatchObject({
      failure: { localizable: { message: { key: 'lab.emptySelection' } } },
    });
    expect(existsSync(path)).toBe(false);
  });

  it('writes an archive that reopens with the same records, timeline and frames', async () => {
    const path = join(folder, 'orders.fence');
    const written = await exportTo(path);
    expect(written.checks.at(-1)).toMatchObject({ check: 'checksumsAgree', outcome: 'good' });
    await withArchive(path, async (archive) => {
      expect(archive.partitions.find(({ topic }) => topic === 'orders')).toMatchObject({
        logEndOffset: 3,
        verdicts: { plain: 3 },
      });
      const items = await readTimeline(archive.archiveId);
      const { value: live } = await client.call('timeline.read', { sinceSeq: 0 });
      expect(live.slice(0, items.length)).toEqual(items);
      const [frame] = items.flatMap((item) =>
        item.kind === 'frame' && item.frame.api === 'Produce' ? [item.frame.frame] : [],
      );
      for (const side of ['request', 'response'] as const) {
        const request = { frame: frame ?? 0, side };
        expect(await client.call('requests.frameBytes', { source: archive.archiveId, ...request })).toEqual(
          await client.call('requests.frameBytes', request),
        );
      }
      expect(existsSync(archive.directory)).toBe(true);
    });
    expect((await client.call('opened.list', null)).value).toEqual([]);
  });

  it('reads the timeline of a snapshot that has no request arrivals', async () => {
    await withArchive(fixturePath('snapshots/failover-retry.fence'), async ({ archiveId }) => {
      const items = await readTimeline(archiveId);
      expect(new Set(items.map(({ kind }) => kind))).toEqual(new Set(['process', 'frame', 'append']));
      const moments = await client.call('story.moments', { source: archiveId, sinceSeq: 0 });
      expect(moments.value.map(({ name }) => name)).toEqual(
        expect.arrayContaining(['fault', 'broker', 'leader']),
      );
      // An item for the deduplicated retry would date its batch too late.
      expect(items.flatMap((item) => (item.kind === 'append' ? item.baseOffset : []))).toEqual([0, 1]);
    });
  });

  it('omits frames and events of unselected topics', async () => {
    const path = join(folder, 'chosen.fence');
    await exportTo(path, ['orders']);
    await withArchive(path, async ({ archiveId: archive, partitions }) => {
      expect(partitions.some(({ topic }) => topic === 'other')).toBe(false);
      const items = await readTimeline(archive);
      expect(JSON.stringify(items)).not.toContain('"other');
      expect(JSON.stringify(items)).toContain('"orders');
    });
  });

  it('downloads and uploads an archive in chunks', async () => {
    const { download, sizeBytes } = await exportTo(null);
    const chunks: Buffer[] = [];
    for (let position = 0, isLast = false; !isLast;) {
      const chunk = await client.call('snapshots.downloadChunk', { download: download ?? '', position });
      const bytes = Buffer.from(chunk.base64, 'base64');
      chunks.push(bytes);
      position += bytes.length;
      isLast = chunk.isLast;
    }
    const downloaded = Buffer.concat(chunks);
    expect(downloaded).toHaveLength(sizeBytes);
    await client.call('snapshots.releaseTransfer', { download: download ?? '' });
    await expect(
      client.call('snapshots.downloadChunk', { download: download ?? '', position: 0 }),
    ).rejects.toThrow('is no longer available');

    const { upload } = await client.call('snapshots.startUpload', {
      name: 'a.fence',
      sizeBytes: downloaded.length,
    });
    const half = Math.floor(downloaded.length / 2);
    for (const [position, end] of [
      [0, half],
      [half, downloaded.length],
    ] as const) {
      const base64 = downloaded.subarray(position, end).toString('base64');
      await client.call('snapshots.uploadChunk', { upload, position, base64 });
    }
    const archive = await client.call('snapshots.open', { path: null, upload });
    expect(archive.partitions.some(({ topic }) => topic === 'orders')).toBe(true);
    await client.call('opened.close', { id: archive.archiveId });
    expect(existsSync(archive.directory)).toBe(false);
  });

  it('rejects out-of-order chunks and incomplete uploads', async () => {
    const { upload } = await client.call('snapshots.startUpload', { name: 'a.fence', sizeBytes: 4 });
    const chunk = { upload, position: 2, base64: 'AAAA' };
    await expect(client.call('snapshots.uploadChunk', chunk)).rejects.toMatchObject({
      failure: { code: 'INVALID_CHUNK' },
    });
    await expect(client.call('snapshots.open', { path: null, upload })).rejects.toMatchObject({
      failure: { code: 'UPLOAD_INCOMPLETE' },
    });
  });

  it('leaves no file when an export is cancelled', async () => {
    const path = join(folder, 'cancelled.fence');
    const abort = new AbortController();
    const exporting = exportTo(path, [], { signal: abort.signal });
    abort.abort();
    await expect(exporting).rejects.toMatchObject({ failure: { code: 'CANCELLED' } });
    expect(readdirSync(folder).filter((name) => name.startsWith('cancelled'))).toEqual([]);
  });

  it('reports progress for each phase', async () => {
    const phases = new Set<string>();
    const control: TaskControl = { onProgress: ({ phase }) => phases.add(phase) };
    const path = join(folder, 'phases.fence');
    await exportTo(path, [], control);
    const { archiveId } = await client.call('snapshots.open', { path, upload: null }, control);
    await client.call('opened.close', { id: archiveId });
    expect(phases).toEqual(new Set(['logs', 'timeline', 'frames', 'verify', 'read']));
  });

  it('exports records as CSV and JSON, a segment as a file, and a partition as a ZIP', async () => {
    const save = async (part: ExportScope, name: string): Promise<Buffer> => {
      await client.call('snapshots.save', {
        topic: 'orders',
        partition: 0,
        part,
        path: join(folder, name),
      });
      return readFileSync(join(folder, name));
    };
    const records = { kind: 'records', fromOffset: 1, toOffset: 2 } as const;
    expect((await save({ ...records, format: 'csv' }, 'a.csv')).toString()).toMatch(
      /^\ufeffoffset,timestamp,verdict,.*\r\n1,[0-9]+,plain,-1,-1,-1,,,b,utf8,"value, ""b""",utf8,\[\]\r\n$/,
    );
    const json = JSON.parse((await save({ ...records, format: 'json' }, 'a.json')).toString());
    expect(json).toEqual([
      expect.objectContaining({ offset: 1, key: 'b', value: 'value, "b"', verdict: 'plain' }),
    ]);
    const segment = await save({ kind: 'segment', baseOffset: 0 }, '00000000000000000000.log');
    const onDisk = readFileSync(join(running.lab.directory, 'orders-0', '00000000000000000000.log'));
    expect(segment).toEqual(onDisk);
    expect((await save({ kind: 'partition' }, 'orders-0.zip')).subarray(0, 2).toString()).toBe('PK');
  });

  it('exports from an opened directory and reports where corruption ends the records', async () => {
    const data = join(folder, 'cut');
    copyRecursively(join(fixturePath('log-dirs/rolled'), 'data/rolled-0'), join(data, 'rolled-0'));
    const log = join(data, 'rolled-0', '00000000000000000007.log');
    truncateSync(log, 30);
    const { id } = await client.call('opened.open', { path: data });
    const save = async (part: ExportScope, name: string): Promise<ExportedFileView> =>
      client.call('snapshots.save', {
        topic: 'rolled',
        partition: 0,
        source: id,
        part,
        path: join(folder, name),
      });
    const records = { kind: 'records', format: 'csv', fromOffset: 0, toOffset: null } as const;
    expect((await save(records, 'cut.csv')).checks).toEqual([
      {
        check: 'recordsEnd',
        outcome: 'bad',
        params: expect.objectContaining({ file: '00000000000000000007.log', position: 0 }),
        messages: { reason: expect.objectContaining({ params: { size: 78, remain: 30 } }) },
      },
    ]);
    expect(readFileSync(join(folder, 'cut.csv'), 'utf8').trimEnd().split('\r\n')).toHaveLength(8);
    await save({ kind: 'segment', baseOffset: 7 }, 'cut.log');
    expect(readFileSync(join(folder, 'cut.log'))).toEqual(readFileSync(log));
    await save({ kind: 'partition' }, 'cut.zip');
    expect(readFileSync(join(folder, 'cut.zip')).subarray(0, 2).toString()).toBe('PK');
    await client.call('opened.close', { id });
  });

  it('includes the total size in the progress of a record export', async () => {
    const events: TaskProgress[] = [];
    const part = { kind: 'records', format: 'csv', fromOffset: 0, toOffset: null } as const;
    const request = { topic: 'orders', partition: 0, part, path: join(folder, 'progress.csv') };
    await client.call('snapshots.save', request, { onProgress: (progress) => events.push(progress) });
    const bytes = statSync(join(running.lab.directory, 'orders-0', '00000000000000000000.log')).size;
    expect(events.map(({ phase, totalBytes }) => [phase, totalBytes])).toEqual(
      expect.arrayContaining([
        ['read', bytes],
        ['records', bytes],
      ]),
    );
  });

  it('rejects a file that is not a snapshot archive, with the reason', async () => {
    const path = join(folder, 'text.fence');
    writeFileSync(path, 'this is not a pack, and has more than a few bytes');
    await expect(client.call('snapshots.open', { path, upload: null })).rejects.toMatchObject({
      failure: {
        code: 'INVALID_SNAPSHOT',
        message: 'Cannot open text.fence: it is not a ZIP file, or its end is missing',
      },
    });
  });

  it('uses only the file name of a Windows path in error messages', async () => {
    const path = 'C:\\packs\\gone.fence';
    await expect(client.call('snapshots.open', { path, upload: null })).rejects.toMatchObject({
      failure: { message: 'Cannot open gone.fence: no such file or directory; check the path' },
    });
    await expect(exportTo(path)).rejects.toMatchObject({
      failure: { message: 'Cannot write gone.fence: no such file or directory; check the path' },
    });
  });

  it('returns a hint when the output directory does not exist', async () => {
    await expect(exportTo(join(folder, 'no', 'where.fence'))).rejects.toMatchObject({
      failure: { code: 'DISK_FAILED', message: expect.stringContaining('no such file or directory') },
    });
  });
});

it('omits and reports the requests that also name a topic that is not selected', async () => {
  const { running, client } = await startLabWithClient();
  const producer = new KafkaProducer({
    platform: createNodePlatform(),
    config: { 'bootstrap.servers': `127.0.0.1:${running.lab.cluster.port}`, 'linger.ms': '60000' },
  });
  onTestFinished(() => producer.close().finally(() => running.stop()));
  const topics = ['orders', 'other'];
  for (const topic of topics) {
    await client.call('topics.create', { topic, partitions: 1 });
    await producer.partitionsFor(topic);
  }
  const sent = topics.map((topic) => producer.send({ topic, partition: 0, key: null, value: 'v' }));
  await Promise.all([...sent, producer.flush()]);

  const selection = { ...EVERYTHING, topics: ['orders'] };
  // The Produce request, and the Metadata request for both topics.
  const note = { check: 'mixedRequestsOmitted', outcome: 'note', params: { count: 2 } };
  expect((await client.call('snapshots.plan', selection)).checks).toContainEqual(note);
  const exported = await client.call('snapshots.export', { ...selection, path: null, scenario: null });
  expect(exported.checks).toContainEqual(note);
  for (const other of [EVERYTHING, { ...EVERYTHING, topics }, { ...selection, parts: ['logs' as const] }])
    expect((await client.call('snapshots.plan', other)).checks).toMatchObject([{ check: 'oneTurn' }]);
});

it('omits the follower fetches that return only topics that are not selected', async () => {
  const { running, client } = await startLabWithClient(2, 3);
  onTestFinished(() => running.stop());
  for (const topic of ['orders', 'other']) await client.call('topics.create', { topic, partitions: 1 });
  // The followers' sessions include the partition after the first write, so their later requests do not name it.
  for (const value of ['first', 'second'])
    await running.lab.writeSeedRecords('other', [{ partition: 0, key: value, value }]);
  const { checks } = await client.call('snapshots.plan', { ...EVERYTHING, topics: ['orders'] });
  expect(checks.map(({ check }) => check)).not.toContain('mixedRequestsOmitted');
});
