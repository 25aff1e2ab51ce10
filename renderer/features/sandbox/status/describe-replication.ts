import { getEffectiveMinIsr } from '#core/base/min-isr.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { FaultsView } from '#core/lab-api/views/fault-views.ts';
import type { BrokerView, SandboxTopicView } from '#core/lab-api/views/lab-views.ts';
import { findBrokerHold } from '../../faults/fault-rules.ts';
import type { Status } from './status.ts';

/** The state of a cluster with several brokers. */
export interface ReplicationState {
  readonly brokers: readonly BrokerView[];
  /** The topic that the sandbox shows. */
  readonly topic: SandboxTopicView | undefined;
  readonly rules: FaultsView['rules'];
}

/** Describes the most severe condition that keeps writes to the topic from completing. */
export function describeBlockedWrites({ brokers, topic, rules }: ReplicationState): Status | undefined {
  const { minIsr = 1, partitions = [] } = topic?.replication ?? {};
  const getName = (partition: number) => partitionName({ topic: topic?.name ?? '', partition });
  const offline = partitions.findIndex(({ leader }) => leader < 0);
  if (offline >= 0) return { name: 'noLeader', params: { partition: getName(offline) } };
  const below = partitions.findIndex(
    ({ isr, replicas }) => isr.length < getEffectiveMinIsr(minIsr, replicas),
  );
  if (below >= 0)
    return {
      name: 'underMinIsr',
      params: { partition: getName(below), count: partitions[below]?.isr.length ?? 0, minIsr },
    };
  // Writes wait for a paused broker until it leaves the ISR.
  const paused = brokers.find(
    ({ nodeId, state }) => state === 'paused' && partitions.some(({ isr }) => isr.includes(nodeId)),
  );
  if (paused) return { name: 'brokerAbsent', params: { nodeId: paused.nodeId, state: paused.state } };
  const holds = rules.map(findBrokerHold);
  if (holds.includes('replication')) return { name: 'replicationHeld' };
  const hasHeldMarker = rules.some((fault) => findBrokerHold(fault) === 'marker' && fault.appliedCount > 0);
  return hasHeldMarker ? { name: 'markerHeld' } : undefined;
}

/** Describes the first broker that is paused or down. */
export function describeAbsentBroker({ brokers }: ReplicationState): Status | undefined {
  const absent = brokers.find(({ state }) => state !== 'running');
  return absent && { name: 'brokerAbsent', params: { nodeId: absent.nodeId, state: absent.state } };
}
