/** Samples the resident memory of a process and its descendants. Linux only. */
import { readdirSync, readFileSync } from 'node:fs';

const SAMPLE_INTERVAL_MS = 50;

function readStatus(pid: number): { readonly parent: number; readonly rssKb: number } | undefined {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8');
    const read = (name: string) => Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(status)?.[1] ?? 0);
    return { parent: read('PPid'), rssKb: read('VmRSS') };
  } catch {
    return undefined;
  }
}

export interface ProcessMemory {
  /** Resident memory of the process in MiB. `treeMb` includes its descendants. */
  readonly ownMb: number;
  readonly treeMb: number;
}

/** Returns the current memory use of a process. */
export function measureMemory(root: number): ProcessMemory {
  const all = new Map<number, { readonly parent: number; readonly rssKb: number }>();
  for (const name of readdirSync('/proc')) {
    const pid = Number(name);
    const status = Number.isInteger(pid) ? readStatus(pid) : undefined;
    if (status !== undefined) all.set(pid, status);
  }
  const isInTree = (pid: number): boolean => {
    for (let at: number | undefined = pid; at !== undefined && at > 0; at = all.get(at)?.parent) {
      if (at === root) return true;
    }
    return false;
  };
  const treeKb = [...all].reduce((sum, [pid, { rssKb }]) => sum + (isInTree(pid) ? rssKb : 0), 0);
  return { ownMb: (all.get(root)?.rssKb ?? 0) / 1024, treeMb: treeKb / 1024 };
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
