/**
 * Compares batch boundaries with those recorded from kafka-clients 4.3.1 by test/compat/java/BatchBoundaries.java.
 *
 * A boundary depends on the compression ratio of earlier batches, which varies by library. Tests with drains therefore
 * feed the recorded ratios to the estimator and compare record counts and uncompressed sizes. Without drains no ratio
 * is observed, so those tests run the full producer with its own codecs.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { CompressionRatioEstimator } from '#core/client/producer/batching/batch-factory.ts';
import { CODEC, CODECS, type CodecName } from '#core/protocol/compression/compression.ts';
import {
  type AppendableRecord,
  BatchBuilder,
  batchSizeUpperBound,
} from '#core/protocol/records/batch-builder.ts';
import { readRecordsAsync } from '#core/protocol/records/batch-reader.ts';
import { ClientHarness } from '../../../../../support/client/client-harness.ts';

/** Record count, uncompressed bytes, compressed bytes, and the compression ratio as float32 bits. */
type RecordedBatch = readonly [records: number, bytes: number, compressed: number, ratioBits: number];
type ByCodec = { readonly [codec in CodecName]: readonly RecordedBatch[] };

interface Sequence {
  readonly batchSize: number;
  readonly steps: string;
  readonly batches: ByCodec;
  readonly undrained: ByCodec;
}

const SEQUENCES: readonly Sequence[] = JSON.parse(
  readFileSync(
    new URL('../../../../../fixtures/producer-parity/batch-boundaries.json', import.meta.url),
    'utf8',
  ),
);
const FIRST_TIMESTAMP = 1_700_000_000_000;

function decodeRatio([, , , bits]: RecordedBatch): number {
  return new Float32Array(new Int32Array([bits]).buffer)[0] as number;
}

/** Parses a sequence into records, with undefined for each drain. */
function parseSteps({ steps }: Sequence): readonly (AppendableRecord | undefined)[] {
  let timestamp = FIRST_TIMESTAMP;
  return steps.split(' ').map((step) => {
    if (step === 'd') return undefined;
    const [key = 0, value = 0, headers = 0, delayMs = 0] = step.slice(2).split('/').map(Number);
    timestamp += delayMs;
    return {
      timestamp,
      key: key < 0 ? null : Buffer.alloc(key),
      value: Buffer.alloc(value),
      headers: Array.from({ length: headers }, () => ({ key: 'h', value: Buffer.alloc(10) })),
    };
  });
}

/** Batches a sequence using the recorded ratios. Returns each batch's record count and uncompressed size. */
function simulateBatching(sequence: Sequence, codec: CodecName): readonly (readonly [number, number])[] {
  const recorded = sequence.batches[codec];
  const ratio = new CompressionRatioEstimator();
  const queue: BatchBuilder[] = [];
  const drained: [number, number][] = [];
  let open: BatchBuilder | undefined;
  const drain = (): void => {
    const first = queue.shift();
    if (first === undefined) return;
    if (first === open) open = undefined;
    const batch = recorded[drained.length];
    if (batch !== undefined) ratio.update('t', decodeRatio(batch));
    drained.push([first.recordCount, first.recordsSize]);
  };
  for (const record of parseSteps(sequence)) {
    if (record === undefined) {
      drain();
    } else if (open?.tryAppend(record) === undefined) {
      const writeLimit = Math.max(sequence.batchSize, batchSizeUpperBound(record));
      open = new BatchBuilder({ codec: CODEC[codec], writeLimit, compressionRatio: ratio.estimate('t') });
      open.append(record);
      queue.push(open);
    }
  }
  while (queue.length > 0) drain();
  return drained;
}

const toCounts = (batches: readonly RecordedBatch[]) => batches.map(([records, bytes]) => [records, bytes]);

describe.each(CODECS)('batch boundaries of 50 record sequences with compression %s', (codec) => {
  test('match Java when batches are drained between appends', () => {
    for (const sequence of SEQUENCES) {
      expect(simulateBatching(sequence, codec)).toEqual(toCounts(sequence.batches[codec]));
    }
  });

  test('match Java in the full producer before any compression ratio is observed', async () => {
    for (const sequence of SEQUENCES) {
      const harness = new ClientHarness({ topics: { t: 1 } });
      const producer = harness.producer({
        'batch.size': `${sequence.batchSize}`,
        'linger.ms': '60000',
        'compression.type': codec,
      });
      await harness.settle(producer.partitionsFor('t'));
      for (const record of parseSteps(sequence))
        if (record !== undefined) void producer.send({ topic: 't', ...record });
      const flushed = producer.flush();
      await harness.settle(flushed);
      const batches = harness.broker.logs.get('t-0') ?? [];
      const records = await Promise.all(batches.map((batch) => readRecordsAsync(batch)));
      expect(records.map((list) => [list.length, (list.at(-1)?.end ?? 0) - (list[0]?.start ?? 0)])).toEqual(
        toCounts(sequence.undrained[codec]),
      );
    }
  });
});
