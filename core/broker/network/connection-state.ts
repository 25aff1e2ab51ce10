import { assert } from '#core/base/assert.ts';

/** The state of the broker's side of a connection. */
export type ConnectionState =
  /** No request is in progress. */
  | 'idle'
  /** A request is in progress, and the broker will finish it by itself. */
  | 'handling'
  /** Like `handling`, but the request waits for replication or for a delay fault. */
  | 'delayed'
  /** The request may wait indefinitely: a long poll, a rebalance, or a request that a hook holds. */
  | 'parked'
  /** The request will never be answered, so neither will those behind it. */
  | 'stalled'
  /** The client has ended, and `connection.closed` is published. Only the response to its last request remains to be sent. */
  | 'finishing'
  /** The broker has closed the connection, and waits for the socket to close. */
  | 'closing'
  /** `connection.closed` is published, and nothing more is sent. */
  | 'closed';

const NEXT_STATES: { readonly [State in ConnectionState]: readonly ConnectionState[] } = {
  idle: ['handling', 'closing', 'closed'],
  handling: ['idle', 'delayed', 'parked', 'stalled', 'finishing', 'closing', 'closed'],
  delayed: ['idle', 'delayed', 'parked', 'stalled', 'finishing', 'closing', 'closed'],
  parked: ['idle', 'delayed', 'parked', 'stalled', 'closing', 'closed'],
  stalled: ['closing', 'closed'],
  finishing: ['closed'],
  closing: ['closed'],
  closed: [],
};

/** Returns the next state. @throws {AssertionError} If it cannot follow the present one. */
export function transition(from: ConnectionState, to: ConnectionState): ConnectionState {
  if (!NEXT_STATES[from].includes(to)) assert(false, `a connection cannot go from ${from} to ${to}`);
  return to;
}

/** Returns true if a request is in progress whose response can still be sent. */
export function isBusy(state: ConnectionState): boolean {
  return state === 'handling' || state === 'delayed' || state === 'parked' || state === 'finishing';
}
