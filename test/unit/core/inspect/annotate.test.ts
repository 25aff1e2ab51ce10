import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { annotateBatch } from '#core/inspect/annotate/annotate-batch.ts';
import { annotateFile } from '#core/inspect/annotate/annotate-file.ts';
import { annotateFrame } from '#core/inspect/annotate/annotate-frame.ts';
import type { ByteAnnotations } from '#core/inspect/annotate/byte-annotator.ts';
import { explainBatch } from '#core/inspect/annotate/explain-batch.ts';
import { ByteWriter } from '#core/protocol/byte-writer.ts';
import { writeRequestHeader, writeResponseHeader } from '#core/protocol/headers.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import { requestCodec, responseCodec } from '#core/protocol/schema/codec.ts';
import { parseVarintBits } from '../../../../renderer/drawings/hex-view/varint-bits.ts';
import { en } from '../../../../renderer/i18n/en.ts';
import { buildTestBatch } from '../../../support/log-harness.ts';
import { fixturePath, listRecursively } from '../../../support/system/files.ts';

const LOG_DIRS = fixturePath('log-dirs');

/** Returns the byte range that the fields cover, and whether they are contiguous from byte 0. */
function measureCoverage({ fields }: ByteAnnotations): {
  readonly from: number;
  readonly to: number;
  readonly isTiled: boolean;
} {
  let at = 0;
  let isTiled = true;
  for (const field of fields) {
    if (field.at !== at) isTiled = false;
    at = field.at + field.size;
  }
  return { from: fields[0]?.at ?? -1, to: at, isTiled };
}

function getFieldValue({ fields }: ByteAnnotations, name: string): string | undefined {
  return fields.find((field) => field.name === name)?.value;
}

const LOGS = ['plain/data/plain-0', 'txn-basic/data/orders-0', 'txn-basic/data/__consumer_offsets-42'].map(
  (directory) => `${LOG_DIRS}/${directory}/00000000000000000000.log`,
);

describe('annotateBatch', () => {
  test('describes the epoch and sequence of a batch without a producer ID as unused', async () => {
    const { fields } = await annotateBatch(buildTestBatch({ epoch: 0, sequence: 0 }));
    const unused = fields.filter(({ description }) => description.key === 'bytes.batch.unusedProducerField');
    expect(unused.map(({ name }) => name)).toEqual(['producerEpoch', 'baseSequence']);
  });

  test.each(LOGS)('describes every byte of every batch in %s', async (path) => {
    for (const batch of iterateBatches(fs.readFileSync(path))) {
      const annotated = await annotateBatch(batch.batchBytes);
      expect(annotated.error).toBeNull();
      expect(measureCoverage(annotated)).toEqual({ from: 0, to: batch.size, isTiled: true });
      expect(annotated.fields.filter(({ description }) => en[description.key] === undefined)).toEqual([]);
    }
  });

  test('reports a CRC mismatch and a truncated batch', async () => {
    const [batch] = iterateBatches(fs.readFileSync(LOGS[1] as string));
    const bytes = Buffer.from(batch?.batchBytes ?? []);
    bytes[bytes.length - 2] = (bytes[bytes.length - 2] as number) ^ 1;
    expect((await annotateBatch(bytes)).fields.find(({ name }) => name === 'crc')?.description.key).toBe(
      'bytes.batch.crcWrong',
    );
    expect((await annotateBatch(bytes.subarray(0, 70))).error).not.toBeNull();
  });

  test('lists the complete, partial and missing fields of a truncated header', async () => {
    const [batch] = iterateBatches(fs.readFileSync(LOGS[1] as string));
    const whole = (await annotateBatch(batch?.batchBytes ?? Buffer.alloc(0))).fields;
    const { fields, error } = await annotateBatch((batch?.batchBytes ?? Buffer.alloc(0)).subarray(0, 30));
    const names = fields.map(({ name }) => name);
    expect(names).toEqual(whole.slice(0, names.length).map(({ name }) => name));
    expect(fields.at(-1)).toMatchObject({ name: 'baseTimestamp', at: 27, size: 3, type: 'int64' });
    expect(fields.at(-1)?.description).toEqual({
      key: 'bytes.batch.truncatedField',
      params: { there: 3, size: 8, name: 'baseTimestamp' },
    });
    expect(fields.find(({ name }) => name === 'crc')?.description.key).toBe('bytes.batch.crcUnread');
    expect(error).toMatchObject({
      at: 27,
      expected: { key: 'lab.corruption.header', params: { size: 61 } },
      found: {
        key: 'lab.corruption.cutFieldWithout',
        params: { count: 30, field: 'baseTimestamp', there: 3, size: 8 },
      },
    });
    expect(error?.found.params['fields']).toBe(
      'maxTimestamp, producerId, producerEpoch, baseSequence, recordCount',
    );
  });

  test.each(LOGS)('describes every byte of a batch from %s truncated at any position', async (path) => {
    const [batch] = iterateBatches(fs.readFileSync(path));
    const bytes = batch?.batchBytes ?? Buffer.alloc(0);
    for (let size = 1; size < bytes.length; size++) {
      const { fields, error } = await annotateBatch(bytes.subarray(0, size));
      expect({ size, ...measureCoverage({ fields, error }) }).toEqual({
        size,
        from: 0,
        to: size,
        isTiled: true,
      });
      expect({ size, key: error?.found.key }).not.toEqual({ size, key: 'verbatim' });
      expect(error?.at).toBeLessThanOrEqual(size);
      expect(fields.filter(({ description }) => en[description.key] === undefined)).toEqual([]);
    }
  });

  test('does not treat the display limit as truncation', async () => {
    const whole = [...iterateBatches(fs.readFileSync(LOGS[0] as string))].find(
      ({ recordCount }) => recordCount > 1,
    )?.batchBytes as Buffer;
    const full = await annotateBatch(whole);
    for (let shown = 62; shown < whole.length; shown++) {
      const { fields, error } = await annotateBatch(whole, shown);
      expect(error).toBeNull();
      expect(fields).toEqual(full.fields.filter(({ at }) => at < shown));
    }
  });

  test('shows the type and coordinator epoch of a marker', async () => {
    const marker = [...iterateBatches(fs.readFileSync(LOGS[1] as string))].find(({ isControl }) => isControl);
    const annotated = await annotateBatch(marker?.batchBytes ?? Buffer.alloc(0));
    expect(annotated.fields.map(({ description }) => description.key)).toContain('bytes.control.commit');
    expect(getFieldValue(annotated, 'records[0].value.coordinatorEpoch')).toBe('0');
  });
});

