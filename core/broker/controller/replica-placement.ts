/**
 * Chooses the replicas of a new partition. Consecutive positions get consecutive leaders, and each round changes the
 * order of the followers so that a failed broker's partitions spread over the others. Fenced brokers come last.
 *
 * @param position The number of partitions that the cluster already has.
 * @see Kafka's `StripedReplicaPlacer`, which starts at a random broker
 */
export function placeReplicas(
  position: number,
  replicationFactor: number,
  brokers: { readonly active: readonly number[]; readonly fenced: readonly number[] },
): number[] {
  const ordered = rotate(brokers.active, position);
  const followers = rotate(ordered.slice(1), Math.floor(position / ordered.length));
  return [...ordered.slice(0, 1), ...followers, ...rotate(brokers.fenced, position)].slice(
    0,
    replicationFactor,
  );
}

function rotate(ids: readonly number[], count: number): number[] {
  const start = count % ids.length;
  return [...ids.slice(start), ...ids.slice(0, start)];
}
