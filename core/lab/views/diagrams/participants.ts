import { isExternalInstance, isExternalProcess } from '#core/base/external-process.ts';
import { parsePartitionName, partitionName } from '#core/base/topic-partition.ts';
import type { Request } from '#core/history/entities.ts';
import type { History } from '#core/history/history.ts';
import { PRESENT } from '#core/history/timeline.ts';
import type { DiagramScope } from '#core/lab-api/diagram-scope.ts';
import type { BrokerRole, SequenceClient } from '#core/lab-api/views/sequence-views.ts';
import { isBrokerClientId } from '#core/protocol/broker-client-id.ts';

const CLIENTS_MAX = 4;
const TOPIC_CLIENTS_MAX = 100;
const TRANSACTION_APIS = new Set(['AddPartitionsToTxn', 'AddOffsetsToTxn', 'EndTxn']);
const GROUP_APIS = new Set([
  'JoinGroup',
  'SyncGroup',
  'LeaveGroup',
  'Heartbeat',
  'ConsumerGroupHeartbeat',
  'OffsetFetch',
  'OffsetCommit',
  'TxnOffsetCommit',
]);

/** The clients of a diagram and the broker resources that they use. */
export interface Participants {
  readonly clients: readonly Omit<SequenceClient, 'producerId'>[];
  readonly omittedClients: number;
  /** The index of the lifeline of each of their requests. */
  readonly senders: ReadonlyMap<Request, number>;
  readonly partitions: ReadonlySet<string>;
  readonly transactionalIds: ReadonlySet<string>;
  readonly groupIds: ReadonlySet<string>;
}

class ClientActivity {
  readonly partitions = new Set<string>();
  readonly transactionalIds = new Set<string>();
  readonly groupIds = new Set<string>();
  readonly apis = new Set<string>();
  readonly requests: Request[] = [];
  clientId = '';
  processId: string | null = null;

  get role(): SequenceClient['role'] {
    const consumes = this.apis.has('Fetch') || this.groupIds.size > 0;
    if (this.apis.has('Produce') || this.apis.has('InitProducerId'))
      return consumes ? 'processor' : 'producer';
    return consumes ? 'consumer' : 'client';
  }
}

/**
 * Returns the broker role whose lifeline receives a request. Requests that need no coordinator are drawn to the
 * partition leader, including those that any broker can handle, such as Metadata.
 */
export function findBrokerRole(api: string, transactionalId: string | null): BrokerRole {
  if (TRANSACTION_APIS.has(api) || (api === 'InitProducerId' && transactionalId !== null))
    return 'transactionCoordinator';
  return GROUP_APIS.has(api) ? 'groupCoordinator' : 'leader';
}

/** Returns true if a partition name, such as `orders-0`, belongs to one of a scope's topics. */
function isPartitionInScope({ topics }: DiagramScope, name: string): boolean {
  return topics.length === 0 || topics.includes(parsePartitionName(name)?.topic ?? name);
}

/** Returns the index of a client's lifeline, or −1 if it has none. */
export function findClient({ clients }: Participants, clientId: string | null): number {
  return clients.findIndex((client) => client.clientId === (clientId ?? ''));
}

/** Returns the index of the lifeline that sent a request, or −1 if it has none. */
export function findSender(participants: Participants, request: Request): number {
  // A request that arrived before the first position has no entry.
  return (
    participants.senders.get(request) ??
    participants.clients.findIndex(
      ({ clientId, processId }) =>
        clientId === (request.clientId ?? '') && (processId === null || processId === request.processId),
    )
  );
}

/** Returns a scope's clients and those that share a transactional ID with them, in order of appearance. */
export function findParticipants(history: History, scope: DiagramScope): Participants {
  return selectParticipants(history, [...collectActivity(history, scope)], scope, CLIENTS_MAX);
}

function selectParticipants(
  { externalClients }: History,
  all: readonly (readonly [string, ClientActivity])[],
  scope: DiagramScope,
  clientsMax: number,
): Participants {
  const listed = externalClients.list(scope.at);
  const toCard = (processId: string) => externalClients.findCard(processId, scope.at, listed);
  const card = scope.process && isExternalInstance(scope.process) && toCard(scope.process);
  const selected = all.filter(([id, { clientId, apis }]) => {
    if (card) return toCard(id) === card;
    return scope.clientIds.length === 0 ? apis.size > 0 : scope.clientIds.includes(clientId);
  });
  const sharedIds = new Set(selected.flatMap(([, { transactionalIds }]) => [...transactionalIds]));
  const otherInstances = all.filter(
    (entry) => !selected.includes(entry) && !sharedIds.isDisjointFrom(entry[1].transactionalIds),
  );
  const kept = [...selected, ...otherInstances.reverse()].slice(0, clientsMax);
  const collect = (field: 'partitions' | 'transactionalIds' | 'groupIds') =>
    kept.flatMap(([, activity]) => [...activity[field]]);
  const drawn = all.filter((entry) => kept.includes(entry)).map(([, activity]) => activity);
  return {
    clients: drawn.map(({ clientId, processId, role }) => ({ clientId, role, processId })),
    senders: new Map(drawn.flatMap(({ requests }, index) => requests.map((request) => [request, index]))),
    omittedClients: selected.length + otherInstances.length - kept.length,
    partitions: new Set(collect('partitions').filter((name) => isPartitionInScope(scope, name))),
    transactionalIds: new Set(collect('transactionalIds')),
    groupIds: new Set(collect('groupIds')),
  };
}

