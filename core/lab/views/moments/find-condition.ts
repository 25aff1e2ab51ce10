/** Finds the state that keeps the sandbox's records from being written or read, which is the second line of a headline. */

import { findLsoBlocker } from '#core/base/lso-blocker.ts';
import { getEffectiveMinIsr } from '#core/base/min-isr.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { PartitionState } from '#core/events/cluster-fields.ts';
import type { Copy } from '#core/history/entities.ts';
import type { BrokerState } from '#core/history/entry.ts';
import { listUsedTopics } from '#core/history/handlers/processes.ts';
import type { History } from '#core/history/history.ts';
import { hasWaitingStep, listHolds } from '#core/history/stepping.ts';
import { isBy, type Seq } from '#core/history/timeline.ts';
import { HOLD_MARKERS, HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
import { type HeadlineView, UNATTENDED_AGE_MIN_MS } from '#core/lab-api/views/moment-views.ts';
import { isCondition } from '#core/lab-api/views/system-views.ts';
import type { FaultRule } from '#core/protocol/fault-rule.ts';
import { isAlive, isPaused, isUnattended, nameClient } from './change.ts';
import { listWaits } from './consumer-waits.ts';
import { describeMessage } from './narrate-steps.ts';

type Found = NonNullable<HeadlineView['condition']> | undefined;

/** The client and the topic that a headline is about. */
type Subject = Pick<NonNullable<HeadlineView['moment']>, 'processId' | 'topic'>;

interface Sandbox {
  readonly subject: Subject | null;
  readonly includesTopic: (topic: string) => boolean;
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
  findWaitingConsumer,
  findAbsentBrokers,
];

/**
 * Returns the most severe condition at a position, or null if there is none.
 * @param subject Null without a headline. Its topic is preferred among those that have the same condition.
 * @param includesTopic Leaves out the conditions of other topics and their clients.
 */
export function findCondition(
  history: History,
  at: Seq,
  subject: Subject | null,
  includesTopic: Sandbox['includesTopic'] = () => true,
): HeadlineView['condition'] {
  const brokers = history.brokers.states.entries(at).map(([nodeId = 1, state]) => ({ nodeId, state }));
  const partitions = history.cluster
    .listTopics(at)
    .filter(({ name, isInternal, workspace }) => !isInternal && workspace !== 'demo' && includesTopic(name))
    .sort((a, b) => Number(b.name === subject?.topic) - Number(a.name === subject?.topic))
    .flatMap(({ name, minIsr }) =>
      history.cluster.listPartitions(name, at).map((state) => ({ topic: name, minIsr, ...state })),
    );
  for (const rule of RULES) {
    const found = rule({ subject, includesTopic, history, at, brokers, partitions });
    if (found !== undefined) return found;
  }
  return null;
}

function findOutage({ brokers }: Sandbox): Found {
  const isDown = brokers.length > 0 && brokers.every(({ state }) => state !== 'running');
  return isDown ? { name: 'brokerDown', values: {} } : undefined;
}

/** A stepped message is a condition only if it is overtaken, because the user chose to stop it. */
function findHeldMessage(sandbox: Sandbox): Found {
  const { history, at } = sandbox;
  for (const { request, fault } of listHolds(history, at)) {
    const { api, seq, arrival } = request;
    const { decision } = history.transactions.findLatest(arrival?.transactionalId, seq) ?? {};
    const isOvertaken =
      api === 'EndTxn' &&
      fault.phase === 'request' &&
      isBy(decision, at) &&
      decision?.request?.api === api &&
      decision.request.seq > seq;
    if (fault.isStep && !isOvertaken) continue;
    const { processId = null, actedSeq } = describeMessage(request, sandbox);
    const topics = listSubjectTopics({ ...sandbox, subject: { processId, topic: null } });
    if (topics.length > 0 && !topics.some(sandbox.includesTopic)) continue;
    const values = { ...nameClient(sandbox, processId, actedSeq), api, phase: fault.phase };
    return { name: isOvertaken ? 'overtaken' : 'held', values };
  }
  return undefined;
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

/** Every open transaction blocks the LSO. That matters once its producer cannot end it, or it hides the records of others. */
function findBlockedLso(sandbox: Sandbox): Found {
  const { history, at, partitions } = sandbox;
  const topics = listSubjectTopics(sandbox);
  const blocked = partitions.flatMap((partition) => {
    const open = findLsoBlocker(partition);
    if (open === undefined || (topics.length > 0 && !topics.includes(partition.topic))) return [];
    const processId = history.producerIds.findOwner(open.producerId, open.epoch, at);
    const transactionalId = history.producerIds.findTransactionalId(open.producerId) ?? '';
    const { epochSeq } = history.transactions.findLatest(transactionalId, at) ?? {};
    const isHealthy = isAlive(sandbox, processId, epochSeq) && !isPaused(sandbox, processId);
    if (isHealthy && !hidesRecords(sandbox, partition)) return [];
    const { startedAtMs = 0, isCompleting = false } =
      history.cluster.transactionalIds.get(transactionalId, at) ?? {};
    const values = {
      ...nameClient(sandbox, processId, epochSeq),
      transactionalId,
      topic: partition.topic,
      partition: partitionName(partition),
      offset: partition.lastStableOffset,
      isDecided: String(isCompleting),
    };
    const fromMs = isUnattended(sandbox, processId) ? startedAtMs + UNATTENDED_AGE_MIN_MS : 0;
    return { name: 'blocked' as const, values, fromMs };
  });
  return blocked.sort((a, b) => a.fromMs - b.fromMs)[0];
}

/** Returns true if a committed or non-transactional batch is recorded above a partition's LSO. */
function hidesRecords({ history, at }: Sandbox, state: Sandbox['partitions'][number]): boolean {
  const partition = history.partitions.find(state, at);
  // Searching for the marker of every batch of a large open transaction would take quadratic time.
  const isOpen = ({ producerId, baseOffset }: Copy['append']) =>
    state.openTransactions.some((open) => open.producerId === producerId && open.firstOffset <= baseOffset);
  return Boolean(
    partition
      ?.read(at)
      .filter(({ append }) => append.baseOffset >= state.lastStableOffset && !isOpen(append))
      .some((copy) => ['committed', 'plain'].includes(partition.getStatus(copy, at))),
  );
}

/** Prefers the headline's own client, and then the newest. */
function findWaitingConsumer(sandbox: Sandbox): Found {
  const topics = listSubjectTopics(sandbox);
  const waits = listWaits(sandbox).flatMap(({ wait, topic, card }) =>
    isCondition(wait) && (topic === undefined || sandbox.includesTopic(topic)) ? { wait, topic, card } : [],
  );
  const found =
    waits.find(({ card }) => card === sandbox.subject?.processId) ??
    // A missing topic can be a misspelling of any other.
    waits.findLast(
      ({ wait, topic }) =>
        topics.length === 0 || topics.includes(topic ?? '') || wait.name === 'missingTopic',
    );
  return (
    found && { name: found.wait.name, values: { ...nameClient(sandbox, found.card), ...found.wait.values } }
  );
}

/** Returns the topics of a headline and its client or, if it has none, those of all the sandbox's clients. */
function listSubjectTopics({ subject, history, at }: Sandbox): readonly string[] {
  if (subject === null) return [];
  const clients = [
    ...history.processes
      .list(at)
      .filter(({ workspace }) => workspace === 'sandbox')
      .map((process) => ({ id: process.id, topics: listUsedTopics(process) })),
    ...history.externalClients.list(at),
  ];
  const own = [subject.topic ?? [], clients.find(({ id }) => id === subject.processId)?.topics ?? []].flat();
  return own.length > 0 ? own : clients.flatMap(({ topics }) => topics);
}

function findAbsentBrokers({ history, at, brokers }: Sandbox): Found {
  // It would follow every step of a failover, whose picture names the broker already.
  if (hasWaitingStep(history, at)) return undefined;
  const nodeIds = brokers.flatMap(({ nodeId, state }) => (state === 'running' ? [] : nodeId)).sort();
  const values = { nodeIds: nodeIds.join(', '), count: nodeIds.length };
  return nodeIds.length > 0 ? { name: 'brokerAbsent', values } : undefined;
}
