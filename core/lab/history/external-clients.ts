import { parsePartitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent, EventBus } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { Epochs } from '#core/history/handlers/epochs.ts';
import { createExternalProcessId } from '#core/lab-api/process-id.ts';
import type { ClientRole, ExternalClientView } from '#core/lab-api/views/client-views.ts';
import type { CompletedExchange, Exchange } from '#core/protocol/interceptor.ts';
import type { Cluster } from '../cluster/cluster.ts';

/**
 * The maximum number of listed clients. At the limit, the oldest disconnected client is evicted; if all are connected, a
 * new client is not listed.
 */
const CLIENTS_MAX = 50;
const TOPICS_MAX = 20;

/**
 * The APIs that identify a client as a producer or a consumer. Other group APIs are omitted, because admin clients also
 * send them.
 */
const ROLE_BY_API: { readonly [api: string]: ClientRole } = {
  Produce: 'producer',
  InitProducerId: 'producer',
  Fetch: 'consumer',
  JoinGroup: 'consumer',
  Heartbeat: 'consumer',
  ConsumerGroupHeartbeat: 'consumer',
  TxnOffsetCommit: 'processor',
};

type ObservedClient = Omit<ExternalClientView, 'fencing' | 'isFenced'>;

const UNOBSERVED = {
  role: null,
  software: null,
  isConnected: false,
  producer: null,
  transactionalId: null,
  groupId: null,
  topics: [],
} as const;

/** Collects the clients outside the lab from their requests, by client.id. Publishes `client.changed`. */
export class ExternalClients {
  /** Stops collecting events. */
  readonly close: () => void;
  readonly #bus: EventBus;
  readonly #isInternal: (clientId: string) => boolean;
  readonly #clients = new Map<string, ObservedClient>();
  /** The open connections, with the broker that accepted each and the external client that uses it. */
  readonly #connections = new Map<number, { readonly nodeId: number | undefined; clientId?: string }>();

  /** @param isInternal Returns whether a client.id belongs to the lab or one of its processes. */
  constructor(bus: EventBus, { brokerEvents }: Cluster, isInternal: (clientId: string) => boolean) {
    this.#bus = bus;
    this.#isInternal = isInternal;
    this.close = bus.subscribe((event) => this.#onEvent(event));
    brokerEvents?.observeArrival((exchange) => this.#onRequest(exchange));
    brokerEvents?.observe((exchange) => this.#onResponse(exchange));
  }

  /** Returns the process ID that stands for an external client, or null for an internal or anonymous one. */
  findProcessId(clientId: string | null): string | null {
    return clientId && !this.#isInternal(clientId) ? createExternalProcessId(clientId) : null;
  }

  /** Returns the clients in order of appearance. */
  list(epochs: Epochs): readonly ExternalClientView[] {
    return [...this.#clients.values()].map((client) => {
      const { clientId, producer } = client;
      const own = producer === null ? undefined : epochs.findFencing(producer.producerId, producer.epoch);
      const fencing = own ?? epochs.findFencingBy(createExternalProcessId(clientId)) ?? null;
      return { ...client, fencing, isFenced: own !== undefined };
    });
  }

  /** Discards all clients. A connected one reappears with its next request. */
  clear(): void {
    this.#clients.clear();
  }

  #onEvent({ type, data, nodeId }: AnyEvent): void {
    if (type === 'connection.opened') this.#connections.set(data.connection, { nodeId });
    else if (type === 'connection.closed') this.#disconnect(data.connection);
    else if (type === 'frame.exchanged') this.#onFrame(data);
    else if (type === 'broker.stopped') {
      for (const [connection, open] of this.#connections)
        if (open.nodeId === nodeId) this.#disconnect(connection);
    } else if (type === 'topic.deleted') {
      for (const { clientId, topics } of this.#clients.values())
        this.#update(clientId, { topics: topics.filter((topic) => topic !== data.topic) });
    }
  }

  #disconnect(connection: number): void {
    const clientId = this.#connections.get(connection)?.clientId;
    this.#connections.delete(connection);
    if (clientId)
      this.#update(clientId, {
        isConnected: [...this.#connections.values()].some((open) => open.clientId === clientId),
      });
  }

  /** Runs on arrival, so that a client whose request is held or lost is listed too. */
  #onRequest({ clientId, connection, api, request }: Exchange): void {
    if (!clientId || this.#isInternal(clientId)) return;
    const client = this.#clients.get(clientId) ?? this.#add(clientId);
    if (client === undefined) return;
    const open = this.#connections.get(connection);
    if (open) open.clientId = clientId;
    const { clientSoftwareName: name, clientSoftwareVersion: version, groupId, transactionalId } = request;
    const role = ROLE_BY_API[api.name];
    this.#update(clientId, {
      ...(open && { isConnected: true }),
      ...(name ? { software: `${name} ${version}` } : {}),
      ...(role && { role: (client.role ?? role) === role ? role : 'processor' }),
      ...(role && typeof groupId === 'string' && { groupId }),
      ...(role && typeof transactionalId === 'string' && { transactionalId }),
    });
  }

  /** Records the epoch that InitProducerId or EndTxn v5 returned. */
  #onResponse({ clientId, response }: CompletedExchange): void {
    const { producerId, producerEpoch } = response ?? {};
    if (clientId && typeof producerId === 'number' && typeof producerEpoch === 'number')
      this.#setProducer(clientId, producerId, producerEpoch);
  }

  #onFrame({ clientId, api, partitions, producerId, producerEpoch }: EventPayload<'frame.exchanged'>): void {
    const client = this.#clients.get(clientId ?? '');
    if (client === undefined || ROLE_BY_API[api] === undefined) return;
    // Take the epoch from the request, because an idempotent producer bumps it locally, without InitProducerId (KIP-360).
    const { producer } = client;
    if (producer === null || (producer.producerId === producerId && producer.epoch < producerEpoch))
      this.#setProducer(client.clientId, producerId, producerEpoch);
    const used = partitions.flatMap((name) => parsePartitionName(name)?.topic ?? []);
    this.#update(client.clientId, { topics: [...new Set([...client.topics, ...used])].slice(0, TOPICS_MAX) });
  }

  #setProducer(clientId: string, producerId: number, epoch: number): void {
    if (producerId >= 0) this.#update(clientId, { producer: { producerId, epoch } });
  }

  #add(clientId: string): ObservedClient | undefined {
    if (this.#clients.size >= CLIENTS_MAX) {
      const evicted = [...this.#clients.values()].find(({ isConnected }) => !isConnected);
      if (evicted === undefined) return undefined;
      this.#clients.delete(evicted.clientId);
    }
    const client = { ...UNOBSERVED, clientId };
    this.#clients.set(clientId, client);
    return client;
  }

  #update(clientId: string, changes: Partial<ObservedClient>): void {
    const client = this.#clients.get(clientId);
    if (client === undefined) return;
    const updated = { ...client, ...changes };
    if (JSON.stringify(updated) === JSON.stringify(client)) return;
    this.#clients.set(clientId, updated);
    // Deferred, because publishing inside a listener would reach later listeners out of order.
    queueMicrotask(() => this.#bus.publish('client.changed', { clientId }));
  }
}
