import fs from 'node:fs';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { Task } from '#core/base/task.ts';
import { explainBatch } from '#core/inspect/annotate/explain-batch.ts';
import { computeOffsetSummary } from '#core/inspect/summary/offset-summary.ts';
import type { PartitionSummaryView } from '#core/inspect/views/summary-views.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { buildTestBatch, buildTestMarker } from '../support/log-harness.ts';
import { createTestDirectory, removeRecursively } from '../support/system/files.ts';

const directory = createTestDirectory();
const partition = `${directory}/orders-0`;
fs.mkdirSync(partition);
afterAll(() => removeRecursively(directory));

/** Describes a generated batch and whether it is still in the log. */
interface BatchSpec {
  readonly kind: 'plain' | 'transactional' | 'commit' | 'abort';
  readonly producerId: number;
  readonly count: number;
  readonly exists: boolean;
}

const batchSpecs = fc.array(
  fc.record({
    kind: fc.constantFrom('plain' as const, 'transactional' as const, 'commit' as const, 'abort' as const),
    producerId: fc.integer({ min: 1, max: 3 }),
    count: fc.integer({ min: 1, max: 4 }),
    exists: fc.boolean(),
  }),
  { minLength: 1, maxLength: 30 },
);

/** Builds a log in which removed batches leave offset gaps. The first batch is always kept. */
function buildLog(specs: readonly BatchSpec[]): Buffer {
  let offset = 0;
  const batches: Buffer[] = [];
  for (const [i, { kind, producerId, count, exists }] of specs.entries()) {
    const bytes = encodeBatch({ kind, producerId, count });
    const batch = new RecordBatch(bytes);
    batch.baseOffset = offset;
    offset = batch.lastOffset + 1;
    if (exists || i === 0) batches.push(bytes);
  }
  return Buffer.concat(batches);
}

function encodeBatch({ kind, producerId, count }: Omit<BatchSpec, 'exists'>): Buffer {
  if (kind === 'plain') return buildTestBatch({ count });
  if (kind === 'transactional') return buildTestBatch({ count, producerId, isTransactional: true });
  return buildTestMarker(kind === 'commit' ? 'COMMIT' : 'ABORT', { producerId });
}

async function summarizeLog(log: Buffer): Promise<PartitionSummaryView> {
  fs.writeFileSync(`${partition}/00000000000000000000.log`, log);
  const { disk, clock } = createNodePlatform();
  const options = { path: partition, topic: null, partition: 0, depth: 'records' } as const;
  return (await computeOffsetSummary({ disk, clock }, options, new Task({ clock })))
    .partitions[0] as PartitionSummaryView;
}

/** Returns the number of all offsets and of gap offsets. Asserts that the listed gaps match the counts. */
function sumOffsets({ counts, holes }: PartitionSummaryView): {
  readonly all: number;
  readonly holes: number;
} {
  const { plain, committed, aborted, open, ...rest } = counts;
  const gapOffsetCount = Object.values(rest).reduce((sum, count) => sum + count, 0);
  expect(holes.reduce((sum, gap) => sum + gap.toOffset - gap.fromOffset + 1, 0)).toBe(gapOffsetCount);
  return { all: plain + committed + aborted + open + gapOffsetCount, holes: gapOffsetCount };
}

test('counts every offset once and lists every gap when arbitrary batches are removed (INV-17)', async () => {
  await fc.assert(
    fc.property(batchSpecs, async (specs) => {
      const summary = await summarizeLog(buildLog(specs));
      expect(sumOffsets(summary).all).toBe(summary.logEndOffset);
      expect(summary.corruptions.filter(({ kind }) => kind !== 'side-file')).toEqual([]);
      const retained = specs.filter(({ exists }, i) => exists || i === 0);
      const { plain, committed, aborted, open } = summary.counts;
      const data = retained.filter(({ kind }) => kind === 'plain' || kind === 'transactional');
      expect(plain + committed + aborted + open).toBe(data.reduce((sum, { count }) => sum + count, 0));
    }),
    { numRuns: 150 },
  );
});

test('counts every offset of a corrupt log once, up to the last valid offset (INV-17)', async () => {
  await fc.assert(
    fc.property(
      batchSpecs,
      fc.array(fc.record({ at: fc.nat(), xor: fc.integer({ min: 1, max: 255 }) }), {
        minLength: 1,
        maxLength: 4,
      }),
      async (specs, flips) => {
        const log = buildLog(specs);
        for (const { at, xor } of flips) log[at % log.length] = (log[at % log.length] as number) ^ xor;
        const summary = await summarizeLog(log);
        expect(sumOffsets(summary).all).toBe(summary.logEndOffset);
      },
    ),
    { numRuns: 150 },
  );
});

test('annotates a corrupt or truncated batch without throwing or overlapping fields', async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom('orders', '__transaction_state', '__consumer_offsets'),
      fc.integer({ min: 0, max: 4 }),
      fc.array(fc.record({ at: fc.nat(), xor: fc.integer({ min: 0, max: 255 }) }), { maxLength: 6 }),
      fc.nat(400),
      async (topic, codec, flips, cut) => {
        const batchBytes = buildTestBatch({ count: 3, codec: codec === 4 ? 1 : codec, valueSize: 40 });
        for (const { at, xor } of flips)
          batchBytes[at % batchBytes.length] = (batchBytes[at % batchBytes.length] as number) ^ xor;
        const bytes = batchBytes.subarray(0, Math.max(0, batchBytes.length - cut));
        const { fields, error } = await explainBatch(bytes, {
          shownBytesMax: 65536,
          topic,
          yieldIfDue: () => undefined,
        });
        let end = 0;
        for (const { at, size } of fields) {
          expect(at).toBeGreaterThanOrEqual(end);
          end = at + size;
        }
        expect(end).toBeLessThanOrEqual(Math.max(bytes.length, batchBytes.length));
        if (error !== null) expect(error.at).toBeLessThanOrEqual(bytes.length);
      },
    ),
    { numRuns: 300 },
  );
});
