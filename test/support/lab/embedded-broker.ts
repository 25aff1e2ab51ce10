import { requireNonNull } from '#core/base/assert.ts';
import type { Broker } from '#core/broker/broker.ts';
import { EmbeddedCluster } from '#core/lab/backends/embedded/embedded-cluster.ts';
import type { ClusterPartition } from '#core/lab/cluster/cluster.ts';
import type { Lab } from '#core/lab/lab.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';

/** Returns a lab's current broker, for checks that must not go through `Cluster`. */
export function getBroker({ cluster }: Lab): Broker {
  if (cluster instanceof EmbeddedCluster) return cluster.broker;
  throw new Error('The lab has no embedded broker.');
}

/** Returns the broker's log of an existing partition. */
export function getPartitionLog(lab: Lab, topic: string, partition: number): PartitionLog {
  return requireNonNull(getBroker(lab).partitions.log({ topic, partition }), `${topic}-${partition}`);
}

/** Returns the cluster's metadata of an existing partition. */
export function getClusterPartition({ cluster }: Lab, topic: string, partition: number): ClusterPartition {
  return requireNonNull(cluster.metadata.partition({ topic, partition }), `${topic}-${partition}`);
}
