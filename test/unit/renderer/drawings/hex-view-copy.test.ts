import fs from 'node:fs';
import { describe, expect, it } from 'vitest';
import { annotateBatch } from '#core/inspect/annotate/annotate-batch.ts';
import type { ByteField, ByteView } from '#core/inspect/views/byte-views.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import {
  formatForClipboard,
  formatVarintBits,
  getHexDigits,
} from '../../../../renderer/drawings/hex-view/hex-view-copy.ts';
import { parseVarintBits } from '../../../../renderer/drawings/hex-view/varint-bits.ts';
import { fixturePath } from '../../../support/system/files.ts';

const LOG = fixturePath('log-dirs/plain/data/plain-0/00000000000000000000.log');
/** The batch with five headers at byte 106 of a segment written by Apache Kafka. */
const BATCH =
  [...iterateBatches(fs.readFileSync(LOG))].find(({ start }) => start === 106)?.batchBytes ?? Buffer.alloc(0);
const BYTES: ByteView = {
  file: 'x.log',
  position: 106,
  totalSizeBytes: BATCH.length,
  hex: BATCH.toString('hex'),
  ...(await annotateBatch(BATCH)),
};
const describeField = ({ name }: ByteField): string => `describes ${name}`;

function findField(name: string): ByteField {
  return BYTES.fields.find((candidate) => candidate.name === name) as ByteField;
}

describe('copying from the hex view', () => {
  it('formats hex with 16 bytes per line', () => {
    const length = findField('records[0].length');
    expect(formatForClipboard({ bytes: BYTES, field: length, describeField: describeField }, 'hex')).toBe(
      '9c 01',
    );
    const lines = formatForClipboard(
      { bytes: BYTES, field: null, describeField: describeField },
      'hex',
    ).split('\n');
    expect(lines[0]).toBe('00 00 00 00 00 00 00 04 00 00 00 81 00 00 00 00');
    expect(lines.join(' ').split(' ')).toHaveLength(141);
  });

  it('formats JSON with the value, type and file position', () => {
    const json = formatForClipboard(
      { bytes: BYTES, field: findField('producerEpoch'), describeField: describeField },
      'json',
    );
    expect(JSON.parse(json)).toEqual({
      name: 'producerEpoch',
      type: 'int16',
      value: '0',
      position: 157,
      size: 2,
      hex: '00 00',
      description: 'describes producerEpoch',
    });
    const all = JSON.parse(
      formatForClipboard({ bytes: BYTES, field: null, describeField: describeField }, 'json'),
    ) as {
      fields: unknown[];
    };
    expect(all).toMatchObject({ file: 'x.log', position: 106, size: 141 });
    expect(all.fields).toHaveLength(BYTES.fields.length);
  });

  it('formats text with one line per field', () => {
    const lines = formatForClipboard(
      { bytes: BYTES, field: null, describeField: describeField },
      'text',
    ).split('\n');
    expect(lines).toHaveLength(BYTES.fields.length);
    expect(lines[0]).toBe('     106  baseOffset:int64 = 4  [00 00 00 00 00 00 00 04]  describes baseOffset');
    expect(lines).toContain(
      '     167    records[0].length:varint = 78  [9c 01]  describes records[0].length',
    );
  });

  it('separates the continuation bit of each varint byte', () => {
    const { type, at, size } = findField('records[0].length');
    const bits = parseVarintBits(type, getHexDigits(BYTES, { at, size }));
    expect(formatVarintBits(bits ?? { groups: [], raw: '', isZigZag: true })).toBe('1·0011100 0·0000001');
  });
});
