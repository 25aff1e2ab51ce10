/** The internal topic in which transaction coordinators store their state. */
export const STATE_TOPIC = '__transaction_state';
