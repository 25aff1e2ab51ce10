import { describe, expect, test } from 'vitest';
import { isTransactional, readSingleBatch } from '#core/broker/replica/produce-validation.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';

function createBatch(isInTransaction = false): Buffer {
  return buildBatch({
    records: [{ timestamp: 1, key: null, value: Buffer.from('v'), headers: [] }],
    producerState: { producerId: 5, producerEpoch: 0, baseSequence: 0, isTransactional: isInTransaction },
  });
}

function mutateBatch(change: (bytes: Buffer) => void): Buffer {
  const bytes = createBatch();
  change(bytes);
  return bytes;
}

describe("validation of a partition's records in Produce", () => {
  test('accepts a single v2 batch', () => {
    const found = readSingleBatch(createBatch(), 12);
    expect(found).toBeInstanceOf(RecordBatch);
    expect((found as RecordBatch).producerId).toBe(5);
  });

  test('ignores a trailing partial batch', () => {
    expect(readSingleBatch(Buffer.concat([createBatch(), createBatch().subarray(0, 30)]), 12)).toBeInstanceOf(
      RecordBatch,
    );
  });

  test.each([
    ['nothing', Buffer.alloc(0), 'INVALID_RECORD'],
    ['a batch that ends before its magic byte', createBatch().subarray(0, 16), 'INVALID_RECORD'],
    ['zeros after a batch', Buffer.concat([createBatch(), Buffer.alloc(12)]), 'CORRUPT_MESSAGE'],
    ['half a batch', createBatch().subarray(0, 40), 'INVALID_RECORD'],
    ['two batches', Buffer.concat([createBatch(), createBatch()]), 'INVALID_RECORD'],
    ['an old format', mutateBatch((bytes) => bytes.writeInt8(1, 16)), 'INVALID_RECORD'],
    ['an unknown format', mutateBatch((bytes) => bytes.writeInt8(3, 16)), 'CORRUPT_MESSAGE'],
    ['a senseless length', mutateBatch((bytes) => bytes.writeInt32BE(13, 8)), 'CORRUPT_MESSAGE'],
    ['a negative length', mutateBatch((bytes) => bytes.writeInt32BE(-1, 8)), 'CORRUPT_MESSAGE'],
  ])('rejects records that contain %s', (_, bytes, error) => {
    expect(readSingleBatch(bytes, 12)).toMatchObject({ error });
  });

  test('accepts zstd only from v7', () => {
    const zstd = mutateBatch((bytes) => bytes.writeInt16BE(4, 21));
    expect(readSingleBatch(zstd, 6)).toMatchObject({ error: 'UNSUPPORTED_COMPRESSION_TYPE' });
    expect(readSingleBatch(zstd, 7)).toBeInstanceOf(RecordBatch);
  });

  test('leaves a batch shorter than its header to the CRC check', () => {
    const short = Buffer.alloc(40);
    short.writeInt32BE(28, 8);
    short.writeInt8(2, 16);
    expect(isTransactional(short)).toBe(false);
    expect(readSingleBatch(short, 3)).toBeInstanceOf(RecordBatch);
  });

  test('detects whether the batch is transactional', () => {
    expect([
      isTransactional(createBatch()),
      isTransactional(createBatch(true)),
      isTransactional(Buffer.alloc(3)),
    ]).toEqual([false, true, false]);
  });
});
