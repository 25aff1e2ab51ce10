import type { History } from '#core/history/history.ts';
import { getBrokerOutcome } from '#core/history/request.ts';
import { PRESENT } from '#core/history/timeline.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import type { BrokerRole, SequenceItem, SequenceView } from '#core/lab-api/views/sequence-views.ts';
import type { ClusterMetadata } from '../../../cluster/cluster.ts';
import { listTruncations } from '../../write-views.ts';
import { findParticipants, type Participants } from '../participants.ts';
import { findRoleBrokers } from '../role-brokers.ts';
import { foldItems } from './fold-items.ts';
import { listLogTails } from './log-tails.ts';
import { orderPipelinedResponses } from './pipelined-responses.ts';
import { SequenceItems } from './sequence-items.ts';

const ITEMS_MAX = 200;

interface SequenceContext {
  /** The start of the recording, the origin of the displayed times. A named source uses the time of its first item instead. */
  readonly startedAtMs: number;
  /**
   * Supplies the open transaction's start time if the diagram follows the present. Unlike the recorded time, it is adjusted when the
   * system clock is set back.
   */
  readonly live?: ClusterMetadata | undefined;
}

/** Builds the sequence diagram of a scope, in time linear in the history's length. */
export function buildSequenceView(
  history: History,
  query: InputOf<'diagrams.sequence'>,
  { startedAtMs, live }: SequenceContext,
): SequenceView {
  const { at = PRESENT, showsPolling = false, expanded = [], source } = query;
  const participants = findParticipants(history, query);
  const scope = { participants, showsPolling, at };
  const entries = history.listEntries(at, showsPolling);
  const rows = new SequenceItems(history, scope);
  for (const entry of entries) rows.add(entry);
  const { all } = rows;
  const folded = foldItems(all, expanded);
  const items = folded.slice(-ITEMS_MAX);
  const requests = entries.flatMap((entry) => (entry.kind === 'requestReceived' ? entry.request : []));
  const state = all.findLast((item) => item.kind === 'state')?.change;
  const current = state && live?.transaction(state.transactionalId);
  const logs = listLogTails(history, scope);
  return {
    clients: participants.clients.map((client, index) => {
      const { settings } = history.processes.find(client.processId ?? '', at) ?? {};
      return {
        ...client,
        ...(settings?.hasOwnName && { ownName: settings.name }),
        producerId: findProducerId(all, index),
      };
    }),
    omittedClients: participants.omittedClients,
    roles: listRoles(participants, items, findRoleBrokers(history, participants, at)),
    startedAtMs: (source === undefined ? undefined : all[0]?.atMs) ?? startedAtMs,
    // In the lab's own diagram, rows would move whenever a late producer report arrived.
    items: source === undefined ? items : orderPipelinedResponses(items, requests),
    omittedItems: folded.length - items.length,
    isComplete: history.isComplete,
    truncations: listTruncations(history),
    heldFrames: requests
      .filter((request) => getBrokerOutcome(request, at) === 'held')
      .map(({ frame }) => frame)
      .filter((frame) => all.some((item) => 'frame' in item && item.frame === frame)),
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
  nodeIds: Record<BrokerRole, readonly number[]>,
): SequenceView['roles'] {
  const roles = [
    { role: 'leader', subjects: [...partitions].sort() },
    { role: 'transactionCoordinator', subjects: [...transactionalIds] },
    { role: 'groupCoordinator', subjects: [...groupIds] },
  ] as const;
  const used = new Set(items.flatMap((item) => ('to' in item ? [item.from, item.to] : [])));
  return roles
    .filter(({ role, subjects }) => role === 'leader' || subjects.length > 0 || used.has(role))
    .map((each) => ({ ...each, nodeIds: nodeIds[each.role] }));
}
