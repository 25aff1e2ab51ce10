import { partitionName } from '#core/base/topic-partition.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { ExternalClientView } from '#core/lab-api/views/client-views.ts';
import type { HeldMessageView } from '#core/lab-api/views/fault-views.ts';
import type { LabView, LaneView, ProcessView, TransactionView } from '#core/lab-api/views/lab-views.ts';
import type { SystemView } from '#core/lab-api/views/system-views.ts';
import { formatErrorLabel } from '../../../drawings/error-labels.ts';
import { findLastSent } from '../../../drawings/system/message-labels.ts';
import { findBrokerHold } from '../../faults/fault-rules.ts';
import { classifyMember } from '../clients/member-status.ts';
import {
  describeAbsentBrokers,
  describeBlockedWrites,
  type ReplicationState,
} from './describe-replication.ts';
import type { Status } from './status.ts';

/**
 * A transaction of an auto-sending or external client is shown only once it has been open this long, so that the status
 * message does not flicker.
 */
const AUTOMATIC_TRANSACTION_AGE_MIN_MS = 2_000;
/** Write results that are shown only if no transaction is open. */
const ROUTINE_STATUSES: readonly Status['name'][] = ['stored', 'committed', 'aborted', 'processed'];
/** Write results that rank above everything else, including an active fault. */
const BROKEN_GUARANTEES: readonly Status['name'][] = [
  'recordsLost',
  'lostInFailover',
  'duplicated',
  'outputDuplicated',
];
/** Statuses that only suggest a first action. */
const IDLE_STATUSES: readonly Status['name'][] = ['empty', 'external', 'ready', 'readyToBegin'];

/** The recorded state from which the sandbox's status message is chosen. */
export interface SandboxState {
  readonly brokerState: LabView['broker']['state'];
  readonly replication: ReplicationState;
  readonly held: readonly HeldMessageView[];
  readonly processes: readonly ProcessView[];
  /** The selected client, if it is a lab process. */
  readonly process: ProcessView | undefined;
  /** The selected client, if it is external. */
  readonly external: ExternalClientView | undefined;
  /** The selected client's latest write. */
  readonly lastWrite: Status | undefined;
  /** The result of `describeBatching` for the selected client. */
  readonly batching?: Status | undefined;
  /** The result of `listLastingTransactions`. */
  readonly open: readonly TransactionView[];
  readonly lanes: readonly LaneView[];
  readonly system?: SystemView | null;
}

/** Returns the open transactions that last long enough to be shown, the first to expire first. */
export function listLastingTransactions(
  transactions: readonly TransactionView[],
  processes: readonly ProcessView[],
  nowMs: number,
): readonly TransactionView[] {
  return transactions
    .filter((transaction) => {
      const owner = findOwner(transaction, processes);
      const endsByItself = owner === undefined || isAutomatic(owner);
      return (
        transaction.state === 'Ongoing' &&
        (!endsByItself || nowMs - transaction.startedAtMs >= AUTOMATIC_TRANSACTION_AGE_MIN_MS)
      );
    })
    .sort((a, b) => a.startedAtMs + a.timeoutMs - (b.startedAtMs + b.timeoutMs));
}

/** Returns the status message with the highest priority. Its `client` parameter defaults to the selected client. */
export function describeSandbox(state: SandboxState): Status {
  const { process, external, lastWrite } = state;
  const { leading, blocking } = classifyOpenTransactions(state);
  const open = leading.map((transaction) => describeTransaction(transaction, state));
  const isRoutine = lastWrite === undefined || ROUTINE_STATUSES.includes(lastWrite.name);
  const stopped = describeStopped(state);
  const fault = describeOutage(state) ?? describeBlockedWrites(state.replication);
  const { name, params, note } =
    describeBrokenGuarantee(state, fault ?? stopped) ??
    fault ??
    describeFencing(state) ??
    (stopped ? undefined : (describePending(state) ?? (isRoutine ? undefined : lastWrite))) ??
    open.find((status) => status.name === 'killedOpen' || status.name === 'pausedOpen') ??
    stopped ??
    open[0] ??
    addAbsentBroker(addBlocker(describeActivity(state), blocking, state), state);
  return {
    name,
    note,
    params: { client: toProcessLabel((process ?? external)?.id ?? ''), ...params },
  };
}

