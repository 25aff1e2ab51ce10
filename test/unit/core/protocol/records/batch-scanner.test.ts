import { describe, expect, test } from 'vitest';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { iterateBatches, nextBatchSize } from '#core/protocol/records/batch-reader.ts';
import { loadKafkaSegments } from '../../../../support/kafka-batches.ts';
import { COMMIT_MARKER, PLAIN_BATCH } from '../../../../support/protocol/record-vectors.ts';

const plain = Buffer.from(PLAIN_BATCH, 'hex');
const marker = Buffer.from(COMMIT_MARKER, 'hex');
const both = Buffer.concat([plain, marker]);

function listBatchPositions(bytes: Buffer, start?: number, end?: number): number[] {
  return [...iterateBatches(bytes, start, end)].map((batch) => batch.start);
}

describe('scanning a buffer of batches', () => {
  test('finds the start of each batch', () => {
    expect(listBatchPositions(both)).toEqual([0, plain.length]);
    expect(listBatchPositions(both, plain.length)).toEqual([plain.length]);
    expect(listBatchPositions(both, 0, plain.length)).toEqual([0]);
    expect(listBatchPositions(Buffer.alloc(0))).toEqual([]);
  });

  test('stops without an error at a truncated batch', () => {
    for (let cut = 0; cut < marker.length; cut++) {
      expect(listBatchPositions(both.subarray(0, plain.length + cut))).toEqual([0]);
    }
  });

  test.each(loadKafkaSegments('old-formats'))(
    'handles every message format version: $name',
    ({ bytes, batches }) => {
      expect(
        [...iterateBatches(bytes)].map(({ start, size, magic }) => ({ position: start, size, magic })),
      ).toEqual(batches.map(({ position, size, magic }) => ({ position, size, magic })));
    },
  );

  test('rejects a length below the minimum of any format', () => {
    for (const length of [13, 0, -1, -2147483648]) {
      const broken = Buffer.from(both);
      broken.writeInt32BE(length, plain.length + 8);
      const seen: number[] = [];
      expect(() => {
        for (const batch of iterateBatches(broken)) seen.push(batch.start);
      }).toThrow(DecodeError);
      expect(seen).toEqual([0]);
    }
  });

  test('rejects an unknown magic', () => {
    for (const magic of [3, -1, 127]) {
      const broken = Buffer.from(plain);
      broken.writeInt8(magic, 16);
      expect(() => nextBatchSize(broken, 0, broken.length)).toThrow(`magic ${magic}`);
    }
  });

  test('rejects a batch shorter than its header', () => {
    const broken = Buffer.from(plain);
    broken.writeInt32BE(48, 8);
    expect(() => listBatchPositions(broken)).toThrow('its 61-byte header');
  });
});
