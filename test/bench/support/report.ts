import os from 'node:os';

/** Writes a line to standard output. */
export function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

/** Formats a duration with its unit. */
export function formatMs(durationMs: number): string {
  return `${durationMs.toFixed(1)} ms`;
}

/** Returns the value below which `share` (0 to 1) of the values lie, or NaN if there are none. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? Number.NaN;
}

/** Formats the machine's one-minute load average. */
export function formatLoadAverage(): string {
  return os.loadavg()[0]?.toFixed(2) ?? '';
}