/** Returns a loss or duplicate, with the fault that still needs attention, unless the client has buffered a later write. */
function describeBrokenGuarantee(state: SandboxState, fault: Status | undefined): Status | undefined {
  const { lastWrite, replication } = state;
  if (!lastWrite || !BROKEN_GUARANTEES.includes(lastWrite.name) || describePending(state)) return undefined;
  const absent = describeAbsentBrokers(replication.brokers);
  const isHeld = replication.rules.some((rule) => findBrokerHold(rule) === 'replication');
  const next = isHeld ? 'release' : absent ? 'start' : 'compare';
  return { ...lastWrite, params: { ...lastWrite.params, next }, note: fault ?? absent };
}

/** Adds a note about a paused or stopped broker to a client's status. Returns only the broker's status if no client has a result yet. */
function addAbsentBroker(activity: Status, { replication }: SandboxState): Status {
  const absent = describeAbsentBrokers(replication.brokers);
  return absent && IDLE_STATUSES.includes(activity.name)
    ? absent
    : { ...activity, note: absent ?? activity.note };
}

/**
 * Returns the open transactions that rank above the selected client's last action: its own and, for a consumer, those that
 * block its input. `blocking` is the first that holds the LSO in a topic of that client.
 */
function classifyOpenTransactions({ open, process, external, lanes }: SandboxState): {
  readonly leading: readonly TransactionView[];
  readonly blocking: TransactionView | undefined;
} {
  const client = process ?? external;
  if (client === undefined) return { leading: open, blocking: undefined };
  const ownId = (process?.settings ?? external)?.transactionalId;
  const topics = external?.topics ?? [process?.settings.topic, process?.settings.consumer?.topic];
  const clientLanes = lanes.filter(({ topic }) => topics.includes(topic));
  const isBlocking = ({ producerId }: TransactionView) =>
    clientLanes.some(({ openTransactions, lastStableOffset }) =>
      openTransactions.some((each) => each.producerId === producerId && each.firstOffset <= lastStableOffset),
    );
  const own = open.filter(({ transactionalId }) => transactionalId === ownId);
  const blocking = open.filter(isBlocking);
  return { leading: client.role === 'producer' ? own : [...own, ...blocking], blocking: blocking[0] };
}

/** Adds a note about another client's transaction that blocks the LSO. The end of the client's own then unblocks nothing. */
function addBlocker(activity: Status, blocking: TransactionView | undefined, state: SandboxState): Status {
  if (blocking === undefined) return activity;
  const note: Status = { ...describeTransaction(blocking, state), name: 'open' };
  const { name, params } = activity;
  return name === 'committed' || name === 'aborted'
    ? { name: 'endedBlocked', params: { ...params, end: name }, note }
    : { ...activity, note };
}

function findLane({ producerId }: TransactionView, lanes: readonly LaneView[]): LaneView | undefined {
  return lanes.find(({ openTransactions }) =>
    openTransactions.some((open) => open.producerId === producerId),
  );
}

function findOwner(
  { transactionalId }: TransactionView,
  processes: readonly ProcessView[],
): ProcessView | undefined {
  return processes.find(
    ({ settings, openTransaction }) => openTransaction && settings.transactionalId === transactionalId,
  );
}

function isAutomatic({ state, settings }: ProcessView): boolean {
  return (
    state === 'running' && (settings.transactionsPerSecond > 0 || settings.consumer?.commitMode === 'auto')
  );
}

function describeOutage({
  brokerState,
  replication,
  held: [held],
  processes,
  lastWrite,
}: SandboxState): Status | undefined {
  if (brokerState !== 'running')
    return {
      name: 'brokerDown',
      params: { state: replication.brokers.length > 1 ? 'several' : brokerState },
    };
  if (held === undefined) return undefined;
  if (lastWrite?.name === 'overtaken') return lastWrite;
  const sender = processes.find(({ clientId }) => clientId === held.clientId);
  const client = sender ? toProcessLabel(sender.id) : (held.clientId ?? '?');
  return { name: 'held', params: { client, api: held.api, phase: held.phase } };
}

function describeFencing({ process, external, lastWrite, system }: SandboxState): Status | undefined {
  const held = (process ?? external)?.heldEpoch;
  if (process?.state === 'dead') return undefined;
  if (held?.standing === 'timedOut')
    return { name: 'timedOut', params: { state: process?.state ?? 'external' } };
  if (held?.standing !== 'replaced') return undefined;
  const by = toProcessLabel(held.replacedBy) ?? '?';
  // The latest write of the transactional ID can be the new instance's.
  const errorCode = system && findLastSent(system, (process ?? external)?.id ?? '')?.errorCode;
  const error =
    process?.fatalException ?? (errorCode ? formatErrorLabel(errorCode) : lastWrite?.params?.['error']);
  if (error !== undefined) return { name: 'fenced', params: { by, error } };
  // Without a connection, nothing shows that an external client's process still runs.
  return { name: external?.isConnected === false ? 'replaced' : 'zombie', params: { by } };
}

