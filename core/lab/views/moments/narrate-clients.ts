/** The moments in the life of a client: its start, its takeover of a transactional ID, its group and its end. */

import { isExternalProcess } from '#core/base/external-process.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { Entry, Rebalance } from '#core/history/entry.ts';
import { isStepped } from '#core/history/stepping.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import {
  type Change,
  type Context,
  findFirstPartition,
  findPreparedEnd,
  isAlive,
  nameTopics,
  type Position,
  type Weight,
} from './change.ts';
import { describeUnacknowledged, describeUnconfirmedCommit } from './describe-restart.ts';
import { isFailure } from './narrate-responses.ts';
import { narrateOutlived } from './narrate-steps.ts';

/** Narrates a change of a lab process. */
export function narrateProcess(entry: Entry<'processChanged'>, context: Context): Change | undefined {
  const { processId, state, change = state } = entry;
  const previous = context.findPrevious(processId);
  const settings = context.history.processes.find(processId, context.at)?.settings;
  const start = { processId, weight: 'action', key: toStartKey(processId) } as const;
  switch (change) {
    case 'starting':
    case 'restarted':
      return {
        ...start,
        name: 'process',
        values: { change, isOpen: 'false', ...describeUnacknowledged(context, processId) },
      };
    case 'running': {
      // A transactional producer is ready with its epoch, and a consumer with its assignment.
      const isReady = settings?.transactionalId === null && settings.consumer === undefined;
      return isReady && previous?.values?.['change'] === 'starting'
        ? { ...start, name: 'ready', values: { topic: settings.topic } }
        : undefined;
    }
    case 'resumed':
      return { name: 'process', processId, weight: 'action', values: { change, isOpen: 'false' } };
    case 'failed':
    case 'paused':
    case 'killed':
    case 'exited': {
      if (change === 'failed' && isFailure(previous)) return undefined;
      const outlived = change === 'killed' && narrateOutlived(processId, context);
      if (outlived) return outlived;
      const isOpen = hasOpenTransaction(context, processId, settings?.transactionalId);
      const values = {
        change,
        isOpen: String(isOpen),
        ...describeUnreplicated(context, processId),
        ...(isOpen && nameLatestTopics(context, settings?.transactionalId)),
      };
      return { name: 'process', processId, weight: 'fault', values };
    }
    default:
      return undefined;
  }
}

/** Narrates the start, the end or a new rate of auto-send. */
export function narrateAutoSend({ processId, recordsPerSecond: rate }: Entry<'autoSendChanged'>): Change {
  return { name: 'autoSend', processId, weight: 'action', values: { rate } };
}

/** Narrates the departure or return of an external client, if it has an undecided transaction or is a zombie. Its card shows the others. */
export function narrateConnection(
  { kind, processId }: Entry<'clientReconnected' | 'clientDisconnected'>,
  context: Context,
): Change | undefined {
  const { history, at } = context;
  const previous = context.findPrevious(processId);
  const base = { name: 'connection', processId, weight: 'fault' } as const;
  if (kind === 'clientReconnected') {
    const values = { change: 'reconnected', isOpen: 'false' };
    return previous?.name === 'connection' ? { ...base, values, weight: 'action' } : undefined;
  }
  // If B has fenced A and A then disconnects, A is no longer a zombie, but the headline must still name B.
  if (previous?.name === 'zombie')
    return { ...base, values: { change: 'fenced', by: previous.values?.['by'] ?? '?', isOpen: 'false' } };
  const { transactionalId } = history.externalClients.find(processId, at) ?? {};
  const isOpen = hasOpenTransaction(context, processId, transactionalId);
  const unreplicated = describeUnreplicated(context, processId);
  if (!isOpen && !unreplicated) return undefined;
  // Of several blocked topics, the line below the headline then names this one.
  const partition = findFirstPartition(history.transactions.findLatest(transactionalId, at), at);
  return {
    ...base,
    partition,
    values: {
      change: 'disconnected',
      isOpen: String(isOpen),
      ...unreplicated,
      ...nameLatestTopics(context, transactionalId),
    },
  };
}

/**
 * Narrates the epoch that InitProducerId assigned.
 *
 * | The caller     | The ID's previous holder             | Moment       | About      |
 * | -------------- | ------------------------------------ | ------------ | ---------- |
 * | is stepped     |                                      | assigned     | the caller |
 * | held the ID    |                                      | renewed      | the caller |
 * | a new instance | an earlier instance of its process   | restarted    | the caller |
 * | a new instance | is alive                             | zombie       | the holder |
 * | a new instance | has ended, or left a transaction     | replaced     | the caller |
 * | a new instance | none                                 | readyToBegin | the caller |
 */
