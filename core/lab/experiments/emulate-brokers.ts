/**
 * Emulates several partition leaders by adding nodes with the lab's own address to Metadata responses. As in a real
 * cluster, a producer then has separate connections, in-flight limits and requests per node. The single real broker
 * still handles the requests sequentially.
 */

import type { Cancel } from '#core/base/clock.ts';
import { type InterceptAction, PASS } from '#core/protocol/interceptor.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { type Cluster, requireCapability } from '../cluster/cluster.ts';

type MetadataResponse = ResponseData<typeof Metadata>;

/** ID of the first emulated node. The real broker is node 1. */
export const FIRST_EMULATED_NODE = 101;

/** Advertises `count` brokers to the given clients only. Partition n is led by broker n modulo `count`. */
export function emulateBrokers(
  cluster: Cluster,
  clientIds: ReadonlySet<string | null>,
  count: number,
): Cancel {
  return requireCapability(cluster, 'faults').onResponse(
    Metadata.key,
    ({ clientId }, response): InterceptAction => {
      const metadata = response as unknown as MetadataResponse;
      const [realBroker] = metadata.brokers;
      if (!clientIds.has(clientId) || realBroker === undefined) return PASS;
      const nodes = Array.from({ length: count }, (_unused, n) => ({
        ...realBroker,
        nodeId: FIRST_EMULATED_NODE + n,
      }));
      const topics = metadata.topics.map((topic) => ({
        ...topic,
        partitions: topic.partitions.map((partition) => ({
          ...partition,
          leaderId: FIRST_EMULATED_NODE + (partition.partitionIndex % count),
        })),
      }));
      return { kind: 'respond', response: { ...metadata, brokers: [...metadata.brokers, ...nodes], topics } };
    },
  );
}