function describeTransaction(
  transaction: TransactionView,
  { processes, lanes, system }: SandboxState,
): Status {
  const owner = findOwner(transaction, processes);
  const client =
    toProcessLabel(owner?.id ?? transaction.epochHistory.at(-1)?.process ?? null) ??
    transaction.transactionalId;
  // Of many partitions, the system view draws the one that was written last.
  const lastTarget = system && owner && findLastSent(system, owner.id)?.to;
  const written = lanes.filter((each) => `partition:${partitionName(each)}` === lastTarget);
  const lane = findLane(transaction, [...written, ...lanes]);
  if (lane === undefined) return { name: 'openEmpty', params: { client } };
  const offset =
    lane.openTransactions.find(({ producerId }) => producerId === transaction.producerId)?.firstOffset ?? 0;
  const params = { client, partition: partitionName(lane), offset };
  if (owner?.state === 'dead')
    return {
      name: 'killedOpen',
      params: { ...params, end: owner.exit?.signal === null ? 'exit' : 'signal' },
    };
  if (owner?.state === 'paused') return { name: 'pausedOpen', params };
  return {
    name: offset > lane.lastStableOffset ? 'openLater' : 'open',
    params: { ...params, offset: lane.lastStableOffset },
  };
}

function describeStopped({ process, lastWrite, open }: SandboxState): Status | undefined {
  switch (process?.state) {
    case 'starting':
      return { name: 'starting' };
    case 'paused':
      return { name: 'paused' };
    case 'fenced':
      return { name: 'fatal', params: { error: process.fatalException ?? '' } };
    case 'dead':
      // Report the timeout only if no other transaction is open, because otherwise the abort may not have advanced the
      // LSO.
      if (lastWrite?.name === 'aborted' && lastWrite.params?.['cause'] === 'timeout' && open.length === 0)
        return lastWrite;
      return { name: 'dead', params: { count: process.pendingRecords } };
    default:
      return undefined;
  }
}

function describePending({ process, lastWrite, batching }: SandboxState): Status | undefined {
  const awaitsRetry = lastWrite?.name === 'ackLost' || lastWrite?.name === 'requestLost';
  if (!process?.pendingRecords || isAutomatic(process) || awaitsRetry) return undefined;
  return batching ?? { name: 'pending', params: { count: process.pendingRecords } };
}

/** Describes the latest rebalance of the selected client's group while the system view shows its revocation. */
function describeRebalance({ process, system }: SandboxState): Status | undefined {
  const group = system?.groups.find(({ groupId }) => groupId === process?.settings.consumer?.groupId);
  const move = group?.rebalance?.moves[0];
  if (
    !group ||
    !move ||
    !system?.links.some(({ kind, to }) => kind === 'revoked' && to === `client:${move.from}`)
  )
    return undefined;
  const names = { from: toProcessLabel(move.from), to: toProcessLabel(move.to) };
  return { name: 'rebalanced', params: { ...move, ...names, groupId: group.groupId } };
}

function describeActivity(state: SandboxState): Status {
  const { process, external, processes, lastWrite } = state;
  if (process === undefined) return { name: external ? 'external' : 'empty' };
  const { consumption, settings } = process;
  if (consumption) {
    const params = { count: consumption.receivedCount, topic: settings.consumer?.topic ?? '' };
    const reason = classifyMember(process, true);
    if (['noTopic', 'joining', 'unassigned', 'findingOffsets'].includes(reason))
      return { name: 'notConsuming', params: { ...params, reason } };
    // In auto mode, an ordinary commit is replaced too quickly to read.
    if (lastWrite?.name === 'processed' && (lastWrite.params?.['readCount'] !== 1 || !isAutomatic(process)))
      return lastWrite;
    return consumption.lag
      ? { name: 'lag', params: { lag: consumption.lag } }
      : (describeRebalance(state) ?? { name: 'consuming', params });
  }
  if (isAutomatic(process)) {
    const rates = processes
      .filter((other) => other.role === 'producer' && isAutomatic(other))
      .map((other) => other.settings.transactionsPerSecond * other.settings.recordsPerTransaction);
    return { name: 'auto', params: { count: rates.length, rate: rates.reduce((sum, rate) => sum + rate) } };
  }
  if (process.clientState?.transaction === 'IN_TRANSACTION') return { name: 'begun' };
  const name = settings.transactionalId === null ? 'ready' : 'readyToBegin';
  return lastWrite ?? { name, params: { topic: settings.topic } };
}
