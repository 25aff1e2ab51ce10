import type { CodecRow } from '#core/lab-api/views/experiment-views.ts';
import { measureCodecs } from '../../../experiments/codecs.ts';
import { checkRuns } from '../../benchmark-helpers.ts';
import { KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { text } from './text.ts';

const LOAD = { repeats: 60, rounds: 1, durationMs: 500, ratePerSecond: 2_000 };

/** Claim C16: compares the five compression types on the same records. */
export const codecs: Scenario = {
  id: 'codecs',
  chapter: 'batching',
  claims: ['C16'],
  variants: [KAFKA_4_TV2],
  steps: ['measure', 'compare'],
  question: ['zstd', 'lz4', 'none'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  await context.askQuestion();
  const result = await context.step('measure', () => context.measure(measureCodecs, LOAD));
  await context.step('compare', () => compare(context, result.codecs));
}

function compare(context: ScenarioContext, rows: readonly CodecRow[]): void {
  checkRuns(
    context,
    rows.map(({ producer }) => producer),
    LOAD.rounds,
  );
  const row = (codec: string): CodecRow | undefined => rows.find((candidate) => candidate.codec === codec);
  const ratio = (codec: string): number => row(codec)?.ratio ?? Number.NaN;
  /** Uses the fastest sample, which is the least affected by other processes. */
  const micros = (codec: string): number => row(codec)?.compressMicros.min ?? Number.NaN;
  const best = Math.min(ratio('gzip'), ratio('zstd'));
  const fast = Math.max(ratio('lz4'), ratio('snappy'));
  context.setCorrectAnswer('zstd');
  context.check('ratio', {
    expected: 'gzip, zstd > lz4, snappy',
    observed: formatPerCodec(rows, ({ ratio: value }) => value.toFixed(1)),
    ok: best > fast,
  });
  const slow = Math.min(micros('gzip'), micros('zstd'));
  const quick = Math.max(micros('lz4'), micros('snappy'));
  context.observe('micros', {
    expected: 'lz4, snappy < gzip, zstd',
    observed: formatPerCodec(rows, ({ compressMicros }) => `${Math.round(compressMicros.min)}`),
    isInRange: quick < slow,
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
