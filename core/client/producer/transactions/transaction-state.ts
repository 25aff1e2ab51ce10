/**
 * The producer's transaction states, each with the states it can be entered from.
 * @see Kafka's `TransactionManager.State`
 */

export const VALID_SOURCE_STATES = {
  UNINITIALIZED: ['READY', 'ABORTABLE_ERROR'],
  INITIALIZING: ['UNINITIALIZED', 'COMMITTING_TRANSACTION', 'ABORTING_TRANSACTION'],
  READY: ['INITIALIZING', 'COMMITTING_TRANSACTION', 'ABORTING_TRANSACTION'],
  IN_TRANSACTION: ['READY'],
  COMMITTING_TRANSACTION: ['IN_TRANSACTION'],
  ABORTING_TRANSACTION: ['IN_TRANSACTION', 'ABORTABLE_ERROR'],
  ABORTABLE_ERROR: ['IN_TRANSACTION', 'COMMITTING_TRANSACTION', 'ABORTABLE_ERROR', 'INITIALIZING'],
  /** Terminal, and reachable from any state. */
  FATAL_ERROR: 'any',
} as const satisfies { readonly [state: string]: readonly string[] | 'any' };

export type TransactionState = keyof typeof VALID_SOURCE_STATES;

/** Returns true if the transition is allowed. */
export function isTransitionValid(from: TransactionState, to: TransactionState): boolean {
  const sources: readonly string[] | 'any' = VALID_SOURCE_STATES[to];
  return sources === 'any' || sources.includes(from);
}
