import { arch, cpus, platform, totalmem } from 'node:os';
import type { MachineView } from '#core/lab-api/views/experiment-views.ts';

/** Returns the hardware and runtime details that are shown with benchmark results. */
export function describeMachine(): MachineView {
  const processors = cpus();
  return {
    cpuModel: processors[0]?.model.trim() ?? 'unknown',
    cores: processors.length,
    memoryBytes: totalmem(),
    runtime: `Node ${process.versions.node}`,
    system: `${platform()} ${arch()}`,
  };
}
