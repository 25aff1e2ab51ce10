/**
 * Applies single-bit flips and every truncation to a 10 KB segment, its indexes and a producer snapshot. Segment flips
 * outside batch headers are a seeded sample; `CORRUPTION_EXHAUSTIVE=1` runs them all.
 */
import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { DiskFile } from '#core/base/disk.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import {
  type AuxiliaryEntries,
  type AuxiliaryEntry,
  readOffsetIndexEntries,
  readProducerSnapshotEntries,
  readTimeIndexEntries,
  readTransactionIndexEntries,
} from '#core/inspect/auxiliary/auxiliary-entries.ts';
import { OffsetIndexFile } from '#core/inspect/dump/index-file.ts';
import type { SegmentCorruption } from '#core/inspect/scan/corruption.ts';
import { SegmentScanner } from '#core/inspect/scan/segment-scanner.ts';
import { encodeProducerSnapshot } from '#core/log/producer-state/producer-snapshot.ts';
import { ProducerStateEntry } from '#core/log/producer-state/producer-state-entry.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { BufferFile } from '../support/fakes/buffer-file.ts';
import { buildTestBatch, buildTestMarker } from '../support/log-harness.ts';
import { fixturePath } from '../support/system/files.ts';

const IS_EXHAUSTIVE = process.env['CORRUPTION_EXHAUSTIVE'] === '1';
const BASE_OFFSET = 1000;
const HEADER_SIZE = 61;
const SEGMENT_SIZE = 10_240;
const SAMPLE = 4_000;
/** Allows for an exhaustive run of about 80,000 flips. */
const TIMEOUT_MS = 300_000;

interface ScannedBatch {
  readonly position: number;
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly count: number;
}

/** Builds about 10 KB of plain, transactional, compressed and control batches, with two transactional producers. */
function segment(): Buffer {
  const batches: Buffer[] = [];
  let offset = BASE_OFFSET;
  for (let i = 0; batches.reduce((sum, { length }) => sum + length, 0) < SEGMENT_SIZE; i++) {
    const producerId = 7 + (i % 2);
    const bytes = [
      () => buildTestBatch({ count: 12, valueSize: 60 }),
      () => buildTestBatch({ producerId, sequence: i, count: 10, valueSize: 80, isTransactional: true }),
      () =>
        buildTestBatch({
          producerId,
          sequence: i,
          count: 40,
          valueSize: 100,
          codec: 1,
          isTransactional: true,
        }),
      () => buildTestMarker(i % 8 < 4 ? 'COMMIT' : 'ABORT', { producerId }),
    ][i % 4]?.() as Buffer;
    const batch = new RecordBatch(bytes);
    batch.baseOffset = offset;
    batch.partitionLeaderEpoch = 3;
    offset = batch.lastOffset + 1;
    batches.push(bytes);
  }
  return Buffer.concat(batches);
}

const original = segment();
const file = new BufferFile(Buffer.from(original));

function scan(
  log = file,
  segment = BASE_OFFSET,
): { readonly batches: readonly ScannedBatch[]; readonly faults: readonly SegmentCorruption[] } {
  const scanner = new SegmentScanner(log, { segment, depth: 'contents' });
  const batches: ScannedBatch[] = [];
  const faults: SegmentCorruption[] = [];
  // Each step advances at least one byte, so more steps than bytes means an infinite loop.
  for (let steps = 0; steps <= log.bytes.length + 1; steps++) {
    const step = scanner.next();
    if (step === 'end') return { batches, faults };
    if (step === 'corrupt') faults.push(scanner.corruption as SegmentCorruption);
    if (step !== 'batch') continue;
    const { position, baseOffset, lastOffset, count } = scanner.head;
    batches.push({ position, baseOffset, lastOffset, count });
  }
  throw new Error('the scan does not end');
}

const intactBatches = scan().batches;

/** Returns the index of the batch that contains a byte position. */
function findBatchIndex(at: number): number {
  return intactBatches.findLastIndex(({ position }) => position <= at);
}

