import { findErrorCode } from '#core/history/request.ts';
import type { RequestView } from '#core/lab-api/views/request-views.ts';
import type { StoredFrame } from './frame-store.ts';

/** Returns whether and how a request was answered. */
export function getOutcome({ completion, response, expectsResponse }: StoredFrame): RequestView['outcome'] {
  if (completion === null) return 'pending';
  if (response !== null) return 'responded';
  return expectsResponse ? 'noResponse' : 'acksZero';
}

/** Returns true for what a client sends for as long as it runs: a heartbeat, an empty fetch or a refresh of its metadata. */
export function isPeriodic(stored: StoredFrame): boolean {
  return stored.isIdle || (stored.api.name === 'Metadata' && !hasErrorOrFault(stored));
}

/** Returns true if a request failed, got no response or met a fault rule. */
export function hasErrorOrFault(stored: StoredFrame): boolean {
  if (stored.faults.length > 0 || getOutcome(stored) === 'noResponse') return true;
  return stored.completion !== null && findErrorCode(stored.completion) !== 0;
}
