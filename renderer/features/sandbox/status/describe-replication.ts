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
  const awaitsPaused = brokers.some(
    ({ nodeId, state }) => state === 'paused' && partitions.some(({ isr }) => isr.includes(nodeId)),
  );
  if (awaitsPaused) return describeAbsentBrokers(brokers);
  const holds = rules.map(findBrokerHold);
  if (holds.includes('replication')) return { name: 'replicationHeld' };
  const hasHeldMarker = rules.some((fault) => findBrokerHold(fault) === 'marker' && fault.appliedCount > 0);
  return hasHeldMarker ? { name: 'markerHeld' } : undefined;
}

/** Describes the brokers that are paused or down. */
export function describeAbsentBrokers(brokers: readonly BrokerView[]): Status | undefined {
  const absent = brokers.filter(({ state }) => state !== 'running');
  const [first, second] = absent;
  if (second === undefined)
    return first && { name: 'brokerAbsent', params: { nodeId: first.nodeId, state: first.state } };
  const nodeIds = absent.map(({ nodeId }) => nodeId).join(', ');
  const state = absent.every((broker) => broker.state === 'paused') ? 'paused' : 'other';
  return { name: 'brokersAbsent', params: { nodeIds, state } };
}