function flip(bytes: Buffer, bit: number): void {
  const at = bit >> 3;
  bytes[at] = (bytes[at] as number) ^ (1 << (bit & 7));
}

/** Selects all header bits and, unless the run is exhaustive, a sample of the others. */
function selectBits(size: number, isHeader: (at: number) => boolean): readonly number[] {
  const random = new SeededRandom(4711);
  const share = SAMPLE / (size * 8);
  return Array.from({ length: size * 8 }, (_, bit) => bit).filter(
    (bit) => IS_EXHAUSTIVE || isHeader(bit >> 3) || random.nextFloat() < share,
  );
}

describe('scanning a 10 KB segment', () => {
  test('reports no corruption for an intact file', () => {
    expect(scan().faults).toEqual([]);
    expect(original.length).toBeGreaterThan(10_000);
  });

  test(
    'locates a flipped bit in its batch and reads all other batches',
    () => {
      const wrong: string[] = [];
      const isHeader = (at: number): boolean =>
        at - (intactBatches[findBatchIndex(at)]?.position ?? 0) < HEADER_SIZE;
      for (const bit of selectBits(original.length, isHeader)) {
        flip(file.bytes, bit);
        const { batches, faults } = scan();
        flip(file.bytes, bit);
        const mismatch = describeMismatch(bit >> 3, batches, faults);
        if (mismatch !== null) wrong.push(`bit ${bit}: ${mismatch}`);
      }
      expect(wrong).toEqual([]);
    },
    TIMEOUT_MS,
  );

  test('returns every complete batch of a truncated file and reports the partial one', () => {
    const wrong: number[] = [];
    for (let size = 0; size <= original.length; size++) {
      file.bytes = original.subarray(0, size);
      const { batches, faults } = scan();
      const complete = intactBatches.filter(
        (_, i) => (intactBatches[i + 1]?.position ?? original.length) <= size,
      );
      const end = intactBatches[complete.length]?.position ?? original.length;
      const isRight =
        batches.length === complete.length &&
        (size === end ? faults.length === 0 : faults.length === 1 && faults[0]?.position === end);
      if (!isRight) wrong.push(size);
    }
    file.bytes = Buffer.from(original);
    expect(wrong).toEqual([]);
  });
});

function isSame(a: readonly ScannedBatch[], b: readonly ScannedBatch[]): boolean {
  return (
    a.length === b.length &&
    a.every((batch, i) => {
      const other = b[i] as ScannedBatch;
      return (
        batch.position === other.position &&
        batch.baseOffset === other.baseOffset &&
        batch.lastOffset === other.lastOffset &&
        batch.count === other.count
      );
    })
  );
}

describe('scanning legacy message formats', () => {
  const OLD = fixturePath('log-dirs/old-formats/data');

  test.each(['magic0-0', 'magic1-0', 'mixed-0'])(
    '%s: locates a flipped bit in its message and reads all other messages',
    (name) => {
      const bytes = fs.readFileSync(`${OLD}/${name}/00000000000000000000.log`);
      const read = (
        from: Buffer,
      ): { readonly batches: readonly ScannedBatch[]; readonly faults: readonly SegmentCorruption[] } =>
        scan(new BufferFile(from), 0);
      const intact = read(bytes).batches;
      const wrong: string[] = [];
      for (let bit = 0; bit < bytes.length * 8; bit++) {
        const at = bit >> 3;
        const index = intact.findLastIndex(({ position }) => position <= at);
        const { position } = intact[index] as ScannedBatch;
        // The CRC does not cover the offset or the leader epoch of a v2 batch.
        const isLeaderEpoch = bytes[position + 16] === 2 && at - position >= 12 && at - position < 16;
        if (at - position < 8 || isLeaderEpoch) continue;
        flip(bytes, bit);
        const { batches, faults } = read(bytes);
        flip(bytes, bit);
        const others = intact.filter((_, i) => i !== index);
        const isRight = faults.length === 1 && faults[0]?.position === position && isSame(batches, others);
        if (!isRight) wrong.push(`bit ${bit}: ${faults.map((fault) => fault.position)}, ${batches.length}`);
      }
      expect(wrong).toEqual([]);
    },
  );
});

