import { cpus } from 'node:os';
import { performance } from 'node:perf_hooks';
import type { Load } from '#core/verify/verify-host.ts';

const SAMPLE_MS_MIN = 250;

/** Returns a function that reports the load since its previous sample. Calls within 250 ms share a sample. */
export function createLoadMeter(): () => Load {
  let previous = takeSample();
  let load: Load = { machine: 0, eventLoop: 0 };
  return () => {
    if (performance.now() - previous.atMs < SAMPLE_MS_MIN) return load;
    const next = takeSample();
    const totalMs = next.totalMs - previous.totalMs;
    load = {
      // Some systems report no processors.
      machine: totalMs > 0 ? 1 - (next.idleMs - previous.idleMs) / totalMs : 1,
      eventLoop: performance.eventLoopUtilization(next.eventLoop, previous.eventLoop).utilization,
    };
    previous = next;
    return load;
  };
}

function takeSample() {
  const times = cpus().map((cpu) => cpu.times);
  return {
    atMs: performance.now(),
    eventLoop: performance.eventLoopUtilization(),
    idleMs: times.reduce((sum, { idle }) => sum + idle, 0),
    totalMs: times.flatMap(Object.values).reduce((sum: number, ms: number) => sum + ms, 0),
  };
}
