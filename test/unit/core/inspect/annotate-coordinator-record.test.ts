import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { annotateBatch } from '#core/inspect/annotate/annotate-batch.ts';
import { explainBatch } from '#core/inspect/annotate/explain-batch.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import { crc32 } from '#core/protocol/records/checksum.ts';
import { encodeStored } from '#core/protocol/schema/codec.ts';
import { OffsetCommitKey, OffsetCommitValue } from '#core/protocol/stored/offset-commit.ts';
import { fixturePath } from '../../../support/system/files.ts';

const FIXTURES = fixturePath();
const EXPLAIN = { shownBytesMax: 65_536, yieldIfDue: () => undefined } as const;
const FIRST_SHARE_OR_STREAMS_TYPE = 10;
const REGEX_RECORD_TYPE = 16;

/** Returns the annotated fields of every batch, decompressing where necessary. */
async function annotateTopic(topic: string) {
  const bytes = fs.readFileSync(`${FIXTURES}/dump-goldens/data/${topic}-0/00000000000000000000.log`);
  const explained = [...iterateBatches(bytes)].map(({ batchBytes: whole }) =>
    explainBatch(whole, { ...EXPLAIN, topic }),
  );
  return (await Promise.all(explained)).map(({ fields, decompressed }) => decompressed?.fields ?? fields);
}

/** Builds a v0 or v1 message, the formats in which old brokers stored committed offsets. */
function buildLegacyMessage(magic: 0 | 1, key: Buffer, value: Buffer): Buffer {
  const prefixWithSize = (bytes: Buffer): Buffer => {
    const size = Buffer.alloc(4);
    size.writeInt32BE(bytes.length);
    return Buffer.concat([size, bytes]);
  };
  const timestamp = Buffer.alloc(magic === 0 ? 0 : 8);
  const body = Buffer.concat([
    Buffer.from([magic, 0]),
    timestamp,
    prefixWithSize(key),
    prefixWithSize(value),
  ]);
  const head = Buffer.alloc(16);
  head.writeBigInt64BE(7n);
  head.writeInt32BE(body.length + 4, 8);
  head.writeUInt32BE(crc32(body) >>> 0, 12);
  return Buffer.concat([head, body]);
}

describe('annotation of internal topic records', () => {
  test('has a specific description for every field of transaction, offset and group records', async () => {
    const types = new Set<string>();
    const undescribed = new Set<string>();
    const topics = ['__transaction_state', '__consumer_offsets'];
    for (const fields of (await Promise.all(topics.map(annotateTopic))).flat()) {
      let type = 0;
      for (const { name, description, value } of fields) {
        if (/records\[\d+\]\.key\.type$/.test(name)) {
          type = Number(value);
          types.add(value);
        }
        const isOther = type >= FIRST_SHARE_OR_STREAMS_TYPE && type !== REGEX_RECORD_TYPE;
        if (description.key === 'bytes.stored.field' && !isOther && !/\.(unknown )?tag \d+$/.test(name))
          undescribed.add(name);
      }
    }
    expect([...undescribed]).toEqual([]);
    expect(
      [...types]
        .map(Number)
        .filter((type) => type <= 8 || type === REGEX_RECORD_TYPE)
        .sort((a, b) => a - b),
    ).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 16]);
  });

  test('reports an unknown record type or version and shows the remaining bytes', async () => {
    const id = Buffer.concat([Buffer.from('00000002', 'hex'), Buffer.from('id')]);
    const descriptions = async (key: Buffer, value: Buffer) => {
      const batch = buildBatch({ records: [{ timestamp: 1, key, value, headers: [] }] });
      return (await annotateBatch(batch, undefined, '__transaction_state')).fields
        .filter(({ name }) => /\.(key|value)\b/.test(name) || name.endsWith('.value'))
        .map(
          ({ name, description }) =>
            `${name.replace('records[0].', '')} ${description.key.replace('bytes.', '')}`,
        );
    };
    expect(await descriptions(Buffer.from('0063ffff', 'hex'), Buffer.from('0001', 'hex'))).toEqual([
      'key.type stored.unknownType',
      'key.rest stored.rest',
      'value record.value',
    ]);
    expect((await descriptions(id, Buffer.from('0009abcd', 'hex'))).slice(2)).toEqual([
      'value.version stored.unknownVersion',
      'value.rest stored.rest',
    ]);
  });

  test.each([0, 1] as const)('decodes an offset commit in message format v%i', async (magic) => {
    const row = { group: 'g', topic: 't', partition: 3 };
    const value = { offset: 42, leaderEpoch: -1, metadata: 'm', commitTimestamp: 5, expireTimestamp: 6 };
    const bytes = buildLegacyMessage(
      magic,
      encodeStored(OffsetCommitKey, 1, row),
      encodeStored(OffsetCommitValue, 1, { ...value, topicId: 'AAAAAAAAAAAAAAAAAAAAAA' }),
    );
    const { fields, error } = await explainBatch(bytes, { ...EXPLAIN, topic: '__consumer_offsets' });
    expect(error).toBeNull();
    const values = Object.fromEntries(fields.map((field) => [field.name, field.value]));
    expect(values).toMatchObject({
      'key.type': '1',
      'key.group': 'g',
      'key.partition': '3',
      'value.version': '1',
      'value.offset': '42',
      'value.expireTimestamp': '6',
    });
  });
});

describe('annotation of compressed legacy messages', () => {
  const readMessages = (partition: string) => {
    const bytes = fs.readFileSync(
      `${FIXTURES}/log-dirs/old-formats/data/${partition}/00000000000000000000.log`,
    );
    return [...iterateBatches(bytes)].map((batch) => Buffer.from(batch.batchBytes));
  };

  test('explains absolute inner offsets and the incorrect LZ4 header checksum of format v0', async () => {
    const descriptions = new Set<string>();
    for (const bytes of readMessages('magic0-0')) {
      const { fields, decompressed } = await explainBatch(bytes, { ...EXPLAIN, topic: null });
      for (const { description } of [...fields, ...(decompressed?.fields ?? [])])
        descriptions.add(description.key);
    }
    expect([...descriptions]).toEqual(
      expect.arrayContaining(['bytes.legacy.innerOffset', 'bytes.codec.headerChecksumOld']),
    );
    expect([...descriptions]).not.toContain('bytes.legacy.relativeOffset');
    expect([...descriptions]).not.toContain('bytes.codec.headerChecksumWrong');
  });

  test('converts the relative inner offsets of format v1 to absolute offsets', async () => {
    const checksums = new Set<string>();
    for (const bytes of readMessages('magic1-0')) {
      const { fields, decompressed } = await explainBatch(bytes, { ...EXPLAIN, topic: null });
      for (const { description } of fields)
        if (description.key.includes('headerChecksum')) checksums.add(description.key);
      const relative =
        decompressed?.fields.filter(({ description }) => description.key === 'bytes.legacy.relativeOffset') ??
        [];
      const last = relative.at(-1)?.description.params['offset'];
      if (last !== undefined) expect(String(last)).toBe(fields[0]?.value);
    }
    expect([...checksums]).toEqual(['bytes.codec.headerChecksum']);
  });
});
