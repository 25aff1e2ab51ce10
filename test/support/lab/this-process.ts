import { describeInstallation } from '#core/host/installation.ts';
import type { SimulationHost } from '#core/lab/player/simulation/simulated-run.ts';
import { NodeCpuMeter } from '#core/platform/node/node-cpu-meter.ts';

/** The test's own process, as the host of simulated clients and runs. */
export const THIS_PROCESS: SimulationHost = {
  installation: describeInstallation(),
  cpu: new NodeCpuMeter(),
  osPid: process.pid,
};
