import { createJsonValue } from '#core/lab/clients/producers/load-values.ts';
import { measureCodecs } from '#core/lab/runs/benchmarks/codecs.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import type { CodecRow } from '#core/lab-api/views/experiment-views.ts';
import { BatchingExample } from '../../batching-example.ts';
import { checkBenchmarkRuns, createBar } from '../../benchmark-helpers.ts';
import { BATCH_SETTINGS, VISIBLE_VALUE_SIZE } from '../../producer-helpers.ts';
import { text } from './text.ts';

const LOAD = { repeats: 60, rounds: 1, durationMs: 500, ratePerSecond: 2_000 };
/** The size to which a record's name is padded, so that the JSON after it does not appear in the record's diagram label. */
const LABEL_BYTES = 32;

/** Claim C16: compares the five compression types on the same records. */
export const codecs: Scenario = {
  id: 'codecs',
  chapter: 'batching',
  claims: ['C16'],
  variants: [KAFKA_4_TV2],
  steps: ['records', 'compress', 'measure', 'compare'],
  lesson: { diagram: 'producer', settings: BATCH_SETTINGS },
  question: ['zstd', 'lz4', 'none'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const example = await BatchingExample.start(context, ['records', 'compress'], {
    plain: { settings: { 'compression.type': 'none' } },
    compressed: { settings: { 'compression.type': 'lz4' } },
  });
  await context.step('records', async () => {
    const { random } = context.lab.platform;
    for (let i = 0; i < 3; i++)
      await example.send({ size: LABEL_BYTES, body: createJsonValue(random, VISIBLE_VALUE_SIZE, i) });
  });
  await context.step('compress', async () => {
    await example.finish();
    const [plainBytes, compressedBytes] = example.buildDiagrams().map(({ batches }) => batches[0]?.sentBytes);
    Object.assign(context.textParams, { plainBytes, compressedBytes });
  });
  context.askQuestion();
  const result = await context.step('measure', async () => {
    const measured = await context.measure(measureCodecs, LOAD);
    context.addChart(
      'ratio',
      measured.codecs.map(({ codec, ratio }) => createBar(codec, ratio)),
    );
    return measured;
  });
  await context.step('compare', () => compare(context, result.codecs));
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
  context.setCorrectAnswer('zstd');
  context.check('ratio', {
    expected: 'gzip, zstd > lz4, snappy',
    observed: formatPerCodec(rows, ({ ratio: value }) => value.toFixed(1)),
    ok: gzipZstdMinRatio > lz4SnappyMaxRatio,
  });
  context.addChart(
    'micros',
    rows.map(({ codec }) => createBar(codec, micros(codec))),
  );
  const gzipZstdMinMicros = Math.min(micros('gzip'), micros('zstd'));
  const lz4SnappyMaxMicros = Math.max(micros('lz4'), micros('snappy'));
  context.observe('micros', {
    expected: 'lz4, snappy < gzip, zstd',
    observed: formatPerCodec(rows, ({ compressMicros }) => `${Math.round(compressMicros.min)}`),
    isInRange: lz4SnappyMaxMicros < gzipZstdMinMicros,
  });
  const p50 = formatPerCodec(rows, ({ producer }) => producer.summary.p50Ms.median.toFixed(1));
  context.observe('p50', { observed: p50 });
  const decompress = formatPerCodec(rows, ({ decompressMicros }) => `${Math.round(decompressMicros.min)}`);
  context.observe('decompress', { observed: decompress });
  context.setConclusion('C16', {
    kind: 'measured',
    value: `gzip × ${ratio('gzip').toFixed(1)}, zstd × ${ratio('zstd').toFixed(1)}, lz4 × ${ratio('lz4').toFixed(1)}, snappy × ${ratio('snappy').toFixed(1)}`,
  });
}

function formatPerCodec(rows: readonly CodecRow[], formatValue: (row: CodecRow) => string): string {
  return rows.map((row) => `${row.codec}=${formatValue(row)}`).join(', ');
}
