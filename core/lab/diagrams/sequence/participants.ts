import { parsePartitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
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
  readonly partitions: ReadonlySet<string>;
  readonly transactionalIds: ReadonlySet<string>;
  readonly groupIds: ReadonlySet<string>;
}

class ClientActivity {
  readonly partitions = new Set<string>();
  readonly transactionalIds = new Set<string>();
  readonly groupIds = new Set<string>();
  readonly apis = new Set<string>();
  process: string | undefined;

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

/**
 * Returns a scope's clients and those that share a transactional ID with them, in order of appearance. `untilSeq` is
 * ignored, so that lifelines keep their positions from step to step.
 */
export function findParticipants(
  events: readonly AnyEvent[],
  scope: DiagramScope,
  findProcessId: (clientId: string) => string | null,
): Participants {
  return selectParticipants([...collectActivity(events)], scope, findProcessId, CLIENTS_MAX);
}

function selectParticipants(
  all: readonly (readonly [string, ClientActivity])[],
  scope: DiagramScope,
  findProcessId: (clientId: string) => string | null,
  clientsMax: number,
): Participants {
  const selected = all.filter(([id, { apis }]) =>
    scope.clientIds.length === 0 ? apis.size > 0 : scope.clientIds.includes(id),
  );
  const sharedIds = new Set(selected.flatMap(([, { transactionalIds }]) => [...transactionalIds]));
  const otherInstances = all.filter(
    (entry) => !selected.includes(entry) && [...entry[1].transactionalIds].some((id) => sharedIds.has(id)),
  );
  const kept = [...selected, ...otherInstances.reverse()].slice(0, clientsMax);
  const collect = (field: 'partitions' | 'transactionalIds' | 'groupIds') =>
    kept.flatMap(([, activity]) => [...activity[field]]);
  return {
    clients: all
      .filter((entry) => kept.includes(entry))
      .map(([clientId, { process, role }]) => ({
        clientId,
        role,
        process: process ?? findProcessId(clientId),
      })),
    omittedClients: selected.length + otherInstances.length - kept.length,
    partitions: new Set(collect('partitions').filter((name) => isPartitionInScope(scope, name))),
    transactionalIds: new Set(collect('transactionalIds')),
    groupIds: new Set(collect('groupIds')),
  };
}

/** Returns the participants of a scope, except the clients that have written or read only other topics. */
export function findTopicParticipants(events: readonly AnyEvent[], scope: DiagramScope): Participants {
  const usesOtherTopics = ({ partitions }: ClientActivity) =>
    partitions.size > 0 && ![...partitions].some((name) => isPartitionInScope(scope, name));
  const all = [...collectActivity(events)].filter(([, activity]) => !usesOtherTopics(activity));
  return selectParticipants(all, scope, () => null, TOPIC_CLIENTS_MAX);
}

function collectActivity(events: readonly AnyEvent[]): ReadonlyMap<string, ClientActivity> {
  const byClientId = new Map<string, ClientActivity>();
  const getActivity = (clientId: string | null): ClientActivity => {
    const activity = byClientId.get(clientId ?? '') ?? new ClientActivity();
    byClientId.set(clientId ?? '', activity);
    return activity;
  };
  for (const { type, data } of events) {
    if (type === 'process.started') getActivity(data.clientId).process = data.process;
    if (type !== 'frame.received' && type !== 'frame.exchanged') continue;
    if (isBrokerClientId(data.clientId)) continue;
    const activity = getActivity(data.clientId);
    if (type === 'frame.exchanged' && data.api !== 'Fetch') continue;
    activity.apis.add(data.api);
    // FindCoordinator does not show that a client uses the transactional ID, because admin clients send it too.
    if (data.transactionalId !== null && data.api !== 'FindCoordinator')
      activity.transactionalIds.add(data.transactionalId);
    if (type === 'frame.received' && data.groupId !== null) activity.groupIds.add(data.groupId);
    if (data.api === 'Produce' || data.api === 'Fetch')
      for (const name of data.partitions) activity.partitions.add(name);
  }
  return byClientId;
}