/** Returns the participants of a scope, except the clients that have written or read only other topics. */
export function findTopicParticipants(history: History, scope: DiagramScope): Participants {
  const usesOtherTopics = ({ partitions }: ClientActivity) =>
    partitions.size > 0 && ![...partitions].some((name) => isPartitionInScope(scope, name));
  const all = [...collectActivity(history, scope)].filter(([, activity]) => !usesOtherTopics(activity));
  return selectParticipants(history, all, scope, TOPIC_CLIENTS_MAX);
}

/** A finished recording is read to its end, so that lifelines keep their positions from step to step. */
function collectActivity(
  history: History,
  { source, at = PRESENT }: DiagramScope,
): ReadonlyMap<string, ClientActivity> {
  const activities = new Map<string, ClientActivity>();
  const getActivity = (clientId: string | null, instance?: string): ClientActivity => {
    const key = instance ?? clientId ?? '';
    return activities.getOrInsertComputed(key, () =>
      Object.assign(new ClientActivity(), { clientId: clientId ?? '', processId: instance ?? null }),
    );
  };
  const entries = history.listEntries(source === undefined ? at : PRESENT, true);
  const instances = findInstances(
    entries.flatMap((entry) => (entry.kind === 'requestReceived' ? entry.request : [])),
  );
  for (const entry of entries) {
    if (entry.kind === 'processChanged') getActivity(entry.instance.clientId).processId = entry.processId;
    if (entry.kind !== 'requestReceived' || isBrokerClientId(entry.request.clientId)) continue;
    const { clientId, processId, api, arrival, completed } = entry.request;
    const activity = getActivity(clientId, instances.get(entry.request));
    activity.requests.push(entry.request);
    if (processId !== null && !isExternalProcess(processId)) activity.processId = processId;
    const details = arrival ?? (api === 'Fetch' ? completed?.data : undefined);
    if (details === undefined) continue;
    activity.apis.add(api);
    // FindCoordinator does not show that a client uses the transactional ID, because admin clients send it too.
    if (details.transactionalId !== null && api !== 'FindCoordinator')
      activity.transactionalIds.add(details.transactionalId);
    if (arrival?.groupId) activity.groupIds.add(arrival.groupId);
    if (api === 'Produce' || api === 'Fetch')
      for (const name of details.partitions) activity.partitions.add(name);
  }
  for (const gap of history.gaps.list(source === undefined ? at : PRESENT)) {
    if (isBrokerClientId(gap.clientId)) continue;
    const [only, other] = history.externalClients
      .list(gap.seq)
      .filter(({ id, clientId }) => clientId === gap.clientId && isExternalInstance(id));
    const { apis, partitions } = getActivity(gap.clientId, other ? undefined : only?.id);
    if (gap.produceRequests > 0) apis.add('Produce');
    if (gap.fetchRequests > 0) apis.add('Fetch');
    for (const partition of history.partitions.list(gap.seq))
      if (gap.topics.includes(partition.topic)) partitions.add(partitionName(partition));
  }
  return activities;
}

/**
 * Returns the external instance of each request that has one. A request that precedes an instance's identification belongs to the
 * instance that later uses its connection or, for FindCoordinator, that next uses its client.id and transactional ID.
 */
function findInstances(requests: readonly Request[]): ReadonlyMap<Request, string | undefined> {
  const instances = new Map<Request, string | undefined>();
  const next = new Map<number | string | undefined, string>();
  for (const request of requests.toReversed()) {
    const { processId, clientId, api, arrival, completed } = request;
    if (processId === null || !isExternalProcess(processId)) continue;
    const { connection, transactionalId } = arrival ?? completed?.data ?? {};
    const key = `${transactionalId} ${clientId}`;
    const later = next.get(connection) ?? (api === 'FindCoordinator' ? next.get(key) : undefined);
    const instance = isExternalInstance(processId) ? processId : later;
    instances.set(request, instance);
    if (instance === undefined || connection === undefined) continue;
    next.set(connection, instance);
    if (api === 'InitProducerId' || api === 'JoinGroup') next.set(key, instance);
  }
  return instances;
}
