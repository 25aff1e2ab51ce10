import type { CodecRow } from '#core/lab/runs/benchmarks/benchmark-results.ts';
import { measureCodecs } from '#core/lab/runs/benchmarks/codecs.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { checkBenchmarkRuns, createBar } from '../../benchmark-helpers.ts';
import { text } from './text.ts';

const LOAD = { repeats: 60, rounds: 1, durationMs: 500, ratePerSecond: 2_000 };

/** Claim C16: compares the five compression types on the same records. */
export const codecs: Scenario = {
  id: 'codecs',
  chapter: 'batching',
  claims: ['C16'],
  variants: [KAFKA_4_TV2],
  steps: ['measure', 'compare'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const rows = await context.step('measure', async () => {
    const measured = await context.measure(measureCodecs, LOAD);
    context.addChart(
      'ratio',
      measured.map(({ codec, ratio }) => createBar(codec, ratio)),
    );
    return measured;
  });
  await context.step('compare', () => compare(context, rows));
}

function compare(context: ScenarioContext, rows: readonly CodecRow[]): void {
  checkBenchmarkRuns(
    context,
    rows.map(({ producer }) => producer),
    LOAD.rounds,
  );
  const row = (codec: string): CodecRow | undefined => rows.find((candidate) => candidate.codec === codec);
  const ratio = (codec: string): number => row(codec)?.ratio ?? Number.NaN;
  /** Uses the fastest sample, which is the least affected by other processes. */
  const micros = (codec: string): number => row(codec)?.compressMicros.min ?? Number.NaN;
  const gzipZstdMinRatio = Math.min(ratio('gzip'), ratio('zstd'));
  const lz4SnappyMaxRatio = Math.max(ratio('lz4'), ratio('snappy'));
  context.check('ratio', {
    expected: 'gzip, zstd > lz4, snappy',
    observed: formatPerCodec(rows, ({ ratio: value }) => `${value.toFixed(1)}×`),
    ok: gzipZstdMinRatio > lz4SnappyMaxRatio,
    supportsClaim: gzipZstdMinRatio > lz4SnappyMaxRatio,
  });
  context.addChart(
    'micros',
    rows.map(({ codec }) => createBar(codec, micros(codec))),
  );
  const gzipZstdMinMicros = Math.min(micros('gzip'), micros('zstd'));
  const lz4SnappyMaxMicros = Math.max(micros('lz4'), micros('snappy'));
  context.observe('micros', {
    expected: 'lz4, snappy < gzip, zstd',
    observed: formatPerCodec(rows, ({ compressMicros }) => `${Math.round(compressMicros.min)} µs`),
    isInRange: lz4SnappyMaxMicros < gzipZstdMinMicros,
  });
  const p50 = formatPerCodec(rows, ({ producer }) => `${producer.summary.p50Ms.median.toFixed(1)} ms`);
  context.observe('p50', { observed: p50 });
  const decompress = formatPerCodec(rows, ({ decompressMicros }) => `${Math.round(decompressMicros.min)} µs`);
  context.observe('decompress', { observed: decompress });
  context.setConclusion('C16', {
    kind: 'measured',
    value: `gzip × ${ratio('gzip').toFixed(1)}, zstd × ${ratio('zstd').toFixed(1)}, lz4 × ${ratio('lz4').toFixed(1)}, snappy × ${ratio('snappy').toFixed(1)}`,
  });
}

function formatPerCodec(rows: readonly CodecRow[], formatValue: (row: CodecRow) => string): string {
  return rows.map((row) => `${row.codec}=${formatValue(row)}`).join(', ');
}
