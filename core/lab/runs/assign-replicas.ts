/**
 * Returns the replicas of each partition, with leaders assigned round-robin from broker 1. Unlike Kafka's
 * assignment, it is not random.
 */
export function assignReplicas(partitions: number, brokerCount: number, replicationFactor = 1): number[][] {
  return Array.from({ length: partitions }, (_, partition) =>
    Array.from({ length: replicationFactor }, (_, replica) => ((partition + replica) % brokerCount) + 1),
  );
}
