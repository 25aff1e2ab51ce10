import { describe, expect, test } from 'vitest';
import { SegmentCursor } from '#core/format/segment-cursor.ts';
import { BatchVerifier } from '#core/inspect/scan/batch-verifier.ts';
import { SegmentScanner } from '#core/inspect/scan/segment-scanner.ts';
import { crc32, crc32c } from '#core/protocol/records/checksum.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { BufferFile } from '../../../support/fakes/buffer-file.ts';
import { buildTestBatch } from '../../../support/log-harness.ts';

const MB = 1024 * 1024;

function createVerifier(bytes: Buffer): BatchVerifier {
  const file = new BufferFile(bytes);
  const check = new BatchVerifier(
    new SegmentCursor(file, { end: bytes.length, chunkSize: 1 << 16, reusesBuffer: true }),
    bytes.length,
  );
  expect(check.checkStructure(0)).toBe(true);
  return check;
}

describe('verification of a large batch', () => {
  const large = new RecordBatch(buildTestBatch({ count: 40, valueSize: MB })).batchBytes;

  test('verifies in chunks and yields between them', async () => {
    let yieldCount = 0;
    const yieldIfDue = async () => {
      yieldCount++;
    };
    expect(await createVerifier(large).checkContentsAsync(yieldIfDue)).toBe(true);
    expect(yieldCount).toBeGreaterThanOrEqual(40);
  });

  test('reports a CRC mismatch with the stored and computed values', async () => {
    const changed = Buffer.from(large);
    changed[30 * MB] = (changed[30 * MB] as number) ^ 1;
    const verifier = createVerifier(changed);
    expect(await verifier.checkContentsAsync(() => undefined)).toBe(false);
    const hex = (value: number): string => `0x${value.toString(16).padStart(8, '0')}`;
    const computed = hex(crc32c(changed.subarray(21)));
    expect(verifier.corruption).toMatchObject({ kind: 'crc', position: 0, at: 17 });
    expect(verifier.corruption?.found.text).toBe(
      `stored CRC ${hex(changed.readUInt32BE(17))}, computed CRC ${computed}`,
    );
  });
});

/** Builds an uncompressed v0 message with a null key. */
function buildLegacyMessage(offset: number, valueSize: number): Buffer {
  const bytes = Buffer.alloc(26 + valueSize);
  bytes.writeBigInt64BE(BigInt(offset));
  bytes.writeInt32BE(bytes.length - 12, 8);
  bytes.writeInt32BE(-1, 18);
  bytes.writeInt32BE(valueSize, 22);
  bytes.writeUInt32BE(crc32(bytes.subarray(16)), 12);
  return bytes;
}

describe('a large legacy message', () => {
  test('is verified with CRC-32 even if it is too large to load', async () => {
    const bytes = buildLegacyMessage(0, 33 * MB);
    const verify = async () => {
      const verifier = createVerifier(bytes);
      await verifier.checkContentsAsync(() => undefined);
      return verifier.corruption?.kind;
    };
    expect(await verify()).toBe('too-large');
    bytes[MB] = 1;
    expect(await verify()).toBe('crc');
  });

  test('is readable after an offset gap, for which the scanner reads the next header', () => {
    const file = new BufferFile(Buffer.concat([buildLegacyMessage(5, 2 * MB), buildLegacyMessage(6, 100)]));
    const scanner = new SegmentScanner(file, { segment: 0, depth: 'contents' });
    expect(scanner.next()).toBe('batch');
    expect(scanner.message()).toMatchObject({ offset: 5, isCrcValid: true });
  });
});
