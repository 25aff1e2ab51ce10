/** Describes a history's state at one position as events, from which another history can continue. */

import { toOffsetRuns } from '#core/events/client-fields.ts';
import { listTopics } from '#core/events/cluster-fields.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { EventPayload, EventType } from '#core/events/events.ts';
import type { Process } from './handlers/processes.ts';
import type { History } from './history.ts';
import type { ReceivedOffsets } from './received-offsets.ts';
import type { Seq } from './timeline.ts';

/** The number of each ID's latest epochs, and of each partition's latest offsets, whose owners and deliveries are described. */
const EPOCHS_MAX = 20;
const OFFSETS_MAX = 1_000;

type Emit = <T extends EventType>(
  type: T,
  data: EventPayload<T>,
  nodeId?: number,
  sender?: Pick<AnyEvent, 'process'>,
) => void;

/**
 * Returns events that recreate the brokers, topics, transactional IDs, groups and clients at a position. They all have that position.
 * What had happened before it, such as requests, rejected writes and process output, is not described.
 */
export function createBaseline(history: History, at: Seq): readonly AnyEvent[] {
  const events: AnyEvent[] = [];
  const atMs = history.timeAt(at) ?? 0;
  const emit: Emit = (type, data, nodeId, sender) =>
    events.push({ seq: at, atMs, nodeId, ...sender, type, data } as AnyEvent);
  const { cluster } = history;
  const transactionVersion = cluster.transactionVersion.at(at);
  if (transactionVersion !== undefined) emit('broker.featuresChanged', { transactionVersion });
  for (const [nodeId, state] of history.brokers.states.entries(at))
    emit('broker.stateChanged', { state }, nodeId);
  describeTopics(history, at, emit);
  describeExternalClients(history, at, emit);
  describeTransactionalIds(history, at, emit);
  for (const state of cluster.groups.values(at))
    emit('group.described', { groupId: state.groupId, topics: listTopics(state), state });
  for (const [groupId, members] of history.rebalances.silent.entries(at))
    emit('group.silenceChanged', { groupId, members });
  for (const [id, { starts, isReadCommitted, offsets, unknownTopics }] of history.readings.byProcess.entries(
    at,
  )) {
    if (starts.length > 0) emit('client.startedAtEnd', { process: id, offsets: starts });
    emit('client.positioned', { process: id, positions: { isReadCommitted, offsets }, unknownTopics });
  }
  for (const process of history.processes.list(at)) describeProcess(history, process, at, emit);
  describeStepping(history, at, emit);
  return events;
}

function describeStepping({ faults }: History, at: Seq, emit: Emit): void {
  const stepping = faults.stepping.at(at);
  if (!stepping?.isOn) return;
  emit('fault.steppingChanged', stepping);
  for (const {
    request: { arrival, nodeId, processId },
    applied,
  } of faults.held.values(at)) {
    if (arrival !== null) emit('frame.received', arrival, nodeId, { process: processId });
    emit('fault.applied', applied, nodeId, { process: processId });
  }
}

/** A transactional ID and a group get an event each, so that a filtered export can omit them and keep the client. */
function describeExternalClients({ externalClients }: History, at: Seq, emit: Emit): void {
  for (const client of externalClients.list(at)) {
    const { id: processId, clientId, transactionalId, groupId, memberId, consumerProcess, ...rest } = client;
    emit('client.observed', { process: processId, clientId, ...rest });
    if (transactionalId !== null) emit('client.observed', { process: processId, clientId, transactionalId });
    if (groupId !== null)
      emit('client.observed', { process: processId, clientId, groupId, memberId, consumerProcess });
  }
}

