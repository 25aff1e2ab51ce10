/** CPU time used by a process since it started, in milliseconds. */
export interface CpuTime {
  /** Time in user mode. */
  readonly userMs: number;
  /** Time in kernel mode. */
  readonly systemMs: number;
}

/** Measures the CPU time of the current process. */
export interface CpuMeter {
  usage(): CpuTime;
}
