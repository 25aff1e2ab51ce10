/** Parses and validates a custom export time range. */

import { parseJump } from '../../logs/jump-target.ts';
import type { ExportTimeRange, TimeRangeInputs } from '../snapshots-store.svelte.ts';

/**
 * Parses a bound as Unix time in milliseconds. Returns null if it is empty (unbounded) and undefined if it is invalid.
 * A clock time is today's, until the picker adds the source's date to it.
 */
export function parseTimeBound(input: string): number | null | undefined {
  if (input.trim() === '') return null;
  const target = parseJump(input, Date.now());
  return target?.kind === 'time' ? target.timestampMs : undefined;
}

/** Returns `bad` if a bound is invalid, `reversed` if the end precedes the start, and otherwise undefined. */
export function validateTimeRange({ from, to }: TimeRangeInputs): 'bad' | 'reversed' | undefined {
  const [fromMs, toMs] = [parseTimeBound(from), parseTimeBound(to)];
  if (fromMs === undefined || toMs === undefined) return 'bad';
  return fromMs !== null && toMs !== null && fromMs > toMs ? 'reversed' : undefined;
}

/** Returns whether an invalid custom range prevents the export. */
export function isTimeRangeInvalid(snapshots: {
  readonly timeRange: ExportTimeRange;
  readonly timeRangeInputs: TimeRangeInputs;
}): boolean {
  return snapshots.timeRange.kind === 'between' && validateTimeRange(snapshots.timeRangeInputs) !== undefined;
}
