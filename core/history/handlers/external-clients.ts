import { BoundedMap } from '#core/base/bounded-map.ts';
import {
  createExternalProcessId,
  EXTERNAL_CLIENTS_MAX,
  isExternalInstance,
  isExternalProcess,
} from '#core/base/external-process.ts';
import { prefer } from '#core/base/prefer.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import { CLIENT_TOPICS_MAX, type ExternalClientState } from '#core/events/client-fields.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { AddEntry } from '../entry.ts';
import { findErrorCode } from '../request.ts';
import { PRESENT, type Seq, type Stamp, TimelineMap } from '../timeline.ts';
import type { Clients } from './clients.ts';
import { isEpochError } from './producer-responses.ts';
import type { Requests } from './requests.ts';

const MEMBERS_MAX = 4_096;
const COMMIT_APIS = ['OffsetCommit', 'TxnOffsetCommit'];

/** The APIs that identify a client as a producer or a consumer. Admin clients also send the other group APIs. */
export const ROLE_BY_API: ReadonlyMap<string, NonNullable<ExternalClient['role']>> = new Map([
  ['Produce', 'producer'],
  ['InitProducerId', 'producer'],
  ['AddPartitionsToTxn', 'producer'],
  ['AddOffsetsToTxn', 'producer'],
  ['EndTxn', 'producer'],
  ['Fetch', 'consumer'],
  ['JoinGroup', 'consumer'],
  ['SyncGroup', 'consumer'],
  ['Heartbeat', 'consumer'],
  ['ConsumerGroupHeartbeat', 'consumer'],
  ['OffsetCommit', 'consumer'],
  ['TxnOffsetCommit', 'processor'],
]);

/** One life of a producer or consumer outside the lab, or else the requests of a client.id that belong to no known instance. */
export interface ExternalClient extends ExternalClientState {
  /** Its process ID. */
  readonly id: string;
  readonly clientId: string;
}

/** The arrival or completion of a request. */
export type RequestEvent = LabEvent<'frame.received'> | LabEvent<'frame.exchanged'>;

type Changes = { readonly [K in keyof ExternalClientState]?: ExternalClientState[K] | undefined };

const UNOBSERVED: ExternalClientState = {
  role: null,
  software: null,
  osPid: null,
  isConnected: true,
  hasLeft: false,
  isShared: false,
  producer: null,
  hasEpochError: false,
  commitApi: null,
  isolation: null,
  topics: [],
  transactionalId: null,
  groupId: null,
  memberId: null,
  consumerProcess: null,
};

/** Returns false while a client has sent only requests that any broker handles, for which a bootstrap connection suffices. */
export function isEstablished({ transactionalId, groupId, topics }: ExternalClient): boolean {
  return transactionalId !== null || groupId !== null || topics.length > 0;
}

/** Returns true if a consumer reads exactly the topics that a producer writes, so that the two do not form a processor. */
function feeds({ role, topics }: ExternalClient, consumer: ExternalClient): boolean {
  return (
    role === 'producer' &&
    topics.length > 0 &&
    topics.length === consumer.topics.length &&
    topics.toSorted().join() === consumer.topics.toSorted().join()
  );
}

/** Collects the clients outside the lab from their requests. `InstanceTracker` has recorded which instance sent each. */
export class ExternalClients {
  readonly #add: AddEntry;
  readonly #clients: Clients;
  readonly #requests: Requests;
  readonly #byId = new TimelineMap<string, ExternalClient>();
  readonly #present = new Map<string, ExternalClient>();
  /** By member ID. A consumer that joins again has several. */
  readonly #members = new BoundedMap<string, { readonly seq: Seq; readonly id: string }>(MEMBERS_MAX);

  constructor(add: AddEntry, clients: Clients, requests: Requests) {
    this.#requests = requests;
    this.#add = add;
    this.#clients = clients;
  }

  /** False if a new client would not be listed. */
  get hasRoom(): boolean {
    return this.#present.size < EXTERNAL_CLIENTS_MAX || this.list().some(({ isConnected }) => !isConnected);
  }