/** Describes how the scanner mishandled a flip at byte `at`, or returns null if the result is correct. */
function describeMismatch(
  at: number,
  batches: readonly ScannedBatch[],
  faults: readonly SegmentCorruption[],
): string | null {
  const index = findBatchIndex(at);
  const { position, baseOffset } = intactBatches[index] as ScannedBatch;
  const within = at - position;
  const others = intactBatches.filter((_, i) => i !== index);
  // The CRC does not cover the leader epoch, and the scan does not depend on it.
  if (within >= 12 && within < 16)
    return faults.length === 0 && isSame(batches, intactBatches) ? null : 'leader epoch';
  if (faults.length === 0) {
    // A raised base offset in the last batch looks like an offset gap, which the offset summary reports.
    const jumped = batches[index];
    const isGap = within < 8 && index === intactBatches.length - 1 && (jumped?.baseOffset ?? 0) > baseOffset;
    return isGap && isSame(batches.slice(0, index), others) ? null : 'not found';
  }
  if (faults.length > 1) return `${faults.length} corruptions`;
  if (faults[0]?.position !== position) return `found at byte ${faults[0]?.position}, not at ${position}`;
  return isSame(batches, others) ? null : 'other batches are lost or changed';
}

/** Collects all entries and the corruption message, if any. */
function read(entries: AuxiliaryEntries): {
  readonly entries: readonly AuxiliaryEntry[];
  readonly corruption: string | null;
} {
  const read: AuxiliaryEntry[] = [];
  for (let steps = 0; steps < 100_000; steps++) {
    const { done, value } = entries.next();
    if (done === true) return { entries: read, corruption: value?.text ?? null };
    read.push(value);
  }
  throw new Error('the entries do not end');
}

function buildOffsetIndex(): Buffer {
  const bytes = Buffer.alloc(intactBatches.length * 8);
  for (const [i, { lastOffset, position }] of intactBatches.entries()) {
    bytes.writeInt32BE(lastOffset - BASE_OFFSET, i * 8);
    bytes.writeInt32BE(position, i * 8 + 4);
  }
  return bytes.subarray(8);
}

function buildTimeIndex(): Buffer {
  const bytes = Buffer.alloc(intactBatches.length * 12);
  for (const [i, { lastOffset }] of intactBatches.entries()) {
    bytes.writeBigInt64BE(BigInt(1_700_000_000_000 + i * 50), i * 12);
    bytes.writeInt32BE(lastOffset - BASE_OFFSET, i * 12 + 8);
  }
  return bytes;
}

function buildTransactionIndex(): Buffer {
  const bytes = Buffer.alloc(20 * 34);
  for (let i = 0; i < 20; i++) {
    bytes.writeBigInt64BE(7n, i * 34 + 2);
    bytes.writeBigInt64BE(BigInt(BASE_OFFSET + i * 10), i * 34 + 10);
    bytes.writeBigInt64BE(BigInt(BASE_OFFSET + i * 10 + 5), i * 34 + 18);
    bytes.writeBigInt64BE(BigInt(BASE_OFFSET + i * 10 + 6), i * 34 + 26);
  }
  return bytes;
}

function buildProducerSnapshot(): Buffer {
  const entries = Array.from({ length: 20 }, (_, i) => {
    const entry = new ProducerStateEntry(1000 + i);
    const batch = new RecordBatch(buildTestBatch({ producerId: 1000 + i, sequence: i, epoch: 2 }));
    batch.baseOffset = BASE_OFFSET + i;
    entry.addBatch(batch);
    return entry;
  });
  return encodeProducerSnapshot(entries);
}

