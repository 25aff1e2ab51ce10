import fs from 'node:fs';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { inspect } from '#core/inspect/inspect.ts';
import type { PartitionReport } from '#core/inspect/transactions/partition-report.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { createTestDirectory, fixturePath, removeRecursively } from '../support/system/files.ts';

const SOURCE = fixturePath('log-dirs/txn-basic/data/orders-0/00000000000000000000.log');
const directory = createTestDirectory();
const partition = `${directory}/orders-0`;
fs.mkdirSync(partition);
const file = `${partition}/00000000000000000000.log`;
const original = fs.readFileSync(SOURCE);

afterAll(() => removeRecursively(directory));

async function inspectBytes(bytes: Buffer): Promise<PartitionReport> {
  fs.writeFileSync(file, bytes);
  for await (const report of inspect(createNodePlatform().disk, partition)) return report;
  throw new Error('no report');
}

const intactReport = await inspectBytes(original);

/** Counts the records in batches that end at or before `position`. */
function countRecordsBefore(position: number): number {
  return intactReport.batches
    .filter((batch) => batch.position + batch.size <= position)
    .reduce((sum, { count }) => sum + count, 0);
}

test('returns the records of all complete batches in a truncated log and reports a partial batch', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: original.length }), async (size) => {
      const report = await inspectBytes(original.subarray(0, size));
      expect(report.records).toHaveLength(countRecordsBefore(size));
      const isAtBorder =
        size === 0 || intactReport.batches.some((batch) => batch.position + batch.size === size);
      expect(report.damage === null).toBe(isAtBorder);
    }),
    { numRuns: 300 },
  );
});

test('locates a flipped bit in its batch and returns the preceding records unchanged', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: original.length * 8 - 1 }), async (bit) => {
      const bytes = Buffer.from(original);
      const at = bit >> 3;
      bytes[at] = (bytes[at] as number) ^ (1 << (bit & 7));
      const report = await inspectBytes(bytes);
      const batch = intactReport.batches.find(({ position, size }) => at >= position && at < position + size);
      const within = at - (batch?.position ?? 0);
      // Base offset, leader epoch and magic are outside the checksum; a flipped magic can still read as a batch.
      const isUnprotected = within < 8 || (within >= 12 && within < 17);
      if (!isUnprotected) {
        expect(report.damage).toContain(`byte ${batch?.position}:`);
        expect(report.records).toEqual(
          intactReport.records.slice(0, report.records.length).map(ignoreTransactionStatus(report)),
        );
      }
    }),
    { numRuns: 300 },
  );
});

/** Excludes transaction status from the comparison, because it depends on markers after the corruption. */
function ignoreTransactionStatus(report: PartitionReport) {
  return (record: PartitionReport['records'][number], i: number) => ({
    ...record,
    verdict: report.records[i]?.verdict,
    markerOffset: report.records[i]?.markerOffset,
  });
}
