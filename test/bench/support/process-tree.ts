/** Reads OS processes from /proc. Linux only. */
import { readdirSync, readFileSync } from 'node:fs';

/** The unit of the times in /proc (`USER_HZ`). */
const CLOCK_TICK_MS = 10;

/** Returns a file of /proc/PID, or an empty string if the process has exited. */
export function readProcFile(pid: number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch {
    return '';
  }
}

/** Returns the parent of a process, and the user and system CPU time of all its threads. */
export function readProcessStat(pid: number): { readonly parent: number; readonly cpuMs: number } {
  const stat = readProcFile(pid, 'stat');
  // The command name can contain spaces.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return { parent: Number(fields[1]), cpuMs: (Number(fields[11]) + Number(fields[12])) * CLOCK_TICK_MS };
}

/** Returns the IDs of an OS process and its descendants. */
export function listProcessTree(root: number): number[] {
  const all = readdirSync('/proc')
    .map(Number)
    .filter(Number.isInteger)
    .map((pid) => ({ pid, ...readProcessStat(pid) }));
  const list = (top: number): number[] => [
    top,
    ...all.flatMap(({ pid, parent }) => (parent === top ? list(pid) : [])),
  ];
  return list(root);
}