  /** Returns the clients at a position, in order of appearance. */
  list(at: Seq = PRESENT): readonly ExternalClient[] {
    return at === PRESENT ? [...this.#present.values()] : this.#byId.values(at);
  }

  /** Returns the client with a process ID at a position. */
  find(id: string, at: Seq = PRESENT): ExternalClient | undefined {
    return at === PRESENT ? this.#present.get(id) : this.#byId.get(id, at);
  }

  /** Returns the process ID of a group member, which may be a lab process. */
  findMember(
    { memberId, clientId }: { readonly memberId: string; readonly clientId: string },
    at: Seq = PRESENT,
  ): string {
    const member = this.#members.get(memberId);
    if (member !== undefined && member.seq <= at) return member.id;
    return this.#clients.findProcessId(clientId) ?? createExternalProcessId(clientId);
  }

  /**
   * Returns the ID of the card that shows a process: its own, or for a consumer, that of its application's producer. They are one
   * application if the producer alone commits the consumer's offsets, or if their OS process has no other producer or consumer.
   * @param listed The result of `list(at)`, if the caller has it.
   */
  findCard(id: string, at: Seq = PRESENT, listed?: readonly ExternalClient[]): string {
    const consumer = this.find(id, at);
    if (consumer?.role !== 'consumer') return id;
    const clients = listed ?? this.list(at);
    const siblings = clients.filter(
      ({ osPid, role }) => osPid !== null && osPid === consumer.osPid && role !== null,
    );
    // Kafka Streams has a second consumer, without a group, that restores its state.
    const readers = prefer(
      siblings.filter(({ role }) => role === 'consumer'),
      ({ groupId }) => groupId !== null,
    );
    const isOnlyReader = readers.length === 1 && readers[0] === consumer;
    // With several consumers in one OS process, a pooled producer commits for each in turn.
    const producers = isOnlyReader
      ? prefer(
          siblings.filter((each) => each.role !== 'consumer' && !feeds(each, consumer)),
          ({ consumerProcess }) => consumerProcess === id,
        )
      : clients.filter(({ consumerProcess }) => readers.length === 0 && consumerProcess === id);
    const [only, other] = prefer(producers, ({ hasLeft }) => !hasLeft);
    // A consumer that outlives its producer gets its own card back.
    return only && !other && (consumer.hasLeft || !only.hasLeft) ? only.id : id;
  }

  handle(event: AnyEvent): void {
    const { type, data } = event;
    if (type === 'frame.received' || type === 'frame.exchanged') this.#onRequest(event);
    // A client whose first request is held is listed too.
    else if (type === 'fault.applied') this.#findOrAdd(event);
    else if (type === 'client.observed') this.#onObserved(event);
    else if (type === 'recording.skipped') {
      const [only, other] = this.list().filter((each) => each.clientId === data.clientId && each.isConnected);
      if (only && !other) this.#update(event, only, { topics: addTopics(only.topics, data.topics) });
    } else if (type === 'topic.deleted') {
      for (const client of this.list())
        this.#update(event, client, { topics: client.topics.filter((topic) => topic !== data.topic) });
    }
  }

  trim(firstSeq: Seq): void {
    this.#byId.trim(firstSeq);
  }

  /** Forgets all clients. A connected one reappears with its next request. */
  clear(): void {
    for (const map of [this.#byId, this.#present, this.#members]) map.clear();
  }

  #onRequest(event: RequestEvent): void {
    const client = this.#findOrAdd(event);
    if (client === undefined) return;
    const { api, partitions, transactionalId, groupId, memberId } = event.data;
    const role = api === 'OffsetFetch' ? client.role : ROLE_BY_API.get(api);
    if (!role) return;
    const used = partitions.flatMap((name) => parsePartitionName(name)?.topic ?? []);
    const fetched = event.type === 'frame.exchanged' ? event.data.fetched : undefined;
    this.#update(event, client, {
      role: (client.role ?? role) === role ? role : 'processor',
      isShared: client.isShared || !isExternalInstance(client.id),
      commitApi: COMMIT_APIS.find((each) => each === api),
      isolation: fetched && (fetched.isReadCommitted ? 'read_committed' : 'read_uncommitted'),
      topics: addTopics(client.topics, used, role === 'processor'),
      transactionalId: transactionalId ?? undefined,
      groupId: groupId ?? undefined,
      memberId: role === 'consumer' ? memberId : undefined,
      consumerProcess: role === 'processor' ? this.#members.get(memberId ?? '')?.id : undefined,
      ...followEpoch(client, event, !this.#requests.findOpen(event.data.frame)?.abandoned),
    });
  }

  #onObserved(event: LabEvent<'client.observed'>): void {
    const { process: processId, clientId, ...changes } = event.data;
    // Only a baseline has the role. Any other event can concern a client whose requests a filtered export has omitted.
    const client =
      this.find(processId) ??
      (changes.role === undefined ? undefined : this.#create(event.seq, processId, clientId));
    if (client !== undefined) this.#update(event, client, changes);
  }

  #findOrAdd(event: RequestEvent | LabEvent<'fault.applied'>): ExternalClient | undefined {
    const { clientId, api } = event.data;
    const id = this.#clients.findSender(event);
    if (id === null || !clientId) return undefined;
    const known = this.find(id);
    if (known !== undefined || !isExternalProcess(id) || this.#clients.findInstance(id)) return known;
    // Beside the instances of a client.id, its other requests are their bootstrap or their fetches, and get no card.
    // The exception is a librdkafka consumer, which joins no group while its topics are missing. Other consumers join, and have a card.
    const isUnjoined = event.type === 'frame.exchanged' && event.data.unknownTopics;
    const owns = (each: ExternalClient) =>
      each.clientId === clientId &&
      (!isUnjoined || (each.role === 'consumer' && each.isConnected && each.topics.length === 0));
    const isListed = isExternalInstance(id)
      ? ROLE_BY_API.has(api)
      : api === 'Produce' || !this.list().some(owns);
    return isListed ? this.#create(event.seq, id, clientId) : undefined;
  }

  #create(seq: Seq, id: string, clientId: string): ExternalClient | undefined {
    const bootstrap = this.find(createExternalProcessId(clientId));
    if (bootstrap?.role === null) this.#remove(seq, bootstrap);
    if (this.#present.size >= EXTERNAL_CLIENTS_MAX) {
      const evicted = this.list().find(({ isConnected }) => !isConnected);
      if (evicted === undefined) return undefined;
      this.#remove(seq, evicted);
    }
    return this.#store(seq, { ...UNOBSERVED, id, clientId });
  }

