/**
 * Finds the external instance that sent a request. A client.id is only a label: librdkafka and kafkajs give the same one to every
 * producer and consumer, and Java derives it from the transactional ID.
 *
 * | Request                      | On an instance's connection                     | On another connection                             |
 * | ---------------------------- | ----------------------------------------------- | ------------------------------------------------- |
 * | InitProducerId without a PID | A retry, unless it has a transactional ID's PID | The instance that still awaits its PID            |
 * | Any other with a PID         | The holder of the epoch, or else that instance  | The holder of the epoch                           |
 * | To a group coordinator       | That instance                                   | The member, or a consumer without a coordinator   |
 * | Produce without a PID, Fetch | That instance                                   | An instance with no such connection to the broker |
 *
 * An instance in another OS process never matches. Nor does one that has left, unless it closed its connection because of a timeout.
 */
import { prefer } from '#core/base/prefer.ts';
import {
  type ExternalClient,
  isEstablished,
  type RequestEvent,
} from '#core/history/handlers/external-clients.ts';

/** A purpose for which a client has at most one connection to each broker. */
export type Purpose = 'init' | 'produce' | 'fetch' | 'group';

/** The purposes of the APIs that need not carry a PID. */
export const PURPOSE_BY_API: ReadonlyMap<string, Purpose> = new Map([
  ['InitProducerId', 'init'],
  ['Produce', 'produce'],
  ['Fetch', 'fetch'],
  ['JoinGroup', 'group'],
  ['SyncGroup', 'group'],
  ['Heartbeat', 'group'],
  ['ConsumerGroupHeartbeat', 'group'],
  ['OffsetCommit', 'group'],
]);

type Sent = RequestEvent['data'];

/** The facts about a request's connection and the instances that could use it. */
export interface Candidates {
  /** The instance that has used the connection. */
  readonly own: ExternalClient | undefined;
  /** Returns the instances with the request's client.id, oldest first, except those of another OS process. */
  list(): readonly ExternalClient[];
  /** Returns the process that has used the request's PID and epoch before. */
  findOwner(): string | null;
  /** Returns true if an instance has another connection to this broker for the request's purpose. */
  isOccupied(client: ExternalClient): boolean;
  /** Returns true if an instance has just closed a connection, probably because a Produce request timed out. */
  hasTimedOut(client: ExternalClient): boolean;
  /** Returns the partitions whose committed offsets a consumer last requested. */
  listPartitions(client: ExternalClient): readonly string[];
}

/** Selects the instances that could have opened a connection for a purpose. */
const CAN_OPEN: Readonly<Record<Purpose, (client: ExternalClient, sent: Sent) => boolean>> = {
  init: (client, { transactionalId }) =>
    client.role === 'producer' &&
    (client.producer === null
      ? client.transactionalId === transactionalId && client.topics.length === 0
      : // kafkajs, which reports no software, first requests a PID without its transactional ID.
        transactionalId !== null && client.software === null && !isEstablished(client)),
  produce: ({ role, producer, transactionalId }) =>
    role !== 'consumer' && producer === null && transactionalId === null,
  fetch: ({ role }) => role === 'consumer',
  group: ({ role, groupId, memberId, isConnected }, sent) =>
    role === 'consumer' &&
    (groupId === null
      ? sent.api === 'OffsetCommit'
      : groupId === sent.groupId && (isConnected || memberId === null)),
};

/** Returns the instances that can have sent a producer's or consumer's request. None means a new instance. */
export function matchInstances(sent: Sent, candidates: Candidates): readonly ExternalClient[] {
  const { own } = candidates;
  const purpose = PURPOSE_BY_API.get(sent.api);
  if (sent.producerId >= 0 || purpose === undefined) {
    const holder = findHolder(sent, candidates) ?? own;
    return holder ? [holder] : [];
  }
  if (own !== undefined) {
    const isInitialized =
      own.transactionalId !== null && (own.producer !== null || own.transactionalId !== sent.transactionalId);
    return purpose === 'init' && sent.transactionalId !== null && isInitialized ? [] : [own];
  }
  const all = candidates.list();
  const member = all.find(({ memberId }) => memberId === sent.memberId);
  if (member !== undefined) return [member];
  const vacant = all.filter(
    (each) =>
      CAN_OPEN[purpose](each, sent) &&
      (!each.hasLeft || (purpose === 'produce' && candidates.hasTimedOut(each))) &&
      !candidates.isOccupied(each),
  );
  // Producers that await a PID, and consumers that await a member ID, are interchangeable.
  if (purpose === 'init' || purpose === 'group') return vacant.slice(-1);
  return prefer(vacant, (each) =>
    candidates.listPartitions(each).some((name) => sent.partitions.includes(name)),
  );
}

/** A transactional producer can lag behind its recorded epoch, if a response did not reach it. An idempotent one can be ahead. */
function findHolder(
  { producerId, producerEpoch }: Sent,
  { own, list, findOwner }: Candidates,
): ExternalClient | undefined {
  if (own?.producer?.producerId === producerId && own.producer.epoch === producerEpoch) return own;
  const holders = list().filter(({ producer }) => producer?.producerId === producerId);
  return (
    holders.find(({ producer }) => producer?.epoch === producerEpoch) ??
    holders.find((each) => each.transactionalId === null || each.id === findOwner())
  );
}