describe('annotation of auxiliary files', () => {
  const directory = `${LOG_DIRS}/rolled/data`;
  const files = listRecursively(directory).filter((name) =>
    /\.(index|timeindex|txnindex|snapshot)$|leader-epoch-checkpoint$|partition\.metadata$/.test(name),
  );

  test.each(files)('covers every byte of %s', (name) => {
    const kind = name.endsWith('metadata') ? 'partition-metadata' : (/([a-z-]+)$/.exec(name)?.[1] ?? '');
    const bytes = fs.readFileSync(`${directory}/${name}`);
    const annotated = annotateFile(kind as 'index', bytes, { baseOffset: 0, position: 0 });
    expect(annotated.error).toBeNull();
    expect(measureCoverage(annotated)).toEqual({
      from: bytes.length === 0 ? -1 : 0,
      to: bytes.length,
      isTiled: true,
    });
  });

  test('gives each -1 value in a producer snapshot a specific description', () => {
    // Header (version, CRC, producer count), then one producer entry whose optional fields are all -1.
    const bytes = Buffer.alloc(10 + 50);
    bytes.writeInt16BE(1);
    bytes.writeInt32BE(1, 6);
    bytes.writeInt32BE(-1, 10 + 10);
    bytes.writeBigInt64BE(-1n, 10 + 14);
    bytes.writeInt32BE(-1, 10 + 34);
    bytes.writeBigInt64BE(-1n, 10 + 38);
    const { fields } = annotateFile('snapshot', bytes, { baseOffset: 0, position: 0 });
    const sentinelKeys = fields
      .filter(({ value }) => value === '-1')
      .map(({ description }) => description.key);
    expect(sentinelKeys).toEqual([
      'bytes.snapshot.noSequence',
      'bytes.snapshot.noOffset',
      'bytes.snapshot.noMarker',
      'bytes.snapshot.noTransaction',
    ]);
  });

  test('stops at a transaction index entry with an unknown version', () => {
    const bytes = Buffer.alloc(34);
    bytes.writeInt16BE(1);
    expect(annotateFile('txnindex', bytes, { baseOffset: 0, position: 0 }).error?.reason).toContain(
      'version 1',
    );
  });
});

describe('annotateFrame', () => {
  test('annotates the header and body of a request from its schema', () => {
    const request = new ByteWriter();
    writeRequestHeader(request, EndTxn, { apiVersion: 5, correlationId: 7, clientId: 'A' });
    requestCodec(EndTxn, 5).write(request, {
      transactionalId: 't',
      producerId: 1000,
      producerEpoch: 1,
      committed: true,
    });
    const bytes = request.toBuffer();
    const annotated = annotateFrame(bytes, { apiKey: 26, version: 5, side: 'request' });
    expect(measureCoverage(annotated)).toEqual({ from: 0, to: bytes.length, isTiled: true });
    expect(getFieldValue(annotated, 'producerEpoch')).toBe('1');
  });

  test('shows the name of an error code', () => {
    const response = new ByteWriter();
    writeResponseHeader(response, EndTxn, 5, 7);
    responseCodec(EndTxn, 5).write(response, { errorCode: 90 });
    const annotated = annotateFrame(response.toBuffer(), { apiKey: 26, version: 5, side: 'response' });
    expect(getFieldValue(annotated, 'errorCode')).toBe('90 PRODUCER_FENCED');
  });

  test('reports a truncated frame and an unknown API key', () => {
    expect(annotateFrame(Buffer.alloc(3), { apiKey: 26, version: 5, side: 'request' }).error).not.toBeNull();
    expect(
      annotateFrame(Buffer.alloc(9), { apiKey: 999, version: 0, side: 'request' }).error?.reason,
    ).toContain('999');
  });
});