function describeTopics({ cluster, partitions, deliveries }: History, at: Seq, emit: Emit): void {
  for (const state of cluster.listTopics(at)) {
    const { name: topic } = state;
    const changed = cluster.listPartitions(topic, at);
    emit('topic.described', { topic, state, changed });
    if (state.isInternal) continue;
    for (const { partition, logEndOffset: endOffset } of changed) {
      const recorded = partitions.find({ topic, partition }, at);
      const leadership = recorded?.leadership.at(at);
      if (leadership) emit('partition.changed', { ...leadership, isUnclean: false, cause: 'clusterStarted' });
      for (const nodeId of leadership?.replicas ?? []) {
        const { logEndOffset, highWatermark, lastStableOffset } =
          recorded?.getReplica(nodeId).getOffsets(at) ?? {};
        const offsets = {
          logEndOffset: logEndOffset ?? undefined,
          highWatermark: highWatermark ?? undefined,
          lastStableOffset: lastStableOffset ?? undefined,
        };
        emit('log.advanced', { topic, partition, ...offsets, producerIds: [] }, nodeId);
      }
      for (const [nodeId, round] of recorded?.compactions.entries(at) ?? [])
        emit('log.cleaned', round, nodeId);
      for (const isolation of ['read_committed', 'read_uncommitted'] as const) {
        const delivery = deliveries.find({ topic, partition }, isolation, at);
        if (delivery === undefined) continue;
        const { received, ...progress } = delivery;
        emit('log.delivered', { ...progress, runs: listRuns(received, partition, endOffset, at) });
      }
    }
  }
}

function describeTransactionalIds(
  { cluster, epochs, producerIds, transactions }: History,
  at: Seq,
  emit: Emit,
): void {
  for (const state of cluster.transactionalIds.values(at)) {
    const { transactionalId } = state;
    const listed = epochs.listWithTakeover(transactionalId, at, EPOCHS_MAX);
    const change = transactions.findState(transactionalId, at);
    for (const [index, epoch] of listed.entries()) {
      const { producerId, epoch: producerEpoch, cause, processId, isNewInstance = false } = epoch;
      const owner = producerIds.findOwner(producerId, producerEpoch, at);
      if (owner !== null) emit('process.belief', { process: owner, producerId, producerEpoch, state: '' });
      if (cause === 'timeout' && change !== undefined)
        emit('txn.stateChanged', { ...change, producerId, producerEpoch, cause, to: 'CompleteAbort' });
      if (
        processId === null ||
        (cause !== 'initTransactions' && cause !== 'endTxnCommit' && cause !== 'endTxnAbort')
      )
        continue;
      const hasWaited = listed[index - 1]?.cause === 'fence';
      emit('process.epochAssigned', {
        process: processId,
        clientId: '',
        transactionalId,
        producerId,
        producerEpoch,
        cause,
        isNewInstance,
        hasWaited,
      });
    }
    if (change !== undefined) emit('txn.stateChanged', change);
    emit('txn.described', { transactionalId, topics: listTopics(state), state });
  }
}

function describeProcess({ cluster }: History, described: Process, at: Seq, emit: Emit): void {
  const {
    id: processId,
    workspace,
    clientId,
    pauseMethod,
    settings,
    osPid,
    change,
    reported,
    consumption,
  } = described;
  const { name, transactionalId, consumer } = settings;
  emit('process.configured', {
    ...settings,
    process: processId,
    workspace,
    clientId,
    pauseMethod,
    isLaunch: true,
    writtenTopics: [...described.writtenTopics],
  });
  if (osPid !== null) emit('process.started', { process: processId, clientId, osPid, name, transactionalId });
  if (change !== undefined) emit('process.stateChanged', change);
  if (reported !== undefined) emit('process.belief', reported);
  emit('process.counted', {
    process: processId,
    pendingRecords: described.pendingRecords,
    lastRecord: described.lastRecord,
    listPosition: described.listPosition,
  });
  if (consumer === undefined) return;
  const runs = cluster
    .listPartitions(consumer.topic, at)
    .flatMap(({ partition, logEndOffset }) => listRuns(consumption.offsets, partition, logEndOffset, at));
  emit('process.polled', {
    process: processId,
    topic: consumer.topic,
    recordCount: consumption.count,
    status: described.member,
    runs,
  });
}

function listRuns(received: ReceivedOffsets, partition: number, endOffset: number, at: Seq) {
  return toOffsetRuns(
    received
      .list(partition, Math.max(0, endOffset - OFFSETS_MAX), at)
      .map((offset) => ({ partition, offset })),
  );
}
