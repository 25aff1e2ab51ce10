import { describe, expect, test } from 'vitest';
import type {
  BenchmarkVariantView,
  ExperimentResultView,
  RunMetrics,
} from '#core/lab-api/views/experiment-views.ts';
import {
  buildRunRows,
  formatResultJson,
  formatRunsCsv,
} from '../../../../../renderer/features/experiments/result-sections.ts';

const RUN: RunMetrics = {
  acknowledged: 100,
  failed: 0,
  elapsedMs: 50,
  recordsPerSecond: 2_000,
  megabytesPerSecond: 0.2,
  p50Ms: 1.5,
  p90Ms: 2,
  p99Ms: 3,
  maxMs: 4,
  cpuMs: 20,
  requests: 10,
  batches: 10,
  recordsPerBatch: 10,
  bytesOnDisk: 11_000,
  ratio: 0.9,
  recordsByPartition: [100],
};
const createVariant = (id: string): BenchmarkVariantView =>
  ({
    id,
    config: {},
    profile: '4.x',
    release: null,
    runs: [RUN, RUN],
    summary: {},
  }) as unknown as BenchmarkVariantView;
const RESULT: ExperimentResultView = {
  experiment: 'acks',
  result: {
    throughput: [createVariant('acks-0'), createVariant('acks-1')],
    latency: [createVariant('acks-0')],
  },
  atMs: 1,
  tookMs: 2,
};

describe('copying experiment results', () => {
  test('formats CSV with a header and one line per run of each variant', () => {
    const lines = formatRunsCsv(buildRunRows(RESULT)).trimEnd().split('\n');
    expect(lines).toHaveLength(1 + 6);
    expect(lines[0]?.startsWith('section,contender,run,')).toBe(true);
    const columns = lines.map((line) => line.split(',').length);
    expect(new Set(columns).size).toBe(1);
    expect(lines[1]).toContain('acks-0');
  });

  test('formats JSON with every run and the machine description', () => {
    const machine = { cpuModel: 'M', cores: 2, memoryBytes: 1, runtime: 'Node 24', system: 'linux x64' };
    expect(JSON.parse(formatResultJson(machine, RESULT))).toEqual({ machine, ...RESULT });
  });
});
