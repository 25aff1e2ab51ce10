import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { RunningLab } from '#core/host/running-lab.ts';
import { startLab } from '#core/host/start-lab.ts';
import { measureIdempotenceCost } from '#core/lab/runs/benchmarks/idempotence-cost.ts';
import { type BenchmarkLoad, runBenchmark } from '#core/lab/runs/benchmarks/run-benchmark.ts';
import { Run } from '#core/lab/runs/runner.ts';

const LOAD: BenchmarkLoad = {
  count: 300,
  warmupCount: 50,
  valueSize: 100,
  valueKind: 'json',
  ratePerSecond: 0,
  inFlightMax: 100,
};
const ROUND_ROBIN = { id: 'turns', config: { 'partitioner.class': 'RoundRobinPartitioner' } };
const STICKY = { id: 'sticky', config: {} };
const OPTIONS = {
  experiment: 'test',
  contenders: [ROUND_ROBIN, STICKY],
  partitions: 3,
  brokers: 3,
  rounds: 2,
  load: LOAD,
} as const;

let running: RunningLab;
beforeAll(async () => {
  running = await startLab({ port: 0 });
});
afterAll(() => running.stop());

describe('a producer benchmark', () => {
  test('runs each variant once per round, excludes the warm-up, and cleans up', async () => {
    const { lab } = running;
    const [roundRobin, sticky] = await runBenchmark(new Run(lab), OPTIONS);
    for (const variant of [roundRobin, sticky]) {
      expect(variant?.runs).toHaveLength(2);
      expect(variant?.summary.acknowledged).toEqual({ median: 300, min: 300, max: 300 });
      expect(variant?.summary.failed.max).toBe(0);
      for (const { recordsByPartition } of variant?.runs ?? []) {
        expect(recordsByPartition.reduce((sum, count) => sum + count, 0)).toBe(300);
      }
    }
    expect(roundRobin?.runs[0]?.recordsByPartition).toEqual([100, 100, 100]);
    expect(lab.processes.all()).toEqual([]);
    expect(lab.topicNames()).toEqual([]);
  });
});

test('measures the cost of idempotence in paired runs that differ only in enable.idempotence', async () => {
  const { lab } = running;
  const load = { pairs: 3, runsPerPair: 2, warmupCount: 50, count: 300, runMsMax: 60_000 };
  const { idempotent, plain, pairs, costPercent } = await measureIdempotenceCost(new Run(lab), load);
  expect([idempotent.config, plain.config]).toEqual([
    { acks: 'all', 'batch.size': '16384', 'enable.idempotence': 'true' },
    { acks: 'all', 'batch.size': '16384', 'enable.idempotence': 'false' },
  ]);
  expect([idempotent.runs.length, plain.runs.length, pairs.length]).toEqual([6, 6, 3]);
  const [, middle] = pairs.toSorted((a, b) => a - b);
  expect(costPercent).toEqual({ median: middle, min: Math.min(...pairs), max: Math.max(...pairs) });
});
