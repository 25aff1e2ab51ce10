import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readRecordViews } from '#core/inspect/record-views.ts';
import type { RecordSlice } from '#core/inspect/views/log-views.ts';
import { CODEC } from '#core/protocol/compression/compression.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';

/** Distances between consecutive record offsets, simulating gaps left by compaction. */
const steps = fc.array(fc.integer({ min: 1, max: 5 }), { minLength: 501, maxLength: 900 });
const BASE = 1_000;

function buildSparseBatch(
  distances: readonly number[],
  codec: number,
): { batch: RecordBatch; offsets: number[] } {
  let offsetDelta = -1;
  const records = distances.map((by, i) => {
    offsetDelta += by;
    return { offsetDelta, timestamp: 0, key: Buffer.from(`k${i}`), value: null, headers: [] };
  });
  const batch = new RecordBatch(buildBatch({ records, codec, baseOffset: BASE }));
  return { batch, offsets: records.map((record) => BASE + record.offsetDelta) };
}

const reading = { topic: null, yieldIfDue: () => undefined };

interface Page {
  readonly offsets: readonly number[];
  readonly slice: RecordSlice;
}

async function readPage(
  batch: RecordBatch,
  query: { readonly from: number; readonly direction: 'up' | 'down'; readonly recordsMax: number },
): Promise<Page> {
  const isDown = query.direction === 'down';
  const { records, slice } = await readRecordViews(
    batch,
    {
      fromOffset: isDown ? 0 : query.from,
      untilOffset: isDown ? query.from : Infinity,
      recordsMax: query.recordsMax,
      takesFromEnd: isDown,
    },
    reading,
  );
  if (slice === undefined) throw new Error('the batch came whole');
  return { offsets: records.map(({ offset }) => offset), slice };
}

describe('paging through a large batch', () => {
  test('returns every record exactly once when paging in both directions from any offset', async () => {
    await fc.assert(
      fc.property(
        steps,
        fc.double({ min: 0, max: 1, noNaN: true }),
        fc.integer({ min: 20, max: 700 }),
        fc.constantFrom(CODEC.none, CODEC.gzip),
        async (distances, part, recordsMax, codec) => {
          const { batch, offsets } = buildSparseBatch(distances, codec);
          const begin = BASE + Math.floor(part * (batch.lastOffset - BASE));
          const up: Page[] = [];
          for (let from = begin; from <= batch.lastOffset; from = (up.at(-1)?.slice.to ?? from) + 1)
            up.push(await readPage(batch, { from, direction: 'up', recordsMax }));
          const down: Page[] = [];
          for (let from = begin - 1; from >= BASE; from = (down.at(-1)?.slice.from ?? from) - 1)
            down.push(await readPage(batch, { from, direction: 'down', recordsMax }));
          const pages = [...down.toReversed(), ...up];
          expect(pages.flatMap((result) => result.offsets)).toEqual(offsets);
          let index = 0;
          let next = BASE;
          for (const { offsets: pageOffsets, slice } of pages) {
            expect(pageOffsets.length).toBeLessThanOrEqual(recordsMax);
            expect(slice.from).toBe(next);
            expect(slice.index).toBe(index);
            next = slice.to + 1;
            index += pageOffsets.length;
          }
          expect(next).toBe(batch.lastOffset + 1);
        },
      ),
      { numRuns: 40 },
    );
  });
});
