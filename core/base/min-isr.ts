/**
 * Returns the `min.insync.replicas` that applies to a partition, which is capped at its number of replicas.
 * @see Kafka's `Partition.effectiveMinIsr`
 */
export function getEffectiveMinIsr(minIsr: number, replicas: readonly number[]): number {
  return Math.min(minIsr, replicas.length);
}
