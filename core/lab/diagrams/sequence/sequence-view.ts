import type { YieldingTask } from '#core/base/task.ts';
import { comparePartitions, parsePartitionName, partitionName } from '#core/base/topic-partition.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import type { PartitionLogTail, SequenceItem, SequenceView } from '#core/lab-api/views/sequence-views.ts';
import type { EpochHistory } from '../../history/epoch-history.ts';
import { ClusterReplay, type LiveCluster } from '../cluster-replay.ts';
import { LogTruncations } from '../log-truncations.ts';
import { type RecordedEvents, replayEvents } from '../recorded-events.ts';
import { CoordinatorReplay } from './coordinator-replay.ts';
import { ExchangeReplay } from './exchange-replay.ts';
import { FailoverReplay } from './failover-replay.ts';
import { foldItems } from './fold-items.ts';
import { LifecycleReplay } from './lifecycle-replay.ts';
import { findParticipants, type Participants } from './participants.ts';
import { orderPipelinedResponses } from './pipelined-responses.ts';
import { ProduceReports } from './produce-reports.ts';

const ITEMS_MAX = 200;
const LOGS_MAX = 3;

type RoleSubjects = Omit<SequenceView['roles'][number], 'nodeIds'>;

interface SequenceContext {
  readonly findProcessId: (clientId: string) => string | null;
  readonly epochHistory: EpochHistory;
  /**
   * The lab's start time, the origin of the displayed times. A fully recorded scenario run uses the time of its first
   * item instead.
   */
  readonly startedAtMs: number;
  /**
   * Supplies the current leaders and the open transaction's start time if the diagram follows the latest events. Unlike
   * the time in a recorded event, that time is adjusted when the system clock is set back.
   */
  readonly live?: LiveCluster | undefined;
}

/**
 * Builds the sequence diagram of a scope from recorded events, in linear time. Yields to the event loop periodically, so
 * that the broker is not blocked.
 */
export async function buildSequenceView(
  { events, isComplete }: RecordedEvents,
  query: InputOf<'diagrams.sequence'>,
  { findProcessId, epochHistory, startedAtMs, live }: SequenceContext,
  task: YieldingTask,
): Promise<SequenceView> {
  const participants = findParticipants(events, query, findProcessId);
  const all: SequenceItem[] = [];
  const truncations = new LogTruncations();
  const reports = new ProduceReports();
  const cluster = new ClusterReplay(participants);
  const exchanges = new ExchangeReplay(
    all,
    participants,
    query.showsPolling ?? false,
    cluster.abandonedConnections,
  );
  const coordinator = new CoordinatorReplay(all, participants.transactionalIds, epochHistory);
  const lifecycle = new LifecycleReplay(all, participants.clients);
  const failovers = new FailoverReplay(all, participants, cluster);
  await replayEvents(events, query.untilSeq, task, (event, isLater) => {
    reports.apply(event);
    truncations.apply(event);
    if (isLater) return;
    const truncation = truncations.findLatest(event);
    if (truncation)
      exchanges.partitions.get(partitionName(truncation))?.truncate(truncation.missingFromOffset);
    failovers.apply(event, truncation);
    cluster.apply(event);
    exchanges.apply(event);
    coordinator.apply(event);
    lifecycle.apply(event);
  });
  if (live !== undefined) cluster.update(live);
  const folded = foldItems(
    all.map((item) => markRetry(item, reports)),
    query.expanded ?? [],
  );
  const items = folded.slice(-ITEMS_MAX);
  const state = all.findLast((item) => item.kind === 'state')?.change;
  const current = state && live?.metadata.transaction(state.transactionalId);
  const logs = selectLogs(participants, exchanges);
  return {
    clients: participants.clients.map((client, index) => ({
      ...client,
      producerId: findProducerId(all, index),
    })),
    omittedClients: participants.omittedClients,
    roles: listRoles(participants, items).map((role) => ({
      ...role,
      nodeIds: cluster.listBrokers(role.role),
    })),
    startedAtMs: (query.source !== undefined && isComplete ? all[0]?.atMs : undefined) ?? startedAtMs,
    // Reorder only scenario recordings. In a live diagram, rows would move whenever a late producer report arrived.
    items: query.source === undefined ? items : orderPipelinedResponses(items, reports),
    isComplete: items.length === folded.length && isComplete,
    truncations: truncations.all,
    heldFrames: exchanges.heldFrames,
    openTransaction:
      state?.to === 'Ongoing'
        ? {
            startedAtMs: current?.state === 'Ongoing' ? current.startedAtMs : state.startedAtMs,
            timeoutMs: state.timeoutMs,
          }
        : null,
    logs,
    omittedLogs: participants.partitions.size - logs.length,
  };
}

/** Marks a retry whose original no broker has read, such as one that was sent to a paused broker. */
function markRetry(item: SequenceItem, reports: ProduceReports): SequenceItem {
  const isUnmarked = item.kind === 'request' && item.resend === null && reports.get(item.frame)?.isRetry;
  return isUnmarked ? { ...item, resend: 'certain' } : item;
}

function findProducerId(items: readonly SequenceItem[], client: number): number | null {
  for (const item of items.toReversed()) {
    if (item.kind === 'response' && item.to === client && item.assigned) return item.assigned.producerId;
    if (item.kind === 'request' && item.from === client && item.api === 'Produce')
      return item.details?.producerId ?? null;
  }
  return null;
}

function listRoles(
  { partitions, transactionalIds, groupIds }: Participants,
  items: readonly SequenceItem[],
): readonly RoleSubjects[] {
  const roles: readonly RoleSubjects[] = [
    { role: 'leader', subjects: [...partitions].sort() },
    { role: 'transactionCoordinator', subjects: [...transactionalIds] },
    { role: 'groupCoordinator', subjects: [...groupIds] },
  ];
  const used = new Set(items.flatMap((item) => ('to' in item ? [item.from, item.to] : [])));
  return roles.filter(({ role, subjects }) => role === 'leader' || subjects.length > 0 || used.has(role));
}

/** Prefers the partitions in which a batch was lost, rejected or resent, then those that have records. */
function selectLogs({ partitions }: Participants, exchanges: ExchangeReplay): readonly PartitionLogTail[] {
  const rank = ({ outcome, cells }: PartitionLogTail) => (outcome === null ? Math.sign(cells.length) : 2);
  return [...partitions]
    .flatMap((name) => {
      const partition = parsePartitionName(name);
      return (
        exchanges.partitions.get(name)?.toView() ??
        (partition ? { ...partition, cells: [], outcome: null } : [])
      );
    })
    .sort((a, b) => rank(b) - rank(a) || comparePartitions(a, b))
    .slice(0, LOGS_MAX)
    .sort(comparePartitions);
}
