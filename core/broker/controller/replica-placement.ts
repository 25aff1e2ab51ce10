/**
 * Chooses the replicas of a new partition. Leaders are assigned round-robin, and each round changes the order
 * of the followers so that a failed broker's partitions spread over the others. Fenced brokers come last.
 *
 * @param index The partition's index among all partitions of the cluster, in order of creation.
 * @see Kafka's `StripedReplicaPlacer`, which starts at a random broker
 */
export function placeReplicas(
  index: number,
  replicationFactor: number,
  brokers: { readonly active: readonly number[]; readonly fenced: readonly number[] },
): number[] {
  const ordered = rotate(brokers.active, index);
  const followers = rotate(ordered.slice(1), Math.floor(index / ordered.length));
  return [...ordered.slice(0, 1), ...followers, ...rotate(brokers.fenced, index)].slice(0, replicationFactor);
}

function rotate(ids: readonly number[], count: number): number[] {
  const start = count % ids.length;
  return [...ids.slice(start), ...ids.slice(0, start)];
}
