import { parsePartitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import { PRESENT, type Seq, TimelineMap } from '../timeline.ts';
import type { Clients } from './clients.ts';

/** At the limit, the oldest disconnected client is evicted; if all are connected, a new client is not listed. */
const CLIENTS_MAX = 50;
const TOPICS_MAX = 20;
const COMMIT_APIS = ['OffsetCommit', 'TxnOffsetCommit'];

type Role = 'producer' | 'consumer' | 'processor';

/** The APIs that identify a client as a producer or a consumer. Admin clients also send the other group APIs. */
const ROLE_BY_API: ReadonlyMap<string, Role> = new Map([
  ['Produce', 'producer'],
  ['InitProducerId', 'producer'],
  ['Fetch', 'consumer'],
  ['JoinGroup', 'consumer'],
  ['Heartbeat', 'consumer'],
  ['ConsumerGroupHeartbeat', 'consumer'],
  ['TxnOffsetCommit', 'processor'],
]);

/** A client outside the lab, as observed in its requests. `ExternalClientView` describes its fields. */
export interface ExternalClient {
  readonly clientId: string;
  readonly role: Role | null;
  readonly software: string | null;
  readonly isConnected: boolean;
  readonly producer: { readonly producerId: number; readonly epoch: number } | null;
  readonly transactionalId: string | null;
  readonly groupId: string | null;
  readonly topics: readonly string[];
  readonly osPid: number | null;
  /** The API with which it last committed offsets. */
  readonly commitApi: string | null;
}

const UNOBSERVED = {
  role: null,
  software: null,
  isConnected: false,
  producer: null,
  transactionalId: null,
  groupId: null,
  topics: [],
  osPid: null,
  commitApi: null,
} as const;

/** Collects the clients outside the lab from their requests, by client.id. */
export class ExternalClients {
  readonly #clients: Clients;
  readonly #byId = new TimelineMap<string, ExternalClient>();
  /** The open connections, with the broker that accepted each and the external client that uses it. */
  readonly #connections = new Map<number, { readonly nodeId: number | undefined; clientId?: string }>();

  constructor(clients: Clients) {
    this.#clients = clients;
  }

  /** Returns the clients at a position, in order of appearance. */
  list(at: Seq = PRESENT): readonly ExternalClient[] {
    return this.#byId.values(at);
  }

  handle(event: AnyEvent): void {
    const { seq, nodeId, type, data } = event;
    if (type === 'frame.received' || type === 'frame.exchanged') this.#onRequest(event);
    // A client whose first request is held is listed too.
    else if (type === 'fault.applied') this.#getOrAdd(seq, data.clientId);
    else if (type === 'recording.skipped') this.#onSkipped(event);
    else if (type === 'connection.opened') this.#connections.set(data.connection, { nodeId });
    else if (type === 'connection.identified') this.#onIdentified(event);
    else if (type === 'connection.closed') this.#disconnect(seq, data.connection);
    else if (type === 'broker.stopped') {
      for (const [connection, open] of this.#connections)
        if (open.nodeId === nodeId) this.#disconnect(seq, connection);
    } else if (type === 'topic.deleted') {
      for (const client of this.list())
        this.#update(seq, client, { topics: client.topics.filter((topic) => topic !== data.topic) });
    }
  }

  trim(horizon: Seq): void {
    this.#byId.trim(horizon);
  }

  /** Forgets all clients. A connected one reappears with its next request. */
  clear(): void {
    this.#byId.clear();
  }

  #onRequest({ seq, data }: LabEvent<'frame.received' | 'frame.exchanged'>): void {
    const client = this.#getOrAdd(seq, data.clientId);
    if (client === undefined) return;
    const open = this.#connections.get(data.connection);
    if (open) open.clientId = client.clientId;
    const { software, assigned } = 'apiKey' in data ? data : {};
    const role = ROLE_BY_API.get(data.api);
    const commitApi = COMMIT_APIS.find((api) => api === data.api);
    const { producer } = client;
    // An idempotent producer bumps its epoch locally, without InitProducerId (KIP-360), so requests count too.
    const isNewer =
      producer === null || (producer.producerId === data.producerId && producer.epoch < data.producerEpoch);
    const held = assigned ?? (role && isNewer && data.producerId >= 0 ? data : undefined);
    const used = data.partitions.flatMap((name) => parsePartitionName(name)?.topic ?? []);
    this.#update(seq, client, {
      ...(open && { isConnected: true }),
      ...(commitApi && { commitApi }),
      ...(software && { software }),
      ...(held && { producer: { producerId: held.producerId, epoch: held.producerEpoch } }),
      // A consumer that assigns its own partitions names its group only when it commits.
      ...((role ?? commitApi) && { groupId: data.groupId ?? client.groupId }),
      ...(role && {
        role: (client.role ?? role) === role ? role : 'processor',
        transactionalId: data.transactionalId ?? client.transactionalId,
        topics: [...new Set([...client.topics, ...used])].slice(0, TOPICS_MAX),
      }),
    });
  }

  #onIdentified({ seq, data }: LabEvent<'connection.identified'>): void {
    const client = this.#byId.get(data.clientId);
    if (client !== undefined) this.#update(seq, client, { osPid: data.osPid });
  }

  #onSkipped({ seq, data }: LabEvent<'recording.skipped'>): void {
    const client = this.#getOrAdd(seq, data.clientId);
    if (client === undefined) return;
    const topics = [...new Set([...client.topics, ...data.topics])].slice(0, TOPICS_MAX);
    this.#update(seq, client, { topics });
  }

  #disconnect(seq: Seq, connection: number): void {
    const client = this.#byId.get(this.#connections.get(connection)?.clientId ?? '');
    this.#connections.delete(connection);
    if (client === undefined) return;
    const isConnected = [...this.#connections.values()].some(({ clientId }) => clientId === client.clientId);
    this.#update(seq, client, { isConnected });
  }

  #getOrAdd(seq: Seq, clientId: string | null): ExternalClient | undefined {
    if (!clientId) return undefined;
    const known = this.#byId.get(clientId);
    if (known !== undefined) return known;
    const process = this.#clients.findProcessId(clientId);
    if (process === null || this.#clients.findInstance(process) !== undefined) return undefined;
    const listed = this.list();
    if (listed.length >= CLIENTS_MAX) {
      const evicted = listed.find(({ isConnected }) => !isConnected);
      if (evicted === undefined) return undefined;
      this.#byId.set(evicted.clientId, seq, undefined);
    }
    const client = { ...UNOBSERVED, clientId };
    this.#byId.set(clientId, seq, client);
    return client;
  }

  /** Stores only actual changes, because idle requests arrive without moving the horizon. */
  #update(seq: Seq, client: ExternalClient, changes: Partial<ExternalClient>): void {
    const updated = { ...client, ...changes };
    if (JSON.stringify(updated) !== JSON.stringify(client)) this.#byId.set(client.clientId, seq, updated);
  }
}
