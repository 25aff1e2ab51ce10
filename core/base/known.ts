/**
 * The reason why a value is unknown.
 *
 * - `evicted`: it was recorded, but has left the retained history.
 * - `notRecorded`: the source never recorded it.
 * - `redacted`: an export omitted it.
 * - `offline`: the partition has no leader, or the cluster is unreachable.
 * - `denied`: the user is not authorised to read it.
 * - `failed`: reading it failed for another reason, which is reported separately.
 */
export type UnknownReason = 'evicted' | 'notRecorded' | 'redacted' | 'offline' | 'denied' | 'failed';

/** A value that may be outdated or unavailable. `asOfMs` is the time at which it was last current, in ms since the epoch. */
export type Known<T> =
  | { readonly is: 'current'; readonly value: T }
  | { readonly is: 'stale'; readonly value: T; readonly asOfMs: number }
  | { readonly is: 'unknown'; readonly why: UnknownReason };

/** Returns the value, even if it is stale, or null if there is none. */
export function getKnownValue<T>(known: Known<T> | null): T | null {
  return known === null || known.is === 'unknown' ? null : known.value;
}