const AUXILIARY_FILES: readonly {
  readonly name: string;
  readonly bytes: () => Buffer;
  readonly entrySize: number;
  readonly headSize: number;
  readonly open: (auxiliaryFile: DiskFile) => AuxiliaryEntries;
}[] = [
  {
    name: 'an index',
    bytes: buildOffsetIndex,
    entrySize: 8,
    headSize: 0,
    open: (auxiliaryFile) => readOffsetIndexEntries(auxiliaryFile, BigInt(BASE_OFFSET), file),
  },
  {
    name: 'a time index',
    bytes: buildTimeIndex,
    entrySize: 12,
    headSize: 0,
    open: (auxiliaryFile) => readTimeIndexEntries(auxiliaryFile, BigInt(BASE_OFFSET)),
  },
  {
    name: 'a transaction index',
    bytes: buildTransactionIndex,
    entrySize: 34,
    headSize: 0,
    open: (auxiliaryFile) => readTransactionIndexEntries(auxiliaryFile, BigInt(BASE_OFFSET)),
  },
  {
    name: 'a snapshot',
    bytes: buildProducerSnapshot,
    entrySize: 46,
    headSize: 10,
    open: readProducerSnapshotEntries,
  },
];

describe.each(AUXILIARY_FILES)('$name', ({ bytes: make, entrySize, headSize, open }) => {
  const intact = make();
  const auxiliaryFile = new BufferFile(Buffer.from(intact), '/orders-0/00000000000000001000.index');
  const all = read(open(auxiliaryFile)).entries;

  test('returns the complete entries of a truncated file and reports the remainder', () => {
    const wrong: number[] = [];
    for (let size = 0; size <= intact.length; size++) {
      auxiliaryFile.bytes = intact.subarray(0, size);
      const { entries, corruption } = read(open(auxiliaryFile));
      const complete = Math.max(0, Math.floor((size - headSize) / entrySize));
      const isWhole = headSize === 0 ? size % entrySize === 0 : size === intact.length;
      const isRight =
        JSON.stringify(entries) === JSON.stringify(all.slice(0, complete)) &&
        (corruption === null) === isWhole;
      if (!isRight) wrong.push(size);
    }
    auxiliaryFile.bytes = Buffer.from(intact);
    expect(wrong).toEqual([]);
  });

  test('terminates after any bit flip and leaves the preceding entries unchanged', () => {
    const wrong: number[] = [];
    for (let bit = 0; bit < intact.length * 8; bit++) {
      flip(auxiliaryFile.bytes, bit);
      const { entries } = read(open(auxiliaryFile));
      flip(auxiliaryFile.bytes, bit);
      const before = Math.max(0, Math.floor(((bit >> 3) - headSize) / entrySize));
      const isRight =
        bit >> 3 < headSize ||
        JSON.stringify(entries.slice(0, before)) === JSON.stringify(all.slice(0, before));
      if (!isRight) wrong.push(bit);
    }
    expect(wrong).toEqual([]);
  });
});

test('reports any bit flip in an offset index that would make a lookup skip its batch', () => {
  const auxiliaryFile = new BufferFile(buildOffsetIndex());
  const wrong: number[] = [];
  for (let bit = 0; bit < auxiliaryFile.bytes.length * 8; bit++) {
    flip(auxiliaryFile.bytes, bit);
    const { corruption } = read(readOffsetIndexEntries(auxiliaryFile, BigInt(BASE_OFFSET), file));
    if (corruption === null && skipsTargetBatch(auxiliaryFile)) wrong.push(bit);
    flip(auxiliaryFile.bytes, bit);
  }
  expect(wrong).toEqual([]);
});

/** Returns true if any lookup returns a position after the target batch. */
function skipsTargetBatch(auxiliaryFile: DiskFile): boolean {
  const index = new OffsetIndexFile(auxiliaryFile, BigInt(BASE_OFFSET));
  return intactBatches.some(
    ({ baseOffset, position }) => index.lookup(BigInt(baseOffset)).position > position,
  );
}

test('detects every bit flip in a producer snapshot', () => {
  const auxiliaryFile = new BufferFile(buildProducerSnapshot());
  const wrong: number[] = [];
  for (let bit = 0; bit < auxiliaryFile.bytes.length * 8; bit++) {
    flip(auxiliaryFile.bytes, bit);
    if (read(readProducerSnapshotEntries(auxiliaryFile)).corruption === null) wrong.push(bit);
    flip(auxiliaryFile.bytes, bit);
  }
  expect(wrong).toEqual([]);
});