  #remove(seq: Seq, { id }: ExternalClient): void {
    this.#present.delete(id);
    this.#byId.set(id, seq, undefined);
  }

  #store(seq: Seq, client: ExternalClient): ExternalClient {
    this.#present.set(client.id, client);
    this.#byId.set(client.id, seq, client);
    return client;
  }

  /** Stores only actual changes, because idle requests arrive without causing a trim. */
  #update({ seq, atMs }: Stamp, client: ExternalClient, changes: Changes): void {
    const { id: processId } = client;
    if (changes.memberId && !this.#members.has(changes.memberId))
      this.#members.set(changes.memberId, { seq, id: processId });
    let updated = client;
    for (const key of Object.keys(changes) as (keyof Changes)[])
      if (changes[key] !== undefined && changes[key] !== client[key])
        updated = { ...updated, [key]: changes[key] };
    if (updated === client) return;
    this.#store(seq, updated);
    if (updated.osPid !== client.osPid) this.#add({ kind: 'osProcessIdentified', seq, atMs, processId });
    if (updated.hasLeft !== client.hasLeft && isEstablished(client))
      this.#add({ kind: updated.hasLeft ? 'clientDisconnected' : 'clientReconnected', seq, atMs, processId });
  }
}

/** Lists a processor's inputs first. Returns the same list if it does not change. */
function addTopics(topics: readonly string[], used: readonly string[], isInput = false): readonly string[] {
  if (topics.length >= CLIENT_TOPICS_MAX || used.length === 0) return topics;
  const all = new Set(isInput ? [...used, ...topics] : [...topics, ...used]);
  return all.size === topics.length ? topics : [...all].slice(0, CLIENT_TOPICS_MAX);
}

function followEpoch(
  { producer }: ExternalClient,
  { type, data }: RequestEvent,
  isAwaited: boolean,
): Changes {
  const completion = type === 'frame.exchanged' ? data : undefined;
  // The client never reads the epoch in a response that it has stopped waiting for.
  if (completion?.assigned && !isAwaited) return {};
  const { producerId, producerEpoch: epoch } = completion?.assigned ?? data;
  if (producerId < 0) return data.api === 'InitProducerId' && !completion ? { producer: null } : {};
  // An idempotent producer bumps its epoch locally, without InitProducerId (KIP-360), so requests count too.
  const isNewer =
    producer?.producerId === producerId ? producer.epoch < epoch : !producer || completion?.assigned;
  if (isNewer) return { producer: { producerId, epoch }, hasEpochError: false };
  return completion && producer?.epoch === epoch && isEpochError(findErrorCode(completion))
    ? { hasEpochError: true }
    : {};
}
