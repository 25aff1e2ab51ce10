/** The internal topic in which group coordinators store group metadata and committed offsets. */
export const CONSUMER_OFFSETS = '__consumer_offsets';

/** The internal topic in which transaction coordinators store their state. */
export const TRANSACTION_STATE = '__transaction_state';

/** Returns true for topics that only coordinators may write to. */
export function isInternalTopic(name: string): boolean {
  return name === CONSUMER_OFFSETS || name === TRANSACTION_STATE;
}
