/** Finds the state that keeps the sandbox's records from being written or read, which is the second line of a headline. */

import { findLsoBlocker } from '#core/base/lso-blocker.ts';
import { getEffectiveMinIsr } from '#core/base/min-isr.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { PartitionState } from '#core/events/cluster-fields.ts';
import type { BrokerState } from '#core/history/entry.ts';
import type { History } from '#core/history/history.ts';
import { listHolds } from '#core/history/stepping.ts';
import { isBy, type Seq } from '#core/history/timeline.ts';
import { HOLD_MARKERS, HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
import { type HeadlineView, UNATTENDED_AGE_MIN_MS } from '#core/lab-api/views/moment-views.ts';
import type { FaultRule } from '#core/protocol/fault-rule.ts';
import { isUnattended, nameClient } from './change.ts';
import { describeMessage } from './narrate-steps.ts';

type Found = NonNullable<HeadlineView['condition']> | undefined;

interface Sandbox {
  readonly history: History;
  readonly at: Seq;
  readonly brokers: readonly { readonly nodeId: number; readonly state: BrokerState }[];
  readonly partitions: readonly (PartitionState & {
    readonly topic: string;
    readonly minIsr: number | null;
  })[];
}

/** The most severe first. */
const RULES: readonly ((sandbox: Sandbox) => Found)[] = [
  findOutage,
  findHeldMessage,
  findOfflinePartition,
  findSmallIsr,
  findPausedReplica,
  findBrokerHold,
  findBlockedLso,
  findAbsentBrokers,
];

/**
 * Returns the most severe condition at a position, or null if there is none.
 * @param topic Preferred among the topics that have the same condition.
 */
export function findCondition(history: History, at: Seq, topic: string | null): HeadlineView['condition'] {
  const brokers = history.brokers.states.entries(at).map(([nodeId = 1, state]) => ({ nodeId, state }));
  const partitions = history.cluster
    .listTopics(at)
    .filter(({ isInternal, workspace }) => !isInternal && workspace !== 'demo')
    .sort((a, b) => Number(b.name === topic) - Number(a.name === topic))
    .flatMap(({ name, minIsr }) =>
      history.cluster.listPartitions(name, at).map((state) => ({ topic: name, minIsr, ...state })),
    );
  for (const rule of RULES) {
    const found = rule({ history, at, brokers, partitions });
    if (found !== undefined) return found;
  }
  return null;
}

function findOutage({ brokers }: Sandbox): Found {
  const isDown = brokers.length > 0 && brokers.every(({ state }) => state !== 'running');
  return isDown ? { name: 'brokerDown', values: {} } : undefined;
}

function findHeldMessage(sandbox: Sandbox): Found {
  const { history, at } = sandbox;
  const holds = listHolds(history, at);
  if (holds[0] === undefined) return undefined;
  const {
    request,
    fault: { phase, isStep },
  } = holds[0];
  const { api, seq, arrival } = request;
  const { process = null, actedSeq, values } = describeMessage(request, sandbox);
  const { decision } = history.transactions.findLatest(arrival?.transactionalId, seq) ?? {};
  const isOvertaken =
    api === 'EndTxn' &&
    phase === 'request' &&
    isBy(decision, at) &&
    decision?.request?.api === api &&
    decision.request.seq > seq;
  return {
    name: isOvertaken ? 'overtaken' : isStep ? 'waiting' : 'held',
    values: {
      ...nameClient(sandbox, process, actedSeq),
      api,
      phase,
      ...(isStep && { ...values, others: holds.length - 1 }),
    },
  };
}

function findOfflinePartition({ partitions }: Sandbox): Found {
  const offline = partitions.find(({ leader, minIsr }) => minIsr !== null && leader < 0);
  return offline && { name: 'noLeader', values: { partition: partitionName(offline) } };
}

function findSmallIsr({ partitions }: Sandbox): Found {
  const below = partitions.find(
    ({ isr, replicas, minIsr }) => isr.length < getEffectiveMinIsr(minIsr ?? 0, replicas),
  );
  if (below === undefined) return undefined;
  const values = { partition: partitionName(below), count: below.isr.length, minIsr: below.minIsr ?? 0 };
  return { name: 'underMinIsr', values };
}

/** Writes wait for a paused broker until it leaves the ISR. */
function findPausedReplica({ brokers, partitions }: Sandbox): Found {
  const paused = brokers.find(
    ({ nodeId, state }) => state === 'paused' && partitions.some(({ isr }) => isr.includes(nodeId)),
  );
  return paused && { name: 'brokerPaused', values: { nodeId: paused.nodeId } };
}

function findBrokerHold({ history, at }: Sandbox): Found {
  const find = ({ match }: FaultRule) =>
    history.faults.rules
      .values(at)
      .find(
        ({ rule }) => rule.match.fromBroker && rule.match.api === match.api && rule.action.kind === 'hold',
      );
  if (find(HOLD_REPLICATION)) return { name: 'replicationHeld', values: {} };
  return find(HOLD_MARKERS)?.appliedCount ? { name: 'markerHeld', values: {} } : undefined;
}

function findBlockedLso(sandbox: Sandbox): Found {
  const { history, at, partitions } = sandbox;
  const blocked = partitions.flatMap((partition) => {
    const open = findLsoBlocker(partition);
    if (open === undefined) return [];
    const process = history.producerIds.findOwner(open.producerId, open.epoch, at);
    if (process !== null && isLeftBehind(sandbox, process, partition.topic)) return [];
    const transactionalId = history.producerIds.findTransactionalId(open.producerId) ?? '';
    const { startedAtMs = 0, isCompleting = false } =
      history.cluster.transactionalIds.get(transactionalId, at) ?? {};
    const values = {
      ...nameClient(sandbox, process, history.transactions.findLatest(transactionalId, at)?.epochSeq),
      transactionalId,
      topic: partition.topic,
      partition: partitionName(partition),
      offset: partition.lastStableOffset,
      isDecided: String(isCompleting),
    };
    const fromMs = isUnattended(sandbox, process) ? startedAtMs + UNATTENDED_AGE_MIN_MS : 0;
    return { name: 'blocked' as const, values, fromMs };
  });
  return blocked.sort((a, b) => a.fromMs - b.fromMs)[0];
}

/** Returns true if a lab process was removed, as at the end of a recipe, and the remaining clients use other topics. */
function isLeftBehind({ history, at }: Sandbox, process: string, topic: string): boolean {
  if (!history.clients.hasEnded(process, at) || history.processes.find(process, at)) return false;
  const used = [
    ...history.processes
      .list(at)
      .flatMap(({ workspace, settings }) =>
        workspace === 'sandbox' ? [settings.topic, settings.consumer?.topic] : [],
      ),
    ...history.externalClients.list(at).flatMap(({ topics }) => topics),
  ];
  return used.length > 0 && !used.includes(topic);
}

function findAbsentBrokers({ brokers }: Sandbox): Found {
  const nodeIds = brokers.flatMap(({ nodeId, state }) => (state === 'running' ? [] : nodeId)).sort();
  const values = { nodeIds: nodeIds.join(', '), count: nodeIds.length };
  return nodeIds.length > 0 ? { name: 'brokerAbsent', values } : undefined;
}
