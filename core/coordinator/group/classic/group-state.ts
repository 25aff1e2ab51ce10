/**
 * The states of a classic group and their valid transitions.
 * @see Kafka's `ClassicGroupState`
 */
export type GroupState = 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable' | 'Dead';

export const VALID_PREVIOUS_GROUP_STATES: { readonly [S in GroupState]: readonly GroupState[] } = {
  /** No members; committed offsets may remain. */
  Empty: ['PreparingRebalance'],
  /** Waiting for the members to join the next generation. */
  PreparingRebalance: ['Stable', 'CompletingRebalance', 'Empty'],
  /** Waiting for the leader's assignment. */
  CompletingRebalance: ['PreparingRebalance'],
  Stable: ['CompletingRebalance'],
  Dead: ['Stable', 'PreparingRebalance', 'CompletingRebalance', 'Empty', 'Dead'],
};
