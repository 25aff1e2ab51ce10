/** Samples the resident memory of a process and its descendants. Linux only. */
import { listProcessTree, readProcFile } from './process-tree.ts';

const SAMPLE_INTERVAL_MS = 50;

export interface ProcessMemory {
  /** Resident memory of the process in MiB. `treeMb` includes its descendants. */
  readonly ownMb: number;
  readonly treeMb: number;
}

/** Returns the current memory use of a process. */
export function measureMemory(root: number): ProcessMemory {
  const readMb = (pid: number) =>
    Number(/^VmRSS:\s+(\d+)/m.exec(readProcFile(pid, 'status'))?.[1] ?? 0) / 1024;
  return { ownMb: readMb(root), treeMb: listProcessTree(root).reduce((sum, pid) => sum + readMb(pid), 0) };
}

/** Starts sampling. The returned function stops it and returns the peak values. */
export function watchMemory(root: number): () => ProcessMemory {
  let ownMb = 0;
  let treeMb = 0;
  const sample = (): void => {
    const now = measureMemory(root);
    ownMb = Math.max(ownMb, now.ownMb);
    treeMb = Math.max(treeMb, now.treeMb);
  };
  sample();
  const timer = setInterval(sample, SAMPLE_INTERVAL_MS);
  return () => {
    clearInterval(timer);
    return { ownMb, treeMb };
  };
}

/** Returns the proportional set size, which divides each shared page among the processes that use it. */
export function readPssMiB(osPid: number): number {
  return Math.round(Number(/^Pss:\s+(\d+) kB/m.exec(readProcFile(osPid, 'smaps_rollup'))?.[1] ?? 0) / 1024);
}
