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
  isAlive,
  type Position,
  type Weight,
} from './change.ts';
import { isFailure } from './narrate-responses.ts';
import { narrateOutlived } from './narrate-steps.ts';

/** Narrates a change of a lab process. */
export function narrateProcess(entry: Entry<'processChanged'>, context: Context): Change | undefined {
  const { process, state, change = state } = entry;
  const previous = context.findPrevious(process);
  const settings = context.history.processes.find(process, context.at)?.settings;
  const start = { process, weight: 'action', key: toStartKey(process) } as const;
  switch (change) {
    case 'starting':
    case 'restarted':
      return { ...start, name: 'process', values: { change, isOpen: 'false' } };
    case 'running': {
      // A transactional producer is ready with its epoch, and a consumer with its assignment.
      const isReady = settings?.transactionalId === null && settings.consumer === undefined;
      return isReady && previous?.values?.['change'] === 'starting'
        ? { ...start, name: 'ready', values: { topic: settings.topic } }
        : undefined;
    }
    case 'resumed':
      return { name: 'process', process, weight: 'action', values: { change, isOpen: 'false' } };
    case 'failed':
    case 'paused':
    case 'killed':
    case 'exited': {
      if (change === 'failed' && isFailure(previous)) return undefined;
      const outlived = change === 'killed' && narrateOutlived(process, context);
      if (outlived) return outlived;
      const isOpen = hasOpenTransaction(context, process, settings?.transactionalId);
      return { name: 'process', process, weight: 'fault', values: { change, isOpen: String(isOpen) } };
    }
    default:
      return undefined;
  }
}

/** Narrates the start, the end or a new rate of auto-send. */
export function narrateAutoSend({ process, recordsPerSecond: rate }: Entry<'autoSendChanged'>): Change {
  return { name: 'autoSend', process, weight: 'action', values: { rate } };
}

/** Narrates the departure or return of an external client, if it has an undecided transaction or is a zombie. Its card shows the others. */
export function narrateConnection(
  { kind, process }: Entry<'clientReconnected' | 'clientDisconnected'>,
  context: Context,
): Change | undefined {
  const { history, at } = context;
  const previous = context.findPrevious(process);
  const base = { name: 'connection', process, weight: 'fault' } as const;
  if (kind === 'clientReconnected') {
    const values = { change: 'reconnected', isOpen: 'false' };
    return previous?.name === 'connection' ? { ...base, values, weight: 'action' } : undefined;
  }
  // The headline must stop calling it a zombie, and still tell of the takeover.
  if (previous?.name === 'zombie')
    return { ...base, values: { change: 'fenced', by: previous.values?.['by'] ?? '?', isOpen: 'false' } };
  const { transactionalId } = history.externalClients.find(process, at) ?? {};
  const isOpen = hasOpenTransaction(context, process, transactionalId);
  if (!isOpen && previous?.name !== 'prepared') return undefined;
  // Of several blocked topics, the line below the headline then names this one.
  const partition = findFirstPartition(history.transactions.findLatest(transactionalId, at), at);
  return { ...base, partition, values: { change: 'disconnected', isOpen: String(isOpen) } };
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
  const { process, epoch, isNewInstance } = entry.epoch;
  if (process === null) return undefined;
  const values = { transactionalId, epoch, abortEpoch: hasAborted ? epoch - 1 : 'none' };
  // The new instance is not ready until the response is delivered.
  if (isStepped(context.history, process, context.at)) {
    const previous =
      isNewInstance && takeover?.fenced !== process && toProcessLabel(takeover?.fenced ?? null);
    return { name: 'assigned', process, values: { ...values, previous: previous || 'none' } };
  }
  if (!isNewInstance) return { name: 'renewed', process, values, weight: 'background' };
  const usual: Weight = isExternalProcess(process) ? 'progress' : 'action';
  const base = { process, values, key: toStartKey(process), weight: hasAborted ? 'fault' : usual } as const;
  // The clients of an old log snapshot are known only by a client.id, which several instances can share.
  const isShared = takeover?.fenced === process && isExternalProcess(process);
  const holder = isShared ? null : (takeover?.fenced ?? null);
  if (holder === process) return { ...base, name: 'restarted' };
  if (isAlive(context, holder, takeover?.heldSeq)) {
    const by = toProcessLabel(process);
    return { ...base, name: 'zombie', process: holder, weight: 'fault', values: { ...values, by } };
  }
  if (holder === null && !hasAborted && !isShared) return { ...base, name: 'readyToBegin' };
  return { ...base, name: 'replaced', values: { ...values, previous: toProcessLabel(holder) ?? 'unknown' } };
}

/** Narrates a completed rebalance. */
export function narrateRebalance(
  entry: Entry<'groupRebalanced'>,
  { history, at, last, findPrevious }: Context,
): Change | undefined {
  const { process, groupId, rebalance } = entry;
  if (process === null) return undefined;
  const { joined, left, expired, moves } = rebalance;
  const [move] = moves;
  const isRemoved = history.clients.hasEnded(process, at) && !history.processes.find(process, at);
  if (isRemoved && move === undefined) return undefined;
  const toLabel = (member: string) => toProcessLabel(history.externalClients.findCard(member, at));
  const values = {
    groupId,
    change: left.length === 0 ? 'joined' : joined.length === 0 ? 'left' : 'replaced',
    ...(left[0] && { previous: toLabel(left[0]) }),
    ...(expired[0] && { expired: toLabel(expired[0]) }),
    count: moves.length,
    ...(isRemoved && { role: findPrevious(process)?.values?.['role'] ?? 'unknown' }),
    ...(move && { partition: partitionName(move), from: toLabel(move.from), to: toLabel(move.to) }),
  };
  const key = last?.values?.['change'] === 'starting' && toStartKey(process);
  return {
    name: 'rebalance',
    process,
    values,
    ...(key && { key }),
    weight: weighRebalance(process, rebalance, { history, at }),
    isTimed: expired.length > 0,
  };
}

function weighRebalance(process: string, { left, moves }: Rebalance, position: Position): Weight {
  if (position.history.processes.find(process, position.at)?.settings.transactionalId === null)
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
  const [producerId = -1, epoch = -1] = [
    (external ?? own)?.producerId,
    external?.epoch ?? own?.producerEpoch,
  ];
  return epochs.findEndings(producerId, epoch, at).takeover !== undefined;
}

function toStartKey(process: string): string {
  return `start ${process}`;
}

function hasOpenTransaction(
  { history, at }: Context,
  process: string,
  transactionalId: string | null | undefined,
): boolean {
  const last = history.transactions.findLatest(transactionalId, at);
  if (last?.process !== process || history.processes.hasRestarted(process, last.epochSeq, at)) return false;
  return history.transactions.findState(last.transactionalId, at)?.to === 'Ongoing';
}
