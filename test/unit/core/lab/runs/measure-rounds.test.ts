import { expect, test } from 'vitest';
import type { Variant } from '#core/lab/runs/benchmarks/run-benchmark.ts';
import { measureRounds } from '#core/lab/runs/compare/measure-rounds.ts';
import type { CompareView } from '#core/lab-api/compare/compare-contract.ts';
import { SimClock } from '#core/sim/sim-clock.ts';

const RECORDS = 1000;

/** Returns the number of rounds for two values whose times vary threefold. Each run takes 100 ms. */
async function countRounds(setting: string, sizes: readonly number[]): Promise<number> {
  const clock = new SimClock();
  const variants = sizes.map((bytesOnDisk) => {
    let runCount = 0;
    const measure = async () => {
      await clock.advance(100);
      const p50Ms = runCount++ % 2 === 0 ? 10 : 30;
      const counts = { stored: RECORDS, acknowledged: RECORDS, failed: 0, batches: 10, requests: 10 };
      const rates = { p50Ms, recordsPerSecond: RECORDS / p50Ms, recordsPerBatch: 100, compressionRatio: 1 };
      return { ...counts, ...rates, bytesOnDisk, recordsByPartition: [RECORDS], errors: [] as string[] };
    };
    return { measure } as unknown as Variant;
  });
  const plan = { setting, values: ['a', 'b'], partitions: 1, rate: 0 };
  const workload = { records: RECORDS, bytes: 300 * RECORDS } as CompareView['workload'];
  return (await measureRounds(clock, variants, { plan, workload }, () => undefined)).rounds;
}

test('adds rounds for noisy times until its budget ends', async () => {
  expect(await countRounds('enable.idempotence', [9000, 9000])).toBe(50);
});

test('adds none if five rounds show the effect that the setting is about', async () => {
  expect(await countRounds('compression.type', [9000, 3000])).toBe(5);
});
