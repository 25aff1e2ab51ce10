/**
 * Claim C16: compares the compression codecs on the same data. Ratio and speed are measured in the lab process by
 * repeatedly compressing one block. Record latency is measured end to end, with one producer process per codec.
 */

import { type Clock, sleep } from '#core/base/clock.ts';
import type { Random } from '#core/base/random.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import type { CodecRow, CodecsResult } from '#core/lab-api/views/experiment-views.ts';
import type { CodecName } from '#core/protocol/compression/compression.ts';
import {
  CODEC,
  CODECS,
  compress,
  compressAsync,
  decompress,
  decompressAsync,
  hasSyncSupport,
} from '#core/protocol/compression/compression.ts';
import { LoadValues } from '../producers/load-values.ts';
import type { ExperimentContext } from './experiment-context.ts';
import type { ExperimentControl } from './experiment-control.ts';
import { runBenchmark } from './run-benchmark.ts';
import { computeSummaryStats } from './summary-stats.ts';

export interface CodecsOptions {
  /** Size of the uncompressed block; also used as batch.size. */
  readonly blockBytes: number;
  /** Number of times the block is compressed and decompressed. */
  readonly repeats: number;
  readonly rounds: number;
  readonly valueSize: number;
  readonly ratePerSecond: number;
  readonly durationMs: number;
}

export const CODECS_DEFAULTS: CodecsOptions = {
  blockBytes: 16_384,
  repeats: 200,
  rounds: 3,
  valueSize: 200,
  ratePerSecond: 5_000,
  durationMs: 2_000,
};

/** Time after which the measurement yields to the event loop. */
const SLICE_MS = 4;

type BlockMetrics = Pick<CodecRow, 'ratio' | 'compressMicros' | 'decompressMicros'>;

/**
 * Measures compression ratio, speed and producer latency for each codec.
 * @throws {TaskCancelledError}
 */
export async function measureCodecs(
  context: ExperimentContext & { readonly platform: { readonly random: Random } },
  options: Partial<CodecsOptions> = {},
  control: ExperimentControl = {},
): Promise<CodecsResult> {
  const { blockBytes, repeats, rounds, ...rest } = { ...CODECS_DEFAULTS, ...options };
  const { valueSize, ratePerSecond, durationMs } = rest;
  const block = createBlock(context.platform.random, valueSize, blockBytes);
  const blocks = new Map<CodecName, BlockMetrics>();
  for (const codec of CODECS) {
    blocks.set(codec, await measureBlock(context.clock, CODEC[codec], block, repeats, control.signal));
  }
  const variants = await runBenchmark(
    context,
    {
      experiment: 'codecs',
      contenders: CODECS.map((codec) => ({
        id: codec,
        config: { 'compression.type': codec, 'batch.size': String(blockBytes), 'linger.ms': '5' },
      })),
      partitions: 1,
      rounds,
      load: {
        durationMs,
        warmupCount: ratePerSecond,
        keys: 'none',
        valueSize,
        valueKind: 'json',
        ratePerSecond,
        inFlightMax: 20_000,
      },
    },
    control,
  );
  const codecs = variants.map((producer) => ({
    codec: producer.id,
    ...(blocks.get(producer.id as CodecName) as BlockMetrics),
    producer,
  }));
  return { blockBytes, codecs };
}

/** Concatenates generated record values into a block of `blockBytes` bytes. */
function createBlock(random: Random, valueSize: number, blockBytes: number): Buffer {
  const values = new LoadValues(random, 'json', valueSize);
  const parts = Array.from({ length: Math.ceil(blockBytes / valueSize) }, () => values.next());
  return Buffer.concat(parts).subarray(0, blockBytes);
}

async function measureBlock(
  clock: Clock,
  codec: number,
  block: Buffer,
  repeats: number,
  signal: AbortSignal | undefined,
): Promise<BlockMetrics> {
  const isSync = hasSyncSupport(codec);
  const compressBlock = (): Buffer | Promise<Buffer> => (isSync ? compress : compressAsync)(codec, block);
  const compressed = await compressBlock();
  const decompressBlock = (): Buffer | Promise<Buffer> =>
    (isSync ? decompress : decompressAsync)(codec, compressed);
  const compressMicros: number[] = [];
  const decompressMicros: number[] = [];
  let sliceMs = clock.monotonicMs();
  for (let i = 0; i < repeats; i++) {
    compressMicros.push(await measureMicros(clock, compressBlock));
    decompressMicros.push(await measureMicros(clock, decompressBlock));
    if (clock.monotonicMs() - sliceMs < SLICE_MS) continue;
    if (signal?.aborted === true) throw new TaskCancelledError();
    await sleep(clock, 0);
    sliceMs = clock.monotonicMs();
  }
  return {
    ratio: block.length / compressed.length,
    compressMicros: computeSummaryStats(compressMicros),
    decompressMicros: computeSummaryStats(decompressMicros),
  };
}

/** Times an operation. A synchronous result is not awaited, to keep scheduling delay out of the measurement. */
async function measureMicros(clock: Clock, operation: () => Buffer | Promise<Buffer>): Promise<number> {
  const startedMs = clock.monotonicMs();
  const result = operation();
  if (result instanceof Promise) await result;
  return (clock.monotonicMs() - startedMs) * 1000;
}
