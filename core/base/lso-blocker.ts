/**
 * Returns the open transaction that holds a partition's last stable offset, if there is one.
 * @see Kafka's `ProducerStateManager.firstUnstableOffset`
 */
export function findLsoBlocker<Open extends { readonly firstOffset: number }>(partition: {
  readonly lastStableOffset: number;
  readonly openTransactions: readonly Open[];
}): Open | undefined {
  // Retention can raise the LSO above the transaction's first offset.
  return partition.openTransactions.find(({ firstOffset }) => firstOffset <= partition.lastStableOffset);
}
