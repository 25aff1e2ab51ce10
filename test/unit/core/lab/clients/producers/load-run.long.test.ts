import { describe, expect, test } from 'vitest';
import type { LoadPlan } from '#core/lab/clients/producers/load-plan.ts';
import { runLoad } from '#core/lab/clients/producers/load-run.ts';
import { LoadState } from '#core/lab/clients/producers/load-state.ts';
import { ClientHarness } from '../../../../../support/client/client-harness.ts';

const PLAN: LoadPlan = {
  count: 200,
  valueSize: 100,
  valueKind: 'json',
  ratePerSecond: 0,
  inFlightMax: 50,
};

/** Runs a load on the simulated clock, against the scripted broker. */
function simulateLoad(
  harness: ClientHarness,
  plan: Partial<LoadPlan> = {},
  config: { [key: string]: string } = {},
) {
  const producer = harness.producer(config);
  let cpuMs = 0;
  const cpu = { usage: () => ({ userMs: cpuMs++ * 10, systemMs: 1 }) };
  const state = new LoadState();
  const { clock, random } = harness.platform;
  return harness.settle(runLoad({ clock, random, cpu, producer, state }, 't', { ...PLAN, ...plan }));
}

function countRecords(harness: ClientHarness): number {
  return [...harness.broker.logs.values()].flat().reduce((sum, batch) => sum + batch.recordCount, 0);
}

describe('runLoad', () => {
  test('sends the planned number of records and counts acknowledgements', async () => {
    const harness = new ClientHarness();
    const result = await simulateLoad(harness);
    expect(result).toMatchObject({ acknowledged: 200, failed: 0, errors: {}, cpuUserMs: 10, cpuSystemMs: 0 });
    expect(result.bytes).toBe(200 * 100);
    expect(countRecords(harness)).toBe(200);
  });

  test('throttles to the configured rate', async () => {
    const { acknowledged, elapsedMs } = await simulateLoad(new ClientHarness(), { ratePerSecond: 100 });
    expect(acknowledged).toBe(200);
    expect(elapsedMs).toBeGreaterThanOrEqual(1_990);
    expect(elapsedMs).toBeLessThan(2_200);
  });

  test('stops after the configured duration', async () => {
    const { acknowledged } = await simulateLoad(new ClientHarness(), {
      durationMs: 1_000,
      ratePerSecond: 50,
    });
    expect(acknowledged).toBe(50);
  });

  test('batches deterministically by waiting for each burst to be acknowledged', async () => {
    const harness = new ClientHarness({ topics: { t: 3 } });
    const roundRobin = { 'partitioner.class': 'RoundRobinPartitioner', 'linger.ms': '0' };
    expect(await simulateLoad(harness, { count: 20, burst: 6 }, roundRobin)).toMatchObject({
      acknowledged: 20,
    });
    const counts = [0, 1, 2].map((partition) =>
      (harness.broker.logs.get(`t-${partition}`) ?? []).map((batch) => batch.recordCount),
    );
    expect(counts).toEqual([
      [2, 2, 2, 1],
      [2, 2, 2, 1],
      [2, 2, 2],
    ]);
  });

  test('counts failures by exception name', async () => {
    const harness = new ClientHarness({ topics: { t: 3 } });
    const result = await simulateLoad(
      harness,
      { count: 3, valueSize: 5_000 },
      { 'max.request.size': '1000' },
    );
    expect(result).toMatchObject({ acknowledged: 0, failed: 3, errors: { RecordTooLargeException: 3 } });
  });
});
