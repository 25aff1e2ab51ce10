/** The internal topic in which group coordinators store group metadata and committed offsets. */
export const CONSUMER_OFFSETS = '__consumer_offsets';

/** The internal topic in which transaction coordinators store their state. */
export const TRANSACTION_STATE = '__transaction_state';
