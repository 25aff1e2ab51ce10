import { appendFileSync, mkdirSync, truncateSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Disk } from '#core/base/disk.ts';
import { decodeUserText } from '#core/base/user-text.ts';
import type { SegmentReadFailure } from '#core/inspect/read/inspected-batch.ts';
import { findPartitions } from '#core/inspect/read/partition-files.ts';
import { readRecords } from '#core/lab-api/records/read-records.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { buildMarkerBatch } from '#core/protocol/records/control-record.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { exportRecords } from '#core/snapshot/save/export-records.ts';
import { FailingDisk } from '../../../support/fakes/failing-disk.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';
import { copyRecursively, fixturePath } from '../../../support/system/files.ts';

describe('export of records as CSV or JSON', () => {
  let harness: ArchiveHarness;
  beforeEach(() => {
    harness = new ArchiveHarness();
    copyRecursively(join(fixturePath('log-dirs/rolled'), 'data/rolled-0'), harness.path('rolled-0'));
  });
  afterEach(() => harness.close());

  async function exportCsvLines(
    disk: Disk,
    onCorruption: (corruption: SegmentReadFailure) => void,
    partition = 'rolled-0',
  ): Promise<readonly string[]> {
    const [files] = findPartitions(harness.disk, harness.path(partition));
    if (files === undefined) throw new Error('no partition');
    const range = { fromOffset: 0, toOffset: null };
    let text = '';
    const options = {
      disk,
      files,
      format: 'csv',
      ...range,
      task: harness.createTask(),
      onCorruption,
    } as const;
    for await (const chunk of exportRecords(options)) text += chunk.toString();
    return text.trimEnd().split('\r\n').slice(1);
  }

  it('stops at corruption and reports its position', async () => {
    const corruptions: SegmentReadFailure[] = [];
    const log = harness.path('rolled-0/00000000000000000007.log');
    truncateSync(log, 30);
    expect(await exportCsvLines(harness.disk, (corruption) => corruptions.push(corruption))).toHaveLength(7);
    expect(corruptions).toEqual([expect.objectContaining({ file: log, position: 0 })]);
  });

  it.each(['=1+1', '+1', '-1+1', '@SUM(1)', '\t=1', '\uff1d1'])(
    'escapes the formula %j in CSV, but not negative numbers',
    async (formula) => {
      const folder = harness.path('formulas-0');
      mkdirSync(folder);
      const bytes = Buffer.from(formula);
      const batch = buildBatch({ records: [{ timestamp: 1, key: bytes, value: bytes }] });
      appendFileSync(join(folder, '00000000000000000000.log'), batch);
      expect(await exportCsvLines(harness.disk, () => undefined, 'formulas-0')).toEqual([
        `0,1,plain,-1,-1,-1,,,'${formula},utf8,'${formula},utf8,[]`,
      ]);
    },
  );

  it.each(['=x', "'=x", "''-1", "'x"])('writes %j so that it is read back unchanged', async (value) => {
    writePartition(Buffer.from(value));
    const [files] = findPartitions(harness.disk, harness.path('large-0'));
    if (files === undefined) throw new Error('no partition');
    const options = { disk: harness.disk, files, format: 'csv', fromOffset: 0, toOffset: null } as const;
    let text = '';
    for await (const chunk of exportRecords({ ...options, task: harness.createTask() }))
      text += chunk.toString();
    expect(readRecords(text.replace(/^\ufeff/, ''), { fileName: 'a.csv' }).records).toMatchObject([
      { value },
    ]);
  });

  function writePartition(value: Buffer): void {
    mkdirSync(harness.path('large-0'));
    const batch = buildBatch({ records: [{ timestamp: 1, key: null, value }] });
    appendFileSync(harness.path('large-0/00000000000000000000.log'), batch);
  }

  it('writes a long value in several chunks without changing it', async () => {
    const value = `=${'😀'.repeat(300_000)}${'"='.repeat(300_000)}`;
    writePartition(Buffer.from(value));
    const [files] = findPartitions(harness.disk, harness.path('large-0'));
    if (files === undefined) throw new Error('no partition');
    const read = async (format: 'csv' | 'json'): Promise<string> => {
      const options = { disk: harness.disk, files, format, fromOffset: 0, toOffset: null };
      const chunks: Buffer[] = [];
      for await (const chunk of exportRecords({ ...options, task: harness.createTask() })) chunks.push(chunk);
      expect(chunks.length).toBeGreaterThan(3);
      return Buffer.concat(chunks).toString();
    };
    const row = `\r\n0,1,plain,-1,-1,-1,,,,null,"'${value.replaceAll('"', '""')}",utf8,[]\r\n`;
    expect((await read('csv')).endsWith(row)).toBe(true);
    expect(JSON.parse(await read('json'))).toMatchObject([{ offset: 0, key: null, value, headers: [] }]);
  });

  it('stops at a batch that is too large to load', async () => {
    writePartition(Buffer.alloc(32 * 1024 * 1024));
    const reasons: string[] = [];
    await exportCsvLines(harness.disk, ({ reason }) => reasons.push(reason.text), 'large-0');
    expect(reasons).toEqual([expect.stringContaining('too large')]);
  });

  it('stops at a control record with an invalid key', async () => {
    mkdirSync(harness.path('control-0'));
    const records = [{ timestamp: 1, key: Buffer.from([0xff, 0, 0, 1]), value: Buffer.alloc(6) }];
    appendFileSync(
      harness.path('control-0/00000000000000000000.log'),
      buildBatch({ records, isControl: true }),
    );
    const reasons: string[] = [];
    await exportCsvLines(harness.disk, ({ reason }) => reasons.push(reason.text), 'control-0');
    expect(reasons).toEqual([expect.stringContaining('invalid control record key version')]);
  });

  it('labels markers by type and encodes binary data as base64', async () => {
    const folder = harness.path('marked-0');
    mkdirSync(folder);
    const log = join(folder, '00000000000000000000.log');
    const record = { timestamp: 1, key: Buffer.from([0, 0, 0, 7]), value: Buffer.from('a\tb\n한글 \ufffd') };
    const producerState = { producerId: 7, producerEpoch: 0, baseSequence: 0, isTransactional: true };
    const data = new RecordBatch(buildBatch({ records: [record], producerState }));
    const markerFields = { producerId: 7, producerEpoch: 0, coordinatorEpoch: 0, timestamp: 2 } as const;
    const batches = [
      data,
      ...(['COMMIT', 'ABORT'] as const).map(
        (type) => new RecordBatch(buildMarkerBatch({ ...markerFields, type })),
      ),
    ];
    batches.forEach((batch, i) => {
      batch.baseOffset = i;
      appendFileSync(log, batch.batchBytes);
    });
    const [files] = findPartitions(harness.disk, folder);
    if (files === undefined) throw new Error('no partition');
    let json = '';
    const options = {
      disk: harness.disk,
      files,
      format: 'json',
      fromOffset: 0,
      toOffset: null,
      task: harness.createTask(),
    } as const;
    for await (const chunk of exportRecords(options)) json += chunk.toString();
    expect(JSON.parse(json)).toEqual([
      expect.objectContaining({
        verdict: 'committed',
        markerOffset: 1,
        key: 'AAAABw==',
        keyEncoding: 'base64',
        value: 'a\tb\n한글 \ufffd',
        valueEncoding: 'utf8',
      }),
      expect.objectContaining({ transactionFirstOffset: 0, key: 'COMMIT', keyEncoding: 'marker' }),
      expect.objectContaining({ transactionFirstOffset: null, key: 'ABORT', keyEncoding: 'marker' }),
    ]);
  });

  it.each(['csv', 'json'] as const)('reads its %s as the same records, without markers', async (format) => {
    const binary = Buffer.from([0xf8, 0, 1]);
    const headers = [{ key: 'trace', value: binary }];
    const records = [
      { timestamp: 1, key: Buffer.from('-5'), value: Buffer.from('{"이름":"a,b"}\r\n'), headers },
      { timestamp: 1, key: Buffer.from(''), value: binary },
      { timestamp: 1, key: null, value: null },
    ];
    const marker = buildMarkerBatch({
      producerId: 7,
      producerEpoch: 0,
      coordinatorEpoch: 0,
      timestamp: 2,
      type: 'COMMIT',
    });
    new RecordBatch(marker).baseOffset = 3;
    mkdirSync(harness.path('own-0'));
    appendFileSync(
      harness.path('own-0/00000000000000000000.log'),
      Buffer.concat([buildBatch({ records }), marker]),
    );
    const [files] = findPartitions(harness.disk, harness.path('own-0'));
    if (files === undefined) throw new Error('no partition');
    const chunks: Buffer[] = [];
    const options = { disk: harness.disk, files, format, fromOffset: 0, toOffset: null };
    for await (const chunk of exportRecords({ ...options, task: harness.createTask() })) chunks.push(chunk);
    const fileName = `own.${format}`;
    const text = decodeUserText(Buffer.concat(chunks), fileName);
    expect(text).toContain('marker-commit');
    const base64 = { base64: '+AAB' };
    expect(readRecords(text, { fileName }).records).toEqual([
      { key: '-5', value: '{"이름":"a,b"}\r\n', headers: [{ key: 'trace', value: base64 }] },
      { key: '', value: base64, headers: [] },
      { key: null, value: null, headers: [] },
    ]);
  });

  it('fails on a disk read error', async () => {
    const disk = new FailingDisk(harness.disk);
    disk.fails = (operation, path) =>
      operation === 'read' && path.endsWith('00000000000000000007.log') ? 'EIO' : undefined;
    await expect(exportCsvLines(disk, () => undefined)).rejects.toMatchObject({ code: 'EIO' });
  });
});