export function narrateInitialization(entry: Entry<'epochAssigned'>, context: Context): Change | undefined {
  const { transactionalId, takeover, hasAborted } = entry;
  const { processId, epoch, isNewInstance } = entry.epoch;
  if (processId === null) return undefined;
  const values = {
    transactionalId,
    epoch,
    abortEpoch: hasAborted ? epoch - 1 : 'none',
    ...(hasAborted && nameLatestTopics(context, transactionalId)),
  };
  // The new instance is not ready until the response is delivered.
  if (isStepped(context.history, processId, context.at)) {
    const previous =
      isNewInstance && takeover?.fenced !== processId && toProcessLabel(takeover?.fenced ?? null);
    return { name: 'assigned', processId, values: { ...values, previous: previous || 'none' } };
  }
  if (!isNewInstance) return { name: 'renewed', processId, values, weight: 'background' };
  const usual: Weight = isExternalProcess(processId) ? 'progress' : 'action';
  Object.assign(values, describeUnconfirmedCommit(context, processId));
  const base = {
    processId,
    values,
    key: toStartKey(processId),
    weight: hasAborted ? 'fault' : usual,
  } as const;
  // The clients of an old log snapshot are known only by a client.id, which several instances can share.
  const isShared = takeover?.fenced === processId && isExternalProcess(processId);
  const holder = isShared ? null : (takeover?.fenced ?? null);
  if (holder === processId) return { ...base, name: 'restarted' };
  if (isAlive(context, holder, takeover?.heldSeq)) {
    const by = toProcessLabel(processId);
    return { ...base, name: 'zombie', processId: holder, weight: 'fault', values: { ...values, by } };
  }
  if (holder === null && !hasAborted && !isShared) return { ...base, name: 'readyToBegin' };
  return { ...base, name: 'replaced', values: { ...values, previous: toProcessLabel(holder) ?? 'unknown' } };
}

/** Narrates the start of a wait for a silent member, so that a story has a step for it. The condition explains the wait. */
export function narrateDelayedJoin(
  { processId, groupId }: Entry<'joinDelayed'>,
  { history, at }: Context,
): Change | undefined {
  // A processor's start is told by its epoch.
  if (history.processes.find(processId, at)?.settings.transactionalId) return undefined;
  // An external consumer names no topic until it has an assignment.
  const partition = history.cluster.groups.get(groupId, at)?.partitions[0];
  const weight = isExternalProcess(processId) ? 'fault' : 'action';
  return { name: 'joining', processId, partition, values: { groupId }, weight, key: toStartKey(processId) };
}

/** Narrates the return of a static member. That of a lab's processor is told by its restart. */
export function narrateReturn(entry: Entry<'memberReturned'>, { history, at }: Context): Change | undefined {
  const { processId, groupId, partitionCount: count } = entry;
  if (history.processes.find(processId, at)?.settings.consumer?.role === 'processor') return undefined;
  const previous =
    entry.previous === processId
      ? 'none'
      : toProcessLabel(history.externalClients.findCard(entry.previous, at));
  const isProgress = history.externalClients.findCard(processId, at) !== processId;
  const weight = isExternalProcess(processId) ? undefined : 'action';
  return { name: 'returned', processId, values: { groupId, previous, count }, isProgress, weight };
}

/** Narrates a completed rebalance. */
export function narrateRebalance(
  entry: Entry<'groupRebalanced'>,
  { history, at, last, findPrevious }: Context,
): Change | undefined {
  const { processId, groupId, rebalance } = entry;
  if (processId === null) return undefined;
  const { joined, left, expired, moves } = rebalance;
  const [move] = moves;
  const isRemoved = history.clients.hasEnded(processId, at) && !history.processes.find(processId, at);
  if (isRemoved && move === undefined) return undefined;
  const toLabel = (member: string) => toProcessLabel(history.externalClients.findCard(member, at));
  const values = {
    groupId,
    change: left.length === 0 ? 'joined' : joined.length === 0 ? 'left' : 'replaced',
    ...(left[0] && { previous: toLabel(left[0]) }),
    ...(expired[0] && { expired: toLabel(expired[0]) }),
    count: moves.length,
    ...(isRemoved && { role: findPrevious(processId)?.values?.['role'] ?? 'unknown' }),
    ...(move && { partition: partitionName(move), from: toLabel(move.from), to: toLabel(move.to) }),
  };
  const key = last?.values?.['change'] === 'starting' && toStartKey(processId);
  return {
    name: 'rebalance',
    processId,
    values,
    ...(key && { key }),
    weight: weighRebalance(processId, rebalance, { history, at }),
    isTimed: expired.length > 0,
  };
}

function weighRebalance(processId: string, { left, moves }: Rebalance, position: Position): Weight {
  if (position.history.processes.find(processId, position.at)?.settings.transactionalId === null)
    return 'action';
  if (left.length === 0) return 'progress';
  // The end of a program's last transaction, or its takeover, matters more than the departure of its consumer.
  return moves.length > 0 && left.some((member) => !isFenced(position, member)) ? 'outcome' : 'background';
}

/** Returns true for a member whose producer has been replaced by another instance. */
function isFenced({ history, at }: Position, member: string): boolean {
  const { externalClients, processes, epochs } = history;
  const external = externalClients.find(externalClients.findCard(member, at), at)?.producer;
  const own = processes.find(member, at)?.reported;
  const producerId = (external ?? own)?.producerId ?? -1;
  const epoch = external?.epoch ?? own?.producerEpoch ?? -1;
  return epochs.findEndings(producerId, epoch, at).takeover !== undefined;
}

function describeUnreplicated(position: Position, processId: string) {
  const end = findPreparedEnd(position, processId);
  return end?.isReplicated === false ? { unreplicated: end.marker } : undefined;
}

function nameLatestTopics(position: Position, transactionalId: string | null | undefined) {
  return nameTopics(position, position.history.transactions.findLatest(transactionalId, position.at));
}

function toStartKey(processId: string): string {
  return `start ${processId}`;
}

function hasOpenTransaction(
  { history, at }: Context,
  processId: string,
  transactionalId: string | null | undefined,
): boolean {
  const last = history.transactions.findLatest(transactionalId, at);
  if (last?.processId !== processId || history.processes.hasRestarted(processId, last.epochSeq, at))
    return false;
  return history.transactions.findState(last.transactionalId, at)?.to === 'Ongoing';
}
