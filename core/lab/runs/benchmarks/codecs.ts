/**
 * Claim C16: compares the compression codecs on the same data. Ratio and speed are measured in the lab
 * process by repeatedly compressing one block. Record latency is measured end to end, with one producer
 * process per codec.
 */

import type { Clock } from '#core/base/clock.ts';
import type { Random } from '#core/base/random.ts';
import {
  CODEC,
  CODECS,
  type CodecName,
  compress,
  decompress,
} from '#core/protocol/compression/compression.ts';
import { LoadValues } from '../../clients/producers/load-values.ts';
import type { Run } from '../runner.ts';
import type { CodecRow } from './benchmark-results.ts';
import { runBenchmark } from './run-benchmark.ts';
import { computeSummaryStats } from './summary-stats.ts';

/** Size of the uncompressed block; also used as batch.size. */
const BLOCK_BYTES = 16_384;
const VALUE_SIZE = 200;

interface CodecsOptions {
  /** Number of times the block is compressed and decompressed. */
  readonly repeats: number;
  readonly rounds: number;
  readonly ratePerSecond: number;
  readonly durationMs: number;
}

type BlockMetrics = Pick<CodecRow, 'ratio' | 'compressMicros' | 'decompressMicros'>;

/**
 * Measures compression ratio, speed and producer latency for each codec.
 * @throws {TaskCancelledError}
 */
export async function measureCodecs(run: Run, options: CodecsOptions): Promise<readonly CodecRow[]> {
  const { repeats, rounds, ratePerSecond, durationMs } = options;
  const block = createBlock(run.lab.platform.random);
  const metricsByCodec = new Map<CodecName, BlockMetrics>();
  for (const codec of CODECS) {
    metricsByCodec.set(codec, await measureBlock(run, CODEC[codec], block, repeats));
  }
  const variants = await runBenchmark(run, {
    experiment: 'codecs',
    contenders: CODECS.map((codec) => ({
      id: codec,
      config: { 'compression.type': codec, 'batch.size': String(BLOCK_BYTES), 'linger.ms': '5' },
    })),
    partitions: 1,
    rounds,
    load: {
      durationMs,
      warmupCount: ratePerSecond,
      valueSize: VALUE_SIZE,
      ratePerSecond,
      inFlightMax: 20_000,
    },
  });
  return variants.map((producer) => ({
    codec: producer.id,
    ...(metricsByCodec.get(producer.id as CodecName) as BlockMetrics),
    producer,
  }));
}

/** Concatenates generated record values into a block of `BLOCK_BYTES` bytes. */
function createBlock(random: Random): Buffer {
  const values = new LoadValues(random, 'json', VALUE_SIZE);
  const parts = Array.from({ length: Math.ceil(BLOCK_BYTES / VALUE_SIZE) }, () => values.next());
  return Buffer.concat(parts).subarray(0, BLOCK_BYTES);
}

async function measureBlock(
  { lab: { clock }, task }: Run,
  codec: number,
  block: Buffer,
  /** Number of times the block is compressed and decompressed. */
  repeats: number,
): Promise<BlockMetrics> {
  const compressed = compress(codec, block);
  const compressMicros: number[] = [];
  const decompressMicros: number[] = [];
  for (let i = 0; i < repeats; i++) {
    compressMicros.push(measureMicros(clock, () => compress(codec, block)));
    decompressMicros.push(measureMicros(clock, () => decompress(codec, compressed)));
    await task.yieldIfDue();
  }
  return {
    ratio: block.length / compressed.length,
    compressMicros: computeSummaryStats(compressMicros),
    decompressMicros: computeSummaryStats(decompressMicros),
  };
}

function measureMicros(clock: Clock, operation: () => void): number {
  const startedMs = clock.monotonicMs();
  operation();
  return (clock.monotonicMs() - startedMs) * 1000;
}
