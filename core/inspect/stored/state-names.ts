/**
 * Indexed by state ID.
 * @see Kafka's `TransactionState`
 */
const TRANSACTION_STATES = [
  'Empty',
  'Ongoing',
  'PrepareCommit',
  'PrepareAbort',
  'CompleteCommit',
  'CompleteAbort',
  'Dead',
  'PrepareEpochFence',
];

/**
 * Member states of consumer, share and streams groups.
 * @see Kafka's `MemberState`
 */
const MEMBER_STATES: { readonly [state: string]: string } = {
  0: 'STABLE',
  1: 'UNREVOKED_PARTITIONS',
  2: 'UNRELEASED_PARTITIONS',
  127: 'UNKNOWN',
};

/** Returns the name of a transaction state, or the ID itself if it is unknown. */
export function formatTransactionState(id: number): string {
  return TRANSACTION_STATES[id] ?? String(id);
}

/** Returns the name of a member state, or the ID itself if it is unknown. */
export function formatMemberState(id: string): string {
  return MEMBER_STATES[id] ?? id;
}