/** Yields every batch in the Kafka log fixtures, in all message formats. */
function* iterateFixtureBatches(): Generator<{
  readonly name: string;
  readonly topic: string;
  readonly bytes: Buffer;
}> {
  for (const name of listRecursively(LOG_DIRS)) {
    const topic = /([^/\\]+)-[0-9]+[/\\][0-9]{20}\.log$/.exec(name)?.[1];
    if (topic === undefined) continue;
    const log = fs.readFileSync(`${LOG_DIRS}/${name}`);
    for (const { batchBytes: whole, start } of iterateBatches(log))
      yield { name: `${name} at ${start}`, topic, bytes: whole };
  }
}

describe('explainBatch', () => {
  test('describes every stored and decompressed byte for all formats, codecs and topics', async () => {
    const codecs = new Set<string>();
    for (const { name, topic, bytes } of iterateFixtureBatches()) {
      const { decompressed, ...outside } = await explainBatch(bytes, {
        shownBytesMax: 65536,
        topic,
        yieldIfDue: () => undefined,
      });
      for (const annotation of decompressed === undefined ? [outside] : [outside, decompressed]) {
        const size =
          annotation === outside ? bytes.length : Math.min(65536, decompressed?.totalSizeBytes ?? 0);
        expect({ name, error: annotation.error }).toEqual({ name, error: null });
        const { from, to, isTiled } = measureCoverage(annotation);
        expect({ name, from, isTiled, isWhole: to >= size }).toEqual({
          name,
          from: 0,
          isTiled: true,
          isWhole: true,
        });
        expect(annotation.fields.filter(({ description }) => en[description.key] === undefined)).toEqual([]);
      }
      if (decompressed !== undefined) codecs.add(decompressed.file);
    }
    expect([...codecs].sort()).toEqual(['gzip', 'lz4', 'snappy', 'zstd']);
  });

  test('decodes the keys and values of internal topics', async () => {
    const names = new Map<string, Set<string>>();
    for (const { topic, bytes } of iterateFixtureBatches()) {
      if (!topic.startsWith('__')) continue;
      const { fields } = await explainBatch(bytes, {
        shownBytesMax: 65536,
        topic,
        yieldIfDue: () => undefined,
      });
      const seen = names.get(topic) ?? new Set();
      names.set(topic, seen);
      for (const { description, params } of fields.map(({ description }) => ({
        description: description.key,
        params: description.params,
      })))
        seen.add(`${description} ${params['name'] ?? ''}`);
    }
    const transactions = [...(names.get('__transaction_state') ?? [])];
    for (const state of ['Empty', 'Ongoing', 'PrepareCommit', 'CompleteAbort'])
      expect(transactions).toContain(`bytes.stored.transactionStatus ${state}`);
    const offsets = [...(names.get('__consumer_offsets') ?? [])];
    expect(offsets).toContain('bytes.stored.type OffsetCommit');
    expect(offsets).toContain('bytes.stored.is.group ');
  });

  test('shows the bit groups of varints', async () => {
    const batch = [...iterateFixtureBatches()].find(({ name }) => name.startsWith('plain/data/plain-0'));
    const { fields } = await explainBatch(batch?.bytes ?? Buffer.alloc(0), {
      shownBytesMax: 65536,
      topic: null,
      yieldIfDue: () => undefined,
    });
    for (const { type, value, at, size } of fields) {
      const varint = parseVarintBits(type, batch?.bytes.toString('hex', at, at + size) ?? '');
      if (type !== 'varint') {
        if (type !== 'varlong') expect(varint).toBeUndefined();
        continue;
      }
      const raw = BigInt(`0b${varint?.groups.toReversed().join('')}`);
      expect(varint).toMatchObject({ raw: String(raw), isZigZag: true });
      expect(String((raw >> 1n) ^ -(raw & 1n))).toBe(value);
    }
  });
});

describe('the small files of a log directory', () => {
  const directory = `${LOG_DIRS}/txn-basic/data`;

  test.each([
    ['replication-offset-checkpoint', 'offset-checkpoint'],
    ['recovery-point-offset-checkpoint', 'offset-checkpoint'],
    ['meta.properties', 'meta-properties'],
  ] as const)('%s is explained to the last byte', (name, kind) => {
    const bytes = fs.readFileSync(`${directory}/${name}`);
    const annotated = annotateFile(kind, bytes, { baseOffset: 0, position: 0 });
    expect(measureCoverage(annotated)).toEqual({ from: 0, to: bytes.length, isTiled: true });
    expect(annotated.fields.filter(({ description }) => en[description.key] === undefined)).toEqual([]);
  });
});
