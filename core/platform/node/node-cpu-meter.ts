import type { CpuMeter, CpuTime } from '#core/base/cpu-meter.ts';

/** Measures the CPU time of this process across all threads. */
export class NodeCpuMeter implements CpuMeter {
  usage(): CpuTime {
    const { user, system } = process.cpuUsage();
    return { userMs: user / 1000, systemMs: system / 1000 };
  }
}
